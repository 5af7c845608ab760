package io.multiraft.operator.cluster.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.objects.NodeStatefulSet;
import io.multiraft.operator.cluster.scale.ScaleDownStep;
import io.multiraft.operator.cluster.volume.LostVolumeStep;
import io.multiraft.operator.cluster.volume.VolumeStep;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the conditions of a cluster say of its pods. */
class ClusterAssessmentTest {
  private static final ClusterSettings SETTINGS = Settings.of("{}");
  private static final Instant NOW = Instant.parse("2026-12-18T12:00:30Z");

  private static StatefulSet seen(long observedGeneration, int made) {
    return new StatefulSetBuilder(NodeStatefulSet.build(SETTINGS))
        .editMetadata()
        .withGeneration(2L)
        .endMetadata()
        .withNewStatus()
        .withObservedGeneration(observedGeneration)
        .withUpdateRevision("r")
        .withReplicas(made)
        .endStatus()
        .build();
  }

  private static Finding healthy(StatefulSet set, String... pods) {
    return healthy(
        set,
        List.of(),
        Stream.of(pods)
            .map(name -> new PodBuilder().withNewMetadata().withName(name).endMetadata().build())
            .toList());
  }

  private static Finding healthy(StatefulSet set, List<NodeView> views, List<Pod> pods) {
    return find(ConditionType.HEALTHY, set, views, pods).orElseThrow();
  }

  private static Optional<Finding> find(
      ConditionType type, StatefulSet set, List<NodeView> views, List<Pod> pods) {
    ObservedCluster observed = observed(NOW, set, views, pods);
    return ClusterAssessment.of(observed, Optional.empty(), observed.refusedPodNames()).stream()
        .filter(one -> one.type() == type)
        .findFirst();
  }

  private static ObservedCluster observed(
      Instant now, StatefulSet set, List<NodeView> views, List<Pod> pods) {
    return new ObservedCluster(
        now,
        SETTINGS,
        false,
        set,
        pods,
        views,
        Optional.empty(),
        new ObservedCluster.Progress(
            Optional.empty(),
            List.of(),
            VolumeStep.Outcome.NOTHING,
            LostVolumeStep.Outcome.NOTHING,
            new ScaleDownStep.Outcome(3, List.of(), Optional.empty()),
            List.of()));
  }

  /** As from the start on a volume of 256Mi, all of which a node keeps free. */
  @Test
  void namesNodesThatRefuseWritesForLackOfSpace() {
    List<NodeView> views =
        List.of(Views.synced(1, List.of()), Views.synced(2, List.of()), Views.lost(3));
    assertThat(healthy(seen(2, 3), views, List.of()).holds()).isTrue();
    Views.fillDisk(views.get(1));
    Views.fillDisk(views.get(2));
    Finding found = healthy(seen(2, 3), views, List.of());
    assertThat(found.holds()).isFalse();
    assertThat(found.reason().text()).isEqualTo("DiskNearlyFull");
    assertThat(found.message())
        .contains("demo-1", "spec.storage.size")
        .doesNotContain("demo-0", "demo-2");
  }

  @Test
  void podsCountAsRefusedOnlyWhenTheyStayMissing() {
    MissingPods missing = new MissingPods();
    assertThat(missing.refused(withoutPods(0, 0), false)).isEmpty();
    assertThat(missing.refused(withoutPods(5, 3), false)).as("they were made").isEmpty();
    assertThat(missing.refused(withoutPods(20, 0), false)).as("and are replaced").isEmpty();
    assertThat(missing.refused(withoutPods(30, 0), false)).hasSize(3);
    assertThat(new MissingPods().refused(withoutPods(31, 0), true))
        .as("an operator that takes over")
        .hasSize(3);
  }

  private static ObservedCluster withoutPods(int seconds, int made) {
    return observed(NOW.plusSeconds(seconds), seen(2, made), List.of(), List.of());
  }

  /** A quota or a policy refuses pods, and there is no pod that could be described. */
  @Test
  void podsThatKubernetesCannotMakeAreNamedWithThePlaceOfTheReason() {
    Finding found = healthy(seen(2, 1), "demo-1");
    assertThat(found.holds()).isFalse();
    assertThat(found.message())
        .contains("demo-0, demo-2")
        .contains("kubectl describe statefulset/demo");
  }

  @Test
  void podsThatAreAboutToBeMadeAreNoProblem() {
    assertThat(healthy(seen(1, 0)).holds()).as("no controller has looked yet").isTrue();
    assertThat(healthy(seen(2, 3), "demo-1").holds()).as("just made, or replaced").isTrue();
  }

  @Test
  void podsThatDoNotRunSayWhyAndAreSomebodysTaskAfterAWhile() {
    List<Pod> soon = List.of(withoutImage(0, "12:00:00"), withoutImage(1, "12:00:00"));
    assertThat(healthy(seen(2, 3), List.of(), soon).message())
        .isEqualTo(
            "Pods are not running: demo-0, demo-1: ErrImagePull (image example.org/x:1 cannot be pulled).");
    assertThat(find(ConditionType.RECONCILING, seen(2, 3), List.of(), soon)).isPresent();
    List<Pod> late = List.of(withoutImage(0, "11:50:00"));
    assertThat(find(ConditionType.STALLED, seen(2, 3), List.of(), late))
        .hasValueSatisfying(stalled -> assertThat(stalled.message()).contains("ErrImagePull"));
    assertThat(find(ConditionType.RECONCILING, seen(2, 3), List.of(), late)).isEmpty();
  }

  @Test
  void podThatARolloutReplacesIsNotScaling() {
    Optional<Finding> rollout =
        Optional.of(new Finding(ConditionType.UP_TO_DATE, false, Reason.ROLLING_OUT, "demo-2"));

    assertThat(ClusterAssessment.of(withoutPods(0, 3), rollout, List.of()))
        .filteredOn(one -> one.type() == ConditionType.RECONCILING)
        .extracting(Finding::reason)
        .containsExactly(Reason.ROLLING_OUT);
  }

  private static Pod withoutImage(int ordinal, String since) {
    return Serialization.unmarshal(
        """
        metadata: {name: demo-%d}
        status:
          conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-12-18T%sZ"}]
          containerStatuses: [{image: "example.org/x:1", state: {waiting: {reason: ErrImagePull}}}]
        """
            .formatted(ordinal, since),
        Pod.class);
  }

  /** Every pod that starts would be one otherwise, with a warning among the events. */
  @Test
  void aNodeThatIsYetToBeCalledIsNoProblem() {
    assertThat(healthyWithLostNode("2026-12-18T12:00:25Z").holds()).isTrue();
    assertThat(healthyWithLostNode("2026-12-18T12:00:20Z").message()).contains("demo-0");
  }

  private static Finding healthyWithLostNode(String readySince) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("demo-0")
            .endMetadata()
            .withNewStatus()
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .withLastTransitionTime(readySince)
            .endCondition()
            .endStatus()
            .build();
    return healthy(seen(2, 3), List.of(Views.lost(1)), List.of(pod));
  }
}
