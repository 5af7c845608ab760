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
   * A slow batch costs its duration in credits; any other earns one credit. Batches go to the
   * workers while the credit is negative. A slow state machine thus delays the loop by this much
   * for a batch on average, and a quick one whose thread was only preempted stays.
   */
  private static final long NANOS_PER_CREDIT = TimeUnit.MICROSECONDS.toNanos(50);

  private static final int MAX_CREDIT = 200;
  private static final int MAX_DEBT = 1_000;

  private int credit;

  boolean allow(StateMachineRef to, List<CommittedEntry> commands) {
    if (credit < 0) {
      credit++;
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
      credit = (int) Math.max(-MAX_DEBT, credit - nanos / NANOS_PER_CREDIT);
    } else {
      // No branch: Java would compile its callers again when the first group reaches the limit.
      credit = Math.min(MAX_CREDIT, credit + 1);
    }
  }
}
