package io.multiraft.node.etcd;

import io.multiraft.node.RaftServer;
import io.multiraft.node.etcd.transport.FairExecutor;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets groups take turns at some threads, for watches, locks and observers, or for long reads. One
 * write or a restart can start thousands of these, on as many connections. Thread-safe.
 */
final class GroupExecutors {
  /** With one task in each turn, all watches of a group would get as much as one connection. */
  static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final Executor workers;
  private final LongSupplier nanoTime;
  private final int workerCount;
  private final Map<RaftServer, Executor> byGroup = new WeakHashMap<>();
  private final Executor withoutGroup;

  GroupExecutors(Executor workers, int workerCount, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.workers = workers;
    this.workerCount = workerCount;
    this.withoutGroup = newExecutor();
  }

  /** Everything else, such as forwarded calls, counts as one group. */
  Executor withoutGroup() {
    return withoutGroup;
  }

  synchronized Executor of(GroupEndpoint group) {
    return byGroup.computeIfAbsent(group.server(), server -> newExecutor());
  }

  private Executor newExecutor() {
    return new FairExecutor(workers, workerCount, SLICE_NANOS, nanoTime);
  }
}
