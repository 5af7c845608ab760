package io.multiraft.operator.group;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.UnrecognizedValues;
import io.multiraft.operator.group.calls.OwnerCalls;
import io.multiraft.operator.group.deletion.CleanupStep;
import io.multiraft.operator.group.deletion.RetainStep;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes a deleted group from the nodes, or closes it there when its data is to be kept. */
final class DeletionPhase {
  private static final Logger log = LoggerFactory.getLogger(DeletionPhase.class);
  private static final Duration AFTER_UNRECOGNIZED = Duration.ofHours(1);

  private final KubernetesClient client;
  private final GroupIndex index;
  private final GroupStatusStep status;
  private final AdoptStep adoptStep;
  private final FirstMembersStep memberStep;
  private final CleanupStep cleanupStep;
  private final RetainStep retainStep;
  private final GroupEvents events;
  private final List<Consumer<RaftGroup>> onDeleted;

  /**
   * @param onDeleted called with each group that is gone, to forget what is remembered of it
   */
  DeletionPhase(
      KubernetesClient client,
      GroupIndex index,
      GroupStatusStep status,
      AdoptStep adoptStep,
      FirstMembersStep memberStep,
      CleanupStep cleanupStep,
      RetainStep retainStep,
      GroupEvents events,
      List<Consumer<RaftGroup>> onDeleted) {
    this.client = client;
    this.index = index;
    this.status = status;
    this.adoptStep = adoptStep;
    this.memberStep = memberStep;
    this.cleanupStep = cleanupStep;
    this.retainStep = retainStep;
    this.events = events;
    this.onDeleted = onDeleted;
  }

  DeleteControl delete(RaftGroup cached) {
    RaftGroup group = status.freshest(cached);
    List<String> unrecognized = UnrecognizedValues.in(group.getSpec());
    if (!unrecognized.isEmpty()) { // perhaps its data is to be kept
      return DeleteControl.noFinalizerRemoval()
          .rescheduleAfter(
              status.writeUnrecognized(group, unrecognized).again().orElse(AFTER_UNRECOGNIZED));
    }
    Optional<RaftCluster> cluster =
        index.cluster(GroupPlan.cluster(group)).filter(one -> !one.isMarkedForDeletion());
    Optional<GroupPlan> plan =
        GroupPlan.of(group).or(() -> planPastCaches(group)).or(() -> adoptStep.findOnNodes(group));
    if (cluster.isEmpty() || plan.isEmpty()) {
      return finish(group, plan);
    }
    if (GroupPlan.isRetained(group)
        && retainStep.hasTimeLeft(group, Instant.now())
        && memberStep.completeRestore(group, plan.get())) { // nobody joins once it is closed
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(OwnerCalls.RETRY_INTERVAL);
    }
    CleanupStep.Outcome outcome =
        GroupPlan.isRetained(group) && !retainStep.awaitsItsData(group, plan.get())
            ? retainStep.close(group, cluster.get(), plan.get(), Instant.now())
            : cleanupStep.clean(group, cluster.get(), plan.get(), Instant.now());
    if (!outcome.isDone()) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(outcome.atMost().plusMillis(100));
    }
    if (outcome.gaveUp()) {
      events.gaveUp(group, String.join(", ", outcome.waitingFor()));
    }
    return finish(group, plan);
  }

  /** Another operator may have planned the group a moment ago. */
  private Optional<GroupPlan> planPastCaches(RaftGroup group) {
    RaftGroup found = client.resource(group).get();
    return Optional.ofNullable(found)
        .filter(one -> one.getMetadata().getUid().equals(group.getMetadata().getUid()))
        .flatMap(GroupPlan::of);
  }

  private DeleteControl finish(RaftGroup group, Optional<GroupPlan> plan) {
    log.info("{}: deleted", GroupPlan.name(group));
    plan.ifPresent(known -> cleanupStep.forget(group, known));
    onDeleted.forEach(one -> one.accept(group));
    return DeleteControl.defaultDelete();
  }
}
