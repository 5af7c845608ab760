package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.apply.ListLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A configuration that a restart could lose is not reported. */
class DurableConfigTest {
  private static final ClusterConfig BOTH =
      ClusterConfig.initial(
          List.of(ServerConfig.voter(1, "host:1", ""), ServerConfig.voter(2, "host:2", "")));

  private final List<LogEntry> entries = new ArrayList<>();
  private final RaftCore core =
      new RaftCore(
          RaftConfig.of(Duration.ofSeconds(1), Duration.ofMillis(100)),
          1,
          BOTH,
          Optional.empty(),
          HardState.INITIAL,
          new ListLog(() -> entries),
          new Random(1),
          0);
  private final MessageSender messenger = new MessageSender(1, core, null, null, null, null);
  private final List<ClusterConfig> told = new ArrayList<>();
  private final DurableConfig config =
      new DurableConfig(core, messenger, () -> told.add(core.config()));

  @Test
  void reportsConfigurationOnceDurable() {
    byte[] alone = ConfigCodec.encode(BOTH.survivor(2, 1));
    core.step(
        2,
        new RaftMessage.AppendRequest(
            1, 1, 0, 0, 1, List.of(LogEntry.of(1, EntryType.CONF, alone))),
        0);
    long sequence = core.takeReady().sequence();
    assertThat(core.config().servers()).hasSize(1);
    messenger.persisting(sequence);
    config.update();
    assertThat(config.get()).isEqualTo(BOTH);
    assertThat(config.isNewest()).isFalse();
    assertThat(told).isEmpty();
    messenger.durable(sequence);
    assertThat(told).containsExactly(core.config());
    assertThat(config.get()).isSameAs(core.config());
    assertThat(config.isNewest()).isTrue();
  }
}
