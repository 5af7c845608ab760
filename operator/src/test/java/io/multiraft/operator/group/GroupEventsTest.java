package io.multiraft.operator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.EventRecorder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupEventsTest {
  private final List<String> told = new ArrayList<>();
  private final GroupEvents events =
      new GroupEvents(
          new EventRecorder(null) {
            @Override
            public void normal(HasMetadata about, String reason, String message) {
              told.add(about.getMetadata().getName() + " " + reason + ": " + message);
            }

            @Override
            public void warning(HasMetadata about, String reason, String message) {
              normal(about, reason, message);
            }
          });

  private static RaftGroup group(String name, String leader) {
    return Serialization.unmarshal(
        """
        apiVersion: multiraft.io/v1alpha1
        kind: RaftGroup
        metadata: {namespace: default, name: %1$s, uid: %1$s}
        spec: {clusterRef: {name: demo}}
        status:
          leader: %2$s
          conditions: [{type: Available, status: "True", reason: MajorityServes, message: ""}]
        """
            .formatted(name, leader),
        RaftGroup.class);
  }

  @Test
  void limitsEventsWhenANodeIsLost() {
    for (int i = 0; i < 1_000; i++) {
      events.written(group("g" + i, "demo-0"), group("g" + i, "demo-1"));
    }
    assertThat(told)
        .hasSizeBetween(
            GroupEvents.NEWS_OF_A_CLUSTER_PER_MINUTE, 2 * GroupEvents.NEWS_OF_A_CLUSTER_PER_MINUTE)
        .startsWith("g0 LeaderChanged: The leader changed from demo-0 to demo-1.");
    events.forget(new ClusterKey("default", "demo"));
    told.clear();
    events.written(group("next", "demo-0"), group("next", "demo-1"));
    assertThat(told).as("of another cluster of that name").hasSize(1);
  }

  @Test
  void aGroupThatWaitsForSomebodyFromTheStartSaysSo() {
    RaftGroup made = group("g", "demo-0");
    made.setStatus(null);
    RaftGroup stalled =
        Serialization.unmarshal(
            """
            apiVersion: multiraft.io/v1alpha1
            kind: RaftGroup
            metadata: {namespace: default, name: g, uid: g}
            spec: {clusterRef: {name: deom}}
            status:
              conditions: [{type: Stalled, status: "True", reason: ClusterNotFound, message: No.}]
            """,
            RaftGroup.class);
    events.written(made, stalled);
    events.written(stalled, stalled);
    assertThat(told).containsExactly("g ClusterNotFound: No.");
  }

  @Test
  void aGroupThatBecomesFullSaysSoOnce() {
    RaftGroup full =
        Serialization.unmarshal(
            """
            apiVersion: multiraft.io/v1alpha1
            kind: RaftGroup
            metadata: {namespace: default, name: g, uid: g}
            spec: {clusterRef: {name: demo}}
            status:
              leader: demo-0
              bootstrapMembers: [{serverId: 1}]
              members: [{node: demo-0, serverId: 1}]
              conditions: [{type: Healthy, status: "False", reason: NoSpace, message: Full.}]
            """,
            RaftGroup.class);
    events.written(group("g", "demo-0"), full);
    events.written(full, full);
    assertThat(told).containsExactly("g NoSpace: Full.");
  }

  @Test
  void onlyAGroupWhoseMembersAllServeSaysSo() {
    RaftGroup planned = group("g", "demo-0");
    events.written(planned, made("False"));
    assertThat(told).isEmpty();
    events.written(planned, made("True"));
    assertThat(told).containsExactly("g Ready: All 1 members serve; demo-0 leads.");
  }

  private static RaftGroup made(String ready) {
    return Serialization.unmarshal(
        """
        apiVersion: multiraft.io/v1alpha1
        kind: RaftGroup
        metadata: {namespace: default, name: g, uid: g}
        spec: {clusterRef: {name: demo}}
        status:
          leader: demo-0
          members: [{node: demo-0, serverId: 1}]
          conditions: [{type: Ready, status: "%s", reason: r, message: ""}]
        """
            .formatted(ready),
        RaftGroup.class);
  }

  @Test
  void aDeletionThatTimesOutSaysWhetherTheDataStays() {
    RaftGroup retained =
        Serialization.unmarshal(
            "metadata: {name: r}\nspec: {clusterRef: {name: demo}, deletionPolicy: Retain}",
            RaftGroup.class);
    events.gaveUp(group("g", "demo-0"), "demo-2");
    events.gaveUp(retained, "demo-2");
    assertThat(told)
        .satisfiesExactly(
            one -> assertThat(one).contains("is deleted"),
            one -> assertThat(one).contains("is retained").doesNotContain("deleted"));
  }

  @Test
  void aGroupThatChangesItsLeaderAllTheTimeSaysSoOnce() {
    events.written(group("g", "demo-0"), group("g", "demo-1"));
    events.written(group("g", "demo-1"), group("g", "demo-0"));
    assertThat(told).hasSize(1);
  }
}
