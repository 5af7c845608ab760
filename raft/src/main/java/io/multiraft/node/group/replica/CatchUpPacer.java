package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.CatchUpLimit;
import io.multiraft.node.raft.core.EntryLoader;
import io.multiraft.node.raft.core.LoadedEntries;
import io.multiraft.node.raft.core.LogRead;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets a leader send old entries while the follower's node has room for them, and has a worker read
 * those that are not cached. A read takes room like a request. Used on the group's event loop.
 */
final class CatchUpPacer implements CatchUpLimit, EntryLoader {
  private final RaftCore core;
  private final RaftLog log;
  private final ReplicaExecutor executor;
  private final WorkerPools pools;
  private final CatchUpWindows windows;

  /** The followers with a read in progress. */
  private final List<Integer> loading = new ArrayList<>(0);

  CatchUpPacer(
      RaftCore core,
      RaftLog log,
      ReplicaExecutor executor,
      WorkerPools pools,
      CatchUpWindows windows) {
    this.core = core;
    this.log = log;
    this.executor = executor;
    this.pools = pools;
    this.windows = windows;
  }

  @Override
  public long roomBytes(int serverId) {
    return endpoint(serverId).map(windows::roomBytes).orElse(Long.MAX_VALUE);
  }

  /** Empty for a removed member, which gets the log for a few seconds only. */
  private Optional<String> endpoint(int serverId) {
    return core.config().server(serverId).map(ServerConfig::endpoint);
  }

  @Override
  public void load(int serverId, long fromIndex, long maxBytes, int maxEntries) {
    if (loading.contains(serverId)) {
      return;
    }
    loading.add(serverId);
    LogRead read = log.prepareRead(fromIndex, log.lastIndex(), maxBytes, maxEntries);
    Runnable release =
        endpoint(serverId).map(node -> windows.reserve(node, maxBytes)).orElse(() -> {});
    pools
        .logReads()
        .execute(
            () -> {
              LogReadResult result = new LogReadResult(read, it -> it.readSlice(pools.nanoTime()));
              executor.execute(
                  () -> {
                    release.run();
                    loading.remove((Integer) serverId);
                    LoadedEntries entries = new LoadedEntries(fromIndex, maxBytes, result.get());
                    core.entriesLoaded(serverId, entries, executor.stepNanos());
                  },
                  stopped -> release.run());
            });
  }
}
