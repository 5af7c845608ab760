package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.etcd.BackgroundProgram;
import io.multiraft.node.etcd.Binaries;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import io.netty.pkitesting.X509Bundle;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * etcdctl with certificates of clients that the group knows by name. Node 1 has no member of the
 * group and forwards their calls; nodes 2 to 4 have one.
 */
class NamedClientsIT {
  private static final int FORWARDING = 1;
  private static final int MEMBER = 2;
  private static final String READER =
      "{\"name\": \"reader\", \"uid\": \"r\", \"access\": \"ReadOnly\"}";
  private static final String BILLING = billing("b");

  @TempDir private static Path directory;
  private static TlsCluster cluster;
  private static HttpClient http;
  private static int groups;

  /** Each test has a group of its own. */
  private final int groupId = ++groups;

  private final String group = "team-" + groupId;

  @BeforeAll
  static void start() throws Exception {
    Binaries.require("etcdctl");
    TlsConfig.Provider auto = TlsConfig.Provider.AUTO;
    cluster = new TlsCluster(directory, false, PortLimits.DEFAULT, auto, auto, auto, auto);
    http = http(cluster.pki.admin());
  }

  @BeforeEach
  void addGroup() throws Exception {
    cluster.addGroup(groupId, group, List.of(2, 3, 4));
    cluster.awaitFound(FORWARDING, group);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static HttpClient http(X509Bundle own) throws Exception {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .sslContext(cluster.pki.clientContext(own))
        .build();
  }

  private static String billing(String uid) {
    return "{\"name\": \"billing\", \"uid\": \"%s\", \"access\": \"ReadWrite\", \"prefixes\": [\"/billing/\"]}"
        .formatted(uid);
  }

  private HttpResponse<String> post(HttpClient client, int node, String path, String body)
      throws Exception {
    URI uri = URI.create("https://localhost:" + cluster.address(node).getPort() + path);
    return client.send(
        HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> post(String body) throws Exception {
    return post(http, MEMBER, "/v1/groups/" + groupId + "/clients", body);
  }

  /** Before the first one, all members must answer in time, which a busy machine may prevent. */
  private void setClients(String version, String... clients) {
    String body =
        "{\"uid\": \"uid-%d\", \"version\": \"%s\", \"clients\": [%s]}"
            .formatted(groupId, version, String.join(", ", clients));
    HttpResponse<String> answer =
        Awaitility.await("the group takes its clients")
            .atMost(60, TimeUnit.SECONDS)
            .until(() -> post(body), last -> last.statusCode() != 503);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private X509Bundle certificate(String client, String uid) throws Exception {
    return cluster.pki.client(
        TestPki.uri("group/default/" + group + "/client/" + client),
        "multiraft-uid://" + TestPki.CLUSTER + "/" + uid);
  }

  private List<String> connected(int node, X509Bundle own, String... arguments) throws Exception {
    Path files = Files.createTempDirectory(directory, "client");
    Path ca = Files.writeString(files.resolve("ca"), cluster.pki.authority.getCertificatePEM());
    Path chain = Files.writeString(files.resolve("crt"), own.getCertificatePathPEM());
    Path key = Files.writeString(files.resolve("key"), own.getPrivateKeyPEM());
    List<String> all =
        new ArrayList<>(
            List.of(
                "--endpoints=https://127.0.0.1:" + cluster.address(node).getPort(),
                "--cacert=" + ca,
                "--cert=" + chain,
                "--key=" + key));
    all.addAll(Binaries.ETCDCTL_TIMEOUTS);
    all.addAll(List.of(arguments));
    return all;
  }

  private Binaries.Output etcdctl(int node, X509Bundle own, String... arguments) throws Exception {
    return Binaries.run(
        Binaries.require("etcdctl"), connected(node, own, arguments).toArray(String[]::new));
  }

  private void assertDone(int node, X509Bundle own, String... commands) throws Exception {
    for (String command : commands) {
      Binaries.Output output = etcdctl(node, own, command.split(" "));
      assertThat(output.exitCode()).as(command + ": " + output.text()).isZero();
    }
  }

  private void assertDenied(int node, X509Bundle own, String... commands) throws Exception {
    for (String command : commands) {
      Binaries.Output output = etcdctl(node, own, command.split(" "));
      assertThat(output.text()).as(command).contains("permission denied");
      assertThat(output.exitCode()).as(command).isNotZero();
    }
  }

  @Test
  void clientsDoWhatTheyMayOnEveryNode() throws Exception {
    setClients("1", READER, BILLING);
    X509Bundle full = cluster.pki.client(TestPki.uri("group/default/" + group));
    X509Bundle reader = certificate("reader", "r");
    X509Bundle billing = certificate("billing", "b");
    assertDone(MEMBER, full, "put /other 1");
    for (int node : new int[] {FORWARDING, MEMBER}) {
      assertDone(
          node,
          billing,
          "put /billing/a 1",
          "get --prefix /billing/",
          "get --consistency=s /billing/a",
          "lock /billing/lock true",
          "lease grant 60",
          "member list",
          "endpoint status",
          "endpoint health");
      assertDenied(
          node,
          billing,
          "put /other 2",
          "get /other",
          "get --from-key /billing/",
          "del --prefix /",
          "watch --prefix /",
          "lock /other true",
          "elect /other me",
          "lease list",
          "compact 2",
          "user add ann:a",
          "snapshot save " + directory.resolve("denied.db"));
      assertDone(
          node,
          reader,
          "get --prefix /",
          "get --consistency=s /other",
          "lease list",
          "endpoint hashkv",
          "snapshot save " + directory.resolve("saved-" + node));
      assertDenied(
          node,
          reader,
          "put /other 2",
          "del /other",
          "lock /other true",
          "lease grant 60",
          "compact 2",
          "defrag",
          "user add ann:a");
    }
    assertThat(etcdctl(MEMBER, reader, "get", "/other").text()).isEqualTo("/other\n1\n");
  }

  @Test
  void jsonOverHttpIsLimitedAsWell() throws Exception {
    setClients("1", BILLING);
    HttpClient billing = http(certificate("billing", "b"));
    for (int node : new int[] {FORWARDING, MEMBER}) {
      for (String key : List.of("/billing/a", "/other")) {
        String request =
            "{\"key\": \"%s\"}".formatted(Base64.getEncoder().encodeToString(key.getBytes(UTF_8)));
        for (String path : List.of("/v3/kv/put", "/v3/kv/range", "/v3/kv/deleterange")) {
          String answer = post(billing, node, path, request).body();
          if (key.equals("/other")) {
            assertThat(answer).as(path).contains("permission denied");
          } else {
            assertThat(answer).as(path).contains("revision").doesNotContain("denied");
          }
        }
      }
    }
  }

  private void assertUnknown(int node, X509Bundle own) throws Exception {
    for (String command : List.of("get /billing/a", "get --consistency=s /billing/a", "put /a 1")) {
      assertThat(etcdctl(node, own, command.split(" ")).text())
          .contains("group " + group + ".default has no client \"billing\" with this certificate");
    }
  }

  @Test
  void removedClientIsLockedOutOfEveryNode() throws Exception {
    setClients("1", READER, BILLING);
    X509Bundle billing = certificate("billing", "b");
    assertDone(MEMBER, billing, "put /billing/a 1");
    assertUnknown(MEMBER, certificate("billing", "former"));
    Path etcdctl = Binaries.require("etcdctl");
    List<String> watch = List.of("watch", "--prefix", "/billing/", "--rev=1");
    String[] watching = watch.toArray(String[]::new);
    try (BackgroundProgram direct =
            new BackgroundProgram(etcdctl, connected(MEMBER, billing, watching));
        BackgroundProgram forwarded =
            new BackgroundProgram(etcdctl, connected(FORWARDING, billing, watching))) {
      direct.awaitOutput("/billing/a");
      forwarded.awaitOutput("/billing/a");
      cluster.stop(4);
      setClients("2", READER);
      direct.awaitOutput("has no client");
      forwarded.awaitOutput("has no client");
    }
    cluster.start(4, TlsConfig.Provider.AUTO);
    Awaitility.await("node 4, which was down, has caught up")
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () -> {
              String answer = etcdctl(4, billing, "get", "--consistency=s", "/billing/a").text();
              assertThat(answer).doesNotContain("/billing/a\n");
              return answer.contains("has no client");
            });
    for (int node = 1; node <= 4; node++) {
      assertUnknown(node, billing);
    }

    setClients("3", billing("again"));
    assertUnknown(MEMBER, billing);
    assertDone(MEMBER, certificate("billing", "again"), "get /billing/a");
  }

  /** A watch that began with more rights must not go on with them. */
  @Test
  void runningWatchLosesWhatItsClientMayNotReadAnyMore() throws Exception {
    setClients("1", READER);
    X509Bundle reader = certificate("reader", "r");
    X509Bundle full = cluster.pki.client(TestPki.uri("group/default/" + group));
    assertDone(MEMBER, full, "put /before 1");
    try (BackgroundProgram watch =
        new BackgroundProgram(
            Binaries.require("etcdctl"),
            connected(MEMBER, reader, "watch", "--prefix", "/", "--rev=1"))) {
      watch.awaitOutput("/before");
      setClients("2", READER.replace("}", ", \"prefixes\": [\"/shared/\"]}"));
      watch.awaitOutput("permission denied");
    }
  }

  @Test
  void adminApiChecksTheList() throws Exception {
    assertThat(post("{\"uid\": \"uid-" + groupId + "\", \"version\": \"1\"}").body())
        .contains("bad-request", "clients is missing");
    for (String client :
        List.of(
            "{\"name\": \"a\"}",
            "{\"name\": \"a\", \"access\": \"Readonly\"}",
            "{\"name\": \"a\", \"access\": \"ReadOnly\", \"prefixes\": []}",
            "{\"name\": \"a\", \"access\": \"ReadOnly\", \"prefixes\": [\"\"]}")) {
      String list = "{\"uid\": \"%s\", \"version\": \"1\", \"clients\": [%s]}";
      assertThat(post(list.formatted("uid-" + groupId, client)).statusCode())
          .as(client)
          .isEqualTo(400);
      assertThat(post(list.formatted("other", READER)).body()).contains("other-uid");
    }
    setClients("7", READER);
    assertThat(
            http.send(
                    HttpRequest.newBuilder(
                            URI.create(
                                "https://localhost:%d/v1/groups/%d"
                                    .formatted(cluster.address(3).getPort(), groupId)))
                        .build(),
                    HttpResponse.BodyHandlers.ofString())
                .body())
        .contains("\"clientsVersion\":\"7\"", "\"access\":\"ReadOnly\"");
  }
}
