package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedProposalTest {
  private final PendingSize pending = new PendingSize();
  private final List<RaftException> failures = new ArrayList<>();

  /** The clock may have any value, and overflow. */
  @ParameterizedTest
  @ValueSource(longs = {-5, 0, 5, Long.MIN_VALUE, Long.MAX_VALUE})
  void unsentCommandIsRefusedAtItsDeadline(long deadlineNanos) {
    ForwardedProposal forwarded = forwardUntil(deadlineNanos);

    assertThat(forwarded.expireUnsent(deadlineNanos - 1)).isFalse();
    assertThat(failures).isEmpty();
    assertThat(pending.commands()).isEqualTo(1);

    assertThat(forwarded.expireUnsent(deadlineNanos)).isTrue();
    assertThat(reasons()).as("safe to retry").containsExactly(Reason.OVERLOADED);
    assertThat(pending.commands()).isZero();
    assertThat(pending.bytes()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outcomeAtTheTimeoutIsUnknownOnlyIfTheCommandWasSent(boolean sent) {
    ForwardedProposal forwarded = forwardUntil(5);
    if (sent) {
      forwarded.expireUnsent(0);
    }

    forwarded.timeOut();

    assertThat(forwarded.expireUnsent(0)).as("is not sent afterwards").isTrue();
    assertThat(reasons()).containsExactly(sent ? Reason.UNKNOWN_OUTCOME : Reason.OVERLOADED);
  }

  /** In a group with NuRaft servers, the configuration does not tell which members are nodes. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void emptyResultIsUnknownOnlyFromANuRaftLeader(boolean isNode) {
    RequestFrame plain =
        RequestFrame.legacy(MessageType.CLIENT_REQUEST, 0, 0, 0, 0, 0, 0, List.of());
    forwardUntil(0)
        .onResponse(
            ResponseFrame.to(isNode ? plain.extended(0, 1) : plain, 2, 1, 5, true)
                .withResultCode(ResultCode.OK));
    assertThat(reasons()).isEqualTo(isNode ? List.of() : List.of(Reason.UNKNOWN_OUTCOME));
    assertThat(pending.commands()).isZero();
  }

  @Test
  void reportsWhyTheLeaderWithheldTheResult() {
    RequestFrame request = RequestFrame.ofClient(MessageType.CLIENT_REQUEST, 1, 1, List.of());
    forwardUntil(0)
        .onResponse(
            ResponseFrame.to(request, 2, 1, 5, true).rejected(ResultCode.CANCELLED, "too large"));
    assertThat(reasons()).containsExactly(Reason.UNKNOWN_OUTCOME);
    assertThat(failures.get(0)).hasMessage("the leader withheld the result: too large");
  }

  private List<Reason> reasons() {
    return failures.stream().map(RaftException::reason).toList();
  }

  private ForwardedProposal forwardUntil(long deadlineNanos) {
    LogEntry command = LogEntry.of(0, EntryType.APP_LOG, new byte[1]);
    pending.add(1, PendingProposal.bytes(command));
    PendingProposal proposal =
        new PendingProposal(
            command,
            deadlineNanos,
            true,
            WriteTrace.NONE,
            pending,
            (index, result, failure) -> Optional.ofNullable(failure).ifPresent(failures::add));
    return new ForwardedProposal(null, null, proposal, true, PendingProposal.ANY_TERM);
  }
}
