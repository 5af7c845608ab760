package io.multiraft.operator.cluster.model;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.observe.NodeSnapshot;
import io.multiraft.operator.observe.NodeView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Builds what nodes show, for tests: pod {@code demo-N} runs node N + 1. */
public final class Nodes {
  private final Set<String> oldDisks = new HashSet<>();
  private final Map<Integer, NodeView.Contact> contacts = new TreeMap<>();
  private final Map<Integer, Map<Integer, GroupDocument>> groups = new TreeMap<>();

  public static Nodes of(int count) {
    Nodes nodes = new Nodes();
    IntStream.rangeClosed(1, count)
        .forEach(
            id -> {
              nodes.contacts.put(id, NodeView.Contact.SYNCED);
              nodes.groups.put(id, new TreeMap<>());
            });
    return nodes;
  }

  public static String pod(int nodeId) {
    return "demo-" + (nodeId - 1);
  }

  Nodes oldDisk(int nodeId) {
    oldDisks.add(pod(nodeId));
    return this;
  }

  /** The node shows itself as the only voter and leader, whatever the others show. */
  Nodes leadsAlone(int groupId, int nodeId) {
    MemberDocument self = new MemberDocument(nodeId, nodeId, "i" + nodeId, pod(nodeId), false, 1);
    show(groupId, nodeId, "RUNNING", "LEADER", nodeId, true, List.of(self));
    return this;
  }

  public Nodes contact(int nodeId, NodeView.Contact contact) {
    contacts.put(nodeId, contact);
    return this;
  }

  /** A group that serves on all these nodes, led by the first. */
  public Nodes group(int groupId, int... nodeIds) {
    List<MemberDocument> members = new ArrayList<>();
    for (int nodeId : nodeIds) {
      members.add(new MemberDocument(nodeId, nodeId, "i" + nodeId, pod(nodeId), false, 1));
    }
    for (int nodeId : nodeIds) {
      show(
          groupId,
          nodeId,
          "RUNNING",
          nodeId == nodeIds[0] ? "LEADER" : "FOLLOWER",
          nodeIds[0],
          true,
          members);
    }
    return this;
  }

  private void show(
      int groupId,
      int nodeId,
      String state,
      String role,
      int leader,
      boolean caughtUp,
      List<MemberDocument> members) {
    groups
        .get(nodeId)
        .put(
            groupId,
            new GroupDocument(
                groupId,
                "uid" + groupId,
                "g" + groupId,
                "ns",
                "Delete",
                state,
                nodeId,
                role,
                1,
                leader,
                leader,
                caughtUp,
                1,
                9,
                members,
                List.of(),
                "FAILED".equals(state) ? "broken" : null,
                null,
                null,
                null,
                null));
  }

  /** The member of a group on a node lags. */
  public Nodes behind(int groupId, int nodeId) {
    GroupDocument old = groups.get(nodeId).get(groupId);
    show(groupId, nodeId, "RUNNING", "FOLLOWER", old.leaderServerId(), false, old.members());
    return this;
  }

  /** A node still has a member that the group took out while the node was away. */
  Nodes leftover(int groupId, int nodeId) {
    GroupDocument any =
        groups.values().stream()
            .filter(on -> on.containsKey(groupId))
            .findFirst()
            .orElseThrow()
            .get(groupId);
    List<MemberDocument> before = new ArrayList<>(any.members());
    before.add(new MemberDocument(nodeId, nodeId, "i" + nodeId, pod(nodeId), false, 1));
    show(groupId, nodeId, "RUNNING", "FOLLOWER", any.leaderServerId(), false, before);
    return this;
  }

  /** The member of a group on a node failed. */
  public Nodes failed(int groupId, int nodeId) {
    GroupDocument old = groups.get(nodeId).get(groupId);
    show(groupId, nodeId, "FAILED", "FOLLOWER", old.leaderServerId(), false, old.members());
    return this;
  }

  /** The group's leadership goes to another node. */
  public Nodes led(int groupId, int byNodeId) {
    groups
        .values()
        .forEach(
            on ->
                on.computeIfPresent(
                    groupId,
                    (id, old) ->
                        new GroupDocument(
                            id,
                            old.uid(),
                            old.name(),
                            old.namespace(),
                            old.deletionPolicy(),
                            old.state(),
                            old.serverId(),
                            old.serverId() == byNodeId ? "LEADER" : "FOLLOWER",
                            old.term() + 1,
                            byNodeId,
                            byNodeId,
                            old.caughtUp(),
                            old.configurationIndex(),
                            old.highestServerId(),
                            old.members(),
                            old.progress(),
                            old.failure(),
                            null,
                            null,
                            null,
                            null)));
    return this;
  }

  public Quorums quorums() {
    return new Quorums(
        contacts.entrySet().stream()
            .map(
                entry ->
                    new NodeSnapshot(
                        pod(entry.getKey()),
                        entry.getKey(),
                        entry.getValue(),
                        groups.get(entry.getKey())))
            .toList(),
        oldDisks);
  }
}
