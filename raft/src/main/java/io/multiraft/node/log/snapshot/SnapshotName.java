package io.multiraft.node.log.snapshot;

import java.util.Comparator;
import java.util.Optional;

/**
 * The name of a snapshot file: group id, index and term in hexadecimal digits, so that a group's
 * snapshots sort by age.
 */
record SnapshotName(int groupId, long index, long term) {
  static final String SUFFIX = ".snap";

  static final Comparator<SnapshotName> NEWEST_FIRST =
      Comparator.comparingLong(SnapshotName::index)
          .thenComparingLong(SnapshotName::term)
          .reversed();

  private static final int BASE_CHARS = 8 + 1 + 16 + 1 + 16;

  String baseName() {
    return "%08x-%016x-%016x".formatted(groupId, index, term);
  }

  String file() {
    return baseName() + SUFFIX;
  }

  /** Parses a file name; returns empty if it is not one of a snapshot. */
  static Optional<SnapshotName> parse(String file) {
    if (file.length() != BASE_CHARS + SUFFIX.length() || !file.endsWith(SUFFIX)) {
      return Optional.empty();
    }
    try {
      SnapshotName name =
          new SnapshotName(
              Integer.parseUnsignedInt(file, 0, 8, 16),
              Long.parseLong(file, 9, 25, 16),
              Long.parseLong(file, 26, BASE_CHARS, 16));
      return file.equals(name.file()) ? Optional.of(name) : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
