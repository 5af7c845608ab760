package io.multiraft.node.group.snapshot;

import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.group.loop.AsyncSemaphore;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.group.loop.Workers;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.port.shared.PeerConnections;

/**
 * Resources shared by the snapshots of all groups of a node.
 *
 * @param config when snapshots are taken, and limits on transfers
 * @param store the snapshot files
 * @param peers dedicated connections for snapshots
 * @param taking limits the states that are captured and not written yet
 * @param writing limits concurrent writes, behind which transfers would queue
 * @param syncing limits the state machines on disk that are synced; the others go on applying
 * @param sending limits concurrent transfers to other nodes
 * @param receiving limits concurrent transfers from other nodes
 * @param pools run file operations
 */
public record SnapshotResources(
    SnapshotConfig config,
    SnapshotStore store,
    PeerConnections peers,
    AsyncSemaphore taking,
    AsyncSemaphore writing,
    AsyncSemaphore syncing,
    AsyncSemaphore sending,
    AsyncSemaphore receiving,
    WorkerPools pools) {
  /** A file of one piece mostly waits for round trips, so many share a permit. */
  private static final int SMALL_FILE_SHARES = AsyncSemaphore.SHARES / 16;

  /** Shares of a permit for sending or receiving a file of this size. */
  static int transferShares(long fileBytes) {
    return fileBytes <= SendWindow.PIECE_BYTES ? SMALL_FILE_SHARES : AsyncSemaphore.SHARES;
  }

  public static SnapshotResources of(
      SnapshotConfig config, SnapshotStore store, PeerConnections peers, WorkerPools pools) {
    return new SnapshotResources(
        config,
        store,
        peers,
        new AsyncSemaphore(config.maxTakenAtOnce()),
        new AsyncSemaphore(config.maxTakenAtOnce()),
        new AsyncSemaphore(Workers.STATE_THREADS),
        new AsyncSemaphore(config.maxSentAtOnce()),
        new AsyncSemaphore(config.maxReceivedAtOnce()),
        pools);
  }
}
