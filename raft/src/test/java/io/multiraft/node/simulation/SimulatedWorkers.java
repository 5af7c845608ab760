package io.multiraft.node.simulation;

import io.multiraft.node.group.loop.Workers;
import java.util.concurrent.Executor;

/** Runs what a node hands to its workers some time later, in any order. */
final class SimulatedWorkers implements Workers {
  private static final long APPLY_NANOS = 300 * World.MICRO;
  private static final long LONG_TASK_NANOS = 20 * World.MILLI;

  private final World world;
  private final Runnable afterTask;
  private boolean ended;
  private long longTasksFromNanos;
  private long applyDelayNanos;

  /**
   * @param afterTask runs after each
   */
  SimulatedWorkers(World world, Runnable afterTask) {
    this.world = world;
    this.afterTask = afterTask;
  }

  /** The process is gone. */
  void end() {
    ended = true;
  }

  /** Long tasks, such as restores, do not end before this time. */
  void delayLongTasksUntil(long nanos) {
    longTasksFromNanos = nanos;
  }

  /** Each batch and each slice of queries takes so much longer. */
  void slowDownApplying(long nanos) {
    applyDelayNanos = nanos;
  }

  private void later(long delayNanos, long atMostNanos, Runnable task) {
    world.after(
        1 + delayNanos + world.skewed(atMostNanos),
        () -> {
          if (!ended) {
            task.run();
            afterTask.run();
          }
        });
  }

  @Override
  public Executor apply() {
    return task -> later(applyDelayNanos, APPLY_NANOS, task);
  }

  @Override
  public Executor reserve() {
    return apply();
  }

  @Override
  public Executor queries() {
    return apply();
  }

  @Override
  public Executor longTasks() {
    return task -> later(Math.max(0, longTasksFromNanos - world.nowNanos()), LONG_TASK_NANOS, task);
  }

  @Override
  public Executor restores() {
    return longTasks();
  }

  @Override
  public Executor stateSyncs() {
    return task -> later(0, LONG_TASK_NANOS, task);
  }

  @Override
  public Executor stateLifecycle() {
    return longTasks();
  }

  @Override
  public Executor logReads() {
    return longTasks();
  }

  @Override
  public void replaceStuck() {
    // nothing is ever stuck here
  }

  @Override
  public void fatal(Throwable thrown) {
    world.fail(new Violation("thrown: " + thrown, thrown));
  }

  @Override
  public void close() {
    // what was handed over still runs
  }
}
