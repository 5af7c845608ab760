package io.multiraft.node.group.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyCursorTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void hasTheLastConfigurationHoweverEntriesAreBatched(int firstBatch) {
    List<LogEntry> entries = List.of(configEntry(2), write(2), configEntry(3), write(4));
    ApplyCursor cursor = new ApplyCursor();
    cursor.set(new AppliedPosition(10, 1, config(1)));

    cursor.advance(entries.subList(0, firstBatch));
    cursor.advance(entries.subList(firstBatch, entries.size()));

    assertThat(cursor.position()).isEqualTo(new AppliedPosition(14, 4, config(3).withLogIndex(13)));
  }

  private static LogEntry write(int term) {
    return LogEntry.of(term, EntryType.APP_LOG, new byte[1]);
  }

  private static LogEntry configEntry(int term) {
    return LogEntry.of(term, EntryType.CONF, ConfigCodec.encode(config(term)));
  }

  private static ClusterConfig config(int serverId) {
    return ClusterConfig.initial(List.of(ServerConfig.voter(serverId, "node:2379", "")));
  }
}
