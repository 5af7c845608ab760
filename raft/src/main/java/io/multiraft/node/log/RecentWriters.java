package io.multiraft.node.log;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Knows whether a group has had the log to itself lately. Thread-safe. */
final class RecentWriters {
  static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** How many of the two times below are set. */
  private int known;

  private int lastGroupId;
  private long lastNanos;

  /** When a group other than the last one wrote. */
  private long otherNanos;

  /** Notes the groups that append entries with these writes; stops at the second group. */
  synchronized void wrote(List<StagedWrite> writes, long nowNanos) {
    for (int i = 0; i < writes.size() && (known < 2 || otherNanos != nowNanos); i++) {
      if (writes.get(i) instanceof StagedEntries entries && !entries.rewritesTail()) {
        if (known == 0 || entries.groupId() != lastGroupId) {
          known = Math.min(2, known + 1);
          otherNanos = lastNanos;
          lastGroupId = entries.groupId();
        }
        lastNanos = nowNanos;
      }
    }
  }

  synchronized boolean hasOtherThan(int groupId, long nowNanos) {
    return groupId == lastGroupId
        ? known == 2 && nowNanos - otherNanos < RECENT_NANOS
        : known > 0 && nowNanos - lastNanos < RECENT_NANOS;
  }
}
