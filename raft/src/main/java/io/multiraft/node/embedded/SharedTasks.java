package io.multiraft.node.embedded;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tasks that the threads of a pool take in turn. A thread that begins calls for one more, so a task
 * that blocks or throws does not hold up the others.
 */
final class SharedTasks implements Runnable {
  private final List<Runnable> tasks;
  private final Executor pool;
  private final AtomicInteger taken = new AtomicInteger();

  private SharedTasks(List<Runnable> tasks, Executor pool) {
    this.tasks = tasks;
    this.pool = pool;
  }

  static void execute(List<Runnable> tasks, Executor pool) {
    pool.execute(tasks.size() == 1 ? tasks.get(0) : new SharedTasks(tasks, pool));
  }

  @Override
  public void run() {
    int next = taken.getAndIncrement();
    if (next + 1 < tasks.size()) {
      pool.execute(this);
    }
    for (; next < tasks.size(); next = taken.getAndIncrement()) {
      tasks.get(next).run();
    }
  }
}
