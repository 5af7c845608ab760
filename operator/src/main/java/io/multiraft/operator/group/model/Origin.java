package io.multiraft.operator.group.model;

import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.crds.RestoreSource;
import java.util.Optional;

/**
 * What a planned group begins with, as its status says: its spec may already be about the next time
 * that it is made.
 */
public enum Origin {
  /** Nothing. */
  EMPTY,
  /** A file in the storage of a RaftBackup. */
  BACKUP,
  /** What somebody sends to the node of its first member. */
  UPLOAD;

  /** In the status of a group for which there was no backup. */
  public static final String NO_BACKUP = "none";

  /** In the status of a group that takes an upload. */
  public static final String UPLOADED = "upload";

  public static Origin of(RaftGroup group) {
    String from = GroupPlan.status(group).restoredFrom();
    if (from == null || from.equals(NO_BACKUP)) {
      return EMPTY;
    }
    return from.equals(UPLOADED) ? UPLOAD : BACKUP;
  }

  /** The RaftBackup that the group's backup is of; null if there is none. */
  public static String raftBackup(RaftGroup group) {
    RaftGroupStatus status = GroupPlan.status(group);
    return Optional.ofNullable(status.restoredFromRaftBackup())
        .or(() -> Optional.ofNullable(group.getSpec().restoreFrom()).map(one -> one.raftBackup()))
        .orElse(null);
  }

  /** The name of the backup that the group has chosen or asks for, until it was ready once. */
  static Optional<String> awaitedBackup(RaftGroup group) {
    if (GroupPlan.status(group).groupId() == null) {
      return Optional.ofNullable(group.getSpec().restoreFrom()).map(RestoreSource::name);
    }
    return of(group) == BACKUP && !GroupPlan.isBootstrapped(group)
        ? Optional.of(group.getStatus().restoredFrom())
        : Optional.empty();
  }

  /**
   * Whether the group's data is that of a RaftBackup's earlier backups: somebody has chosen one of
   * them, or what was left on the nodes of the group that they are of.
   */
  public static boolean continuesBackupsOf(RaftGroup group, String raftBackup) {
    return group.getSpec().adopt() != null
        || (of(group) == BACKUP && raftBackup.equals(raftBackup(group)));
  }
}
