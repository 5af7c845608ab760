package io.multiraft.node.etcd;

import io.multiraft.node.RaftServer;
import io.multiraft.node.etcd.transport.FairExecutor;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;

/**
 * Lets groups take turns at the workers with their watches, locks and observers. One write or a
 * restart can wake thousands of these, on as many connections. Thread-safe.
 */
final class GroupExecutors {
  private final Executor workers;
  private final int workerCount;
  private final Map<RaftServer, Executor> byGroup = new WeakHashMap<>();

  GroupExecutors(Executor workers, int workerCount) {
    this.workers = workers;
    this.workerCount = workerCount;
  }

  synchronized Executor of(GroupEndpoint group) {
    return byGroup.computeIfAbsent(
        group.server(), server -> new FairExecutor(workers, workerCount));
  }
}
