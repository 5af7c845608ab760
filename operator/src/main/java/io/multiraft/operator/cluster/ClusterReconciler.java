package io.multiraft.operator.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.UnrecognizedValues;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.kubernetes.ResourceLifecycle;
import io.multiraft.operator.observe.ClusterKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Makes a RaftCluster's objects, follows its nodes, and writes how it is. Each of the steps may be
 * repeated at any time.
 */
@ControllerConfiguration(name = "raftcluster")
public final class ClusterReconciler implements Reconciler<RaftCluster> {
  /** Reads and extends what is known. */
  private interface Step {
    void run(ClusterContext context);
  }

  private final ClusterStatusStep status;
  private final List<Consumer<ClusterKey>> onDeleted;
  private final List<Step> steps;
  private final SimpleInboundEventSource<RaftCluster> nodeEvents =
      new SimpleInboundEventSource<>("nodes");
  private ResourceLifecycle<RaftCluster> lifecycle;

  /**
   * @param onDeleted called with each cluster that is gone, to forget what is remembered of it
   */
  ClusterReconciler(
      ClusterStatusStep status,
      ObjectPhase objects,
      NodePhase nodes,
      CapacityPhase capacity,
      GroupPhase groups,
      StatusPhase statusPhase,
      List<Consumer<ClusterKey>> onDeleted) {
    this.status = status;
    this.onDeleted = onDeleted;
    this.steps =
        List.of(
            objects::readSettings,
            objects::issueCertificates,
            objects::ensureToken,
            nodes::observeNodes,
            capacity::scaleDown,
            nodes::readQuorums,
            objects::setClaimOwners,
            objects::applyObjects,
            groups::sweepOrphans,
            capacity::growVolumes,
            capacity::replaceLostVolumes,
            capacity::keepDeletedVolumes,
            groups::readMemberMoves,
            statusPhase::summarize,
            statusPhase::recordNodeEvents,
            statusPhase::replaceOutdatedPods,
            statusPhase::writeStatus,
            groups::balanceLeaders,
            statusPhase::scheduleNext);
  }

  @Override
  public UpdateControl<RaftCluster> reconcile(RaftCluster cached, Context<RaftCluster> framework)
      throws InterruptedException {
    return lifecycle.reconcile(cached, current -> runSteps(current, framework));
  }

  private UpdateControl<RaftCluster> runSteps(RaftCluster cached, Context<RaftCluster> framework) {
    RaftCluster cluster = status.freshest(cached);
    List<String> unrecognized = UnrecognizedValues.in(cluster.getSpec());
    if (!unrecognized.isEmpty()) {
      return UpdateControl.<RaftCluster>noUpdate()
          .rescheduleAfter(status.writeUnrecognized(cluster, unrecognized));
    }
    ClusterContext context = new ClusterContext(key(cluster), cluster, framework);
    steps.forEach(step -> step.run(context));
    return UpdateControl.<RaftCluster>noUpdate().rescheduleAfter(context.again);
  }

  private void forget(RaftCluster cluster) {
    status.forget(cluster);
    onDeleted.forEach(one -> one.accept(key(cluster)));
  }

  private static ClusterKey key(RaftCluster cluster) {
    return new ClusterKey(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
  }

  /** Something about the nodes of a cluster changed. */
  public void nodesChanged(ClusterKey cluster) {
    nodeEvents.propagateEvent(new ResourceID(cluster.name(), cluster.namespace()));
  }

  @Override
  public List<EventSource<?, RaftCluster>> prepareEventSources(
      EventSourceContext<RaftCluster> context) {
    lifecycle =
        new ResourceLifecycle<>(context.getPrimaryCache()::get, cluster -> {}, this::forget);
    return List.of(
        lifecycle,
        nodeEvents,
        owned(StatefulSet.class, context),
        owned(Service.class, context),
        owned(ServiceAccount.class, context),
        owned(NetworkPolicy.class, context),
        owned(PodDisruptionBudget.class, context),
        informer(Pod.class, Names.CLUSTER_LABEL, context),
        informer(PersistentVolumeClaim.class, Names.CLUSTER_LABEL, context));
  }

  private static <T extends HasMetadata> EventSource<?, RaftCluster> owned(
      Class<T> type, EventSourceContext<RaftCluster> context) {
    String selector = Names.MANAGED_SELECTOR + "," + Names.CLUSTER_LABEL + ",!" + Names.GROUP_LABEL;
    return informer(type, selector, context);
  }

  private static <T extends HasMetadata> EventSource<?, RaftCluster> informer(
      Class<T> type, String selector, EventSourceContext<RaftCluster> context) {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(type, RaftCluster.class)
            .withLabelSelector(selector)
            .withSecondaryToPrimaryMapper(ClusterReconciler::clusterOf)
            .withNamespacesInheritedFromController()
            .build(),
        context);
  }

  private static Set<ResourceID> clusterOf(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return Optional.ofNullable(labels)
        .map(all -> all.get(Names.CLUSTER_LABEL))
        .map(name -> new ResourceID(name, object.getMetadata().getNamespace()))
        .stream()
        .collect(Collectors.toSet());
  }
}
