package io.multiraft.node.group.replica;

import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.LogRead;
import java.util.List;
import java.util.function.Function;

/** Takes the entries or the failure of a {@link LogRead} from a worker to the event loop. */
final class LogReadResult {
  private final LogRead read;
  private List<LogEntry> entries;
  private RuntimeException failure;

  /** Carries out the read. On a worker. */
  LogReadResult(LogRead read, Function<LogRead, List<LogEntry>> how) {
    this.read = read;
    try {
      entries = how.apply(read);
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  /** Returns the entries, or throws what the read threw; none if it is stale. On the loop. */
  List<LogEntry> get() {
    if (read.isStale()) {
      return List.of();
    }
    if (failure != null) {
      throw failure;
    }
    return entries;
  }
}
