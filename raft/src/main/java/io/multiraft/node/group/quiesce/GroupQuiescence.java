package io.multiraft.node.group.quiesce;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.QuiescenceCheck.Resting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Quiescence of a group: while it is idle, this replica relies on {@link NodeLiveness} of the other
 * members' nodes instead of heartbeats. Used on the group's event loop.
 */
public final class GroupQuiescence {
  /** Another member and its node. */
  private record Peer(int serverId, String endpoint, PeerLiveness node) {}

  /**
   * Distributes the groups of a failed leader over the other nodes; 2^32 divided by the golden
   * ratio.
   */
  private static final int MIXER = 0x9E3779B9;

  private final int groupId;
  private final int selfServerId;
  private final RaftCore core;
  private final NodeLiveness nodes;
  private ClusterConfig trackedConfig;
  private List<Peer> peers = List.of();
  private long leaderBoot;
  private boolean quiescent;
  private long digestItem;
  private List<PeerLiveness> followerNodes = List.of();
  private PeerLiveness leaderNode;

  public GroupQuiescence(int groupId, int selfServerId, RaftCore core, NodeLiveness nodes) {
    this.groupId = groupId;
    this.selfServerId = selfServerId;
    this.core = core;
    this.nodes = nodes;
  }

  /** Records a message of the leader and the boot number of its node. */
  public void onLeaderMessage(long boot) {
    leaderBoot = boot;
  }

  /** Updates the liveness registrations after a turn; returns whether the core has a new Ready. */
  public boolean update(long now) {
    boolean leads = core.role() == Role.LEADER;
    if (!core.config().equals(trackedConfig)) {
      updateMembers(core.config());
      if (leads) {
        reportReachable(now); // the node of a new member may be down already
      }
    }
    boolean quiet = core.isQuiescent();
    if (quiet == quiescent) {
      return false;
    }
    if (!quiet) {
      wake();
      return false;
    }
    quiescent = true;
    digestItem = PeerLiveness.digestItem(groupId, core.leaderServerId(), core.term());
    if (leads) {
      followerNodes = peers.stream().map(Peer::node).filter(PeerLiveness::isResponding).toList();
      followerNodes.forEach(node -> node.led(digestItem, true));
      return false;
    }
    leaderNode = nodeOf(core.leaderServerId());
    if (leaderNode != null) {
      leaderNode.followed(digestItem, true);
    }
    return leaderIsGone(leaderNode, now);
  }

  private void wake() {
    if (!quiescent) {
      return;
    }
    followerNodes.forEach(node -> node.led(digestItem, false));
    if (leaderNode != null) {
      leaderNode.followed(digestItem, false);
    }
    followerNodes = List.of();
    leaderNode = null;
    quiescent = false;
  }

  /** Tells the leader which nodes do not respond. */
  public void reportReachable(long now) {
    for (Peer other : peers) {
      core.setNodeReachable(other.serverId, other.node.isResponding(), now);
    }
  }

  /** Whether this is a quiescent leader, and the node is that of a member and responds. */
  public boolean mayWakeLeader(PeerLiveness node) {
    return core.role() == Role.LEADER
        && core.isQuiescent()
        && node.isResponding()
        && peers.stream().anyMatch(other -> other.node == node);
  }

  /**
   * Handles a change of a node's liveness; returns whether it affects the core.
   *
   * @param restarted whether the node has restarted and lost its volatile state
   */
  public boolean nodeChanged(PeerLiveness node, boolean restarted, long now) {
    boolean told = false;
    boolean concerns = core.role() == Role.LEADER || core.leaderServerId() == Role.NO_LEADER;
    for (Peer other : peers) {
      if (other.node == node && concerns) {
        if (restarted) {
          core.setNodeReachable(other.serverId, false, now);
        }
        core.setNodeReachable(other.serverId, node.isResponding(), now);
        told = true;
      }
    }
    boolean follows = core.role() == Role.FOLLOWER && nodeOf(core.leaderServerId()) == node;
    return (follows && leaderIsGone(node, now)) || told;
  }

  /** Whether the leader's node is alive and has not restarted since the leader was last heard. */
  public boolean isLeaderNodeAlive() {
    return !isGone(nodeOf(core.leaderServerId()));
  }

  private boolean isGone(PeerLiveness leaders) {
    return leaders == null || leaders.isGone(nodes.aliveSinceNanos(), leaderBoot);
  }

  private boolean leaderIsGone(PeerLiveness under, long now) {
    boolean gone = isGone(under);
    if (gone && under != null && under.hasEnded()) {
      core.leaderEnded(isSuccessor(), now);
    } else if (gone) {
      leaderGone(now);
    }
    return gone;
  }

  /** The leader of this quiescent group is gone: wakes the core for an election. */
  public void leaderGone(long now) {
    core.leaderLost(isSuccessor(), now);
  }

  private boolean isSuccessor() {
    return successor(core.config(), core.leaderServerId(), groupId) == selfServerId;
  }

  /**
   * The member that campaigns first after the leader is gone, one of those with the highest
   * priority.
   */
  static int successor(ClusterConfig config, int leaderServerId, int groupId) {
    List<ServerConfig> heirs =
        config.servers().stream()
            .filter(server -> server.isVoter() && server.serverId() != leaderServerId)
            .toList();
    int highest = heirs.stream().mapToInt(ServerConfig::priority).max().orElse(0);
    List<ServerConfig> wanted = heirs.stream().filter(s -> s.priority() == highest).toList();
    int mixed = (groupId * MIXER) >>> Short.SIZE;
    return wanted.isEmpty() ? Role.NO_LEADER : wanted.get(mixed % wanted.size()).serverId();
  }

  /** The state of this group if it is quiescent with its leader on that node. */
  public Optional<Resting> quiescentUnder(PeerLiveness node) {
    return leaderNode == node
        ? Optional.of(new Resting(groupId, core.leaderServerId(), core.term()))
        : Optional.empty();
  }

  /** Whether the node of a member responds; assumed for NuRaft peers. */
  public boolean isNodeAnswering(int serverId) {
    PeerLiveness node = nodeOf(serverId);
    return node == null || node.isResponding();
  }

  /** Whether the nodes of a majority of voters respond. */
  public boolean isQuorumAnswering() {
    int voters = 0;
    int answering = 0;
    for (ServerConfig server : core.config().servers()) {
      if (server.isVoter()) {
        voters++;
        answering +=
            server.serverId() == selfServerId || isNodeAnswering(server.serverId()) ? 1 : 0;
      }
    }
    return 2 * answering > voters;
  }

  private PeerLiveness nodeOf(int serverId) {
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).serverId == serverId) {
        return peers.get(i).node;
      }
    }
    return null;
  }

  private void updateMembers(ClusterConfig config) {
    List<Peer> before = peers;
    List<Peer> after = new ArrayList<>(2);
    for (ServerConfig server : config.servers()) {
      Optional<NodeRef> ref = NodeRef.fromAux(server.aux());
      if (server.serverId() != selfServerId && ref.isPresent()) {
        String endpoint = server.endpoint();
        after.add(new Peer(server.serverId(), endpoint, nodes.retain(ref.get(), endpoint)));
      }
    }
    peers = List.copyOf(after);
    before.forEach(other -> nodes.release(other.node, other.endpoint));
    trackedConfig = config;
  }

  public void stop() {
    wake();
    peers.forEach(other -> nodes.release(other.node, other.endpoint));
    peers = List.of();
  }
}
