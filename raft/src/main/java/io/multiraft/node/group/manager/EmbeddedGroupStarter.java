package io.multiraft.node.group.manager;

import io.multiraft.node.LogStorage;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.storage.CustomLogStorage;
import io.multiraft.node.group.storage.CustomLogStorages;
import io.multiraft.node.log.RecoveredState;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Starts groups for the embedding program: opens the group's custom log storage if it has one, then
 * resumes the group if it is on disk, or creates it. Thread-safe.
 */
final class EmbeddedGroupStarter {
  private final GroupRegistry registry;
  private final CustomLogStorages customLogs;
  private final IntConsumer resume;
  private final Function<List<GroupSpec>, CompletableFuture<List<AddResult>>> create;

  /**
   * @param resume starts a group that is on disk
   * @param create creates groups
   */
  EmbeddedGroupStarter(
      GroupRegistry registry,
      CustomLogStorages customLogs,
      IntConsumer resume,
      Function<List<GroupSpec>, CompletableFuture<List<AddResult>>> create) {
    this.registry = registry;
    this.customLogs = customLogs;
    this.resume = resume;
    this.create = create;
  }

  /** See {@link GroupManager#start}. */
  CompletableFuture<RaftServer> start(
      int groupId,
      String uid,
      Optional<LogStorage> storage,
      Supplier<CompletableFuture<GroupSpec>> newGroup) {
    CompletableFuture<Void> before = registry.changeInProgress(groupId);
    if (before != null) { // a removal would close the new storage instead of the old one
      return before.thenCompose(over -> start(groupId, uid, storage, newGroup));
    }
    return openLog(groupId, uid, storage)
        .thenCompose(opened -> resumeOrCreate(groupId, uid, newGroup))
        .<RaftServer>thenApply(
            started -> Optional.ofNullable(registry.running(groupId)).orElseThrow().server())
        .exceptionallyCompose(
            failure ->
                releaseUnusedLog(groupId)
                    .thenCompose(released -> CompletableFuture.failedFuture(failure)));
  }

  /** The admin API may have created the group meanwhile, which then runs on this storage. */
  private CompletableFuture<Void> releaseUnusedLog(int groupId) {
    synchronized (registry) {
      CompletableFuture<Void> change = registry.changeInProgress(groupId);
      if (change != null) {
        return change.exceptionally(failed -> null).thenCompose(over -> releaseUnusedLog(groupId));
      }
      return registry.running(groupId) == null
          ? customLogs.release(groupId)
          : CompletableFuture.completedFuture(null);
    }
  }

  /** Opening the storage may block, so it uses a thread of its own. */
  private CompletableFuture<Void> openLog(int groupId, String uid, Optional<LogStorage> storage) {
    if (storage.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    Optional<RecoveredState.Group> onDisk = Optional.ofNullable(registry.waiting(groupId));
    if (registry.running(groupId) != null
        || onDisk.filter(group -> !CustomLogStorages.hasCustomLog(group.creation())).isPresent()) {
      return CompletableFuture.failedFuture(usesNodeLog(groupId));
    }
    String owner = onDisk.map(group -> group.creation().uid()).orElse(uid);
    return CompletableFuture.runAsync(
        () -> {
          try {
            register(
                groupId, CustomLogStorage.open(storage.get(), groupId, owner, onDisk.isPresent()));
          } catch (IOException e) {
            throw new CompletionException(
                new RefusedException(Refusal.OTHER_STORAGE, e.getMessage()));
          }
        },
        task ->
            new DefaultThreadFactory("open-log-of-group-" + groupId, true).newThread(task).start());
  }

  /** A group that the admin API has created meanwhile has recorded that it uses the node's log. */
  private void register(int groupId, CustomLogStorage log) {
    synchronized (registry) {
      if (registry.running(groupId) == null && registry.changeInProgress(groupId) == null) {
        customLogs.register(groupId, log);
        return;
      }
    }
    CustomLogStorages.discard(log).join();
    throw usesNodeLog(groupId);
  }

  private static RefusedException usesNodeLog(int groupId) {
    return new RefusedException(
        Refusal.OTHER_STORAGE, "group " + groupId + " keeps its log with the node");
  }

  private CompletableFuture<Void> resumeOrCreate(
      int groupId, String uid, Supplier<CompletableFuture<GroupSpec>> newGroup) {
    Replica running = registry.running(groupId); // started by the node's common factory
    if (running != null && running.uid().equals(uid)) {
      return CompletableFuture.completedFuture(null);
    }
    if (registry.waiting(groupId) != null) {
      resume.accept(groupId);
      return CompletableFuture.completedFuture(null);
    }
    return newGroup
        .get()
        .thenCompose(spec -> create.apply(List.of(spec)))
        .thenAccept(
            results -> {
              if (results.get(0) instanceof AddResult.Refused refused) {
                throw new CompletionException(refused.why());
              }
            });
  }
}
