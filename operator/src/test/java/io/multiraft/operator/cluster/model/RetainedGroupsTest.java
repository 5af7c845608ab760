package io.multiraft.operator.cluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RetainedGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetainedGroupsTest {
  private static final List<String> PODS = List.of("demo-0", "demo-1");

  private static GroupDocument group(int id, String owner) {
    return Serialization.unmarshal(
        "---\n{groupId: %d, uid: '%s', name: g%d, namespace: ns, state: RUNNING}"
            .formatted(id, owner, id),
        GroupDocument.class);
  }

  private static GroupDocument kept(int id) {
    return group(id, "retained:u" + id);
  }

  private static List<RetainedGroup> entries(int... ids) {
    return IntStream.of(ids)
        .mapToObj(id -> new RetainedGroup(id, "u" + id, "g" + id, "ns"))
        .toList();
  }

  private static List<RetainedGroup> list(List<RetainedGroup> before, NodeView... views) {
    return RetainedGroups.list(before, PODS, List.of(views));
  }

  @Test
  void listsRetainedGroupsWhenAllNodesAreReachable() {
    NodeView first = Views.synced(1, List.of(kept(2), kept(1)));
    NodeView second = Views.synced(2, List.of(kept(2), group(3, "u3")));
    assertThat(list(entries(3, 4), first, second)).isEqualTo(entries(1, 2));
  }

  /**
   * Its volume was replaced otherwise: nothing else told that a group had its only member there.
   */
  @Test
  void aGroupThatMayBeOnANodeOutOfSightStays() {
    NodeView first = Views.synced(1, List.of(kept(2), group(3, "new owner")));
    assertThat(list(entries(3, 4), first))
        .as("the new pod has no address")
        .isEqualTo(entries(2, 4));
    assertThat(list(entries(3, 4), first, Views.lost(2))).isEqualTo(entries(2, 4));
    assertThat(list(entries(4))).isEqualTo(entries(4));
  }

  @Test
  void aListThatIsFullStaysFullUntilAllNodesAreInSight() {
    int[] ids = IntStream.rangeClosed(1, RetainedGroups.MAX_SHOWN).toArray();
    NodeView first = Views.synced(1, List.of(group(1, "new owner")));
    assertThat(list(entries(ids), first)).isEqualTo(entries(ids));
    assertThat(list(entries(ids), first, Views.synced(2, List.of()))).isEmpty();
    assertThat(names(ids)).hasSize(ids.length + 1).anyMatch(name -> name.contains("does not list"));
  }

  private static Set<String> names(int... ids) {
    return names("{}", ids);
  }

  private static Set<String> names(String spec, int... ids) {
    String status = Serialization.asJson(Map.of("retainedGroups", entries(ids)));
    return RetainedGroups.names(
        Serialization.unmarshal("spec: %s\nstatus: %s".formatted(spec, status), RaftCluster.class));
  }

  @Test
  void aGroupThatWasAdoptedIsNotListedForALostNode() {
    NodeView first = Views.synced(1, List.of(group(3, "new owner")));
    assertThat(list(entries(3), first, Views.lost(2, List.of(kept(3), kept(4)))))
        .isEqualTo(entries(4));
  }

  @Test
  void listsTheUidThatMostReplicasHave() {
    NodeView stale = Views.synced(3, List.of(group(1, "retained:earlier")));
    NodeView first = Views.synced(1, List.of(kept(1)));
    assertThat(list(List.of(), first, Views.synced(2, List.of(kept(1))), stale))
        .isEqualTo(entries(1));
  }

  @Test
  void aGroupThatIsDiscardedNeedsNoVolume() {
    String spec = "{discardedGroups: [{groupId: 7, uid: u7}, {groupId: 8, uid: another}]}";
    assertThat(names(spec, 7, 8)).containsExactly("ns/g8 (retained) with id 8");
  }

  @Test
  void aListWithRoomNamesAll() {
    assertThat(names(7)).containsExactly("ns/g7 (retained) with id 7");
  }
}
