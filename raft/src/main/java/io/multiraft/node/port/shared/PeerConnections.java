package io.multiraft.node.port.shared;

import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.RequestFrame;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** One outgoing connection to each peer node, shared by all groups. Thread-safe. */
public final class PeerConnections implements AutoCloseable {
  private final Map<String, OutgoingRaftConnection> byEndpoint = new ConcurrentHashMap<>();
  private final NodeTransport transport;
  private final RaftPeering peering;
  private final Supplier<RandomGenerator> random;

  /**
   * Creates connections on first use.
   *
   * @param random randomizes the backoff
   */
  public PeerConnections(
      NodeTransport transport, RaftPeering peering, Supplier<RandomGenerator> random) {
    this.transport = transport;
    this.peering = peering;
    this.random = random;
  }

  /**
   * Sends a request.
   *
   * @param endpoint {@code host:port} of the peer
   * @param expected the node expected there, empty for a NuRaft server
   * @param groupId the group; only group 0 can have NuRaft servers
   * @param request in its legacy form; the connection converts it for the peer
   * @param response receives the result
   */
  public void send(
      String endpoint,
      Optional<NodeRef> expected,
      int groupId,
      RequestFrame request,
      PeerResponse response) {
    send(endpoint, expected, groupId, PeerRequest.of(request), response);
  }

  /**
   * The same for a request that has no frame yet.
   *
   * @return false if its sender must {@link #awaitRoom}; then there is no result
   */
  public boolean send(
      String endpoint,
      Optional<NodeRef> expected,
      int groupId,
      PeerRequest request,
      PeerResponse response) {
    return connection(endpoint).send(new Outbound(expected, groupId, request, response));
  }

  /**
   * Lets a group wait for room for an append that found none. Its next append uses that room.
   *
   * @param onRoom runs on any thread and must not block; also runs if the connection fails
   */
  public void awaitRoom(String endpoint, int groupId, long bytes, Runnable onRoom) {
    connection(endpoint).appendRoom().await(groupId, bytes, onRoom);
  }

  /** Passes the room for which a group has waited on to the next. */
  public void declineRoom(String endpoint, int groupId) {
    connection(endpoint).appendRoom().decline(groupId);
  }

  private OutgoingRaftConnection connection(String endpoint) {
    OutgoingRaftConnection known = byEndpoint.get(endpoint);
    return known != null
        ? known
        : byEndpoint.computeIfAbsent(
            endpoint, name -> new OutgoingRaftConnection(name, transport, peering, random.get()));
  }

  /** Connects to a peer before the first request. */
  public void connectEarly(String endpoint) {
    connection(endpoint).connectEarly();
  }

  /** A peer has shown that it is alive: connects at once if it was unreachable. */
  public void connectNow(String endpoint) {
    connection(endpoint).connectNow();
  }

  /** Returns the node that is connected at this endpoint, if any. */
  public Optional<NodeRef> nodeAt(String endpoint) {
    OutgoingRaftConnection connection = byEndpoint.get(endpoint);
    return connection == null ? Optional.empty() : connection.peer();
  }

  /** Whether the node that was last connected at this endpoint has a capability. */
  public boolean can(String endpoint, long capability) {
    OutgoingRaftConnection connection = byEndpoint.get(endpoint);
    return connection != null && connection.can(capability);
  }

  /** Whether nothing listened at this endpoint in the last attempt to connect. */
  public boolean isRefused(String endpoint) {
    OutgoingRaftConnection connection = byEndpoint.get(endpoint);
    return connection != null && connection.isRefused();
  }

  /** Closes the connection to this peer, if any, so that the next request opens a new one. */
  public void reconnect(String endpoint) {
    OutgoingRaftConnection connection = byEndpoint.get(endpoint);
    if (connection != null) {
      connection.reconnect();
    }
  }

  @Override
  public void close() {
    byEndpoint.values().forEach(OutgoingRaftConnection::close);
  }
}
