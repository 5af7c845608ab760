package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipChange.AddLearner;
import io.multiraft.node.raft.MembershipChange.AddServer;
import io.multiraft.node.raft.MembershipChange.Demote;
import io.multiraft.node.raft.MembershipChange.Identify;
import io.multiraft.node.raft.MembershipChange.Promote;
import io.multiraft.node.raft.MembershipChange.Remove;
import io.multiraft.node.raft.MembershipChange.RemoveServer;
import io.multiraft.node.raft.MembershipChange.SetPriority;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.ServerConfig;
import java.util.Optional;

/** Checks and applies changes of the members. */
final class MembershipChanges {
  private final RaftState state;
  private final Replication replication;
  private final LeaderQuiescence quiescence;

  MembershipChanges(RaftState state, Replication replication, LeaderQuiescence quiescence) {
    this.state = state;
    this.replication = replication;
    this.quiescence = quiescence;
  }

  /** Returns the configuration after a change. */
  static ClusterConfig after(ClusterConfig before, MembershipChange change) {
    if (change instanceof AddLearner add) {
      return before.withServer(add.server(), true);
    } else if (change instanceof AddServer add) {
      return before.withServer(add.server(), false).withoutServerIdCounter();
    } else if (change instanceof Remove remove) {
      return before.withoutServer(remove.serverId(), true);
    } else if (change instanceof RemoveServer remove) {
      return before.withoutServer(remove.serverId(), false).withoutServerIdCounter();
    }
    return before.withServer(after(before.server(change.serverId()).orElseThrow(), change), false);
  }

  private static ServerConfig after(ServerConfig server, MembershipChange change) {
    if (change instanceof Promote) {
      return server.asVoter();
    } else if (change instanceof Demote) {
      return server.asLearner();
    } else if (change instanceof Identify identify) {
      return server.withAux(identify.node().toAux());
    } else if (change instanceof SetPriority set) {
      return server.withPriority(set.priority());
    }
    throw new IllegalArgumentException("not a change: " + change);
  }

  /** Returns why the current configuration cannot be changed like this, empty if it can. */
  Optional<MembershipResult> refusal(MembershipChange change) {
    ClusterConfig before = state.membership().inForce();
    Optional<ServerConfig> server = before.server(change.serverId());
    if (change instanceof AddLearner add) {
      int highest = before.highestServerId();
      if (server.equals(Optional.of(add.server()))) {
        return Optional.of(new MembershipResult.NoChange(before.logIndex()));
      }
      return change.serverId() > highest
          ? Optional.empty()
          : Optional.of(new MembershipResult.ServerIdUsed(highest));
    }
    if (change instanceof AddServer add) {
      return server.map(
          known ->
              known.equals(add.server())
                  ? new MembershipResult.NoChange(before.logIndex())
                  : new MembershipResult.ServerIdUsed(before.highestServerId()));
    }
    if (server.isEmpty()) {
      return Optional.of(new MembershipResult.UnknownServer(change.serverId()));
    }
    ClusterConfig after = after(before, change);
    if (after.servers().equals(before.servers())) {
      return Optional.of(new MembershipResult.NoChange(before.logIndex()));
    }
    if (change instanceof Promote && !hasCaughtUp(change.serverId())) {
      long behind = state.commitIndex() - replication.matchIndex(change.serverId());
      return Optional.of(new MembershipResult.NotCaughtUp(Math.max(0, behind)));
    }
    return quorumLoss(after);
  }

  /** Uncommitted entries do not count: under load there are many that no follower has. */
  private boolean hasCaughtUp(int serverId) {
    long match = replication.matchIndex(serverId);
    long committed = state.commitIndex();
    RaftConfig config = state.config();
    if (!replication.isLive(serverId)
        || !replication.hasAnswered(serverId) // a new member counts as live before that
        || match < state.log().firstIndex() - 1
        || committed - match > config.limits().maxPromotionLagEntries()) {
      return false;
    }
    return committed <= match
        || replication.lacksAtMost(serverId, config.limits().maxPromotionLagBytes());
  }

  /** A node can be known to have ended before its members are missed. */
  private boolean isLive(int serverId) {
    return replication.isLive(serverId) && quiescence.isNodeReachable(serverId);
  }

  private Optional<MembershipResult> quorumLoss(ClusterConfig after) {
    int voters = 0;
    int live = 0;
    for (ServerConfig server : after.servers()) {
      if (server.isVoter()) {
        voters++;
        live += isLive(server.serverId()) ? 1 : 0;
      }
    }
    int needed = voters / 2 + 1;
    return live >= needed
        ? Optional.empty()
        : Optional.of(new MembershipResult.WouldLoseQuorum(live, needed));
  }
}
