package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.SnapshotInfo;
import io.multiraft.node.wire.SnapshotSyncRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A node receives few snapshots at a time: who needs its one no more must not keep another group
 * waiting until its time is over (found by simulation, seed 10043142).
 */
@ExtendWith(SilentLog.class)
class NeedlessSnapshotTest {
  private static final long WHILE_NANOS = 3 * ThreeNodes.ELECTION_NANOS;

  private ThreeNodes nodes;
  private RaftServer follower;

  /** A follower is asked where to go on with a snapshot that ends so far behind its own end. */
  private void receiveSnapshot(int entriesAhead) throws IOException {
    nodes = new ThreeNodes();
    int leader = nodes.leader().status().serverId();
    follower = nodes.member(leader % 3 + 1);
    RaftCore core = ReplicaInspector.core(follower);
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(isWaiting()).isFalse();
    SnapshotInfo info =
        new SnapshotInfo(
            SnapshotInfo.RAW_BINARY,
            core.commitIndex() + entriesAhead,
            core.term(),
            100,
            core.config());
    RequestFrame first =
        RequestFrame.legacy(
                MessageType.INSTALL_SNAPSHOT_REQUEST,
                leader,
                follower.status().serverId(),
                core.term(),
                core.term(),
                info.lastLogIndex(),
                core.commitIndex(),
                List.of(new SnapshotSyncRequest(info, 0, false, new byte[0]).toEntry(core.term())))
            .extended(1, 42);
    Responses responses = new Responses();
    RaftCaller caller = new RaftCaller(Optional.of(nodes.nodes.get(leader).ref()), "the leader");
    ReplicaInspector.request(follower, first, caller, responses);
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(responses.given).singleElement().matches(ResponseFrame::accepted);
    assertThat(isWaiting()).isTrue();
  }

  private boolean isWaiting() {
    return ReplicaInspector.expire(follower, nodes.world.nowNanos());
  }

  @Test
  void abortsSnapshotAfterCatchingUpFromLog() throws IOException {
    receiveSnapshot(1);
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of(nodes.leader().status().serverId()));
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(isWaiting()).isFalse();
  }

  @Test
  void abortsSnapshotOfFormerLeader() throws IOException {
    receiveSnapshot(1_000);
    nodes.leader().transferLeadership(OptionalInt.of(follower.status().serverId()));
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(nodes.leader()).isSameAs(follower);
    assertThat(isWaiting()).isFalse();
  }
}
