package io.multiraft.node.etcd;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A group as the etcd services see it. */
public record GroupEndpoint(String name, String namespace, RaftServer server) {
  /** A leader that is slower than this may be gone. */
  private static final long CATCH_UP_MILLIS = 250;

  /** Longer, since the call fails if it gives up. */
  private static final long AWAIT_REVISION_MILLIS = 1_000;

  /** More than a follower lacks after an election, when searches would add to the load. */
  static final long FAR_BEHIND_ENTRIES = 5_000;

  public GroupEndpoint {
    Objects.requireNonNull(server, "server");
  }

  /**
   * Returns the store to read from. Get it after the read barrier and do not keep it: the group
   * replaces it when it has to rebuild its state machine.
   *
   * @throws RaftException while the store is being rebuilt and older than what clients may have
   *     read here
   */
  public KeyValueStateMachine restoredStore() {
    return (KeyValueStateMachine) server.restoredStateMachine();
  }

  /** Returns the store even while it is being rebuilt; for metadata such as the revision. */
  public KeyValueStateMachine store() {
    return (KeyValueStateMachine) server.stateMachine();
  }

  /**
   * A read barrier for calls that also work without a quorum: it never fails, and gives up soon.
   * Without it, a follower may lack the last write until the next heartbeat. Completes with whether
   * the member has caught up.
   */
  CompletableFuture<Boolean> tryCatchUp() {
    GroupStatus status = server.outline();
    return status.role() == Role.LEADER || status.leaderServerId().isEmpty()
        ? CompletableFuture.completedFuture(status.role() == Role.LEADER && status.caughtUp())
        : server
            .readBarrier()
            .handle((passed, failure) -> failure == null)
            .completeOnTimeout(false, CATCH_UP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Completes when the store has a revision, or that is known to be in the future. A client may
   * have it from another member, as in each transaction of etcd's STM. These calls are answered
   * without a quorum too, so it gives up soon.
   */
  CompletableFuture<Void> awaitRevision(long revision) {
    return revision <= store().revision() || server.outline().leaderServerId().isEmpty()
        ? CompletableFuture.completedFuture(null)
        : server
            .readBarrier()
            .copy()
            .completeOnTimeout(null, AWAIT_REVISION_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Whether the group is closed to clients, because its RaftGroup was deleted but its data is kept.
   */
  public boolean isClosed() {
    return GroupSpec.isClosed(server.outline().uid());
  }

  /** Whether the group has taken this member out. It gets no entries, and awaits its deletion. */
  boolean isRemoved() {
    GroupStatus status = server.outline();
    for (ServerConfig member : status.members()) {
      if (member.serverId() == status.serverId()) {
        return false;
      }
    }
    return status.serverId() <= status.highestServerId(); // else it is about to join
  }

  /**
   * Whether this member is new or has restarted, and reads would wait: for its store to be
   * restored, for the many entries that it has missed, or for what other members have answered in
   * its place.
   */
  boolean isLoading() {
    GroupStatus status = server.outline();
    if (status.caughtUp()) {
      return false;
    }
    try {
      KeyValueStateMachine store = restoredStore();
      // Another member may lack the writes that this one has acknowledged.
      boolean startedFarBehind =
          !store.hasTakenWrites() && server.lagEntries() > FAR_BEHIND_ENTRIES;
      return (store.lagsBehindOthers() || startedFarBehind)
          && status.role() != Role.LEADER
          && status.leaderServerId().isPresent();
    } catch (RaftException e) {
      return true;
    }
  }

  /** Whether it has something to load. A new member must first receive the group's data. */
  boolean hasData() {
    return server.status().commitIndex() > 0;
  }

  /** Returns {@code <group>.<namespace>}. */
  public String qualifiedName() {
    return name + "." + namespace;
  }
}
