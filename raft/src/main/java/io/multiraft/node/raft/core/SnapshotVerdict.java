package io.multiraft.node.raft.core;

/** A member's decision about a snapshot from a leader (wire protocol, section 9.2). */
public enum SnapshotVerdict {
  /** Store the chunk; call {@link RaftCore#installSnapshot} once all chunks are stored. */
  ACCEPT,
  /** All of its entries are committed here already; the leader continues with entries. */
  ALREADY_HAVE,
  /** There is a later leader: drop the chunk. */
  STALE_TERM,
  /** The request is invalid: ignore it. */
  NO_ANSWER
}
