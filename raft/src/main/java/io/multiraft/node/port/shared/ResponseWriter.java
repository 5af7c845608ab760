package io.multiraft.node.port.shared;

import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.FrameBatch;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Writes the responses of one connection. Flushes once for all responses of an event loop turn, and
 * batches those without a body into one frame.
 *
 * @param <S> holds a response
 */
final class ResponseWriter<S extends MpscQueue.Node<S>> implements Runnable {
  private final Channel channel;
  private final Consumer<S> onSubmitted;
  private final MpscQueue<S> submitted = new MpscQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final List<Frame> gathered = new ArrayList<>();
  private boolean batches;

  /**
   * @param onSubmitted called on the event loop with each submitted response; calls {@link #write}
   *     for those that may be sent
   */
  ResponseWriter(Channel channel, Consumer<S> onSubmitted) {
    this.channel = channel;
    this.onSubmitted = onSubmitted;
  }

  /** The peer supports batches. */
  void enableBatches() {
    batches = true;
  }

  /** Submits a response, once. Any thread. */
  void submit(S answer) {
    submitted.add(answer);
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      channel.eventLoop().execute(this);
    }
  }

  @Override
  public void run() {
    scheduled.set(false);
    for (S answer = submitted.poll(); answer != null; answer = submitted.poll()) {
      onSubmitted.accept(answer);
    }
    writeGathered();
    channel.flush();
  }

  /** To be called by {@code take} only. */
  void write(ResponseFrame answer) {
    if (!batches || !FrameBatch.fits(answer)) {
      writeGathered(); // the order of a group's answers stays
      channel.write(answer, channel.voidPromise());
      return;
    }
    gathered.add(answer);
    if (gathered.size() == FrameBatch.MAX_FRAMES) {
      writeGathered();
    }
  }

  private void writeGathered() {
    if (!gathered.isEmpty()) {
      channel.write(
          SentRequests.batch(MessageType.BATCH_RESPONSE, gathered), channel.voidPromise());
      gathered.clear();
    }
  }
}
