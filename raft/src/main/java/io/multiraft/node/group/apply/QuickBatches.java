package io.multiraft.node.group.apply;

import io.multiraft.node.CommittedEntry;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides which batches the event loop applies itself: small ones that the state machine calls
 * quick, as long as that is true.
 */
final class QuickBatches {
  /** Larger ones keep the other groups of the loop waiting, and are worth waking a worker. */
  private static final int MAX_COMMANDS = 64;

  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * After a slow batch, one goes to the workers for each such time that it took. A slow state
   * machine thus delays the loop by this much for a batch on average, and a quick one whose thread
   * was only preempted soon returns.
   */
  private static final long NANOS_PER_WORKER_BATCH = TimeUnit.MICROSECONDS.toNanos(50);

  private static final int MAX_WORKER_BATCHES = 1_000;

  private int batchesForWorkers;

  boolean allow(StateMachineRef to, List<CommittedEntry> commands) {
    if (batchesForWorkers > 0) {
      batchesForWorkers--;
      return false;
    }
    return !commands.isEmpty()
        && commands.size() <= MAX_COMMANDS
        && to.disk().isEmpty()
        && to.machine().isQuick(commands);
  }

  /** A batch took this long on the event loop. */
  void took(long nanos) {
    if (nanos > SLOW_NANOS) {
      batchesForWorkers = (int) Math.min(MAX_WORKER_BATCHES, nanos / NANOS_PER_WORKER_BATCH);
    }
  }
}
