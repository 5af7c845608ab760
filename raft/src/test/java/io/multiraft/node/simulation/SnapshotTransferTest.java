package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.SnapshotSyncRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Node 3 returns and needs a snapshot of each group. Nodes have two permits each way. */
@ExtendWith(SilentLog.class)
class SnapshotTransferTest {
  private static final int PIECE_BYTES = 128 << 10;
  private static final int PERMITS = 2;

  private final ThreeNodes nodes = new ThreeNodes(false, Long.MAX_VALUE);
  private final List<RequestFrame> requests = new ArrayList<>();
  private final List<ResponseFrame> responses = new ArrayList<>();
  private Predicate<RequestFrame> lost = request -> false;
  private int groups;

  SnapshotTransferTest() throws IOException {}

  /** Node 1 leads all groups. */
  private void lag(int groupCount, int pieces) {
    groups = groupCount;
    nodes.leadGroupsOnFirstNode(groups);
    nodes.nodes.get(3).kill();
    for (int id = 1; id <= groups; id++) {
      for (int node = 1; node <= 2; node++) {
        ((Registers) member(node, id).stateMachine()).padSnapshots((pieces - 1) * PIECE_BYTES);
      }
      writeSnapshotDistance(id);
    }
    nodes.idle(100);
    nodes.dropped = this::isLost;
  }

  private void writeSnapshotDistance(int group) {
    for (int i = 0; i < 31; i++) {
      nodes.write(member(1, group));
    }
  }

  private boolean isLost(Frame frame) {
    if (frame.type() == MessageType.INSTALL_SNAPSHOT_RESPONSE) {
      responses.add((ResponseFrame) frame);
    } else if (frame.type() == MessageType.INSTALL_SNAPSHOT_REQUEST) {
      requests.add((RequestFrame) frame);
      return lost.test((RequestFrame) frame);
    }
    return false;
  }

  private void restart(int electionTimeouts) throws IOException {
    nodes.nodes.get(3).start();
    nodes.idle(10 * electionTimeouts);
  }

  private RaftServer member(int node, int group) {
    return nodes.nodes.get(node).groups().byId(group).orElseThrow();
  }

  private long caughtUp() {
    return IntStream.rangeClosed(1, groups)
        .filter(id -> member(3, id).status().appliedIndex() == member(1, id).status().commitIndex())
        .count();
  }

  private static long piece(RequestFrame request) {
    return SnapshotSyncRequest.fromBytes(request.entries().get(0).payload()).offset() / PIECE_BYTES;
  }

  @Test
  void eachFreePermitStartsTheNextTransfer() throws IOException {
    lag(60, 2);
    restart(5);
    assertThat(caughtUp()).isEqualTo(60);
    assertThat(requests).as("an offer and two pieces each").hasSize(3 * 60);
    assertThat(ReplicaInspector.freeSendPermits(member(1, 1))).isEqualTo(PERMITS);
  }

  @Test
  void confirmsSnapshotOnlyOnceTheLogHasRecordedIt() throws IOException {
    lag(1, 2);
    lost =
        request -> {
          if (piece(request) == 1) {
            nodes.nodes.get(3).hangSyncs(2 * ThreeNodes.ELECTION_NANOS);
          }
          return false;
        };
    restart(0);
    for (int tenths = 0; tenths < 100 && caughtUp() == 0; tenths++) {
      nodes.idle(1);
    }

    assertThat(caughtUp()).isOne();
    assertThat(responses).noneMatch(response -> response.context().length > 0);
    nodes.idle(30);
    assertThat(responses).anyMatch(response -> response.context().length > 0);
  }

  @Test
  void smallSnapshotsSharePermits() throws IOException {
    lag(30, 1);
    lost = request -> true;
    restart(5);
    assertThat(requests).as("until no whole permit is free").hasSize(17);
  }

  @Test
  void twoSendersWaitForTheReceiversPermits() throws IOException {
    lag(20, 2);
    IntStream.rangeClosed(1, 10).forEach(id -> member(1, id).transferLeadership(OptionalInt.of(2)));
    nodes.idle(20);
    restart(5);
    assertThat(requests).extracting(RequestFrame::sourceId).contains(1, 2);
    assertThat(responses).noneMatch(ResponseFrame::isRefusal);
    assertThat(caughtUp()).isEqualTo(20);
  }

  @Test
  void silentSenderLosesTheReceiversPermits() throws IOException {
    lag(PERMITS + 1, 2);
    lost = request -> request.sourceId() == 1 && piece(request) == 1;
    restart(5);
    member(1, waitingGroup()).transferLeadership(OptionalInt.of(2));
    nodes.idle(100);
    assertThat(caughtUp()).isZero();
    assertThat(responses).as("the wait has a bound").anyMatch(ResponseFrame::isRefusal);
    nodes.idle(300);
    assertThat(caughtUp()).isEqualTo(1);
  }

  private int waitingGroup() {
    return IntStream.rangeClosed(1, groups)
        .filter(id -> requests.stream().noneMatch(request -> request.groupId() == id))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void sendsSnapshotThatWasTakenDuringTheWait() throws IOException {
    lag(PERMITS + 1, 2);
    lost = request -> true;
    restart(5);
    int group = waitingGroup();
    long older = member(1, group).status().snapshotIndex();
    writeSnapshotDistance(group);
    nodes.idle(10);
    lost = request -> false;
    nodes.network.breakAll(1, 3);
    nodes.idle(100);
    assertThat(requests)
        .filteredOn(request -> request.groupId() == group)
        .isNotEmpty()
        .allMatch(request -> request.lastLogIndex() > older);
  }

  @Test
  void transfersToDeadNodeGiveUpTheirTurn() throws IOException {
    lag(20, 2);
    lost = request -> true;
    restart(5);
    nodes.nodes.get(3).kill();
    nodes.idle(150);
    assertThat(ReplicaInspector.freeSendPermits(member(1, 1))).isEqualTo(PERMITS);
    lost = request -> false;
    restart(30);
    assertThat(caughtUp()).isEqualTo(20);
  }

  @Test
  void sendsOneWindowAheadAndResumesAfterLostConnection() throws IOException {
    lag(1, 80);
    lost = request -> piece(request) >= 40;
    restart(5);
    assertThat(requests).filteredOn(lost).hasSize(32);

    lost = request -> false;
    requests.clear();
    nodes.network.breakAll(1, 3);
    nodes.idle(100);
    assertThat(caughtUp()).isEqualTo(1);
    assertThat(requests).as("an offer and the rest").hasSize(1 + 40);
  }

  @Test
  void goesBackToLostPiece() throws IOException {
    lag(1, 40);
    AtomicInteger tries = new AtomicInteger();
    lost = request -> piece(request) == 10 && tries.incrementAndGet() == 1;
    restart(5);
    assertThat(tries).hasValue(2);
    assertThat(requests)
        .as("no second offer")
        .filteredOn(request -> piece(request) == 0)
        .hasSize(2);
    assertThat(caughtUp()).isEqualTo(1);
  }

  @Test
  void fullDiskRefusesFewOffersEachSecond() throws IOException {
    lag(20, 6);
    nodes.nodes.get(3).shortOfSpace(true);
    restart(10);
    assertThat(responses).hasSizeBetween(1, 7 * PERMITS).allMatch(ResponseFrame::isRefusal);

    nodes.nodes.get(3).shortOfSpace(false);
    nodes.idle(200);
    assertThat(caughtUp()).isEqualTo(20);
  }

  @Test
  void interruptedTransferOvertakesThoseThatHaveNotBegun() throws IOException {
    lag(12, 10);
    lost =
        request -> {
          if (piece(request) > 0) {
            nodes.nodes.get(3).shortOfSpace(true);
          }
          return false;
        };
    restart(0);
    long end = nodes.world.nowNanos() + 10 * ThreeNodes.ELECTION_NANOS;
    while (refusedAfterAPiece().isEmpty()) {
      assertThat(nodes.world.step(end)).as("the disk fills").isTrue();
    }
    int interrupted = refusedAfterAPiece().orElseThrow();
    lost = request -> false;
    nodes.nodes.get(3).shortOfSpace(false);
    nodes.idle(200);

    assertThat(caughtUp()).isEqualTo(12);
    assertThat(responses.stream().filter(finished -> finished.context().length > 0).limit(5))
        .extracting(ResponseFrame::groupId)
        .contains(interrupted);
  }

  /** Returns the first such group; one whose offer is refused has not begun. */
  private Optional<Integer> refusedAfterAPiece() {
    return responses.stream()
        .filter(ResponseFrame::isRefusal)
        .map(ResponseFrame::groupId)
        .filter(id -> responses.stream().anyMatch(r -> r.groupId() == id && r.nextIndex() > 0))
        .findFirst();
  }

  @Test
  void idleGroupSendsFewHeartbeatsWhileItWaits() throws IOException {
    lag(1, 2);
    lost = request -> true;
    restart(3);
    long term = member(1, 1).status().term();
    List<Frame> heartbeats = new ArrayList<>();
    nodes.dropped =
        frame -> {
          if (frame.type() == MessageType.APPEND_ENTRIES_REQUEST) {
            heartbeats.add(frame);
          }
          return isLost(frame);
        };
    nodes.idle(60);
    assertThat(heartbeats).as("two followers, every 90 ms instead of 60").hasSizeBetween(36, 42);
    assertThat(member(3, 1).status().term()).isEqualTo(term);
  }
}
