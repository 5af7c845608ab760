package io.multiraft.node.raft.core;

import io.multiraft.node.raft.Role;
import java.util.List;

/** The last {@link Ready} of a core. Becomes the next one with what has changed since. */
final class ReadyTracker implements Ready {
  private final RaftState state;
  private HardState hardState;
  private long commitIndex;
  private Role role;
  private int leaderServerId;
  private long term;
  private long sequence;
  private boolean hardStateChanged;
  private boolean mustPersist;
  private boolean stateChanged;
  private SnapshotMeta installed;

  // Null if empty, as in the outbox.
  private List<Outgoing> messages;
  private List<Outgoing> durableMessages;
  private List<Integer> snapshotsWanted;
  private List<ReadResult> reads;

  /**
   * Creates a tracker for a member that has had no Ready yet.
   *
   * @param hardState as persisted
   */
  ReadyTracker(RaftState state, HardState hardState) {
    this.state = state;
    this.hardState = hardState;
    rememberState();
  }

  /** Whether anything has changed since the last Ready, or a message waits to be sent. */
  boolean hasChanges() {
    return state.hasAppended()
        || !state.outbox().isEmpty()
        || termOrVoteChanged()
        || state.commitIndex() != commitIndex
        || roleLeaderOrTermChanged();
  }

  /** Returns the next Ready. */
  Ready next() {
    stateChanged = roleLeaderOrTermChanged();
    boolean appended = state.takeAppended();
    // Persist the commit index before each new configuration, so that after a restart at most one
    // configuration is not known to be committed. Also persist that a configuration came into
    // force: members that it removed may be gone after a restart.
    hardStateChanged =
        termOrVoteChanged()
            || (appended && hardState.commitIndex() != state.commitIndex())
            || hardState.commitIndex() < state.membership().inForce().logIndex();
    mustPersist = hardStateChanged || appended;
    if (hardStateChanged) {
      hardState = new HardState(state.term(), state.votedFor(), state.commitIndex());
    }
    sequence++;
    state
        .durability()
        .handedOut(sequence, mustPersist, state.log().lastIndex(), state.term(), state.votedFor());
    commitIndex = state.commitIndex();
    if (stateChanged) {
      rememberState();
    }
    messages = state.outbox().takeMessages();
    durableMessages = state.outbox().takeDurableMessages();
    installed = state.takeInstalled();
    snapshotsWanted = state.outbox().takeSnapshotsWanted();
    reads = state.outbox().takeReads();
    return this;
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public HardState hardState() {
    return hardStateChanged ? hardState : null;
  }

  @Override
  public boolean mustPersist() {
    return mustPersist;
  }

  @Override
  public List<Outgoing> messages() {
    return orEmpty(messages);
  }

  @Override
  public List<Outgoing> durableMessages() {
    return orEmpty(durableMessages);
  }

  @Override
  public SnapshotMeta installed() {
    return installed;
  }

  @Override
  public long commitIndex() {
    return commitIndex;
  }

  @Override
  public List<Integer> snapshotsWanted() {
    return orEmpty(snapshotsWanted);
  }

  @Override
  public List<ReadResult> reads() {
    return orEmpty(reads);
  }

  @Override
  public boolean stateChanged() {
    return stateChanged;
  }

  private static <T> List<T> orEmpty(List<T> list) {
    return list == null ? List.of() : list;
  }

  private boolean termOrVoteChanged() {
    return hardState.term() != state.term() || hardState.votedFor() != state.votedFor();
  }

  private boolean roleLeaderOrTermChanged() {
    return role != state.role() || leaderServerId != state.leaderServerId() || term != state.term();
  }

  private void rememberState() {
    role = state.role();
    leaderServerId = state.leaderServerId();
    term = state.term();
  }
}
