package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.etcd.BackgroundProgram;
import io.multiraft.node.etcd.Binaries;
import io.multiraft.node.etcd.DefaultGroup;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** etcdctl, which uses Go's TLS, with certificates of each role. */
@Execution(ExecutionMode.CONCURRENT)
class EtcdctlTlsIT {
  @TempDir Path directory;
  private TlsCluster cluster;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private Binaries.Output etcdctl(X509Bundle own, String... arguments) throws Exception {
    return Binaries.run(
        Binaries.require("etcdctl"), connected(own, arguments).toArray(String[]::new));
  }

  /** Returns etcdctl's options for the first node. */
  private List<String> connected(X509Bundle own, String... arguments) throws Exception {
    Path ca = Files.writeString(directory.resolve("ca"), cluster.pki.authority.getCertificatePEM());
    List<String> all =
        new ArrayList<>(
            List.of(
                "--endpoints=https://127.0.0.1:" + cluster.address(1).getPort(), "--cacert=" + ca));
    all.addAll(Binaries.ETCDCTL_TIMEOUTS);
    if (own != null) {
      Path chain = Files.writeString(directory.resolve("crt"), own.getCertificatePathPEM());
      Path key = Files.writeString(directory.resolve("key"), own.getPrivateKeyPEM());
      all.addAll(List.of("--cert=" + chain, "--key=" + key));
    }
    all.addAll(List.of(arguments));
    return all;
  }

  @Test
  void etcdctlWorksWithGroupCertificateOnly() throws Exception {
    Binaries.require("etcdctl");
    cluster = new TlsCluster(directory, false, PortLimits.DEFAULT, TlsConfig.Provider.AUTO);
    cluster.addGroup(1, "team-a");
    cluster.addGroup(2, "team-b");
    X509Bundle clientOfA = cluster.pki.client(TestPki.uri("group/default/team-a"));
    X509Bundle clientOfB = cluster.pki.client(TestPki.uri("group/default/team-b"));
    assertThat(etcdctl(clientOfA, "put", "color", "blue").text()).isEqualTo("OK\n");
    assertThat(etcdctl(clientOfA, "get", "color").text()).isEqualTo("color\nblue\n");
    assertThat(etcdctl(clientOfB, "get", "color").text()).isEmpty();
    assertThat(etcdctl(clientOfA, "member", "list").text()).contains("https://127.0.0.1:");

    Binaries.Output stranger = etcdctl(null, "get", "color");
    assertThat(stranger.exitCode()).isNotZero();
    assertThat(stranger.text()).contains("this node needs a client certificate");
    Binaries.Output unnamed = etcdctl(cluster.pki.client(TestPki.uri("client")), "get", "color");
    assertThat(unnamed.text()).contains("names no group");
  }

  @Test
  void forwardsEtcdctlCallsToNodeWithMember() throws Exception {
    Path etcdctl = Binaries.require("etcdctl");
    TlsConfig.Provider auto = TlsConfig.Provider.AUTO;
    cluster = new TlsCluster(directory, false, PortLimits.DEFAULT, auto, auto, auto, auto);
    cluster.addGroup(1, "team-a", List.of(2, 3, 4));
    cluster.awaitFound(1, "team-a");
    X509Bundle client = cluster.pki.client(TestPki.uri("group/default/team-a"));
    try (BackgroundProgram watch =
        new BackgroundProgram(etcdctl, connected(client, "watch", "color", "--rev=1"))) {
      assertThat(etcdctl(client, "put", "color", "blue").text()).isEqualTo("OK\n");
      assertThat(etcdctl(client, "get", "color").text()).isEqualTo("color\nblue\n");
      assertThat(etcdctl(client, "lock", "l", "echo", "locked").text()).contains("locked");
      assertThat(etcdctl(client, "lease", "grant", "600").text()).contains("TTL(600s)");
      etcdctl(client, "put", "color", "green");
      watch.awaitOutput("green");
    }
    assertThat(etcdctl(client, "endpoint", "health").text()).contains("is healthy");
  }

  /** The node without a member passes on who calls. */
  @Test
  void tokenOrCertificateNamesTheUser() throws Exception {
    Binaries.require("etcdctl");
    TlsConfig.Provider auto = TlsConfig.Provider.AUTO;
    cluster = new TlsCluster(directory, false, PortLimits.DEFAULT, auto, auto, auto, auto);
    cluster.addGroup(1, "team-a", List.of(2, 3, 4));
    cluster.awaitFound(1, "team-a");
    X509Bundle client = cluster.pki.client(TestPki.uri("group/default/team-a"));
    addReader(client, "client");
    assertThat(etcdctl(client, "get", "color").text()).isEqualTo("color\nblue\n");
    assertThat(etcdctl(client, "put", "color", "red").text()).contains("permission denied");
    assertThat(etcdctl(client, "--user=root:secret", "put", "color", "red").text())
        .isEqualTo("OK\n");
  }

  /** Enables authentication with a user who may read the key {@code color}. */
  private void addReader(X509Bundle client, String commonName) throws Exception {
    for (String command :
        List.of(
            "user add root:secret",
            "user add --no-password " + commonName,
            "role add reader",
            "role grant-permission reader read color",
            "user grant-role " + commonName + " reader",
            "auth enable",
            "--user=root:secret put color blue")) {
      Binaries.Output output = etcdctl(client, command.split(" "));
      assertThat(output.exitCode()).as(command + ": " + output.text()).isZero();
    }
  }

  /** As with etcd's option of this name, through a node with or without a member. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void clientCertAuthOpensGroupsWithUsers(int firstMember) throws Exception {
    Path etcdctl = Binaries.require("etcdctl");
    TlsConfig.Provider auto = TlsConfig.Provider.AUTO;
    DefaultGroup teamA = new DefaultGroup("team-a", Set.of());
    cluster =
        new TlsCluster(
            config -> config.withDefaultGroup(teamA).withClientCertAuth(true),
            directory,
            false,
            PortLimits.DEFAULT,
            auto,
            auto,
            auto,
            auto);
    cluster.addGroup(1, "team-a", List.of(firstMember, firstMember + 1, firstMember + 2));
    cluster.awaitFound(1, "team-a");
    X509Bundle client = cluster.pki.client(TestPki.uri("group/default/team-a"));
    X509Bundle withoutRole = cluster.pki.client();
    String noUsers =
        "the client certificate has no role, and authentication is not enabled in group team-a.default";
    assertThat(etcdctl(withoutRole, "get", "color").text()).contains(noUsers);
    assertThat(etcdctl(withoutRole, "member", "list").text()).contains(noUsers);

    addReader(client, "client");
    assertThat(etcdctl(withoutRole, "get", "color").text()).isEqualTo("color\nblue\n");
    assertThat(etcdctl(withoutRole, "put", "color", "red").text()).contains("permission denied");
    assertThat(etcdctl(null, "get", "color").text()).contains("needs a client certificate");
    try (BackgroundProgram watch =
        new BackgroundProgram(etcdctl, connected(withoutRole, "watch", "color", "--rev=1"))) {
      watch.awaitOutput("blue");
      assertThat(etcdctl(client, "--user=root:secret", "auth", "disable").text())
          .contains("Authentication Disabled");
      watch.awaitOutput(noUsers);
    }
    assertThat(etcdctl(withoutRole, "get", "color").text()).contains(noUsers);
  }

  /** Creates a group with a key; returns the certificate of its clients. */
  private X509Bundle startThreeNodes() throws Exception {
    cluster =
        new TlsCluster(
            directory,
            false,
            PortLimits.DEFAULT,
            TlsConfig.Provider.AUTO,
            TlsConfig.Provider.AUTO,
            TlsConfig.Provider.AUTO);
    cluster.addGroup(1, "team-a");
    X509Bundle client = cluster.pki.client(TestPki.uri("group/default/team-a"));
    assertThat(etcdctl(client, "put", "color", "blue").text()).isEqualTo("OK\n");
    return client;
  }

  @Test
  void movesLeaderToNamedMember() throws Exception {
    Binaries.require("etcdctl");
    X509Bundle client = startThreeNodes();
    String everyNode =
        "--endpoints="
            + IntStream.rangeClosed(1, 3)
                .mapToObj(node -> "https://127.0.0.1:" + cluster.address(node).getPort())
                .collect(Collectors.joining(","));
    for (int target = 1; target <= 3; target++) {
      String id = String.valueOf(target);
      assertThat(etcdctl(client, everyNode, "move-leader", id).text())
          .startsWith("Leadership transferred from ")
          .endsWith(" to " + id + "\n");
      String led = "\"leader\":" + id + ",";
      Awaitility.await("all follow " + id)
          .atMost(60, TimeUnit.SECONDS)
          .until(
              () ->
                  etcdctl(client, everyNode, "endpoint", "status", "-w", "json")
                      .text()
                      .matches("(?s)(.*" + led + "){3}.*"));
    }
  }

  @Test
  void closesWatchWithoutQuorum() throws Exception {
    Path etcdctl = Binaries.require("etcdctl");
    X509Bundle client = startThreeNodes();
    List<String> watching = connected(client, "watch", "color", "--rev=1");
    try (BackgroundProgram watch = new BackgroundProgram(etcdctl, watching)) {
      watch.awaitOutput("blue");
      cluster.stop(2);
      cluster.stop(3);
      watch.awaitOutput("etcdserver: no leader");
    }
  }
}
