package io.multiraft.node.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.FreePorts;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftLauncher;
import io.multiraft.node.RaftServer;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.nuraft.Flags;
import io.multiraft.nuraft.FrameObserver;
import io.multiraft.nuraft.NuRaftServer;
import io.multiraft.nuraft.Options;
import io.multiraft.nuraft.ServerConfig;
import io.multiraft.nuraft.Store;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code multiraft-node single} in clusters with NuRaft servers, in every role. */
@Execution(ExecutionMode.CONCURRENT)
class MixedClusterTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Long enough to avoid elections during a test on a busy machine. */
  private static final int ELECTION_MILLIS = 5_000;

  private static final int LONGEST_ELECTION_MILLIS = 6_000;

  @TempDir private Path directory;

  private final List<NuRaftServer> peers = new ArrayList<>();
  private final List<RaftLauncher> launchers = new ArrayList<>();

  /** A Multiraft server. */
  private static final class Single {
    final int id;
    final String endpoint;
    RaftLauncher launcher;

    Single(int id, String endpoint) {
      this.id = id;
      this.endpoint = endpoint;
    }

    RaftServer server() {
      return launcher.getServer(RaftLauncher.SINGLE_GROUP).orElseThrow();
    }

    GroupStatus status() {
      return server().status();
    }

    boolean leads() {
      return status().role() == Role.LEADER;
    }

    Map<String, Object> state() {
      long applied = status().appliedIndex();
      return ((AppendLogStateMachine) server().stateMachine()).describe(applied);
    }

    long count() {
      return (Long) state().get("count");
    }

    String hash() {
      return ((BigInteger) state().get("hash")).toString();
    }

    ServerConfig asServer() {
      return ServerConfig.of(id, endpoint);
    }

    CompletableFuture<byte[]> append(int number) {
      return server().append(payload(number));
    }
  }

  @AfterEach
  void stop() {
    launchers.forEach(launcher -> launcher.shutdown(Duration.ZERO));
    peers.forEach(NuRaftServer::kill);
    peers.forEach(peer -> assertThat(peer.failures()).as("server %d", peer.id()).isEmpty());
  }

  private static Options options() {
    return withTimers(new Options(), 50);
  }

  private static Options withTimers(Options options, int heartbeatMillis) {
    return options.timers(ELECTION_MILLIS, LONGEST_ELECTION_MILLIS, heartbeatMillis);
  }

  private NuRaftServer old(int id, Options options) throws IOException {
    return old(id, FreePorts.next(), options, new Store()); // free also for its next start
  }

  private NuRaftServer old(int id, int port, Options options, Store store) throws IOException {
    NuRaftServer peer = NuRaftServer.start(id, port, options.seed(id), store, FrameObserver.NONE);
    peers.add(peer);
    return peer;
  }

  private NuRaftServer oldLeader(Options options) throws IOException {
    NuRaftServer leader = old(1, options);
    leader.timeOut();
    until("the NuRaft server leads itself", () -> leader.state().leads());
    return leader;
  }

  private Single single(int id, String... more) throws Exception {
    Single single = new Single(id, "127.0.0.1:" + FreePorts.next());
    launch(single, more);
    return single;
  }

  private void launch(Single single, String... more) throws Exception {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--id", "" + single.id, "--listen", single.endpoint));
    arguments.addAll(List.of("--data", directory.resolve("" + single.id).toString()));
    arguments.addAll(
        List.of(
            "--election-timeout-millis",
            ELECTION_MILLIS + "-" + LONGEST_ELECTION_MILLIS,
            "--heartbeat-millis",
            "50"));
    arguments.addAll(List.of(more));
    SingleCommand command = new SingleCommand();
    new CommandLine(command)
        .setOverwrittenOptionsAllowed(true)
        .parseArgs(arguments.toArray(String[]::new));
    single.launcher = command.launch();
    launchers.add(single.launcher);
  }

  private static void until(String what, Supplier<Boolean> condition) {
    await(what).atMost(PATIENCE).until(condition::get);
  }

  /** Retries, since a transfer can fail. */
  private static void handOver(String what, Runnable ask, Supplier<Boolean> done) {
    await(what)
        .atMost(PATIENCE)
        .until(
            () -> {
              if (!done.get()) {
                ask.run();
                long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
                while (!done.get() && System.nanoTime() - until < 0) {
                  Thread.sleep(20);
                }
              }
              return done.get();
            });
  }

  /** Returns the current leader. */
  private static void yieldTo(int successor, NuRaftServer... olds) {
    for (NuRaftServer old : olds) {
      if (old.state().leads()) {
        old.yieldTo(successor);
      }
    }
  }

  private static byte[] payload(int number) {
    return ("entry " + number).getBytes(StandardCharsets.US_ASCII);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static void write(NuRaftServer peer, int from, int to) throws Exception {
    for (int i = from; i < to; i++) {
      NuRaftServer.Result result = get(peer.append(payload(i)));
      assertThat(result.isDone()).as("write %d: %s", i, result).isTrue();
    }
  }

  private static void join(NuRaftServer leader, Single joiner) throws Exception {
    assertThat(get(leader.addServer(joiner.asServer()))).isZero();
    until(
        joiner.id + " is in",
        () ->
            leader.state().config().server(joiner.id) != null
                && joiner.status().members().stream()
                    .anyMatch(member -> member.serverId() == joiner.id && member.isVoter()));
  }

  private static void join(NuRaftServer leader, NuRaftServer joiner) throws Exception {
    assertThat(get(leader.addServer(joiner.asServer()))).isZero();
    untilIn(joiner, leader.id());
    until("that is over", () -> hasVoter(leader, joiner.id()));
  }

  /** Before it joins, a NuRaft server knows only itself; while it catches up, only the others. */
  private static void untilIn(NuRaftServer joiner, int leader) {
    until(joiner.id() + " is in", () -> hasVoter(joiner, joiner.id()) && hasVoter(joiner, leader));
  }

  private static boolean hasVoter(NuRaftServer asked, int id) {
    ServerConfig known = asked.state().config().server(id);
    return known != null && !known.newJoiner();
  }

  private void untilEqual(List<NuRaftServer> olds, Single... ours) {
    until(
        "all have the same",
        () -> {
          NuRaftServer.View view = olds.get(0).state();
          boolean oldsAgree =
              olds.stream()
                  .map(NuRaftServer::state)
                  .allMatch(
                      other ->
                          other.commitIndex() == view.commitIndex()
                              && other.count() == view.count()
                              && other.hash() == view.hash());
          boolean oursAgree = true;
          for (Single single : ours) {
            oursAgree &=
                single.count() == view.count()
                    && single.hash().equals(Long.toUnsignedString(view.hash()))
                    && single.state().get("index").equals(view.commitIndex());
          }
          return oldsAgree && oursAgree;
        });
  }

  @Test
  void joinsAsEmptyServer() throws Exception {
    NuRaftServer leader = oldLeader(options());
    Single single = single(2, "--join");
    join(leader, single);
    write(leader, 0, 50);
    untilEqual(List.of(leader), single);
    assertThat(single.count()).isEqualTo(50);
  }

  /**
   * A NuRaft leader limits frames by entries, not bytes; only some log stores support a size hint.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void acceptsLargeFramesOfNuRaftLeader(boolean ignoresHints) throws Exception {
    Options options = options().clientTimeoutMillis(30_000);
    NuRaftServer leader = oldLeader(ignoresHints ? options.ignoresHints() : options);
    Single single = single(2, "--join", "--max-frame-mib", "1");
    join(leader, single);
    write(leader, 0, 1);
    byte[][] large = new byte[80][100_000];
    assertThat(get(leader.append(large))).matches(NuRaftServer.Result::isDone);
    untilEqual(List.of(leader), single);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void joinsByLog(boolean packs) throws Exception {
    NuRaftServer leader = oldLeader(packs ? options().packs(1, 20) : options());
    write(leader, 0, 60);
    Single single = single(2, "--join");
    join(leader, single);
    untilEqual(List.of(leader), single);
  }

  /** The contents of log packs are opaque, so it joins without them. */
  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void joinsWithoutPacksOfAnotherLayout(int snapshotDistance) throws Exception {
    NuRaftServer leader =
        oldLeader(options().packs(1, 20).packsMoreBytes(8).snapshots(snapshotDistance, 13));
    write(leader, 0, 75);
    Single single = single(2, "--join");
    join(leader, single);
    untilEqual(List.of(leader), single);
    write(leader, 75, 80);
    untilEqual(List.of(leader), single);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 99_999})
  void joinsBySnapshot(long stopGap) throws Exception {
    NuRaftServer leader = oldLeader(options().snapshots(20, 3).packs(stopGap, 20));
    write(leader, 0, 75);
    assertThat(leader.state().startIndex()).isGreaterThan(1);
    Single single = single(2, "--join");
    join(leader, single);
    untilEqual(List.of(leader), single);
    assertThat(single.status().snapshotIndex()).isPositive();
    write(leader, 75, 80);
    untilEqual(List.of(leader), single);
  }

  @ParameterizedTest
  @EnumSource
  void followsLeadsAndForwardsWithAllFlags(Flags flags) throws Exception {
    NuRaftServer first = oldLeader(withTimers(flags.options(), 50));
    NuRaftServer second = old(2, withTimers(flags.options(), 50).waitsForJoin());
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    write(first, 0, 20);
    for (int i = 20; i < 40; i++) {
      assertThat(get(third.append(i))).as("forwarded to a NuRaft leader").hasSize(24);
    }
    untilEqual(List.of(first, second), third);
    handOver("ours leads", () -> yieldTo(3, first, second), third::leads);
    until("that is known", () -> first.state().leader() == 3 && second.state().leader() == 3);
    write(first, 40, 60);
    write(second, 60, 80);
    for (int i = 80; i < 100; i++) {
      get(third.append(i));
    }
    untilEqual(List.of(first, second), third);
    assertThat(third.count()).isEqualTo(100);
    handOver(
        "the second leads",
        () -> third.server().transferLeadership(OptionalInt.of(2)),
        () -> second.state().leads());
    until("that is known", () -> first.state().leader() == 2);
    write(first, 100, 110);
    untilEqual(List.of(first, second), third);
  }

  @Test
  void nuRaftServersCanJoinAndLeave() throws Exception {
    Single first = single(1, "--snapshot-distance", "20");
    until("ours leads itself", first::leads);
    for (int i = 0; i < 75; i++) {
      get(first.append(i));
    }
    until("its log does not begin at 1", () -> first.status().snapshotIndex() > 10);
    NuRaftServer second = old(2, options().waitsForJoin());
    NuRaftServer third = old(3, options().waitsForJoin());
    Wire wire = new Wire(first.endpoint);
    assertThat(wire.addServer(second.asServer())).isZero();
    untilIn(second, 1);
    untilEqual(List.of(second), first);
    assertThat(second.state().startIndex()).as("it came by snapshot").isGreaterThan(1);
    until("the change is over", () -> wire.addServer(third.asServer()) == 0);
    untilIn(third, 1);
    write(third, 75, 90);
    untilEqual(List.of(second, third), first);
    assertThat(wire.removeServer(77)).isEqualTo(-8);
    assertThat(wire.removeServer(1)).isEqualTo(-9);
    assertThat(wire.addServer(second.asServer())).isEqualTo(-5);
    until("the change is over", () -> wire.removeServer(3) == 0);
    until("the third has stepped down", () -> third.state().steppedDown());
    write(second, 90, 95);
    untilEqual(List.of(second), first);
    wire.close();
  }

  private Single leaderWithLongLog() throws Exception {
    Single first = single(1);
    until("ours leads itself", first::leads);
    get(
        first
            .server()
            .appendBatch(IntStream.range(0, 3_000).mapToObj(MixedClusterTest::payload).toList()));
    return first;
  }

  /** It lags more than a new voter may, and its log store may not support our log packs. */
  @Test
  void promotesLaggingNuRaftServerOnceCaughtUp() throws Exception {
    Single first = leaderWithLongLog();
    NuRaftServer second = old(2, options().waitsForJoin());
    try (Wire wire = new Wire(first.endpoint)) {
      assertThat(wire.addServer(second.asServer())).isZero();
    }
    untilIn(second, 1);
    untilEqual(List.of(second), first);
    assertThat(second.state().config().logIndex()).isGreaterThan(3_000);
  }

  @Test
  void joinerThatHasDiedDoesNotKeepTheVoteFromTheNext() throws Exception {
    Single first = leaderWithLongLog();
    var dead = io.multiraft.node.raft.ServerConfig.voter(2, "127.0.0.1:" + FreePorts.next(), "");
    get(
        first
            .server()
            .changeMembership(
                first.status().configurationIndex(),
                new MembershipChange.AddServer(dead.asNewJoiner())));
    NuRaftServer third = old(3, options().waitsForJoin());
    try (Wire wire = new Wire(first.endpoint)) {
      assertThat(wire.addServer(third.asServer())).isZero();
    }
    untilIn(third, 1);
  }

  @Test
  void noticesRemovalByNuRaftLeader() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    join(first, second);
    write(first, 0, 5);
    assertThat(get(first.removeServer(2))).isZero();
    until("it knows", () -> second.status().members().size() == 1);
    write(first, 5, 10);
    assertThat(second.leads()).isFalse();
  }

  @Test
  void refusesToJoinOtherCluster() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--election-timeout-millis", "250-500"); // no other server can win
    until("ours leads itself", second::leads);
    long term = second.status().term();
    assertThat(get(first.addServer(second.asServer()))).isZero();
    write(first, 0, 5);
    assertThat(second.leads()).isTrue();
    assertThat(second.status().term()).isEqualTo(term);
    assertThat(first.state().config().server(2)).isNull();
  }

  @Test
  void takesPartInElections() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    write(first, 0, 10);
    first.kill();
    until("one of ours leads", () -> second.leads() || third.leads());
    Single leader = second.leads() ? second : third;
    for (int i = 10; i < 20; i++) {
      get(leader.append(i));
    }
    assertThat(leader.count()).isEqualTo(20);
    long config = leader.status().configurationIndex();
    get(leader.server().changeMembership(config, new MembershipChange.SetPriority(2, 3)));
  }

  @Test
  void resumesAfterRestart() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join", "--snapshot-distance", "10");
    join(first, second);
    write(first, 0, 35);
    untilEqual(List.of(first), second);
    launchers.remove(second.launcher);
    second.launcher.close();
    launch(second, "--join");
    write(first, 35, 40);
    untilEqual(List.of(first), second);
  }

  /** Without data it elects itself, and then follows only a leader with a higher term. */
  @Test
  void catchesUpNuRaftServerThatLostItsDisk() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    handOver("ours leads", () -> yieldTo(2, first), second::leads);
    until("that is known", () -> first.state().leader() == 2);
    write(first, 0, 20);
    long term = second.status().term();
    first.kill();
    Store lost = new Store();
    NuRaftServer again;
    do {
      NuRaftServer alone = old(1, 0, options(), lost);
      alone.timeOut();
      until("it leads itself", () -> alone.state().leads());
      alone.kill();
      again = alone;
    } while (again.state().term() <= term);
    NuRaftServer served = old(1, first.port(), options(), lost);
    for (int i = 20; i < 30; i++) {
      get(third.append(i));
    }
    untilEqual(List.of(served), second, third);
    assertThat(served.state().count()).isEqualTo(30);
    assertThat(second.leads()).isTrue();
    assertThat(second.status().term()).isGreaterThan(term);
  }

  /**
   * The last NuRaft server leaves while it is the leader; after that its restrictions no longer
   * apply.
   */
  @Test
  void replacesNuRaftServers() throws Exception {
    NuRaftServer first = oldLeader(options());
    NuRaftServer other = old(4, options().waitsForJoin());
    join(first, other);
    Single second = single(2, "--join");
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    write(first, 0, 10);
    assertThat(get(first.removeServer(4))).isZero();
    until("it has stepped down", () -> other.state().steppedDown());
    handOver(
        "ours leads", () -> second.server().transferLeadership(OptionalInt.of(2)), second::leads);
    get(second.append(10));
    try (Wire wire = new Wire(second.endpoint)) {
      until("the change begins", () -> wire.removeServer(1) == 0);
    }
    until("it has stepped down", () -> first.state().steppedDown());
    until(
        "all are known as ours",
        () ->
            third.status().members().size() == 2
                && third.status().members().stream()
                    .allMatch(member -> NodeRef.fromAux(member.aux()).isPresent()));
    get(third.append(11));
    get(third.server().readBarrier());
    assertThat(third.count()).isEqualTo(12);
  }

  @Test
  void readsThroughLogWithNuRaftMembers() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    write(first, 0, 5);
    handOver("ours leads", () -> yieldTo(2, first), second::leads);
    until("that is known", () -> third.status().leaderServerId().equals(OptionalInt.of(2)));
    long before = second.status().lastIndex();
    get(second.server().readBarrier());
    assertThat(second.status().lastIndex()).isGreaterThan(before);
    assertThat(second.count()).isEqualTo(5);
    write(first, 5, 10);
    untilEqual(List.of(first), second, third);
  }

  /**
   * In full-consensus mode, acknowledged entries are on all available members, so each may serve
   * reads. A Multiraft server takes part as a follower, but does not provide this as a leader.
   */
  @Test
  void nuRaftServersCanReadUnderFullConsensus() throws Exception {
    Supplier<Options> options =
        () -> withTimers(new Options(), 200).fullConsensus().clientTimeoutMillis(20_000);
    NuRaftServer first = oldLeader(options.get());
    NuRaftServer second = old(2, options.get().waitsForJoin());
    join(first, second);
    String[] slow = {"--join", "--heartbeat-millis", "200"};
    Single third = single(3, slow);
    join(first, third);
    until("ours counts", () -> !first.excludes(3));
    write(first, 0, 10);
    until("the second may read", () -> second.readsUnder() == 1);
    launchers.remove(third.launcher);
    third.launcher.close();
    write(first, 10, 11);
    assertThat(first.excludes(3)).isTrue();
    launch(third, slow);
    until("ours counts again", () -> !first.excludes(3));
    handOver("ours leads", () -> yieldTo(3, first, second), third::leads);
    until("that is known", () -> first.state().leader() == 3 && second.state().leader() == 3);
    for (int i = 11; i < 20; i++) {
      get(third.append(i));
      assertThat(first.readsUnder()).isNotEqualTo(3);
      assertThat(second.readsUnder()).isNotEqualTo(3);
    }
  }

  @Test
  void followerOfNuRaftLeaderServesReads() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    for (int i = 0; i < 20; i++) {
      write(first, i, i + 1);
      get(second.server().readBarrier());
      assertThat(second.count()).isEqualTo(i + 1);
    }
    long before = first.state().lastIndex();
    get(third.server().readBarrier());
    assertThat(first.state().lastIndex()).as("a read writes nothing").isEqualTo(before);
  }

  @Test
  void showsPriorityAnnouncedByLeader() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    join(first, second);
    first.tellPriority(2, 50);
    until(
        "it is shown",
        () -> second.status().members().stream().anyMatch(member -> member.priority() == 50));
    assertThat(first.setPriority(1, 7)).isZero();
    until("the next configuration counts", () -> second.status().members().get(0).priority() == 7);
    assertThat(second.status().members().get(1).priority())
        .isEqualTo(first.state().config().server(2).priority());
  }

  @Test
  void announcesAndRespectsPriority() throws Exception {
    NuRaftServer first = oldLeader(options());
    Single second = single(2, "--join");
    Single third = single(3, "--join");
    join(first, second);
    join(first, third);
    assertThat(first.setPriority(3, 50)).isZero();
    until(
        "all know",
        () -> second.status().members().stream().anyMatch(member -> member.priority() == 50));
    first.yieldAtOnce();
    until("the one of highest priority leads", third::leads);
    handOver(
        "leadership is handed over to who asks",
        first::requestLeadership,
        () -> first.state().leads());
  }
}
