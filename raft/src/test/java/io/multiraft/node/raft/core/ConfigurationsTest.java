package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.apply.ListLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a starting member finds in its log. */
class ConfigurationsTest {
  private static final LogEntry COMMAND = LogEntry.of(1, EntryType.APP_LOG, new byte[1]);

  private static ClusterConfig only(int voter) {
    return ClusterConfig.initial(List.of(Scenario.voter(voter)));
  }

  private static LogEntry entry(int voter) {
    return LogEntry.of(1, EntryType.CONF, ConfigCodec.encode(only(voter)));
  }

  private static Configurations read(long commitIndex, LogEntry... entries) {
    return new Configurations(only(9), 0, new ListLog(() -> List.of(entries)), commitIndex);
  }

  @ParameterizedTest
  @CsvSource({"0, 9", "1, 1", "2, 1", "3, 3", "4, 4"})
  void theLastCommittedIsInForce(long commitIndex, int voter) {
    Configurations found = read(commitIndex, entry(1), COMMAND, entry(3), entry(4));
    assertThat(found.voters()).containsExactly(voter);
    assertThat(found.latest().logIndex()).isEqualTo(4);
  }

  @Test
  void keepsAllUncommittedOnes() {
    Configurations found = read(1, entry(1), entry(2), entry(3));
    found.committed(2);
    assertThat(found.voters()).containsExactly(2);
  }

  @Test
  void skipsSupersededOnes() {
    LogEntry unreadable = LogEntry.of(1, EntryType.CONF, new byte[0]);
    assertThat(read(2, unreadable, entry(2)).voters()).containsExactly(2);
  }
}
