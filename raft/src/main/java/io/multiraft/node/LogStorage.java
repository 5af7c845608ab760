package io.multiraft.node;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores the log of one group instead of the node's own log: indexed entries and a small state,
 * which are changed together. The bytes are opaque to the storage; the node protects them with
 * checksums.
 *
 * <p><b>Durability.</b> The node votes and acknowledges writes as soon as {@link #write} returns.
 * By then the whole batch must survive a power failure ({@code fsync} or equivalent). After a crash
 * each batch must be present completely or not at all, and only if all earlier ones are. If a
 * storage comes back with older contents, the group may lose acknowledged writes; an empty one is
 * detected and refused.
 *
 * <p><b>Threads.</b> One call at a time, on threads that may block. A call that hangs affects only
 * its own group. <b>Failure.</b> If a call throws, the member fails and reports that in its status.
 * The storage is not written again until the node restarts.
 *
 * <p>The node also keeps all stored entries in memory; regular snapshots limit their number ({@link
 * SnapshotConfig}). Snapshots are files in the node's directory.
 */
public interface LogStorage extends AutoCloseable {
  /**
   * The contents of a storage.
   *
   * @param state the state of the last batch
   * @param firstIndex index of the first entry; ignored if there is none
   * @param entries the entries from there on, without gaps
   */
  record Contents(byte[] state, long firstIndex, List<byte[]> entries) {
    public Contents {
      Objects.requireNonNull(state, "state");
      entries = List.copyOf(entries);
    }
  }

  /**
   * An atomic change.
   *
   * @param state replaces the previous state; a few hundred bytes
   * @param keepFromIndex entries before this index may be deleted, now or later; {@link Contents}
   *     may still include them
   * @param appendFromIndex {@code entries} replace all entries from this index on. If this leaves a
   *     gap after the last entry, no earlier entry is kept ({@code keepFromIndex} is the same)
   * @param entries the new entries, possibly none
   */
  record Batch(byte[] state, long keepFromIndex, long appendFromIndex, List<byte[]> entries) {
    public Batch {
      Objects.requireNonNull(state, "state");
      entries = List.copyOf(entries);
      if (keepFromIndex < 1 || appendFromIndex < keepFromIndex) {
        throw new IllegalArgumentException(
            "keep from %d, append from %d".formatted(keepFromIndex, appendFromIndex));
      }
    }
  }

  /**
   * Returns the durable contents; empty if nothing was ever written. Called once, before all other
   * methods.
   */
  Optional<Contents> open() throws IOException;

  /** Writes a batch and returns once it is durable. */
  void write(Batch batch) throws IOException;

  /** Closes the storage and keeps its contents. No other call follows. */
  @Override
  void close();
}
