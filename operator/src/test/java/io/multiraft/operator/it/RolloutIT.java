package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.Condition;
import io.multiraft.crds.Disruption;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterStatus;
import io.multiraft.operator.fake.FakeNode;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.status.StatusWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A changed template reaches every pod, one at a time, by a real API server. */
class RolloutIT {
  @Test
  void replacesPodsOneAtATimeFollowersFirst() throws Exception {
    try (World world = new World()) {
      start(world);
      String leader = world.group("team-a").getStatus().leader();
      Map<Integer, String> uids = uids(world);
      world.changeImage("example.org/multiraft-node:2");
      soon()
          .until(
              () -> {
                assertThat(missingPods(world)).as("pods away at once").isLessThanOrEqualTo(1);
                return world.playPods() && isRolledOut(world, uids);
              });
      assertThat(world.podsMadeAgain())
          .hasSize(3)
          .last()
          .as("the leader's pod goes last")
          .isEqualTo(leader);
      assertThat(world.fleet().requests("DRAIN")).isGreaterThanOrEqualTo(3);
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.eventsAbout("demo").stream().map(event -> event.getReason()))
          .contains("ReplacingPod", "ReplacedPod");
    }
  }

  /** As an upgrade of the operator changes it. */
  @Test
  void aTemplateThatNobodyAskedForWaitsForAChangeThatSomebodyDoes() throws Exception {
    try (World world = new World()) {
      start(world);
      Map<Integer, String> uids = uids(world);
      world
          .client()
          .apps()
          .statefulSets()
          .inNamespace(world.namespace())
          .withName("demo")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"release\":\"2\"}}}}}");
      for (int round = 0; round < 3; round++) {
        world.playPods();
        world.letLook();
      }
      assertThat(world.cluster().getStatus().disruption()).isNull();
      assertThat(changed(world, uids)).isZero();

      world.patchSpec(
          RaftCluster.class, "demo", "{\"resources\":{\"requests\":{\"cpu\":\"10m\"}}}");
      soon().until(() -> world.playPods() && isRolledOut(world, uids));
      assertThat(world.podsMadeAgain()).as("each once").hasSize(3);
      assertThat(world.pod(0).getMetadata().getAnnotations()).containsEntry("release", "2");
    }
  }

  @Test
  void noPodMayBeEvictedWhileAGroupCouldNotSpareIt() throws Exception {
    try (World world = new World()) {
      start(world);
      soon().until(() -> world.maxUnavailable() == 1);
      int id = world.group("team-a").getStatus().groupId();
      world.fleet().node(2).lag(id, true);
      soon().until(() -> world.maxUnavailable() == 0);
      world.fleet().node(2).lag(id, false);
      soon().until(() -> world.maxUnavailable() == 1);
    }
  }

  @Test
  void stopsAtANodeThatDoesNotComeBackAndGoesOnWhenItDoes() throws Exception {
    try (World world = new World()) {
      start(world);
      Map<Integer, String> uids = uids(world);
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        world.breakPods(ordinal, true);
      }
      world.changeImage("example.org/multiraft-node:2");
      soon().until(() -> world.playPods() && missingPods(world) == 1);
      soon()
          .until(
              () ->
                  world
                      .clusterCondition("UpToDate")
                      .filter(one -> one.reason().equals("RollingOut"))
                      .filter(one -> one.message().contains("is being replaced"))
                      .isPresent());
      for (int round = 0; round < 3; round++) {
        world.nudgeCluster();
        world.playPods();
        assertThat(missingPods(world)).isEqualTo(1);
      }
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        world.breakPods(ordinal, false);
      }
      soon().until(() -> world.playPods() && isRolledOut(world, uids));
    }
  }

  @Test
  void aTemplateThatGoesBackBeforeThePodIsGoneChangesNothing() throws Exception {
    try (World world = new World()) {
      start(world);
      Map<Integer, String> uids = uids(world);
      world.fleet().refuseToMoveLeaders(true);
      world.changeImage("example.org/multiraft-node:2");
      // The followers' pods are replaced; the leader's stays while its leaders do not move.
      soon()
          .until(
              () -> {
                Disruption now = world.cluster().getStatus().disruption();
                String leader = world.group("team-a").getStatus().leader();
                return world.playPods()
                    && now != null
                    && now.pod().equals(leader)
                    && changed(world, uids) == 2;
              });
      world.changeImage(World.IMAGE);
      soon().until(() -> world.playPods() && world.fleet().requests("UNDRAIN") > 0);
      world.fleet().refuseToMoveLeaders(false);
      soon().until(() -> world.playPods() && isSettled(world));
      assertThat(changed(world, uids)).isEqualTo(2);
    }
  }

  @Test
  void aNodeDoesNotStayDrainedWhileItsReplacementIsHeldUp() throws Exception {
    try (World world = new World()) {
      start(world);
      Map<Integer, String> uids = uids(world);
      int id = world.group("team-a").getStatus().groupId();
      String leader = world.group("team-a").getStatus().leader();
      int ordinal = Names.ordinal("demo", leader);
      FakeNode drained = world.fleet().node(ordinal);
      FakeNode other = world.fleet().node((ordinal + 1) % 3);
      world.fleet().refuseToMoveLeaders(true);
      world.changeImage("example.org/multiraft-node:2");
      soon().until(() -> world.playPods() && drained.isDraining());

      world.stopOperator();
      other.lag(id, true);
      backdateDisruption(world);
      world.startOperator();
      soon().until(() -> !drained.isDraining() && world.cluster().getStatus().disruption() == null);
      assertThat(changed(world, uids)).isEqualTo(2);

      world.fleet().refuseToMoveLeaders(false);
      other.lag(id, false);
      soon().until(() -> world.playPods() && isRolledOut(world, uids));
    }
  }

  /** In the operator's name, which could not remove a field of another manager. */
  private static void backdateDisruption(World world) {
    RaftCluster cluster = world.cluster();
    cluster.getMetadata().setResourceVersion(null); // the stopped operator's last write may be late
    ObjectNode status = new ObjectMapper().valueToTree(cluster.getStatus());
    status.withObjectProperty("disruption").put("since", "2020-01-01T00:00:00Z");
    new StatusWriter<RaftClusterStatus, RaftCluster>(world.client(), RaftCluster::new)
        .write(cluster, Serialization.unmarshal(status.toString(), RaftClusterStatus.class));
  }

  /** What happens when a manifest without an image is applied again after one with a mistake. */
  @Test
  void anImageThatIsTakenAwayGivesWayToTheOneThatRan() throws Exception {
    try (World world = new World()) {
      start(world);
      Map<Integer, String> uids = uids(world);
      uids.keySet().forEach(ordinal -> world.breakPods(ordinal, true));
      world.changeImage("example.org/mistyped:1");
      soon().until(() -> world.playPods() && missingPods(world) == 1);
      world.patchSpec(RaftCluster.class, "demo", "{\"image\":null}");
      soon().until(() -> world.playPods() && images(world).equals(List.of(World.IMAGE)));
      uids.keySet().forEach(ordinal -> world.breakPods(ordinal, false));
      soon().until(() -> world.playPods() && isSettled(world));
      assertThat(changed(world, uids)).isEqualTo(1);
      assertThat(images(world)).containsExactly(World.IMAGE);
    }
  }

  private static List<String> images(World world) {
    return world.statefulSet().getSpec().getTemplate().getSpec().getContainers().stream()
        .map(Container::getImage)
        .toList();
  }

  @Test
  void convergesAfterDeathsAtEachKindOfCall() throws Exception {
    Kills.atEachKind(6, RolloutIT::run);
  }

  @Test
  @Tag("long")
  void convergesAfterDeathAtAnyCall() throws Exception {
    List<String> calls = run(Faults.none(), "no fault");
    int first = indexOf(calls, "PATCH .*/raftclusters/demo/status") + 1;
    int last = lastCallOfFirstPod(calls) + 1;
    Kills.atCalls(calls, IntStream.rangeClosed(first, last), RolloutIT::run);
  }

  /** Every kind of call is among those from the first status to the second event: it is done. */
  private static int lastCallOfFirstPod(List<String> calls) {
    int begun = indexOf(calls, "POST .*/events");
    return begun + 1 + indexOf(calls.subList(begun + 1, calls.size()), "POST .*/events");
  }

  private static int indexOf(List<String> calls, String pattern) {
    for (int at = 0; at < calls.size(); at++) {
      if (calls.get(at).matches(pattern)) {
        return at;
      }
    }
    throw new AssertionError("no call like " + pattern + " in " + calls);
  }

  /** Rolls a new image out; returns what a second operator, which meets the faults, called. */
  private static List<String> run(Faults faults, String what) throws Exception {
    try (World world = new World()) {
      start(world);
      Map<Integer, String> uids = uids(world);
      world.stopOperator();
      world.changeImage("example.org/multiraft-node:2");
      world.startOperator(faults);
      soon()
          .alias(what)
          .until(
              () -> {
                world.reviveWhenDead();
                assertThat(missingPods(world)).as(what).isLessThanOrEqualTo(1);
                return world.playPods() && isRolledOut(world, uids);
              });
      return faults.calls();
    }
  }

  private static void start(World world) throws Exception {
    world.startOperator();
    world.startCluster(3);
    world.playPods();
    world.createGroup("team-a");
    soon().until(() -> world.playPods() && world.isReady("team-a"));
    soon().until(() -> world.playPods() && isSettled(world));
  }

  private static Map<Integer, String> uids(World world) {
    Map<Integer, String> uids = new HashMap<>();
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      uids.put(ordinal, world.pod(ordinal).getMetadata().getUid());
    }
    return uids;
  }

  private static long missingPods(World world) {
    return IntStream.range(0, 3).filter(one -> world.pod(one) == null).count();
  }

  private static long changed(World world, Map<Integer, String> before) {
    return before.entrySet().stream()
        .filter(
            entry -> {
              var pod = world.pod(entry.getKey());
              return pod != null && !pod.getMetadata().getUid().equals(entry.getValue());
            })
        .count();
  }

  private static boolean isRolledOut(World world, Map<Integer, String> before) {
    return changed(world, before) == 3 && isSettled(world);
  }

  private static boolean isSettled(World world) {
    return world.cluster().getStatus().disruption() == null
        && world
            .clusterCondition("UpToDate")
            .filter(one -> one.status() == Condition.Status.True)
            .filter(
                one ->
                    Objects.equals(
                        one.observedGeneration(), world.cluster().getMetadata().getGeneration()))
            .isPresent();
  }
}
