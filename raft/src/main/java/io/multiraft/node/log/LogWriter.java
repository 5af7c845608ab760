package io.multiraft.node.log;

import io.multiraft.node.log.file.FreeSpace;
import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.segment.BlockHeader;
import io.multiraft.node.log.segment.SegmentWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Writes all batches that are waiting, syncs once, completes them in order, and starts again. What
 * arrives during a sync shares the next one; no timer delays a sync.
 *
 * <p>A failed write or sync is never retried: the kernel may have dropped the data, and would then
 * report success. The writer stops, and nothing completes any more.
 */
final class LogWriter implements LogDriver.Steps {
  private static final Submission STOP =
      new Submission(new Batch(Runnable::run), EncodedBatch.EMPTY);

  /** Begins a round without anything to write. */
  private static final Submission WAKE =
      new Submission(new Batch(Runnable::run), EncodedBatch.EMPTY);

  private final SegmentWriter segments;
  private final LogState state;
  private final SegmentPurger purger;
  private final FreeSpace space;
  private final long groupIndexIntervalBytes;
  private final LogDriver driver;
  private final Consumer<Throwable> onFatal;
  private final BlockingQueue<Submission> submitted = new LinkedBlockingQueue<>();
  private final Map<Object, Batch> deferred = new ConcurrentHashMap<>();
  private final BatchBuffers buffers = new BatchBuffers();
  private final RecentWriters writers = new RecentWriters();
  private final AtomicLong pendingBytes = new AtomicLong();
  private final List<Submission> toWrite = new ArrayList<>();
  private final List<WrittenBatch> unsynced = new ArrayList<>();
  private LongConsumer onSyncNanos = nanos -> {};
  private boolean hasUnsynced;
  private boolean recoveredSegmentsIndexed;
  private boolean stopping;

  private volatile long durableOffset;
  private volatile boolean failed;
  private volatile boolean stopped;
  private volatile long roundStartNanos;
  private volatile boolean roundInProgress;
  private volatile Counters counters = new Counters(0, 0, 0);

  private record Submission(Batch batch, EncodedBatch body) {}

  private record WrittenBatch(Submission submission, long bodyLogOffset) {}

  /** Counters so far, replaced as a whole by the writer thread. */
  record Counters(long syncs, long batches, long bytes) {}

  LogWriter(
      SegmentWriter segments,
      LogState state,
      SegmentPurger purger,
      FreeSpace space,
      long groupIndexIntervalBytes,
      LogDriver driver,
      Consumer<Throwable> onFatal) {
    this.segments = segments;
    this.state = state;
    this.purger = purger;
    this.space = space;
    this.groupIndexIntervalBytes = groupIndexIntervalBytes;
    this.driver = driver;
    this.onFatal = onFatal;
    this.durableOffset = segments.endOffset();
  }

  /** Sets who receives the duration of each sync. Called before the first {@link #submit}. */
  void onSyncNanos(LongConsumer listener) {
    onSyncNanos = listener;
  }

  void submit(Batch batch) {
    submitted.add(encode(batch));
    driver.workAvailable();
  }

  /** Adds a batch to the next round, but begins none. */
  void defer(Object key, Batch batch) {
    deferred.put(key, batch);
  }

  void syncDeferred() {
    if (!deferred.isEmpty()) {
      wake();
    }
  }

  private Submission encode(Batch batch) {
    EncodedBatch body = batch.encode(buffers::take);
    pendingBytes.addAndGet(body.length());
    return new Submission(batch, body);
  }

  long pendingBytes() {
    return pendingBytes.get();
  }

  /** Everything before this log offset is durable. */
  long durableOffset() {
    return durableOffset;
  }

  boolean hasOtherWriterThan(int groupId) {
    return writers.hasOtherThan(groupId, driver.nanoTime());
  }

  Counters counters() {
    return counters;
  }

  /** How long the current write and sync has been running; 0 if there is none. */
  long syncInProgressNanos() {
    long startNanos = roundStartNanos;
    return roundInProgress ? Math.max(0, driver.nanoTime() - startNanos) : 0;
  }

  /** Writes what was submitted before, then a block that proves it durable, and stops. */
  void stop() {
    submitted.add(STOP);
    driver.workAvailable();
    driver.awaitStopped();
  }

  @Override
  public void awaitWork() {
    step(
        () -> {
          if (!purger.hasWork()) {
            toWrite.add(submitted.take());
          }
        });
  }

  @Override
  public void write() {
    step(
        () -> {
          submitted.drainTo(toWrite);
          roundStartNanos = driver.nanoTime();
          roundInProgress = true;
          writeDeferred();
          for (Submission submission : toWrite) {
            write(submission);
          }
          toWrite.clear();
          List<StagedWrite> restated = stopping ? List.of() : purger.nextRecords();
          if (!restated.isEmpty()) {
            indexRecoveredSegments();
            append(internalBatch(restated));
          }
        });
  }

  @Override
  public void sync() {
    step(
        () -> {
          syncAndComplete();
          if (stopping) {
            writeCleanEnd();
          } else {
            if (space.isLow()) {
              purger.spaceIsLow(driver.nanoTime());
            }
            purger.grownTo(durableOffset);
            purger.afterSync(this::runInBackground, space.isLow());
            if (purger.hasWork()) {
              driver.workAvailable();
            }
          }
          roundInProgress = false;
        });
  }

  /** Another round follows the task, in which the purger goes on or reports a failure. */
  private void runInBackground(Runnable task) {
    driver.runInBackground(
        () -> {
          task.run();
          wake();
        });
  }

  /** Makes sure that another round begins. Any thread. */
  void wake() {
    if (!submitted.contains(WAKE)) { // they would pile up while the disk hangs
      submitted.add(WAKE);
    }
    driver.workAvailable();
  }

  @Override
  public boolean isStopped() {
    return stopped;
  }

  private interface Step {
    void run() throws Exception;
  }

  private void step(Step step) {
    if (stopped) {
      return;
    }
    try {
      step.run();
    } catch (Throwable e) {
      failed = true;
      stopped = true;
      closeSegments(e);
      onFatal.accept(
          new IOException(
              "failed to write the log, the last batches may be lost: " + e.getMessage(), e));
    }
  }

  private void closeSegments(Throwable failure) {
    try {
      segments.close();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** Whether a write or sync has failed; nothing is written any more. */
  boolean failed() {
    return failed;
  }

  private void writeDeferred() throws IOException {
    if (deferred.isEmpty()) {
      return; // most rounds, which then need no copy
    }
    for (Object key : List.copyOf(deferred.keySet())) {
      write(encode(deferred.remove(key)));
    }
  }

  private void write(Submission submission) throws IOException {
    if (submission.equals(STOP)) {
      stopping = true;
    } else if (!stopping && !submission.equals(WAKE)) {
      indexRecoveredSegments();
      if (!segments.fits(submission.body())) {
        syncAndComplete();
        roll();
      }
      unsynced.add(new WrittenBatch(submission, append(submission)));
      writers.wrote(submission.batch().writes(), roundStartNanos);
      buffers.release(submission.batch().buffer()); // the segment's writer has copied it
      if (!submission.batch().rewritesTail()) {
        purger.addCredit(submission.body().length());
      }
      if (segments.endOffset() - state.lastGroupIndexOffset() >= groupIndexIntervalBytes) {
        append(internalBatch(List.of(StagedWrite.Housekeeping.of(state.groupIndex()))));
      }
    }
  }

  /**
   * Recovery starts a segment without a group index for the previous ones. It is written with the
   * first batch only, so that a start without writes leaves nothing in the log.
   */
  private void indexRecoveredSegments() throws IOException {
    Optional<Long> unindexedBase =
        recoveredSegmentsIndexed ? Optional.empty() : state.firstUnindexedSegment();
    recoveredSegmentsIndexed = true;
    if (unindexedBase.isPresent()) {
      append(segmentIndex(unindexedBase.get()));
    }
  }

  /**
   * Repeats the last purged record too: if its only copy were damaged, the deleted segments would
   * seem to be lost.
   */
  private Submission segmentIndex(long fromBase) {
    return internalBatch(
        List.of(
            StagedWrite.Housekeeping.of(state.segmentGroupIndex(fromBase)),
            StagedWrite.Housekeeping.of(state.purged())));
  }

  private void roll() throws IOException {
    if (purger.isAtBound()) {
      driver.awaitBackground(); // else the log would grow while deletions are slow or hang
    }
    long fullBase = segments.segment().header().baseOffset();
    segments.zeroFillAhead(!space.isLow());
    segments.roll();
    state.startSegment(segments.segment().header().baseOffset());
    append(segmentIndex(fullBase));
    purger.segmentStarted(segments.segment());
  }

  /** The header of the last block proves that everything before it is durable. */
  private void writeCleanEnd() throws IOException {
    append(
        state.isIndexed()
            ? STOP
            : internalBatch(List.of(StagedWrite.Housekeeping.of(state.groupIndex()))));
    segments.sync();
    segments.close();
    stopped = true;
  }

  /** Records that the log writes by itself; nobody waits for them. */
  private static Submission internalBatch(List<StagedWrite> records) {
    Batch batch = new Batch(Runnable::run).addAll(records);
    return new Submission(batch, batch.encode());
  }

  private long append(Submission submission) throws IOException {
    long bodyOffset = segments.append(submission.body());
    submission.batch().applyTo(state, bodyOffset);
    hasUnsynced = true;
    return bodyOffset;
  }

  private void syncAndComplete() throws IOException {
    if (!hasUnsynced) {
      return;
    }
    long startNanos = driver.nanoTime();
    segments.sync();
    onSyncNanos.accept(driver.nanoTime() - startNanos);
    durableOffset = segments.endOffset();
    hasUnsynced = false;
    long bytes = 0;
    Map<Executor, List<WrittenBatch>> byExecutor = new LinkedHashMap<>();
    for (WrittenBatch written : unsynced) {
      Submission submission = written.submission();
      bytes += BlockHeader.BYTES + submission.body().length();
      pendingBytes.addAndGet(-submission.body().length());
      byExecutor
          .computeIfAbsent(submission.batch().executor(), executor -> new ArrayList<>())
          .add(written);
    }
    Counters last = counters;
    counters =
        new Counters(last.syncs() + 1, last.batches() + unsynced.size(), last.bytes() + bytes);
    unsynced.clear();
    space.written(bytes);
    byExecutor.forEach(this::complete);
  }

  private void complete(Executor executor, List<WrittenBatch> batches) {
    try {
      executor.execute(() -> complete(batches));
    } catch (RejectedExecutionException e) {
      // The event loop has ended, and with it the groups that waited for these batches.
      return;
    }
  }

  /** A callback that throws would leave the following ones waiting for ever. */
  private void complete(List<WrittenBatch> batches) {
    try {
      batches.forEach(written -> written.submission().batch().complete(written.bodyLogOffset()));
    } catch (Throwable t) {
      onFatal.accept(t);
    }
  }
}
