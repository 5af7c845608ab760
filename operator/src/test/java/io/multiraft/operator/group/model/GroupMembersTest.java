package io.multiraft.operator.group.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupMembersTest {
  /** Server n is on node n. */
  private static List<GroupDocument> member(
      int serverId, String role, long term, long configurationIndex, int... voters) {
    List<String> members =
        IntStream.of(voters)
            .mapToObj(id -> "{serverId: %1$d, nodeId: %1$d}".formatted(id))
            .toList();
    return List.of(
        Serialization.unmarshal(
            """
            groupId: 7
            uid: u
            serverId: %d
            role: %s
            term: %d
            configurationIndex: %d
            members: %s
            """
                .formatted(serverId, role, term, configurationIndex, members),
            GroupDocument.class));
  }

  /** Server 1 leads alone, by an early configuration. */
  private static Optional<Integer> leaderWith(NodeView second, Integer... lost) {
    NodeView first = Views.synced(1, member(1, "LEADER", 5, 10, 1));
    return GroupMembers.of(ObservedReplica.of(List.of(first, second), 7), "u", Set.of(lost))
        .leader()
        .map(GroupDocument::serverId);
  }

  /** Else the member with the data would be deleted as one that is not needed. */
  @Test
  void aRemovedMemberThatReturnsOnAnOldDiskIsNotTheLeader() {
    assertThat(leaderWith(Views.synced(2, member(2, "LEADER", 2, 90, 2)))).contains(2);
    assertThat(leaderWith(Views.synced(2, member(2, "LEADER", 2, 90, 2, 3, 4)))).contains(2);
    assertThat(leaderWith(Views.synced(2, member(2, "FOLLOWER", 2, 90, 2)))).isEmpty();
    assertThat(leaderWith(Views.lost(2, member(2, "LEADER", 2, 90, 2)))).isEmpty();
  }

  @Test
  void theSurvivorOfARecoveryLeadsThoughItHadBeenReplaced() {
    assertThat(leaderWith(Views.synced(2, member(2, "FOLLOWER", 2, 90, 2, 3, 4)))).contains(1);
    assertThat(leaderWith(Views.lost(2, member(2, "LEADER", 2, 90, 2, 3, 4)))).contains(1);
    assertThat(leaderWith(Views.synced(2, member(2, "LEADER", 2, 90, 2, 3, 4)), 3, 4)).contains(1);
  }
}
