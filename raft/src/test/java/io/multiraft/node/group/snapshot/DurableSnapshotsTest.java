package io.multiraft.node.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.SnapshotWriter;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.core.RaftLog;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DurableSnapshotsTest {
  private static final ClusterConfig CONFIG = ClusterConfig.initial(List.of());

  /** A log that begins at 1 and is asked for nothing else. */
  private static final RaftLog WHOLE =
      (RaftLog)
          Proxy.newProxyInstance(
              RaftLog.class.getClassLoader(),
              new Class<?>[] {RaftLog.class},
              (proxy, method, arguments) -> 1L);

  @Test
  void ignoresSnapshotOfEarlierReplica() throws Exception {
    SnapshotStore store = SnapshotStore.open(new SimulatedFiles(), Path.of("/data"), 0);
    SnapshotMeta late = new SnapshotMeta(61, 5, CONFIG);
    try (SnapshotWriter writer = store.write(3, "uid", late)) {
      writer.write(ByteBuffer.allocate(8).array());
      writer.commit();
    }
    AppliedPosition beginning = AppliedPosition.beginning(CONFIG);
    DurableSnapshots saved = new DurableSnapshots(3, store, WHOLE, beginning, Optional.empty());
    assertThat(saved.newest()).contains(beginning);
    saved.add(late);
    assertThat(saved.newest()).contains(new AppliedPosition(61, 5, CONFIG));
  }

  @Test
  void indexIsThatOfTheNewestSnapshotOrSync() throws Exception {
    SnapshotStore store = SnapshotStore.open(new SimulatedFiles(), Path.of("/data"), 0);
    Optional<SnapshotMeta> recovered = Optional.of(new SnapshotMeta(10, 5, CONFIG));
    DurableSnapshots saved =
        new DurableSnapshots(3, store, WHOLE, AppliedPosition.beginning(CONFIG), recovered);
    assertThat(saved.index()).isEqualTo(10);

    saved.add(new SnapshotMeta(20, 5, CONFIG));
    assertThat(saved.index()).isEqualTo(20);

    saved.synced(new SnapshotMeta(40, 5, CONFIG));
    saved.add(new SnapshotMeta(30, 5, CONFIG));
    assertThat(saved.index()).isEqualTo(40);
  }
}
