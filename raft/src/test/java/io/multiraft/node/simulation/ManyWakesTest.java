package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.wire.FrameBatch;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node returns to more quiescent leaders than wake at a time. Each group has a write for it. */
@ExtendWith(SilentLog.class)
class ManyWakesTest {
  private static final int GROUPS = 600;
  private static final int MAX_AWAKE = 128 * SimulatedNode.LOOPS;

  /** No log is compacted, so only entries catch a member up. */
  private final ThreeNodes nodes = new ThreeNodes(false, Long.MAX_VALUE);

  private final GroupManager leaders = nodes.nodes.get(1).groups();

  ManyWakesTest() throws IOException {}

  @BeforeEach
  void writeWithoutThirdNode() {
    nodes.leadGroupsOnFirstNode(GROUPS);
    nodes.nodes.get(3).kill();
    nodes.idle(10);
    IntStream.rangeClosed(1, GROUPS).forEach(id -> nodes.write(member(1, id)));
    nodes.idle(50);
    assertThat(leaders.countQuiescent()).isEqualTo(GROUPS);
  }

  @Test
  void leadersThatQuiesceMakeRoomForTheNext() throws IOException {
    lose(request -> false);
    nodes.nodes.get(3).start();

    nodes.idle(25); // no slot has timed out

    assertThat(caughtUp()).isEqualTo(GROUPS);
    assertThat(awake()).isZero();
  }

  @Test
  void leadersThatStayAwakeHoldUpOthersForALimitedTime() throws IOException {
    lose(ManyWakesTest::bringsEntries);
    nodes.nodes.get(3).start();

    nodes.idle(25);
    assertThat(awake()).isEqualTo(MAX_AWAKE);

    nodes.idle(100);
    assertThat(awake()).isEqualTo(GROUPS);
  }

  @Test
  void leadersThatAreRemovedMakeRoomForTheNext() throws IOException {
    lose(ManyWakesTest::bringsEntries);
    nodes.nodes.get(3).start();
    nodes.idle(10);

    IntStream.rangeClosed(1, GROUPS)
        .filter(id -> !ReplicaInspector.core(member(1, id)).isQuiescent())
        .forEach(id -> leaders.remove(id, member(1, id).status().uid(), OptionalInt.empty()));
    nodes.idle(5); // no slot has timed out

    assertThat(leaders.count()).isEqualTo(GROUPS - MAX_AWAKE);
    assertThat(leaders.count() - leaders.countQuiescent()).isEqualTo(MAX_AWAKE);
  }

  /** Else it would take that node for gone, and quiesce without a member that answers late. */
  @Test
  void leaderThatIsUsedLearnsOfTheReturnAtOnce() throws IOException {
    lose(ManyWakesTest::bringsEntries);
    nodes.nodes.get(3).start();
    nodes.idle(10);
    int waiting =
        IntStream.rangeClosed(1, GROUPS)
            .filter(id -> ReplicaInspector.core(member(1, id)).isQuiescent())
            .max()
            .orElseThrow();
    lose(
        request ->
            bringsEntries(request)
                || (request.destinationId() == 3 && request.groupId() == waiting));

    nodes.write(member(1, waiting));
    nodes.idle(20);

    assertThat(ReplicaInspector.core(member(1, waiting)).isQuiescent()).isFalse();
    assertThat(awake()).isLessThan(GROUPS);
  }

  private static boolean bringsEntries(RequestFrame request) {
    return request.destinationId() == 3
        && request.type() == MessageType.APPEND_ENTRIES_REQUEST
        && request.hasBody();
  }

  /** Also loses pre-votes, which would wake the leaders. */
  private void lose(Predicate<RequestFrame> lost) {
    nodes.dropped =
        frame ->
            (frame instanceof FrameBatch batch ? batch.frames().stream() : Stream.of(frame))
                .anyMatch(
                    part ->
                        part.type() == MessageType.PRE_VOTE_REQUEST
                            || (part instanceof RequestFrame request && lost.test(request)));
  }

  private long awake() {
    return GROUPS - leaders.countQuiescent();
  }

  private long caughtUp() {
    return IntStream.rangeClosed(1, GROUPS).filter(this::hasCaughtUp).count();
  }

  private boolean hasCaughtUp(int groupId) {
    return member(3, groupId).status().appliedIndex() == member(1, groupId).status().appliedIndex();
  }

  private RaftServer member(int node, int groupId) {
    return nodes.nodes.get(node).groups().byId(groupId).orElseThrow();
  }
}
