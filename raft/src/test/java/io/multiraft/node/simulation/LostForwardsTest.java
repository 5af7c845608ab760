package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 2 forwards a write to node 1 and gets no answer. {@link Invariants} find duplicates. */
@ExtendWith(SilentLog.class)
class LostForwardsTest {
  private static final long VALUE = 1 << 30;
  private static final int TIMEOUT_TENTHS = 200;

  private final ThreeNodes nodes =
      new ThreeNodes(
          false, Long.MAX_VALUE, TIMEOUT_TENTHS * SimulatedNode.ELECTION_TIMEOUT_MILLIS / 10);
  private final RaftServer follower = nodes.member(2);

  LostForwardsTest() throws IOException {}

  @BeforeEach
  void leadOnFirstNode() {
    nodes.leadGroupsOnFirstNode(1);
  }

  /** Either follower may become the leader. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void goesToTheNextLeaderAfterALossOfPower(int node) {
    nodes.nodes.remove(1).losePower();
    CompletableFuture<byte[]> write = write(nodes.member(node));

    nodes.idle(40); // the connection has not timed out

    assertThat(write).isCompleted();
    assertThat(nodes.invariants.wasApplied(1, VALUE)).isTrue();
  }

  @Test
  void goesToTheNextLeaderAsSoonAsThatHasCommitted() {
    List<RequestFrame> requests = new ArrayList<>();
    forwardAndLose(requests);
    nodes.dropped =
        frame -> frame.type() == MessageType.CLIENT_REQUEST && requests.add((RequestFrame) frame);
    RaftCore core = ReplicaInspector.core(follower);
    long commitIndex = core.commitIndex();
    nodes.leader().transferLeadership(OptionalInt.of(3));
    long end = nodes.world.nowNanos() + ThreeNodes.ELECTION_NANOS;
    while (core.commitIndex() == commitIndex && nodes.world.step(end)) {
      continue;
    }

    end = nodes.world.nowNanos() + World.MILLI; // much less than between periodic checks
    while (nodes.world.step(end)) {
      continue;
    }

    assertThat(requests).extracting(RequestFrame::term).endsWith(core.term());
  }

  @Test
  void goesToTheNextLeaderAfterItsConnectionHasClosed() {
    CompletableFuture<byte[]> write = forwardAndLose(new ArrayList<>());
    nodes.nodes.remove(1).kill();

    nodes.idle(40);

    assertThat(write).isCompleted();
  }

  @Test
  void goesToTheNextLeaderAlsoFromAFollowerThatLackedEntries() {
    nodes.dropped = frame -> frame instanceof RequestFrame request && request.destinationId() == 2;
    nodes.write(nodes.member(1));
    nodes.idle(3);
    assertThat(ReplicaInspector.log(nodes.member(3)).lastIndex())
        .isGreaterThan(ReplicaInspector.log(follower).lastIndex());
    nodes.nodes.remove(1).losePower();
    nodes.dropped = frame -> false;
    CompletableFuture<byte[]> write = write(follower);

    nodes.idle(60);

    assertThat(write).isCompleted();
  }

  @Test
  void isNotRepeatedIfTheLeaderMayHaveCommittedIt() {
    nodes.dropped =
        frame ->
            frame instanceof ResponseFrame response
                && response.type() == MessageType.APPEND_ENTRIES_RESPONSE
                && response.sourceId() == 1;
    CompletableFuture<byte[]> write = write(follower);
    nodes.idle(5);
    assertThat(nodes.invariants.wasApplied(1, VALUE)).isTrue();
    assertThat(write).isNotDone();
    nodes.nodes.remove(1).kill();

    nodes.idle(40);

    assertThat(failure(write)).isEqualTo(Reason.UNKNOWN_OUTCOME);
  }

  @Test
  void lateRequestIsRefusedByItsLeaderInALaterTerm() {
    List<RequestFrame> late = new ArrayList<>();
    CompletableFuture<byte[]> write = forwardAndLose(late);
    for (int successor : List.of(3, 1)) {
      nodes.leader().transferLeadership(OptionalInt.of(successor));
      nodes.idle(10);
    }
    assertThat(write).isCompleted();
    assertThat(nodes.leader()).isSameAs(nodes.member(1));

    CompletableFuture<ResponseFrame> response =
        ReplicaInspector.request(
            nodes.member(1),
            late.get(0),
            new RaftCaller(Optional.of(nodes.nodes.get(2).ref()), "node 2"));
    nodes.idle(10);

    assertThat(response.getNow(null).resultCode()).isEqualTo(ResultCode.NOT_LEADER);
  }

  @Test
  void termOfAClientIsIgnored() {
    List<RequestFrame> late = new ArrayList<>();
    forwardAndLose(late);
    nodes.nodes.remove(2).kill();
    nodes.leader().transferLeadership(OptionalInt.of(3));
    nodes.idle(10);

    CompletableFuture<ResponseFrame> response =
        ReplicaInspector.request(
            nodes.member(3), late.get(0), new RaftCaller(Optional.empty(), "client"));
    nodes.idle(10);

    assertThat(response.getNow(null).resultCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void failsSoonIfOnlyTheConnectionWasLost() {
    CompletableFuture<byte[]> write = forwardAndLose(new ArrayList<>());
    nodes.network.breakAll(2, 1);

    nodes.idle(20);

    assertThat(failure(write)).isEqualTo(Reason.UNKNOWN_OUTCOME);
  }

  @Test
  void failsAtItsDeadlineWithoutAMajority() {
    CompletableFuture<byte[]> write = forwardAndLoseMajority();

    nodes.idle(TIMEOUT_TENTHS);

    assertThat(failure(write)).isEqualTo(Reason.UNKNOWN_OUTCOME);
  }

  @Test
  void failsWhenItsMemberStops() {
    CompletableFuture<byte[]> write = forwardAndLoseMajority();

    removeFollower();

    assertThat(failure(write)).isEqualTo(Reason.UNKNOWN_OUTCOME);
  }

  @Test
  void failsWhenItsConnectionClosesAfterItsMemberHasStopped() {
    CompletableFuture<byte[]> write = forwardAndLose(new ArrayList<>());
    removeFollower();
    assertThat(write).isNotDone();

    nodes.network.breakAll(2, 1);
    nodes.idle(5);

    assertThat(failure(write)).isEqualTo(Reason.UNKNOWN_OUTCOME);
  }

  private void removeFollower() {
    nodes.nodes.get(2).groups().remove(1, follower.status().uid(), OptionalInt.empty());
    nodes.idle(5);
  }

  private CompletableFuture<byte[]> forwardAndLoseMajority() {
    CompletableFuture<byte[]> write = forwardAndLose(new ArrayList<>());
    nodes.nodes.remove(1).kill();
    nodes.nodes.remove(3).kill();
    nodes.idle(20);
    assertThat(write).isNotDone();
    return write;
  }

  private CompletableFuture<byte[]> forwardAndLose(List<RequestFrame> lost) {
    nodes.dropped =
        frame -> frame.type() == MessageType.CLIENT_REQUEST && lost.add((RequestFrame) frame);
    CompletableFuture<byte[]> write = write(follower);
    nodes.idle(1);
    nodes.dropped = frame -> false;
    assertThat(lost).hasSize(1);
    return write;
  }

  private static CompletableFuture<byte[]> write(RaftServer member) {
    return member.append(new Command(0, VALUE).encode());
  }

  private static Reason failure(CompletableFuture<byte[]> write) {
    assertThat(write).isCompletedExceptionally();
    Throwable failure = write.handle((result, thrown) -> thrown).join();
    return ((RaftException) (failure instanceof RaftException ? failure : failure.getCause()))
        .reason();
  }
}
