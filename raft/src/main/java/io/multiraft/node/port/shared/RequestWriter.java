package io.multiraft.node.port.shared;

import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.Hello;
import io.netty.channel.Channel;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes waiting requests to one channel whose peer is known, as far as it takes them. Used on the
 * channel's event loop.
 */
final class RequestWriter {
  private static final Logger LOG = LoggerFactory.getLogger(RequestWriter.class);
  private static final int MAX_BODILESS_BYTES_BEFORE_WRITABLE = 2 << 20;

  /** A fast link takes that many full buffers before other tasks of the event loop run. */
  private static final int MAX_BUFFERS_AT_ONCE = 8;

  private final String endpoint;
  private final RaftPeering peering;
  private final WaitingRequests waiting;
  private final SentRequests sent;
  private final Channel channel;
  private final Hello peerHello;
  private final Optional<NodeRef> peer;

  /** Whether a request that is too large for this peer has been logged. */
  private boolean warnedTooLarge;

  private boolean incarnationDoubted;

  /**
   * @param peerHello null for a NuRaft server
   */
  RequestWriter(
      String endpoint,
      RaftPeering peering,
      WaitingRequests waiting,
      SentRequests sent,
      Channel channel,
      Hello peerHello) {
    this.endpoint = endpoint;
    this.peering = peering;
    this.waiting = waiting;
    this.sent = sent;
    this.channel = channel;
    this.peerHello = peerHello;
    peer =
        Optional.ofNullable(peerHello)
            .map(known -> new NodeRef(known.nodeId(), known.incarnation()));
  }

  /** Returns the connected node; empty for a NuRaft server. */
  Optional<NodeRef> peer() {
    return peer;
  }

  /** Whether groups have expected another incarnation of the peer since the last call. */
  boolean takeIncarnationDoubted() {
    boolean doubted = incarnationDoubted;
    incarnationDoubted = false;
    return doubted;
  }

  void writeWaiting(long nowNanos) {
    for (int i = 0; i < MAX_BUFFERS_AT_ONCE && channel.isActive(); i++) {
      if (!fillBufferAndFlush(nowNanos)) {
        return;
      }
    }
  }

  /** Returns whether the channel's buffer became full. */
  private boolean fillBufferAndFlush(long now) {
    Outbound outbound = next();
    if (outbound == null) {
      return false;
    }
    boolean mistakenForNuRaft = false;
    for (; outbound != null; outbound = next()) {
      if (outbound.request().isCommand() && outbound.response().expireUnsent(now)) {
        continue;
      }
      if (isFor(outbound)) {
        write(peerHello == null ? outbound.forNuRaftServer(peering) : outbound, now);
      } else {
        mistakenForNuRaft |= peer.isEmpty() && outbound.expected().isPresent();
        incarnationDoubted |= peer.isPresent() && outbound.expected().isPresent();
        outbound.response().onFailure(true);
      }
    }
    sent.writeGathered(channel);
    boolean full = !channel.isWritable();
    channel.flush();
    if (!channel.isWritable()) {
      waiting.saturated();
    }
    if (mistakenForNuRaft) {
      channel.close(); // its hello was lost: repeat it on a new connection
    }
    return full;
  }

  /** A request that the peer would refuse must not close the connection, which all groups share. */
  private void write(Outbound outbound, long now) {
    long maxBytes = peering.maxOutgoingBodyBytes();
    if (peerHello != null) {
      maxBytes = Math.min(maxBytes, peerHello.maxBodyBytes());
    }
    if (outbound.bytes() <= maxBytes) {
      sent.write(channel, peerHello, outbound, now);
      return;
    }
    if (!warnedTooLarge) {
      warnedTooLarge = true;
      LOG.warn(
          "Group {} cannot send {} bytes to {}, which accepts at most {}",
          outbound.groupId(),
          outbound.bytes(),
          endpoint,
          maxBytes);
    }
    outbound.response().onFailure(true);
  }

  /**
   * Returns the next request that may be written. Heartbeats and votes are also sent to a peer that
   * reads slowly.
   */
  private Outbound next() {
    if (peerHello == null && !sent.isEmpty()) {
      return null; // a NuRaft server handles one request at a time
    }
    if (channel.isWritable()) {
      return waiting.poll();
    }
    return channel.bytesBeforeWritable() < MAX_BODILESS_BYTES_BEFORE_WRITABLE
        ? waiting.pollBodiless()
        : null;
  }

  /** A group knows the incarnation of each node. A NuRaft server has only one group. */
  private boolean isFor(Outbound outbound) {
    return outbound.expected().isPresent()
        ? outbound.expected().equals(peer)
        : peering.dispatcher().isPlain(outbound.groupId());
  }
}
