package io.multiraft.node.group.loop;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Executors for blocking tasks of a node's groups.
 *
 * @param apply runs state machines: many short tasks
 * @param queries runs queries; throws once the node is closed
 * @param longTasks writes and reads snapshots
 * @param restores restores them
 * @param stateSyncs syncs state machines on disk
 * @param stateLifecycle opens and closes them
 * @param logReads reads entries from disk
 * @param closers returns what closes one state machine in memory, see {@link Workers#reserve}
 * @param nanoTime the node's clock
 */
public record WorkerPools(
    Executor apply,
    Executor queries,
    Executor longTasks,
    Executor restores,
    Executor stateSyncs,
    Executor stateLifecycle,
    Executor logReads,
    Supplier<Executor> closers,
    LongSupplier nanoTime) {
  /** A task without progress for this long counts as stuck. */
  public static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(10);
}
