package io.multiraft.node.log;

import java.util.ArrayDeque;
import java.util.Queue;

/** Runs the steps of a log's writer when the test calls {@link #step}. */
final class SteppedDriver implements LogDriver {
  private final Queue<Runnable> background = new ArrayDeque<>();
  private final int maxWaitingTasks;
  private Steps steps;
  private boolean available;

  SteppedDriver() {
    this(0);
  }

  /** Lets the work in the background fall behind by so many tasks. */
  SteppedDriver(int maxWaitingTasks) {
    this.maxWaitingTasks = maxWaitingTasks;
  }

  @Override
  public void runInBackground(Runnable task) {
    background.add(task);
    if (background.size() > maxWaitingTasks) {
      background.remove().run();
    }
  }

  @Override
  public void start(Steps started) {
    steps = started;
    available = true; // the log may have to purge segments
  }

  @Override
  public void workAvailable() {
    available = true;
  }

  /** Writes and syncs once if there may be something to write; returns false otherwise. */
  boolean step() {
    if (!available || steps.isStopped()) {
      return false;
    }
    available = false;
    steps.write();
    steps.sync();
    return true;
  }

  @Override
  public void awaitStopped() {
    while (step()) {
      continue;
    }
    while (!background.isEmpty()) {
      background.remove().run();
    }
  }

  @Override
  public long nanoTime() {
    return 0;
  }
}
