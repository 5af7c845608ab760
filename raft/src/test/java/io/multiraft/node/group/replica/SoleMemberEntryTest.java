package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.HardState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoleMemberEntryTest {
  private static final Path DIRECTORY = Path.of("/data");

  /** Entries are staged when they arrive, their term only at the end of the turn. */
  @ParameterizedTest
  @CsvSource({"5, 3, 6", "3, 5, 6"})
  void hasHigherTermThanHardStateAndEntries(long hardStateTerm, long entryTerm, long expected)
      throws IOException {
    SimulatedFiles files = new SimulatedFiles();
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
        NodeLog node = NodeLog.open(files, DIRECTORY, NodeLogConfig.of(identity), failure -> {})) {
      GroupLog log =
          node.create(new GroupCreated(7, "uid", "name", "ns", "Delete", "join", 1, new byte[0]));
      log.stage(new HardState(hardStateTerm, HardState.NO_VOTE, 0));
      log.append(1, List.of(LogEntry.of(entryTerm, EntryType.APP_LOG, new byte[0])));

      SoleMemberEntry.stage(
          log, ClusterConfig.initial(List.of(ServerConfig.voter(1, "a:1", ""))), 1);

      assertThat(log.term(2)).isEqualTo(expected);
      assertThat(log.hardState()).isEqualTo(new HardState(expected, HardState.NO_VOTE, 2));
    }
  }
}
