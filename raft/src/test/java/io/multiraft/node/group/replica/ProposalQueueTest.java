package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftCore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Callers must get the true outcome of a write whatever happens to leadership. */
class ProposalQueueTest {
  private static final byte[] RESULT = {1};
  private final RefusedProposals refused = new RefusedProposals();
  private final ProposalQueue queue = new ProposalQueue(refused);

  private final PendingSize pending = new PendingSize();
  private final Map<PendingProposal, CompletableFuture<byte[]>> results = new HashMap<>();

  private PendingProposal proposal(long deadlineNanos) {
    return proposal(deadlineNanos, true);
  }

  private PendingProposal proposal(long deadlineNanos, boolean forwardable) {
    LogEntry entry = LogEntry.of(0, EntryType.APP_LOG, new byte[1]);
    pending.add(1, PendingProposal.bytes(entry));
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    PendingProposal proposal =
        new PendingProposal(
            entry,
            deadlineNanos,
            forwardable,
            WriteTrace.NONE,
            pending,
            PendingProposal.Outcome.completing(result));
    results.put(proposal, result);
    return proposal;
  }

  private Reason reason(PendingProposal proposal) {
    assertThat(results.get(proposal)).isCompletedExceptionally();
    return ((RaftException) results.get(proposal).handle((result, failure) -> failure).join())
        .reason();
  }

  @Test
  void completesWithResultOfSameTerm() {
    PendingProposal a = proposal(100);
    PendingProposal b = proposal(100);
    queue.appended(List.of(a, b), 5, 2);
    queue.applied(5, 2, RESULT);
    assertThat(results.get(a)).isCompletedWithValue(RESULT);
    assertThat(results.get(b)).isNotDone();
    queue.applied(6, 2, RESULT);
    assertThat(results.get(b)).isCompletedWithValue(RESULT);
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void forwardedCommandThatReturnsTooLateIsNotProposedAgain() {
    PendingProposal late = proposal(100);
    queue.forwarded(late);

    queue.neverCommitted(late, 101);

    assertThat(reason(late)).isEqualTo(Reason.NO_LEADER);
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void freesRoomBeforeTheCallerLearnsTheResult() {
    PendingProposal a = proposal(100);
    CompletableFuture<Long> queued = results.get(a).thenApply(result -> pending.bytes());
    queue.appended(List.of(a), 5, 2);

    queue.applied(5, 2, RESULT);

    assertThat(queued).isCompletedWithValue(0L);
  }

  /** The event loop of a client's connection may have ended. */
  @Test
  void endsOtherProposalsIfOneCannotBeAnswered() {
    PendingProposal.Outcome gone =
        (index, result, failure) -> {
          throw new RejectedExecutionException("asked to throw");
        };
    PendingProposal other = proposal(100);
    queue.enqueue(new PendingProposal(other.entry(), 100, false, WriteTrace.NONE, pending, gone));
    queue.enqueue(other);

    queue.stop("test");

    assertThat(results.get(other)).isCompletedExceptionally();
  }

  /** It would be written to the data of the group's next owner. */
  @Test
  void commandThatWasForwardedBeforeAStopIsNotProposedAgain() {
    PendingProposal before = proposal(100);
    PendingProposal after = proposal(100);
    queue.forwarded(before);
    queue.stop("another owner");
    queue.forwarded(after);

    queue.neverCommitted(before, 0);
    queue.neverCommitted(after, 0);

    assertThat(reason(before)).isEqualTo(Reason.STOPPED);
    assertThat(queue.retryWaiting()).isTrue();
    assertThat(queue.take(Long.MAX_VALUE)).containsExactly(after);
  }

  @Test
  void proposesOwnCommandsAgainWhenOverwritten() {
    PendingProposal a = proposal(100);
    PendingProposal b = proposal(100);
    queue.appended(List.of(a, b), 5, 2);
    queue.applied(6, 3, RESULT);
    assertThat(results.values()).noneMatch(CompletableFuture::isDone);
    assertThat(queue.retryWaiting()).isTrue();
    assertThat(queue.take(Long.MAX_VALUE)).containsExactly(a, b);
  }

  @Test
  void forwardedCommandFailsAsNotWrittenWhenOverwrittenByOtherTerm() {
    PendingProposal a = proposal(100, false);
    queue.appended(List.of(a), 5, 2);
    queue.applied(5, 3, RESULT);
    assertThat(reason(a)).isEqualTo(Reason.NOT_LEADER);
  }

  @Test
  void forwardedCommandFailsAsNotWrittenWhenOverwrittenByConfiguration() {
    PendingProposal a = proposal(100, false);
    queue.appended(List.of(a), 5, 2);
    queue.appliedUpTo(5);
    assertThat(reason(a)).isEqualTo(Reason.NOT_LEADER);
  }

  @Test
  void outcomeOfTruncatedEntryIsUnknown() {
    PendingProposal old = proposal(100);
    PendingProposal next = proposal(100);
    queue.appended(List.of(old), 5, 2);
    queue.appended(List.of(next), 5, 4);
    assertThat(reason(old)).isEqualTo(Reason.UNKNOWN_OUTCOME);
    queue.applied(5, 4, RESULT);
    assertThat(results.get(next)).isCompletedWithValue(RESULT);
  }

  @Test
  void outcomeAfterTimeoutIsUnknownOnlyIfAppended() {
    PendingProposal inLog = proposal(100);
    PendingProposal outside = proposal(100);
    queue.appended(List.of(inLog), 5, 2);
    queue.waitForLeader(outside);
    assertThat(queue.expire(100)).isTrue();
    assertThat(queue.expire(101)).isFalse();
    assertThat(reason(inLog)).isEqualTo(Reason.UNKNOWN_OUTCOME);
    assertThat(reason(outside)).isEqualTo(Reason.NO_LEADER);
    assertThat(refused.of(RefusedProposals.Cause.NO_LEADER)).isEqualTo(1);
  }

  /** A proposal that a leader refused is queued after later ones. */
  @Test
  void expiresProposalsInAnyOrder() {
    PendingProposal late = proposal(200);
    PendingProposal early = proposal(100);
    queue.waitForLeader(late);
    queue.waitForLeader(early);
    assertThat(queue.expire(101)).isTrue();
    assertThat(results.get(early)).isCompletedExceptionally();
    assertThat(reason(early)).isEqualTo(Reason.NO_LEADER);
    assertThat(results.get(late)).isNotDone();
  }

  @Test
  void outcomeAfterStopIsUnknownOnlyIfAppended() {
    PendingProposal inLog = proposal(100);
    PendingProposal outside = proposal(100);
    queue.appended(List.of(inLog), 5, 2);
    queue.enqueue(outside);
    queue.stop("test");
    assertThat(reason(inLog)).isEqualTo(Reason.UNKNOWN_OUTCOME);
    assertThat(reason(outside)).isEqualTo(Reason.STOPPED);
  }

  @Test
  void takesTheCommandsOfOneRequestTogether() {
    PendingProposal last = proposal(100);
    PendingProposal first =
        new PendingProposal(
            last.entry(), 100, false, WriteTrace.NONE, pending, PendingProposal.UNANSWERED);
    List.of(first, last, proposal(100)).forEach(queue::enqueue);

    assertThat(queue.take(-5)).isEmpty();
    assertThat(queue.take(1)).containsExactly(first, last);
  }

  @Test
  void commandsThatWaitedForALeaderPrecedeNewerOnes() {
    List<PendingProposal> written = List.of(proposal(100), proposal(100), proposal(100));
    written.subList(0, 2).forEach(queue::waitForLeader);
    queue.enqueue(written.get(2));

    queue.retryWaiting();

    assertThat(queue.take(3)).isEqualTo(written);
  }

  @Test
  void countsTheCommandsThatBeginWithinSomeBytes() {
    List.of(proposal(100), proposal(100), proposal(100)).forEach(queue::enqueue);
    long each = RaftCore.proposalBytes(proposal(100).entry());

    assertThat(LongStream.of(-1, 0, 1, each, each + 1, 10 * each).mapToInt(queue::countWithin))
        .containsExactly(0, 0, 1, 1, 2, 3);
  }

  @Test
  void refusesUnproposedCommandsThatTimeOutSoon() {
    PendingProposal late = proposal(100);
    PendingProposal inTime = proposal(200);
    List.of(late, inTime).forEach(queue::enqueue);

    queue.refuseUnproposed(150, RefusedProposals.Cause.STATE_MACHINE_SLOW, "too slow");

    assertThat(reason(late)).isEqualTo(Reason.OVERLOADED);
    assertThat(refused.of(RefusedProposals.Cause.STATE_MACHINE_SLOW)).isOne();
    assertThat(pending.commands()).isOne();
    assertThat(queue.take(2)).containsExactly(inTime);
  }

  @Test
  void urgentCommandsKeepTheirOrderAndAreNotRefused() {
    List<PendingProposal> urgent = List.of(proposal(100), proposal(100));
    urgent.forEach(proposal -> proposal.isUrgent = true);
    urgent.forEach(queue::enqueue);
    queue.waitForLeader(proposal(100));

    queue.retryWaiting();
    queue.refuseUnproposed(150, RefusedProposals.Cause.STATE_MACHINE_SLOW, "too slow");

    assertThat(queue.take(-1)).isEqualTo(urgent);
    assertThat(queue.isEmpty()).isTrue();
  }
}
