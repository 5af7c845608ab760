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
    // Each term begins with a configuration, and only the last one counts.
    // Upwards: Java's compiled code for a loop down to 0 fails a check here, and is thrown away.
    int last = -1;
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).type() == EntryType.CONF) {
        last = i;
      }
    }
    if (last >= 0) {
      ByteBuffer payload = ByteBuffer.wrap(entries.get(last).payload());
      config = ConfigCodec.decodeConfig(payload).withLogIndex(index + 1 + last);
    }
    if (!entries.isEmpty()) {
      index += entries.size();
      term = entries.get(entries.size() - 1).term();
    }
  }
}
