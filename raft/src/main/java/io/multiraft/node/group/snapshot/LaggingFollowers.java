package io.multiraft.node.group.snapshot;

import io.multiraft.node.raft.core.PeerStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The followers for which a leader keeps its log. For one that is receiving a snapshot, it does so
 * from the end of that snapshot on; otherwise the follower could need compacted entries again after
 * each snapshot and never catch up under steady writes. Used on the group's event loop.
 */
public final class LaggingFollowers {
  private static final int PATIENCE_ELECTION_TIMEOUTS = 5;

  private final Supplier<List<PeerStatus>> peers;
  private final long patienceNanos;

  /** Last index of the snapshot sent, by server id. */
  private final Map<Integer, Long> snapshotIndices = new HashMap<>(0);

  /**
   * @param peers status of the followers, empty unless this replica leads
   */
  public LaggingFollowers(Supplier<List<PeerStatus>> peers, long electionTimeoutNanos) {
    this.peers = peers;
    this.patienceNanos = PATIENCE_ELECTION_TIMEOUTS * electionTimeoutNanos;
  }

  /** Records that the follower is being sent a snapshot up to this index. */
  void track(int serverId, long lastIndex) {
    snapshotIndices.put(serverId, lastIndex);
  }

  /** First entry that each lagging follower will need, by server id; without silent ones. */
  Map<Integer, Long> neededIndices() {
    Map<Integer, Long> needed = new HashMap<>();
    for (PeerStatus peer : peers.get()) {
      long snapshotIndex = snapshotIndices.getOrDefault(peer.serverId(), 0L);
      if (snapshotIndex > 0 && peer.silentNanos() < patienceNanos) {
        needed.put(peer.serverId(), Math.max(snapshotIndex, peer.matchIndex()) + 1);
      }
    }
    return needed;
  }

  /**
   * First entry that any lagging follower will need.
   *
   * @param keptIndex first entry that is kept anyway
   * @param oldestIndex entries before this one are not kept for any follower
   */
  long firstNeededIndex(long keptIndex, long oldestIndex) {
    Set<Integer> late = new HashSet<>();
    long from = keptIndex;
    for (PeerStatus peer : peers.get()) {
      long snapshotIndex = snapshotIndices.getOrDefault(peer.serverId(), 0L);
      long needIndex = Math.max(snapshotIndex, peer.matchIndex()) + 1;
      if (snapshotIndex > 0
          && peer.matchIndex() + 1 < keptIndex
          && needIndex >= oldestIndex
          && peer.silentNanos() < patienceNanos) {
        late.add(peer.serverId());
        from = Math.min(from, needIndex);
      }
    }
    snapshotIndices.keySet().retainAll(late);
    return from;
  }

  /**
   * First entry that any follower lacks, also one that is silent because it restarts; {@link
   * Long#MAX_VALUE} if there is none.
   *
   * @param oldestIndex followers that lack earlier entries do not count
   * @param marginEntries how far behind a follower may have been that has never answered this
   *     leader
   */
  long firstMissingIndex(long oldestIndex, long marginEntries) {
    long first = Long.MAX_VALUE;
    for (PeerStatus peer : peers.get()) {
      boolean isKnown = peer.matchIndex() > 0;
      long next = isKnown ? peer.matchIndex() + 1 : peer.nextIndex();
      if (next >= oldestIndex) {
        first = Math.min(first, isKnown ? next : Math.max(oldestIndex, next - marginEntries));
      }
    }
    return first;
  }
}
