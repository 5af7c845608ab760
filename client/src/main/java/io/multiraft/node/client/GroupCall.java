package io.multiraft.node.client;

import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A command or query for a group. If it was certainly not executed, it is sent again until its
 * deadline; a command that may have been executed is never sent twice.
 */
final class GroupCall implements Call, RaftClient.Submission {
  private final Router router;
  private final MessageType type;
  private final int groupId;
  private final LogEntry entry;
  private final long deadlineNanos;
  private final CompletableFuture<byte[]> result;
  private boolean wasForbidden;

  GroupCall(
      Router router,
      MessageType type,
      int groupId,
      LogEntry entry,
      long deadlineNanos,
      CompletableFuture<byte[]> result) {
    this.router = router;
    this.type = type;
    this.groupId = groupId;
    this.entry = entry;
    this.deadlineNanos = deadlineNanos;
    this.result = result;
  }

  @Override
  public RequestFrame request(long requestId) {
    return RequestFrame.ofClient(type, groupId, requestId, List.of(entry));
  }

  @Override
  public void run() {
    router.submit(this);
  }

  @Override
  public void reject(String reason) {
    fail(Kind.PASSING, reason);
  }

  int groupId() {
    return groupId;
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public boolean isDone() {
    return result.isDone();
  }

  private boolean isRetryable() {
    return type == MessageType.READ_REQUEST;
  }

  @Override
  public void onResponse(NodeConnection connection, ResponseFrame response) {
    ResultCode code = response.resultCode();
    if (response.accepted() && ResultCode.OK.equals(code)) {
      result.complete(response.context());
    } else if (ResultCode.NOT_LEADER.equals(code)) {
      router.retryAtLeader(this, connection);
    } else if (ResultCode.BUSY.equals(code) && isRetryable() && response.context().length > 0) {
      router.retryAtLeader(this, connection); // by then the responses before it have been read
    } else if (response.isNoSpace()) {
      fail(Kind.PASSING, "the disk of the leader of group " + groupId + " is nearly full");
    } else if (ResultCode.BUSY.equals(code)) {
      fail(Kind.PASSING, "the leader of group " + groupId + " is overloaded");
    } else if (ResultCode.FORBIDDEN.equals(code)) {
      onForbidden(connection);
    } else if (response.isRefusal()) {
      router.retryAtLeader(this, connection);
    } else if (ResultCode.BAD_REQUEST.equals(code)) {
      fail(Kind.PERMANENT, "rejected: " + reason(response));
    } else if (isRetryable()) {
      fail(Kind.PASSING, "the leader answered " + code);
    } else {
      fail(Kind.UNKNOWN_OUTCOME, "the leader answered " + code + " " + reason(response));
    }
  }

  /** Tries once more: a node that the group has left also refuses the group's certificate. */
  private void onForbidden(NodeConnection connection) {
    if (wasForbidden) {
      fail(Kind.PERMANENT, noAccess(groupId));
    } else {
      wasForbidden = true;
      router.retryAtLeader(this, connection);
    }
  }

  static String noAccess(int groupId) {
    return "this client has no access to group " + groupId;
  }

  private static String reason(ResponseFrame response) {
    return new String(response.context(), StandardCharsets.UTF_8);
  }

  @Override
  public void onConnectionLost(NodeConnection connection, boolean sent, String reason) {
    if (sent && !isRetryable()) {
      fail(Kind.UNKNOWN_OUTCOME, "the connection to the leader was lost: " + reason);
    } else {
      router.retryAtLeader(this, connection);
    }
  }

  @Override
  public void onTooLarge(long maxBytes) {
    fail(Kind.PERMANENT, "the request exceeds the node's limit of " + maxBytes + " bytes");
  }

  @Override
  public void onTimeout(boolean sent) {
    if (isDone()) {
      return; // cancelled by the caller
    }
    if (sent && isRetryable()) {
      router.checkLeader(groupId); // a former leader may hold reads for longer than they wait
    }
    if (sent && !isRetryable()) {
      fail(Kind.UNKNOWN_OUTCOME, "timed out; the command may still be committed");
    } else {
      fail(
          Kind.PASSING,
          "timed out waiting for the leader of group %d: %s"
              .formatted(groupId, router.lastFailure(groupId)));
    }
  }

  void fail(Kind kind, String message) {
    result.completeExceptionally(new RaftClientException(kind, message));
  }
}
