package io.multiraft.plugin;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A command failed; the message is printed for the user, without a stack trace. */
class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  CommandFailure(String message) {
    super(message);
  }

  CommandFailure(String message, Throwable cause) {
    super(message, cause);
  }

  static CommandFailure cannotWrite(Path file, IOException e) {
    return new CommandFailure("Cannot write %s: %s".formatted(file, reason(e, "directory")), e);
  }

  static CommandFailure cannotRead(Path file, IOException e) {
    return new CommandFailure("Cannot read %s: %s".formatted(file, reason(e, "file")), e);
  }

  /** The messages of these two exceptions are only the path. */
  private static String reason(IOException e, String missing) {
    if (e instanceof NoSuchFileException) {
      return "no such " + missing;
    }
    return e instanceof AccessDeniedException ? "permission denied" : describe(e);
  }

  /** The message of an exception, or its name if it has none. */
  static String describe(IOException e) {
    return e.getMessage() == null || e.getMessage().isBlank()
        ? "connection closed (" + e.getClass().getSimpleName() + ")"
        : e.getMessage();
  }
}
