package io.multiraft.node.group.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftForwarding;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Forwards a command to the leader as a client request (wire protocol, section 8.4). It ends once:
 * by its connection, or by {@link UnansweredForwards} if it names a term. Thread-safe.
 */
final class ForwardedProposal implements PeerResponse {
  /** Learns what became of a command, beyond its result. Any thread. */
  interface Listener {
    /** It is certainly never committed. The term is that of its request. */
    void neverCommitted(PendingProposal proposal, long term);

    /** A Multiraft leader, which had this term when it answered, has applied it at this index. */
    void appliedByLeader(int leaderServerId, long term, long index);

    /** A request that names a term will get no response, but may have arrived. */
    void connectionLost(ForwardedProposal request);
  }

  private final ReplicaHandle group;
  private final Listener listener;
  private final boolean toNuRaftLeader;
  private final long term;
  private final long deadlineNanos;

  /** Null once the request has ended. */
  private final AtomicReference<PendingProposal> pending;

  private volatile boolean lostConnection;

  /**
   * Set before the last look at {@link #pending}, so that a command is sent or refused, never both.
   */
  private volatile boolean mayBeSent;

  /**
   * @param term the only one in which the leader may append it, or {@link PendingProposal#ANY_TERM}
   */
  ForwardedProposal(
      ReplicaHandle group,
      Listener listener,
      PendingProposal proposal,
      boolean toNuRaftLeader,
      long term) {
    this.group = group;
    this.listener = listener;
    this.toNuRaftLeader = toNuRaftLeader;
    this.term = term;
    this.deadlineNanos = proposal.deadlineNanos();
    this.pending = new AtomicReference<>(proposal);
  }

  /** Sends the command. */
  void send(
      NuRaftForwarding nuRaftForwarding,
      PeerConnections peers,
      NuRaftLink link,
      ServerConfig leader) {
    PendingProposal proposal = pending.get();
    RequestFrame request =
        RequestFrame.legacy(
            MessageType.CLIENT_REQUEST, 0, 0, term, 0, 0, 0, List.of(proposal.entry()));
    if (toNuRaftLeader && proposal.batchNumber >= 0) {
      nuRaftForwarding.sendInOrder(proposal.batchNumber, link, leader, request, this);
    } else if (toNuRaftLeader) {
      nuRaftForwarding.send(link, leader, request, this);
    } else {
      link.send(peers, leader, request, this);
    }
  }

  @Override
  public void onResponse(ResponseFrame response) {
    PendingProposal proposal = pending.getAndSet(null);
    if (proposal != null) {
      answer(proposal, response);
    }
  }

  private void answer(PendingProposal proposal, ResponseFrame response) {
    ResultCode code = response.resultCode();
    if (response.isNoSpace()) {
      proposal.fail(Reason.NO_SPACE, "the disk of the leader of " + group + " is nearly full");
    } else if (ResultCode.BUSY.equals(code)) {
      proposal.fail(Reason.OVERLOADED, "too many pending writes at the leader of " + group);
    } else if (response.isRefusal() || ResultCode.NOT_LEADER.equals(code)) {
      listener.neverCommitted(proposal, term);
    } else if (toNuRaftLeader && !response.isExtended() && response.context().length == 0) {
      // A NuRaft leader that has just stepped down answers like this (wire protocol, section 8.4).
      proposal.fail(Reason.UNKNOWN_OUTCOME, "the leader answered " + code + " without a result");
    } else if (response.accepted() && ResultCode.OK.equals(code)) {
      if (!toNuRaftLeader) { // first, for a client that reads its write at once
        listener.appliedByLeader(response.sourceId(), response.term(), response.nextIndex() - 1);
      }
      proposal.complete(response.context());
    } else if (response.isExtended() && ResultCode.CANCELLED.equals(code)) {
      String why = new String(response.context(), UTF_8);
      proposal.fail(Reason.UNKNOWN_OUTCOME, "the leader withheld the result: " + why);
    } else {
      proposal.fail(Reason.UNKNOWN_OUTCOME, "the leader answered " + code);
    }
  }

  @Override
  public boolean expireUnsent(long nowNanos) {
    if (isAwaited(nowNanos)) {
      mayBeSent = true;
    } else {
      fail(Reason.OVERLOADED, unsentMessage());
    }
    return hasEnded();
  }

  /** Fails the command at its deadline, unless the request has ended. */
  void timeOut() {
    PendingProposal proposal = pending.getAndSet(null);
    if (proposal == null) {
      return;
    }
    if (mayBeSent) {
      proposal.fail(Reason.UNKNOWN_OUTCOME, "timed out waiting for the leader of " + group);
    } else {
      proposal.fail(Reason.OVERLOADED, unsentMessage());
    }
  }

  private String unsentMessage() {
    return "timed out waiting for the connection to the leader of " + group;
  }

  @Override
  public boolean isAwaited(long nowNanos) {
    return deadlineNanos - nowNanos > 0;
  }

  @Override
  public void onFailure(boolean surelyNotSent) {
    if (surelyNotSent) {
      neverCommitted();
    } else if (term == PendingProposal.ANY_TERM) {
      giveUp();
    } else {
      lostConnection = true;
      listener.connectionLost(this);
    }
  }

  boolean hasEnded() {
    return pending.get() == null;
  }

  boolean hasLostConnection() {
    return lostConnection;
  }

  /** Returns the command to be proposed again, unless the request has ended. */
  void neverCommitted() {
    PendingProposal proposal = pending.getAndSet(null);
    if (proposal != null) {
      listener.neverCommitted(proposal, term);
    }
  }

  /** Fails the command after the loss of its connection, unless the request has ended. */
  void giveUp() {
    fail(Reason.UNKNOWN_OUTCOME, "the connection to the leader was lost");
  }

  private void fail(Reason reason, String message) {
    PendingProposal proposal = pending.getAndSet(null);
    if (proposal != null) {
      proposal.fail(reason, message);
    }
  }
}
