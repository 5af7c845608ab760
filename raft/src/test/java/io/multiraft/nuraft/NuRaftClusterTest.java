package io.multiraft.nuraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The NuRaft server by itself: clusters of it do what the captured servers did. */
@Execution(ExecutionMode.CONCURRENT)
class NuRaftClusterTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final List<NuRaftServer> peers = new ArrayList<>();

  @AfterEach
  void stop() {
    peers.forEach(NuRaftServer::kill);
    peers.forEach(peer -> assertThat(peer.failures()).as("server %d", peer.id()).isEmpty());
  }

  private NuRaftServer start(int id, Options options) throws IOException {
    return start(id, 0, options, new Store());
  }

  private NuRaftServer start(int id, int port, Options options, Store store) throws IOException {
    options.seed(id).timers(1_500, 2_500, 50); // a machine that stands still costs no leader
    NuRaftServer peer = NuRaftServer.start(id, port, options, store, FrameObserver.NONE);
    peers.add(peer);
    return peer;
  }

  private static void until(String what, Supplier<Boolean> condition) {
    await(what).atMost(PATIENCE).until(condition::get);
  }

  private static byte[] payload(int number) {
    return ("entry " + number).getBytes(StandardCharsets.US_ASCII);
  }

  private static NuRaftServer.Result append(NuRaftServer peer, int number) throws Exception {
    return peer.append(payload(number)).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static int code(CompletableFuture<Integer> answer) throws Exception {
    return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static void join(NuRaftServer leader, NuRaftServer joiner) throws Exception {
    assertThat(code(leader.addServer(joiner.asServer()))).isZero();
    until(
        joiner.id() + " is in",
        () -> {
          ServerConfig server = joiner.state().config().server(joiner.id());
          return leader.state().config().server(joiner.id()) != null
              && server != null
              && !server.newJoiner();
        });
  }

  private List<NuRaftServer> three(Supplier<Options> options) throws Exception {
    NuRaftServer first = start(1, options.get());
    until("the first leads itself", () -> first.state().leads());
    NuRaftServer second = start(2, options.get().waitsForJoin());
    NuRaftServer third = start(3, options.get().waitsForJoin());
    join(first, second);
    join(first, third);
    return List.of(first, second, third);
  }

  private static void untilEqual(NuRaftServer... all) {
    until(
        "all have the same",
        () -> {
          NuRaftServer.View view = all[0].state();
          for (NuRaftServer peer : all) {
            NuRaftServer.View other = peer.state();
            if (other.commitIndex() != view.commitIndex()
                || other.lastIndex() != other.commitIndex()
                || other.count() != view.count()
                || other.hash() != view.hash()) {
              return false;
            }
          }
          return true;
        });
  }

  @ParameterizedTest
  @EnumSource
  void threeReplicate(Flags flags) throws Exception {
    List<NuRaftServer> three = three(flags::options);
    List<CompletableFuture<NuRaftServer.Result>> results = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      results.add(three.get(i % 3).append(payload(i), payload(-i)));
    }
    for (CompletableFuture<NuRaftServer.Result> result : results) {
      assertThat(result.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).isDone()).isTrue();
    }
    untilEqual(three.toArray(new NuRaftServer[0]));
    assertThat(three.get(2).state().count()).isEqualTo(600);
  }

  @Test
  void killedLeaderRefusesWrites() throws Exception {
    NuRaftServer only = start(1, new Options());
    until("leads", () -> only.state().leads());

    only.kill();

    assertThat(append(only, 1).code()).isEqualTo(NuRaftServer.NOT_LEADER);
  }

  @Test
  void anotherLeadsWhenTheLeaderIsKilledAndItComesBack() throws Exception {
    NuRaftServer first = start(1, new Options());
    until("leads", () -> first.state().leads());
    NuRaftServer second = start(2, new Options().waitsForJoin());
    Store kept = new Store();
    NuRaftServer third = start(3, 0, new Options().waitsForJoin(), kept);
    join(first, second);
    join(first, third);
    append(first, 1);
    first.yieldTo(3);
    until("the third leads", () -> third.state().leads());
    for (int i = 0; i < 20; i++) {
      assertThat(append(third, i).isDone()).isTrue();
    }
    third.kill();
    until("another leads", () -> first.state().leads() || second.state().leads());
    NuRaftServer leader = first.state().leads() ? first : second;
    assertThat(append(leader, 99).isDone()).isTrue();
    NuRaftServer again = start(3, third.port(), new Options(), kept);
    untilEqual(first, second, again);
    assertThat(again.state().count()).isEqualTo(22);
  }

  @Test
  void aServerJoinsByPacksOfTheLog() throws Exception {
    NuRaftServer first = start(1, new Options().packs(1, 20));
    until("leads", () -> first.state().leads());
    for (int i = 0; i < 60; i++) {
      append(first, i);
    }
    NuRaftServer second = start(2, new Options().waitsForJoin());
    join(first, second);
    untilEqual(first, second);
    assertThat(second.state().count()).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 99_999})
  void aServerJoinsBySnapshot(long stopGap) throws Exception {
    NuRaftServer first = start(1, new Options().snapshots(20, 3).packs(stopGap, 20));
    until("leads", () -> first.state().leads());
    for (int i = 0; i < 75; i++) {
      append(first, i);
    }
    assertThat(first.state().startIndex()).isGreaterThan(1);
    NuRaftServer second = start(2, new Options().waitsForJoin());
    join(first, second);
    untilEqual(first, second);
    assertThat(second.state().count()).isEqualTo(75);
    assertThat(second.state().startIndex()).isGreaterThan(1);
  }

  @Test
  void aServerIsRemovedAndStepsDown() throws Exception {
    List<NuRaftServer> three = three(Options::new);
    NuRaftServer first = three.get(0);
    NuRaftServer third = three.get(2);
    assertThat(code(three.get(1).removeServer(3))).isZero();
    until("it has stepped down", () -> third.state().steppedDown());
    assertThat(append(first, 1).isDone()).isTrue();
    untilEqual(first, three.get(1));
    assertThat(first.state().config().servers()).hasSize(2);
    assertThat(code(first.removeServer(77))).isEqualTo(Types.NOT_FOUND);
    assertThat(code(first.removeServer(1))).isEqualTo(Types.IS_LEADER);
    assertThat(code(first.addServer(first.asServer()))).isEqualTo(Types.ALREADY_EXISTS);
  }

  @Test
  void leadershipIsHandedOverAskedForAndLetGo() throws Exception {
    List<NuRaftServer> three = three(Options::new);
    append(three.get(0), 1);
    three.get(0).yieldTo(2);
    until("the second leads", () -> three.get(1).state().leads());
    assertThat(append(three.get(1), 2).isDone()).isTrue();
    until("the third follows it", () -> three.get(2).state().leader() == 2);
    three.get(2).requestLeadership();
    until("the third leads", () -> three.get(2).state().leads());
    assertThat(append(three.get(2), 3).isDone()).isTrue();
    long term = three.get(2).state().term();
    three.get(2).yieldAtOnce();
    until(
        "somebody leads a later term",
        () -> three.stream().anyMatch(one -> one.state().leads() && one.state().term() > term));
  }

  @Test
  void theHighestPriorityLeads() throws Exception {
    List<NuRaftServer> three = three(Options::new);
    NuRaftServer first = three.get(0);
    assertThat(first.setPriority(3, 50)).isZero();
    until(
        "all know",
        () -> three.stream().allMatch(one -> one.state().config().server(3).priority() == 50));
    first.yieldAtOnce();
    until("the third leads", () -> three.get(2).state().leads());
    append(three.get(2), 1);
    long last = three.get(2).state().lastIndex();
    until(
        "nobody will still take the new leader's configuration",
        () -> three.stream().allMatch(one -> one.state().commitIndex() >= last));
    three.get(2).tellPriority(1, 70);
    until("told", () -> three.get(1).state().config().server(1).priority() == 70);
  }

  @Test
  void aWriteWithoutQuorumTimesOutAndIsNotLost() throws Exception {
    NuRaftServer first = start(1, new Options().clientTimeoutMillis(200));
    until("leads", () -> first.state().leads());
    NuRaftServer second = start(2, new Options().waitsForJoin());
    join(first, second);
    second.kill();
    NuRaftServer.Result unknown = append(first, 1);
    assertThat(unknown.accepted()).isTrue();
    assertThat(unknown.code()).isEqualTo(Types.TIMEOUT);
  }
}
