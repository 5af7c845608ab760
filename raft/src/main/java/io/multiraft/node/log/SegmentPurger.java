package io.multiraft.node.log;

import io.multiraft.node.log.PinnedSegment.Remedy;
import io.multiraft.node.log.file.Deletion;
import io.multiraft.node.log.record.HousekeepingRecord.Purged;
import io.multiraft.node.log.segment.Segment;
import io.multiraft.node.log.segment.Segments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the oldest segment once no group needs an entry in it. What else is in it is written
 * again first, a few groups with each sync. When all of that is durable, a purged record is
 * written, and when that is durable too, the file is deleted or made a spare, in the background. On
 * the writer's thread.
 */
final class SegmentPurger {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentPurger.class);

  private static final int MAX_GROUPS_PER_SYNC = 512;
  private static final int MAX_LOGGED_GROUPS = 5;

  /** Groups compact a quarter of the log at once, since each compaction costs two large records. */
  private static final int RELEASED_PART_OF_LOG = 4;

  /** As many as a log with the default bound releases at once. */
  private static final int MAX_SPARES = 4;

  /** To write a tail of this size again costs less than a snapshot. */
  private static final long SMALL_TAIL_BYTES = 256 << 10;

  /** How often groups are asked to release the oldest segment while no new one starts. */
  static final long LOW_SPACE_REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Segments segments;
  private final LogState state;
  private final long maxLogBytes;
  private final long segmentBytes;
  private final List<Segment> inOrder;
  private final SnapshotSchedule schedule;

  private volatile Consumer<PinnedSegment> onPinnedSegment = pinned -> {};

  /**
   * When the newest segment started: the oldest one, and how many groups were asked to release it.
   */
  private long askedSequence;

  private int askedGroups;

  /** Where the log ended when it was opened. */
  private final long startOffset;

  /** See {@link #grownTo}; never reached once a segment has been filled. */
  private long askAfterOffset;

  /** When space was last found low and groups were asked; empty if never. */
  private OptionalLong lowSpaceReportNanos = OptionalLong.empty();

  /**
   * How many bytes may be written again: no more than new ones were written, or else a log with
   * more live entries than its bound would be rewritten for ever.
   */
  private long creditBytes;

  /** The oldest segment was found pinned when this many releases had happened; -1: not checked. */
  private long pinnedAtReleases = -1;

  /** While a file is being deleted, the next one is not purged. */
  private volatile boolean deleting;

  private volatile Throwable deletionFailure;

  SegmentPurger(Segments segments, LogState state, NodeLogConfig config, long startOffset) {
    this.segments = segments;
    this.state = state;
    this.maxLogBytes = config.maxLogBytes();
    this.segmentBytes = config.segmentBytes();
    this.startOffset = startOffset;
    this.askAfterOffset = startOffset;
    this.inOrder = new ArrayList<>(segments.inOrder());
    this.schedule = new SnapshotSchedule(state, maxLogBytes);
  }

  /** Sets who is asked to release old segments when the log nears its bound. */
  void onPinnedSegment(Consumer<PinnedSegment> listener) {
    onPinnedSegment = listener;
  }

  /** Counts bytes that were written for the first time. */
  void addCredit(long bytes) {
    creditBytes = Math.min(creditBytes + bytes, PinnedSegment.MAX_REWRITTEN_BYTES);
  }

  /** A new segment has started: the previous one is complete. */
  void segmentStarted(Segment next) {
    inOrder.add(next);
    askAfterOffset = Long.MAX_VALUE;
    pinnedAtReleases = -1;
    List<Integer> pinning = pinningGroups();
    // While they become fewer, the others only wait their turn for a snapshot.
    boolean overdue =
        askedSequence == oldest().header().sequence() && pinning.size() == askedGroups;
    askedSequence = oldest().header().sequence();
    askedGroups = pinning.size();
    askToRelease(pinning, overdue);
    schedule.plan(oldest().header().baseOffset(), next.header().baseOffset(), smallTailBytes());
  }

  /**
   * The log has grown to this offset. Each start begins a segment, so a node that restarts often
   * may never fill one. A log that is a segment beyond its bound therefore asks without that, each
   * time that its growth since the start has doubled: at first the groups may not be ready.
   */
  void grownTo(long endOffset) {
    if (endOffset > askAfterOffset) {
      askAfterOffset = endOffset + (endOffset - startOffset);
      if (olderBytes() - segmentBytes >= maxLogBytes) {
        askToRelease(pinningGroups(), false);
      }
    }
    schedule.askDue(endOffset, onPinnedSegment);
  }

  /** Writes are refused, so that no new segment will start. Rewriting would take more space. */
  void spaceIsLow(long nowNanos) {
    creditBytes = 0;
    if (lowSpaceReportNanos.isEmpty()
        || nowNanos - lowSpaceReportNanos.getAsLong() >= LOW_SPACE_REPORT_NANOS) {
      lowSpaceReportNanos = OptionalLong.of(nowNanos);
      askToRelease(pinningGroups(), false);
    }
  }

  /** Whether there is something to write or delete even if nobody submits anything. */
  boolean hasWork() {
    return !deleting && pinnedAtReleases != state.releases() && inOrder.size() > 1;
  }

  /** What to write with the next sync so that the oldest segment can be deleted; may be empty. */
  List<StagedWrite> nextRecords() {
    if (deleting) {
      return List.of();
    }
    pinnedAtReleases = state.releases();
    if (inOrder.size() < 2 || isPinned(oldest())) {
      return List.of();
    }
    long end = inOrder.get(1).header().baseOffset();
    SegmentContents contents = state.segmentContents(oldest().header().baseOffset());
    List<StagedWrite> records = new ArrayList<>();
    for (GroupLogState group : state.groups().values()) {
      int groupId = group.creation().groupId();
      if (group.stateOffset() < end || contents.toRestate().contains(groupId)) {
        contents.toRestate().remove(groupId);
        records.add(StagedWrite.Housekeeping.of(group.toRecord()));
        if (records.size() == MAX_GROUPS_PER_SYNC) {
          break;
        }
      }
    }
    if (records.isEmpty() && contents.hasNodeRecords()) {
      contents.nodeRecordsRestated();
      records.addAll(state.nodeState().toRecords());
    }
    if (records.isEmpty() && state.purged().firstSequence() <= oldest().header().sequence()) {
      records.add(StagedWrite.Housekeeping.of(new Purged(inOrder.get(1).header().sequence(), end)));
    }
    pinnedAtReleases = -1;
    return records;
  }

  /**
   * Everything written so far is durable: deletes the oldest segment if its purge is recorded.
   *
   * @param background runs the deletion, which takes many times as long as a sync
   * @param spaceIsLow whether spares must be given up
   * @throws IOException if the deletion before has failed
   */
  void afterSync(Executor background, boolean spaceIsLow) throws IOException {
    if (deletionFailure != null) {
      throw new IOException("cannot delete an old segment: " + deletionFailure, deletionFailure);
    }
    if (inOrder.size() > 1 && state.purged().firstSequence() > oldest().header().sequence()) {
      removeOldest(background, spaceIsLow);
    } else if (spaceIsLow && !deleting && segments.spares().count() > 0) {
      start(background, segments.spares()::deleteAll);
    }
  }

  private void removeOldest(Executor background, boolean spaceIsLow) {
    Segment purged = inOrder.remove(0);
    segments.remove(purged);
    state.removeSegment(purged.header().baseOffset());
    pinnedAtReleases = -1;
    boolean recycled = !spaceIsLow && hasRoomForSpare();
    long firstKept = oldest().header().sequence();
    start(
        background,
        () -> {
          if (recycled) {
            segments.spares().add(purged, segmentBytes);
          }
          segments.deleteBefore(firstKept);
        });
    askToRelease(pinningGroups(), false); // else a log that is beyond its bound would never shrink
  }

  /** Spares count against the log's bound, so they do not raise its peak size. */
  private boolean hasRoomForSpare() {
    int spares = segments.spares().count();
    return spares < MAX_SPARES && olderBytes() + spares * segmentBytes < maxLogBytes;
  }

  private void start(Executor background, Deletion deletion) {
    deleting = true;
    background.execute(() -> run(deletion));
  }

  private void run(Deletion deletion) {
    try {
      deletion.run();
      deleting = false;
    } catch (Throwable t) {
      LOG.warn("Failed to delete an old segment: {}", t.toString()); // the writer may have stopped
      deletionFailure = t;
    }
  }

  private Segment oldest() {
    return inOrder.get(0);
  }

  private boolean isPinned(Segment segment) {
    SegmentContents contents = state.segmentContents(segment.header().baseOffset());
    while (!contents.entries().isEmpty()) {
      Map.Entry<Integer, SegmentContents.Entries> next =
          contents.entries().entrySet().iterator().next();
      int groupId = next.getKey();
      long maxIndex = next.getValue().maxIndex();
      if (isNeeded(groupId, next.getValue())) {
        return true;
      }
      state.removeEntries(contents, groupId);
      GroupLogState group = state.groups().get(groupId);
      if (group != null && group.stateRefersTo(maxIndex)) {
        contents.toRestate().add(groupId);
      }
    }
    return false;
  }

  private boolean isNeeded(int groupId, SegmentContents.Entries entries) {
    GroupLogState group = state.groups().get(groupId);
    return group != null
        && group.needsEntries(entries.maxIndex(), inOrder.get(1).header().baseOffset());
  }

  /** Whether all segments but the newest have reached the log's bound. */
  boolean isAtBound() {
    return olderBytes() >= maxLogBytes;
  }

  /** The size of all segments but the newest. */
  private long olderBytes() {
    return inOrder.get(inOrder.size() - 1).header().baseOffset() - oldest().header().baseOffset();
  }

  /** Returns the groups that need the oldest segment; none while the log is within its bound. */
  private List<Integer> pinningGroups() {
    if (inOrder.size() < 2 || !isAtBound()) { // on a tiny disk the bound is 0
      return List.of();
    }
    return state.segmentContents(oldest().header().baseOffset()).entries().entrySet().stream()
        .filter(group -> isNeeded(group.getKey(), group.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * @param overdue whether these groups were asked before, and seem unable to take a snapshot
   */
  private void askToRelease(List<Integer> groupIds, boolean overdue) {
    if (groupIds.isEmpty()) {
      return;
    }
    LOG.info(
        "The log has reached its bound; groups asked to release its oldest segment: {}, such as {}",
        groupIds.size(),
        groupIds.subList(0, Math.min(groupIds.size(), MAX_LOGGED_GROUPS)));
    long releasedEnd =
        inOrder.get(Math.max(1, inOrder.size() / RELEASED_PART_OF_LOG)).header().baseOffset();
    long smallBytes = smallTailBytes();
    for (int groupId : groupIds) {
      long tailBytes = state.entryBytes(groupId);
      Remedy remedy = Remedy.SNAPSHOT;
      if ((tailBytes <= smallBytes || overdue) && tailBytes <= creditBytes) {
        creditBytes -= tailBytes;
        remedy = Remedy.REWRITE;
      }
      long lastIndex = lastIndexToRelease(groupId, releasedEnd);
      onPinnedSegment.accept(new PinnedSegment(groupId, lastIndex, tailBytes, remedy));
    }
  }

  /** Rewriting frees nothing, so all small tails together must leave room in the log. */
  private long smallTailBytes() {
    return Math.min(SMALL_TAIL_BYTES, maxLogBytes / 2 / Math.max(1, state.groups().size()));
  }

  /** Stops at the group's snapshot if that releases the oldest segment, so it needs no new one. */
  private long lastIndexToRelease(int groupId, long releasedEnd) {
    long wanted = state.maxIndexBefore(groupId, releasedEnd);
    long required = state.segmentContents(oldest().header().baseOffset()).maxIndex(groupId);
    long saved = state.groups().get(groupId).snapshotIndex();
    return saved < required ? wanted : Math.min(wanted, saved);
  }
}
