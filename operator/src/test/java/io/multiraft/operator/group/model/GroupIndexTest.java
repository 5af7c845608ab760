package io.multiraft.operator.group.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.group.CachedGroups;
import io.multiraft.operator.observe.ClusterKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which RaftGroups count for a cluster: anybody may make one that names it. */
class GroupIndexTest {
  private static final ClusterKey SHARED = new ClusterKey("platform", "shared");
  private static final String READY =
      "status: {groupId: 7, members: [{serverId: 1, node: shared-0, role: Leader}]}";

  private static RaftGroup group(String namespace, String name, String status) {
    return Serialization.unmarshal(
        """
        metadata: {namespace: %s, name: %s}
        spec: {voters: 7, clusterRef: {name: shared, namespace: platform}}
        %s
        """
            .formatted(namespace, name, status),
        RaftGroup.class);
  }

  private static GroupIndex index(RaftGroup... groups) {
    RaftCluster cluster =
        Serialization.unmarshal(
            """
            metadata: {namespace: platform, name: shared}
            spec: {allowedNamespaces: [shop]}
            """,
            RaftCluster.class);
    GroupIndex index = new GroupIndex();
    index.open(new CachedGroups(List.of(groups)), id -> Optional.of(cluster));
    return index;
  }

  @Test
  void refusedGroupDoesNotBlockTheCluster() {
    GroupIndex index =
        index(
            group("platform", "own", ""),
            group("shop", "guest", ""),
            group("else", "stranger", ""));

    assertThat(index.groupsOf(SHARED))
        .extracting(one -> one.getMetadata().getName())
        .containsExactly("own", "guest");
    assertThat(index.groupIdsOf(SHARED))
        .as("it waits to be told that it is taken")
        .contains(new ResourceID("stranger", "else"));
  }

  @Test
  void aChosenBackupIsAwaitedUntilItsGroupWasReady() {
    GroupIndex index =
        index(
            group("shop", "restoring", "status: {groupId: 7, restoredFrom: a.db}"),
            group("shop", "ready", READY.replace("{groupId", "{restoredFrom: b.db, groupId")));
    assertThat(index.awaitsBackup("shop", "b.db")).as("not all groups are known").isTrue();

    index.markFull();

    assertThat(index.awaitsBackup("shop", "a.db")).isTrue();
    assertThat(index.awaitsBackup("shop", "b.db")).isFalse();
    assertThat(index.awaitsBackup("else", "a.db")).isFalse();
  }

  @Test
  void keepsReadyGroupsOfNamespacesNoLongerAllowed() {
    GroupIndex index =
        index(
            group("else", "stayed", READY),
            group("else", "claims", "status: {groupId: 2147483647}"));

    assertThat(index.groupsOf(SHARED))
        .extracting(one -> one.getMetadata().getName())
        .containsExactly("stayed");
    assertThat(index.highestGroupId(SHARED)).isEqualTo(7);
  }
}
