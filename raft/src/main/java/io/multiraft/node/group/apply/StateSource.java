package io.multiraft.node.group.apply;

import io.multiraft.node.StateMachine;
import io.multiraft.node.log.snapshot.StateDirectory;
import java.io.IOException;
import java.util.Optional;

/** The durable state from which a new state machine is restored. */
public interface StateSource {
  /** A snapshot's file is damaged or cannot be read. {@link #newest} skips it from now on. */
  final class UnreadableSnapshotException extends IOException {
    private static final long serialVersionUID = 1;

    public UnreadableSnapshotException(IOException cause) {
      super(cause);
    }
  }

  /** Position of an empty state machine. */
  AppliedPosition beginning();

  /**
   * The newest readable snapshot, or the beginning if the log is complete; empty if there is
   * neither. On the group's event loop.
   */
  Optional<AppliedPosition> newest();

  /**
   * Restores a state machine. Not on an event loop.
   *
   * @param point a result of {@link #newest} other than the beginning
   * @throws UnreadableSnapshotException if the file is at fault
   * @throws IOException if the state machine rejects the snapshot
   */
  void restore(AppliedPosition point, StateMachine machine) throws IOException;

  /**
   * The position of a state machine on disk that has applied everything up to this index; empty if
   * the log does not continue from there. On the group's event loop.
   */
  Optional<AppliedPosition> resumeAt(long index);

  /** Where a state machine keeps its state, if it does so on disk. */
  StateDirectory directory();
}
