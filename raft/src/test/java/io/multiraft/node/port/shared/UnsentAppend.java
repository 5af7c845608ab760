package io.multiraft.node.port.shared;

import io.multiraft.node.wire.RequestFrame;

/** An append whose sender waits for room, and that has no frame. */
record UnsentAppend(long bytes) implements PeerRequest {
  @Override
  public boolean hasBody() {
    return true;
  }

  @Override
  public boolean canWaitForRoom() {
    return true;
  }

  @Override
  public RequestFrame legacy() {
    throw new UnsupportedOperationException();
  }

  @Override
  public RequestFrame extended(int groupId, long requestId) {
    throw new UnsupportedOperationException();
  }
}
