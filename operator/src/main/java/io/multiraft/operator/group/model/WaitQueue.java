package io.multiraft.operator.group.model;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Groups that wait for their turn, oldest first. Holds each group at most once. Thread-safe. */
public final class WaitQueue {
  /** When a waiting group is reconciled even if its turn has not come. */
  public static final Duration RECHECK_AFTER = Duration.ofMinutes(5);

  private final Set<GroupName> groups = new LinkedHashSet<>();

  /** A group that is waiting already keeps its place. */
  public synchronized void add(GroupName group) {
    groups.add(group);
  }

  public synchronized void remove(GroupName group) {
    groups.remove(group);
  }

  /** Removes and returns up to this many groups. */
  public synchronized List<GroupName> poll(long count) {
    List<GroupName> first = groups.stream().limit(count).toList();
    first.forEach(groups::remove);
    return first;
  }
}
