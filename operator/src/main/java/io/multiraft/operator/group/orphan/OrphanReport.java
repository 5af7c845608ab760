package io.multiraft.operator.group.orphan;

import io.multiraft.operator.admin.GroupDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Orphaned groups in words, each once with all its nodes, and with the uid: whoever wants a group
 * back has to name it in {@code spec.adopt}, and its RaftGroup is gone.
 */
final class OrphanReport {
  static final String UNKNOWN_UID = "unknown";
  private static final int MAX_NAMED = 5;

  private final TreeMap<String, Set<String>> podsByGroup = new TreeMap<>();

  /** What names the group in {@code spec.discardedGroups}. */
  static String uid(GroupDocument group) {
    return group.uid().isEmpty() ? UNKNOWN_UID : group.resourceUid();
  }

  void add(GroupDocument group, String podName) {
    String words =
        group.isNameless()
            ? "a damaged group that is retained (id %d, uid %s"
                .formatted(group.groupId(), uid(group))
            : "%s/%s (id %d, uid %s"
                .formatted(group.namespace(), group.name(), group.groupId(), group.resourceUid());
    podsByGroup.computeIfAbsent(words, first -> new TreeSet<>()).add(podName);
  }

  List<String> sentences() {
    List<String> named = new ArrayList<>();
    podsByGroup.entrySet().stream()
        .limit(MAX_NAMED)
        .map(group -> "%s, on %s)".formatted(group.getKey(), String.join(", ", group.getValue())))
        .forEach(named::add);
    if (podsByGroup.size() > MAX_NAMED) {
      named.add("and " + (podsByGroup.size() - MAX_NAMED) + " more");
    }
    return named;
  }
}
