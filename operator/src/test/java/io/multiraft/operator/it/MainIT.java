package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator as a process. */
class MainIT {
  @TempDir private Path directory;
  @AutoClose private final Socket notListening = new Socket();

  @Test
  void takesTheLeaseWorksAndEndsOnSignal() throws Exception {
    try (World world = new World();
        Forwarder forwarder = new Forwarder(ApiServer.get().port())) {
      try (OperatorProcess operator =
          new OperatorProcess(
              directory,
              "operator",
              ApiServer.get().kubeConfig(world.operatorToken(), forwarder),
              "--watch-namespace",
              world.namespace(),
              "--leader-election-namespace",
              world.namespace())) {
        soon().until(operator::isReady);
        world.startCluster(3);
        world.createGroup("team-a");
        soon().until(() -> world.isReady("team-a"));
        assertThat(
                world
                    .client()
                    .leases()
                    .inNamespace(world.namespace())
                    .withName("multiraft-operator." + world.namespace())
                    .get())
            .isNotNull();
        // The API server's machine is gone, and another one has its address.
        forwarder.loseConnections();
        world.createGroup("team-b");
        soon().until(() -> world.isReady("team-b"));
        operator.process().destroy();
        assertThat(operator.process().waitFor(120, TimeUnit.SECONDS))
            .as("ends on SIGTERM")
            .isTrue();
        assertThat(operator.process().exitValue()).as("which is no failure").isZero();
        assertThat(
                world
                    .client()
                    .leases()
                    .inNamespace(world.namespace())
                    .withName("multiraft-operator." + world.namespace())
                    .get()
                    .getSpec()
                    .getHolderIdentity())
            .as("gives the lease back, so that the next need not wait")
            .isNullOrEmpty();
        assertThat(operator.log())
            .contains("created StatefulSet")
            .contains("Ready: All 3 members serve")
            .doesNotContainIgnoringCase("forbidden");
      }
    }
  }

  @Test
  void failsItsLivenessProbeWhenItsWatchesStayDown() throws Exception {
    try (World world = new World();
        Forwarder forwarder = new Forwarder(ApiServer.get().port());
        OperatorProcess operator =
            new OperatorProcess(
                directory,
                "operator",
                ApiServer.get().kubeConfig(world.operatorToken(), forwarder),
                "--watch-namespace",
                world.namespace(),
                "--api-server-timeout-seconds",
                "900")) {
      soon().until(operator::isReady);
      forwarder.refuse();
      soon().until(() -> !operator.passes("/livez"));
      assertThat(operator.passes("/readyz")).as("the process still answers").isTrue();
    }
  }

  /** As when its container runs out of memory: the lease still names the pod. */
  @Test
  void worksAgainAfterItWasKilledAndStartedInTheSamePod() throws Exception {
    try (World world = new World()) {
      try (OperatorProcess killed = withLease(world)) {
        soon().until(() -> killed.log().contains("Acquired lease"));
        killed.process().destroyForcibly().waitFor();
      }
      try (OperatorProcess again = withLease(world)) {
        soon()
            .failFast(() -> !again.process().isAlive())
            .until(() -> again.log().contains("Acquired lease"));
        world.startCluster(3);
      }
    }
  }

  private OperatorProcess withLease(World world) throws IOException {
    return new OperatorProcess(
        directory,
        "operator",
        ApiServer.get().kubeConfig(world.operatorToken()),
        "--watch-namespace",
        world.namespace(),
        "--leader-election-namespace",
        world.namespace());
  }

  /** As after a watched namespace was deleted, and the operator's Role with it. */
  @Test
  void skipsANamespaceWithoutRightsUntilItHasThem() throws Exception {
    try (World world = new World()) {
      String other = ApiServer.newNamespace(world.client());
      try (OperatorProcess operator = watching(world, world.namespace() + "," + other)) {
        soon().failFast(() -> !operator.process().isAlive()).until(operator::isReady);
        world.startCluster(3);
        world.createGroup("team-a");
        soon().until(() -> world.isReady("team-a"));
        assertThat(operator.log())
            .contains("in the namespaces [" + other + "]; nothing is managed");

        ChartRights.grantIn(world.client(), world.namespace(), other);
        assertThat(operator.process().waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(operator.log()).contains("Got rights in namespace " + other);
      }
    }
  }

  @Test
  void exitsWithoutRightsInAnyOfItsNamespaces() throws Exception {
    try (World world = new World();
        OperatorProcess operator = watching(world, "deleted")) {
      assertThat(operator.process().waitFor(120, TimeUnit.SECONDS)).isTrue();
      assertThat(operator.process().exitValue()).isEqualTo(1);
      assertThat(operator.log().lines())
          .as("it does not try all namespaces instead")
          .last()
          .asString()
          .contains("No right to list RaftGroups in the namespaces [deleted]");
    }
  }

  private OperatorProcess watching(World world, String namespaces) throws IOException {
    String kubeConfig = ApiServer.get().kubeConfig(world.operatorToken());
    return new OperatorProcess(directory, "operator", kubeConfig, "--watch-namespace", namespaces);
  }

  /** Else Kubernetes restarts it, later each time, and it is not there when the API server is. */
  @Test
  void isAliveButNotReadyWhileItWaitsForTheApiServer() throws Exception {
    try (OperatorProcess operator =
        new OperatorProcess(directory, "operator", nowhere(), "--leader-election-namespace", "a")) {
      soon().failFast(() -> !operator.process().isAlive()).until(() -> operator.passes("/livez"));
      assertThat(operator.passes("/readyz")).isFalse();
    }
  }

  @Test
  void endsOnSignalWhileItWaitsForTheApiServer() throws Exception {
    try (OperatorProcess operator =
        new OperatorProcess(directory, "operator", nowhere(), "--leader-election-namespace", "a")) {
      soon().failFast(() -> !operator.process().isAlive()).until(() -> operator.passes("/livez"));
      operator.process().destroy();
      assertThat(operator.process().waitFor(120, TimeUnit.SECONDS)).isTrue();
      assertThat(operator.process().exitValue()).as("which is no failure").isZero();
    }
  }

  /** A kubeconfig with a port that refuses connections, and that nobody else can take. */
  private String nowhere() throws IOException {
    notListening.bind(new InetSocketAddress("127.0.0.1", 0));
    return ApiServer.get()
        .kubeConfig()
        .replaceAll("https://127.0.0.1:\\d+", "https://127.0.0.1:" + notListening.getLocalPort());
  }

  @Test
  void saysWhenThereIsNoApiServer() throws Exception {
    try (OperatorProcess operator =
        new OperatorProcess(
            directory, "operator", nowhere(), "--api-server-timeout-seconds", "1")) {
      assertThat(operator.process().waitFor(120, TimeUnit.SECONDS)).isTrue();
      assertThat(operator.process().exitValue()).isEqualTo(1);
      assertThat(operator.log()).contains("has not answered for 1 s; exiting");
    }
  }
}
