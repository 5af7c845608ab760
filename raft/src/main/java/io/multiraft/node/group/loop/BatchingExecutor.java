package io.multiraft.node.group.loop;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Passes the tasks of an event loop on together, after the work that the loop has queued. One by
 * one, each short task would wake a thread, which costs more than to run it. Tasks of other threads
 * are passed on at once. Thread-safe.
 */
public final class BatchingExecutor implements Executor {
  /** So many do not wait for more. */
  static final int MAX_TASKS = 64;

  private final Pending[] ofLoops;
  private final Consumer<List<Runnable>> target;

  /**
   * @param target runs the tasks, at least one; must not throw
   */
  public BatchingExecutor(List<? extends EventExecutor> loops, Consumer<List<Runnable>> target) {
    this.ofLoops = loops.stream().map(Pending::new).toArray(Pending[]::new);
    this.target = target;
  }

  @Override
  public void execute(Runnable task) {
    for (Pending pending : ofLoops) {
      if (pending.loop.inEventLoop()) {
        pending.add(task);
        return;
      }
    }
    target.accept(List.of(task));
  }

  /** Used on its loop. */
  private final class Pending implements Runnable {
    private final EventExecutor loop;
    private List<Runnable> tasks = new ArrayList<>();
    private boolean scheduled;

    Pending(EventExecutor loop) {
      this.loop = loop;
    }

    void add(Runnable task) {
      tasks.add(task);
      if (tasks.size() == MAX_TASKS) {
        flush();
      } else if (!scheduled) {
        try {
          loop.execute(this);
          scheduled = true;
        } catch (RejectedExecutionException ending) {
          flush();
        }
      }
    }

    @Override
    public void run() {
      scheduled = false;
      flush();
    }

    private void flush() {
      if (!tasks.isEmpty()) {
        List<Runnable> batch = tasks;
        tasks = new ArrayList<>(batch.size());
        target.accept(batch);
      }
    }
  }
}
