package io.multiraft.node.client;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The leader of a group and the requests that wait for it. Used on the client's event loop. */
final class Route {
  static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(10);

  final int groupId;

  /** Of the latest request. */
  long deadlineNanos;

  /** Requests that wait until the leader is known. */
  final Queue<GroupCall> waiting = new ArrayDeque<>();

  /** The connection to the leader's node, null while the leader is unknown. */
  NodeConnection leader;

  /** Whether a node is being asked for the leader, or will be after a delay. */
  boolean lookupPending;

  /** Index of the endpoint to ask next. */
  int nextEndpoint;

  /** The endpoints that have reported in a row that they do not have the group. */
  final Set<String> nodesWithoutGroup = new HashSet<>();

  /** How many nodes did not respond or did not know the leader since it was last found. */
  int failedLookups;

  /** Whether a node has refused access during this search, and whether one has the group. */
  boolean refused;

  boolean memberAnswered;

  /** Why the last lookup failed, for messages. */
  String lastFailure = "no node was asked yet";

  private OptionalLong lastRetryNanos = OptionalLong.empty();

  Route(int groupId) {
    this.groupId = groupId;
  }

  /** Whether all requests ended long ago, so the group may no longer exist. */
  boolean isUnused(long nowNanos) {
    return nowNanos - deadlineNanos > KEEP_NANOS && waiting.isEmpty() && !lookupPending;
  }

  /** The leader is found, or nobody waits for it any more. */
  void endSearch() {
    refused = false;
    memberAnswered = false;
  }

  /** Notes that a request needs a new search for the leader; returns whether another just did. */
  boolean isRepeatedRetry(long nowNanos) {
    boolean repeated =
        lastRetryNanos.isPresent() && nowNanos - lastRetryNanos.getAsLong() < REPEAT_NANOS;
    lastRetryNanos = OptionalLong.of(nowNanos);
    return repeated;
  }
}
