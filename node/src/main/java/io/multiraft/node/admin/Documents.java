package io.multiraft.node.admin;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.MemberProgress;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.quiesce.RefusedNode;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;

/** The JSON documents of the admin API, as docs/admin-api.md shows them. */
final class Documents {
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /** The fields of {@link AddGroup}; those of members as {@code members.NAME}. */
  static final List<String> GROUP_FIELDS =
      Stream.concat(names("", AddGroup.class), names("members.", Member.class)).toList();

  private Documents() {}

  record Node(
      int nodeId,
      String name,
      String incarnation,
      long bootNumber,
      String version,
      String address,
      int highestGroupIdSeen,
      int groups,
      long leaders,
      boolean drained,
      boolean lowOnSpace,
      List<String> groupFields,
      List<RefusedPeer> refusedNodes) {}

  /** A node that this one refuses, since its disk was restored from an old copy. */
  record RefusedPeer(int nodeId, String incarnation, String reason) {
    static List<RefusedPeer> of(List<RefusedNode> refused) {
      return refused.stream()
          .map(
              one ->
                  new RefusedPeer(
                      one.node().nodeId(), one.node().incarnation().toString(), one.why()))
          .toList();
    }
  }

  record Member(
      int serverId,
      int nodeId,
      String incarnation,
      String address,
      Boolean learner,
      Integer priority) {

    static Member of(ServerConfig server) {
      Optional<NodeRef> node = NodeRef.fromAux(server.aux());
      return new Member(
          server.serverId(),
          node.map(NodeRef::nodeId).orElse(0),
          node.map(known -> known.incarnation().toString()).orElse(null),
          server.endpoint(),
          server.learner(),
          server.priority());
    }

    ServerConfig toServer() {
      if (incarnation == null || address == null) {
        throw new IllegalArgumentException("members[] need incarnation and address");
      }
      NodeRef node;
      try {
        node = new NodeRef(nodeId, UUID.fromString(incarnation));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "members[].incarnation is not a UUID: " + incarnation, e);
      }
      boolean isLearner = learner != null && learner;
      return new ServerConfig(
          serverId, 0, address, node.toAux(), isLearner, false, priority == null ? 1 : priority);
    }
  }

  /** A member's progress according to the leader; the index is null in a watch. */
  record Progress(
      int serverId,
      boolean live,
      boolean caughtUp,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long matchIndex) {
    static Progress of(MemberProgress progress, boolean withIndex) {
      return new Progress(
          progress.serverId(),
          progress.live(),
          progress.caughtUp(),
          withIndex ? progress.matchIndex() : null);
    }
  }

  /**
   * A group; the indexes are null in a watch.
   *
   * @param described fields of the state machine, added to the others; in a watch only those that
   *     rarely change
   */
  record Group(
      int groupId,
      String uid,
      String name,
      String namespace,
      String deletionPolicy,
      String state,
      int serverId,
      String role,
      long term,
      Integer leaderServerId,
      Integer leaderNodeId,
      boolean caughtUp,
      long configurationIndex,
      int highestServerId,
      List<Member> members,
      List<Progress> progress,
      long snapshotIndex,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long commitIndex,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long appliedIndex,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long lastIndex,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long lastTerm,
      String failure,
      @JsonAnyGetter Map<String, Object> described) {

    static Group of(GroupStatus status, boolean indexes) {
      return of(status, indexes, status.described());
    }

    static Group of(GroupStatus status, boolean indexes, Map<String, Object> described) {
      return new Group(
          status.groupId(),
          status.uid(),
          status.name(),
          status.namespace(),
          status.deletionPolicy(),
          status.state().name(),
          status.serverId(),
          role(status),
          status.term(),
          boxed(status.leaderServerId()),
          boxed(status.leaderNodeId()),
          status.caughtUp(),
          status.configurationIndex(),
          status.highestServerId(),
          status.members().stream().map(Member::of).toList(),
          status.progress().stream().map(member -> Progress.of(member, indexes)).toList(),
          status.snapshotIndex(),
          indexes ? status.commitIndex() : null,
          indexes ? status.appliedIndex() : null,
          indexes ? status.lastIndex() : null,
          indexes ? status.lastTerm() : null,
          status.failure().orElse(null),
          described);
    }

    private static String role(GroupStatus status) {
      boolean learner =
          status.members().stream()
              .noneMatch(member -> member.serverId() == status.serverId() && member.isVoter());
      if (learner) {
        return "LEARNER";
      }
      return status.role() == Role.PRE_CANDIDATE ? "CANDIDATE" : status.role().name();
    }

    private static Integer boxed(OptionalInt value) {
      return value.isPresent() ? value.getAsInt() : null;
    }
  }

  record GroupList(long sequence, List<Group> groups) {}

  /** The body for adding a group; {@code groupId} only when adding several. */
  record AddGroup(
      Integer groupId,
      String uid,
      String name,
      String namespace,
      String mode,
      String deletionPolicy,
      Integer serverId,
      List<Member> members) {

    GroupSpec toSpec(int id) {
      if (members == null || members.contains(null)) {
        throw new IllegalArgumentException("members is missing");
      }
      return new GroupSpec(
          id,
          uid,
          name,
          namespace,
          deletionPolicy == null ? "Delete" : deletionPolicy,
          parseMode(mode),
          serverId == null ? 0 : serverId,
          members.stream()
              .map(Member::toServer)
              .sorted(java.util.Comparator.comparingInt(ServerConfig::serverId))
              .toList());
    }

    private static GroupSpec.Mode parseMode(String mode) {
      if ("bootstrap".equals(mode)) {
        return GroupSpec.Mode.BOOTSTRAP;
      }
      if ("join".equals(mode)) {
        return GroupSpec.Mode.JOIN;
      }
      throw new IllegalArgumentException("mode must be bootstrap or join");
    }
  }

  /** Each group is parsed separately, so that an invalid one does not fail the others. */
  record AddGroups(List<JsonNode> groups) {}

  record AddGroupResult(
      Integer groupId,
      int status,
      @JsonInclude(JsonInclude.Include.NON_NULL) Group group,
      @JsonInclude(JsonInclude.Include.NON_NULL) Problem problem) {}

  record AddGroupsResult(List<AddGroupResult> results) {}

  /**
   * The body of a membership change. {@code add} needs the member; {@code promote}, {@code demote}
   * and {@code priority} need its server id.
   */
  record ChangeMembers(
      String uid,
      Long configurationIndex,
      String change,
      Member member,
      Integer serverId,
      Integer priority) {

    long expected() {
      return required(configurationIndex, "configurationIndex");
    }

    MembershipChange toChange() {
      return switch (change == null ? "" : change) {
        case "add" -> new MembershipChange.AddLearner(newMember());
        case "promote" -> new MembershipChange.Promote(required(serverId, "serverId"));
        case "demote" -> new MembershipChange.Demote(required(serverId, "serverId"));
        case "priority" ->
            new MembershipChange.SetPriority(
                required(serverId, "serverId"), required(priority, "priority"));
        default ->
            throw new IllegalArgumentException("change must be add, promote, demote or priority");
      };
    }

    private ServerConfig newMember() {
      ServerConfig server = required(member, "member").toServer();
      if (server.serverId() <= 0
          || server.priority() < 0
          || !HostPort.isHostAndPort(server.endpoint())) {
        throw new IllegalArgumentException(
            "member needs a serverId above 0, an address host:port and no negative priority");
      }
      return server.asLearner();
    }

    private static <T> T required(T value, String field) {
      if (value == null) {
        throw new IllegalArgumentException(field + " is missing");
      }
      return value;
    }
  }

  /** Names the expected owner of the group. */
  record Owner(String uid) {}

  /** The current and the new owner of a group. */
  record ChangeOwner(String expectedUid, String uid) {}

  /** The member that becomes the only one, and the configuration that the caller expects. */
  record Survivor(String uid, int serverId, long configurationIndex) {}

  /** The maximum size of a group's state. */
  record SetQuota(String uid, Long quotaBytes) {}

  record Transfer(String uid, Integer serverId) {}

  private static Stream<String> names(String prefix, Class<? extends Record> type) {
    return Arrays.stream(type.getRecordComponents()).map(field -> prefix + field.getName());
  }

  static <T> T read(byte[] body, Class<T> type) {
    return read(() -> JSON.readValue(body, type));
  }

  static <T> T read(JsonNode part, Class<T> type) {
    return read(() -> JSON.treeToValue(part, type));
  }

  private interface Source<T> {
    T read() throws IOException;
  }

  private static <T> T read(Source<T> source) {
    T value;
    try {
      value = source.read();
    } catch (UnrecognizedPropertyException e) {
      throw new IllegalArgumentException("unknown field " + e.getPropertyName(), e);
    } catch (JsonProcessingException e) {
      String what = String.valueOf(e.getOriginalMessage()).lines().findFirst().orElse("");
      throw new IllegalArgumentException("invalid body: " + what, e);
    } catch (IOException e) {
      throw new IllegalArgumentException("the body cannot be read", e);
    }
    if (value == null) {
      throw new IllegalArgumentException("the body is missing");
    }
    return value;
  }

  static byte[] write(Object document) {
    try {
      return JSON.writeValueAsBytes(document);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot encode a response", e);
    }
  }
}
