package io.multiraft.operator.group.membership;

import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.cluster.model.Topology;
import io.multiraft.operator.group.membership.MemberMovePlanner.Move;
import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.group.placement.Placement;
import io.multiraft.operator.group.placement.ReplicaCounts;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.UnreachableTimes;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Brings a group's members to what they should be, one step at a time, each decided on what the
 * group's leader shows. Nothing waits for a node: an answer, or a change that the stream shows, is
 * another reconcile.
 */
public final class MembershipStep {
  /** How soon a group looks again whether it can recover without its lost members. */
  private static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);

  private final NodeObserver observer;
  private final MembershipCommands commands;
  private final ReplicaCounts counts;
  private final Topology topology;
  private final MemberBalancer balance;
  private final LongSupplier nanoClock;
  private final UnreachableTimes unreachableTimes = new UnreachableTimes();
  private final StuckLearners stuckLearners = new StuckLearners();
  private final MoveLimiter moves;

  /**
   * The outcome of the step.
   *
   * @param findings what it says of conditions; empty when the members are as they should be
   * @param again when to reconcile again; empty if only a change calls for it
   */
  public record Outcome(List<Finding> findings, Optional<Duration> again) {
    public static final Outcome NOTHING = new Outcome(List.of(), Optional.empty());
  }

  public MembershipStep(
      NodeObserver observer,
      MembershipCommands orders,
      ReplicaCounts counts,
      Topology topology,
      MemberBalancer balance,
      Consumer<GroupName> wake,
      LongSupplier nanoClock) {
    this.observer = observer;
    this.commands = orders;
    this.counts = counts;
    this.topology = topology;
    this.balance = balance;
    this.moves = new MoveLimiter(wake, System::nanoTime);
    this.nanoClock = nanoClock;
  }

  /** Pods of members whose nodes have been out of reach for so long that they are replaced. */
  public Set<String> podsToReplace(RaftGroup group, GroupPlan plan, RaftCluster cluster) {
    ClusterKey key = GroupPlan.cluster(group);
    Duration replaceAfter = Duration.ofSeconds(cluster.getSpec().replaceAfterSeconds());
    return away(key, plan.members(), observer.views(key)).entrySet().stream()
        .filter(one -> one.getValue().compareTo(replaceAfter) >= 0)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** The earliest time from now at which {@link #podsToReplace} has another pod. */
  public Duration untilReplacement(RaftGroup group, GroupPlan plan, RaftCluster cluster) {
    ClusterKey key = GroupPlan.cluster(group);
    Duration replaceAfter = Duration.ofSeconds(cluster.getSpec().replaceAfterSeconds());
    return untilReplacement(away(key, plan.members(), observer.views(key)), replaceAfter);
  }

  private static Duration untilReplacement(Map<String, Duration> away, Duration replaceAfter) {
    return away.values().stream()
        .filter(time -> time.compareTo(replaceAfter) < 0)
        .map(replaceAfter::minus)
        .min(Duration::compareTo)
        .orElse(replaceAfter);
  }

  /** Takes the next step of a group whose first members are made. */
  public Outcome advance(DesiredMembership who, RaftCluster cluster, GroupMembers members) {
    ClusterKey key = who.cluster();
    List<NodeView> views = observer.views(key);
    Map<String, Duration> away = away(key, members.all(who.plan()), views);
    if (members.leader().filter(leader -> !isGivenUp(leader, who, views)).isEmpty()) {
      // Nothing can be changed in order; but for how long nodes are away is noted.
      return recoverWithoutLeader(who, members, views);
    }
    GroupDocument leader = members.leader().get();
    Duration replaceAfter = Duration.ofSeconds(cluster.getSpec().replaceAfterSeconds());
    List<ObservedReplica> observedReplicas =
        stuckLearners.avoidTriedNodes(
            leader.uid(), ObservedReplica.of(views, who.plan().groupId()));
    Set<String> refused = refusedByLeader(key, leader, views);
    Predicate<String> mayTake = mayTake(cluster, leader.uid()).and(pod -> !refused.contains(pod));
    Optional<Move> move =
        balance
            .moveOf(cluster, leader)
            .filter(one -> isPossible(one, key, leader, observedReplicas, mayTake));
    MembershipView look =
        new MembershipView(
            key,
            leader,
            observedReplicas,
            pod ->
                LeavingNodes.mustBeLeft(cluster, pod)
                    || move.filter(one -> Names.podName(key, one.from()).equals(pod)).isPresent(),
            pod -> who.topologyKeys().locationOf(topology, key, pod),
            pod -> away.getOrDefault(pod, Duration.ZERO),
            refused::contains,
            replaceAfter);
    Situation now =
        new Situation(
            leader.groupId(),
            who.voters(),
            who.learners(),
            who.topologyKeys().areAskedFor(),
            Math.max(look.highestServerId(), commands.refusals().highestServerId(leader.uid())),
            look.seats(),
            look.replicas(),
            look.spares(
                mayTake,
                nodeId ->
                    move.filter(one -> one.to() == nodeId).isPresent()
                        ? 0 // chosen already, for all groups that move at the same time
                        : 1 + counts.replicas(key, nodeId)),
            look.lastResorts());
    Step step =
        stuckLearners.removeIfStuck(
            leader.uid(), now, MembershipPlanner.plan(now), nodeId -> isLowOnSpace(key, nodeId));
    if (step instanceof Step.Clean && hasOldDisk(key, leader, views)) {
      step = new Step.Wait(); // what that leader does not know may have the newest data
    }
    GroupName name = new GroupName(leader.namespace(), leader.name());
    if (cluster.getSpec().paused() && isChange(step)) {
      moves.cancel(key, name);
      Finding paused = Finding.no(UP_TO_DATE, Reason.CLUSTER_PAUSED, key.name());
      return new Outcome(List.of(paused), Optional.empty());
    }
    if (!mayProceed(step, key, leader.uid())) {
      moves.enqueue(key, name);
      return new Outcome(
          MembershipFindings.changing("waiting for the moves of other groups"),
          Optional.of(WaitQueue.RECHECK_AFTER));
    }
    moves.cancel(key, name);
    if (step instanceof Step.NoSpare noSpare && noSpare.goneNodeIds().isEmpty()) {
      Map<String, Duration> hosts =
          possibleHosts(key, cluster, leader, views, observedReplicas, refused);
      if (hosts.size() >= who.voters() + who.learners()) {
        return new Outcome(
            MembershipFindings.changing("waiting for a node that can take a new member"),
            Optional.of(untilReplacement(hosts, replaceAfter)));
      }
    }
    Optional<Duration> again = commands.start(step, key, leader, views);
    boolean someoneAway = now.seats().stream().anyMatch(seat -> seat.health() == Health.AWAY);
    List<Finding> findings = new ArrayList<>(MembershipFindings.of(step, who, now));
    if (step instanceof Step.Join join) {
      drainedFinding(key, cluster, Names.podName(key, join.nodeId())).ifPresent(findings::add);
    }
    return new Outcome(
        findings,
        again.isEmpty() && someoneAway ? Optional.of(untilReplacement(away, replaceAfter)) : again);
  }

  /**
   * The wanted pods that can host a member of the group, now or when they have started, and for how
   * long each has been out of reach.
   */
  private Map<String, Duration> possibleHosts(
      ClusterKey key,
      RaftCluster cluster,
      GroupDocument leader,
      List<NodeView> views,
      List<ObservedReplica> observedReplicas,
      Set<String> refused) {
    Set<String> unfit = new HashSet<>(refused);
    observedReplicas.stream()
        .filter(seen -> seen.group().isPresent() && seen.group(leader.uid()).isEmpty())
        .forEach(seen -> unfit.add(seen.podName()));
    Stream<String> pods =
        IntStream.rangeClosed(1, cluster.getSpec().replicas())
            .mapToObj(nodeId -> Names.podName(key, nodeId))
            .filter(pod -> !unfit.contains(pod) && !commands.refusals().isFinal(leader.uid(), pod));
    Map<String, Duration> hosts = new HashMap<>(away(key, pods, views));
    hosts.values().removeIf(away -> away.toSeconds() >= cluster.getSpec().replaceAfterSeconds());
    return hosts;
  }

  /** What is said of a member that is to be made on a node that a person has drained. */
  public Optional<Finding> drainedFinding(ClusterKey key, RaftCluster cluster, String pod) {
    NodeView view = observer.view(key, pod);
    return view != null && view.isDrained() && stays(cluster, pod)
        ? Optional.of(Finding.no(UP_TO_DATE, Reason.NODE_DRAINED, pod))
        : Optional.empty();
  }

  private boolean isLowOnSpace(ClusterKey key, int nodeId) {
    NodeView view = observer.view(key, Names.podName(key, nodeId));
    return view != null && view.isLowOnSpace();
  }

  /** A single voter elects itself even if the learners' nodes refuse its disk as an old copy. */
  private static boolean isGivenUp(
      GroupDocument leader, DesiredMembership who, List<NodeView> views) {
    return who.lost().own().contains(leader.serverId()) && hasOldDisk(who.cluster(), leader, views);
  }

  private static boolean hasOldDisk(ClusterKey key, GroupDocument leader, List<NodeView> views) {
    return NodeView.refused(views).contains(Names.podName(key, leader.leaderNodeId()));
  }

  /** Nobody leaves a node for an even load while the one that it is to go to cannot take it. */
  private static boolean isPossible(
      Move move,
      ClusterKey key,
      GroupDocument leader,
      List<ObservedReplica> observedReplicas,
      Predicate<String> mayTake) {
    String to = Names.podName(key, move.to());
    return leader.members().stream().anyMatch(member -> member.nodeId() == move.to())
        || (mayTake.test(to)
            && observedReplicas.stream()
                .anyMatch(one -> one.podName().equals(to) && one.isSynced()));
  }

  /** Only when somebody has said which members are permanently lost. */
  private Outcome recoverWithoutLeader(
      DesiredMembership who, GroupMembers members, List<NodeView> views) {
    UnsafeRecoveryPlanner.Step step =
        UnsafeRecoveryPlanner.plan(
            who.lost().serverIds(),
            members,
            ObservedReplica.of(views, who.plan().groupId()),
            who.uid(),
            NodeView.refused(views));
    if (!(step instanceof UnsafeRecoveryPlanner.Step.Nothing) && who.lost().own().isEmpty()) {
      step = new UnsafeRecoveryPlanner.Step.Refused(who.lost().ignoredBecause().orElseThrow());
    }
    if (step instanceof UnsafeRecoveryPlanner.Step.Refused refused) {
      Finding why = Finding.no(UP_TO_DATE, Reason.LOST_MEMBERS_REFUSED, refused.why());
      return new Outcome(List.of(why), Optional.of(RECOVERY_INTERVAL));
    }
    if (step instanceof UnsafeRecoveryPlanner.Step.Recover goOn) {
      String words = "continuing without the members " + who.lost().own();
      return new Outcome(
          List.of(Finding.no(UP_TO_DATE, Reason.CHANGING_MEMBERS, words)),
          commands
              .recover(goOn.survivors(), who.cluster(), views, words)
              .or(() -> Optional.of(RECOVERY_INTERVAL)));
    }
    return Outcome.NOTHING;
  }

  private static boolean isChange(Step step) {
    return !(step instanceof Step.Done
        || step instanceof Step.Wait
        || step instanceof Step.NoSpare);
  }

  private boolean mayProceed(Step step, ClusterKey key, String uid) {
    if (step instanceof Step.Join) {
      return moves.tryBegin(key, uid);
    }
    if (step instanceof Step.Done || step instanceof Step.NoSpare) {
      moves.end(uid);
    } else if (!(step instanceof Step.Wait || step instanceof Step.Transfer)) {
      moves.recordProgress(key, uid, step.toString());
    }
    return true;
  }

  /** Whom the leader does not talk to cannot follow it, whatever it shows to the operator. */
  private static Set<String> refusedByLeader(
      ClusterKey key, GroupDocument leader, List<NodeView> views) {
    String pod = Names.podName(key, leader.leaderNodeId());
    return views.stream()
        .filter(view -> view.podName().equals(pod))
        .flatMap(view -> views.stream().filter(view::refuses))
        .map(NodeView::podName)
        .collect(Collectors.toSet());
  }

  /** For how long each of these members' nodes has been out of reach, or refused by others. */
  private Map<String, Duration> away(
      ClusterKey key, List<Placement.Member> members, List<NodeView> views) {
    return away(key, members.stream().map(member -> Names.podName(key, member.nodeId())), views);
  }

  private Map<String, Duration> away(ClusterKey key, Stream<String> pods, List<NodeView> views) {
    if (!observer.follows(key)) {
      return Map.of(); // else the times would outlive a deleted cluster, and count for the next
    }
    long nowNanos = nanoClock.getAsLong();
    Set<String> refused = NodeView.refused(views);
    Map<String, Duration> away = new HashMap<>();
    for (String pod : pods.toList()) {
      away.put(
          pod,
          refused.contains(pod)
              ? unreachableTimes.unreachableFor(key, pod, true, nowNanos)
              : unreachableTimes.unreachableFor(key, pod, views, nowNanos));
    }
    return away;
  }

  /** Neither a node that is being taken down or leaves, nor one that has refused for good. */
  private Predicate<String> mayTake(RaftCluster cluster, String uid) {
    return pod -> stays(cluster, pod) && !commands.refusals().isFinal(uid, pod);
  }

  /** Whether the operator neither empties the pod's node nor is about to restart it. */
  private static boolean stays(RaftCluster cluster, String pod) {
    return LeavingNodes.mayTake(cluster, pod) && !LeavingNodes.isDisrupted(cluster, pod);
  }

  /**
   * Notes what retained groups that need no {@link #advance} would leave unnoticed: that their
   * nodes are back, and how many members they have there.
   */
  public void observeNodes(ClusterKey key, List<NodeView> views) {
    Set<String> refused = NodeView.refused(views);
    Map<Integer, Integer> retained = new HashMap<>();
    for (NodeView view : views) {
      if (view.isSynced() && !refused.contains(view.podName())) {
        unreachableTimes.unreachableFor(key, view.podName(), false, nanoClock.getAsLong());
      }
      int members = (int) view.groups().stream().filter(GroupDocument::isRetained).count();
      view.identity().ifPresent(node -> retained.put(node.nodeId(), members));
    }
    counts.setRetained(key, retained);
  }

  /** Frees the slot of a group that needs no further {@link #advance}. */
  public void endMove(GroupDocument leader) {
    moves.end(leader.uid());
    stuckLearners.forget(leader.uid());
  }

  /** Wakes waiting groups that may get a new member now. */
  public void wakeWaiting() {
    moves.wakeWaiting();
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey cluster) {
    unreachableTimes.forget(cluster);
    moves.forget(cluster);
    counts.setRetained(cluster, Map.of());
  }

  /** Forgets a deleted group. */
  public void forget(RaftGroup group) {
    moves.cancel(GroupPlan.cluster(group), GroupPlan.name(group));
    moves.end(group.getMetadata().getUid());
    stuckLearners.forget(group.getMetadata().getUid());
    commands.forget(GroupPlan.name(group), group.getMetadata().getUid());
  }
}
