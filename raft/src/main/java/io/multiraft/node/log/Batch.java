package io.multiraft.node.log;

import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.segment.BlockHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;

/**
 * What one event loop writes in one turn: everything that its groups have staged, and meta records.
 * After a crash either all of it is in the log or nothing. Filled by one thread, then submitted.
 */
public final class Batch {
  private static final int MAX_SPARES = 4;

  private final Executor executor;
  private final List<StagedWrite> staged = new ArrayList<>();
  private final List<Runnable> callbacks = new ArrayList<>();

  /** Completed batches for {@link #next}; null until that is called. Used on the executor. */
  private Deque<Batch> spares;

  /** How many of the staged writes come before each callback. */
  private int[] callbackPositions = new int[1];

  private int[] bodyOffsets = {};
  private byte[] buffer;

  /**
   * @param executor completes the batch: the event loop that owns its groups
   */
  public Batch(Executor executor) {
    this.executor = executor;
  }

  /**
   * Returns an empty batch for the same executor: if possible a completed one, whose lists have
   * room for a turn. So this batch must not be used after it was submitted. On the executor.
   */
  public Batch next() {
    spares = spares == null ? new ArrayDeque<>(MAX_SPARES) : spares;
    Batch next = spares.isEmpty() ? new Batch(executor) : spares.removeLast();
    next.spares = spares;
    return next;
  }

  /** Moves everything that the group has staged into this batch. */
  public Batch add(GroupLog log) {
    log.moveStagedTo(staged);
    return this;
  }

  /** Adds a meta record after everything that was added before. */
  public Batch add(LifecycleRecord meta) {
    staged.add(StagedWrite.Lifecycle.of(meta));
    return this;
  }

  /**
   * Runs on the batch's executor when this batch and all earlier ones are durable, and before the
   * callbacks of what is added later.
   */
  public Batch onDurable(Runnable callback) {
    if (callbacks.size() == callbackPositions.length) {
      callbackPositions = Arrays.copyOf(callbackPositions, 2 * callbackPositions.length);
    }
    callbackPositions[callbacks.size()] = staged.size();
    callbacks.add(callback);
    return this;
  }

  /** Whether there is nothing to write. */
  public boolean isEmpty() {
    return staged.isEmpty();
  }

  Executor executor() {
    return executor;
  }

  Batch addAll(List<? extends StagedWrite> writes) {
    staged.addAll(writes);
    return this;
  }

  List<StagedWrite> writes() {
    return staged;
  }

  /** Whether it writes entries again that are in the log already. */
  boolean rewritesTail() {
    for (StagedWrite write : staged) {
      if (write instanceof StagedEntries entries && entries.rewritesTail()) {
        return true;
      }
    }
    return false;
  }

  /** Encodes the records into a new array. */
  EncodedBatch encode() {
    return encode(byte[]::new);
  }

  /**
   * Encodes the records. Called by the submitting thread, to spare the writer's.
   *
   * @param buffers returns an array of at least the given size
   */
  EncodedBatch encode(IntFunction<byte[]> buffers) {
    long recordBytes = 0;
    long copiedBytes = 0;
    for (StagedWrite write : staged) {
      recordBytes += write.recordBytes();
      copiedBytes += write.copiedBytes();
    }
    int padding = EncodedBatch.paddedLength(recordBytes) - (int) recordBytes;
    buffer = buffers.apply((int) copiedBytes + padding);
    EncodedBatch.Builder body = new EncodedBatch.Builder(buffer);
    if (bodyOffsets.length < staged.size()) {
      bodyOffsets = new int[Math.max(staged.size(), 2 * bodyOffsets.length)];
    }
    for (int i = 0; i < staged.size(); i++) {
      bodyOffsets[i] = body.length();
      staged.get(i).encode(body);
    }
    return body.build();
  }

  /** The array that it was encoded into. */
  byte[] buffer() {
    return buffer;
  }

  /** Updates the state of the log, now that the body is written at this log offset. */
  void applyTo(LogState state, long bodyLogOffset) {
    for (int i = 0; i < staged.size(); i++) {
      staged
          .get(i)
          .applyTo(state, bodyLogOffset - BlockHeader.BYTES, bodyLogOffset + bodyOffsets[i]);
    }
  }

  /**
   * Reports their log offset to appended entries, and runs the callbacks, each after what was added
   * before it. On the executor.
   */
  void complete(long bodyLogOffset) {
    int called = 0;
    for (int i = 0; i < staged.size(); i++) {
      while (called < callbacks.size() && callbackPositions[called] <= i) {
        callbacks.get(called++).run();
      }
      if (staged.get(i) instanceof StagedEntries entries) {
        entries.log().markDurable(entries, bodyLogOffset + bodyOffsets[i]);
      }
    }
    while (called < callbacks.size()) {
      callbacks.get(called++).run();
    }
    if (spares != null && spares.size() < MAX_SPARES) {
      staged.clear();
      callbacks.clear();
      buffer = null;
      spares.addLast(this);
    }
  }
}
