package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.nuraft.NuRaftServer;
import io.multiraft.nuraft.Options;
import io.multiraft.nuraft.ServerConfig;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An embedded node in a cluster with a NuRaft server that uses application metadata or TLS. */
class LauncherWithNuRaftTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final byte[] REQUEST_META = "question".getBytes(UTF_8);
  private static final byte[] RESPONSE_META = "answer".getBytes(UTF_8);

  @TempDir Path directory;

  private final int port = FreePorts.next();

  private static void until(String what, Callable<Boolean> condition) {
    await(what).atMost(PATIENCE).until(condition);
  }

  private NodeConfig.Builder node() {
    return NodeConfig.builder(
        directory.resolve("data"), 2, new InetSocketAddress("127.0.0.1", port));
  }

  private interface Step {
    void run(RaftServer ours) throws Exception;
  }

  private void runTogether(Options options, LauncherConfig config) throws Exception {
    runTogether(options, config, GroupOptions.of(RaftLauncher.SINGLE_GROUP), ours -> {});
  }

  private interface Following {
    void run(NuRaftServer old, RaftServer ours) throws Exception;
  }

  /** Joins the NuRaft server, which leads. */
  private void follow(Options options, LauncherConfig config, GroupOptions group, Following then)
      throws Exception {
    try (NuRaftServer old = NuRaftServer.start(1, 0, options.timers(1_000, 2_000, 100));
        RaftLauncher launcher =
            RaftLauncher.init(
                config, id -> new CounterMachine(), List.of(), group.joiningAs(2), PATIENCE)) {
      RaftServer ours = launcher.getServer(RaftLauncher.SINGLE_GROUP).orElseThrow();
      until("the NuRaft server leads itself", () -> old.state().leads());
      assertThat(old.addServer(ServerConfig.of(2, "127.0.0.1:" + port)).get()).isZero();
      until("ours is in", () -> ours.status().members().size() == 2);
      then.run(old, ours);
    }
  }

  /** First follows the NuRaft server, then leads it. */
  private void runTogether(Options options, LauncherConfig config, GroupOptions group, Step last)
      throws Exception {
    follow(
        options,
        config,
        group,
        (old, ours) -> {
          assertThat(old.append("a".getBytes(UTF_8)).get(60, TimeUnit.SECONDS).isDone()).isTrue();
          await("ours leads")
              .atMost(PATIENCE)
              .pollDelay(Duration.ZERO)
              .pollInterval(Duration.ofSeconds(1))
              .until(
                  () -> {
                    ours.transferLeadership(OptionalInt.of(2));
                    return ours.status().role() == Role.LEADER;
                  });
          byte[] count = ours.append("b".getBytes(UTF_8)).get(60, TimeUnit.SECONDS);
          assertThat(new String(count, UTF_8)).isEqualTo("2");
          until("the NuRaft server has it", () -> old.state().count() == 2);
          last.run(ours);
        });
  }

  @Test
  void batchReachesNuRaftLeaderInOrder() throws Exception {
    List<String> commands = IntStream.range(0, 50).mapToObj(Integer::toString).toList();
    follow(
        new Options(),
        LauncherConfig.of(node().requestTimeoutMillis(60_000).build()),
        GroupOptions.of(RaftLauncher.SINGLE_GROUP),
        (old, ours) -> {
          ours.appendBatch(commands.stream().map(text -> text.getBytes(UTF_8)).toList())
              .get(60, TimeUnit.SECONDS);
          assertThat(
                  ours.read(machine -> ((CounterMachine) machine).commands())
                      .get(60, TimeUnit.SECONDS))
              .isEqualTo(commands);
        });
  }

  /**
   * The leader makes this change on its own at the end of a turn, and only its own storage can
   * commit it.
   */
  @Test
  void recordsItsNodeOnceNuRaftServerIsRemoved() throws Exception {
    LogStorage forgetful =
        new LogStorage() {
          @Override
          public Optional<Contents> open() {
            return Optional.empty();
          }

          @Override
          public void write(Batch batch) {}

          @Override
          public void close() {}
        };
    runTogether(
        new Options(),
        LauncherConfig.of(node().build()),
        GroupOptions.of(RaftLauncher.SINGLE_GROUP).withLogStorage(forgetful),
        ours -> {
          long first = ours.status().lastIndex() - 1; // of its term, a configuration; then "b"
          until("its first entry is durable", () -> ours.status().configurationIndex() >= first);
          long removed =
              ours.removeMember(ours.status().configurationIndex(), 1).get(60, TimeUnit.SECONDS);
          until("the next change is committed", () -> ours.status().commitIndex() > removed);
          until(
              "it names the node",
              () -> NodeRef.fromAux(ours.status().members().get(0).aux()).isPresent());
        });
  }

  /**
   * A NuRaft server sends no client certificate unless its application configures one, here a
   * node's.
   */
  @Test
  void acceptsNuRaftServerWithNodeCertificate() throws Exception {
    runWithTls(new Options(), config -> config);
  }

  private void runWithTls(Options options, UnaryOperator<LauncherConfig> change) throws Exception {
    TestPki pki = new TestPki("ca");
    pki.mount(directory.resolve("tls"), pki.node(2));
    TlsConfig tls =
        new TlsConfig(
            TestPki.files(directory.resolve("tls")),
            TestPki.CLUSTER,
            TlsConfig.Provider.AUTO,
            TlsConfig.DEFAULT_POLL_MILLIS);
    runTogether(
        options.tls(pki.clientContext(pki.node(1))),
        change.apply(LauncherConfig.of(node().tls(tls).build())));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exchangesApplicationMetadataWithNuRaftServers(boolean withTls) throws Exception {
    PeerMeta meta =
        new PeerMeta() {
          @Override
          public byte[] write(boolean isRequest) {
            return isRequest ? REQUEST_META : RESPONSE_META;
          }

          @Override
          public boolean read(boolean isRequest, byte[] found) {
            return Arrays.equals(found, write(isRequest));
          }
        };
    Options options = new Options().meta(REQUEST_META, RESPONSE_META).demandsMeta();
    if (withTls) {
      runWithTls(options, config -> config.withOldPeerMeta(meta));
    } else {
      runTogether(options, LauncherConfig.of(node().build()).withOldPeerMeta(meta));
    }
  }
}
