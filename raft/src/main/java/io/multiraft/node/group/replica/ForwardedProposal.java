package io.multiraft.node.group.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftForwarding;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.List;

/** Forwards a command to the leader as a client request (wire protocol, section 8.4). */
final class ForwardedProposal implements PeerResponse {
  /** Learns what became of a command, beyond its result. Any thread. */
  interface Listener {
    /** The leader certainly did not append it. */
    void notAppended(PendingProposal proposal);

    /** A Multiraft leader, which had this term when it answered, has applied it at this index. */
    void appliedByLeader(int leaderServerId, long term, long index);
  }

  private final ReplicaHandle group;
  private final Listener listener;
  private final PendingProposal proposal;
  private final boolean toNuRaftLeader;

  ForwardedProposal(
      ReplicaHandle group, Listener listener, PendingProposal proposal, boolean toNuRaftLeader) {
    this.group = group;
    this.listener = listener;
    this.proposal = proposal;
    this.toNuRaftLeader = toNuRaftLeader;
  }

  /** Sends the command. */
  static void forward(
      ReplicaHandle group,
      Listener listener,
      NuRaftForwarding nuRaftForwarding,
      PeerConnections peers,
      NuRaftLink link,
      ServerConfig leader,
      PendingProposal proposal) {
    RequestFrame request =
        RequestFrame.legacy(
            MessageType.CLIENT_REQUEST, 0, 0, 0, 0, 0, 0, List.of(proposal.entry()));
    boolean old = NodeRef.fromAux(leader.aux()).isEmpty();
    ForwardedProposal outcome = new ForwardedProposal(group, listener, proposal, old);
    if (old && proposal.batchNumber >= 0) {
      nuRaftForwarding.sendInOrder(proposal.batchNumber, link, leader, request, outcome);
    } else if (old) {
      nuRaftForwarding.send(link, leader, request, outcome);
    } else {
      link.send(peers, leader, request, outcome);
    }
  }

  @Override
  public void onResponse(ResponseFrame response) {
    ResultCode code = response.resultCode();
    if (response.isNoSpace()) {
      proposal.fail(Reason.NO_SPACE, "the disk of the leader of " + group + " is nearly full");
    } else if (ResultCode.BUSY.equals(code)) {
      proposal.fail(Reason.OVERLOADED, "too many pending writes at the leader of " + group);
    } else if (response.isRefusal() || ResultCode.NOT_LEADER.equals(code)) {
      listener.notAppended(proposal);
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
      return false;
    }
    proposal.fail(
        Reason.OVERLOADED, "timed out waiting for the connection to the leader of " + group);
    return true;
  }

  @Override
  public boolean isAwaited(long nowNanos) {
    return proposal.deadlineNanos() - nowNanos > 0;
  }

  @Override
  public void onFailure(boolean surelyNotSent) {
    if (surelyNotSent) {
      listener.notAppended(proposal);
    } else {
      proposal.fail(Reason.UNKNOWN_OUTCOME, "the connection to the leader was lost");
    }
  }
}
