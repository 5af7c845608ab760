package io.multiraft.node.port.shared;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs periodic checks on one thread. A check that throws runs again next time; only a {@link
 * VirtualMachineError} is fatal.
 */
public final class PeriodicChecks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicChecks.class);

  private final ScheduledExecutorService timer;
  private final Consumer<Throwable> onFatal;

  /**
   * @param name of the thread
   * @param onFatal called with a {@link VirtualMachineError}
   */
  public PeriodicChecks(String name, Consumer<Throwable> onFatal) {
    this(new DefaultThreadFactory(name, true), onFatal);
  }

  /**
   * @param thread creates the thread
   * @param onFatal called with a {@link VirtualMachineError}
   */
  public PeriodicChecks(ThreadFactory thread, Consumer<Throwable> onFatal) {
    this.timer = Executors.newSingleThreadScheduledExecutor(thread);
    this.onFatal = onFatal;
  }

  /** Runs a check repeatedly, with this delay before each run. */
  public void every(long millis, Runnable check) {
    timer.scheduleWithFixedDelay(() -> run(check), millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Runs a check once, between the others; not at all after {@link #close}. */
  public void once(Runnable check) {
    try {
      timer.execute(() -> run(check));
    } catch (RejectedExecutionException e) {
      // closed
    }
  }

  private void run(Runnable check) {
    try {
      check.run();
    } catch (VirtualMachineError e) {
      onFatal.accept(e);
    } catch (Throwable t) {
      LOG.error("A periodic check failed", t);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
