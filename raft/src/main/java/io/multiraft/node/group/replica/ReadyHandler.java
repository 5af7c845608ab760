package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.Ready;

/**
 * Handles each {@link Ready} of the Raft core: persists the hard state, sends messages, completes
 * reads, and hands over committed entries and snapshots. Used on the group's event loop.
 */
final class ReadyHandler {
  private final ReplicaHandle group;
  private final RaftCore core;
  private final MessageSender messenger;
  private final PendingCalls calls;
  private final AppliedState state;
  private final ReplicaSnapshots snapshots;
  private final RoleChanges roleChanges;

  ReadyHandler(
      ReplicaHandle group,
      RaftCore core,
      MessageSender messenger,
      PendingCalls calls,
      AppliedState state,
      ReplicaSnapshots snapshots,
      RoleChanges roleChanges) {
    this.group = group;
    this.core = core;
    this.messenger = messenger;
    this.calls = calls;
    this.state = state;
    this.snapshots = snapshots;
    this.roleChanges = roleChanges;
  }

  /**
   * Handles the next Ready.
   *
   * @return its sequence if it has something to persist, else 0
   */
  long handleNext(long now) {
    Ready ready = core.takeReady();
    if (ready.mustPersist()) {
      messenger.persisting(ready.sequence());
    }
    if (ready.hardState() != null) {
      group.log().stage(ready.hardState());
    }
    messenger.send(ready.messages());
    messenger.sendWhenDurable(ready.durableMessages());
    if (!ready.reads().isEmpty()) {
      calls.completeReads(ready.reads(), state.appliedIndex());
    }
    snapshots.handle(ready.installed() != null, ready.snapshotsWanted());
    calls.committed(ready.commitIndex());
    state.committed(ready.commitIndex());
    if (ready.stateChanged()) {
      roleChanges.update(now);
      calls.retryIfLeaderKnown();
    }
    return ready.mustPersist() ? ready.sequence() : 0;
  }
}
