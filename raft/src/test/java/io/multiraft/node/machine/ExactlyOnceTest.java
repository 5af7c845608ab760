package io.multiraft.node.machine;

import static io.multiraft.Codec.INT;
import static io.multiraft.Codec.NOTHING;
import static io.multiraft.Codec.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.RaftGroup;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.client.typed.Request;
import io.multiraft.node.client.typed.TypedGroup;
import io.multiraft.node.group.StateMachineFactory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes through sessions, over a group that loses writes, answers and members. */
class ExactlyOnceTest {
  private static final int WRITES = 2_000;
  private static final int CLIENTS = 5;

  /** Counts how often each write was applied. */
  private static final Command<Integer, Integer> APPLY = Command.of(1, INT, INT);

  private static final Query<Void, Map<Integer, Integer>> ALL = Query.of(1, NOTHING, map(INT, INT));

  private static final StateMachineFactory MACHINES =
      StateMachineBuilder.of(HashMap<Integer, Integer>::new)
          .on(APPLY, (counts, write) -> counts.merge(write, 1, Integer::sum))
          .on(ALL, (counts, nothing) -> counts)
          .snapshot(map(INT, INT), Map::copyOf, Map::putAll)
          .build();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void writesAreAppliedOnceOrReported(long seed) throws Exception {
    SimulatedGroup group = new SimulatedGroup(seed, 0.2);
    for (int serverId = 1; serverId <= 3; serverId++) {
      group.add(serverId, MACHINES);
    }
    List<RaftGroup> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      SimulatedGroup.Member member = group.members.get(i % 3 + 1);
      clients.add(
          new TypedGroup(new MemberChannel(1, () -> member, () -> false), group.time)
              .exactlyOnce(Duration.ofSeconds(group.random.nextInt(1, 20))));
    }
    List<CompletableFuture<Integer>> writes = new ArrayList<>();
    while (writes.size() < WRITES) {
      int write = writes.size();
      writes.add(clients.get(group.random.nextInt(CLIENTS)).write(APPLY, write));
      for (int steps = group.random.nextInt(40); steps > 0; steps--) {
        group.time.step();
      }
      disturb(group);
    }
    while (group.time.step()) {}
    group.checkThatMembersAgree();

    CompletableFuture<Map<Integer, Integer>> all = clients.get(0).read(ALL);
    while (group.time.step()) {}
    Map<Integer, Integer> applied = all.join();
    Map<Kind, Integer> failures = new EnumMap<>(Kind.class);
    for (int write = 0; write < WRITES; write++) {
      int times = applied.getOrDefault(write, 0);
      CompletableFuture<Integer> result = writes.get(write);
      assertThat(result).isDone();
      if (!result.isCompletedExceptionally()) {
        assertThat(result.join()).isEqualTo(1);
        assertThat(times).as("write %d", write).isEqualTo(1);
      } else {
        Kind kind = ((RaftClientException) result.handle((ok, why) -> why).join()).kind();
        failures.merge(kind, 1, Integer::sum);
        assertThat(times)
            .as("write %d, %s", write, kind)
            .isLessThanOrEqualTo(kind == Kind.UNKNOWN_OUTCOME ? 1 : 0);
      }
    }
    assertThat(failures.getOrDefault(Kind.PERMANENT, 0)).isZero();
  }

  /** Restarts members, some from a snapshot, and lets other clients push sessions out. */
  private static void disturb(SimulatedGroup group) {
    SimulatedGroup.Member member = group.members.get(group.random.nextInt(1, 4));
    if (group.chance(0.05)) {
      member.takeSnapshot();
    }
    if (group.chance(0.02)) {
      member.restart(MACHINES);
    }
    if (group.chance(0.002)) {
      pushOutSessions(group);
    }
  }

  private static void pushOutSessions(SimulatedGroup group) {
    for (int i = 0; i < Sessions.MAX_SESSIONS; i++) {
      group.commit(new byte[] {Request.OPEN_SESSION});
    }
  }

  /** Both get the same session id, one of them from the group that was there before. */
  @Test
  void clientsDoNotGetEachOthersResultsFromAGroupThatWasCreatedAgain() throws Exception {
    SimulatedGroup before = new SimulatedGroup(1, 0);
    SimulatedGroup after = new SimulatedGroup(1, 0);
    before.add(1, MACHINES);
    after.add(1, MACHINES);
    AtomicReference<RaftServer> member = new AtomicReference<>(before.members.get(1));
    RaftGroup connection =
        new TypedGroup(new MemberChannel(1, member::get, () -> false), after.time);
    RaftGroup old = connection.exactlyOnce(ChronoUnit.FOREVER.getDuration());
    RaftGroup recent = connection.exactlyOnce(ChronoUnit.FOREVER.getDuration());
    old.write(APPLY, 1);
    while (before.time.step() || after.time.step()) {}
    member.set(after.members.get(1));
    recent.write(APPLY, 2);
    recent.write(APPLY, 3);
    while (after.time.step()) {}

    CompletableFuture<Integer> write = old.write(APPLY, 4);
    while (after.time.step()) {}

    assertThat(write).isCompletedWithValue(1);
    CompletableFuture<Map<Integer, Integer>> all = recent.read(ALL);
    while (after.time.step()) {}
    assertThat(all).isCompletedWithValue(Map.of(2, 1, 3, 1, 4, 1));
  }

  @Test
  void lastAttemptBeginsWhenPatienceEnds() {
    VirtualTime time = new VirtualTime();
    Supplier<RaftServer> member =
        () -> {
          throw new RaftException(RaftException.Reason.NO_LEADER, "no leader");
        };
    Duration patience = Duration.ofSeconds(2);

    CompletableFuture<Integer> write =
        new TypedGroup(new MemberChannel(1, member, () -> false), time)
            .exactlyOnce(patience)
            .write(APPLY, 1);
    while (time.step()) {}

    assertThat(write).isCompletedExceptionally();
    assertThat(Duration.ofNanos(time.nanoTime())).isEqualTo(patience);
  }

  @Test
  void unknownOutcomeNamesTheAttemptThatCausedIt() {
    SimulatedGroup group = new SimulatedGroup(1, 0);
    group.add(1, MACHINES);
    AtomicReference<RaftException> failure = new AtomicReference<>();
    Supplier<RaftServer> member =
        () -> {
          if (failure.get() != null) {
            throw failure.getAndSet(null);
          }
          return group.members.get(1);
        };
    RaftGroup client =
        new TypedGroup(new MemberChannel(1, member, () -> false), group.time)
            .exactlyOnce(Duration.ofMinutes(1));
    client.write(APPLY, 1);
    while (group.time.step()) {}

    failure.set(new RaftException(RaftException.Reason.UNKNOWN_OUTCOME, "result too large"));
    CompletableFuture<Integer> write = client.write(APPLY, 2);
    pushOutSessions(group);
    while (group.time.step()) {}

    assertThatThrownBy(() -> write.getNow(null))
        .cause()
        .hasMessage("the group has forgotten the session; earlier attempt: result too large");
  }

  @Test
  void isNotReadyWhileAWriteIsRepeated() throws Exception {
    SimulatedGroup group = new SimulatedGroup(1, 0);
    group.add(1, MACHINES);
    AtomicBoolean refuses = new AtomicBoolean(true);
    Supplier<RaftServer> member =
        () -> {
          if (refuses.get()) {
            throw new RaftException(RaftException.Reason.OVERLOADED, "asked to refuse");
          }
          return group.members.get(1);
        };
    RaftGroup client =
        new TypedGroup(new MemberChannel(1, member, () -> false), group.time)
            .exactlyOnce(Duration.ofMinutes(1));

    CompletableFuture<Integer> write = client.write(APPLY, 1);
    CompletableFuture<Void> ready = client.ready();

    assertThat(ready).isNotDone();
    refuses.set(false);
    for (int step = 0; step < 10_000; step++) {
      group.time.step();
    }
    assertThat(write).isCompleted();
    assertThat(ready).isCompleted();
  }
}
