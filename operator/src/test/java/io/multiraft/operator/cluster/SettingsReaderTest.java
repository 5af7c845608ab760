package io.multiraft.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterSpec;
import io.multiraft.crds.RaftClusterStatus;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.objects.NodeStatefulSet;
import io.multiraft.operator.cluster.objects.TemplateHash;
import io.multiraft.operator.kubernetes.Names;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsReaderTest {
  private static RaftCluster cluster(int replicas, String image, String pinned) {
    RaftCluster cluster = new RaftCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder().withNamespace("default").withName("demo").withUid("u").build());
    cluster.setSpec(
        new RaftClusterSpec(
            replicas, image, null, null, null, null, null, null, null, null, null, null, null));
    cluster.setStatus(
        new RaftClusterStatus(
            null, null, null, null, null, null, pinned, null, null, null, null, null, null, null));
    return cluster;
  }

  private static StatefulSet running(RaftCluster like, String image) {
    return NodeStatefulSet.build(SettingsReader.read(like, null, List.of(), image));
  }

  /** Which image is in force: the spec's, else the pinned, else the running, else the default. */
  @ParameterizedTest
  @CsvSource({
    "spec,pinned,runs,3,spec",
    ",pinned,runs,3,pinned",
    ",,runs,1,runs",
    ",,mistyped,0,default",
    ",,,0,default"
  })
  void imageInForce(String spec, String pinned, String made, int ready, String expected) {
    RaftCluster cluster = cluster(3, spec, pinned);
    StatefulSet running = made == null ? null : running(cluster(3, null, null), made);
    if (running != null) {
      running.setStatus(new StatefulSetStatusBuilder().withReadyReplicas(ready).build());
    }
    assertThat(SettingsReader.read(cluster, running, List.of(), "default").node().image())
        .isEqualTo(expected);
  }

  /** Kubernetes evicts those first that ask for nothing. */
  @Test
  void nodesOfANewClusterAskForSomethingAndThoseThatRunWithoutAreNotRestartedForIt() {
    RaftCluster cluster = cluster(3, null, null);
    ClusterSettings made = SettingsReader.read(cluster, null, List.of(), "image");
    assertThat(made.node().resources().getRequests()).containsOnlyKeys("cpu", "memory");
    assertThat(made.storage().size()).isEqualTo("10Gi");
    StatefulSet running = NodeStatefulSet.build(made);
    assertThat(SettingsReader.read(cluster, running, List.of(), "image")).isEqualTo(made);
    running.getSpec().getTemplate().getSpec().getContainers().get(0).setResources(null);
    assertThat(SettingsReader.read(cluster, running, List.of(), "image").node().resources())
        .isEqualTo(new ResourceRequirements());
  }

  /** {@code kubectl delete statefulset --cascade=orphan} leaves them running. */
  @ParameterizedTest
  @CsvSource({
    "'{}', false",
    "'{requests: {cpu: 100m, memory: 512Mi}}', true",
    "'{requests: {cpu: 10m}}', false"
  })
  void podsThatRunWithoutTheirStatefulSetAreNotRestartedForDefaults(
      String resources, boolean hasDefaults) {
    Pod pod =
        Serialization.unmarshal(
            "apiVersion: v1\nkind: Pod\nmetadata: {name: demo-0}\nspec: {containers: [{name: proxy}, {name: %s, resources: %s}]}"
                .formatted(Names.CONTAINER, resources),
            Pod.class);
    ClusterSettings settings =
        SettingsReader.read(cluster(3, null, null), null, List.of(pod), "image");
    assertThat(settings.node().resources().getRequests().isEmpty()).isEqualTo(!hasDefaults);
  }

  /** A LimitRange or a webhook may have raised what they ask for. */
  @Test
  void podsWhoseRequestsWereChangedOnAdmissionAreNotRestartedWithoutTheirStatefulSet() {
    RaftCluster cluster = cluster(3, null, null);
    ClusterSettings made = SettingsReader.read(cluster, null, List.of(), "image");
    Pod pod =
        Serialization.unmarshal(
            "apiVersion: v1\nkind: Pod\nspec: {containers: [{name: %s, resources: {requests: {cpu: 1}}}]}"
                .formatted(Names.CONTAINER),
            Pod.class);
    pod.setMetadata(
        TemplateHash.annotate(NodeStatefulSet.build(made), made, null)
            .getSpec()
            .getTemplate()
            .getMetadata());
    pod.getMetadata().setName("demo-0");
    assertThat(SettingsReader.read(cluster, null, List.of(pod), "image")).isEqualTo(made);
  }

  @Test
  void nodesThatWereLeavingComeBackWithADeletedStatefulSet() {
    RaftCluster cluster = cluster(3, null, null);
    assertThat(SettingsReader.read(cluster, null, List.of(), "image").replicas()).isEqualTo(3);
    cluster.setStatus(
        Serialization.unmarshal("leavingNodes: [demo-3, demo-4]", RaftClusterStatus.class));
    assertThat(SettingsReader.read(cluster, null, List.of(), "image").replicas()).isEqualTo(5);
  }

  @Test
  void nothingShrinksAndVolumesStayAsTheyWereMade() {
    StatefulSet running = running(cluster(5, null, null), "image");
    running
        .getSpec()
        .getVolumeClaimTemplates()
        .get(0)
        .getSpec()
        .getResources()
        .getRequests()
        .put("storage", new io.fabric8.kubernetes.api.model.Quantity("500Mi"));
    ClusterSettings settings =
        SettingsReader.read(cluster(3, null, null), running, List.of(), "image");
    assertThat(settings.replicas()).isEqualTo(5);
    assertThat(settings.storage().size()).isEqualTo("500Mi");
  }
}
