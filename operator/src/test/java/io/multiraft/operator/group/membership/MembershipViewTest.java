package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.admin.ProgressDocument;
import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Replica;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Spare;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.placement.Location;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView.Contact;
import io.multiraft.operator.observe.NodeView.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Server n is on node n, pod {@code demo-(n-1)}, with incarnation {@code in}; server 4 learns. */
class MembershipViewTest {
  private static final Location NOWHERE = new Location(List.of(""));
  private static final ClusterKey CLUSTER = new ClusterKey("ns", "demo");
  private static final Duration REPLACE_AFTER = Duration.ofMinutes(10);
  private static final String UID = "u";

  private Duration away = Duration.ZERO;
  private final Set<String> leaving = new HashSet<>();
  private final Set<String> refused = new HashSet<>();
  private final Set<Integer> drained = new HashSet<>();
  private final List<ObservedReplica> observedReplicas = new ArrayList<>();

  private static MemberDocument member(int id, boolean learner) {
    return new MemberDocument(id, id, "i" + id, "a" + id, learner, 1);
  }

  private static GroupDocument group(int serverId, String role, String state, List<Integer> ids) {
    return group(serverId, role, state, ids, true);
  }

  private static GroupDocument group(
      int serverId, String role, String state, List<Integer> ids, boolean caughtUp) {
    return new GroupDocument(
        7,
        UID,
        "g",
        "ns",
        "Delete",
        state,
        serverId,
        role,
        5,
        1,
        1,
        caughtUp,
        9,
        6,
        ids.stream().map(id -> member(id, id == 4)).toList(),
        List.of(new ProgressDocument(4, true, true)),
        "FAILED".equals(state) ? "broken" : null,
        null,
        null,
        null,
        null);
  }

  private static GroupDocument follower(int serverId) {
    return group(serverId, "FOLLOWER", "RUNNING", List.of(1, 2, 3, 4));
  }

  private MembershipViewTest see(
      int node, Contact contact, String incarnation, GroupDocument group) {
    observedReplicas.removeIf(one -> one.podName().equals("demo-" + (node - 1)));
    observedReplicas.add(
        new ObservedReplica(
            "demo-" + (node - 1),
            contact,
            Optional.of(new Identity(node, incarnation, 1, "a" + node)),
            drained.contains(node),
            Optional.ofNullable(group)));
    return this;
  }

  private MembershipViewTest all() {
    see(1, Contact.SYNCED, "i1", group(1, "LEADER", "RUNNING", List.of(1, 2, 3, 4)));
    for (int id = 2; id <= 4; id++) {
      see(id, Contact.SYNCED, "i" + id, follower(id));
    }
    return this;
  }

  private MembershipView look() {
    GroupDocument leader = GroupMembers.of(observedReplicas, UID).leader().orElseThrow();
    return new MembershipView(
        CLUSTER,
        leader,
        observedReplicas,
        leaving::contains,
        pod -> NOWHERE,
        pod -> away,
        refused::contains,
        REPLACE_AFTER);
  }

  private Health healthOf(int serverId) {
    return look().seats().stream()
        .filter(seat -> seat.serverId() == serverId)
        .map(Seat::health)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void seatsAreAsTheLeaderShowsThem() {
    assertThat(all().look().seats())
        .containsExactly(
            new Seat(1, 1, true, Health.HERE, false, true, false, NOWHERE),
            new Seat(2, 2, true, Health.HERE, false, false, false, NOWHERE),
            new Seat(3, 3, true, Health.HERE, false, false, false, NOWHERE),
            new Seat(4, 4, false, Health.HERE, true, false, false, NOWHERE));
    assertThat(look().highestServerId()).isEqualTo(6);
  }

  @Test
  void aNodeThatTheLeaderRefusesIsAwayThoughTheOperatorReachesIt() {
    all();
    refused.add("demo-1");
    away = REPLACE_AFTER.minusMillis(1);
    assertThat(healthOf(2)).isEqualTo(Health.AWAY);
    away = REPLACE_AFTER;
    assertThat(healthOf(2)).isEqualTo(Health.GONE);
  }

  @Test
  void aNodeOutOfReachIsAwayAndAfterItsTimeGone() {
    all().see(2, Contact.LOST, "i2", follower(2)).see(4, Contact.LOST, "i4", follower(4));
    away = REPLACE_AFTER.minusMillis(1);
    assertThat(healthOf(2)).isEqualTo(Health.AWAY);
    assertThat(healthOf(4)).as("a learner too").isEqualTo(Health.AWAY);
    away = REPLACE_AFTER;
    assertThat(healthOf(2)).isEqualTo(Health.GONE);
    assertThat(healthOf(4)).isEqualTo(Health.GONE);
    observedReplicas.removeIf(one -> one.podName().equals("demo-1"));
    assertThat(healthOf(2)).as("a pod that is not there").isEqualTo(Health.GONE);
  }

  @Test
  void staleViewsAreUnknown() {
    all().see(2, Contact.RECONNECTING, "i2", null).see(3, Contact.CONNECTING, "i3", null);
    away = REPLACE_AFTER;
    assertThat(healthOf(2)).isEqualTo(Health.UNKNOWN);
    assertThat(healthOf(3)).isEqualTo(Health.UNKNOWN);
  }

  @Test
  void anotherDiskAnotherMemberAndNoneMeanThatItIsGone() {
    all().see(2, Contact.SYNCED, "other", follower(2)).see(3, Contact.SYNCED, "i3", follower(7));
    assertThat(healthOf(2)).isEqualTo(Health.GONE);
    assertThat(healthOf(3)).isEqualTo(Health.GONE);
    see(3, Contact.SYNCED, "i3", null);
    assertThat(healthOf(3)).isEqualTo(Health.GONE);
    see(3, Contact.SYNCED, "i3", group(3, "FOLLOWER", "FAILED", List.of(1, 2, 3)));
    assertThat(healthOf(3)).isEqualTo(Health.FAILED);
  }

  @Test
  void replicasThatNobodyNamesAreFoundWhereTheListIsComplete() {
    all().see(5, Contact.SYNCED, "i5", follower(7)).see(6, Contact.RECONNECTING, "i6", follower(8));
    assertThat(look().replicas()).containsExactly(new Replica(7, 5, false, NOWHERE));
  }

  @Test
  void aReplicaWithAMembersServerIdOnAnotherNodeIsNoMember() {
    all().see(5, Contact.SYNCED, "i5", follower(3));
    assertThat(look().replicas()).containsExactly(new Replica(3, 5, false, NOWHERE));
  }

  /** It would be in the way of the new member, and no other node may be free. */
  @Test
  void aReplicaWithAMembersServerIdOnAnotherDiskOfItsNodeIsNoMember() {
    all().see(3, Contact.SYNCED, "other", follower(3));
    assertThat(healthOf(3)).isEqualTo(Health.GONE);
    assertThat(look().replicas()).containsExactly(new Replica(3, 3, false, NOWHERE));
  }

  /** Its server id is not known either, and none that it may have had can be used again there. */
  @Test
  void whatIsLeftOfAMemberThatNobodyCanNameAnyMoreIsAReplicaWithTheHighestServerId() {
    GroupDocument nameless =
        Serialization.unmarshal(
            "---\n{groupId: 7, uid: '', name: '', state: FAILED}", GroupDocument.class);
    all().see(3, Contact.SYNCED, "i3", nameless);
    assertThat(healthOf(3)).isEqualTo(Health.FAILED);
    assertThat(look().replicas()).containsExactly(new Replica(6, 3, false, NOWHERE));
    assertThat(look().spares(pod -> true, nodeId -> 0)).isEmpty();
  }

  @Test
  void membersAndReplicasOnALeavingNodeAreMarked() {
    leaving.add("demo-1");
    leaving.add("demo-4");
    all().see(5, Contact.SYNCED, "i5", follower(7));
    assertThat(look().seats().stream().filter(Seat::leaving).map(Seat::nodeId)).containsExactly(2);
    assertThat(look().replicas()).containsExactly(new Replica(7, 5, true, NOWHERE));
  }

  @Test
  void sparesHaveNothingOfTheIdAndMayTakeSomething() {
    all()
        .see(5, Contact.SYNCED, "i5", null)
        .see(6, Contact.LOST, "i6", null)
        .see(7, Contact.SYNCED, "i7", null);
    assertThat(look().spares(pod -> !pod.equals("demo-6"), nodeId -> 10 + nodeId))
        .containsExactly(new Spare(5, 15, NOWHERE));
  }

  /** It would refuse the member again and again while another node has room. */
  @Test
  void offersDrainedNodesOnlyAsLastResort() {
    drained.add(5);
    all().see(5, Contact.SYNCED, "i5", null);
    assertThat(look().spares(pod -> true, nodeId -> 0)).containsExactly(new Spare(5, 0, NOWHERE));
    see(6, Contact.SYNCED, "i6", null);
    assertThat(look().spares(pod -> true, nodeId -> 0)).containsExactly(new Spare(6, 0, NOWHERE));
    assertThat(look().lastResorts()).containsExactly(5);
  }

  @Test
  void memberIsCaughtUpOnlyIfItSaysSoItself() {
    all().see(4, Contact.SYNCED, "i4", group(4, "LEARNER", "RUNNING", List.of(1, 2, 3, 4), false));
    assertThat(look().seats()).noneMatch(Seat::caughtUp);
  }

  /** It was begun on a node that died before it was added, so its server id was used again. */
  @Test
  void replicaOnAnotherNodeDoesNotHoldAMemberBack() {
    all().see(5, Contact.LOST, "i5", group(4, "LEARNER", "RUNNING", List.of(1, 2, 3), false));
    assertThat(look().seats()).filteredOn(Seat::caughtUp).extracting(Seat::serverId).contains(4);
  }

  /** Without a spare, the failed member is deleted and its own node takes the new one. */
  @Test
  void offersNoDrainedNodeForAFailedMember() {
    drained.add(5);
    all().see(5, Contact.SYNCED, "i5", null);
    see(2, Contact.SYNCED, "i2", group(2, "FOLLOWER", "FAILED", List.of(1, 2, 3, 4)));
    assertThat(look().spares(pod -> true, nodeId -> 0)).isEmpty();
  }

  /** The others may still need its vote to learn that it is none of them any more. */
  @Test
  void ignoresALeaderThatRemovedItself() {
    see(1, Contact.SYNCED, "i1", group(1, "LEADER", "RUNNING", List.of(2, 3)));
    see(2, Contact.SYNCED, "i2", group(2, "FOLLOWER", "RUNNING", List.of(1, 2, 3)));
    assertThat(GroupMembers.of(observedReplicas, UID).leader()).isEmpty();
    see(2, Contact.SYNCED, "i2", group(2, "LEADER", "RUNNING", List.of(2, 3)));
    assertThat(GroupMembers.of(observedReplicas, UID).leader().orElseThrow().serverId())
        .isEqualTo(2);
  }
}
