package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.manager.Handover;
import io.multiraft.node.wire.MessageType;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that stop at the same time do not pass leaderships back and forth. */
@ExtendWith(SilentLog.class)
class HandoverTest {
  private ThreeNodes nodes;
  private GroupStatus before;

  @BeforeEach
  void elect() throws IOException {
    nodes = new ThreeNodes();
    before = nodes.leader().status();
  }

  /** Returns whether the nodes are done within an election timeout. */
  private boolean handOver(List<Integer> stopping) {
    List<Handover> handovers =
        stopping.stream()
            .map(id -> nodes.nodes.get(id).groups().beginHandover(Long.MAX_VALUE))
            .toList();
    for (int tenths = 0; tenths < 10; tenths++) {
      if (handovers.stream().filter(Handover::transferLeaderships).count() == 0) {
        return true;
      }
      nodes.run(ThreeNodes.ELECTION_NANOS / 10, Set.of());
    }
    return false;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void leadershipGoesToTheNodeThatStays(int follower) {
    int staying = (before.serverId() - 1 + follower) % 3 + 1;
    assertThat(handOver(nodes.nodes.keySet().stream().filter(id -> id != staying).toList()))
        .isTrue();
    assertThat(nodes.leader().status().serverId()).isEqualTo(staying);
    assertThat(nodes.leader().status().term()).isEqualTo(before.term() + 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void skipsFollowerThatHasJustEnded(int follower) {
    nodes.idle(10);
    nodes.nodes.remove((before.serverId() - 1 + follower) % 3 + 1).kill();
    nodes.idle(1);
    assertThat(handOver(List.of(before.serverId()))).isTrue();
    assertThat(nodes.leader().status().serverId()).isNotEqualTo(before.serverId());
  }

  @Test
  void waitsUntilTheSuccessorLeads() {
    nodes.dropped =
        frame ->
            frame.type() == MessageType.REQUEST_VOTE_RESPONSE
                || frame.type() == MessageType.BATCH_RESPONSE;
    Handover handover = nodes.nodes.get(before.serverId()).groups().beginHandover(Long.MAX_VALUE);
    handover.transferLeaderships();
    nodes.idle(3);
    assertThat(handover.leaderships()).isZero();
    assertThat(handover.transferLeaderships()).isTrue();
  }

  @Test
  void triesAgainWhenSilentFollowersAnswer() {
    nodes.dropped = frame -> frame.type() == MessageType.APPEND_ENTRIES_RESPONSE;
    nodes.run(2 * ThreeNodes.ELECTION_NANOS, Set.of(before.serverId()));
    Handover handover = nodes.nodes.get(before.serverId()).groups().beginHandover(Long.MAX_VALUE);
    assertThat(handover.transferLeaderships()).isTrue();
    nodes.run(ThreeNodes.ELECTION_NANOS / 10, Set.of());
    assertThat(handover.leaderships()).isOne();

    nodes.dropped = frame -> false;
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of());
    assertThat(handover.transferLeaderships()).isTrue();
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of());
    assertThat(handover.leaderships()).isZero();
  }

  @Test
  void nobodyWaitsIfAllNodesStop() {
    assertThat(handOver(List.of(1, 2, 3))).isTrue();
    assertThat(nodes.leader().status().term()).isEqualTo(before.term());
  }
}
