package io.multiraft.node.group.manager;

import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.RaftException;
import io.multiraft.node.StateImporter;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NoSpaceException;
import io.multiraft.node.log.snapshot.PartialSnapshot;
import io.multiraft.node.log.snapshot.SnapshotDamagedException;
import io.multiraft.node.log.snapshot.SnapshotReader;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.SnapshotWriter;
import io.multiraft.node.log.snapshot.StateDirectory;
import io.multiraft.node.log.snapshot.StoredSnapshot;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a {@link Backup} for a new group. The backup is stored in a separate file and restored
 * into a trial state machine first; only then is the group created, with a single write, and its
 * first member starts from the snapshot. Used by one caller at a time; runs on its own executor.
 */
public final class GroupRestore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRestore.class);

  /** The new group starts its own terms. */
  private static final long FIRST_TERM = 1;

  /** Of an imported state, which has no log before it. */
  private static final long FIRST_INDEX = 1;

  /** The backup is invalid; a retry fails again. */
  public static final class BadBackup extends IOException {
    private static final long serialVersionUID = 1L;

    BadBackup(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private final GroupSpec spec;
  private final GroupRestorer groups;
  private final StateMachineFactory stateMachines;
  private final SnapshotStore store;
  private final Executor executor;
  private final Runnable released;
  private PartialSnapshot received;
  private boolean closed;

  /**
   * @param executor reads and writes files; the caller must wait for each call before the next
   * @param released called once after closing
   */
  GroupRestore(
      GroupSpec spec,
      GroupRestorer groups,
      StateMachineFactory stateMachines,
      SnapshotStore store,
      Executor executor,
      Runnable released) {
    this.spec = spec;
    this.groups = groups;
    this.stateMachines = stateMachines;
    this.store = store;
    this.executor = executor;
    this.released = released;
  }

  /** Appends the next bytes of the backup. */
  public CompletableFuture<Void> append(ByteBuffer bytes) {
    return runAsync(
        () -> {
          if (received == null) {
            received = begin();
          }
          received.append(received.receivedBytes(), bytes);
          return null;
        });
  }

  private PartialSnapshot begin() throws IOException {
    try {
      return store.receiveBackup(spec.groupId());
    } catch (IllegalStateException e) {
      throw new RaftException(
          RaftException.Reason.OVERLOADED,
          "another backup is being received for group %d; try again later"
              .formatted(spec.groupId()),
          e);
    }
  }

  /**
   * Creates the group after all of the backup has arrived. Fails with {@link BadBackup} if the
   * backup is incomplete or the state machine rejects it; the group does not exist after any
   * failure.
   */
  public CompletableFuture<AddResult> finish() {
    return runAsync(
            () -> {
              if (received == null) {
                throw new BadBackup("the request contains no backup", null);
              }
              return groups.create(spec, this::writeFirstSnapshot);
            })
        .thenCompose(result -> result);
  }

  /** Writes the first snapshot of the new group with the state from the received file. */
  private SnapshotMeta writeFirstSnapshot() throws IOException {
    store.delete(spec.groupId()); // what an earlier attempt has failed to delete
    try {
      return importOrCopy();
    } catch (Throwable t) {
      try {
        store.delete(spec.groupId());
      } catch (IOException e) {
        t.addSuppressed(e);
      }
      throw t;
    }
  }

  private SnapshotMeta importOrCopy() throws IOException {
    Optional<StoredSnapshot> imported = tryImport();
    if (imported.isEmpty()) {
      return copyBackup();
    }
    try (SnapshotReader in = imported.get().open()) {
      verify(new CopyingInputStream(in, OutputStream.nullOutputStream()));
    }
    return imported.get().meta();
  }

  /** Empty unless the state machine recognizes the file as one of another system. */
  private Optional<StoredSnapshot> tryImport() throws IOException {
    try (StateMachine machine = openTrial();
        FileLayer.OpenFile file = received.openRaw()) {
      if (machine instanceof StateImporter importer) {
        ReceivedFile source = new ReceivedFile(file);
        if (importer.recognizes(source)) {
          return Optional.of(importState(importer, source));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Creates an empty state machine. One with a state on disk may be closed only once it is open,
   * and must be closed before the next, which gets the same directory.
   */
  private StateMachine openTrial() throws IOException {
    StateMachine trial = stateMachines.create(spec.groupId());
    if (trial instanceof OnDiskStateMachine onDisk) {
      StateDirectory directory = store.stateDirectory(spec.groupId());
      directory.clear();
      onDisk.open(directory.data()); // void, so the group's first member begins again
    }
    return trial;
  }

  private StoredSnapshot importState(StateImporter importer, ReceivedFile source)
      throws IOException {
    SnapshotMeta meta = new SnapshotMeta(FIRST_INDEX, FIRST_TERM, spec.initialConfig());
    try (SnapshotWriter out = store.write(spec.groupId(), spec.uid(), meta)) {
      convert(importer, source, out);
      return out.commit();
    }
  }

  private static void convert(StateImporter importer, ReceivedFile source, SnapshotWriter out)
      throws IOException {
    try {
      importer.convert(source, out);
    } catch (NoSpaceException e) {
      throw e;
    } catch (IOException e) {
      if (source.failure != null) {
        throw source.failure;
      }
      out.requireNoFailure();
      throw new BadBackup("cannot import the file: " + e.getMessage(), e);
    }
  }

  private SnapshotMeta copyBackup() throws IOException {
    try (SnapshotReader in = received.read()) {
      SnapshotMeta meta = new SnapshotMeta(in.index(), FIRST_TERM, spec.initialConfig());
      try (SnapshotWriter out = store.write(spec.groupId(), spec.uid(), meta)) {
        verify(new CopyingInputStream(in, out));
        out.commit();
      }
      return meta;
    } catch (SnapshotDamagedException e) {
      throw new BadBackup("the file is damaged, compressed or no backup: " + e.reason(), e);
    }
  }

  /** Restores the state into a trial state machine, which must read all of it. */
  private void verify(CopyingInputStream state) throws IOException {
    StateMachine trial = openTrial();
    try (trial) {
      trial.restore(state);
      if (state.read() >= 0) {
        throw new IOException("it did not read the whole backup");
      }
    } catch (Throwable t) {
      Throwable why = FatalErrors.rethrowIfFatal(t);
      if (state.failure != null) {
        throw state.failure;
      }
      throw new BadBackup("the state machine rejected the backup: " + why.getMessage(), why);
    }
  }

  /** Deletes the received file. Must not be called during another call. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    runAsync(
            () -> {
              if (received != null) {
                received.abort();
              }
              return null;
            })
        .whenComplete(
            (dropped, failure) -> {
              if (failure != null) {
                LOG.warn(
                    "Failed to delete the received backup of group {}: {}",
                    spec.groupId(),
                    failure.toString());
              }
              released.run();
            });
  }

  private <T> CompletableFuture<T> runAsync(Callable<T> action) {
    CompletableFuture<T> done = new CompletableFuture<>();
    executor.execute(
        () -> {
          try {
            done.complete(action.call());
          } catch (Throwable t) {
            done.completeExceptionally(FatalErrors.rethrowIfFatal(t));
          }
        });
    return done;
  }

  /** The received file as an importer reads it. */
  private static final class ReceivedFile implements StateImporter.SourceFile {
    private final FileLayer.OpenFile file;
    private final long size;

    /** An error of the disk, as opposed to one in the file's content. */
    private IOException failure;

    ReceivedFile(FileLayer.OpenFile file) throws IOException {
      this.file = file;
      this.size = file.size();
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
      try {
        return file.read(into, position);
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }
  }

  /** Copies everything that is read to an output. */
  private static final class CopyingInputStream extends InputStream {
    private final InputStream in;
    private final OutputStream out;

    /** An error of the copy, as opposed to one of the reader. */
    private IOException failure;

    CopyingInputStream(InputStream in, OutputStream out) {
      this.in = in;
      this.out = out;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        int count = in.read(into, offset, length);
        if (count > 0) {
          out.write(into, offset, count);
        }
        return count;
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }
  }
}
