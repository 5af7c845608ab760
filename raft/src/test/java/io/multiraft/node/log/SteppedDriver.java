package io.multiraft.node.log;

/** Runs the steps of a log's writer when the test calls {@link #step}. */
public final class SteppedDriver implements LogDriver {
  private final int backgroundSteps;
  private Steps steps;
  private boolean available;
  private Runnable background;
  private int stepsLeft;
  private long nanos;

  public SteppedDriver() {
    this(0);
  }

  /** Work in the background takes so many steps. */
  SteppedDriver(int backgroundSteps) {
    this.backgroundSteps = backgroundSteps;
  }

  @Override
  public void runInBackground(Runnable task) {
    background = task;
    stepsLeft = backgroundSteps;
  }

  @Override
  public void awaitBackground() {
    Runnable task = background;
    background = null;
    if (task != null) {
      task.run();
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
    if (stepsLeft-- == 0) {
      awaitBackground();
    }
    return true;
  }

  /** Steps until there is nothing to write. */
  public void drain() {
    while (step()) {
      continue;
    }
  }

  @Override
  public void awaitStopped() {
    drain();
    awaitBackground();
  }

  void pass(long moreNanos) {
    nanos += moreNanos;
  }

  @Override
  public long nanoTime() {
    return nanos;
  }
}
