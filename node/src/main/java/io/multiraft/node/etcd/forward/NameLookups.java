package io.multiraft.node.etcd.forward;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Resolves host names on one thread. Java's lookups block and cannot be cancelled, so callers wait
 * for a limited time, and only so many of them. Thread-safe.
 */
final class NameLookups implements AutoCloseable {
  static final int MAX_WAITING = 10_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int IDLE_SECONDS = 10;

  /** May block. */
  interface Lookup<T> {
    T resolve() throws UnknownHostException;
  }

  private final Duration timeout;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MAX_WAITING),
          new DefaultThreadFactory("node-addresses", true));

  NameLookups() {
    this(TIMEOUT);
  }

  NameLookups(Duration timeout) {
    this.timeout = timeout;
    thread.allowCoreThreadTimeOut(true);
  }

  /** Fails if the lookup fails or times out, if too many are waiting, or if this is closed. */
  <T> CompletableFuture<T> submit(Lookup<T> lookup) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      thread.execute(() -> run(lookup, result));
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
    return result.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private static <T> void run(Lookup<T> lookup, CompletableFuture<T> result) {
    if (result.isDone()) {
      return; // timed out in the queue, and would only delay newer ones
    }
    try {
      result.complete(lookup.resolve());
    } catch (UnknownHostException | RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  /** Lookups that are still waiting time out. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
