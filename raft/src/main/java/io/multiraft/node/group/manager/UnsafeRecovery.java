package io.multiraft.node.group.manager;

import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.replica.ReplicaContext;
import io.multiraft.node.group.replica.ReplicaLifecycle.SoleMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a group from a single replica after most members were lost permanently. The running
 * replica stops, and a new one continues with its log as the only member.
 */
final class UnsafeRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(UnsafeRecovery.class);

  private final GroupRegistry registry;
  private final ReplicaContext context;
  private final ReplicaStarter starter;
  private final Executor executor;

  UnsafeRecovery(
      GroupRegistry registry, ReplicaContext context, ReplicaStarter starter, Executor executor) {
    this.registry = registry;
    this.context = context;
    this.starter = starter;
    this.executor = executor;
  }

  /** As {@link GroupManager#recoverFromLocalReplica}. */
  CompletableFuture<Void> recover(int groupId, String uid, long configurationIndex) {
    CompletableFuture<Void> claimed;
    Replica group;
    synchronized (registry) {
      CompletableFuture<Void> before = registry.changeInProgress(groupId);
      if (before != null) {
        return before.thenCompose(over -> recover(groupId, uid, configurationIndex));
      }
      group = registry.running(groupId);
      if (group == null || !group.spec().uid().equals(uid)) {
        return CompletableFuture.failedFuture(
            new RefusedException(
                Refusal.OTHER_UID,
                "group %d with uid %s does not exist on this node".formatted(groupId, uid)));
      }
      Optional<RefusedException> refusal =
          GroupAdmission.refusalToRecover(group.server().status(), configurationIndex);
      if (refusal.isPresent()) {
        return CompletableFuture.failedFuture(refusal.get());
      }
      claimed = registry.claim(groupId);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    claimed.exceptionally(
        failure -> {
          done.completeExceptionally(failure);
          return null;
        });
    group
        .lifecycle()
        .becomeSoleMember()
        .thenAcceptAsync(staged -> persist(group, staged, done), context.pools().longTasks())
        .exceptionally(
            failure -> {
              done.completeExceptionally(failure);
              return null;
            });
    return done.whenComplete(
        (ended, failure) -> {
          registry.release(groupId, claimed);
          claimed.complete(null);
        });
  }

  /**
   * A snapshot of the former leader that was not installed yet would replace the log at a start,
   * and bring the former members back.
   */
  private void persist(Replica group, SoleMember staged, CompletableFuture<Void> done) {
    try {
      context.snapshots().store().deleteAfter(group.groupId(), staged.commitIndex());
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot delete a snapshot of group %d, whose member has stopped; restart the node and try again"
              .formatted(group.groupId()),
          e);
    }
    context
        .log()
        .submit(staged.batch().onDurable(() -> executor.execute(() -> restartAlone(group, done))));
  }

  private void restartAlone(Replica before, CompletableFuture<Void> done) {
    try {
      synchronized (registry) {
        starter.restart(before);
      }
    } catch (Throwable e) { // of the program's factory
      done.completeExceptionally(FatalErrors.rethrowIfFatal(e));
      return;
    }
    LOG.warn(
        "Restarted {} with server {} as its only member, as requested", before, before.serverId());
    done.complete(null);
  }
}
