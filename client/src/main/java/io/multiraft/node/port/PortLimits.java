package io.multiraft.node.port;

import io.multiraft.node.wire.FrameBatch;

/**
 * Limits of the shared port.
 *
 * @param maxConnections open connections; further ones are closed. Peers, probes and the admin API
 *     may open 2 % more
 * @param maxConnectionsPerAddress the same for each address, except trusted proxies
 * @param maxUndetectedConnections open connections whose protocol is not detected yet; a further
 *     one replaces the oldest of them
 * @param detectionTimeoutMillis timeout for detecting the protocol, including TLS and a PROXY
 *     header
 * @param maxFrameBytes largest body of a Raft frame, at least 256 KiB and the same on all nodes;
 *     larger commands are rejected
 * @param maxIncompleteBytes total size of partially received messages on all connections,
 *     separately for Raft frames and client requests
 * @param maxMessageSeconds timeout for receiving a whole frame or request; checked at this interval
 *     for frames and gRPC requests, which may take up to twice as long
 * @param maxUnansweredRequests unanswered Raft requests of one connection; at the limit, reading
 *     pauses until half of them are answered. 64 commands that a node forwards count as one
 * @param maxPendingBytesPerPeer bytes that may wait for one outgoing connection; half of them are
 *     kept for small appends and other requests. Beyond that, leaders wait for room, and other
 *     requests fail. Heartbeats and votes have a separate limit of this size; forwarded commands
 *     count against their groups instead
 */
public record PortLimits(
    int maxConnections,
    int maxConnectionsPerAddress,
    int maxUndetectedConnections,
    int detectionTimeoutMillis,
    int maxFrameBytes,
    long maxIncompleteBytes,
    int maxMessageSeconds,
    int maxUnansweredRequests,
    int maxPendingBytesPerPeer) {
  /** The default limits. */
  public static final PortLimits DEFAULT =
      new PortLimits(
          10_000,
          5_000,
          1_000,
          10_000,
          64 << 20,
          Math.max(64L << 20, Runtime.getRuntime().maxMemory() / 4),
          30,
          20_000, // more than a client sends by default: in its socket, they would time out unseen
          32 << 20);

  public PortLimits {
    if (maxFrameBytes < FrameBatch.MAX_FRAME_BYTES) {
      throw new IllegalArgumentException("maxFrameBytes must be at least 256 KiB");
    }
  }

  /**
   * Returns the same limits with another frame size, and room for at least one such frame.
   *
   * @param bytes 256 KiB to 1 GiB, the same on all nodes
   */
  public PortLimits withMaxFrameBytes(int bytes) {
    return new PortLimits(
        maxConnections,
        maxConnectionsPerAddress,
        maxUndetectedConnections,
        detectionTimeoutMillis,
        bytes,
        Math.max(maxIncompleteBytes, bytes + (long) FrameBatch.MAX_FRAME_BYTES),
        maxMessageSeconds,
        maxUnansweredRequests,
        maxPendingBytesPerPeer);
  }
}
