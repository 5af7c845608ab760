package io.multiraft.node.group.apply;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.log.snapshot.StateDirectory;
import io.multiraft.node.log.snapshot.StateDirectory.Position;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The state on disk of one {@link OnDiskStateMachine}, from opening to closing it. Used by one
 * thread at a time; only the first three methods may be called on an event loop.
 */
final class DiskState {
  /** A sync failed. The operating system may have dropped data that it will not report again. */
  static final class SyncFailedException extends IOException {
    private static final long serialVersionUID = 1;

    SyncFailedException(Exception cause) {
      super("failed to sync the state on disk: " + cause, cause);
    }
  }

  private final OnDiskStateMachine machine;
  private final StateDirectory directory;
  private Position recorded = Position.BEGINNING;
  private long commandIndex;
  private boolean used;
  private boolean acquired;
  private boolean opened;

  DiskState(OnDiskStateMachine machine, StateDirectory directory) {
    this.machine = machine;
    this.directory = directory;
  }

  /** Whether {@link #open} or {@link #restore} was called, which is possible only once. */
  boolean isUsed() {
    return used;
  }

  /**
   * Whether the first commands after a restore are not recorded yet. Until they are, {@link #open}
   * cannot tell the restored state from a lost one, because it need not have an index.
   */
  boolean needsSync() {
    return recorded.commandIndex() == 0 && recorded.index() > 0 && commandIndex > recorded.index();
  }

  /** Runs the first task of this state machine once the previous one is closed. */
  Executor afterPredecessor(Executor pool) {
    used = true;
    return task ->
        directory.acquire(
            () ->
                pool.execute(
                    () -> {
                      acquired = true;
                      task.run();
                    }));
  }

  /**
   * Opens the present state, or an empty one.
   *
   * @param canRebuild whether a snapshot or the whole log can replace a state whose files are gone
   * @return the index up to which it has all entries
   * @throws IOException if the state machine has lost commands that it had synced
   */
  long open(boolean canRebuild) throws IOException {
    Optional<Position> found = directory.position();
    if (found.isEmpty()) {
      create();
      record(Position.BEGINNING);
      return 0;
    }
    recorded = found.get();
    boolean emptied = recorded.index() > 0 && directory.isDataEmpty();
    long index = machine.open(directory.data());
    opened = true;
    if (emptied && index == 0 && canRebuild) {
      record(Position.BEGINNING);
    }
    if (index < recorded.commandIndex()) {
      throw new IOException(
          "the state on disk ends at index %d, but was synced up to %d"
              .formatted(index, recorded.commandIndex()));
    }
    commandIndex = index;
    return Math.max(index, recorded.index()); // entries without a command do not reach it
  }

  /** Replaces the state by the one at this position. */
  void restore(AppliedPosition point, StateSource saved) throws IOException {
    create();
    if (point.index() > 0) {
      saved.restore(point, machine);
      machine.sync();
    }
    record(new Position(point.index(), 0));
  }

  private void record(Position position) throws IOException {
    directory.record(position);
    recorded = position;
  }

  private void create() throws IOException {
    directory.clear();
    long index = machine.open(directory.data());
    opened = true;
    if (index != 0) {
      throw new IOException("the state machine is at index " + index + " in an empty directory");
    }
  }

  void applied(List<CommittedEntry> commands) {
    if (!commands.isEmpty()) {
      commandIndex = commands.get(commands.size() - 1).index();
    }
  }

  /** Makes everything up to this index durable, which is all that was applied. */
  void sync(long index) throws SyncFailedException {
    try {
      machine.sync();
      record(new Position(index, commandIndex));
    } catch (IOException | RuntimeException e) { // many databases throw only unchecked ones
      throw new SyncFailedException(e);
    }
  }

  /** Closes the state machine, and lets the next one use the directory. */
  void close() {
    try {
      if (opened) {
        machine.close();
      }
    } finally {
      if (acquired) {
        directory.release();
      }
    }
  }
}
