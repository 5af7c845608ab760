package io.multiraft.operator.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Objects;

/**
 * A group as one node sees it (docs/admin-api.md).
 *
 * @param leaderServerId null while the node knows no leader
 * @param leaderNodeId null while the node knows no leader
 * @param highestServerId the highest server id that the group ever used
 * @param progress what a leader knows of the others; empty for everyone else
 * @param failure why the state is FAILED, else null
 * @param quotaBytes how large the group's state may grow; null if its state machine has no quota
 * @param quotaUsedPercent in steps; null if the node does not say
 * @param alarms etcd's names of those that are raised
 * @param clientsVersion of the clients that the group knows by name; null if there are none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record GroupDocument(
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
    List<MemberDocument> members,
    List<ProgressDocument> progress,
    String failure,
    Long quotaBytes,
    Integer quotaUsedPercent,
    List<String> alarms,
    String clientsVersion) {

  /** What the uid begins with of a group that is kept, closed to clients, for somebody to adopt. */
  private static final String RETAINED = "retained:";

  /** The same for a group that lost its RaftGroup without a request to keep its data. */
  private static final String ORPHANED = RETAINED + "orphaned:";

  public GroupDocument {
    members = members == null ? List.of() : List.copyOf(members);
    progress = progress == null ? List.of() : List.copyOf(progress);
    alarms = alarms == null ? List.of() : List.copyOf(alarms);
  }

  /** Whether this replica serves: not failed, knows a leader, has caught up with it. */
  public boolean isServing() {
    return !isFailed() && caughtUp && leaderServerId != null;
  }

  /** The uid that keeps a group of this one, closed to clients. */
  public static String retained(String uid) {
    return RETAINED + uid;
  }

  /**
   * The same for a group whose RaftGroup is gone without anybody having said what becomes of it.
   */
  public static String orphaned(String uid) {
    return ORPHANED + uid;
  }

  /** Whether its resource is gone and its data is kept. */
  public boolean isRetained() {
    return uid.startsWith(RETAINED);
  }

  /** Whether it is kept until somebody says what becomes of it. */
  public boolean isOrphaned() {
    return uid.startsWith(ORPHANED);
  }

  /** The uid of the RaftGroup that it belongs or belonged to. */
  public String resourceUid() {
    String mark = isOrphaned() ? ORPHANED : isRetained() ? RETAINED : "";
    return uid.substring(mark.length());
  }

  /** Whether this and the other are replicas of one group, whatever their uids. */
  public boolean isSameGroup(GroupDocument other) {
    return groupId == other.groupId
        && name.equals(other.name)
        && namespace.equals(other.namespace)
        && members.stream().anyMatch(other::hasMember);
  }

  private boolean hasMember(MemberDocument member) {
    return members.stream()
        .anyMatch(
            one ->
                one.serverId() == member.serverId()
                    && one.nodeId() == member.nodeId()
                    && Objects.equals(one.incarnation(), member.incarnation()));
  }

  /** Whether the group refuses writes because it has reached its quota. */
  public boolean isFull() {
    return alarms.contains("NOSPACE");
  }

  public boolean isFailed() {
    return "FAILED".equals(state);
  }

  /**
   * Whether the node cannot read any more what it has: name, policy and server id are lost, and the
   * uid as a rule.
   */
  public boolean isNameless() {
    return isFailed() && name.isEmpty();
  }

  public boolean isLeader() {
    return !isFailed() && "LEADER".equals(role);
  }
}
