package io.multiraft.operator.cluster.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kubernetes deletes a claim when all of its owners are gone; without any it stays. */
class ClaimOwnerStepTest {
  private static final Set<String> PODS = Set.of("demo-0", "demo-1", "demo-2", "demo-copy");

  /** The cluster is about to have two nodes; the pod of the third is still there. */
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      delimiter = '|',
      value = {
        // whenDeleted | whenScaled | claim | owners before | owners after
        "Retain | Retain | data-demo-0 | -                       | -",
        "Delete | Retain | data-demo-0 | -                       | RaftCluster",
        "Delete | Retain | data-demo-0 | RaftCluster             | RaftCluster",
        "Retain | Retain | data-demo-0 | RaftCluster             | -",
        "Delete | Retain | data-demo-0 | Backup                  | Backup RaftCluster",
        // as an earlier release had it
        "Delete | Delete | data-demo-0 | StatefulSet             | RaftCluster",
        "Retain | Retain | data-demo-7 | StatefulSet             | -",
        // nodes that leave
        "Delete | Retain | data-demo-2 | RaftCluster             | RaftCluster",
        "Delete | Delete | data-demo-2 | RaftCluster             | -",
        "Delete | Delete | data-demo-2 | Pod                     | Pod",
        "Delete | Delete | data-demo-7 | -                       | RaftCluster",
        // a cluster of this name that was deleted a moment ago
        "Delete | Retain | data-demo-0 | RaftCluster/former      | RaftCluster/former",
        "Retain | Retain | data-demo-0 | RaftCluster/former      | RaftCluster/former",
      })
  void ownersOfClaims(
      String whenDeleted, String whenScaled, String name, String before, String after) {
    ClusterSettings settings =
        Settings.of(
            "{replicas: 2, storage: {retention: {whenDeleted: %s, whenScaled: %s}}}"
                .formatted(whenDeleted, whenScaled));
    PersistentVolumeClaim claim =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName(name)
            .withOwnerReferences(owners(before, settings))
            .endMetadata()
            .build();
    assertThat(
            ClaimOwnerStep.owners(
                claim, settings, ClaimOwnerStep.leavingWithVolumes(settings, PODS)))
        .isEqualTo(Set.copyOf(owners(after, settings)));
  }

  private static List<OwnerReference> owners(String kinds, ClusterSettings settings) {
    return Stream.ofNullable(kinds)
        .flatMap(all -> Stream.of(all.split(" ")))
        .map(
            kind ->
                kind.equals("RaftCluster")
                    ? new OwnerReferenceBuilder(
                            Names.owner(kind, settings.name(), settings.owner().uid()))
                        .withController(null)
                        .build()
                    : new OwnerReferenceBuilder()
                        .withKind(kind.replace("/former", ""))
                        .withUid("another")
                        .build())
        .collect(Collectors.toList());
  }
}
