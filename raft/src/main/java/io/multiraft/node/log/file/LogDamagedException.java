package io.multiraft.node.log.file;

import java.nio.file.Path;

/**
 * Durable data of the log is missing or corrupt. Unchecked because groups read their log through an
 * interface that knows no files.
 */
public final class LogDamagedException extends RuntimeException {
  /** The last resort that messages about a node's directory name. */
  public static final String START_EMPTY = "start with an empty directory, as a new incarnation";

  private static final long serialVersionUID = 1;

  private final transient Path file;
  private final long offset;
  private final String reason;

  /**
   * @param file the damaged file
   * @param offset where in the file the damaged block or record starts
   * @param reason what is wrong there
   */
  public LogDamagedException(Path file, long offset, String reason) {
    super("damaged log: " + file + " at offset " + offset + ": " + reason);
    this.file = file;
    this.offset = offset;
    this.reason = reason;
  }

  /** The damaged file; null after this exception was serialized. */
  public Path file() {
    return file;
  }

  /** Where in the file, in bytes. */
  public long offset() {
    return offset;
  }

  /** What is wrong there. */
  public String reason() {
    return reason;
  }
}
