package io.multiraft.node.simulation;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftCore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A group as its clients and its operator see it. */
final class SimulatedGroup {
  static final int KEYS = 3;

  private final int id;
  private final Map<Integer, NodeRef> firstMembers;
  private final Set<Integer> nodes = new TreeSet<>();
  private final List<RegisterHistory> histories = new ArrayList<>();
  private final Set<Long> acknowledged = new HashSet<>();
  private final Set<Long> surelyFailed = new HashSet<>();
  private final Set<Integer> spoiled = new HashSet<>();
  private final Map<Long, ClusterConfig> configs = new HashMap<>();
  private ClusterConfig config;
  private boolean changed;
  private int lastServerId;
  private int owners;
  private boolean removing;

  /**
   * @param firstMembers by node id; each has the node's id as its server id
   */
  SimulatedGroup(int id, Map<Integer, NodeRef> firstMembers, Map<Integer, SimulatedNode> all) {
    this.id = id;
    this.firstMembers = new TreeMap<>(firstMembers);
    nodes.addAll(firstMembers.keySet());
    config =
        ClusterConfig.initial(
            firstMembers.values().stream()
                .map(
                    ref ->
                        ServerConfig.voter(
                            ref.nodeId(), all.get(ref.nodeId()).endpoint(), ref.toAux()))
                .toList());
    for (int key = 0; key < KEYS; key++) {
      histories.add(new RegisterHistory());
    }
  }

  int id() {
    return id;
  }

  String uid() {
    return "uid-" + id + (owners == 0 ? "" : "-" + owners);
  }

  /** Its uid on a node, which may not know the present owner yet. */
  String uidOn(SimulatedNode node) {
    return node.groups().status(id).map(GroupStatus::uid).orElse(uid());
  }

  void changeOwner() {
    owners++;
  }

  /** Those it was made with, by node id. */
  Map<Integer, NodeRef> firstMembers() {
    return firstMembers;
  }

  /** How many members it shall have. */
  int size() {
    return firstMembers.size();
  }

  /** Every node that may hold something of it. */
  List<Integer> nodes() {
    return List.copyOf(nodes);
  }

  /** A member is about to be made there. */
  void addNode(int nodeId) {
    nodes.add(nodeId);
  }

  /** One that nobody was ever given, above the highest that a leader knows of. */
  int nextServerId(int highestKnown) {
    lastServerId = Math.max(lastServerId, highestKnown) + 1;
    return lastServerId;
  }

  /** The last configuration that is committed. */
  ClusterConfig config() {
    return config;
  }

  /** Whether it is in the last configuration that is committed. */
  boolean hasMember(int serverId) {
    return config.servers().stream().anyMatch(server -> server.serverId() == serverId);
  }

  /** A configuration was committed. */
  void committed(ClusterConfig next) {
    config = next;
    configs.put(next.logIndex(), next);
  }

  /** The configuration that was committed at this index, unless it is the first. */
  Optional<ClusterConfig> configAt(long index) {
    return Optional.ofNullable(configs.get(index));
  }

  /** A member's state is not what its log says any more. */
  void spoil(int serverId) {
    spoiled.add(serverId);
  }

  boolean isSpoiled(int serverId) {
    return spoiled.contains(serverId);
  }

  /**
   * Whether spoiled members stay the minority without this voter. Nobody sees that they are spoiled
   * until states are compared, and then most are right.
   */
  boolean canSpareVoteOf(int serverId) {
    List<ServerConfig> others =
        config.servers().stream()
            .filter(server -> server.isVoter() && server.serverId() != serverId)
            .toList();
    return 2 * others.stream().filter(server -> isSpoiled(server.serverId())).count()
        < others.size();
  }

  RegisterHistory history(int key) {
    return histories.get(key);
  }

  List<RegisterHistory> histories() {
    return histories;
  }

  Set<Long> acknowledged() {
    return acknowledged;
  }

  Set<Long> surelyFailed() {
    return surelyFailed;
  }

  /** Somebody has begun to remove it: it owes its clients nothing any more. */
  void beginRemoval() {
    removing = true;
  }

  boolean isRemoving() {
    return removing;
  }

  /**
   * Whether so many members still have what they had that it must elect and commit. A spoiled
   * leader ends when it learns that it is one, which may be the moment after it committed a change
   * of the members: then nobody else may know the members of which enough are left.
   */
  boolean hasQuorum(Map<Integer, SimulatedNode> all) {
    return survives(config, null, all) && (spoiled.isEmpty() || anybodySurvives(all));
  }

  private boolean anybodySurvives(Map<Integer, SimulatedNode> all) {
    return config.servers().stream()
        .filter(server -> isIntact(server, all))
        .flatMap(server -> memberOn(all.get(nodeOf(server).nodeId()), server.serverId()).stream())
        .anyMatch(member -> survives(ReplicaInspector.core(member).config(), null, all));
  }

  /**
   * Whether the node may be lost, too. If the members have ever been changed, every other member
   * must be there and know of members of which enough are left, and no change may be open: else a
   * configuration may count that nobody knows of here.
   */
  boolean hasQuorumWithout(SimulatedNode lost, Map<Integer, SimulatedNode> all) {
    if (!nodes.contains(lost.id())) {
      return true;
    }
    if (!survives(config, lost, all)) {
      return false;
    }
    return (config.logIndex() == 0 && !changed) || (isSettled(all) && everybodySurvives(lost, all));
  }

  private boolean everybodySurvives(SimulatedNode lost, Map<Integer, SimulatedNode> all) {
    for (ServerConfig server : config.servers()) {
      SimulatedNode node = all.get(nodeOf(server).nodeId());
      if (node == lost || !isIntact(server, all)) {
        continue;
      }
      Optional<RaftServer> member = memberOn(node, server.serverId());
      if (member.isEmpty() || !survives(ReplicaInspector.core(member.get()).config(), lost, all)) {
        return false;
      }
    }
    return true;
  }

  private boolean survives(
      ClusterConfig of, SimulatedNode without, Map<Integer, SimulatedNode> all) {
    List<ServerConfig> voters = of.servers().stream().filter(ServerConfig::isVoter).toList();
    long intact =
        voters.stream()
            .filter(server -> without == null || nodeOf(server).nodeId() != without.id())
            .filter(server -> isIntact(server, all))
            .count();
    return voters.isEmpty() || intact > voters.size() / 2;
  }

  /** No change was ever asked for whose outcome is open: whoever leads has committed all it has. */
  private boolean isSettled(Map<Integer, SimulatedNode> all) {
    for (ServerConfig server : config.servers()) {
      Optional<RaftServer> member = memberOn(all.get(nodeOf(server).nodeId()), server.serverId());
      if (member.isPresent() && ReplicaInspector.core(member.get()).role() == Role.LEADER) {
        RaftCore core = ReplicaInspector.core(member.get());
        GroupLog log = ReplicaInspector.log(member.get());
        return core.commitIndex() == log.lastIndex()
            && log.term(log.lastIndex()) == core.term()
            && core.config().logIndex() == config.logIndex();
      }
    }
    return false;
  }

  /** A change of the members is asked for. */
  void markChanged() {
    changed = true;
  }

  /** The running member of this group on a node that has this server id. */
  Optional<RaftServer> memberOn(SimulatedNode node, int serverId) {
    return node.isUp()
        ? node.groups().byId(id).filter(member -> member.status().serverId() == serverId)
        : Optional.empty();
  }

  static NodeRef nodeOf(ServerConfig server) {
    return NodeRef.fromAux(server.aux()).orElseThrow();
  }

  /** Whether a member still has all that it ever had. */
  boolean isIntact(ServerConfig server, Map<Integer, SimulatedNode> all) {
    NodeRef ref = nodeOf(server);
    return isIntact(ref, all) && !spoiled.contains(server.serverId());
  }

  static boolean isIntact(NodeRef ref, Map<Integer, SimulatedNode> all) {
    SimulatedNode node = all.get(ref.nodeId());
    return node.isTrusted() && node.ref().equals(ref);
  }
}
