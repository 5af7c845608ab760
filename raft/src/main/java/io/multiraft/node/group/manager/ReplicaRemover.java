package io.multiraft.node.group.manager;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.replica.ReplicaContext;
import io.multiraft.node.group.storage.CustomLogStorages;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.log.record.LifecycleRecord.GroupFailed;
import io.multiraft.node.log.record.LifecycleRecord.GroupRemoved;
import io.multiraft.node.log.record.LifecycleRecord.MemberRemoved;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes replicas from this node permanently: stops them, writes a tombstone, then deletes their
 * files.
 */
final class ReplicaRemover {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRemover.class);

  private final GroupRegistry registry;
  private final NodeLog log;
  private final CustomLogStorages customLogs;
  private final RaftGroupDispatcher dispatcher;
  private final Tombstones tombstones;
  private final ReplicaContext context;
  private final Executor executor;

  ReplicaRemover(
      GroupRegistry registry,
      CustomLogStorages customLogs,
      RaftGroupDispatcher dispatcher,
      Tombstones tombstones,
      ReplicaContext context,
      Executor executor) {
    this.registry = registry;
    this.log = context.log();
    this.customLogs = customLogs;
    this.dispatcher = dispatcher;
    this.tombstones = tombstones;
    this.context = context;
    this.executor = executor;
  }

  /** As {@link GroupManager#remove}. */
  CompletableFuture<Void> remove(int groupId, String uid, OptionalInt serverId) {
    Replica group;
    CompletableFuture<Void> buried;
    synchronized (registry) {
      CompletableFuture<Void> before = registry.changeInProgress(groupId);
      if (before != null) {
        return before.thenCompose(made -> remove(groupId, uid, serverId));
      }
      Optional<GroupSpec> existing = registry.existing(groupId);
      if (existing.isPresent() && !existing.get().uid().equals(uid)) {
        return otherOwner(groupId, existing.get().uid());
      }
      RecoveredState.Group unstarted = registry.waiting(groupId);
      if (unstarted != null) {
        return removeWaiting(unstarted, uid, serverId);
      }
      Optional<GroupFailed> failed = tombstones.failed(groupId);
      if (failed.isPresent()) {
        return removeFailed(failed.get(), uid, serverId);
      }
      group = registry.running(groupId);
      if (group == null && (serverId.isPresent() || tombstones.hasGroup(groupId))) {
        return CompletableFuture.completedFuture(null);
      }
      if (group != null && serverId.isPresent() && group.serverId() != serverId.getAsInt()) {
        return CompletableFuture.completedFuture(null); // already removed
      }
      buried = registry.claim(groupId);
    }
    ResultCode code = serverId.isPresent() ? ResultCode.REMOVED_MEMBER : ResultCode.REMOVED_GROUP;
    CompletableFuture<Void> quiet =
        group == null ? CompletableFuture.completedFuture(null) : group.lifecycle().stop(code);
    return quiet
        .thenCompose(stopped -> writeTombstone(groupId, uid, serverId, group, buried))
        .applyToEither(buried, removed -> null); // on a closed node only the claim ends
  }

  private static CompletableFuture<Void> otherOwner(int groupId, String uid) {
    return CompletableFuture.failedFuture(
        new RefusedException(
            Refusal.OTHER_UID, "group %d belongs to uid %s".formatted(groupId, uid)));
  }

  private CompletableFuture<Void> removeWaiting(
      RecoveredState.Group group, String uid, OptionalInt serverId) {
    int groupId = group.creation().groupId();
    if (serverId.isPresent() && group.creation().selfServerId() != serverId.getAsInt()) {
      return CompletableFuture.completedFuture(null); // already removed
    }
    registry.removeWaiting(groupId);
    dispatcher.deregister(groupId);
    group.log().close();
    return writeTombstone(groupId, uid, serverId, null, registry.claim(groupId));
  }

  /** The server id of a failed replica may be lost; then the caller must know it. */
  private CompletableFuture<Void> removeFailed(
      GroupFailed failed, String uid, OptionalInt serverId) {
    if (!failed.ownerUid().isEmpty() && !failed.ownerUid().equals(uid)) {
      return otherOwner(failed.groupId(), failed.ownerUid());
    }
    int known = failed.creation().map(GroupCreated::selfServerId).orElse(0);
    OptionalInt highest =
        serverId.isPresent()
            ? OptionalInt.of(Math.max(known, serverId.getAsInt()))
            : OptionalInt.empty();
    return writeTombstone(failed.groupId(), uid, highest, null, registry.claim(failed.groupId()));
  }

  /** Writes a tombstone for the stopped replica, so that it cannot be created again. */
  private CompletableFuture<Void> writeTombstone(
      int groupId,
      String uid,
      OptionalInt serverId,
      Replica group,
      CompletableFuture<Void> buried) {
    Batch batch = new Batch(executor);
    synchronized (registry) {
      boolean wasFailed = tombstones.failed(groupId).isPresent();
      if (serverId.isPresent()) {
        MemberRemoved removed = new MemberRemoved(groupId, uid, serverId.getAsInt());
        tombstones.add(removed);
        batch.add(removed);
      } else {
        GroupRemoved removed = new GroupRemoved(groupId, uid);
        tombstones.add(removed);
        batch.add(removed);
      }
      boolean ended = group != null && registry.removeRunning(group);
      if (ended || wasFailed) {
        dispatcher.deregister(groupId);
        context.feed().removed(groupId, uid);
      }
    }
    batch.onDurable(
        () -> {
          LOG.info("Removed group {} (uid {})", groupId, uid);
          CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);
          if (group != null) {
            group.lifecycle().closeLog(); // its loop has handled all earlier batches
            closed = customLogs.release(groupId);
          }
          closed.thenRun(
              () -> context.pools().longTasks().execute(() -> deleteSnapshots(groupId, buried)));
        });
    log.submit(batch);
    return buried;
  }

  /** Deletes the snapshots that an I/O error has left of a group that is not on this node. */
  CompletableFuture<Void> deleteStrayFiles(int groupId) {
    CompletableFuture<Void> claimed = registry.claim(groupId);
    context.pools().longTasks().execute(() -> deleteSnapshots(groupId, claimed));
    return claimed.thenRun(
        () -> {
          if (context.snapshots().store().hasStrayFiles(groupId)) {
            throw new CompletionException(
                new IOException(
                    "cannot delete old snapshots of group %d; see the node's log"
                        .formatted(groupId)));
          }
        });
  }

  /** Blocks a new replica of the group until the old files are deleted. */
  private void deleteSnapshots(int groupId, CompletableFuture<Void> buried) {
    try {
      context.snapshots().store().delete(groupId);
    } catch (IOException e) {
      LOG.warn(
          "Failed to delete snapshots of removed group {}; retrying at the next start, or when it is added: {}",
          groupId,
          e.toString());
    }
    registry.release(groupId, buried);
    buried.complete(null);
  }
}
