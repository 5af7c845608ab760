package io.multiraft.operator.group.orphan;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.model.OrphanSweep;
import io.multiraft.operator.cluster.model.RetainedGroups;
import io.multiraft.operator.group.calls.NodeCalls;
import io.multiraft.operator.group.calls.NodeQueue;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupOwnership;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Groups on nodes without a RaftGroup. Leftovers of deleted groups, on nodes that were unreachable,
 * are removed. Any other seems to have lost its RaftGroup by accident: it is closed to clients,
 * reported, and kept until a RaftGroup adopts it or the RaftCluster discards it.
 */
public final class OrphanedGroups implements OrphanSweep {
  private static final Logger log = LoggerFactory.getLogger(OrphanedGroups.class);

  /** A cache may be moments behind a node: younger orphans are not worth a word. */
  private static final Duration REPORT_AFTER = Duration.ofSeconds(10);

  /**
   * Calls to the API server. The next sweep comes as soon as nodes have done what this one asks.
   */
  private static final int MAX_READ_AT_ONCE = 200;

  /** Somebody may let the operator look after one more namespace. */
  private static final Duration FORBIDDEN_FOR = Duration.ofMinutes(10);

  private record Key(ClusterKey cluster, String podName, int groupId, String uid) {}

  private record Owner(int groupId, String uid) {}

  private final NodeObserver observer;
  private final NodeCalls calls;
  private final FormerOwners formerOwners;
  private final RetainedMembers retainedMembers;
  private final FormerGroups kept;
  private final GroupIndex index;
  private final Duration grace;
  private final LongSupplier nanoClock;
  private final Map<Key, Long> firstSeenNanos = new ConcurrentHashMap<>();

  /** Namespaces whose RaftGroups may not be read, and when that was said. */
  private final Map<String, Long> forbiddenNanos = new ConcurrentHashMap<>();

  public OrphanedGroups(
      NodeObserver observer,
      NodeCalls calls,
      FormerOwners formerOwners,
      RetainedMembers retainedMembers,
      FormerGroups kept,
      GroupIndex index,
      Duration grace,
      LongSupplier nanoClock) {
    this.observer = observer;
    this.calls = calls;
    this.formerOwners = formerOwners;
    this.retainedMembers = retainedMembers;
    this.kept = kept;
    this.index = index;
    this.grace = grace;
    this.nanoClock = nanoClock;
  }

  /** One look at all nodes of a cluster. */
  private final class Sweep {
    private final ClusterKey cluster;
    private final boolean mayChange;
    private final boolean isComplete;
    private final List<NodeView> views;
    private final long now = nanoClock.getAsLong();
    private final Set<Key> current = new HashSet<>();
    private final Map<GroupName, GroupDocument> keptByName = new HashMap<>();
    private final Map<Owner, Boolean> hasNoResource = new HashMap<>();

    /** Whose members are not to be replaced on other nodes. */
    private final Set<Integer> beingRemoved = new HashSet<>();

    private final OrphanReport report = new OrphanReport();
    private int reads;

    Sweep(ClusterKey cluster, boolean mayChange) {
      this.cluster = cluster;
      this.mayChange = mayChange;
      this.isComplete = areAllInSight(cluster);
      this.views = observer.views(cluster);
    }

    void look(NodeView view, GroupDocument group) {
      if (hasOwner(cluster, group)) {
        return;
      }
      if (group.isRetained()) {
        keptByName.merge(
            new GroupName(group.namespace(), group.name()),
            group,
            (one, other) -> one.groupId() > other.groupId() ? one : other);
      }
      if (mayChange
          && isDiscarded(cluster, group)
          && (group.isNameless() || hasNoResource(group))) {
        remove(view, group);
      } else if (group.isRetained()) {
        if (group.isOrphaned()) {
          report.add(group, view.podName());
        }
        if (mayChange) {
          updateOwner(view, group);
        }
      } else {
        Duration age = age(view, group);
        if (age.compareTo(shorter(grace, REPORT_AFTER)) >= 0) {
          report.add(group, view.podName());
        }
        // Nobody can tell whether what has lost its name was to be kept.
        if (mayChange && !group.isNameless()) {
          settle(view, group, age);
        }
      }
    }

    private void updateOwner(NodeView view, GroupDocument group) {
      GroupName name = new GroupName(group.namespace(), group.name());
      MissedAdoption.currentUid(group, views, index.group(name))
          .filter(uid -> hasNoResource(group))
          .ifPresent(uid -> formerOwners.changeOwner(cluster, view, group, uid));
    }

    private Duration age(NodeView view, GroupDocument group) {
      Key key = new Key(cluster, view.podName(), group.groupId(), group.uid());
      current.add(key);
      return Duration.ofNanos(now - firstSeenNanos.computeIfAbsent(key, first -> now));
    }

    private void settle(NodeView view, GroupDocument group, Duration age) {
      switch (formerOwners.cause(cluster, group)) {
        case DELETED -> {
          if (age.compareTo(shorter(grace, REPORT_AFTER)) >= 0) {
            remove(view, group);
          }
        }
        case REMOVED_ELSEWHERE -> {
          if (age.compareTo(grace) >= 0 && isComplete && hasNoResource(group)) {
            remove(view, group);
          }
        }
        case ACCIDENT -> {
          if (!group.isFailed() && hasNoResource(group)) {
            formerOwners.close(cluster, view, group);
          }
        }
        case UNKNOWN -> {}
      }
    }

    private boolean hasNoResource(GroupDocument group) {
      Owner owner = new Owner(group.groupId(), group.resourceUid());
      Boolean known = hasNoResource.get(owner);
      if (known != null) {
        return known;
      }
      if (forbiddenNanos.containsKey(group.namespace()) || reads == MAX_READ_AT_ONCE) {
        return false;
      }
      reads++;
      Optional<Boolean> isThere = formerOwners.isThere(group);
      if (isThere.isEmpty()) {
        forbiddenNanos.put(group.namespace(), now);
      }
      boolean none = isThere.filter(there -> !there).isPresent();
      hasNoResource.put(owner, none);
      return none;
    }

    private void remove(NodeView view, GroupDocument group) {
      beingRemoved.add(group.groupId());
      if (calls
          .removalAnswer(cluster, view.podName(), group.groupId())
          .filter(NodeQueue.Answer.Refused.class::isInstance)
          .isPresent()) {
        calls.forget(cluster, group.groupId()); // it had another owner then
      }
      if (calls.removalAnswer(cluster, view.podName(), group.groupId()).isEmpty()) {
        log.info(
            "{}: removing orphaned group {} ({}/{}) from {}",
            cluster,
            group.groupId(),
            group.namespace(),
            group.name(),
            view.podName());
      }
      calls.remove(
          cluster,
          view.podName(),
          group.groupId(),
          new GroupName(group.namespace(), group.name()),
          group.uid().isEmpty() ? OrphanReport.UNKNOWN_UID : group.uid());
    }
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  @Override
  public List<String> sweep(ClusterKey cluster, boolean mayChange) {
    Sweep sweep = new Sweep(cluster, mayChange);
    forbiddenNanos.values().removeIf(since -> sweep.now - since > FORBIDDEN_FOR.toNanos());
    sweep.views.stream()
        .filter(NodeView::isSynced)
        .forEach(view -> view.groups().forEach(group -> sweep.look(view, group)));
    firstSeenNanos
        .keySet()
        .removeIf(key -> key.cluster().equals(cluster) && !sweep.current.contains(key));
    kept.put(cluster, sweep.keptByName, sweep.isComplete);
    if (mayChange) {
      retainedMembers.moveMembers(cluster, sweep.beingRemoved);
    }
    return sweep.report.sentences();
  }

  private boolean hasOwner(ClusterKey cluster, GroupDocument group) {
    return group.isNameless()
        ? index.hasGroup(cluster, group.groupId())
        : index
            .group(new GroupName(group.namespace(), group.name()))
            .filter(found -> GroupOwnership.owns(found, group))
            .isPresent();
  }

  private boolean isDiscarded(ClusterKey cluster, GroupDocument group) {
    return index
        .cluster(cluster)
        .filter(
            found -> RetainedGroups.isDiscarded(found, group.groupId(), OrphanReport.uid(group)))
        .isPresent();
  }

  /** A node that is away may have the rest of a group that looks like a remainder. */
  private boolean areAllInSight(ClusterKey cluster) {
    int nodes = index.cluster(cluster).map(found -> found.getSpec().replicas()).orElse(0);
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(nodeId -> observer.view(cluster, Names.podName(cluster.name(), nodeId)))
        .allMatch(view -> view != null && view.isSynced());
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey cluster) {
    firstSeenNanos.keySet().removeIf(key -> key.cluster().equals(cluster));
  }
}
