package io.multiraft.node.log;

import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.segment.BlockHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;

/**
 * What one event loop writes in one turn: everything that its groups have staged, and meta records.
 * After a crash either all of it is in the log or nothing. Filled by one thread, submitted once.
 */
public final class Batch {
  private final Executor executor;
  private final List<StagedWrite> staged;
  private final List<Runnable> callbacks;

  /** How many of the staged writes come before each callback. */
  private int[] callbackPositions;

  private int[] bodyOffsets = {};
  private byte[] buffer;

  /**
   * @param executor completes the batch: the event loop that owns its groups
   */
  public Batch(Executor executor) {
    this(executor, 1, 1);
  }

  private Batch(Executor executor, int expectedWrites, int expectedCallbacks) {
    this.executor = executor;
    staged = new ArrayList<>(expectedWrites);
    callbacks = new ArrayList<>(expectedCallbacks);
    callbackPositions = new int[Math.max(1, expectedCallbacks)];
  }

  /** Returns an empty batch for the same executor, with room for as much as this one has. */
  public Batch next() {
    return new Batch(executor, staged.size(), callbacks.size());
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

  /** Whether it writes entries again that are in the log already. */
  boolean rewritesTail() {
    for (StagedWrite write : staged) {
      if (write instanceof StagedWrite.Entries entries && entries.rewritesTail()) {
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
    bodyOffsets = new int[staged.size()];
    for (int i = 0; i < bodyOffsets.length; i++) {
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
    for (int i = 0; i < bodyOffsets.length; i++) {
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
    for (int i = 0; i < bodyOffsets.length; i++) {
      while (called < callbacks.size() && callbackPositions[called] <= i) {
        callbacks.get(called++).run();
      }
      if (staged.get(i) instanceof StagedWrite.Entries entries) {
        entries.log().markDurable(entries, bodyLogOffset + bodyOffsets[i]);
      }
    }
    while (called < callbacks.size()) {
      callbacks.get(called++).run();
    }
  }
}
