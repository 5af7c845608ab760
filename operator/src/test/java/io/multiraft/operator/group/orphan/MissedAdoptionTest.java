package io.multiraft.operator.group.orphan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissedAdoptionTest {
  private static final GroupDocument STALE = follower("retained:old");

  private static GroupDocument replica(String uid, String role, String incarnation) {
    return Serialization.unmarshal(
        """
        groupId: 7
        uid: "%s"
        name: team-a
        namespace: default
        role: %s
        members: [{serverId: 1, nodeId: 1, incarnation: %s}]
        """
            .formatted(uid, role, incarnation),
        GroupDocument.class);
  }

  private static GroupDocument follower(String uid) {
    return replica(uid, "FOLLOWER", "disk");
  }

  private static GroupDocument leader(String uid) {
    return replica(uid, "LEADER", "disk");
  }

  /** Of the first replica, while the RaftGroup of its name has the uid "live". */
  private static Optional<String> currentUid(GroupDocument... replicas) {
    List<NodeView> views =
        IntStream.range(0, replicas.length)
            .mapToObj(at -> Views.synced(at + 1, List.of(replicas[at])))
            .toList();
    RaftGroup group =
        Serialization.unmarshal(
            "metadata: {uid: live}\nspec: {clusterRef: {name: demo}}", RaftGroup.class);
    return MissedAdoption.currentUid(replicas[0], views, Optional.of(group));
  }

  @Test
  void mostReplicasOutvoteAStaleLeader() {
    GroupDocument current = follower("retained:new");
    assertThat(currentUid(leader("retained:old"), current, current)).contains("retained:new");
    assertThat(currentUid(current, current, leader("retained:old"))).isEmpty();
  }

  @Test
  void theLeaderDecidesATie() {
    assertThat(currentUid(STALE, leader("retained:new"))).contains("retained:new");
    assertThat(currentUid(STALE, follower("retained:new"))).isEmpty();
  }

  @Test
  void aRequestToRetainIsNotForgotten() {
    GroupDocument orphaned = leader("retained:orphaned:old");
    assertThat(currentUid(STALE, orphaned, follower("retained:orphaned:old"))).isEmpty();
    assertThat(currentUid(orphaned, STALE)).contains("retained:old");
  }

  @Test
  void opensAReplicaOnlyForTheRaftGroupThatHasItsGroup() {
    assertThat(currentUid(STALE, leader("live"))).contains("live");
    assertThat(currentUid(STALE, leader("gone"))).isEmpty();
    assertThat(currentUid(STALE, replica("live", "LEADER", "other"))).isEmpty();
  }
}
