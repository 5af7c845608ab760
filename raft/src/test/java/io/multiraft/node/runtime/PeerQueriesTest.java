package io.multiraft.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.RaftMember;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerQueriesTest {
  private static final String A = "a:1";
  private static final String B = "b:1";
  private static final long TIMEOUT_MILLIS = 1_000;

  private final Set<String> up = new HashSet<>();
  private final List<String> asked = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private long nowNanos;
  private final PeerQueries queries = new PeerQueries(this::askOnce, timers::add, () -> nowNanos);

  /** The node's id in the report is the group that was asked for, plus one. */
  private CompletableFuture<GroupReport> askOnce(String endpoint, int groupId) {
    asked.add(endpoint);
    NodeRef node = new NodeRef(groupId + 1, UUID.randomUUID());
    return up.contains(endpoint)
        ? CompletableFuture.completedFuture(
            new GroupReport(node, ResultCode.UNKNOWN_GROUP, false, Optional.empty()))
        : CompletableFuture.failedFuture(new IOException(endpoint + " is down"));
  }

  private void runTimers() {
    asked.clear();
    List<Runnable> due = List.copyOf(timers);
    timers.clear();
    due.forEach(Runnable::run);
  }

  private List<CompletableFuture<GroupReport>> askForGroups(String endpoint, int count) {
    return IntStream.range(0, count)
        .mapToObj(group -> queries.ask(endpoint, group, TIMEOUT_MILLIS))
        .toList();
  }

  @Test
  void probesEachNodeOnceForAllGroups() {
    askForGroups(A, 1_000);
    askForGroups(B, 1_000);

    for (int round = 0; round < 3; round++) {
      runTimers();
      assertThat(asked).containsExactlyInAnyOrder(A, B);
    }
  }

  @Test
  void asksForEachGroupOnceItsNodeAnswers() {
    List<CompletableFuture<GroupReport>> ofA = askForGroups(A, 3);
    List<CompletableFuture<GroupReport>> ofB = askForGroups(B, 3);
    runTimers();

    up.add(A);
    runTimers();

    assertThat(ofA).extracting(one -> one.getNow(null).node().nodeId()).containsExactly(1, 2, 3);
    assertThat(ofB).noneMatch(CompletableFuture::isDone);
    runTimers();
    assertThat(asked).containsExactly(B);
  }

  @Test
  void namesOnlyTheNodesThatAreStillAwaited() {
    CompletableFuture<GroupReport> ofB = queries.ask(B, 1, TIMEOUT_MILLIS);
    askForGroups(A, 2);
    assertThat(queries.unanswered()).containsExactly(A, B);

    up.add(A);
    runTimers();
    assertThat(queries.unanswered()).containsExactly(B);

    ofB.cancel(false);
    assertThat(queries.unanswered()).isEmpty();
  }

  @Test
  void failsEachQueryAfterItsOwnTimeout() {
    CompletableFuture<GroupReport> early = queries.ask(A, 1, TIMEOUT_MILLIS);
    CompletableFuture<GroupReport> patient = queries.ask(A, 2, Long.MAX_VALUE);

    nowNanos += TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    runTimers();

    assertThatThrownBy(() -> early.getNow(null)).hasRootCauseMessage("a:1 is down");
    assertThat(patient).isNotDone();
  }

  @Test
  void stopsProbingWhenTheDiscoveryIsCancelled() {
    RaftMember self = RaftMember.of(1, A).on(new NodeRef(1, UUID.randomUUID()));
    List<RaftMember> members = List.of(self, RaftMember.of(2, B));
    CompletableFuture<?> found =
        new MemberDiscovery(7, self, members).members(queries, TIMEOUT_MILLIS);
    runTimers();
    assertThat(timers).hasSize(1);

    found.cancel(false);
    runTimers();

    assertThat(timers).isEmpty();
  }
}
