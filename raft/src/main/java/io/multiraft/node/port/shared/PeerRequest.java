package io.multiraft.node.port.shared;

import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;

/**
 * A request that waits for its connection. The connection asks for the frame when it knows the
 * peer's form and the request id, on its own event loop.
 */
public interface PeerRequest {
  /** Bytes of the frame in its legacy form. */
  long bytes();

  /** Whether the frame has a body. */
  boolean hasBody();

  /** Whether it is a command that a member forwards to its leader. */
  default boolean isCommand() {
    return false;
  }

  /** Whether its sender waits for room if the queue is full. Other requests fail then. */
  default boolean canWaitForRoom() {
    return false;
  }

  /** Returns the frame for a NuRaft server. */
  RequestFrame legacy();

  /** Returns the frame for a Multiraft node. */
  RequestFrame extended(int groupId, long requestId);

  /** Returns the request for a frame in its legacy form. */
  static PeerRequest of(RequestFrame frame) {
    return new PeerRequest() {
      @Override
      public long bytes() {
        return frame.headerBytes() + frame.bodyBytes();
      }

      @Override
      public boolean hasBody() {
        return frame.hasBody();
      }

      @Override
      public boolean isCommand() {
        return frame.type() == MessageType.CLIENT_REQUEST;
      }

      @Override
      public RequestFrame legacy() {
        return frame;
      }

      @Override
      public RequestFrame extended(int groupId, long requestId) {
        return frame.extended(groupId, requestId);
      }
    };
  }
}
