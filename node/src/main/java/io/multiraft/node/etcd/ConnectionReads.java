package io.multiraft.node.etcd;

import io.multiraft.node.etcd.transport.FairExecutor;
import java.util.concurrent.Executor;

/**
 * Runs one connection's reads that may take long. Groups take turns at the threads, and connections
 * within the turns of the group that they have read last. Thread-safe.
 */
final class ConnectionReads implements Executor {
  /** A task that names its group. Others, such as repeated reads, use the last one's turns. */
  record Read(GroupEndpoint group, Runnable task) implements Runnable {
    @Override
    public void run() {
      task.run();
    }
  }

  private final GroupExecutors groups;
  private final FairExecutor waiting;
  private volatile Executor turns;

  /**
   * @param threadCount at which the groups take turns
   */
  ConnectionReads(GroupExecutors groups, int threadCount) {
    this.groups = groups;
    this.turns = groups.withoutGroup();
    this.waiting = new FairExecutor(turn -> turns.execute(turn), threadCount);
  }

  @Override
  public void execute(Runnable task) {
    if (task instanceof Read read) {
      turns = groups.of(read.group());
    }
    waiting.execute(task);
  }
}
