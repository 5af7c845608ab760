package io.multiraft.node.admin;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Routes for a group's snapshots, backups, quota and owner. */
final class StateRoutes {
  private final GroupManager groups;
  private final GroupLookup lookup;

  StateRoutes(GroupManager groups, GroupLookup lookup) {
    this.groups = groups;
    this.lookup = lookup;
  }

  /** {@code POST /v1/groups/{id}/snapshot}. */
  CompletionStage<Reply> snapshot(AdminRequest request) {
    Documents.Owner body = Documents.read(request.body(), Documents.Owner.class);
    RaftServer server = lookup.member(request.groupId(), body.uid());
    return server
        .snapshot()
        .handle(
            answer("snapshot-failed", () -> Reply.json(200, lookup.document(request.groupId()))));
  }

  /** {@code GET /v1/groups/{id}/backup}. */
  CompletionStage<Reply> backup(AdminRequest request) {
    RaftServer server = lookup.member(request.groupId(), request.requiredParameter("uid"));
    return server
        .readBarrier()
        .thenCompose(upToDate -> server.snapshot())
        .handle(answer("backup-failed", () -> null))
        .thenCompose(taken -> groups.openBackup(request.groupId()))
        .thenApply(Reply::backup);
  }

  /** Begins {@code PUT /v1/groups/{id}/backup}. */
  GroupRestore restore(AdminRequest request, String group) {
    if (group == null) {
      throw new IllegalArgumentException(
          "the header Multiraft-Group is missing: the group's document in one line, as for PUT"
              + " /v1/groups/{id}");
    }
    Documents.AddGroup document =
        Documents.read(group.getBytes(StandardCharsets.UTF_8), Documents.AddGroup.class);
    return groups.restore(document.toSpec(request.groupId()));
  }

  private static java.util.function.BiFunction<Object, Throwable, Reply> answer(
      String reason, Supplier<Reply> reply) {
    return (done, failure) -> {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      if (cause instanceof RaftException) {
        throw new ProblemException(503, reason, cause.getMessage());
      } else if (cause != null) {
        throw new CompletionException(cause);
      }
      return reply.get();
    };
  }

  /** {@code POST /v1/groups/{id}/survivor}. */
  CompletionStage<Reply> survivor(AdminRequest request) {
    Documents.Survivor body = Documents.read(request.body(), Documents.Survivor.class);
    GroupStatus status = lookup.member(request.groupId(), body.uid()).status();
    boolean isDone =
        status.members().size() == 1 && status.members().get(0).serverId() == body.serverId();
    if (status.serverId() != body.serverId()) {
      throw new ProblemException(
          409, "unknown-server", "this node's member is server " + status.serverId());
    }
    CompletableFuture<Void> done =
        isDone
            ? CompletableFuture.completedFuture(null)
            : groups.recoverFromLocalReplica(
                request.groupId(), body.uid(), body.configurationIndex());
    return done.thenApply(nothing -> Reply.json(200, lookup.document(request.groupId())));
  }

  /** {@code POST /v1/groups/{id}/quota}. */
  CompletionStage<Reply> quota(AdminRequest request) {
    Documents.SetQuota body = Documents.read(request.body(), Documents.SetQuota.class);
    if (body.quotaBytes() == null || body.quotaBytes() <= 0) {
      throw new IllegalArgumentException("quotaBytes must be 1 or more");
    }
    RaftServer server = lookup.member(request.groupId(), body.uid());
    if (!(server.stateMachine() instanceof KeyValueStateMachine)) {
      throw new ProblemException(
          409, "no-quota", "the state machine of group " + request.groupId() + " has no quota");
    }
    return server
        .readBarrier() // to know the quota that the group has now
        .thenCompose(upToDate -> setQuota(server, body.quotaBytes()))
        .handle(answer("quota-not-set", () -> Reply.json(200, lookup.document(request.groupId()))));
  }

  private static CompletableFuture<Void> setQuota(RaftServer server, long bytes) {
    if (((KeyValueStateMachine) server.stateMachine()).quota().maxBytes() == bytes) {
      return CompletableFuture.completedFuture(null);
    }
    return server
        .append(new KvCommand.SetQuota(bytes).encode())
        .thenCompose(committed -> server.readBarrier()); // this follower may not have applied it
  }

  /** {@code POST /v1/groups/{id}/owner}. */
  CompletionStage<Reply> owner(AdminRequest request) {
    Documents.ChangeOwner body = Documents.read(request.body(), Documents.ChangeOwner.class);
    lookup.member(request.groupId());
    CompletableFuture<Void> changed =
        groups.changeOwner(request.groupId(), body.expectedUid(), body.uid());
    return changed.handle(
        (done, failure) -> {
          if (failure != null) {
            lookup.member(request.groupId()); // a removal may have come first
            throw failure instanceof CompletionException wrapped
                ? wrapped
                : new CompletionException(failure);
          }
          return Reply.json(200, lookup.document(request.groupId()));
        });
  }
}
