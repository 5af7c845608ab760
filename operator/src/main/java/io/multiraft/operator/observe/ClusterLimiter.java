package io.multiraft.operator.observe;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives each cluster only some threads of a pool, so that calls to nodes that hang leave the rest
 * to other clusters. Clusters take turns. Thread-safe.
 */
public final class ClusterLimiter {
  private static final class Tasks {
    /** Holds at most one task for each resource. */
    final Queue<Runnable> waiting = new ArrayDeque<>();

    int inPool;
  }

  private final Executor pool;
  private final int maxPerCluster;
  private final Map<ClusterKey, Tasks> byCluster = new HashMap<>();

  public ClusterLimiter(Executor pool, int maxPerCluster) {
    this.pool = pool;
    this.maxPerCluster = maxPerCluster;
  }

  /** A pool whose idle threads end, and which drops what it gets once it is shut down. */
  public static ExecutorService newPool(String name, int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory(name, true),
            new ThreadPoolExecutor.DiscardPolicy());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Runs the task when its turn comes. */
  public synchronized void execute(ClusterKey cluster, Runnable task) {
    Tasks tasks = byCluster.computeIfAbsent(cluster, first -> new Tasks());
    tasks.waiting.add(task);
    submitNext(cluster, tasks);
  }

  private void submitNext(ClusterKey cluster, Tasks tasks) {
    if (tasks.inPool == maxPerCluster || tasks.waiting.isEmpty()) {
      return;
    }
    Runnable task = tasks.waiting.remove();
    tasks.inPool++;
    pool.execute(
        () -> {
          try {
            task.run();
          } finally {
            ended(cluster, tasks);
          }
        });
  }

  private synchronized void ended(ClusterKey cluster, Tasks tasks) {
    tasks.inPool--;
    submitNext(cluster, tasks);
    if (tasks.inPool == 0) {
      byCluster.remove(cluster, tasks);
    }
  }

  /** Forgets a deleted cluster: a new one of its name does not wait for its tasks. */
  public synchronized void forget(ClusterKey cluster) {
    byCluster.remove(cluster);
  }
}
