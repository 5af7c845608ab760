package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.replica.LocalRaftServer;
import io.multiraft.node.group.replica.UsageCounters;
import java.util.Optional;

/**
 * How much a group's member on this node has to do.
 *
 * @param outline the status, with 0 for all log indexes
 * @param stateMachine empty for a member that failed before the node started
 * @param writes commands applied since the member was started
 * @param writtenBytes total size of these commands
 * @param reads answered since the member was started
 * @param idleMillis since the last write or read, or since the member was started
 * @param lag committed entries that the member has not applied, as far as it knows
 */
public record GroupUsage(
    GroupStatus outline,
    Optional<StateMachine> stateMachine,
    long writes,
    long writtenBytes,
    long reads,
    long idleMillis,
    long lag) {

  static GroupUsage of(LocalRaftServer member) {
    UsageCounters usage = member.usage();
    return new GroupUsage(
        member.outline(),
        Optional.of(member.stateMachine()),
        usage.writes(),
        usage.writtenBytes(),
        usage.reads(),
        usage.idleMillis(),
        member.lagEntries());
  }

  static GroupUsage ofFailed(GroupStatus status) {
    return new GroupUsage(status, Optional.empty(), 0, 0, 0, 0, 0);
  }
}
