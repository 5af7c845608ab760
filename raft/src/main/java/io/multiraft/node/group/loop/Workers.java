package io.multiraft.node.group.loop;

import java.util.concurrent.Executor;

/**
 * Runs blocking tasks of a node's groups outside the event loops. {@link WorkerThreads} is the real
 * implementation; a simulation controls when tasks run.
 */
public interface Workers extends AutoCloseable {
  /** For syncs, and as many for opening and closing. They mostly wait for the disk. */
  int STATE_THREADS = 16;

  /** Runs state machines: many short tasks. */
  Executor apply();

  /**
   * Like {@link #apply}, for the one later task that closes a state machine in memory. {@link
   * #close} waits a moment for it.
   */
  Executor reserve();

  /**
   * Runs queries, which may take long. Throws {@link io.multiraft.node.RaftException} instead of
   * dropping a task after {@link #close}.
   */
  Executor queries();

  /** Writes and reads snapshots, which may take minutes. */
  Executor longTasks();

  /** Restores snapshots. When a node starts, those of all its groups come at once. */
  Executor restores();

  /** Syncs state machines on disk. Their groups apply nothing meanwhile. */
  Executor stateSyncs();

  /**
   * Opens and closes state machines on disk, of which thousands may come at once. After {@link
   * #close}, tasks run on the calling thread, so that one that returns late is still closed.
   */
  Executor stateLifecycle();

  /** Reads entries from disk for followers and for tails that are rewritten. */
  Executor logReads();

  /** Replaces stuck workers; called every second. */
  void replaceStuck();

  /** Reports an error after which the process must end. Any thread. */
  void fatal(Throwable thrown);

  /** Stops the workers; later tasks are dropped. */
  @Override
  void close();
}
