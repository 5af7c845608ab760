package io.multiraft.node.log;

import java.util.concurrent.ThreadFactory;

/**
 * Runs the steps of a log's writer: a thread in a node, the scheduler in a simulation. Each log has
 * its own driver.
 */
public interface LogDriver {
  /**
   * The steps of the writer, repeated in this order by one thread at a time. After the writer has
   * stopped they do nothing. They never throw.
   */
  interface Steps {
    /** Blocks until there is something to write. */
    void awaitWork();

    /** Writes all batches that are waiting. */
    void write();

    /** Makes the written batches durable and completes them. */
    void sync();

    /** Whether the writer was stopped or has failed. */
    boolean isStopped();
  }

  /** Starts to repeat the steps until the writer has stopped. */
  void start(Steps steps);

  /** There is something to write. Any thread. */
  void workAvailable();

  /**
   * Runs slow work that no batch waits for. Called by a step, once the task before has done its
   * work. The task never throws.
   */
  void runInBackground(Runnable task);

  /** Blocks until the work in the background is done. Called by a step. */
  void awaitBackground();

  /**
   * Blocks until the writer has stopped and the work in the background is done. Called after the
   * writer was asked to stop.
   */
  void awaitStopped();

  /** The clock for the duration of steps, like {@link System#nanoTime()}. Any thread. */
  long nanoTime();

  /** Runs the steps on a new daemon thread with this name. */
  static LogDriver thread(String name) {
    return thread(
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  /** Runs the steps and the work in the background on new threads, with the system's clock. */
  static LogDriver thread(ThreadFactory factory) {
    return new LogThread(factory);
  }
}
