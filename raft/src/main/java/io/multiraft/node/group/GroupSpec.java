package io.multiraft.node.group;

import io.multiraft.node.port.HostPort;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Describes a group, or a member of one, to be created on a node.
 *
 * @param groupId 0 and up
 * @param uid of the resource that owns the group, never empty
 * @param name of the resource; clients can select the group by it
 * @param namespace of the resource
 * @param deletionPolicy {@code Delete} or {@code Retain}
 * @param mode whether to bootstrap a new group or to add an empty member to an existing one
 * @param joinServerId the new member's server id in mode {@link Mode#JOIN}, else 0
 * @param members all initial members with their nodes. In mode join, the known members; none if the
 *     member waits for a NuRaft leader
 */
public record GroupSpec(
    int groupId,
    String uid,
    String name,
    String namespace,
    String deletionPolicy,
    Mode mode,
    int joinServerId,
    List<ServerConfig> members) {
  /** Prefix of the owner of a retained group, which another resource may adopt. */
  private static final String RETAINED = "retained:";

  private static final int MAX_MEMBERS = 63;
  private static final int MAX_TEXT_CHARS = 253;

  /** How a member starts. A group is bootstrapped once; later members join. */
  public enum Mode {
    BOOTSTRAP,
    JOIN
  }

  /**
   * Validates the fields.
   *
   * @throws IllegalArgumentException with the name of the invalid field
   */
  public GroupSpec {
    check(groupId >= 0, "groupId must not be negative");
    checkText(uid, "uid");
    checkText(name, "name");
    checkText(namespace, "namespace");
    check(
        "Delete".equals(deletionPolicy) || "Retain".equals(deletionPolicy),
        "deletionPolicy must be Delete or Retain");
    Objects.requireNonNull(mode, "mode");
    members = List.copyOf(members);
    check(!members.isEmpty() || mode == Mode.JOIN, "members must not be empty");
    check(members.size() <= MAX_MEMBERS, "members must be at most " + MAX_MEMBERS);
    check(mode == Mode.BOOTSTRAP || joinServerId > 0, "serverId is needed in mode join");
    members = mode == Mode.JOIN ? newestOnEachNode(members) : members;
    checkUnique(members);
  }

  /** A new group whose data is deleted with its resource. */
  public static GroupSpec bootstrap(
      int groupId, String uid, String name, String namespace, List<ServerConfig> members) {
    return new GroupSpec(groupId, uid, name, namespace, "Delete", Mode.BOOTSTRAP, 0, members);
  }

  /**
   * The configuration until the log or a snapshot has another one. A joining server is not a member
   * at first, even if it is listed: only the group's log can add it.
   */
  public ClusterConfig initialConfig() {
    return ClusterConfig.initial(
        members.stream()
            .filter(member -> mode == Mode.BOOTSTRAP || member.serverId() != joinServerId)
            .toList());
  }

  /** The members as stored in the log, independent of their order in the list. */
  public byte[] encodedMembers() {
    return ConfigCodec.encode(
        ClusterConfig.initial(
            members.stream().sorted(Comparator.comparingInt(ServerConfig::serverId)).toList()));
  }

  /** The members that bootstrapped the group; empty for a member that joined it. */
  public ClusterConfig starters() {
    return ClusterConfig.initial(mode == Mode.BOOTSTRAP ? members : List.of());
  }

  /** Whether clients are refused: the group's resource is gone and its data is kept. */
  public static boolean isClosed(String ownerUid) {
    return ownerUid.startsWith(RETAINED);
  }

  /** A copy with another owner. */
  public GroupSpec ownedBy(String newUid) {
    return new GroupSpec(
        groupId, newUid, name, namespace, deletionPolicy, mode, joinServerId, members);
  }

  /** The member that restores a backup: the one with the lowest server id. */
  public Optional<ServerConfig> first() {
    return mode == Mode.JOIN
        ? Optional.empty()
        : members.stream().min(Comparator.comparingInt(ServerConfig::serverId));
  }

  /** The member that runs on a node. */
  public Optional<ServerConfig> memberOn(int nodeId) {
    return members.stream().filter(member -> nodeOf(member).nodeId() == nodeId).findFirst();
  }

  private static NodeRef nodeOf(ServerConfig member) {
    return NodeRef.fromAux(member.aux())
        .orElseThrow(() -> new IllegalArgumentException("member without node"));
  }

  /** A member whose disk was lost is still listed while its successor on that node catches up. */
  private static List<ServerConfig> newestOnEachNode(List<ServerConfig> members) {
    return members.stream()
        .filter(member -> members.stream().noneMatch(other -> replaces(other, member)))
        .toList();
  }

  private static boolean replaces(ServerConfig later, ServerConfig earlier) {
    return later.serverId() > earlier.serverId()
        && nodeOf(later).nodeId() == nodeOf(earlier).nodeId();
  }

  private static void checkUnique(List<ServerConfig> members) {
    Set<Integer> servers = new HashSet<>();
    Set<Integer> nodes = new HashSet<>();
    for (ServerConfig member : members) {
      check(member.serverId() > 0, "members[].serverId must be 1 or more");
      check(servers.add(member.serverId()), "members name server %s twice", member.serverId());
      int nodeId = nodeOf(member).nodeId();
      check(nodeId > 0, "members[].nodeId must be 1 or more");
      check(nodes.add(nodeId), "members name node %s twice", nodeId);
      checkText(member.endpoint(), "members[].address");
      check(HostPort.isHostAndPort(member.endpoint()), "members[].address must be host:port");
    }
  }

  private static void checkText(String text, String field) {
    check(text != null && !text.isEmpty(), "%s is missing", field);
    check(text.length() <= MAX_TEXT_CHARS, "%s is longer than " + MAX_TEXT_CHARS, field);
    for (int i = 0; i < text.length(); i++) {
      check(text.charAt(i) > ' ' && text.charAt(i) < 127, "%s must be plain ASCII", field);
    }
  }

  /** Builds the message only if it is needed: a start checks thousands of groups. */
  private static void check(boolean holds, String message, Object subject) {
    if (!holds) {
      throw new IllegalArgumentException(message.formatted(subject));
    }
  }

  private static void check(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
