package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.GroupStatus;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group loses its leader while a restarted follower has the log, but not yet its state. */
@ExtendWith(SilentLog.class)
class SlowRestoreTest {
  private ThreeNodes nodes;
  private int leader;
  private int restoring;
  private int healthy;

  private void restart(int follower) throws IOException {
    nodes = new ThreeNodes();
    nodes.idle(10);
    leader = nodes.leader().status().serverId();
    restoring = (leader - 1 + follower) % 3 + 1;
    healthy = 1 + 2 + 3 - leader - restoring;
    SimulatedNode node = nodes.nodes.get(restoring);
    node.kill();
    node.start();
    node.workers().delayLongTasksUntil(nodes.world.nowNanos() + 100 * ThreeNodes.ELECTION_NANOS);
    nodes.idle(30);
    assertThat(nodes.member(restoring).status().leaderServerId()).hasValue(leader);
  }

  private void assertWritesGoOn() {
    long before = nodes.member(healthy).status().appliedIndex();
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of(healthy));
    GroupStatus successor = nodes.leader().status();
    assertThat(successor.serverId()).isEqualTo(healthy);
    assertThat(successor.appliedIndex()).isGreaterThan(before);
    assertThat(nodes.member(restoring).status().appliedIndex()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theOtherFollowerTakesOverFromAStoppingLeader(int follower) throws IOException {
    restart(follower);
    nodes.nodes.get(leader).groups().beginHandover(Long.MAX_VALUE).transferLeaderships();
    nodes.idle(5);
    assertWritesGoOn();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theOtherFollowerIsElectedAfterACrash(int follower) throws IOException {
    restart(follower);
    nodes.nodes.remove(leader).kill();
    nodes.idle(40);
    assertWritesGoOn();
  }
}
