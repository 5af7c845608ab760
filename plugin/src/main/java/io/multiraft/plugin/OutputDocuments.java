package io.multiraft.plugin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/**
 * What commands print with {@code -o json}. Scripts depend on it, so fields keep their names and
 * meanings; new ones may be added. A field without a value is left out.
 */
final class OutputDocuments {
  private OutputDocuments() {}

  /**
   * The clusters that {@code status} shows.
   *
   * @param errors why some of it is missing or as old as the operator's last status
   */
  record Status(List<ClusterStatus> clusters, List<String> errors) {}

  /**
   * A RaftCluster.
   *
   * @param wantedNodes missing if the user may not read the cluster, as are {@code readyNodes}
   * @param retainedGroups how many groups without a RaftGroup its status lists; missing if none
   */
  @JsonInclude(Include.NON_NULL)
  record ClusterStatus(
      String namespace,
      String name,
      Integer wantedNodes,
      Integer readyNodes,
      List<Problem> problems,
      List<NodeStatus> nodes,
      List<GroupStatus> groups,
      @JsonInclude(Include.NON_DEFAULT) int retainedGroups) {}

  /** A condition that is not as it should be. */
  record Problem(String condition, String reason, String message) {}

  /**
   * A node.
   *
   * @param notReady why it is not ready, or null
   * @param report null if the node does not answer
   */
  @JsonInclude(Include.NON_NULL)
  record NodeStatus(
      String name,
      boolean ready,
      String notReady,
      boolean leaving,
      boolean beingReplaced,
      @JsonUnwrapped NodeReport report) {}

  /** What a node says about itself. */
  record NodeReport(int nodeId, String version, int members, int leaders, boolean drained) {}

  /** Identifies a group. */
  record GroupRef(String namespace, String name, String uid, int groupId) {
    static GroupRef of(Resources.Group group) {
      return new GroupRef(group.namespace(), group.name(), group.uid(), group.groupId());
    }
  }

  /**
   * A RaftGroup.
   *
   * @param healthy whether it has a leader and all members are available and up to date
   * @param ready available and wanted members, such as 3/3; missing before it is created
   * @param leader the node that leads, or null
   */
  @JsonInclude(Include.NON_NULL)
  record GroupStatus(
      @JsonUnwrapped GroupRef ref,
      boolean healthy,
      String ready,
      String leader,
      long term,
      List<Problem> problems,
      List<MemberStatus> members) {}

  /**
   * A member of a group.
   *
   * @param role leader, follower, learner or candidate
   * @param state for people
   */
  record MemberStatus(String node, String role, boolean healthy, String state) {}

  /** Identifies a cluster. */
  record ClusterRef(String namespace, String name) {
    static ClusterRef of(Resources.Cluster cluster) {
      return new ClusterRef(cluster.namespace(), cluster.name());
    }
  }

  /**
   * What {@code top} shows.
   *
   * @param errors why nodes are missing
   */
  record Top(List<GroupLoad> groups, List<NodeLoad> nodes, List<String> errors) {}

  /** Requests of the last moments. */
  record Rates(double writesPerSecond, double writtenBytesPerSecond, double readsPerSecond) {
    static final Rates NONE = new Rates(0, 0, 0);
  }

  /**
   * The load of a group.
   *
   * @param leader the node that leads, or null
   * @param lag committed entries that the slowest member has not applied yet
   * @param sizeBytes null for groups without etcd's API, as is {@code quotaBytes}
   */
  @JsonInclude(Include.NON_NULL)
  record GroupLoad(
      @JsonUnwrapped GroupRef ref,
      ClusterRef cluster,
      String leader,
      @JsonUnwrapped Rates rates,
      int watchers,
      long lag,
      Long sizeBytes,
      Long quotaBytes) {}

  /**
   * The load of a node. Writes are those of the groups that it leads.
   *
   * @param lag the greatest of its members
   */
  record NodeLoad(
      ClusterRef cluster,
      String name,
      @JsonUnwrapped Rates rates,
      int members,
      int leaders,
      long lag,
      long uptimeSeconds) {}

  /** A leadership that {@code move-leader} has moved, or found where it should be. */
  record MovedLeader(@JsonUnwrapped GroupRef ref, String previousLeader, String leader) {}

  /** A node after {@code drain} or {@code undrain}. */
  record DrainedNode(String name, @JsonUnwrapped NodeReport report) {}

  /**
   * What {@code discard} lists or, with {@code deleted}, has deleted.
   *
   * @param groups those without a RaftGroup
   */
  record Discard(ClusterRef cluster, boolean deleted, List<KeptGroup> groups) {}

  /**
   * A group without a RaftGroup.
   *
   * @param ref has the uid of the RaftGroup that it had
   * @param retained whether its deletionPolicy was Retain
   */
  record KeptGroup(@JsonUnwrapped GroupRef ref, boolean retained) {}

  /**
   * One line of {@code logs}.
   *
   * @param time when its entry was written, which may have several lines; RFC 3339 in UTC
   * @param source a node, or {@code operator}
   */
  record LogLine(String time, String source, String text) {}

  /** A group that {@code import} has started and that is ready. */
  record ImportedGroup(@JsonUnwrapped GroupRef ref, long bytes, String endpoint) {}
}
