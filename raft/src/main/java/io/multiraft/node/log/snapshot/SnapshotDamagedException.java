package io.multiraft.node.log.snapshot;

import java.io.IOException;
import java.nio.file.Path;

/** A snapshot file is corrupt, or not the expected one. */
public final class SnapshotDamagedException extends IOException {
  private static final long serialVersionUID = 1;

  private final String reason;

  /**
   * @param file the damaged file
   * @param offset where in the file the damaged part starts
   * @param reason what is wrong there
   */
  public SnapshotDamagedException(Path file, long offset, String reason) {
    super("damaged snapshot: " + file + " at offset " + offset + ": " + reason);
    this.reason = reason;
  }

  SnapshotDamagedException(String reason) {
    super(reason);
    this.reason = reason;
  }

  /** What is wrong, without the file's path. */
  public String reason() {
    return reason;
  }
}
