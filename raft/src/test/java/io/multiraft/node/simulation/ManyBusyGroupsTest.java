package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Event loops prefetch groups only while there are many busy ones. */
@ExtendWith(SilentLog.class)
class ManyBusyGroupsTest {
  private static final int GROUPS = 100;
  private static final int BUSY_ROUNDS = 100;

  private final ThreeNodes nodes = new ThreeNodes();

  ManyBusyGroupsTest() throws IOException {}

  @Test
  void busyGroupsArePrefetchedUntilTheirRoleChanges() {
    nodes.leadGroupsOnFirstNode(GROUPS);
    writeToFirst(GROUPS);
    RaftServer leader = nodes.member(1);
    List<Object> prefetched = ReplicaInspector.workingSet(leader);
    assertThat(prefetched).contains(ReplicaInspector.core(leader));
    assertThat(prefetched)
        .filteredOn(object -> object.getClass().getSimpleName().equals("Progress"))
        .hasSize(2);

    nodes.idle(100);
    assertThat(ReplicaInspector.core(leader).isQuiescent()).isTrue();
    assertThat(ReplicaInspector.workingSet(leader)).as("for the next burst").isEqualTo(prefetched);

    leader.transferLeadership(OptionalInt.of(2));
    nodes.idle(20);
    assertThat(ReplicaInspector.workingSet(leader)).isEmpty();
  }

  /** It may have gigabytes, and is closed. */
  @Test
  void replacedStateMachineIsNeitherKeptNorAsked() {
    nodes.leadGroupsOnFirstNode(GROUPS);
    writeToFirst(GROUPS);
    RaftServer follower = nodes.member(2);
    Registers former = (Registers) follower.stateMachine();
    former.throwNext(index -> {});
    assertThat(ReplicaInspector.workingSet(follower)).contains(former);
    assertThat(ReplicaInspector.takesClients(follower)).isFalse();

    writeToFirst(1);
    assertThat(ReplicaInspector.workingSet(follower)).doesNotContain(former);
    assertThat(ReplicaInspector.takesClients(follower)).isTrue();
  }

  @Test
  void fewBusyGroupsAreNotPrefetched() {
    nodes.leadGroupsOnFirstNode(GROUPS);
    writeToFirst(10);
    assertThat(ReplicaInspector.workingSet(nodes.member(1))).isEmpty();
  }

  @Test
  void anElectionAndAFewWritesDoNotMakeGroupsBusy() {
    nodes.leadGroupsOnFirstNode(GROUPS);
    writeToFirst(GROUPS, 20);
    assertThat(ReplicaInspector.workingSet(nodes.member(1))).isEmpty();
    assertThat(ReplicaInspector.workingSet(nodes.member(2))).isEmpty();
  }

  private void writeToFirst(int groups) {
    writeToFirst(groups, BUSY_ROUNDS);
  }

  private void writeToFirst(int groups, int rounds) {
    for (int round = 0; round < rounds; round++) {
      for (int id = 1; id <= groups; id++) {
        nodes.write(nodes.nodes.get(1).groups().byId(id).orElseThrow());
      }
      nodes.idle(1);
    }
  }
}
