package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.group.apply.ListLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Responses to clients and to members that forward commands (wire protocol, section 8.4). */
class ClientRequestsTest {
  private static final RequestFrame COMMAND =
      RequestFrame.legacy(
          MessageType.CLIENT_REQUEST,
          0,
          0,
          0,
          0,
          0,
          0,
          List.of(LogEntry.of(0, EntryType.APP_LOG, new byte[] {1})));

  private final RaftCore core =
      new RaftCore(
          RaftConfig.of(Duration.ofSeconds(1), Duration.ofMillis(100)),
          1,
          ClusterConfig.initial(List.of()),
          Optional.empty(),
          HardState.INITIAL,
          new ListLog(List::of),
          new Random(1),
          0);

  private final ClientRequests requests = new ClientRequests(1, core, null, null, null);

  private ResponseFrame answer(RequestFrame request, Reason reason) {
    return requests.outcome(request, 5, null, new RaftException(reason, ""));
  }

  @Test
  void reportsOverloadToMultiraftNode() {
    ResponseFrame toNode = answer(COMMAND.extended(7, 1), Reason.OVERLOADED);
    assertThat(toNode.resultCode()).isEqualTo(ResultCode.BUSY);
    assertThat(toNode.accepted()).isFalse();
    assertThat(answer(COMMAND.extended(7, 1), Reason.NOT_LEADER).resultCode())
        .isEqualTo(ResultCode.NOT_LEADER);
  }

  @Test
  void tellsFullDiskFromOverload() {
    assertThat(answer(COMMAND.extended(7, 1), Reason.NO_SPACE).isNoSpace()).isTrue();
    assertThat(answer(COMMAND.extended(7, 1), Reason.OVERLOADED).isNoSpace()).isFalse();
    assertThat(answer(COMMAND, Reason.NO_SPACE).context()).as("for a NuRaft peer").isEmpty();
  }

  @Test
  void reportsOverloadAsNotLeaderToNuRaftPeer() {
    ResponseFrame toOldPeer = answer(COMMAND, Reason.OVERLOADED);
    assertThat(toOldPeer.resultCode()).isEqualTo(ResultCode.NOT_LEADER);
    assertThat(toOldPeer.accepted()).isFalse();
    assertThat(toOldPeer.nextIndex()).isZero();
    assertThat(toOldPeer.destinationId()).as("no leader is known").isEqualTo(-1);
  }

  /** The new leader may have committed the first command, and a retry would apply it twice. */
  @Test
  void outcomeOfSeveralCommandsIsUnknownIfTheLastWasOverwritten() {
    LogEntry command = COMMAND.entries().get(0);
    RequestFrame two =
        RequestFrame.legacy(
            MessageType.CLIENT_REQUEST, 0, 0, 0, 0, 0, 0, List.of(command, command));
    RaftException notLeader = new RaftException(Reason.NOT_LEADER, "");

    assertThat(requests.outcome(two, 5, null, notLeader).resultCode())
        .isEqualTo(ResultCode.TIMEOUT);
    assertThat(requests.outcome(two, 0, null, notLeader).resultCode())
        .as("none was appended")
        .isEqualTo(ResultCode.NOT_LEADER);
  }

  @Test
  void reportsUnknownOutcomeAsTimeout() {
    ResponseFrame late = answer(COMMAND, Reason.UNKNOWN_OUTCOME);
    assertThat(late.resultCode()).isEqualTo(ResultCode.TIMEOUT);
    assertThat(late.accepted()).isTrue();
    assertThat(late.nextIndex()).as("behind the request's last entry").isEqualTo(6);
  }
}
