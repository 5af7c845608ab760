package io.multiraft.operator.group;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.cluster.ClusterComponents;
import io.multiraft.operator.cluster.model.ClusterGroups;
import io.multiraft.operator.cluster.model.GroupsOnNodes;
import io.multiraft.operator.cluster.model.LeaderBalance;
import io.multiraft.operator.cluster.model.OrphanSweep;
import io.multiraft.operator.config.OperatorConfig;
import io.multiraft.operator.group.calls.GroupCalls;
import io.multiraft.operator.group.deletion.CleanupStep;
import io.multiraft.operator.group.deletion.DeletedGroups;
import io.multiraft.operator.group.deletion.RemovalDeadline;
import io.multiraft.operator.group.deletion.RetainStep;
import io.multiraft.operator.group.id.GroupIdCheck;
import io.multiraft.operator.group.id.GroupIds;
import io.multiraft.operator.group.id.StatusMarkStore;
import io.multiraft.operator.group.leader.LeaderBalanceStep;
import io.multiraft.operator.group.leader.RaftGroupsOnNodes;
import io.multiraft.operator.group.membership.MemberBalancer;
import io.multiraft.operator.group.membership.MembershipCommands;
import io.multiraft.operator.group.membership.MembershipStep;
import io.multiraft.operator.group.model.BackupSource;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.orphan.FormerGroups;
import io.multiraft.operator.group.orphan.FormerOwners;
import io.multiraft.operator.group.orphan.OrphanedGroups;
import io.multiraft.operator.group.orphan.RetainedMembers;
import io.multiraft.operator.group.placement.ReplicaCounts;
import io.multiraft.operator.group.placement.StartingNodes;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeAccess;
import io.multiraft.operator.status.EventRecorder;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Puts the reconciler of groups together, and what looks after groups on behalf of their cluster.
 */
public final class GroupModule implements ClusterGroups, AutoCloseable {
  private static final int ID_BLOCK_SIZE = 100;

  private final KubernetesClient client;
  private final OperatorConfig config;
  private final NodeAccess access;
  private final ClusterComponents components;

  private final GroupIndex index = new GroupIndex();
  private final ReplicaCounts counts = new ReplicaCounts();
  private final WriteLimiter statusWrites = new WriteLimiter(this::groupChanged, System::nanoTime);
  private final WriteLimiter secretWrites = new WriteLimiter(this::groupChanged, System::nanoTime);
  private final GroupCalls calls;
  private final GroupIds ids;
  private final GroupIdCheck idCheck;
  private final MemberBalancer balancer;
  private final MembershipStep membershipStep;
  private final DeletedGroups deletedGroups;
  private final FormerOwners formerOwners;
  private final FormerGroups formerGroups;
  private final GroupEvents events;

  private final RaftGroupsOnNodes onNodes;
  private final OrphanedGroups orphans;
  private final LeaderBalanceStep leaderBalance;
  private final GroupReconciler reconciler;

  /**
   * @param backups what new groups can begin with
   * @param onAnswer called when the nodes of a cluster have answered a question about an orphan
   * @param onMisplacedLeader called at each reconcile of a group whose preferred node does not lead
   */
  public GroupModule(
      KubernetesClient client,
      OperatorConfig config,
      NodeAccess access,
      ClusterComponents components,
      BackupSource backups,
      Consumer<ClusterKey> onAnswer,
      Consumer<ClusterKey> onMisplacedLeader) {
    this.client = client;
    this.config = config;
    this.access = access;
    this.components = components;
    components.certificates().setServiceNames(index::servicesOf);
    this.calls = new GroupCalls(access, backups, this::groupChanged);
    this.ids = new GroupIds(new StatusMarkStore(client), ID_BLOCK_SIZE);
    this.idCheck = new GroupIdCheck(ids, access.observer()::views, index);
    this.balancer =
        new MemberBalancer(index, components.topology(), this::groupChanged, System::nanoTime);
    this.membershipStep =
        new MembershipStep(
            access.observer(),
            new MembershipCommands(access.api(), access.token(), calls.membership()),
            counts,
            components.topology(),
            balancer,
            this::groupChanged,
            config.nanoClock());
    this.deletedGroups =
        new DeletedGroups(access.api(), access.token(), onAnswer, System::nanoTime);
    this.formerOwners =
        new FormerOwners(
            client, access.observer(), calls.owners(), deletedGroups, System::nanoTime);
    this.formerGroups = new FormerGroups(this::groupChanged);
    this.events = new GroupEvents(new EventRecorder(client));
    this.onNodes = new RaftGroupsOnNodes(index, idCheck, deletedGroups);
    this.orphans =
        new OrphanedGroups(
            access.observer(),
            calls.nodes(),
            formerOwners,
            new RetainedMembers(access.observer(), index, membershipStep),
            formerGroups,
            index,
            config.timings().orphanGrace(),
            System::nanoTime);
    this.leaderBalance =
        new LeaderBalanceStep(
            access.api(),
            access.observer()::views,
            access.token(),
            index,
            onNodes,
            balancer,
            config.timings().balanceAfter(),
            System::nanoTime);
    this.reconciler = reconciler(backups, onMisplacedLeader);
  }

  private GroupReconciler reconciler(BackupSource backups, Consumer<ClusterKey> onMisplacedLeader) {
    GroupStatusStep status =
        new GroupStatusStep(client, config.timings().progressInterval(), statusWrites);
    AdoptStep adoptStep =
        new AdoptStep(access.observer(), calls.owners(), components.certificates());
    FirstMembersStep memberStep =
        new FirstMembersStep(access.observer(), calls.nodes(), calls.restores());
    QuotaStep quotaStep =
        new QuotaStep(access.observer(), access.api(), access.token(), calls.quotas());
    GroupServiceStep serviceStep =
        new GroupServiceStep(components.applier(), components.endpoints());
    ClientSecretWriter secrets =
        new ClientSecretWriter(
            components.certificates(),
            new SecretStore(client),
            new ObjectDeleter(client),
            InstantSource.system(),
            secretWrites);
    ClientSecretStep secretStep =
        new ClientSecretStep(components.certificates(), index::groupsOf, secrets);
    ClientListStep listStep =
        new ClientListStep(access.observer(), access.api(), access.token(), calls.clients());
    NamedClientStep namedClientStep =
        new NamedClientStep(listStep::tell, components.certificates(), secrets);
    List<Consumer<RaftGroup>> onDeleted =
        List.of(
            group -> counts.remove(group.getMetadata().getUid()),
            status::forget,
            serviceStep::forget,
            secretStep::forget,
            listStep::forget,
            namedClientStep::forget,
            membershipStep::forget,
            memberStep::forget,
            backups::forget,
            formerOwners::forget,
            quotaStep::forget,
            events::forget);
    return new GroupReconciler(
        index,
        status,
        new PreconditionPhase(index, status, access.observer()::follows),
        new PlanningPhase(planStep(), adoptStep, formerOwners, backups, status, events),
        new MemberPhase(
            access.observer()::views, adoptStep, memberStep, membershipStep, quotaStep, counts),
        new ClientPhase(serviceStep, secretStep, namedClientStep),
        new AssessmentPhase(
            memberStep, membershipStep, formerGroups, status, events, onMisplacedLeader),
        deletionPhase(status, adoptStep, memberStep, onDeleted));
  }

  private PlanStep planStep() {
    return new PlanStep(
        ids,
        idCheck,
        access.observer(),
        counts,
        index,
        components.topology(),
        new StartingNodes(components.endpoints(), config.timings().observation().lostAfter()));
  }

  private DeletionPhase deletionPhase(
      GroupStatusStep status,
      AdoptStep adoptStep,
      FirstMembersStep memberStep,
      List<Consumer<RaftGroup>> onDeleted) {
    RemovalDeadline deadline = new RemovalDeadline(config.timings().removal(), System::nanoTime);
    return new DeletionPhase(
        client,
        index,
        status,
        adoptStep,
        memberStep,
        new CleanupStep(access.observer(), calls.nodes(), idCheck, deletedGroups, deadline),
        new RetainStep(access.observer(), calls.owners(), deadline),
        events,
        onDeleted);
  }

  @Override
  public void clusterGone(ClusterKey cluster) {
    calls.nodes().forget(cluster);
    calls.restores().forget(cluster);
    ids.forget(cluster);
    events.forget(cluster);
    orphans.forget(cluster);
    deletedGroups.forget(cluster);
    formerGroups.forget(cluster);
    membershipStep.forget(cluster);
    balancer.forget(cluster);
    leaderBalance.forget(cluster);
  }

  public GroupReconciler reconciler() {
    return reconciler;
  }

  @Override
  public LeaderBalance leaderBalance() {
    return leaderBalance;
  }

  @Override
  public GroupsOnNodes onNodes() {
    return onNodes;
  }

  @Override
  public OrphanSweep orphans() {
    return orphans;
  }

  /** Whether a RaftGroup of the namespace still has to start from a backup of this name. */
  public boolean awaitsBackup(String namespace, String name) {
    return index.awaitsBackup(namespace, name);
  }

  private void groupChanged(GroupName name) {
    reconciler.groupChanged(name);
  }

  /** A group changed on some node. */
  public void groupChanged(String namespace, String name) {
    reconciler.groupChanged(new GroupName(namespace, name));
  }

  /** Reconciles waiting groups whose turn has come. To be called once a second. */
  public void wakeWaiting() {
    statusWrites.wakeWaiting();
    secretWrites.wakeWaiting();
    membershipStep.wakeWaiting();
  }

  /** A pod of the cluster came, went, got other labels, or became ready or not. */
  public void podsChanged(ClusterKey cluster) {
    reconciler.nodesChanged(cluster);
  }

  /** A node of the cluster came, went or restarted. */
  public void nodesChanged(ClusterKey cluster) {
    calls.nodes().resume(cluster);
    reconciler.nodesChanged(cluster);
  }

  @Override
  public void close() {
    calls.close();
  }
}
