package io.multiraft.node.raft.core;

import java.util.List;

/**
 * What the runtime must do after the core handled its inputs. Handle Readys in the order of their
 * sequence; several may wait for the disk at the same time.
 *
 * <p>A core has one such object, which shows the Ready that was taken last. What its methods return
 * may be kept.
 */
public interface Ready {
  /** 1 for the first Ready of a core, then rising by one. */
  long sequence();

  /**
   * To be persisted with this Ready, null if unchanged. Write it after the entries of this Ready,
   * so that a crash cannot keep a commit index without its entries.
   */
  HardState hardState();

  /**
   * Whether there is anything to persist: {@link #hardState}, or changes of the {@link RaftLog}
   * since the previous Ready. If so, call {@link RaftCore#persisted} once this and all earlier
   * Readys are durable.
   */
  boolean mustPersist();

  /** To be sent at once, before this Ready is durable. */
  List<Outgoing> messages();

  /** To be sent only once this and all earlier Readys are durable. */
  List<Outgoing> durableMessages();

  /**
   * A snapshot that replaced the log, null if none did. Restore the state machine from it before
   * applying the entries after it.
   */
  SnapshotMeta installed();

  /** Entries up to this index may be applied. */
  long commitIndex();

  /**
   * Server ids of followers that need a snapshot. Each is named once until {@link
   * RaftCore#snapshotSent} or {@link RaftCore#snapshotFailed} is called for it, or leadership ends.
   */
  List<Integer> snapshotsWanted();

  /** Results of reads. */
  List<ReadResult> reads();

  /** Whether role, leader or term changed since the previous Ready. */
  boolean stateChanged();
}
