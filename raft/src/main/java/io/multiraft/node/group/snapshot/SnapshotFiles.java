package io.multiraft.node.group.snapshot;

import io.multiraft.node.StateMachine;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.log.snapshot.SnapshotWriter;
import io.multiraft.node.log.snapshot.StoredSnapshot;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has workers write, verify and delete a group's snapshot files. Used on the group's event loop,
 * where it also reports results.
 */
final class SnapshotFiles {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);

  private final ReplicaHandle group;
  private final SnapshotResources context;
  private final Consumer<Runnable> loop;
  private volatile boolean stopped;

  /** The task that waits or runs, else null. */
  private Task task;

  SnapshotFiles(ReplicaHandle group, SnapshotResources context, Consumer<Runnable> loop) {
    this.group = group;
    this.context = context;
    this.loop = loop;
  }

  /**
   * Writes and closes a snapshot, and releases the permit.
   *
   * @param onWritten receives the size of the file once it is durable
   */
  void write(
      SnapshotMeta meta,
      StateMachine.Snapshot snapshot,
      Permit permit,
      Consumer<Long> onWritten,
      Consumer<Throwable> onFailure) {
    String owner = group.uid();
    Task writing = new Task(permit);
    run(writing, () -> write(writing, owner, meta, snapshot), onWritten, onFailure);
  }

  /** Reads a whole snapshot, and releases the permit. */
  void verify(
      StoredSnapshot snapshot, Permit permit, Runnable onIntact, Consumer<Throwable> onFailure) {
    Callable<Void> read =
        () -> {
          snapshot.verify(() -> stopped);
          return null;
        };
    run(new Task(permit), read, nothing -> onIntact.run(), onFailure);
  }

  /** The worker releases the permit, so that it does not wait for the loop. */
  private <T> void run(
      Task next, Callable<T> call, Consumer<T> onResult, Consumer<Throwable> onFailure) {
    task = next;
    Runnable work =
        () -> {
          try {
            T result = call.call();
            report(() -> onResult.accept(result));
          } catch (Throwable t) {
            Throwable failure = FatalErrors.rethrowIfFatal(t);
            report(() -> onFailure.accept(failure));
          } finally {
            next.release();
          }
        };
    context.writing().acquire(() -> context.pools().longTasks().execute(work));
  }

  private void report(Runnable outcome) {
    loop.accept(
        () -> {
          task = null;
          outcome.run();
        });
  }

  /**
   * Releases the permits of a state machine that has stopped writing to other groups. Its snapshot
   * is still used if it is completed. Returns whether a task holds or awaits permits.
   */
  boolean expire(long nowNanos) {
    if (task == null || task.released.get()) {
      return false;
    }
    long steps = task.steps.get();
    if (steps != task.seenSteps || !task.isInStateMachine()) {
      task.seenSteps = steps;
      task.seenNanos = nowNanos;
    } else if (nowNanos - task.seenNanos > WorkerPools.STUCK_NANOS) {
      LOG.warn("The state machine of {} is stuck writing a snapshot; other groups go on", group);
      task.release();
    }
    return true;
  }

  private long write(Task writing, String owner, SnapshotMeta meta, StateMachine.Snapshot snapshot)
      throws IOException {
    Closeable closing = () -> close(writing, snapshot);
    try (closing;
        SnapshotWriter writer = context.store().write(group.groupId(), owner, meta)) {
      OutputStream out = new BufferedOutputStream(whileRunning(writing, writer));
      writing.steps.incrementAndGet();
      try {
        // A removal stops this first and then cancels open files, so that none is left over.
        requireRunning();
        snapshot.writeTo(out);
        out.flush();
        requireRunning(); // the state machine may have swallowed the exception
      } finally {
        writing.steps.incrementAndGet();
      }
      writer.commit();
      return writer.fileBytes();
    }
  }

  private void close(Task writing, StateMachine.Snapshot snapshot) {
    writing.steps.incrementAndGet();
    if (stopped) {
      writing.release(); // nobody would notice any more if it is stuck
    }
    snapshot.close();
  }

  /** Aborts the write when the replica stops, which frees the permit for other groups. */
  private OutputStream whileRunning(Task writing, OutputStream writer) {
    return new FilterOutputStream(writer) {
      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        requireRunning();
        writing.steps.incrementAndGet();
        try {
          out.write(from, offset, length);
        } finally {
          writing.steps.incrementAndGet();
        }
        requireRunning();
      }
    };
  }

  private void requireRunning() throws IOException {
    if (stopped) {
      throw new IOException("the replica has stopped");
    }
  }

  /** Deletes the snapshots that end before this entry. */
  void deleteBefore(long index) {
    context.pools().longTasks().execute(() -> delete(index));
  }

  private void delete(long beforeIndex) {
    try {
      context.store().deleteBefore(group.groupId(), beforeIndex);
    } catch (IOException e) {
      LOG.warn("Failed to delete old snapshots of {}: {}", group, e.toString());
    }
  }

  void stop() {
    stopped = true;
    if (task != null && task.isInStateMachine()) {
      task.release(); // it may never return
    }
  }

  /** The permits and the progress of a write or a verification. */
  private final class Task {
    private final Runnable releasePermit;
    private final AtomicBoolean released = new AtomicBoolean();

    /** Counts the worker's changes between our code and that of the state machine. */
    private final AtomicLong steps = new AtomicLong();

    // What the loop has seen last, and since when.
    private long seenSteps;
    private long seenNanos;

    Task(Permit permit) {
      releasePermit = permit.handOver();
    }

    boolean isInStateMachine() {
      return steps.get() % 2 == 1;
    }

    /** Only once the worker has begun. May be repeated, on any thread. */
    void release() {
      if (!released.getAndSet(true)) {
        context.writing().release();
        releasePermit.run();
      }
    }
  }
}
