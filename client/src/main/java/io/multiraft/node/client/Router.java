package io.multiraft.node.client;

import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.ResultCode;
import io.netty.channel.EventLoop;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to the leaders of their groups. If a leader is unknown, it asks one node after
 * another. Used on the client's event loop.
 */
final class Router {
  private static final int ASK_SOON_MILLIS = 1;
  private static final int ASK_AGAIN_MILLIS = 20;
  private static final int MAX_ASK_AGAIN_MILLIS = 500;

  /**
   * How long a node may take to name the leader; for a connected node, doubled after each round
   * over all nodes. Needed because a node whose machine is down does not refuse connections.
   */
  private static final long MIN_ASK_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int MAX_ASK_DOUBLINGS = 5;

  private static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long PROBE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ClientConfig config;
  private final NodeTransport transport;
  private final EventLoop loop;
  private final FrameLimits limits;
  private final Endpoints endpoints;
  private final IntObjectMap<Route> routes = new IntObjectHashMap<>();
  private final Map<String, NodeConnection> connections = new HashMap<>();
  private final Set<NodeConnection> unflushed = new LinkedHashSet<>();
  private long nextProbeNanos;
  private boolean closed;

  Router(ClientConfig config, NodeTransport transport, EventLoop loop) {
    this.config = config;
    this.transport = transport;
    this.loop = loop;
    this.limits = new FrameLimits(config.maxFrameBytes(), FrameLimits.DEFAULT.maxEntries());
    this.endpoints = new Endpoints(config.endpoints());
    this.nextProbeNanos = transport.nanoTime();
  }

  /** Queues a request for the next {@link #flush}. */
  void submit(GroupCall call) {
    if (closed) {
      call.fail(Kind.PASSING, "the client is closed");
      return;
    }
    Route route = route(call.groupId());
    route.deadlineNanos = call.deadlineNanos();
    if (route.leader != null && route.leader.isUnreachable()) {
      route.leader = null; // connecting may take longer than this request waits
    }
    if (route.leader != null) {
      send(route.leader, call);
    } else {
      route.waiting.add(call);
      findLeader(route, 0);
    }
  }

  /** Fibonacci hashing, since Netty's map uses only the low bits, in which ids may be equal. */
  private static int key(int groupId) {
    return Integer.reverse(groupId * 0x9e3779b9);
  }

  private Route route(int groupId) {
    int key = key(groupId);
    Route route = routes.get(key);
    if (route == null) {
      route = new Route(groupId);
      routes.put(key, route);
      endpoints.recall(groupId);
    }
    return route;
  }

  private void send(NodeConnection connection, Call call) {
    connection.send(call);
    unflushed.add(connection);
  }

  /** Sends all queued requests. */
  void flush() {
    while (!unflushed.isEmpty()) {
      List<NodeConnection> now = List.copyOf(unflushed);
      unflushed.clear();
      now.forEach(NodeConnection::flush); // a request that fails may be queued for another node
    }
  }

  /** Sends a request again that was certainly not executed, as soon as the leader is known. */
  void retryAtLeader(GroupCall call, NodeConnection notLeader) {
    Route route = route(call.groupId());
    if (route.leader == notLeader) {
      route.leader = null;
    }
    if (closed) {
      call.fail(Kind.PASSING, "the client is closed");
    } else if (route.leader != null) {
      send(route.leader, call);
      scheduleFlush();
    } else {
      route.waiting.add(call);
      // mostly the leader has moved long ago; if it is moving now, asking often does not help
      findLeader(
          route, route.isRepeatedRetry(transport.nanoTime()) ? ASK_AGAIN_MILLIS : ASK_SOON_MILLIS);
    }
  }

  /** Asks for the group's leader, while requests still go to the known one. */
  void checkLeader(int groupId) {
    if (!closed) {
      findLeader(route(groupId), 0);
    }
  }

  private void scheduleFlush() {
    loop.execute(this::flush);
  }

  private void findLeader(Route route, int delayMillis) {
    if (route.lookupPending) {
      return;
    }
    route.lookupPending = true;
    if (delayMillis == 0) {
      ask(route);
    } else {
      loop.schedule(
          () -> {
            ask(route);
            flush();
          },
          delayMillis,
          TimeUnit.MILLISECONDS);
    }
  }

  private void ask(Route route) {
    String endpoint = endpoints.next(route, transport.nanoTime());
    NodeConnection connection = connection(endpoint);
    // Connecting goes on after a timeout, so only a connected node needs more time.
    int rounds = connection.node().isPresent() ? route.failedLookups / endpoints.size() : 0;
    int doublings = Math.min(MAX_ASK_DOUBLINGS, rounds);
    long deadline = transport.nanoTime() + (MIN_ASK_TIMEOUT_NANOS << doublings);
    send(
        connection,
        new InfoCall(
            route.groupId,
            deadline,
            new InfoCall.Outcome() {
              @Override
              public void onReport(NodeConnection from, GroupReport report) {
                route.lookupPending = false;
                endpoints.answered(endpoint);
                Router.this.onReport(route, endpoint, from, report);
                probeFormerMembers();
              }

              @Override
              public void onFailure(String reason) {
                route.lookupPending = false;
                route.nodesWithoutGroup.clear();
                endpoints.failed(endpoint, transport.nanoTime());
                lookupFailed(route, reason);
              }
            }));
  }

  private void onReport(Route route, String endpoint, NodeConnection from, GroupReport report) {
    report
        .group()
        .ifPresent(group -> endpoints.learn(route.groupId, group.config(), report.leads()));
    Optional<NodeConnection> leader =
        report.leads() ? Optional.of(from) : report.group().flatMap(this::leader);
    if (report.group().isEmpty()) {
      route.nodesWithoutGroup.add(endpoint);
    } else {
      route.nodesWithoutGroup.clear();
    }
    route.refused |= report.code().equals(ResultCode.FORBIDDEN);
    route.memberAnswered |= report.group().isPresent();
    if (leader.isPresent()) {
      if (leader.get().isUnreachable()) {
        lookupFailed(route, from + " reports leader " + leader.get() + ", which is unreachable");
      } else {
        leaderFound(route, leader.get());
      }
      return;
    }
    if (!endpoints.areAllIn(route.nodesWithoutGroup)) {
      // Also after FORBIDDEN: any node without the group refuses the group's certificate.
      lookupFailed(route, from + " does not know the leader: " + report.code());
    } else if (report.code().equals(ResultCode.FORBIDDEN)) {
      failWaiting(route, Kind.PERMANENT, GroupCall.noAccess(route.groupId));
    } else {
      failWaiting(
          route,
          Kind.PERMANENT,
          "no known node has group %d, the last one responded %s"
              .formatted(route.groupId, report.code()));
    }
  }

  private void lookupFailed(Route route, String reason) {
    route.lastFailure = reason;
    route.failedLookups++;
    if (!closed && !route.waiting.isEmpty()) {
      int rounds = route.failedLookups / endpoints.size();
      findLeader(route, Math.min(MAX_ASK_AGAIN_MILLIS, rounds * ASK_AGAIN_MILLIS));
      scheduleFlush();
    }
  }

  /** Why the last lookup of a group's leader failed, for messages. */
  String lastFailure(int groupId) {
    return route(groupId).lastFailure;
  }

  private void leaderFound(Route route, NodeConnection leader) {
    // On another connection to the same node, commands could overtake earlier ones.
    if (route.leader == null
        || leader.node().isEmpty()
        || !leader.node().equals(route.leader.node())) {
      route.leader = leader;
    }
    route.nodesWithoutGroup.clear();
    route.failedLookups = 0;
    route.endSearch();
    for (GroupCall call = route.waiting.poll(); call != null; call = route.waiting.poll()) {
      send(route.leader, call);
    }
    scheduleFlush();
  }

  private static void failWaiting(Route route, Kind kind, String reason) {
    route.nodesWithoutGroup.clear();
    for (GroupCall call = route.waiting.poll(); call != null; call = route.waiting.poll()) {
      call.fail(kind, reason);
    }
  }

  /**
   * Finds out which former members are gone. Called only after a node has answered, so that an
   * outage of all nodes or of the client's network counts against none.
   */
  private void probeFormerMembers() {
    long now = transport.nanoTime();
    if (closed || now - nextProbeNanos < 0) {
      return;
    }
    nextProbeNanos = now + PROBE_INTERVAL_NANOS;
    for (String endpoint : endpoints.formerMembers(routes.values())) {
      InfoCall.Outcome outcome =
          new InfoCall.Outcome() {
            @Override
            public void onReport(NodeConnection from, GroupReport report) {
              endpoints.answered(endpoint);
            }

            @Override
            public void onFailure(String reason) {
              endpoints.probeFailed(endpoint, now);
            }
          };
      ask(endpoint, new InfoCall(NodeConnection.NO_GROUP, now + PROBE_TIMEOUT_NANOS, outcome));
    }
    scheduleFlush();
  }

  /** The connection to the leader that a member reports. */
  private Optional<NodeConnection> leader(GroupInfo group) {
    return group.leaderServerId().isEmpty()
        ? Optional.empty()
        : group.config().server(group.leaderServerId().getAsInt()).map(this::connection);
  }

  /** Finds an open connection by node, since the configured endpoint may be an alias. */
  private NodeConnection connection(ServerConfig server) {
    Optional<NodeRef> node = NodeRef.fromAux(server.aux());
    if (node.isPresent()) {
      for (NodeConnection open : connections.values()) {
        if (open.node().equals(node)) {
          return open;
        }
      }
    }
    return connection(server.endpoint());
  }

  private NodeConnection connection(String endpoint) {
    return connections.computeIfAbsent(
        endpoint, name -> new NodeConnection(name, transport, loop, config.tls(), limits));
  }

  /** Asks one node for its report on a group. */
  void ask(String endpoint, InfoCall call) {
    send(connection(endpoint), call);
  }

  /** Times out late requests, and forgets the groups and connections that are no longer used. */
  void sweep() {
    long now = transport.nanoTime();
    // copied, since a timeout may open a connection to another node
    List.copyOf(connections.values()).forEach(connection -> connection.sweep(now));
    List<Route> unused = new ArrayList<>();
    for (Route route : routes.values()) {
      route.waiting.removeIf(
          call -> {
            boolean late = !call.isDone() && call.deadlineNanos() - now <= 0;
            if (late && route.refused && !route.memberAnswered) { // the others are down
              call.fail(Kind.PERMANENT, GroupCall.noAccess(route.groupId));
            } else if (late) {
              call.onTimeout(false);
            }
            return late || call.isDone();
          });
      if (route.waiting.isEmpty()) {
        route.endSearch();
      }
      if (route.isUnused(now)) {
        unused.add(route);
      }
    }
    unused.forEach(route -> routes.remove(key(route.groupId)));
    dropAbandonedConnections(now);
    flush();
  }

  /** A route that still has one as its leader finds it unreachable, and searches again. */
  private void dropAbandonedConnections(long nowNanos) {
    long since = nowNanos - Endpoints.FORGET_NANOS;
    for (String endpoint : List.copyOf(connections.keySet())) {
      if (connections.get(endpoint).isAbandoned(since) && !endpoints.contains(endpoint)) {
        connections.remove(endpoint).close();
      }
    }
  }

  void close() {
    closed = true;
    connections.values().forEach(NodeConnection::close);
    for (Route route : routes.values()) {
      failWaiting(route, Kind.PASSING, "the client is closed");
    }
  }
}
