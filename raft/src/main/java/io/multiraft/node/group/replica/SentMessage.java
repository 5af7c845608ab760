package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.GroupAction;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.ResponseFrame;

/**
 * A request to another member that waits for its response. The connection's event loop receives the
 * response, and the group's passes it to the core.
 */
class SentMessage<R extends RaftMessage.Request> extends GroupAction implements PeerResponse {
  private final ReplicaExecutor executor;
  private final RaftCore core;
  final int toServerId;
  final R request;

  /** Set before this is handed to the group's event loop. */
  private RaftMessage.Response response;

  SentMessage(ReplicaExecutor executor, RaftCore core, int toServerId, R request) {
    this.executor = executor;
    this.core = core;
    this.toServerId = toServerId;
    this.request = request;
  }

  @Override
  public final void onResponse(ResponseFrame frame) {
    if (frame.isRefusal()) {
      undelivered(); // not from the member itself: neither a rejection nor a sign of life
      return;
    }
    try {
      MessageFrames.toMessage(request, frame).ifPresentOrElse(this::answered, this::undelivered);
    } catch (FrameException e) {
      undelivered(); // a malformed response says nothing
    }
  }

  final void answered(RaftMessage.Response message) {
    response = message;
    executor.submit(this);
  }

  @Override
  protected final void run() {
    if (!executor.isStopped() && core.step(toServerId, response, executor.stepNanos())) {
      executor.markDirty();
    }
  }

  @Override
  public final void onFailure(boolean surelyNotSent) {
    if (surelyNotSent) {
      undelivered(); // not a lost connection: the core would retry at once while the peer is down
      return;
    }
    executor.handleResponse(
        () -> {
          core.connectionLost(toServerId, executor.nanoTime());
          return true;
        });
  }

  /** The core repeats other requests by itself. */
  private void undelivered() {
    if (request.hasEntries()) {
      executor.handleResponse(
          () -> {
            core.appendUndelivered(toServerId, request.correlation());
            return false;
          });
    } else if (request instanceof RaftMessage.TimeoutNowRequest) {
      executor.handleResponse(
          () -> {
            core.timeoutNowUndelivered(request.correlation(), executor.nanoTime());
            return true;
          });
    }
  }
}
