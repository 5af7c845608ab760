package io.multiraft.node.log;

import io.multiraft.node.log.PinnedSegment.Remedy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Spreads the snapshots that the log's bound requires. Groups that are written evenly would all
 * need one at the same time, so they are asked before, one by one, and as late as possible. Time is
 * counted in log offsets. On the writer's thread.
 */
final class SnapshotSchedule {
  /** Up to this many groups are not asked early, since that makes snapshots more frequent. */
  static final int MAX_UNSCHEDULED_GROUPS = 16;

  /** Snapshots are at most this part of the log apart. */
  private static final int MAX_GAP_PART_OF_LOG = 512;

  /** Groups that are behind their schedule, as after a restart, are asked this much faster. */
  private static final int CATCH_UP_FACTOR = 4;

  /** A request, and the log offset at which it is due. */
  private record Due(long offset, PinnedSegment request) {}

  private final LogState state;
  private final long maxLogBytes;

  /** By offset; at most one for each group. */
  private final Deque<Due> schedule = new ArrayDeque<>();

  SnapshotSchedule(LogState state, long maxLogBytes) {
    this.state = state;
    this.maxLogBytes = maxLogBytes;
  }

  /**
   * Replaces the schedule when a segment has started.
   *
   * @param oldestBase where the log starts
   * @param now where the new segment starts
   * @param smallTailBytes a tail of up to this size is written again, and needs no snapshot
   */
  void plan(long oldestBase, long now, long smallTailBytes) {
    schedule.clear();
    if (now - oldestBase < maxLogBytes / 3) {
      return; // nobody is asked more than half a log early
    }
    List<Due> deadlines = deadlines(now, smallTailBytes);
    if (deadlines.size() <= MAX_UNSCHEDULED_GROUPS) {
      return;
    }
    long gapBytes = maxLogBytes / Math.max(MAX_GAP_PART_OF_LOG, 2L * deadlines.size());
    long latest = Long.MAX_VALUE;
    for (int i = deadlines.size() - 1; i >= 0; i--) {
      latest = Math.min(latest, deadlines.get(i).offset()) - gapBytes;
      long earliest = now + i * gapBytes / CATCH_UP_FACTOR;
      schedule.addFirst(new Due(Math.max(earliest, latest), deadlines.get(i).request()));
    }
  }

  /** Passes on the requests that are due once the log ends at this offset. */
  void askDue(long endOffset, Consumer<PinnedSegment> groups) {
    while (!schedule.isEmpty() && schedule.getFirst().offset() <= endOffset) {
      groups.accept(schedule.removeFirst().request());
    }
  }

  /** When the bound reaches each group's first entry after its snapshot, if it has not yet. */
  private List<Due> deadlines(long now, long smallTailBytes) {
    List<Due> deadlines = new ArrayList<>();
    for (GroupLogState group : state.groups().values()) {
      int groupId = group.creation().groupId();
      long tailBytes = state.entryBytes(groupId);
      if (tailBytes <= smallTailBytes) {
        continue;
      }
      OptionalLong base = state.firstSegmentAfterSnapshot(group);
      if (base.isPresent() && base.getAsLong() + maxLogBytes > now) {
        long maxIndex = state.segmentContents(base.getAsLong()).maxIndex(groupId);
        PinnedSegment request =
            new PinnedSegment(groupId, maxIndex, tailBytes, Remedy.EARLY_SNAPSHOT);
        deadlines.add(new Due(base.getAsLong() + maxLogBytes, request));
      }
    }
    deadlines.sort(Comparator.comparingLong(Due::offset));
    return deadlines;
  }
}
