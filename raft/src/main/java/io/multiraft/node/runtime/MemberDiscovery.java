package io.multiraft.node.runtime;

import io.multiraft.node.RaftMember;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.ResultCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Finds the node ids of the members that start a group. Waits until every node has answered, and
 * asks each whether it already has the group: a node that lost its disk must not start a group
 * again that the others have started before.
 */
public final class MemberDiscovery {
  private final RaftMember selfMember;
  private final List<RaftMember> members;
  private final int groupId;

  /**
   * @param selfMember the member on this node, with its node id
   */
  public MemberDiscovery(int groupId, RaftMember selfMember, List<RaftMember> members) {
    this.groupId = groupId;
    this.selfMember = selfMember;
    this.members = members;
  }

  /**
   * Returns the members with their node ids; fails with {@link RefusedException} if the group must
   * not start. Completing or cancelling the future stops the discovery.
   *
   * @param timeoutMillis how long to wait for the other nodes
   */
  public CompletableFuture<List<ServerConfig>> members(PeerQueries queries, long timeoutMillis) {
    CompletableFuture<List<ServerConfig>> found = new CompletableFuture<>();
    Map<RaftMember, CompletableFuture<GroupReport>> asked = new HashMap<>();
    for (RaftMember member : members) {
      if (!isSelf(member)) {
        asked.put(member, queries.ask(member.endpoint(), groupId, timeoutMillis));
      }
    }
    found.whenComplete((all, failure) -> asked.values().forEach(report -> report.cancel(false)));
    CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .thenApply(
            all -> {
              Map<RaftMember, GroupReport> reports = new HashMap<>();
              asked.forEach((member, report) -> reports.put(member, report.join()));
              return found.complete(decide(reports));
            })
        .exceptionally(failure -> found.completeExceptionally(cause(failure)));
    return found;
  }

  /** Returns the members of an existing group, as reported by the first node that has it. */
  public static CompletableFuture<List<ServerConfig>> members(
      int groupId, List<CompletableFuture<GroupReport>> reports) {
    return GroupReports.first(
            reports,
            report -> report.group().isPresent(),
            failure -> refusal(Refusal.UNKNOWN_GROUP, whyNotFound(groupId, failure)))
        .thenApply(report -> servers(groupId, report.group().orElseThrow().config()));
  }

  private static List<ServerConfig> servers(int groupId, ClusterConfig config) {
    if (config.hasNuRaftServer()) {
      throw new IllegalArgumentException(
          ("group %d still has NuRaft servers. Replace them before it moves to a shared port;"
                  + " on a port of its own, join with an empty list of members")
              .formatted(groupId));
    }
    return config.servers();
  }

  /**
   * @param failure of a node that did not answer; null if all did
   */
  private static String whyNotFound(int groupId, Throwable failure) {
    return failure == null
        ? "none of the given nodes has group " + groupId
        : "no node that answered has group %d; one did not answer: %s"
            .formatted(groupId, cause(failure).getMessage());
  }

  private boolean isSelf(RaftMember member) {
    return member.serverId() == selfMember.serverId();
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  private List<ServerConfig> decide(Map<RaftMember, GroupReport> reports) {
    List<ServerConfig> found = new ArrayList<>();
    for (RaftMember member : members) {
      NodeRef node = isSelf(member) ? selfMember.node().orElseThrow() : reports.get(member).node();
      found.add(member.on(node).toServerConfig());
    }
    found.sort(Comparator.comparingInt(ServerConfig::serverId));
    for (Map.Entry<RaftMember, GroupReport> report : reports.entrySet()) {
      check(report.getKey(), report.getValue());
    }
    List<List<ServerConfig>> started =
        reports.values().stream()
            .flatMap(report -> report.group().stream())
            .map(GroupInfo::starters)
            .map(config -> config.servers())
            .distinct()
            .toList();
    if (started.isEmpty()) {
      return found;
    }
    if (started.size() > 1 || !started.get(0).contains(selfMember.toServerConfig())) {
      throw refused(
          Refusal.OTHER_INCARNATION,
          "group %d was already started by members %s, without this node's present disk; it can only join"
              .formatted(groupId, started));
    }
    return started.get(0);
  }

  private void check(RaftMember member, GroupReport report) {
    if (report.code().equals(ResultCode.REMOVED_GROUP)
        || report.code().equals(ResultCode.REMOVED_MEMBER)) {
      throw refused(
          Refusal.TOMBSTONE,
          "%s of group %d was removed on %s".formatted(member, groupId, report.node()));
    }
    if (member.node().isPresent() && !member.node().get().equals(report.node())) {
      throw refused(Refusal.OTHER_INCARNATION, "%s is now %s".formatted(member, report.node()));
    }
  }

  private static CompletionException refused(Refusal refusal, String why) {
    return new CompletionException(refusal(refusal, why));
  }

  private static RefusedException refusal(Refusal refusal, String why) {
    return new RefusedException(refusal, why);
  }
}
