package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedProposalTest {
  private final PendingSize pending = new PendingSize();
  private final List<Reason> failures = new ArrayList<>();

  /** The clock may have any value, and overflow. */
  @ParameterizedTest
  @ValueSource(longs = {-5, 0, 5, Long.MIN_VALUE, Long.MAX_VALUE})
  void unsentCommandIsRefusedAtItsDeadline(long deadlineNanos) {
    ForwardedProposal forwarded = forwardUntil(deadlineNanos);

    assertThat(forwarded.expireUnsent(deadlineNanos - 1)).isFalse();
    assertThat(failures).isEmpty();
    assertThat(pending.commands()).isEqualTo(1);

    assertThat(forwarded.expireUnsent(deadlineNanos)).isTrue();
    assertThat(failures).as("safe to retry").containsExactly(Reason.OVERLOADED);
    assertThat(pending.commands()).isZero();
    assertThat(pending.bytes()).isZero();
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
            (index, result, failure) -> failures.add(failure.reason()));
    return new ForwardedProposal(null, null, proposal, false);
  }
}
