package io.multiraft.node.group.apply;

import java.util.Optional;

/**
 * Finds out how a new state machine gets its state: from a snapshot, from its disk, or from the
 * whole log. Used on the group's event loop.
 */
final class StateRecovery {
  private final StateSource saved;
  private Optional<AppliedPosition> snapshot = Optional.empty();
  private Optional<AppliedPosition> onDisk = Optional.empty();
  private boolean mustOpen;
  private boolean impossible;

  StateRecovery(StateSource saved) {
    this.saved = saved;
  }

  /** Begins with a new state machine. */
  void begin(boolean isOnDisk) {
    mustOpen = isOnDisk;
    onDisk = Optional.empty();
    if (!isOnDisk || snapshot.isPresent()) { // that one may have proved unreadable
      findSnapshot();
    }
  }

  /** There is a snapshot ahead of the state machine. */
  void findSnapshot() {
    Optional<AppliedPosition> newest = saved.newest();
    impossible = newest.isEmpty();
    snapshot = newest.filter(point -> point.index() > 0);
  }

  /** Whether there is neither a readable snapshot nor a complete log. */
  boolean isImpossible() {
    return impossible;
  }

  /** The snapshot to be restored next. */
  Optional<AppliedPosition> snapshot() {
    return snapshot;
  }

  /** Whether the state on disk has to be opened next. */
  boolean mustOpen() {
    return mustOpen;
  }

  /**
   * Where the state on disk ends, from which the log continues once it is committed up to there.
   */
  Optional<AppliedPosition> onDisk() {
    return onDisk;
  }

  /**
   * The state on disk is open, and has everything up to this index.
   *
   * @return whether the log continues from there; else the state has to be restored
   */
  boolean opened(long index) {
    mustOpen = false;
    onDisk = saved.resumeAt(index);
    if (onDisk.isEmpty()) {
      snapshot = saved.newest(); // may be the beginning, which replaces a useless state
      impossible = snapshot.isEmpty();
    }
    return onDisk.isPresent();
  }

  /** The state machine has this position. */
  void reached(AppliedPosition point) {
    if (snapshot.equals(Optional.of(point))) {
      snapshot = Optional.empty(); // unless a newer one has arrived meanwhile
    }
    mustOpen = false;
    onDisk = Optional.empty();
  }
}
