package io.multiraft.node.log;

import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.FreeSpace;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.segment.SegmentWriter;
import io.multiraft.node.log.segment.Segments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The write-ahead log that all groups of a node share. Event loops append to their {@link
 * GroupLog}s, and submit everything staged in a turn as one {@link Batch}. One thread writes all
 * waiting batches, syncs once, and completes them in order on their executors.
 */
public final class NodeLog implements AutoCloseable {
  private static final long MAX_GROUP_INDEX_INTERVAL_BYTES = 1 << 20;

  private final NodeLogConfig config;
  private final Segments segments;
  private final CacheBudget budget;
  private final RecoveredState recovered;
  private final LogWriter writer;
  private final SegmentPurger purger;
  private final FreeSpace space;
  private volatile boolean closed;

  private NodeLog(
      NodeLogConfig config,
      Segments segments,
      CacheBudget budget,
      RecoveredState recovered,
      LogWriter writer,
      SegmentPurger purger,
      FreeSpace space) {
    this.config = config;
    this.segments = segments;
    this.budget = budget;
    this.recovered = recovered;
    this.writer = writer;
    this.purger = purger;
    this.space = space;
  }

  /**
   * Recovers the log in {@code directory} and starts its writer.
   *
   * @param files the file layer
   * @param directory the node's data directory, the one its identity was opened in
   * @param config bounds, and the open identity
   * @param onFatal runs once, on the writer's thread, if a write or sync fails: no batch completes
   *     any more, and the process must exit
   * @throws LogDamagedException if the log is damaged and the affected groups are unknown
   * @throws IOException if a file operation failed
   */
  public static NodeLog open(
      FileLayer files, Path directory, NodeLogConfig config, Consumer<Throwable> onFatal)
      throws IOException {
    LogDriver thread = LogDriver.thread("log-writer-" + config.identity().nodeId());
    return open(files, directory, config, thread, onFatal);
  }

  /**
   * Like {@link #open(FileLayer, Path, NodeLogConfig, Consumer)}, with a driver for the writer.
   *
   * @param driver started after recovery
   */
  public static NodeLog open(
      FileLayer files,
      Path directory,
      NodeLogConfig config,
      LogDriver driver,
      Consumer<Throwable> onFatal)
      throws IOException {
    Path logDirectory = directory.resolve(SegmentName.DIRECTORY);
    files.createDirectories(logDirectory);
    Segments segments = new Segments(files, logDirectory);
    CacheBudget budget = new CacheBudget(config.nodeCacheBytes());
    Replay replay = new Replay(id -> groupLog(id, config, segments, budget));
    SegmentWriter tail = new SegmentWriter(segments, config.identity(), config.segmentBytes());
    FreeSpace space = new FreeSpace(files, logDirectory, config.reserveBytes());
    try {
      long endOffset = Recovery.run(segments, config.identity(), replay, tail);
      config.identity().recordLog(files, directory, endOffset);
      space.check();
    } catch (IOException | RuntimeException e) {
      tail.close();
      throw e;
    }
    RecoveredState recovered = replay.recovered();
    SegmentPurger purger = new SegmentPurger(segments, replay.state(), config, tail.endOffset());
    long groupIndexIntervalBytes =
        Math.min(MAX_GROUP_INDEX_INTERVAL_BYTES, config.segmentBytes() / 8);
    LogWriter writer =
        new LogWriter(
            tail, replay.state(), purger, space, groupIndexIntervalBytes, driver, onFatal);
    NodeLog log = new NodeLog(config, segments, budget, recovered, writer, purger, space);
    driver.start(writer);
    return log;
  }

  /**
   * Sets who is asked to release old segments when the log nears its bound. Called on the writer's
   * thread, so it must not block. Set before the first {@link #submit}.
   */
  public void onPinnedSegment(Consumer<PinnedSegment> listener) {
    purger.onPinnedSegment(listener);
  }

  /** Sets who receives the duration of each sync, like {@link #onPinnedSegment}. */
  public void onSyncNanos(LongConsumer listener) {
    writer.onSyncNanos(listener);
  }

  /**
   * Whether proposals must be refused because the disk is nearly full; compactions and removals
   * still work. Any thread, never blocks.
   */
  public boolean isLowOnSpace() {
    return space.isLow();
  }

  /**
   * Whether followers, too, must refuse commands. A full disk would stop the node, and it could not
   * start again. Any thread, never blocks.
   */
  public boolean isOutOfSpace() {
    return space.isExhausted();
  }

  /**
   * Checks the free disk space. Called periodically, since other programs use and free space too.
   * Any thread.
   */
  public boolean checkSpace() {
    boolean low = space.check();
    if (low) {
      writer.wake(); // it asks groups to release old segments
    }
    return low;
  }

  /** Frees the space of old segments that were kept for recycling. Any thread; blocks. */
  public void deleteSpares() throws IOException {
    segments.spares().deleteAll();
  }

  /** The state of the log when it was opened. */
  public RecoveredState recovered() {
    return recovered;
  }

  /**
   * Creates the log of a new member and stages its creation; the first batch that it is added to
   * makes it durable. Any thread; the log then belongs to the group's event loop.
   */
  public GroupLog create(LifecycleRecord.GroupCreated creation) {
    GroupLog log = groupLog(creation.groupId(), config, segments, budget);
    log.stageCreation(creation);
    return log;
  }

  /**
   * Submits a batch. Any thread, never blocks. After {@link #close} or a fatal failure the batch
   * never completes: the process is about to exit.
   */
  public void submit(Batch batch) {
    if (!closed && !writer.failed()) {
      writer.submit(batch);
    }
  }

  /**
   * Like {@link #submit}, but causes no sync of its own, behind which other writes would wait. The
   * batch is written with the next one, or after {@link #syncDeferred}. It may overtake submitted
   * ones.
   *
   * @param key a batch that still waits with an equal key is dropped, so that they do not pile up
   *     while the disk hangs
   */
  public void defer(Object key, Batch batch) {
    if (!closed && !writer.failed()) {
      writer.defer(key, batch);
    }
  }

  /** Begins to write the deferred batches, if there still are any. Any thread, never blocks. */
  public void syncDeferred() {
    writer.syncDeferred();
  }

  /** Whether proposals must be refused because too much is pending. Any thread, never blocks. */
  public boolean overloaded() {
    return writer.pendingBytes() >= config.maxPendingBytes();
  }

  /** Whether another group has appended entries within the last minute. Any thread. */
  public boolean hasOtherWriterThan(int groupId) {
    return writer.hasOtherWriterThan(groupId);
  }

  /** Bytes submitted and not yet durable. */
  public long pendingBytes() {
    return writer.pendingBytes();
  }

  /**
   * How long the current write and sync has been running, to detect a hung disk; 0 if there is
   * none.
   */
  public long syncInProgressNanos() {
    return writer.syncInProgressNanos();
  }

  /** Everything before this log offset is durable. Never decreases. Any thread. */
  public long durableOffset() {
    return writer.durableOffset();
  }

  /** Counters since the log was opened. */
  public LogCounters metrics() {
    LogWriter.Counters counters = writer.counters();
    return new LogCounters(
        counters.syncs(),
        counters.batches(),
        counters.bytes(),
        segments.count(),
        writer.pendingBytes());
  }

  /** Writes and syncs all submitted batches, records the clean end, and stops. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      writer.stop();
    }
  }

  private static GroupLog groupLog(
      int groupId, NodeLogConfig config, Segments segments, CacheBudget budget) {
    EntryCache cache = new EntryCache(config.groupCacheBytes(), budget);
    budget.register(cache);
    return new GroupLog(groupId, segments, cache);
  }
}
