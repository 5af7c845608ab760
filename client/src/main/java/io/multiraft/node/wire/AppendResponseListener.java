package io.multiraft.node.wire;

/**
 * Receives responses to appends straight from a {@link FrameBatch}, without a {@link ResponseFrame}
 * for each. A node with many groups gets two of them for every write.
 *
 * @see RaftFrameDecoder#offerAppendResponsesTo
 */
@FunctionalInterface
public interface AppendResponseListener {
  /**
   * Offers a response, with the fields of {@link ResponseFrame}. It has no body. Called on the
   * channel's event loop.
   *
   * @return false if the decoder should pass it on as a frame
   */
  boolean offer(long requestId, long term, long nextIndex, boolean accepted);
}
