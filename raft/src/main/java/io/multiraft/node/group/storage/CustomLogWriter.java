package io.multiraft.node.group.storage;

import io.multiraft.node.LogStorage;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes the batches of one group to a storage, in order, on a thread that ends when idle. Batches
 * that arrive during a write are merged. Thread-safe.
 */
final class CustomLogWriter {
  private final LogStorage storage;
  private final ThreadPoolExecutor thread;
  private LogStorage.Batch waiting;
  private List<Runnable> waitingDurable = new ArrayList<>();
  private boolean failed;
  private final CompletableFuture<Void> storageClosed = new CompletableFuture<>();
  private boolean closed;
  private volatile Consumer<Throwable> listener = failure -> {};
  private volatile long writeStartNanos;
  private volatile boolean writing;

  CustomLogWriter(LogStorage storage, String name) {
    this.storage = storage;
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory(name, true));
    thread.allowCoreThreadTimeOut(true);
  }

  void onFailure(Consumer<Throwable> told) {
    listener = told;
  }

  void submit(LogStorage.Batch batch, Runnable durable) {
    synchronized (this) {
      if (failed || closed) {
        return; // never report a later batch as durable
      }
      boolean idle = waiting == null;
      waiting = idle ? batch : merge(waiting, batch);
      waitingDurable.add(durable);
      if (!idle) {
        return; // merged into the batch that is already scheduled
      }
    }
    thread.execute(this::write);
  }

  /** How long the current write has been running; 0 if there is none. */
  long writeInProgressNanos() {
    return writing ? Math.max(0, System.nanoTime() - writeStartNanos) : 0;
  }

  /** Merges two consecutive batches. */
  static LogStorage.Batch merge(LogStorage.Batch first, LogStorage.Batch second) {
    long kept = second.appendFromIndex() - first.appendFromIndex();
    if (kept <= 0 || kept > first.entries().size()) {
      return second; // all entries of the first batch are overwritten or compacted
    }
    List<byte[]> entries = new ArrayList<>(first.entries().subList(0, (int) kept));
    entries.addAll(second.entries());
    long forgotten = Math.max(0, second.keepFromIndex() - first.appendFromIndex());
    return new LogStorage.Batch(
        second.state(),
        second.keepFromIndex(),
        first.appendFromIndex() + forgotten,
        entries.subList((int) forgotten, entries.size()));
  }

  private void write() {
    LogStorage.Batch batch;
    List<Runnable> durable;
    synchronized (this) {
      batch = waiting;
      durable = waitingDurable;
      waiting = null;
      waitingDurable = new ArrayList<>();
      if (failed) {
        return;
      }
    }
    writeStartNanos = System.nanoTime();
    writing = true;
    try {
      storage.write(batch);
    } catch (Exception | Error e) {
      synchronized (this) {
        failed = true;
      }
      listener.accept(e);
      return;
    } finally {
      writing = false;
    }
    durable.forEach(Runnable::run);
  }

  void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    thread.execute(
        () -> {
          try {
            storage.close();
          } finally {
            storageClosed.complete(null);
          }
        });
    thread.shutdown();
  }

  /** Completes when the storage is closed. */
  CompletableFuture<Void> whenClosed() {
    return storageClosed.copy();
  }
}
