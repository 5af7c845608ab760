package io.multiraft.node.port.shared;

import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.RequestFrame;
import java.util.Optional;

/** A request to a peer, from when it is queued until its response arrives. */
final class Outbound extends MpscQueue.Node<Outbound> {
  private final Optional<NodeRef> expected;
  private final int groupId;
  private final PeerResponse response;
  private PeerRequest request;

  /** Where it counts while it is queued; null for a command. */
  private QueueRoom room;

  private long sentNanos;
  private int sentBytes;

  /**
   * @param expected the node expected there, empty for a NuRaft server
   * @param groupId the group; only group 0 can have NuRaft servers
   * @param response receives the result
   */
  Outbound(Optional<NodeRef> expected, int groupId, PeerRequest request, PeerResponse response) {
    this.expected = expected;
    this.groupId = groupId;
    this.request = request;
    this.response = response;
  }

  /**
   * @param request in its legacy form
   */
  Outbound(Optional<NodeRef> expected, int groupId, RequestFrame request, PeerResponse response) {
    this(expected, groupId, PeerRequest.of(request), response);
  }

  Optional<NodeRef> expected() {
    return expected;
  }

  int groupId() {
    return groupId;
  }

  PeerRequest request() {
    return request;
  }

  PeerResponse response() {
    return response;
  }

  /** Approximate size on the wire. */
  long bytes() {
    return request.bytes();
  }

  void occupy(QueueRoom taken) {
    room = taken;
  }

  void releaseRoom() {
    if (room != null) {
      room.release(bytes());
    }
  }

  /** From now on only the response is needed, so a frame is not kept. */
  void sentAt(long nanos) {
    sentBytes = (int) Math.min(Integer.MAX_VALUE, bytes());
    request = null;
    sentNanos = nanos;
  }

  int sentBytes() {
    return sentBytes;
  }

  long sentNanos() {
    return sentNanos;
  }

  /** Returns the request in the form for NuRaft servers. */
  Outbound forNuRaftServer(RaftPeering peering) {
    return new Outbound(expected, groupId, peering.forNuRaftServer(request.legacy()), response);
  }
}
