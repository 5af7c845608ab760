package io.multiraft.node.kv;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Frees the compacted versions of a store in steps: one after each batch, the others in the
 * background. A store has one writer at a time, so steps and batches take turns.
 */
final class Sweeper {
  /** One thread for all stores, which ends when it is idle. Each store queues one task at most. */
  static final Executor SHARED_THREAD =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new DefaultThreadFactory("kv-sweeper", true));

  /** Fair, so that a batch waits for one step at most. */
  private final ReentrantLock writer = new ReentrantLock(true);

  private final Executor background;
  private final BooleanSupplier step;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /**
   * @param step frees some versions, and returns whether more can be freed
   */
  Sweeper(Executor background, BooleanSupplier step) {
    this.background = background;
    this.step = step;
  }

  /** Runs a batch as the store's writer, then a step. */
  <T> T write(Supplier<T> batch) {
    writer.lock();
    try {
      T result = batch.get();
      sweep();
      return result;
    } finally {
      writer.unlock();
    }
  }

  /** Whether a batch would have to wait now. */
  boolean isBusy() {
    return writer.isLocked();
  }

  private void sweepInBackground() {
    writer.lock();
    try {
      scheduled.set(false);
      sweep();
    } finally {
      writer.unlock();
    }
  }

  private void sweep() {
    if (step.getAsBoolean()) {
      schedule();
    }
  }

  /** Asks for a step in the background. Any thread. */
  void schedule() {
    if (!scheduled.getAndSet(true)) {
      background.execute(this::sweepInBackground);
    }
  }
}
