package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.quiesce.GroupQuiescence;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles requests of the other members: Raft messages, state comparisons and snapshots. Used on
 * the group's event loop.
 */
final class PeerRequests {
  private static final Logger LOG = LoggerFactory.getLogger(PeerRequests.class);

  private final ReplicaExecutor executor;
  private final RaftCore core;
  private final PeerConnections peers;
  private final UnansweredRequests incoming;
  private final MessageSender messenger;
  private final AppliedState state;
  private final ReplicaSnapshots snapshots;
  private final GroupQuiescence quiescence;
  private final ReplicaStatus status;
  private final NodeLog nodeLog;

  PeerRequests(
      ReplicaExecutor executor,
      RaftCore core,
      PeerConnections peers,
      UnansweredRequests incoming,
      MessageSender messenger,
      AppliedState state,
      ReplicaSnapshots snapshots,
      GroupQuiescence quiescence,
      ReplicaStatus status,
      NodeLog nodeLog) {
    this.executor = executor;
    this.core = core;
    this.peers = peers;
    this.incoming = incoming;
    this.messenger = messenger;
    this.state = state;
    this.snapshots = snapshots;
    this.quiescence = quiescence;
    this.status = status;
    this.nodeLog = nodeLog;
  }

  void handle(RequestFrame request, RaftCaller caller, Responder responder) {
    if (messenger.isFull()) {
      responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
    } else if (nodeLog.isOutOfSpace() && appendsNewCommands(request)) {
      responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
      status.commandsRefused(core.term());
      executor.markDirty();
    } else if (incoming.admits(request, caller, core.config(), responder)
        && !state.tryHandle(request, responder)
        && !snapshots.tryHandle(request, responder)) {
      RaftMessage.Request message = incoming.register(request, responder);
      if (message != null) {
        step(request.sourceId(), message, caller);
      }
    }
  }

  private boolean appendsNewCommands(RequestFrame request) {
    return request.type() == MessageType.APPEND_ENTRIES_REQUEST
        && request.term() >= core.term()
        && request.lastLogIndex() + request.entries().size() > core.commitIndex()
        && request.entries().stream().anyMatch(entry -> entry.type() == EntryType.APP_LOG);
  }

  /** Passes a message of another member to the core. */
  private void step(int sourceId, RaftMessage.Request message, RaftCaller caller) {
    if (message instanceof RaftMessage.QuiesceRequest quiesce) {
      if (isLeader(sourceId, quiesce.term())) {
        quiescence.onLeaderMessage(caller.bootNumber());
      }
    } else if (message instanceof RaftMessage.OutOfLogRequest) {
      LOG.warn("{} needs entries that leader {} has already compacted", executor, sourceId);
    } else if (message instanceof RaftMessage.ReconnectRequest && core.role() == Role.LEADER) {
      core.config().server(sourceId).ifPresent(peer -> peers.reconnect(peer.endpoint()));
    }
    core.setCommitsAwaited(state.applier().machine().isWatched());
    long now = executor.stepNanos();
    core.step(sourceId, message, now);
    if (message instanceof RaftMessage.PriorityRequest) {
      status.priorityChanged();
    }
    if (message instanceof RaftMessage.AppendRequest append && isLeader(sourceId, append.term())) {
      status.leaderCommitted(append.term(), append.commitIndex(), now, nodeLog.isOutOfSpace());
      state.leaderCommitted(append.commitIndex());
      quiescence.onLeaderMessage(caller.bootNumber());
    }
    executor.markDirty();
  }

  /** The core ignores deposed leaders, and those that a recovery gave up. */
  private boolean isLeader(int serverId, long term) {
    return term == core.term() && serverId == core.leaderServerId();
  }

  /**
   * Refuses all pending requests.
   *
   * @param why result code of the refusals
   */
  void stop(ResultCode why) {
    incoming.stop(why);
  }
}
