package io.multiraft.node.group.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Read-only requests of clients and nodes (wire protocol, section 12.4): information about the
 * group, and queries to its state machine. Used on the group's event loop.
 */
final class ClientQueries {
  private final ReplicaHandle group;
  private final RaftCore core;
  private final GroupSpec spec;
  private final RaftServer server;
  private final long maxPendingBytes;
  private final AtomicLong pendingBytes = new AtomicLong();

  /**
   * @param spec as the group was created
   * @param server runs queries on the state machine
   * @param maxPendingBytes limit on the total size of pending queries; a group without a quorum
   *     keeps them until they time out
   */
  ClientQueries(
      ReplicaHandle group, RaftCore core, GroupSpec spec, RaftServer server, long maxPendingBytes) {
    this.group = group;
    this.core = core;
    this.spec = spec;
    this.server = server;
    this.maxPendingBytes = maxPendingBytes;
  }

  static boolean isClientQuery(RequestFrame request) {
    return request.type() == MessageType.GROUP_INFO_REQUEST
        || request.type() == MessageType.READ_REQUEST;
  }

  /** Responds now or later. */
  void answer(RequestFrame request, Responder responder) {
    if (request.type() == MessageType.GROUP_INFO_REQUEST) {
      responder.respond(info(request, core.leaderServerId()));
    } else if (request.entries().size() != 1
        || request.entries().get(0).type() != EntryType.APP_LOG) {
      responder.drop();
    } else {
      query(request, request.entries().get(0).payload(), responder);
    }
  }

  private void query(RequestFrame request, byte[] question, Responder responder) {
    if (pendingBytes.addAndGet(question.length) > maxPendingBytes) {
      pendingBytes.addAndGet(-question.length);
      responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
      return;
    }
    server
        .read(machine -> machine.query(question))
        .whenComplete(
            (answer, failure) -> {
              pendingBytes.addAndGet(-question.length);
              responder.respond(outcome(request, answer, failure));
            });
  }

  ResponseFrame info(RequestFrame request, int leader) {
    GroupInfo info =
        new GroupInfo(
            leader == Role.NO_LEADER ? OptionalInt.empty() : OptionalInt.of(leader),
            core.config(),
            spec.starters());
    boolean leads = leader != Role.NO_LEADER && core.role() == Role.LEADER;
    return ResponseFrame.to(request, group.serverId(), core.term(), core.commitIndex() + 1, leads)
        .withContext(info.toBytes());
  }

  private ResponseFrame outcome(RequestFrame request, byte[] answer, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause == null && answer != null) {
      return ResponseFrame.to(request, group.serverId(), 0, 0, true)
          .withContext(answer)
          .withResultCode(ResultCode.OK);
    }
    ResponseFrame refused = ResponseFrame.to(request, group.serverId(), 0, 0, false);
    if (cause instanceof RaftException raft) {
      return switch (raft.reason()) {
        case OVERLOADED -> ResponseFrame.refusal(request, ResultCode.BUSY);
        case UNKNOWN_OUTCOME -> refused.withResultCode(ResultCode.TIMEOUT);
        default -> refused.withResultCode(ResultCode.NOT_LEADER);
      };
    }
    String why = cause == null ? "the state machine returned no answer" : cause.toString();
    return refused.withContext(why.getBytes(UTF_8)).withResultCode(ResultCode.BAD_REQUEST);
  }
}
