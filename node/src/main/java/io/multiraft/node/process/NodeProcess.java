package io.multiraft.node.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;

/** Ties a node to the lifetime of its process. */
public final class NodeProcess {
  private NodeProcess() {}

  /** Says why a node cannot start. The message of these exceptions is only the file's name. */
  public static String describe(Exception failure) {
    if (failure instanceof AccessDeniedException) {
      return failure.getMessage() + ": permission denied";
    }
    if (failure instanceof NoSuchFileException) {
      return failure.getMessage() + ": no such file or directory";
    }
    if (failure instanceof FileAlreadyExistsException) {
      return failure.getMessage() + ": a file with this name is in the way";
    }
    return failure.getMessage();
  }

  /** Exits when {@code input} ends, which happens when the process that writes to it exits. */
  public static void exitWhenInputEnds(InputStream input) {
    Thread reader =
        new Thread(
            () -> {
              try {
                input.transferTo(OutputStream.nullOutputStream());
              } catch (IOException e) {
                // treated like its end
              }
              System.exit(CommandLine.ExitCode.OK);
            },
            "stdin");
    reader.setDaemon(true);
    reader.start();
  }

  /**
   * Waits until the process is terminated, and shuts the node down before it exits.
   *
   * @param shutdown shuts the node down
   */
  public static int runUntilShutdown(Runnable shutdown) throws InterruptedException {
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  shutdown.run();
                  stopped.countDown();
                  // After a signal the JVM would exit with 128 + its number, but this shutdown was
                  // clean.
                  Runtime.getRuntime().halt(CommandLine.ExitCode.OK);
                },
                "shutdown"));
    stopped.await();
    return CommandLine.ExitCode.OK;
  }
}
