package io.multiraft.node.log;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.raft.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A node's log with small segments and one group, whose 20 entries are durable and not cached. */
public final class SingleGroupLog implements AutoCloseable {
  public static final int ENTRY_BYTES = 1_000;
  private static final Path DIRECTORY = Path.of("/data");
  private static final int CACHE_BYTES = 5_500;

  private final SimulatedFiles files = new SimulatedFiles();
  private final SteppedDriver driver = new SteppedDriver();
  private final NodeLog log;
  private final GroupLog group;

  public SingleGroupLog() throws IOException {
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    identity.close();
    NodeLogConfig config =
        new NodeLogConfig(identity, 4096, 1 << 20, CACHE_BYTES, CACHE_BYTES, 0, 0);
    log =
        NodeLog.open(
            files,
            DIRECTORY,
            config,
            driver,
            e -> {
              throw new AssertionError(e);
            });
    group = log.create(NodeLogTest.created(1, 1));
    append(20);
    evict();
  }

  /** What {@link #append} has written at these indices. */
  public static List<LogEntry> entries(int fromIndex, int toIndex) {
    return NodeLogTest.entries(1, fromIndex, toIndex - fromIndex + 1, ENTRY_BYTES);
  }

  public GroupLog group() {
    return group;
  }

  /** Appends durable entries, of which up to five stay cached. */
  public void append(int count) {
    for (int i = 0; i < count; i++) {
      int index = (int) group.lastIndex() + 1;
      group.append(index, entries(index, index));
      persist();
    }
  }

  public void evict() {
    group.evictApplied(group.lastIndex(), group.lastIndex());
  }

  /** Removes the entries up to this one, and their segments. */
  public void compact(long index) {
    group.compact(index + 1, Workload.snapshot(index, 1));
    persist();
  }

  public void persist() {
    log.submit(new Batch(Runnable::run).add(group));
    driver.drain();
  }

  public void loseSegments() throws IOException {
    for (String name : files.list(DIRECTORY.resolve("wal"))) {
      files.delete(DIRECTORY.resolve("wal").resolve(name));
    }
  }

  @Override
  public void close() {
    log.close();
  }
}
