package io.multiraft.node.group.storage;

import io.multiraft.node.LogStorage;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The log of a replica in a storage of the embedding program. All entries are kept in memory; one
 * thread writes changes, and combines those that arrive during a write into one batch.
 */
public final class CustomLogStorage implements MemberLog {
  private final CustomLogCodec codec;
  private final CustomLogWriter writer;
  private final List<LogEntry> entries = new ArrayList<>();
  private HardState hardState = HardState.INITIAL;
  private long firstIndex = 1;
  private long previousTerm;
  private SnapshotMeta snapshot;
  private long stagedFromIndex;
  private boolean staged;

  private CustomLogStorage(CustomLogCodec codec, CustomLogWriter writer) {
    this.codec = codec;
    this.writer = writer;
    this.stagedFromIndex = Long.MAX_VALUE;
  }

  /**
   * Opens the storage of a group, and closes it again if it is refused. Blocks.
   *
   * @param used whether the group already exists and has used the storage before
   * @throws IOException if the storage belongs to another group, or is empty although it was used
   */
  public static CustomLogStorage open(LogStorage storage, int groupId, String uid, boolean used)
      throws IOException {
    Optional<LogStorage.Contents> contents = storage.open();
    CustomLogStorage log =
        new CustomLogStorage(
            new CustomLogCodec(groupId, uid),
            new CustomLogWriter(storage, "log-of-group-" + groupId));
    try {
      if (contents.isPresent()) {
        log.load(contents.get());
      } else if (used) {
        throw new IOException(
            "the storage of group %d has lost its log: remove the group from this node and join"
                    .formatted(groupId)
                + " as a new member");
      } else {
        storage.write(log.batch(1));
      }
      boolean untouched = log.hardState.equals(HardState.INITIAL) && log.lastIndex() == 0;
      if (!used && !untouched) {
        throw new IOException("the storage of new group " + groupId + " is not empty");
      }
      return log;
    } catch (IOException | RuntimeException refused) {
      try (storage) { // keeps the reason if closing fails, too
        throw refused;
      }
    }
  }

  private void load(LogStorage.Contents contents) throws IOException {
    CustomLogCodec.State state = codec.decodeState(contents.state());
    hardState = state.hardState();
    firstIndex = state.firstIndex();
    previousTerm = state.previousTerm();
    snapshot = state.snapshot().orElse(null);
    long skipped = contents.entries().isEmpty() ? 0 : firstIndex - contents.firstIndex();
    if (skipped < 0 || skipped > contents.entries().size()) {
      throw new IOException(
          "storage has entries %d to %d, but the log starts at %d"
              .formatted(
                  contents.firstIndex(),
                  contents.firstIndex() + contents.entries().size() - 1,
                  firstIndex));
    }
    for (byte[] entry : contents.entries().subList((int) skipped, contents.entries().size())) {
      entries.add(codec.decodeEntry(firstIndex + entries.size(), entry));
    }
    if (lastIndex() < state.lastIndex()) {
      throw new IOException(
          "storage has entries up to %d, but the log ends at %d"
              .formatted(lastIndex(), state.lastIndex()));
    }
    entries.subList(Math.toIntExact(state.lastIndex() + 1 - firstIndex), entries.size()).clear();
  }

  /**
   * Sets the listener for write failures, before anything is staged. It may be called on any
   * thread.
   */
  public void onFailure(Consumer<Throwable> listener) {
    writer.onFailure(listener);
  }

  public HardState hardState() {
    return hardState;
  }

  public Optional<SnapshotMeta> snapshot() {
    return Optional.ofNullable(snapshot);
  }

  private LogStorage.Batch batch(long fromIndex) {
    byte[] state =
        codec.encodeState(
            new CustomLogCodec.State(
                hardState, firstIndex, previousTerm, lastIndex(), Optional.ofNullable(snapshot)));
    long from = Math.max(firstIndex, Math.min(fromIndex, lastIndex() + 1));
    List<byte[]> encoded =
        entries.subList(slot(from), entries.size()).stream().map(codec::encodeEntry).toList();
    return new LogStorage.Batch(state, firstIndex, from, encoded);
  }

  private int slot(long index) {
    return Math.toIntExact(index - firstIndex);
  }

  @Override
  public void stage(HardState next) {
    hardState = next;
    staged = true;
  }

  @Override
  public void compact(long keepFromIndex, SnapshotMeta newest) {
    if (keepFromIndex < firstIndex || keepFromIndex > lastIndex() + 1) {
      throw new IllegalStateException(
          "cannot compact entries %d to %d up to %d"
              .formatted(firstIndex, lastIndex(), keepFromIndex));
    }
    previousTerm = term(keepFromIndex - 1);
    entries.subList(0, slot(keepFromIndex)).clear();
    firstIndex = keepFromIndex;
    snapshot = newest;
    staged = true;
  }

  @Override
  public boolean hasStaged() {
    return staged;
  }

  @Override
  public boolean persistStaged(Batch turn, Runnable durable) {
    writer.submit(batch(stagedFromIndex), durable);
    staged = false;
    stagedFromIndex = Long.MAX_VALUE;
    return false;
  }

  /** How long the current write has been running; 0 if there is none. Any thread. */
  public long writeInProgressNanos() {
    return writer.writeInProgressNanos();
  }

  @Override
  public long firstIndex() {
    return firstIndex;
  }

  @Override
  public long lastIndex() {
    return firstIndex + entries.size() - 1;
  }

  @Override
  public long term(long index) {
    if (index == firstIndex - 1) {
      return previousTerm;
    }
    return index < firstIndex || index > lastIndex() ? 0 : entries.get(slot(index)).term();
  }

  @Override
  public List<LogEntry> entries(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    if (fromIndex < firstIndex || toIndex > lastIndex() || fromIndex > toIndex || maxEntries < 1) {
      throw new IllegalArgumentException(
          "entries %d to %d (at most %d) requested, but the log has %d to %d"
              .formatted(fromIndex, toIndex, maxEntries, firstIndex, lastIndex()));
    }
    List<LogEntry> result = new ArrayList<>();
    long bytes = 0;
    for (long index = fromIndex; index <= toIndex && result.size() < maxEntries; index++) {
      LogEntry entry = entries.get(slot(index));
      bytes += entry.payload().length;
      if (bytes > maxBytes && !result.isEmpty()) {
        break;
      }
      result.add(entry);
    }
    return result;
  }

  @Override
  public long[] configIndices(long fromIndex, long toIndex) {
    return LongStream.rangeClosed(fromIndex, toIndex)
        .filter(index -> entries.get(slot(index)).type() == EntryType.CONF)
        .toArray();
  }

  @Override
  public void append(long fromIndex, List<LogEntry> more) {
    if (fromIndex < firstIndex || fromIndex > lastIndex() + 1) {
      throw new IllegalArgumentException(
          "append at %d, but the log has entries %d to %d"
              .formatted(fromIndex, firstIndex, lastIndex()));
    }
    entries.subList(slot(fromIndex), entries.size()).clear();
    entries.addAll(more);
    stagedFromIndex = Math.min(stagedFromIndex, fromIndex);
    staged = true;
  }

  @Override
  public void reset(SnapshotMeta newest) {
    entries.clear();
    firstIndex = newest.index() + 1;
    previousTerm = newest.term();
    snapshot = newest;
    stagedFromIndex = firstIndex;
    staged = true;
  }

  /** Finishes pending writes, then closes the storage. */
  @Override
  public void close() {
    writer.close();
  }

  CompletableFuture<Void> whenClosed() {
    return writer.whenClosed();
  }
}
