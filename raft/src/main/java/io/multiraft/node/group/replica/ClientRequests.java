package io.multiraft.node.group.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.node.RaftException;
import io.multiraft.node.group.nuraft.NuRaftMembership;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.List;

/**
 * Handles client requests that arrive over the wire, directly or forwarded by another member (wire
 * protocol, sections 8.4 and 8.5). They carry no server id, and no term that the core must learn.
 * Used on the group's event loop.
 */
final class ClientRequests {
  private static final byte[] NOTHING = {};

  private final int serverId;
  private final RaftCore core;
  private final RaftLog log;
  private final Proposer proposer;
  private final NuRaftMembership members;

  ClientRequests(
      int serverId, RaftCore core, RaftLog log, Proposer proposer, NuRaftMembership members) {
    this.serverId = serverId;
    this.core = core;
    this.log = log;
    this.proposer = proposer;
    this.members = members;
  }

  /** Whether this is a client request, sent by a client or forwarded by a member. */
  static boolean isClientRequest(RequestFrame request) {
    return switch (request.type()) {
      case CLIENT_REQUEST, ADD_SERVER_REQUEST, REMOVE_SERVER_REQUEST -> true;
      default -> false;
    };
  }

  /** Starts the request and responds now or later. */
  void handle(RequestFrame request, RaftCaller caller, Responder responder, long deadlineNanos) {
    if (request.type() != MessageType.CLIENT_REQUEST) {
      long next = log.lastIndex() + 1;
      ResultCode code = members.handle(request);
      boolean begun = ResultCode.OK.equals(code);
      responder.respond(answer(request, begun, begun ? next : 0, code, NOTHING));
      return;
    }
    if (!isProposal(request)) {
      responder.respond(answer(request, false, 0, ResultCode.BAD_REQUEST, NOTHING));
      return;
    }
    proposer.enqueueForwarded(
        request.entries(),
        caller.node().isPresent() ? request.term() : PendingProposal.ANY_TERM,
        deadlineNanos,
        (index, result, failure) -> responder.respond(outcome(request, index, result, failure)));
  }

  /** A valid proposal has at least one entry and only commands. */
  private static boolean isProposal(RequestFrame request) {
    List<LogEntry> entries = request.entries();
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).type() != EntryType.APP_LOG) {
        return false;
      }
    }
    return !request.entries().isEmpty();
  }

  /** Builds the response to a request whose last command was appended at this index. */
  ResponseFrame outcome(RequestFrame request, long index, byte[] result, RaftException failure) {
    ResultCode code = code(failure);
    if (ResultCode.NOT_LEADER.equals(code) && index > 0 && request.entries().size() > 1) {
      code = ResultCode.TIMEOUT; // the last was overwritten, but those before may be committed
    }
    if (code.isRefusal() && request.hasRequestId()) {
      return failure.reason() == RaftException.Reason.NO_SPACE
          ? ResponseFrame.noSpace(request)
          : ResponseFrame.refusal(request, code);
    } else if (code.isRefusal()) {
      code = ResultCode.NOT_LEADER; // the only code that makes a NuRaft peer retry
    }
    if (ResultCode.BAD_REQUEST.equals(code)) {
      return answer(request, false, 0, code, failure.getMessage().getBytes(UTF_8));
    }
    boolean accepted = !ResultCode.NOT_LEADER.equals(code);
    return answer(
        request, accepted, accepted ? index + 1 : 0, code, result == null ? NOTHING : result);
  }

  private ResponseFrame answer(
      RequestFrame request, boolean accepted, long next, ResultCode code, byte[] context) {
    return ResponseFrame.to(request, serverId, core.term(), next, accepted)
        .withOutcome(core.leaderServerId(), code, context);
  }

  private static ResultCode code(RaftException failure) {
    if (failure == null) {
      return ResultCode.OK;
    }
    return switch (failure.reason()) {
      case OVERLOADED, NO_SPACE -> ResultCode.BUSY;
      case TOO_LARGE -> ResultCode.BAD_REQUEST;
      case NOT_LEADER, NO_LEADER, STOPPED -> ResultCode.NOT_LEADER;
      case UNKNOWN_OUTCOME -> ResultCode.TIMEOUT;
    };
  }
}
