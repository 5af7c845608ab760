package io.multiraft.operator.group.model;

import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.status.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** The backups that new groups can begin with. Thread-safe. */
public interface BackupSource {
  /** What a new group is to begin with. */
  sealed interface Choice {
    /**
     * A backup that is there.
     *
     * @param name for {@link #open}
     */
    record Chosen(String name) implements Choice {}

    /** The storage was listed and is empty, and the group is to start empty then. */
    record Nothing() implements Choice {}

    /**
     * There is none, or none yet, or nobody knows.
     *
     * @param needsSomebody a person has to act before the operator can continue
     */
    record Missing(Reason reason, String message, boolean needsSomebody) implements Choice {}
  }

  /** Chooses as {@code spec.restoreFrom} says. */
  Choice choose(RaftGroup group);

  /** The bytes of the backup that was chosen; to be closed. Blocks. */
  InputStream open(RaftGroup group, String name) throws IOException;

  /** Forgets a group that is deleted. */
  void forget(RaftGroup group);

  /** Why a backup or restore failed, for people. Two failures of a volume name only the path. */
  static String describe(Throwable failure) {
    if (failure instanceof NoSuchFileException) {
      return failure.getMessage() + ": no such file";
    }
    if (failure instanceof AccessDeniedException) {
      return failure.getMessage() + ": permission denied";
    }
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }
}
