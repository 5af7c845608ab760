package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupSpec.DeletionPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Two operators as processes, as the chart runs them with {@code replicas: 2}. The first holds the
 * lease, and something happens to it while it gives a group more members: it has added a learner,
 * which does not catch up yet. Who wrote what is asked of the API server and of the nodes.
 *
 * <p>Most of the time these tests wait for a lease to expire: one after the other, while those of
 * other classes run.
 */
@Execution(ExecutionMode.SAME_THREAD)
class TwoOperatorsIT {
  @TempDir private Path directory;
  private World world;
  private Forwarder forwarder;
  private String firstToken;
  private String secondToken;
  private OperatorProcess first;
  private OperatorProcess second;

  @BeforeEach
  void startBoth() throws Exception {
    world = new World();
    ApiServer server = ApiServer.get();
    forwarder = new Forwarder(server.port());
    firstToken = world.operatorToken();
    secondToken = ChartRights.token(world.client(), world.namespace());
    first = start("first", server.kubeConfig(firstToken, forwarder));
    soon().until(() -> isHeldBy("first"));
    second = start("second", server.kubeConfig(secondToken));
    soon().until(() -> first.isReady() && second.isReady()); // so the Deployment is available
    world.startCluster(3);
    world.createGroup("team-a", 1, false, DeletionPolicy.Delete);
    soon().until(() -> world.isReady("team-a"));
    world.fleet().learnersLag(true);
    wantVoters(3);
    soon().until(() -> world.fleet().changes().size() == 1);
    assertThat(changesBy(firstToken)).isNotEmpty();
    assertThat(changesBy(secondToken)).as("written without the lease").isEmpty();
  }

  private OperatorProcess start(String pod, String kubeConfig) throws IOException {
    return new OperatorProcess(
        directory,
        pod,
        kubeConfig,
        "--watch-namespace",
        world.namespace(),
        "--leader-election-namespace",
        world.namespace());
  }

  @AfterEach
  void end() throws IOException {
    World last = world;
    Forwarder between = forwarder;
    OperatorProcess one = first;
    OperatorProcess other = second;
    try (last;
        between;
        one;
        other) {
      // Each is closed, whatever becomes of the others.
    }
  }

  private boolean isHeldBy(String pod) {
    Lease lease =
        world
            .client()
            .leases()
            .inNamespace(world.namespace())
            .withName("multiraft-operator." + world.namespace())
            .get();
    String holder = lease == null ? null : lease.getSpec().getHolderIdentity();
    return holder != null && holder.startsWith(pod + "_");
  }

  private static List<String> changesBy(String token) throws IOException {
    return ApiServer.get().auditLog().changesBy(token);
  }

  private void wantVoters(int voters) {
    world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":" + voters + "}");
  }

  private void awaitMembers(int members) {
    soon()
        .until(
            () -> {
              RaftGroup group = world.group("team-a");
              return world.isReady("team-a")
                  && group
                      .getStatus()
                      .observedGeneration()
                      .equals(group.getMetadata().getGeneration())
                  && group.getStatus().members().size() == members;
            });
  }

  @Test
  void theOtherFinishesWhatAKilledOneHadBegun() throws Exception {
    theOtherFinishesAfter("KILL");
  }

  @Test
  @Tag("long")
  void theOtherFinishesWhatAStoppedOneHadBegun() throws Exception {
    theOtherFinishesAfter("TERM");
  }

  private void theOtherFinishesAfter(String signal) throws Exception {
    first.signal(signal);
    soon().until(() -> isHeldBy("second"));
    world.fleet().learnersLag(false);
    awaitMembers(3);
    assertThat(world.fleet().changes()).as("two learners, each made a voter").hasSize(4);
    assertThat(world.fleet().distinctBootstraps()).hasSize(1);
  }

  /** It goes on in the middle of whatever it did, with what it knew when it was stopped. */
  @Test
  @Tag("long") // waits for leases to run out
  void onePausedForLongerThanItsLeaseEndsWithoutAWrite() throws Exception {
    soon()
        .until(
            () ->
                world
                    .condition("team-a", "UpToDate")
                    .filter(one -> one.reason().equals("ChangingMembers"))
                    .isPresent());
    first.signal("STOP");
    soon().until(() -> isHeldBy("second"));
    int written = changesBy(firstToken).size();
    wantVoters(1);
    world.fleet().learnersLag(false);
    awaitMembers(1);
    List<String> changes = world.fleet().changes();
    first.signal("CONT");
    assertEndsForWantOfTheLease();
    assertThat(changesBy(firstToken)).hasSize(written);
    assertThat(world.fleet().changes()).isEqualTo(changes);
    assertThat(isHeldBy("second")).isTrue();
  }

  /** It still reaches the nodes, and knows no better than that one member is enough. */
  @Test
  @Tag("long") // waits for leases to run out
  void oneThatCannotReachTheApiServerLeavesTheNodesAlone() throws Exception {
    wantVoters(1);
    awaitMembers(1);
    int before = world.fleet().changes().size();
    forwarder.cut();
    wantVoters(3);
    world.fleet().learnersLag(false);
    awaitMembers(3);
    assertEndsForWantOfTheLease();
    assertThat(world.fleet().changes()).as("two learners, each made a voter").hasSize(before + 4);
  }

  private void assertEndsForWantOfTheLease() throws Exception {
    assertThat(first.process().waitFor(3, TimeUnit.MINUTES)).as("the first ends").isTrue();
    assertThat(first.process().exitValue()).as("Kubernetes starts it again").isEqualTo(1);
    assertThat(first.log()).contains("Lost the lease multiraft-operator");
  }
}
