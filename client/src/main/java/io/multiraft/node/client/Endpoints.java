package io.multiraft.node.client;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ServerConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The nodes that a client can ask for the leader of a group. Used on the client's event loop. */
final class Endpoints {
  /** Then a node is asked first again: the others may be the ones that are cut off. */
  static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** How long a former member fails its probes until it is forgotten. */
  static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final int MAX_KNOWN = 1_024;
  private static final int MAX_GROUPS = 16_384;

  /** The endpoints in a group's configuration, and its log index. */
  private record Members(long logIndex, List<String> endpoints) {}

  private final List<String> configured;
  private final List<String> known;
  private final Map<String, Long> failedAtNanos = new HashMap<>();
  private final Map<String, Long> silentSinceNanos = new HashMap<>();

  /** By group id, the least recently used first. Outlasts the routes. */
  private final Map<Integer, Members> members = new LinkedHashMap<>(16, 0.75f, true);

  Endpoints(List<String> configured) {
    this.configured = configured;
    known = new ArrayList<>(configured);
  }

  int size() {
    return known.size();
  }

  boolean contains(String endpoint) {
    return known.contains(endpoint);
  }

  /** Whether no node is left to ask besides these. */
  boolean areAllIn(Set<String> asked) {
    return asked.containsAll(known);
  }

  /** Notes a group's members. An older configuration replaces a newer one only from a leader. */
  void learn(int groupId, ClusterConfig config, boolean fromLeader) {
    List<String> reported = config.servers().stream().map(ServerConfig::endpoint).toList();
    reported.forEach(this::add);
    Members before = members.get(groupId);
    if (before == null || fromLeader || config.logIndex() > before.logIndex()) {
      members.put(groupId, new Members(config.logIndex(), reported));
    }
    if (members.size() > MAX_GROUPS) {
      members.remove(members.keySet().iterator().next());
    }
  }

  /** A group is used again: its members may have been forgotten while they were down. */
  void recall(int groupId) {
    membersOf(groupId).forEach(this::add);
  }

  private List<String> membersOf(int groupId) {
    Members last = members.get(groupId);
    return last == null ? List.of() : last.endpoints();
  }

  private void add(String endpoint) {
    silentSinceNanos.remove(endpoint);
    if (!known.contains(endpoint) && known.size() < MAX_KNOWN) {
      known.add(endpoint);
    }
  }

  /** The nodes that are neither configured nor members of a group in use. */
  Set<String> formerMembers(Collection<Route> inUse) {
    Set<String> former = new LinkedHashSet<>(known);
    configured.forEach(former::remove);
    inUse.forEach(route -> membersOf(route.groupId).forEach(former::remove));
    return former;
  }

  /** Notes that a node has answered. */
  void answered(String endpoint) {
    silentSinceNanos.remove(endpoint);
  }

  /** Notes that a node has not answered. */
  void failed(String endpoint, long nowNanos) {
    if (known.contains(endpoint)) {
      failedAtNanos.put(endpoint, nowNanos);
    }
  }

  /** Notes that a former member has not answered, just after another node has. */
  void probeFailed(String endpoint, long nowNanos) {
    failed(endpoint, nowNanos);
    if (nowNanos - silentSinceNanos.computeIfAbsent(endpoint, first -> nowNanos) >= FORGET_NANOS) {
      known.remove(endpoint);
      failedAtNanos.remove(endpoint);
      silentSinceNanos.remove(endpoint);
    }
  }

  /**
   * Returns the next node to ask for a group. A search begins with one that has not just failed, or
   * each group would wait for it. It goes on with all in turn, so it can tell when none has the
   * group.
   */
  String next(Route route, long nowNanos) {
    int maxSkipped = route.failedLookups == 0 ? known.size() : 0;
    for (int skipped = 0; ; skipped++) {
      String endpoint = known.get(Math.floorMod(route.nextEndpoint++, known.size()));
      Long failedAt = failedAtNanos.get(endpoint);
      if (skipped == maxSkipped || failedAt == null || nowNanos - failedAt >= AVOID_NANOS) {
        return endpoint;
      }
    }
  }
}
