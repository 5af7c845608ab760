package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The resources are of a later version than the operator: after a rollback, for instance. */
@Isolated("changes the resources of all")
class LaterResourcesIT {
  /** The value that a later version adds to an enum. */
  private static final String LATER = "Archive";

  /**
   * A kind of resource with a new field and a new value.
   *
   * @param probe a valid spec
   * @param policy finds the enum in the schema of the spec
   */
  private record LaterKind(
      Class<? extends HasMetadata> type, String probe, UnaryOperator<JSONSchemaProps> policy) {
    void install(World world) {
      changeSpec(
          world.client(),
          spec -> {
            spec.getProperties()
                .put(
                    "later",
                    new JSONSchemaPropsBuilder()
                        .withType("integer")
                        .withDefault(new IntNode(1))
                        .build());
            policy.apply(spec).getEnum().add(new TextNode(LATER));
          });
      awaitServed(world, true);
    }

    void remove(World world) {
      changeSpec(
          world.client(),
          spec -> {
            spec.getProperties().remove("later");
            policy.apply(spec).getEnum().removeIf(value -> value.asText().equals(LATER));
          });
      awaitServed(world, false);
    }

    /** In all versions: they have the same schema. */
    private void changeSpec(KubernetesClient client, Consumer<JSONSchemaProps> change) {
      client
          .apiextensions()
          .v1()
          .customResourceDefinitions()
          .withName(HasMetadata.getFullResourceName(type))
          .edit(
              definition -> {
                definition.getSpec().getVersions().stream()
                    .map(version -> version.getSchema().getOpenAPIV3Schema())
                    .forEach(schema -> change.accept(schema.getProperties().get("spec")));
                return definition;
              });
    }

    /** Waits until the API server uses the changed definition, with a cache that has begun anew. */
    private void awaitServed(World world, boolean withLaterField) {
      String kind = HasMetadata.getKind(type);
      String manifest =
          "apiVersion: multiraft.io/v1alpha1\nkind: "
              + kind
              + "\nmetadata: {name: probe}\nspec: "
              + probe;
      soon()
          .ignoreException(KubernetesClientException.class)
          .until(
              () -> {
                Map<String, Object> created =
                    world
                        .client()
                        .genericKubernetesResources("multiraft.io/v1alpha1", kind)
                        .inNamespace(world.namespace())
                        .load(new ByteArrayInputStream(manifest.getBytes(UTF_8)))
                        .dryRun(true)
                        .create()
                        .getAdditionalProperties();
                world
                    .client()
                    .resources(type)
                    .inNamespace(world.namespace())
                    .list(new ListOptionsBuilder().withResourceVersion("0").build());
                return ((Map<?, ?>) created.get("spec")).containsKey("later") == withLaterField;
              });
    }
  }

  private static final LaterKind GROUPS =
      new LaterKind(
          RaftGroup.class,
          "{clusterRef: {name: demo}}",
          spec -> spec.getProperties().get("deletionPolicy"));

  private static final LaterKind CLUSTERS =
      new LaterKind(
          RaftCluster.class,
          "{}",
          spec -> spec.getProperties().get("storage").getProperties().get("lostVolumePolicy"));

  private static boolean isStalledBy(World world, String group, String field) {
    return world
        .condition(group, "Stalled")
        .filter(stalled -> stalled.message().contains(field))
        .isPresent();
  }

  @Test
  void fieldsAreIgnoredAndAGroupWithAnUnknownValueIsLeftAlone() throws Exception {
    try (World world = new World()) {
      try {
        GROUPS.install(world);
        world.startOperator();
        world.startCluster(3);
        world.createGroup("team-a");
        world.createGroup("team-b");
        soon().until(() -> world.isReady("team-a") && world.isReady("team-b"));

        world
            .client()
            .resource(world.group("team-b"))
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"deletionPolicy\":\"Archive\"}}");
        soon().until(() -> isStalledBy(world, "team-b", "spec.deletionPolicy"));
        assertThat(world.condition("team-b", "Ready").orElseThrow().status())
            .isEqualTo(Condition.Status.True);
        world.deleteGroup("team-a");
        world.deleteGroup("team-b");
        soon().until(() -> world.group("team-a") == null);
        world.letLook();
        int id = world.group("team-b").getStatus().groupId();
        assertThat(world.fleet().node(0).groupIds()).containsExactly(id);

        world
            .client()
            .resource(world.group("team-b"))
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"deletionPolicy\":\"Delete\"}}");
        soon().until(() -> world.group("team-b") == null);
      } finally {
        GROUPS.remove(world);
      }
    }
  }

  @Test
  void groupsOfAClusterWithAnUnknownValueSayWhyTheyAreLeftAlone() throws Exception {
    String field = "spec.storage.lostVolumePolicy";
    try (World world = new World()) {
      try {
        CLUSTERS.install(world);
        world.startOperator();
        world.startCluster(3);
        world.createGroup("team-a");
        soon().until(() -> world.isReady("team-a"));

        world.patchSpec(
            RaftCluster.class, "demo", "{\"storage\":{\"lostVolumePolicy\":\"Archive\"}}");
        soon().until(() -> isStalledBy(world, "team-a", field + " of RaftCluster"));
        assertThat(world.isReady("team-a")).isTrue();
        world.createGroup("team-b");
        soon().until(() -> isStalledBy(world, "team-b", field + " of RaftCluster"));
        assertThat(world.fleet().node(0).groupIds()).hasSize(1);

        world.patchSpec(RaftCluster.class, "demo", "{\"storage\":{\"lostVolumePolicy\":\"Keep\"}}");
        soon().until(() -> world.isReady("team-b") && !isStalledBy(world, "team-a", field));
        assertThat(isStalledBy(world, "team-b", field)).isFalse();
      } finally {
        CLUSTERS.remove(world);
      }
    }
  }

  /** Users apply whichever version they like; the operator reads and writes the one it knows. */
  @Test
  void whatIsAppliedAsTheNextVersionIsServed() throws Exception {
    String manifest =
        """
        apiVersion: multiraft.io/v1beta1
        kind: RaftGroup
        metadata: {name: team-a}
        spec: {clusterRef: {name: demo}, service: {enabled: true}}
        """;
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world
          .client()
          .resource(manifest)
          .inNamespace(world.namespace())
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.SERVER_SIDE_APPLY)
                  .withFieldManager("somebody")
                  .build());
      soon().until(() -> world.isReady("team-a"));
      soon().until(() -> !world.eventsAbout("team-a").isEmpty());
      assertThat(world.eventsAbout("team-a"))
          .extracting(event -> event.getInvolvedObject().getApiVersion())
          .as("what kubectl asks for")
          .containsOnly("multiraft.io/v1beta1");
    }
  }
}
