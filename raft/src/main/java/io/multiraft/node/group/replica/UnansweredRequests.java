package io.multiraft.node.group.replica;

import io.multiraft.node.group.nuraft.NuRaftLogPacks;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.wire.AppendResponseContext;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests of other members that have no response yet, by correlation number. Used on the group's
 * event loop.
 */
final class UnansweredRequests {
  private static final Logger LOG = LoggerFactory.getLogger(UnansweredRequests.class);

  private record Pending(RequestFrame request, Responder responder) {}

  /** The last request, unless it is answered; mostly there is no other. */
  private RequestFrame last;

  private Responder lastResponder;

  /** Those before it, without their entries: a leader repeats these until it gets a response. */
  private final LongObjectMap<Pending> earlier = new LongObjectHashMap<>(2);

  private final int serverId;
  private final LongSupplier appliedIndex;
  private final NuRaftLogPacks logPacks = new NuRaftLogPacks();
  private long lastCorrelation;

  /** The caller admitted last, usually the leader, and the configuration it was checked against. */
  private ClusterConfig admittedBy;

  private RaftCaller admitted;
  private int admittedServerId;

  /** Of the last impostor, which is logged once. */
  private int ignoredServerId;

  /**
   * @param appliedIndex index of the last applied entry, for NuRaft leaders that wait for it
   */
  UnansweredRequests(int serverId, LongSupplier appliedIndex) {
    this.serverId = serverId;
    this.appliedIndex = appliedIndex;
  }

  /**
   * Whether the request comes from a member of the group and is meant for this replica; otherwise
   * responds to it.
   */
  boolean admits(
      RequestFrame request, RaftCaller caller, ClusterConfig config, Responder responder) {
    if (caller.node().isPresent() && request.destinationId() != serverId) {
      // Meant for an earlier replica on this node: an answer would make it look alive.
      responder.respond(ResponseFrame.refusal(request, ResultCode.REMOVED_MEMBER));
      return false;
    }
    if (request.type() == MessageType.JOIN_CLUSTER_REQUEST && request.destinationId() != serverId) {
      LOG.warn(
          "Refusing to join as server {}: this server has id {}. Use that id in add_srv",
          request.destinationId(),
          serverId);
      responder.ignore(request);
      return false;
    }
    if (caller.equals(admitted)
        && config.equals(admittedBy)
        && admittedServerId == request.sourceId()) {
      return true;
    }
    if (isImpostor(request, caller, config)) {
      if (ignoredServerId != request.sourceId()) {
        ignoredServerId = request.sourceId();
        LOG.warn(
            "Ignoring server {} of group {}: the configuration has it on another node or disk",
            request.sourceId(),
            request.groupId());
      }
      responder.ignore(request);
      return false;
    }
    admitted = caller;
    admittedBy = config;
    admittedServerId = request.sourceId();
    return true;
  }

  /** Registers a request and returns its message; null if it was malformed and ignored. */
  RaftMessage.Request register(RequestFrame request, Responder responder) {
    long correlation = lastCorrelation + 1;
    RaftMessage.Request message;
    try {
      message =
          request.type() == MessageType.SYNC_LOG_REQUEST
              ? logPacks.toMessage(request, correlation)
              : MessageFrames.toMessage(request, correlation);
    } catch (FrameException e) {
      message = null;
    }
    if (message == null) {
      responder.ignore(request);
    } else {
      add(request, responder);
    }
    return message;
  }

  /** Returns the request's correlation. */
  private long add(RequestFrame request, Responder responder) {
    if (last != null) {
      earlier.put(lastCorrelation, new Pending(last.withoutEntries(), lastResponder));
    }
    last = request;
    lastResponder = responder;
    return ++lastCorrelation;
  }

  private void remove(long correlation) {
    if (correlation == lastCorrelation) {
      last = null;
      lastResponder = null;
    } else {
      earlier.remove(correlation);
    }
  }

  /**
   * Registers a request that the core does not answer itself.
   *
   * @return unregisters the request; to be run before responding
   */
  Runnable track(RequestFrame request, Responder responder) {
    long correlation = add(request, responder);
    return () -> remove(correlation);
  }

  /**
   * Whether the request claims to be from a member but came from another node or incarnation than
   * the configuration names, or without a handshake.
   */
  private static boolean isImpostor(RequestFrame request, RaftCaller caller, ClusterConfig config) {
    return config
        .server(request.sourceId())
        .flatMap(server -> NodeRef.fromAux(server.aux()))
        .map(known -> !caller.node().equals(Optional.of(known)))
        .orElse(false);
  }

  /** Sends the response of the core. */
  void answer(RaftMessage.Response response) {
    if (response.correlation() == lastCorrelation && last != null) {
      RequestFrame request = last;
      Responder responder = lastResponder;
      remove(lastCorrelation);
      answer(response, request, responder);
    } else {
      Pending asked = earlier.remove(response.correlation());
      if (asked != null) {
        answer(response, asked.request(), asked.responder());
      }
    }
  }

  private void answer(RaftMessage.Response response, RequestFrame request, Responder responder) {
    if (response instanceof RaftMessage.NoAnswer) {
      responder.ignore(request);
      return;
    }
    ResponseFrame frame = MessageFrames.toFrame(request, serverId, response);
    boolean toOldLeader =
        response instanceof RaftMessage.AppendResponse append
            && append.accepted()
            && !request.isExtended();
    responder.respond(
        toOldLeader
            ? frame.withContext(
                new AppendResponseContext.StateMachineCommitted(appliedIndex.getAsLong()).toBytes())
            : frame);
  }

  /** Refuses all pending requests. */
  void stop(ResultCode why) {
    earlier
        .values()
        .forEach(asked -> asked.responder().respond(ResponseFrame.refusal(asked.request(), why)));
    earlier.clear();
    if (last != null) {
      lastResponder.respond(ResponseFrame.refusal(last, why));
      remove(lastCorrelation);
    }
  }
}
