package io.multiraft.node.etcd.transport;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.multiraft.node.RaftException;
import io.multiraft.node.kv.KvException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/**
 * Maps failures to gRPC statuses with etcd's codes and texts.
 *
 * <p>None of them makes etcd's clients retry a write: they do so only if they could not connect.
 */
public final class GrpcStatus {
  public static final Status NO_LEADER =
      Status.UNAVAILABLE.withDescription("etcdserver: no leader");

  /** Unlike after {@link #NO_LEADER}, etcd's clients resume their watches. */
  public static final Status ACCESS_UNKNOWN =
      Status.UNAVAILABLE.withDescription(
          "etcdserver: this member needs a leader to check the client's access; try again");

  public static final Status LEADER_CHANGED =
      Status.UNAVAILABLE.withDescription("etcdserver: leader changed");

  /** Another member can serve the call: etcd's clients retry and resume their watches. */
  public static final Status STOPPED =
      Status.UNAVAILABLE.withDescription("etcdserver: server stopped");

  /** A write may or may not have been applied. */
  public static final Status TIMED_OUT =
      Status.UNAVAILABLE.withDescription("etcdserver: request timed out");

  private GrpcStatus() {}

  public static StatusRuntimeException of(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof StatusRuntimeException status) {
      return status;
    } else if (cause instanceof StatusException status) {
      return status.getStatus().asRuntimeException();
    } else if (cause instanceof KvException refusal) {
      return Status.fromCode(refusal.error().code())
          .withDescription(refusal.error().text())
          .asRuntimeException();
    } else if (cause instanceof RaftException raft) {
      return of(raft).withCause(raft).asRuntimeException();
    } else if (cause instanceof TimeoutException) {
      return TIMED_OUT.asRuntimeException();
    }
    return Status.INTERNAL
        .withDescription("internal error; see the log of the node")
        .withCause(cause)
        .asRuntimeException();
  }

  private static Status of(RaftException failure) {
    return switch (failure.reason()) {
      case NOT_LEADER -> LEADER_CHANGED;
      case NO_LEADER -> NO_LEADER;
      case OVERLOADED -> Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests");
      case TOO_LARGE -> Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large");
      case NO_SPACE ->
          // not etcd's "database space exceeded", which means the quota of the group
          Status.RESOURCE_EXHAUSTED.withDescription(
              "etcdserver: the disk of the leader's node is nearly full, or that of this node");
      case UNKNOWN_OUTCOME -> TIMED_OUT;
      case STOPPED -> STOPPED;
    };
  }
}
