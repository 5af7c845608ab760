package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.replica.ClientAccess;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.port.shared.ClientRules;
import io.multiraft.node.port.shared.GroupTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * The groups of a node: running replicas, those that wait for their state machine, and pending
 * changes. Changes are decided one at a time under this object's monitor; lookups take no lock.
 */
final class GroupRegistry {
  private final Tombstones tombstones;
  private final ConcurrentSkipListMap<Integer, Replica> running = new ConcurrentSkipListMap<>();

  /** The same, for finding one: several times for each request of a client. */
  private final GroupTable<Replica> runningById = new GroupTable<>();

  private final GroupTable<ClientAccess> clientAccess = new GroupTable<>();

  /** Groups on disk that have no state machine yet and do not run. */
  private final ConcurrentSkipListMap<Integer, RecoveredState.Group> waiting =
      new ConcurrentSkipListMap<>();

  /** Group ids by name; a retained group may share its name with a newer one. */
  private final Map<String, List<Integer>> byName = new ConcurrentHashMap<>();

  private final Map<Integer, CompletableFuture<Void>> changeInProgress = new HashMap<>();
  private int highestGroupIdSeen;
  private volatile Optional<RaftException> failure = Optional.empty();

  GroupRegistry(Tombstones tombstones, int highestGroupIdSeen) {
    this.tombstones = tombstones;
    this.highestGroupIdSeen = highestGroupIdSeen;
  }

  private static String nameKey(GroupSpec spec) {
    return nameKey(spec.namespace(), spec.name());
  }

  private static String nameKey(String namespace, String name) {
    return name + "." + namespace;
  }

  /** Adds a running replica, or replaces the one of the same group. */
  synchronized void addRunning(Replica group) {
    running.put(group.groupId(), group);
    clientAccess.put(group.groupId(), group.clientAccess());
    runningById.put(group.groupId(), group);
    byName.merge(
        nameKey(group.spec()),
        List.of(group.groupId()),
        (some, more) ->
            Stream.concat(some.stream(), more.stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList());
  }

  /** Removes a replica; returns whether it was registered. */
  synchronized boolean removeRunning(Replica group) {
    boolean here = running.remove(group.groupId(), group);
    if (here) {
      runningById.remove(group.groupId());
      clientAccess.remove(group.groupId());
      byName.computeIfPresent(
          nameKey(group.spec()),
          (name, ids) -> {
            List<Integer> others = ids.stream().filter(id -> id != group.groupId()).toList();
            return others.isEmpty() ? null : others;
          });
    }
    return here;
  }

  void addWaiting(RecoveredState.Group group) {
    waiting.put(group.creation().groupId(), group);
  }

  void removeWaiting(int groupId) {
    waiting.remove(groupId);
  }

  /** Future of the pending change of the group, null if there is none. */
  synchronized CompletableFuture<Void> changeInProgress(int groupId) {
    return changeInProgress.get(groupId);
  }

  /**
   * Blocks other changes of the group until {@link #release}. The claim fails if the node does,
   * because the change will never be durable.
   */
  synchronized CompletableFuture<Void> claim(int groupId) {
    CompletableFuture<Void> claimed = new CompletableFuture<>();
    if (failure.isPresent()) {
      claimed.completeExceptionally(failure.get());
      return claimed;
    }
    changeInProgress.put(groupId, claimed);
    highestGroupIdSeen = Math.max(highestGroupIdSeen, groupId);
    return claimed;
  }

  /** Ends a change; waiting changes continue once the caller completes the claim. */
  synchronized void release(int groupId, CompletableFuture<Void> claimed) {
    changeInProgress.remove(groupId, claimed);
  }

  /** The node has failed or is closed: ends pending and later changes. */
  void fail(RaftException why) {
    List<CompletableFuture<Void>> pending;
    synchronized (this) {
      failure = failure.or(() -> Optional.of(why));
      pending = List.copyOf(changeInProgress.values());
      changeInProgress.clear();
    }
    pending.forEach(change -> change.completeExceptionally(why));
  }

  /** Why the node has failed or that it is closed; empty while it runs. */
  Optional<RaftException> failure() {
    return failure;
  }

  /** Completes when all pending changes have ended, successfully or not. */
  synchronized CompletableFuture<Void> allChangesInProgress() {
    return CompletableFuture.allOf(
        changeInProgress.values().stream()
            .map(change -> change.exceptionally(failed -> null))
            .toArray(CompletableFuture[]::new));
  }

  /** The running replica of the group, null if there is none. */
  Replica running(int groupId) {
    return runningById.get(groupId);
  }

  /** All running replicas, by ascending group id. */
  Collection<Replica> running() {
    return running.values();
  }

  /** The recovered state of a group that waits for its state machine, null if it does not. */
  RecoveredState.Group waiting(int groupId) {
    return waiting.get(groupId);
  }

  /** Ids of the groups that wait for their state machine, ascending. */
  List<Integer> waiting() {
    return List.copyOf(waiting.keySet());
  }

  /** A group that runs or waits for its state machine. */
  Optional<GroupSpec> existing(int groupId) {
    return Optional.ofNullable(running(groupId))
        .map(Replica::spec)
        .or(() -> Optional.ofNullable(waiting.get(groupId)).map(StoredSpec::of));
  }

  /** Finds the newest group with this name, preferring those open to clients. */
  Optional<Replica> byName(String namespace, String name) {
    Replica found = null;
    for (int id : byName.getOrDefault(nameKey(namespace, name), List.of())) {
      Replica group = running(id);
      if (group != null && (found == null || (isClosed(found) && !isClosed(group)))) {
        found = group;
      }
    }
    return Optional.ofNullable(found);
  }

  private static boolean isClosed(Replica group) {
    return GroupSpec.isClosed(group.spec().uid());
  }

  /** A group as needed for the authorization of clients. */
  Optional<ClientRules.KnownGroup> findForClients(int groupId) {
    ClientAccess access = clientAccess.get(groupId);
    return access != null
        ? access.get()
        : Optional.ofNullable(waiting.get(groupId))
            .map(StoredSpec::of)
            .map(spec -> ClientAccess.describe(spec, true));
  }

  /** Status of a group, including failed ones that do not run. */
  Optional<GroupStatus> status(int groupId) {
    Replica group = running(groupId);
    return group != null
        ? Optional.of(group.server().status())
        : tombstones.failed(groupId).map(FailedReplicaStatus::of);
  }

  /** Status of all groups, by ascending id. */
  List<GroupStatus> statuses() {
    List<GroupStatus> all = new ArrayList<>();
    tombstones.failed().forEach(failed -> all.add(FailedReplicaStatus.of(failed)));
    running.values().forEach(group -> all.add(group.server().status()));
    all.sort(Comparator.comparingInt(GroupStatus::groupId));
    return all;
  }

  /** What the members of all groups have to do, by ascending group id. */
  List<GroupUsage> usage() {
    List<GroupUsage> all = new ArrayList<>();
    tombstones
        .failed()
        .forEach(failed -> all.add(GroupUsage.ofFailed(FailedReplicaStatus.of(failed))));
    running.values().forEach(group -> all.add(GroupUsage.of(group.server())));
    all.sort(Comparator.comparingInt(usage -> usage.outline().groupId()));
    return all;
  }

  synchronized int highestGroupIdSeen() {
    return highestGroupIdSeen;
  }

  /** Number of groups that run, wait, have failed, or are being created or removed. */
  synchronized int countHeld() {
    Set<Integer> held = new HashSet<>(running.keySet());
    held.addAll(waiting.keySet());
    held.addAll(changeInProgress.keySet());
    tombstones.failed().forEach(failed -> held.add(failed.groupId()));
    return held.size();
  }
}
