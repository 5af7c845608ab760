package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.GroupAction;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.Inbox;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftFlags;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.Optional;

/**
 * Routes requests that arrive over the wire for one replica: client requests, client queries, and
 * requests of other members. Used on the group's event loop, except {@link #onRequest}.
 */
final class ReplicaRequests implements RaftGroupDispatcher.Handler {
  private final ReplicaHandle group;
  private final Inbox inbox;
  private final GroupEventLoop loop;
  private final long timeoutNanos;
  @Prefetched private final NuRaftFlags nuRaftFlags;
  @Prefetched private final ClientRequests clientRequests;
  private final ClientQueries clientQueries;
  @Prefetched private final PeerRequests peerRequests;
  private Optional<ResultCode> stopped = Optional.empty();

  /**
   * @param timeoutNanos timeout of client requests
   */
  ReplicaRequests(
      ReplicaHandle group,
      GroupEventLoop loop,
      long timeoutNanos,
      NuRaftFlags nuRaftFlags,
      ClientRequests clientRequests,
      ClientQueries clientQueries,
      PeerRequests peerRequests) {
    this.group = group;
    this.inbox = group.inbox();
    this.loop = loop;
    this.timeoutNanos = timeoutNanos;
    this.nuRaftFlags = nuRaftFlags;
    this.clientRequests = clientRequests;
    this.clientQueries = clientQueries;
    this.peerRequests = peerRequests;
  }

  @Override
  public void onRequest(RequestFrame request, RaftCaller caller, Responder responder) {
    loop.execute(
        inbox,
        new GroupAction() {
          @Override
          protected void run() {
            dispatch(request, caller, responder);
          }
        });
  }

  private void dispatch(RequestFrame request, RaftCaller caller, Responder responder) {
    if (stopped.isPresent()) {
      // A group whose member has only failed or stopped must not be started a second time.
      boolean reports =
          request.type() == MessageType.GROUP_INFO_REQUEST
              && stopped.get().equals(ResultCode.UNKNOWN_GROUP);
      responder.respond(
          reports
              ? clientQueries.info(request, Role.NO_LEADER)
              : ResponseFrame.refusal(request, stopped.get()));
      return;
    }
    if (!request.isExtended()) {
      nuRaftFlags.observe(request);
    }
    if (ClientRequests.isClientRequest(request)) {
      clientRequests.handle(request, caller, responder, loop.stepNanos() + timeoutNanos);
      loop.markWaiting(group);
      loop.markDirty(group);
    } else if (ClientQueries.isClientQuery(request)) {
      clientQueries.answer(request, responder);
    } else {
      peerRequests.handle(request, caller, responder);
    }
  }

  /**
   * Refuses pending and later requests.
   *
   * @param why result code of the refusals
   */
  void stop(ResultCode why) {
    stopped = Optional.of(why);
    peerRequests.stop(why);
  }
}
