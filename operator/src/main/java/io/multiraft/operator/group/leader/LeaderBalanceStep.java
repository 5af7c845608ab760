package io.multiraft.operator.group.leader;

import io.multiraft.crds.MemberMove;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.AdminException;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.admin.ProgressDocument;
import io.multiraft.operator.cluster.model.LeaderBalance;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.group.leader.LeaderPlanner.Led;
import io.multiraft.operator.group.leader.LeaderPlanner.Move;
import io.multiraft.operator.group.membership.MemberBalancer;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves leaders: to the nodes that groups prefer, and so that nodes lead as many each. Only while
 * the cluster has been calm for a while, a batch at a time, and no group twice in a short time.
 * Thread-safe.
 */
public final class LeaderBalanceStep implements LeaderBalance {
  private static final Logger log = LoggerFactory.getLogger(LeaderBalanceStep.class);
  private static final int MIN_BATCH = 4;

  /** Each transfer causes a status write, and all groups share 50 of these a second. */
  private static final int MAX_BATCH = 32;

  private static final int GROUPS_PER_TRANSFER = 100;

  /** New groups postpone balancing for at most this many calm periods. */
  private static final int MAX_POSTPONED_PERIODS = 4;

  private static final Duration SAME_GROUP_AGAIN = Duration.ofSeconds(60);

  /** A node's answer comes before its stream shows who leads now; so long the latter is awaited. */
  private static final Duration SEEN_WITHIN = Duration.ofSeconds(5);

  private final AdminApi api;
  private final Function<ClusterKey, List<NodeView>> viewsOf;
  private final Function<ClusterKey, String> token;
  private final GroupIndex index;
  private final RaftGroupsOnNodes tenants;
  private final MemberBalancer members;
  private final Duration afterCalm;
  private final LongSupplier nanoClock;
  private final Map<ClusterKey, Progress> progress = new HashMap<>();

  /** What is remembered of a cluster; guarded by this object. */
  private static final class Progress {
    private long calmSinceNanos;
    private boolean begun;
    private int underWay;

    /** When new groups first postponed balancing since it last finished; null if they have not. */
    private Long postponedSinceNanos;

    /** By uid: the last move of the group's leader. */
    private final Map<String, Moved> moved = new HashMap<>();

    Progress(long nowNanos) {
      calmSinceNanos = nowNanos;
    }
  }

  /**
   * A leader that was moved.
   *
   * @param term in which it led; -1 when it did not let go
   */
  private record Moved(int groupId, long atNanos, long term) {}

  /** A group that is led, and how its leader shows it. */
  private record Found(Led led, GroupDocument leader, NodeView node) {}

  /**
   * @param afterCalm how long nothing must have happened to nodes or been made
   */
  public LeaderBalanceStep(
      AdminApi api,
      Function<ClusterKey, List<NodeView>> viewsOf,
      Function<ClusterKey, String> token,
      GroupIndex index,
      RaftGroupsOnNodes tenants,
      MemberBalancer members,
      Duration afterCalm,
      LongSupplier nanoClock) {
    this.api = api;
    this.viewsOf = viewsOf;
    this.token = token;
    this.index = index;
    this.tenants = tenants;
    this.members = members;
    this.afterCalm = afterCalm;
    this.nanoClock = nanoClock;
  }

  @Override
  public synchronized boolean balance(RaftCluster cluster, boolean calm) {
    ClusterKey key =
        new ClusterKey(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    Progress now = progress.computeIfAbsent(key, first -> new Progress(nanoClock.getAsLong()));
    List<NodeView> views = viewsOf.apply(key);
    boolean quiet =
        calm
            && views.size() == cluster.getSpec().replicas()
            && views.stream().allMatch(NodeView::isSynced)
            && !waitsForNewGroups(key, now);
    if (!quiet) {
      now.calmSinceNanos = nanoClock.getAsLong();
      now.begun = false;
      return false;
    }
    now.moved.values().removeIf(one -> isOver(one.atNanos(), SAME_GROUP_AGAIN));
    int batch = batchSize(index.groupsOf(key).size());
    if (!isOver(now.calmSinceNanos, afterCalm)
        || now.underWay >= batch
        || now.moved.entrySet().stream()
            .anyMatch(one -> isAwaited(one.getKey(), one.getValue(), views))) {
      return true;
    }
    Set<Integer> nodes = new TreeSet<>();
    Set<String> refused = NodeView.refused(views);
    views.stream()
        .filter(view -> !view.isDrained()) // by a person
        .filter(view -> !refused.contains(view.podName()) && !view.isLowOnSpace())
        .filter(view -> LeavingNodes.mayTake(cluster, view.podName()))
        .forEach(view -> nodes.add(view.identity().orElseThrow().nodeId()));
    Map<String, Found> found = find(key, nodes, views, now);
    List<Led> groups = found.values().stream().map(Found::led).toList();
    List<Move> moves = LeaderPlanner.plan(nodes, groups, now.begun, batch - now.underWay);
    now.begun = !moves.isEmpty();
    moves.forEach(move -> move(key, now, move, found.get(move.uid())));
    // Members first move when leaders have come to rest: their nodes lead less then, too.
    boolean isBalancing =
        !moves.isEmpty() || now.underWay > 0 || members.startMoves(key, nodes, views);
    if (!isBalancing) {
      now.postponedSinceNanos = null;
    }
    return isBalancing;
  }

  /** New groups change the counts, so a burst of them is awaited. A steady stream is not. */
  private boolean waitsForNewGroups(ClusterKey key, Progress now) {
    if (!tenants.areBootstrapping(key)) {
      return false;
    }
    if (now.postponedSinceNanos == null) {
      now.postponedSinceNanos = nanoClock.getAsLong();
    }
    return !isOver(now.postponedSinceNanos, afterCalm.multipliedBy(MAX_POSTPONED_PERIODS));
  }

  @Override
  public List<MemberMove> memberMoves(RaftCluster cluster) {
    return members.currentMoves(cluster);
  }

  private static int batchSize(int groups) {
    return Math.max(MIN_BATCH, Math.min(MAX_BATCH, groups / GROUPS_PER_TRANSFER));
  }

  /** Whether no node shows yet what came of a move: counts would be wrong. */
  private boolean isAwaited(String uid, Moved moved, List<NodeView> views) {
    return !isOver(moved.atNanos(), SEEN_WITHIN)
        && views.stream()
            .flatMap(view -> view.group(moved.groupId()).stream())
            .noneMatch(
                group ->
                    group.uid().equals(uid) && group.isLeader() && group.term() > moved.term());
  }

  private boolean isOver(long sinceNanos, Duration time) {
    return nanoClock.getAsLong() - sinceNanos >= time.toNanos();
  }

  private Map<String, Found> find(
      ClusterKey key, Set<Integer> nodes, List<NodeView> views, Progress now) {
    Map<String, RaftGroup> resources = new HashMap<>();
    index.groupsOf(key).forEach(group -> resources.put(group.getMetadata().getUid(), group));
    Map<String, Found> found = new TreeMap<>();
    for (NodeView view : views) {
      for (GroupDocument group : view.groups()) {
        RaftGroup resource = resources.get(group.uid());
        if (resource != null && group.isLeader()) {
          boolean mayMove =
              GroupPlan.isBootstrapped(resource)
                  && !resource.getSpec().paused()
                  && !resource.isMarkedForDeletion()
                  && !now.moved.containsKey(group.uid());
          int nodeId = view.identity().orElseThrow().nodeId();
          Set<Integer> couldLead = couldLead(group, nodes, views);
          Optional<Integer> preferred = preferred(key, resource, couldLead);
          Led led = new Led(group.uid(), nodeId, couldLead, preferred, mayMove);
          found.put(group.uid(), new Found(led, group, view));
        }
      }
    }
    return found;
  }

  /** The first node that the spec names and that could lead. */
  static Optional<Integer> preferred(ClusterKey key, RaftGroup group, Set<Integer> couldLead) {
    return group.getSpec().placement().leaders().stream()
        .map(name -> Names.ordinal(key.name(), name) + 1)
        .filter(couldLead::contains)
        .findFirst();
  }

  private static Set<Integer> couldLead(
      GroupDocument leader, Set<Integer> nodes, List<NodeView> views) {
    Set<Integer> ready = new HashSet<>();
    for (ProgressDocument one : leader.progress()) {
      if (one.live() && one.caughtUp()) {
        ready.add(one.serverId());
      }
    }
    Set<Integer> could = new TreeSet<>();
    for (MemberDocument member : leader.members()) {
      boolean serves =
          !Boolean.TRUE.equals(member.learner())
              && nodes.contains(member.nodeId())
              && (member.serverId() == leader.serverId() || ready.contains(member.serverId()))
              && shows(views, member, leader);
      if (serves) {
        could.add(member.nodeId());
      }
    }
    return could;
  }

  private static boolean shows(List<NodeView> views, MemberDocument member, GroupDocument leader) {
    return views.stream()
        .filter(view -> view.identity().orElseThrow().nodeId() == member.nodeId())
        .flatMap(view -> view.group(leader.groupId()).stream())
        .anyMatch(one -> one.uid().equals(leader.uid()) && one.isServing());
  }

  private void move(ClusterKey key, Progress now, Move move, Found group) {
    List<MemberDocument> members = new ArrayList<>(group.leader().members());
    members.removeIf(one -> one.nodeId() != move.toNode());
    GroupName name = new GroupName(group.leader().namespace(), group.leader().name());
    log.info(
        "{}: transferring leadership of {} to node {} from node {}",
        key,
        name,
        move.toNode(),
        group.led().leader());
    now.underWay++;
    now.moved.put(
        move.uid(),
        new Moved(group.leader().groupId(), nanoClock.getAsLong(), group.leader().term()));
    api.transferLeader(
            group.node().address(),
            token.apply(key),
            group.leader().groupId(),
            move.uid(),
            members.get(0).serverId())
        .whenComplete(
            (done, failure) -> {
              ended(now, move.uid(), failure == null);
              if (failure != null) {
                log.info(
                    "{}: failed to transfer leadership of {}: {}",
                    key,
                    name,
                    AdminException.causeOf(failure).getMessage());
              }
            });
  }

  private synchronized void ended(Progress of, String uid, boolean moved) {
    of.underWay--;
    if (!moved) {
      of.moved.computeIfPresent(uid, (same, one) -> new Moved(one.groupId(), one.atNanos(), -1));
    }
  }

  /** Forgets a deleted cluster. */
  public synchronized void forget(ClusterKey cluster) {
    progress.remove(cluster);
  }
}
