package io.multiraft.node.embedded;

import io.multiraft.node.RaftMember;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.ResultCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Finds the nodes of the members that a group should have. Each new member must already wait on its
 * node, or the group would have a member that never answers.
 */
final class WantedMembers {
  private final int groupId;
  private final List<ServerConfig> current;
  private final Function<String, CompletableFuture<GroupReport>> ask;

  /**
   * @param current the members that the group has
   * @param ask asks the node at an endpoint for its report on the group
   */
  WantedMembers(
      int groupId,
      List<ServerConfig> current,
      Function<String, CompletableFuture<GroupReport>> ask) {
    this.groupId = groupId;
    this.current = current;
    this.ask = ask;
  }

  /**
   * Checks the list itself.
   *
   * @throws IllegalArgumentException if no group can have these members
   */
  static void check(List<RaftMember> members) {
    Set<Integer> serverIds = new HashSet<>();
    for (RaftMember member : members) {
      if (!serverIds.add(member.serverId())) {
        throw new IllegalArgumentException(
            "the members name server " + member.serverId() + " twice");
      }
    }
    if (members.stream().noneMatch(member -> member.priority() > 0)) {
      throw new IllegalArgumentException("at least one member must be able to lead: " + members);
    }
  }

  /** Fails with {@link RefusedException} if a member is not where the list says. */
  CompletableFuture<List<ServerConfig>> locate(List<RaftMember> members) {
    List<CompletableFuture<ServerConfig>> located = members.stream().map(this::locate).toList();
    return CompletableFuture.allOf(located.toArray(CompletableFuture[]::new))
        .thenApply(all -> located.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<ServerConfig> locate(RaftMember member) {
    Optional<ServerConfig> known =
        current.stream().filter(server -> server.serverId() == member.serverId()).findFirst();
    if (known.isEmpty()) {
      return ask.apply(member.endpoint()).thenApply(report -> newMember(member, report));
    }
    ServerConfig server = known.get();
    if (member.endpoint().equals(server.endpoint())) {
      return CompletableFuture.completedFuture(sameNode(member, server));
    }
    CompletableFuture<RaftMember> located =
        member.node().isPresent()
            ? CompletableFuture.completedFuture(member)
            : ask.apply(member.endpoint()).thenApply(report -> member.on(report.node()));
    return located.thenCompose(found -> otherName(found, sameNode(found, server)));
  }

  /** The group keeps the endpoint that it has, so the node must still be there. */
  private CompletableFuture<ServerConfig> otherName(RaftMember member, ServerConfig server) {
    return ask.apply(server.endpoint())
        .handle(
            (report, failure) -> {
              if (failure != null || !member.node().equals(Optional.of(report.node()))) {
                throw refused(
                    Refusal.OTHER_INCARNATION,
                    "server %d does not answer at %s; a member at another address needs a new id"
                        .formatted(server.serverId(), server.endpoint()));
              }
              return server;
            });
  }

  private ServerConfig newMember(RaftMember member, GroupReport report) {
    if (report.code().equals(ResultCode.REMOVED_GROUP)) {
      throw refused(
          Refusal.UNKNOWN_GROUP,
          "group %d was permanently removed from the node at %s; choose another node"
              .formatted(groupId, member.endpoint()));
    }
    if (report.group().isEmpty()) {
      throw refused(
          Refusal.UNKNOWN_GROUP,
          "%s has no member of group %d (%s); first call addGroup there with joiningAs(%d)"
              .formatted(member.endpoint(), groupId, report.code(), member.serverId()));
    }
    if (member.node().filter(node -> !node.equals(report.node())).isPresent()) {
      throw refused(Refusal.OTHER_INCARNATION, "%s is now %s".formatted(member, report.node()));
    }
    int serverId = report.serverId().orElse(member.serverId());
    if (serverId != member.serverId()) {
      throw refused(
          Refusal.NOT_A_MEMBER,
          "the member of group %d at %s has server id %d, not %d"
              .formatted(groupId, member.endpoint(), serverId, member.serverId()));
    }
    return member.on(report.node()).toServerConfig();
  }

  private static ServerConfig sameNode(RaftMember member, ServerConfig server) {
    Optional<NodeRef> node = NodeRef.fromAux(server.aux());
    if (member.node().isPresent() && node.isPresent() && !member.node().equals(node)) {
      throw refused(
          Refusal.OTHER_INCARNATION,
          "server %d is on %s; a member on another node needs a new server id"
              .formatted(server.serverId(), node.get()));
    }
    return new ServerConfig(
        server.serverId(),
        server.dcId(),
        server.endpoint(),
        server.aux(),
        server.learner(),
        server.newJoiner(),
        member.priority());
  }

  private static CompletionException refused(Refusal refusal, String why) {
    return new CompletionException(new RefusedException(refusal, why));
  }
}
