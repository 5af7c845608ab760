package io.multiraft.node.group.replica;

import io.multiraft.node.log.GroupLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import java.util.List;

/** Makes a replica the only member of its group, for unsafe recovery. */
final class SoleMemberEntry {
  private SoleMemberEntry() {}

  /**
   * Stages a committed configuration entry of the next term with this server as the only member. It
   * also commits everything before it.
   *
   * @param members the configuration before it, whose server ids are not reused
   */
  static void stage(GroupLog log, ClusterConfig members, int serverId) {
    // entries that arrived in this turn may have a term that the hard state does not have yet
    long term = Math.max(log.hardState().term(), log.term(log.lastIndex())) + 1;
    long index = log.lastIndex() + 1;
    byte[] alone = ConfigCodec.encode(members.survivor(serverId, index));
    log.append(index, List.of(LogEntry.of(term, EntryType.CONF, alone)));
    log.stage(new HardState(term, HardState.NO_VOTE, index));
  }
}
