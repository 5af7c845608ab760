package io.multiraft.operator.group;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.kubernetes.ResourceJson;
import io.multiraft.operator.observe.ClusterKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Turns a RaftGroup into members on nodes, and what the nodes show into its status. Each of the
 * {@link #steps} may be repeated at any time, and none waits for a node: answers and changes come
 * back as another reconcile.
 */
@ControllerConfiguration(name = "raftgroup", finalizerName = GroupReconciler.FINALIZER)
public final class GroupReconciler implements Reconciler<RaftGroup>, Cleaner<RaftGroup> {
  public static final String FINALIZER = "multiraft.io/group";

  /** Reads and extends what is known; may end the reconcile. */
  private interface Step {
    void run(GroupContext context);
  }

  private final GroupIndex index;
  private final GroupStatusStep status;
  private final DeletionPhase deletion;
  private final List<Step> steps;
  private final SimpleInboundEventSource<RaftGroup> nodeEvents =
      new SimpleInboundEventSource<>("nodes");

  GroupReconciler(
      GroupIndex index,
      GroupStatusStep status,
      PreconditionPhase preconditions,
      PlanningPhase planning,
      MemberPhase members,
      ClientPhase clients,
      AssessmentPhase assessment,
      DeletionPhase deletion) {
    this.index = index;
    this.status = status;
    this.deletion = deletion;
    this.steps =
        List.of(
            preconditions::checkSpec,
            preconditions::findCluster,
            preconditions::checkNamespace,
            unlessPlanned(planning::checkName),
            unlessPlanned(planning::checkPaused),
            unlessPlanned(planning::recoverLostStatus),
            unlessPlanned(planning::awaitFormerGroup),
            unlessPlanned(planning::chooseBackup),
            unlessPlanned(planning::choosePlan),
            planning::checkGroupId,
            preconditions::awaitPods,
            members::observe,
            members::bootstrap,
            members::changeMembership,
            members::setQuota,
            clients::ensureService,
            clients::ensureSecret,
            clients::ensureNamedClients,
            assessment::assessMembers,
            assessment::addOtherFindings,
            assessment::requestPreferredLeader,
            assessment::writeStatus);
  }

  private static Step unlessPlanned(Step step) {
    return context -> {
      if (context.plan == null) {
        step.run(context);
      }
    };
  }

  @Override
  public UpdateControl<RaftGroup> reconcile(RaftGroup cached, Context<RaftGroup> framework) {
    index.markFull();
    GroupContext context = new GroupContext(cached, status.freshest(cached), framework);
    for (Step step : steps) {
      if (!context.hasEnded()) {
        step.run(context);
      }
    }
    return context.control();
  }

  @Override
  public DeleteControl cleanup(RaftGroup cached, Context<RaftGroup> framework) {
    return deletion.delete(cached);
  }

  /** Something that a node shows of the group changed, or a node answered a call about it. */
  void groupChanged(GroupName name) {
    nodeEvents.propagateEvent(new ResourceID(name.name(), name.namespace()));
  }

  /** A node of the cluster came or went. */
  void nodesChanged(ClusterKey cluster) {
    index.groupIdsOf(cluster).forEach(nodeEvents::propagateEvent);
  }

  @Override
  public List<EventSource<?, RaftGroup>> prepareEventSources(
      EventSourceContext<RaftGroup> context) {
    InformerEventSource<RaftCluster, RaftGroup> clusters =
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(RaftCluster.class, RaftGroup.class)
                .withName("clusters")
                .withSecondaryToPrimaryMapper(
                    cluster ->
                        index.groupIdsOf(
                            new ClusterKey(
                                cluster.getMetadata().getNamespace(),
                                cluster.getMetadata().getName())))
                .withOnUpdateFilter(GroupReconciler::matters)
                .withNamespacesInheritedFromController()
                .build(),
            context);
    index.open(context.getPrimaryCache(), clusters::get);
    List<EventSource<?, RaftGroup>> sources = new ArrayList<>();
    sources.add(nodeEvents);
    sources.add(clusters);
    sources.add(owned(Service.class, "services", context));
    sources.add(owned(EndpointSlice.class, "slices", context));
    return sources;
  }

  private static <T extends HasMetadata> InformerEventSource<T, RaftGroup> owned(
      Class<T> type, String name, EventSourceContext<RaftGroup> context) {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(type, RaftGroup.class)
            .withName(name)
            .withLabelSelector(Names.MANAGED_SELECTOR + "," + Names.GROUP_LABEL)
            .withInformerListLimit(ResourceJson.PAGE_SIZE)
            .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(RaftGroup.class))
            .withNamespacesInheritedFromController()
            .build(),
        context);
  }

  /** Of a cluster's changes, groups care for its spec, its deletion, and who takes members. */
  static boolean matters(RaftCluster now, RaftCluster before) {
    return !Objects.equals(LeavingNodes.named(now), LeavingNodes.named(before))
        || !LeavingNodes.disrupted(now).equals(LeavingNodes.disrupted(before))
        || !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
        || now.isMarkedForDeletion() != before.isMarkedForDeletion();
  }
}
