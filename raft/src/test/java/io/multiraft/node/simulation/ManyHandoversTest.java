package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.Handover;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.MessageType;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node hands over more idle groups than it transfers at a time. */
@ExtendWith(SilentLog.class)
class ManyHandoversTest {
  private static final int GROUPS = 600;
  private static final int MAX_IN_FLIGHT = 512;

  private final ThreeNodes nodes = new ThreeNodes();
  private final GroupManager groups = nodes.nodes.get(1).groups();
  private final AtomicInteger timeoutNows = new AtomicInteger();

  ManyHandoversTest() throws IOException {}

  @BeforeEach
  void leadAllGroups() {
    List<ServerConfig> members =
        nodes.nodes.values().stream()
            .map(node -> ServerConfig.voter(node.id(), node.endpoint(), node.ref().toAux()))
            .toList();
    List<GroupSpec> specs =
        IntStream.rangeClosed(2, GROUPS)
            .mapToObj(
                id ->
                    new GroupSpec(
                        id,
                        "uid-" + id,
                        "g" + id,
                        "default",
                        "Delete",
                        GroupSpec.Mode.BOOTSTRAP,
                        0,
                        members))
            .toList();
    nodes.nodes.values().forEach(node -> node.groups().add(specs));
    idle(100);
    IntStream.rangeClosed(1, GROUPS)
        .forEach(id -> groups.byId(id).orElseThrow().transferLeadership(OptionalInt.of(1)));
    idle(50);
    assertThat(groups.countLeaders()).isEqualTo(GROUPS);
    assertThat(groups.countQuiescent()).isEqualTo(GROUPS);
  }

  private void idle(int tenthsOfElectionTimeout) {
    nodes.run(tenthsOfElectionTimeout * ThreeNodes.ELECTION_NANOS / 10, Set.of());
  }

  private void loseTimeoutNows() {
    nodes.dropped =
        frame ->
            frame.type() == MessageType.CUSTOM_NOTIFICATION_REQUEST
                && timeoutNows.incrementAndGet() > 0;
  }

  @Test
  void drainMovesAllLeadersAndSpreadsThem() {
    groups.setDraining(true);
    idle(10);
    assertThat(groups.countLeaders()).isZero();
    assertThat(nodes.nodes.get(2).groups().countLeaders()).isGreaterThan(GROUPS / 3);
    assertThat(nodes.nodes.get(3).groups().countLeaders()).isGreaterThan(GROUPS / 3);
  }

  @Test
  void transfersThatEndStartTheNext() {
    groups.beginHandover().transferLeaderships();
    idle(10);
    assertThat(groups.countLeaders()).isZero();
  }

  @Test
  void limitsTransfersAndRepeatsThemAfterAnElectionTimeout() {
    loseTimeoutNows();
    Handover handover = groups.beginHandover();
    for (int i = 0; i < 5; i++) {
      assertThat(handover.transferLeaderships()).isTrue();
      idle(1);
    }
    assertThat(timeoutNows).hasValue(MAX_IN_FLIGHT);

    nodes.dropped = frame -> false;
    for (int i = 0; i < 15; i++) {
      handover.transferLeaderships();
      idle(1);
    }
    assertThat(handover.leaderships()).isZero();
  }
}
