package io.multiraft.node.group.apply;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;

/** The {@link AppliedPosition} of a running state machine, which moves with each batch. */
final class ApplyCursor {
  private long index;
  private long term;
  private ClusterConfig config;

  long index() {
    return index;
  }

  AppliedPosition position() {
    return new AppliedPosition(index, term, config);
  }

  void set(AppliedPosition position) {
    index = position.index();
    term = position.term();
    config = position.config();
  }

  /** These entries, the next ones, are applied. */
  void advance(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      if (entry.type() == EntryType.CONF) {
        config = ConfigCodec.decodeConfig(ByteBuffer.wrap(entry.payload())).withLogIndex(index + 1);
      }
      index++;
      term = entry.term();
    }
  }
}
