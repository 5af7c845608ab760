package io.multiraft.node.group.apply;

import io.multiraft.node.raft.ClusterConfig;

/**
 * The position of a state machine in the log.
 *
 * @param index the last applied entry, 0 for none
 * @param term that entry's term
 * @param config the last configuration at or below the index
 */
public record AppliedPosition(long index, long term, ClusterConfig config) {
  /** Nothing applied yet; the initial configuration is in force. */
  public static AppliedPosition beginning(ClusterConfig initial) {
    return new AppliedPosition(0, 0, initial);
  }
}
