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
 * thread at a time; only the first two methods may be called on an event loop.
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
   * @return the index up to which it has all entries
   * @throws IOException if the state machine has lost commands that it had synced
   */
  long open() throws IOException {
    Optional<Position> recorded = directory.position();
    if (recorded.isEmpty()) {
      create();
      directory.record(Position.BEGINNING);
      return 0;
    }
    Position position = recorded.get();
    long index = machine.open(directory.data());
    opened = true;
    if (index < position.commandIndex()) {
      throw new IOException(
          "the state on disk ends at index %d, but was synced up to %d"
              .formatted(index, position.commandIndex()));
    }
    commandIndex = index;
    return Math.max(index, position.index()); // entries without a command do not reach it
  }

  /** Replaces the state by the one at this position. */
  void restore(AppliedPosition point, StateSource saved) throws IOException {
    create();
    if (point.index() > 0) {
      saved.restore(point, machine);
      machine.sync();
    }
    directory.record(new Position(point.index(), 0));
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
      directory.record(new Position(index, commandIndex));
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
