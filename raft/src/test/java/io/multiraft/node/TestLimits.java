package io.multiraft.node;

import io.multiraft.node.port.PortLimits;

/** Limits that tests set and users seldom do. */
public final class TestLimits {
  private TestLimits() {}

  /** Returns the default limits with another queue for each peer. */
  public static PortLimits withMaxPendingBytesPerPeer(int bytes) {
    PortLimits usual = PortLimits.DEFAULT;
    return new PortLimits(
        usual.maxConnections(),
        usual.maxConnectionsPerAddress(),
        usual.maxUndetectedConnections(),
        usual.detectionTimeoutMillis(),
        usual.maxFrameBytes(),
        usual.maxIncompleteBytes(),
        usual.maxMessageSeconds(),
        usual.maxUnansweredRequests(),
        bytes);
  }
}
