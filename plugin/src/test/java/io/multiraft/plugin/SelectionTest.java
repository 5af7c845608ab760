package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds resources by name, and suggests the existing ones. */
class SelectionTest {
  private static final List<Resources.Pod> PODS =
      IntStream.range(0, 10)
          .mapToObj(
              i -> new Resources.Pod("default", "demo-" + i, "demo", "", "", 2379, true, false, ""))
          .toList();

  @Test
  void findsNamesWithAndWithoutTheirKind() {
    Resources resources = new Resources(List.of(), List.of(), PODS);
    assertThat(Selection.node(resources, "pod/demo-3")).isSameAs(PODS.get(3));
    assertThat(Selection.node(resources, "demo-3")).isSameAs(PODS.get(3));
  }

  /** The node of that name in the current namespace is another one. */
  @Test
  void refusesANamespaceBeforeTheName() {
    Resources resources = new Resources(List.of(), List.of(), PODS);
    assertThatThrownBy(() -> Selection.node(resources, "staging/demo-3"))
        .hasMessage("staging/demo-3 is not the name of a Node. To choose a namespace, use -n.");
    assertThatThrownBy(() -> Selection.group(resources, "raftgroup.multiraft.io/team-a"))
        .hasMessageStartingWith("RaftGroup team-a not found");
  }

  @Test
  void listsExistingNamesIfNoneMatches() {
    Resources resources = new Resources(List.of(), List.of(), PODS);
    assertThatThrownBy(() -> Selection.node(resources, "demo-11"))
        .hasMessage(
            "Node demo-11 not found. Available: demo-0, demo-1, demo-2, demo-3, demo-4,"
                + " demo-5, demo-6, demo-7 and 2 more");
    assertThatThrownBy(() -> Selection.group(resources, "team-a"))
        .hasMessage(
            "RaftGroup team-a not found, and there are no others. Is this the right namespace"
                + " (-n)?");
  }

  /** {@code kubectl raft status -A demo} used to show only the first one. */
  @Test
  void findsClustersOfTheSameNameInAllNamespaces() {
    List<Resources.Cluster> clusters =
        Stream.of("a", "b")
            .flatMap(
                namespace ->
                    Stream.of("demo", "other")
                        .map(
                            name ->
                                new Resources.Cluster(
                                    namespace,
                                    name,
                                    3,
                                    List.of(),
                                    "",
                                    "Operator",
                                    "",
                                    0,
                                    List.of())))
            .toList();
    assertThat(
            Selection.clusters(new Resources(clusters, List.of(), List.of()), "rcl/demo").stream()
                .map(Resources.Cluster::namespace))
        .containsExactly("a", "b");
  }

  @Test
  void findsTheNodesOfAGroupInTheNamespaceOfItsCluster() {
    Resources.Cluster cluster =
        new Resources.Cluster("platform", "demo", 3, List.of(), "", "Operator", "", 0, List.of());
    Resources.Group guest =
        new Resources.Group(
            "shop",
            "orders",
            "u",
            "platform",
            "demo",
            7,
            "",
            "",
            4,
            "",
            "",
            true,
            "",
            List.of(),
            List.of());
    Resources here = new Resources(List.of(), List.of(guest), List.of());
    Resources there = new Resources(List.of(cluster), List.of(), PODS);

    Resources both = here.withClusterOf(guest, Map.of("platform", there)::get);
    assertThat(both.clusterOf(guest)).isEqualTo(cluster);
    assertThat(both.pods()).isEqualTo(PODS);
    assertThat(both.groups()).containsExactly(guest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Error from server (Forbidden): secrets \"demo-token\" is forbidden | secrets"
            + " \"demo-token\" is forbidden",
        "error: the server doesn't have a resource type \"raftclusters\" | Multiraft is not"
            + " installed in this Kubernetes cluster. Check the context: kubectl config"
            + " current-context",
        "error: no such context | no such context",
      })
  void shortensErrorsOfKubectl(String error, String sentence) {
    assertThat(Kubectl.readableError(error)).isEqualTo(sentence);
  }
}
