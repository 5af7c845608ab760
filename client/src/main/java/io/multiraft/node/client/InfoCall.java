package io.multiraft.node.client;

import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Asks a node for its report on a group. */
final class InfoCall implements Call {
  /** Receives the outcome, exactly once. */
  interface Outcome {
    void onReport(NodeConnection connection, GroupReport report);

    void onFailure(String reason);
  }

  private final int groupId;
  private final long deadlineNanos;
  private final Outcome outcome;
  private boolean done;

  InfoCall(int groupId, long deadlineNanos, Outcome outcome) {
    this.groupId = groupId;
    this.deadlineNanos = deadlineNanos;
    this.outcome = outcome;
  }

  @Override
  public RequestFrame request(long requestId) {
    return RequestFrame.ofClient(MessageType.GROUP_INFO_REQUEST, groupId, requestId, List.of());
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public boolean isDone() {
    return done;
  }

  @Override
  public void onResponse(NodeConnection connection, ResponseFrame response) {
    NodeRef node = connection.node().orElseThrow();
    GroupReport report;
    try {
      report =
          response.isRefusal()
              ? new GroupReport(node, response.resultCode(), false, Optional.empty())
              : new GroupReport(
                  node,
                  ResultCode.OK,
                  response.accepted(),
                  Optional.of(GroupInfo.fromBytes(response.context())),
                  response.sourceId() > 0
                      ? OptionalInt.of(response.sourceId())
                      : OptionalInt.empty());
    } catch (FrameException e) {
      onConnectionLost(connection, true, e.getMessage());
      throw e;
    }
    done = true;
    outcome.onReport(connection, report);
  }

  @Override
  public void onConnectionLost(NodeConnection lostConnection, boolean sent, String reason) {
    done = true;
    outcome.onFailure(lostConnection + ": " + reason);
  }

  @Override
  public void onTooLarge(long maxBytes) {
    throw new IllegalStateException("a request without a body cannot be too large");
  }

  @Override
  public void onTimeout(boolean sent) {
    done = true;
    outcome.onFailure("a node did not respond in time");
  }
}
