package io.multiraft.operator.cluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.multiraft.crds.Disruption;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.assessment.ObservedCluster;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.model.Nodes;
import io.multiraft.operator.cluster.model.Obstacle;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.cluster.node.Drains;
import io.multiraft.operator.cluster.objects.NodeStatefulSet;
import io.multiraft.operator.cluster.objects.TemplateHash;
import io.multiraft.operator.cluster.scale.ScaleDownStep;
import io.multiraft.operator.cluster.volume.LostVolumeStep;
import io.multiraft.operator.cluster.volume.VolumeStep;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** One node runs, by a template from before the last change of the spec. */
class RolloutStepTest {
  private static final ClusterKey KEY = new ClusterKey("default", "demo");
  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");

  private static ObservedCluster observed(int nodes, Instant now, Optional<Obstacle> obstacle) {
    return observed(nodes, now, obstacle, List.of());
  }

  private static ObservedCluster observed(
      int nodes, Instant now, Optional<Obstacle> obstacle, List<String> leaving) {
    ClusterSettings settings = Settings.of("{replicas: " + nodes + "}");
    StatefulSet set =
        new StatefulSetBuilder(
                TemplateHash.annotate(NodeStatefulSet.build(settings), settings, null))
            .editMetadata()
            .withGeneration(2L)
            .endMetadata()
            .withNewStatus()
            .withObservedGeneration(2L)
            .withUpdateRevision("new")
            .endStatus()
            .build();
    return new ObservedCluster(
        now,
        settings,
        false,
        set,
        settings.podNames().stream().map(RolloutStepTest::oldPod).toList(),
        List.of(),
        Optional.empty(),
        new ObservedCluster.Progress(
            obstacle,
            List.of(),
            VolumeStep.Outcome.NOTHING,
            LostVolumeStep.Outcome.NOTHING,
            new ScaleDownStep.Outcome(nodes, leaving, Optional.empty()),
            List.of()));
  }

  private static Pod oldPod(String name) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withUid("u")
        .addToLabels("controller-revision-hash", "old")
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  private static RaftCluster cluster() {
    RaftCluster cluster = new RaftCluster();
    cluster.getMetadata().setNamespace("default");
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setUid("u");
    return cluster;
  }

  private static RolloutStep step(FakeApiServer api) {
    return new RolloutStep(
        api.client(), new Drains(null, null, null), new EventRecorder(api.client()));
  }

  /** Each node that comes back lacks what was written meanwhile, for some seconds. */
  @Test
  void aNodeThatCatchesUpBlocksARolloutOnlyWhenItTakesLong() throws Exception {
    Quorums scarce =
        Nodes.of(3).group(1, 1, 2, 3).group(2, 1, 2, 3).behind(1, 2).behind(2, 3).quorums();
    Quorums whole = Nodes.of(3).group(1, 1, 2, 3).quorums();
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      RolloutStep step = step(api);
      assertThat(reason(step, scarce, NOW)).isEqualTo(Reason.ROLLING_OUT);
      assertThat(reason(step, whole, NOW.plusSeconds(50))).isEqualTo(Reason.ROLLING_OUT);
      assertThat(reason(step, scarce, NOW.plusSeconds(59))).isEqualTo(Reason.ROLLING_OUT);
      assertThat(reason(step, scarce, NOW.plusSeconds(118))).isEqualTo(Reason.ROLLING_OUT);
      assertThat(reason(step, scarce, NOW.plusSeconds(119))).isEqualTo(Reason.ROLLOUT_BLOCKED);
    }
  }

  @Test
  void replacesTheNodeThatStaysBehindOnceTheRolloutIsBlocked() throws Exception {
    Quorums scarce = Nodes.of(3).group(1, 1, 2, 3).behind(1, 2).quorums();
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      RolloutStep step = step(api);
      ObservedCluster early = observed(3, NOW, Optional.empty());
      assertThat(step.advance(KEY, cluster(), early, scarce, true).disruption()).isEmpty();
      ObservedCluster late = observed(3, NOW.plusSeconds(60), Optional.empty());
      assertThat(step.advance(KEY, cluster(), late, scarce, true).disruption())
          .hasValueSatisfying(one -> assertThat(one.pod()).isEqualTo("demo-1"));
    }
  }

  @Test
  void aReplacedPodThatStaysBehindBlocksTheRolloutAfterTenMinutes() throws Exception {
    Quorums behind = Nodes.of(3).group(1, 1, 2, 3).behind(1, 3).quorums();
    Quorums whole = Nodes.of(3).group(1, 1, 2, 3).quorums();
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      RolloutStep step = step(api);
      IntFunction<Finding> after = seconds -> afterReplacement(step, behind, seconds);
      assertThat(after.apply(0).reason()).isEqualTo(Reason.ROLLING_OUT);
      assertThat(after.apply(599).reason()).isEqualTo(Reason.ROLLING_OUT);
      assertThat(after.apply(600).reason()).isEqualTo(Reason.ROLLOUT_BLOCKED);
      assertThat(after.apply(601).message()).contains("demo-2 to catch up in ns/g1");
      assertThat(afterReplacement(step, whole, 602).reason()).isEqualTo(Reason.ROLLING_OUT);
      assertThat(after.apply(603).reason()).as("counts anew").isEqualTo(Reason.ROLLING_OUT);
    }
  }

  @Test
  void waitingForAReplacedPodLetsNoLaggingPodGoFirst() throws Exception {
    Quorums behind = Nodes.of(3).group(1, 1, 2, 3).behind(1, 3).quorums();
    Quorums scarce = Nodes.of(3).group(1, 1, 2, 3).behind(1, 2).quorums();
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      RolloutStep step = step(api);
      afterReplacement(step, behind, 0);
      afterReplacement(step, behind, 600);
      ObservedCluster next = observed(3, NOW.plusSeconds(601), Optional.empty());
      assertThat(step.advance(KEY, cluster(), next, scarce, true).disruption()).isEmpty();
    }
  }

  /** The successor of demo-2 is ready and has the current template. */
  private static Finding afterReplacement(RolloutStep step, Quorums quorums, int seconds) {
    ObservedCluster old = observed(3, NOW.plusSeconds(seconds), Optional.empty());
    old.pods().get(2).getMetadata().getLabels().put("controller-revision-hash", "new");
    ObservedCluster observed =
        new ObservedCluster(
            old.now(),
            old.settings(),
            false,
            old.statefulSet(),
            old.pods(),
            old.views(),
            Optional.of(new Disruption("demo-2", "former", "RollingOut", NOW.toString())),
            old.progress());
    return step.advance(KEY, cluster(), observed, quorums, true).upToDate().orElseThrow();
  }

  private static Reason reason(RolloutStep step, Quorums quorums, Instant now) {
    ObservedCluster observed = observed(3, now, Optional.empty());
    return step.advance(KEY, cluster(), observed, quorums, true).upToDate().orElseThrow().reason();
  }

  @Test
  void noPodIsTakenDownWhileTheNextOneMayBeUnableToStart() throws Exception {
    Finding missing =
        Finding.no(ConditionType.HEALTHY, Reason.TLS_SECRET_UNUSABLE, "given", "it does not exist");
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      RolloutStep step = step(api);
      Quorums quorums = new Quorums(List.of(), Set.of());
      ObservedCluster inTrouble = observed(1, NOW, Optional.of(new Obstacle(missing)));
      assertThat(step.advance(KEY, cluster(), inTrouble, quorums, false).disruption()).isEmpty();
      assertThat(step.advance(KEY, cluster(), inTrouble, quorums, true).disruption())
          .as("what is in the way is of no use to pods")
          .hasValueSatisfying(one -> assertThat(one.pod()).isEqualTo("demo-0"));
    }
  }

  @Test
  void replacesALeavingPodOnlyIfItIsBroken() throws Exception {
    Quorums quorums = Nodes.of(3).group(1, 1, 2, 3).quorums();
    ObservedCluster observed = observed(3, NOW, Optional.empty(), List.of("demo-2"));
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      RolloutStep step = step(api);
      assertThat(step.advance(KEY, cluster(), observed, quorums, true).disruption())
          .hasValueSatisfying(one -> assertThat(one.pod()).isEqualTo("demo-1"));
      observed.pods().get(2).getStatus().getConditions().get(0).setStatus("False");
      assertThat(step.advance(KEY, cluster(), observed, quorums, true).disruption())
          .hasValueSatisfying(one -> assertThat(one.pod()).isEqualTo("demo-2"));
    }
  }
}
