package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.CLUSTER;
import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.kubernetes.ObjectApplier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** RaftCluster against a real API server. */
class ClusterIT {
  private static Map<String, String> versions(World world) {
    Map<String, String> versions = new LinkedHashMap<>();
    List<HasMetadata> objects = new java.util.ArrayList<>();
    var client = world.client();
    String namespace = world.namespace();
    objects.addAll(client.services().inNamespace(namespace).list().getItems());
    objects.addAll(client.serviceAccounts().inNamespace(namespace).list().getItems());
    objects.addAll(client.apps().statefulSets().inNamespace(namespace).list().getItems());
    objects.addAll(
        client.policy().v1().podDisruptionBudget().inNamespace(namespace).list().getItems());
    objects.addAll(client.secrets().inNamespace(namespace).list().getItems());
    objects.add(world.cluster());
    for (HasMetadata object : objects) {
      versions.put(
          object.getKind() + " " + object.getMetadata().getName(),
          object.getMetadata().getResourceVersion());
    }
    return versions;
  }

  @Test
  void makesItsObjectsOnceAndThenLeavesThemAlone() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.awaitLeaderCounts(3);
      soon()
          .until(() -> world.playPods() && World.IMAGE.equals(world.cluster().getStatus().image()));
      Map<String, String> before = versions(world);
      assertThat(before)
          .containsKeys(
              "Secret demo-token",
              "ServiceAccount demo",
              "Service demo",
              "Service demo-nodes",
              "StatefulSet demo",
              "PodDisruptionBudget demo");
      assertThat(world.cluster().getStatus().ready()).isEqualTo("3/3");

      int calls = world.faults().calls().size();
      for (int round = 0; round < 3; round++) {
        world.letLook();
      }
      assertThat(world.faults().calls().stream().skip(calls))
          .as("only new generations are noted, two each time")
          .hasSize(6)
          .allMatch(call -> call.endsWith("/raftclusters/demo/status"));

      world.stopOperator();
      world.image("example.org/multiraft-node:2").startOperator();
      soon()
          .until(
              () -> world.faults().calls().stream().anyMatch(one -> one.contains("poddisruption")));
      world.letLook();
      Map<String, String> after = versions(world);
      before.remove("RaftCluster demo");
      after.remove("RaftCluster demo");
      assertThat(after)
          .as("a new operator with a newer default image changes no object")
          .isEqualTo(before);
      assertThat(world.cluster().getStatus().image()).isEqualTo(World.IMAGE);
    }
  }

  /** Whoever waits for UpToDate after a change must not be told how it was before. */
  @Test
  void isNotUpToDateBeforeTheChangeHasReachedThePods() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      soon().until(() -> world.playPods() && isUpToDate(world));
      world.changeImage("example.org/multiraft-node:2");
      long generation = world.cluster().getMetadata().getGeneration();
      soon()
          .until(
              () ->
                  world
                      .clusterCondition("UpToDate")
                      .filter(one -> one.observedGeneration() == generation)
                      .isPresent());
      assertThat(isUpToDate(world)).as("no controller has looked at the StatefulSet").isFalse();
    }
  }

  private static boolean isUpToDate(World world) {
    return world
        .clusterCondition("UpToDate")
        .filter(one -> one.status() == Condition.Status.True)
        .isPresent();
  }

  /** Informers are late: what they show after a write may be from before it. */
  @Test
  void remembersItsWritesUntilTheInformerShowsThem() throws Exception {
    try (World world = new World()) {
      ObjectApplier applier = new ObjectApplier(world.client());
      ServiceAccount old = applier.apply(serviceAccount(world, "first"), null);
      ServiceAccount written = applier.apply(serviceAccount(world, "second"), old);
      assertThat(applier.apply(serviceAccount(world, "second"), old)).isEqualTo(written);
      assertThat(written).isNotEqualTo(old);
    }
  }

  private static ServiceAccount serviceAccount(World world, String note) {
    return new ServiceAccountBuilder()
        .withNewMetadata()
        .withNamespace(world.namespace())
        .withName("written")
        .addToLabels("app.kubernetes.io/managed-by", "multiraft-operator")
        .addToAnnotations("example.org/note", note)
        .endMetadata()
        .build();
  }

  @Test
  void repairsWhatIsRemovedOrChanged() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      var client = world.client();
      client
          .policy()
          .v1()
          .podDisruptionBudget()
          .inNamespace(world.namespace())
          .withName(CLUSTER)
          .delete();
      soon()
          .until(
              () ->
                  client
                          .policy()
                          .v1()
                          .podDisruptionBudget()
                          .inNamespace(world.namespace())
                          .withName(CLUSTER)
                          .get()
                      != null);
      client
          .services()
          .inNamespace(world.namespace())
          .withName("demo-nodes")
          .edit(
              service -> {
                service.getSpec().setPublishNotReadyAddresses(false);
                return service;
              });
      soon()
          .until(
              () ->
                  Boolean.TRUE.equals( // false is left out
                      client
                          .services()
                          .inNamespace(world.namespace())
                          .withName("demo-nodes")
                          .get()
                          .getSpec()
                          .getPublishNotReadyAddresses()));
    }
  }

  /** The API server refuses two ports of one name, and a budget with a minimum and a maximum. */
  @Test
  void repairsWhatDoesNotGoTogetherWithItsOwn() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(1);
      var service = world.client().services().inNamespace(world.namespace()).withName(CLUSTER);
      ServiceSpec before = service.get().getSpec();
      service.edit(
          changed -> {
            changed.getSpec().getPorts().get(0).setPort(80);
            changed.getSpec().setSelector(Map.of("app", "mine"));
            return changed;
          });
      soon().until(() -> service.get().getSpec().equals(before));
      world
          .client()
          .policy()
          .v1()
          .podDisruptionBudget()
          .inNamespace(world.namespace())
          .withName(CLUSTER)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\":{\"minAvailable\":0,\"maxUnavailable\":null}}");
      soon().ignoreException(NullPointerException.class).until(() -> world.maxUnavailable() == 1);
      soon().until(() -> world.clusterCondition("Stalled").isEmpty());
    }
  }

  /** {@code kubectl debug --copy-to --keep-labels} makes such. */
  @Test
  void ignoresCopiesOfPods() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(1);
      Pod node = world.pod(0);
      Pod copy =
          new PodBuilder()
              .withNewMetadata()
              .withNamespace(world.namespace())
              .withName("copy")
              .withLabels(node.getMetadata().getLabels())
              .endMetadata()
              .withSpec(node.getSpec())
              .build();
      world.client().resource(copy).create();
      world.setStatus(
          world.client().pods().inNamespace(world.namespace()).withName("copy"), node.getStatus());
      world.letLook();
      assertThat(world.cluster().getStatus().replicas()).isEqualTo(1);
      assertThat(world.cluster().getStatus().ready()).isEqualTo("1/1");
    }
  }

  @Test
  void neverOverwritesATokenAndRefusesATakenName() throws Exception {
    try (World world = new World()) {
      var client = world.client();
      client
          .resource(
              new io.fabric8.kubernetes.api.model.SecretBuilder()
                  .withNewMetadata()
                  .withNamespace(world.namespace())
                  .withName("demo-token")
                  .endMetadata()
                  .withStringData(Map.of("token", "mine"))
                  .build())
          .create();
      client
          .resource(
              new ServiceBuilder()
                  .withNewMetadata()
                  .withNamespace(world.namespace())
                  .withName(CLUSTER)
                  .endMetadata()
                  .withNewSpec()
                  .addNewPort()
                  .withPort(80)
                  .endPort()
                  .endSpec()
                  .build())
          .create();
      world.createCluster(1);
      world.startOperator();
      soon().until(() -> world.clusterCondition("Stalled").isPresent());
      Condition stalled = world.clusterCondition("Stalled").orElseThrow();
      assertThat(stalled.reason()).isEqualTo("NameTaken");
      assertThat(stalled.message()).contains("Service demo");

      client.services().inNamespace(world.namespace()).withName(CLUSTER).delete();
      world.nudgeCluster();
      world.runPods();
      soon().until(() -> world.clusterCondition("Stalled").isEmpty());
      assertThat(world.tokenSecret().getData()).containsEntry("token", "bWluZQ==");
    }
  }

  @Test
  void saysWhyAnObjectCannotBeMadeAndGoesOnOnceItCan() throws Exception {
    try (World world = new World()) {
      // The answer is a 500, like that of a cluster that has no address left for a Service.
      var hook =
          new ValidatingWebhookConfigurationBuilder()
              .withNewMetadata()
              .withName("fails-" + world.namespace())
              .endMetadata()
              .addNewWebhook()
              .withName("fails.example.org")
              .withNewClientConfig()
              .withUrl("https://127.0.0.1:1/")
              .endClientConfig()
              .withNewNamespaceSelector()
              .addToMatchLabels("kubernetes.io/metadata.name", world.namespace())
              .endNamespaceSelector()
              .addNewRule()
              .withApiGroups("")
              .withApiVersions("v1")
              .withOperations("CREATE")
              .withResources("services")
              .endRule()
              .withSideEffects("None")
              .withAdmissionReviewVersions("v1")
              .endWebhook()
              .build();
      world.client().resource(hook).create();
      soon().until(() -> isServiceRefused(world)); // the API server needs a moment to know of it
      try {
        world.startOperator();
        world.createCluster(1);
        soon().until(() -> world.clusterCondition("Stalled").isPresent());
        Condition stalled = world.clusterCondition("Stalled").orElseThrow();
        assertThat(stalled.reason()).isEqualTo("ObjectRefused");
        assertThat(stalled.message()).contains("Service demo-nodes", "fails.example.org");
      } finally {
        world.client().resource(hook).delete();
      }
      world.runPods();
      soon().until(() -> world.clusterCondition("Stalled").isEmpty());
    }
  }

  private static boolean isServiceRefused(World world) {
    try {
      world
          .client()
          .resource(
              new ServiceBuilder()
                  .withNewMetadata()
                  .withNamespace(world.namespace())
                  .withName("any")
                  .endMetadata()
                  .withNewSpec()
                  .addNewPort()
                  .withPort(80)
                  .endPort()
                  .endSpec()
                  .build())
          .dryRun()
          .create();
      return false;
    } catch (KubernetesClientException e) {
      return true;
    }
  }

  @Test
  void takesOverWhatUsersAddToPodsOnce() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.createCluster(1);
      world.runPods();
      world.patchSpec(
          RaftCluster.class,
          CLUSTER,
          """
          {"podTemplate": {"annotations": {"a": "b"}, "tolerations": [{"key": "dedicated"}],
            "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
              [{"topologyKey": "kubernetes.io/hostname"}]}},
            "topologySpreadConstraints":
              [{"maxSkew": 1, "topologyKey": "rack", "whenUnsatisfiable": "DoNotSchedule"}]}}
          """);
      soon()
          .until(() -> world.statefulSet().getSpec().getTemplate().getSpec().getAffinity() != null);
      long generation = world.statefulSet().getMetadata().getGeneration();
      List<String> before = writesOfStatefulSets(world);
      for (int round = 0; round < 3; round++) {
        world.letLook();
      }
      assertThat(writesOfStatefulSets(world)).isEqualTo(before);
      assertThat(world.statefulSet().getMetadata().getGeneration()).isEqualTo(generation);
    }
  }

  private static List<String> writesOfStatefulSets(World world) {
    return world.faults().calls().stream().filter(one -> one.contains("/statefulsets/")).toList();
  }

  @Test
  void grows() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(1);
      world.patchSpec(RaftCluster.class, CLUSTER, "{\"replicas\":3}");
      soon().until(() -> world.statefulSet().getSpec().getReplicas() == 3);
      soon()
          .until(
              () ->
                  world
                      .clusterCondition("Ready")
                      .filter(one -> one.status() == Condition.Status.False)
                      .isPresent());
      world.runPods();
      soon().until(() -> "3/3".equals(world.cluster().getStatus().ready()));
    }
  }

  /** As by {@code kubectl replace --force}. */
  @Test
  void reconcilesAClusterThatIsRecreatedDuringAReconcile() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world
          .faults()
          .beforeNextCall(
              () -> {
                world.deleteCluster();
                world.createCluster(5);
              });

      world.createCluster(3);

      soon()
          .until(
              () ->
                  world.collectGarbage()
                      && world.statefulSet() != null
                      && world.statefulSet().getSpec().getReplicas() == 5);
    }
  }

  @Test
  void disconnectsFromTheNodesOfADeletedCluster() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.letLook();
      soon().until(() -> world.fleet().node(0).watchers() > 0);

      world.deleteCluster();

      soon().until(() -> world.fleet().node(0).watchers() == 0);
    }
  }

  @Test
  void anOperatorThatStartsWhileAClusterIsPausedKnowsItsToken() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.stopOperator();
      world.patchSpec(RaftCluster.class, "demo", "{\"paused\":true}");
      world.createGroup("team-a");
      world.startOperator();
      soon().until(() -> world.isReady("team-a"));
    }
  }
}
