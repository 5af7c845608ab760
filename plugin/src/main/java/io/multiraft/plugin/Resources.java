package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The resources that commands use, as read from the API server. Missing fields are empty or 0. */
record Resources(List<Cluster> clusters, List<Group> groups, List<Pod> pods) {
  static final String CLUSTER_LABEL = "multiraft.io/cluster";
  static final String OPERATOR_LABELS =
      "app.kubernetes.io/name=multiraft,app.kubernetes.io/component=operator";
  private static final int DEFAULT_PORT = 2379;

  record Condition(String type, boolean isTrue, String reason, String message) {}

  /**
   * A RaftCluster.
   *
   * @param nodes number of nodes in the spec; 0 if the user may not read the cluster
   * @param leaving nodes that will be removed from the cluster
   * @param disrupted the node that the operator is replacing, or empty
   * @param tlsMode source of the certificates: Operator, Secret or Disabled
   * @param tlsSecret name of the Secret if that is the source
   * @param retainedGroups how many groups without a RaftGroup its status lists
   */
  record Cluster(
      String namespace,
      String name,
      int nodes,
      List<String> leaving,
      String disrupted,
      String tlsMode,
      String tlsSecret,
      int retainedGroups,
      List<Condition> conditions) {}

  /** A member of a group in the operator's last status. */
  record Member(String node, int serverId, String role, String state) {}

  /**
   * A RaftGroup.
   *
   * @param clusterNamespace the group's own namespace unless its clusterRef names another
   * @param groupId 0 if none is assigned yet
   * @param leader name of the leader's node, or empty
   * @param endpoint host and port for clients, or empty
   * @param encrypted whether the operator issues certificates for clients
   * @param clientSecret name of the Secret with the client certificate
   */
  record Group(
      String namespace,
      String name,
      String uid,
      String clusterNamespace,
      String cluster,
      int groupId,
      String leader,
      String ready,
      long term,
      String preferredLeader,
      String endpoint,
      boolean encrypted,
      String clientSecret,
      List<Member> members,
      List<Condition> conditions) {
    boolean isOn(Cluster one) {
      return one.namespace().equals(clusterNamespace) && one.name().equals(cluster);
    }

    String clusterPath() {
      return clusterNamespace + "/" + cluster;
    }
  }

  /**
   * The pod of a node.
   *
   * @param host its DNS name
   * @param restarted whether its container has restarted
   * @param trouble why it is not ready, as Kubernetes reports it, or empty
   */
  record Pod(
      String namespace,
      String name,
      String cluster,
      String host,
      String address,
      int port,
      boolean ready,
      boolean restarted,
      String trouble) {}

  /** Reads the resources of the namespaces that {@code scope} selects. */
  static Resources read(Kubectl kubectl, List<String> scope) {
    return read(kubectl, "raftclusters,raftgroups", scope);
  }

  /** The same without the groups, of which there may be thousands. */
  static Resources readWithoutGroups(Kubectl kubectl, List<String> scope) {
    return read(kubectl, "raftclusters", scope);
  }

  private static Resources read(Kubectl kubectl, String kinds, List<String> scope) {
    List<String> resources = new ArrayList<>(List.of(kinds));
    resources.addAll(scope);
    JsonNode all = kubectl.get(resources.toArray(String[]::new));
    return new Resources(
        items(all)
            .filter(item -> "RaftCluster".equals(item.path("kind").asText()))
            .map(Resources::cluster)
            .toList(),
        items(all)
            .filter(item -> "RaftGroup".equals(item.path("kind").asText()))
            .map(Resources::group)
            .toList(),
        pods(kubectl, scope));
  }

  private static List<Pod> pods(Kubectl kubectl, List<String> scope) {
    List<String> pods = new ArrayList<>(List.of("pods", "-l", CLUSTER_LABEL));
    pods.addAll(scope);
    return items(kubectl.get(pods.toArray(String[]::new))).map(Resources::pod).toList();
  }

  /** Reads the pods of a cluster again, ordered by ordinal. */
  static List<Pod> currentPods(Kubectl kubectl, Cluster cluster) {
    List<Pod> pods = pods(kubectl, List.of("--namespace=" + cluster.namespace()));
    return new Resources(List.of(), List.of(), pods).podsOf(cluster);
  }

  /** The pods of all operators. */
  static List<Pod> operatorPods(Kubectl kubectl) {
    return items(kubectl.get("pods", "--all-namespaces", "-l", OPERATOR_LABELS))
        .map(Resources::pod)
        .toList();
  }

  /** Reads only the RaftClusters. */
  static Resources readClusters(Kubectl kubectl, List<String> scope) {
    List<String> clusters = new ArrayList<>(List.of("raftclusters"));
    clusters.addAll(scope);
    return new Resources(
        items(kubectl.get(clusters.toArray(String[]::new))).map(Resources::cluster).toList(),
        List.of(),
        List.of());
  }

  /** The pods of a cluster, ordered by ordinal. */
  List<Pod> podsOf(Cluster cluster) {
    return pods.stream()
        .filter(pod -> pod.namespace().equals(cluster.namespace()))
        .filter(pod -> pod.cluster().equals(cluster.name()))
        .sorted(Comparator.comparingInt((Pod pod) -> pod.name().length()).thenComparing(Pod::name))
        .toList();
  }

  List<Group> groupsOf(Cluster cluster) {
    return groups.stream().filter(group -> group.isOn(cluster)).toList();
  }

  /**
   * Adds the clusters and pods of the namespace where the group's cluster is.
   *
   * @param read reads the resources of a namespace
   */
  Resources withClusterOf(Group group, Function<String, Resources> read) {
    if (group.clusterNamespace().equals(group.namespace())) {
      return this;
    }
    Resources there = read.apply(group.clusterNamespace());
    return new Resources(there.clusters(), groups, there.pods());
  }

  /** The same; if the user may not read that namespace, uses the group's own status instead. */
  Resources withClusterOf(Group group, Kubectl kubectl) {
    return withClusterOf(
        group,
        there -> {
          try {
            return readWithoutGroups(kubectl, List.of("--namespace=" + there));
          } catch (CommandFailure e) {
            if (e.getMessage().contains("forbidden")) {
              return fromStatusOf(group);
            }
            throw e;
          }
        });
  }

  /** Adds the clusters of other namespaces that host these groups. */
  Resources withClustersElsewhere(Kubectl kubectl) {
    Map<String, Group> elsewhere = new LinkedHashMap<>();
    groups.stream()
        .filter(group -> clusters.stream().noneMatch(group::isOn))
        .forEach(group -> elsewhere.putIfAbsent(group.clusterPath(), group));
    List<Cluster> allClusters = new ArrayList<>(clusters);
    List<Pod> allPods = new ArrayList<>(pods);
    for (Group group : elsewhere.values()) {
      Resources there = withClusterOf(group, kubectl);
      there.clusters().stream().filter(group::isOn).forEach(allClusters::add);
      there.pods().stream().filter(pod -> !allPods.contains(pod)).forEach(allPods::add);
    }
    return new Resources(allClusters, groups, allPods);
  }

  /** Derives a cluster and its nodes from a group's status, for users who may not read them. */
  static Resources fromStatusOf(Group group) {
    String namespace = group.clusterNamespace();
    Cluster cluster =
        new Cluster(
            namespace,
            group.cluster(),
            0,
            List.of(),
            "",
            group.encrypted() ? "Operator" : "Disabled",
            "",
            0,
            List.of());
    String port = group.endpoint().replaceFirst(".*:", "");
    List<Pod> nodes =
        group.members().stream()
            .map(
                member ->
                    new Pod(
                        namespace,
                        member.node(),
                        group.cluster(),
                        "%s.%s-nodes.%s.svc".formatted(member.node(), group.cluster(), namespace),
                        "",
                        port.matches("[0-9]+") ? Integer.parseInt(port) : DEFAULT_PORT,
                        member.state().equals("Ready"),
                        false,
                        member.state()))
            .toList();
    return new Resources(List.of(cluster), List.of(), nodes);
  }

  /**
   * The cluster of a group.
   *
   * @throws CommandFailure if it does not exist
   */
  Cluster clusterOf(Group group) {
    return clusters.stream()
        .filter(group::isOn)
        .findFirst()
        .orElseThrow(() -> new CommandFailure(missingCluster(group)));
  }

  /**
   * A message for each group without a cluster; right only after {@link #withClustersElsewhere}.
   */
  List<String> missingClusters() {
    return groups.stream()
        .filter(group -> clusters.stream().noneMatch(group::isOn))
        .map(Resources::missingCluster)
        .toList();
  }

  private static String missingCluster(Group group) {
    return "%s needs the RaftCluster %s in the namespace %s, which does not exist"
        .formatted(group.name(), group.cluster(), group.clusterNamespace());
  }

  private static Stream<JsonNode> items(JsonNode list) {
    return stream(list.path("items"));
  }

  private static Stream<JsonNode> stream(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  static Cluster cluster(JsonNode item) {
    return new Cluster(
        text(item, "/metadata/namespace"),
        text(item, "/metadata/name"),
        item.at("/spec/replicas").asInt(),
        stream(item.at("/status/leavingNodes")).map(JsonNode::asText).toList(),
        text(item, "/status/disruption/pod"),
        item.at("/spec/tls/mode").asText("Operator"),
        text(item, "/spec/tls/secretName"),
        item.at("/status/retainedGroups").size(),
        conditions(item));
  }

  static Group group(JsonNode item) {
    return new Group(
        text(item, "/metadata/namespace"),
        text(item, "/metadata/name"),
        text(item, "/metadata/uid"),
        item.at("/spec/clusterRef/namespace").asText(text(item, "/metadata/namespace")),
        text(item, "/spec/clusterRef/name"),
        item.at("/status/groupId").asInt(),
        text(item, "/status/leader"),
        text(item, "/status/ready"),
        item.at("/status/term").asLong(),
        item.at("/spec/placement/preferredLeader")
            .asText(text(item, "/spec/placement/preferredLeaders/0")),
        text(item, "/status/endpoint"),
        !text(item, "/status/clientSecret").isEmpty(),
        item.at("/status/clientSecret").asText(text(item, "/metadata/name") + "-client"),
        stream(item.at("/status/members"))
            .map(
                member ->
                    new Member(
                        text(member, "/node"),
                        member.path("serverId").asInt(),
                        text(member, "/role"),
                        text(member, "/state")))
            .toList(),
        conditions(item));
  }

  static List<Condition> conditions(JsonNode item) {
    return stream(item.at("/status/conditions"))
        .map(
            one ->
                new Condition(
                    text(one, "/type"),
                    "True".equals(text(one, "/status")),
                    text(one, "/reason"),
                    text(one, "/message")))
        .toList();
  }

  static Pod pod(JsonNode item) {
    boolean ready =
        stream(item.at("/status/conditions"))
            .anyMatch(
                one -> "Ready".equals(text(one, "/type")) && "True".equals(text(one, "/status")));
    return new Pod(
        text(item, "/metadata/namespace"),
        text(item, "/metadata/name"),
        item.at("/metadata/labels").path(CLUSTER_LABEL).asText(),
        String.join(
            ".",
            text(item, "/metadata/name"),
            text(item, "/spec/subdomain"),
            text(item, "/metadata/namespace"),
            "svc"),
        text(item, "/status/podIP"),
        port(item),
        ready,
        stream(item.at("/status/containerStatuses"))
            .anyMatch(container -> container.path("restartCount").asInt() > 0),
        ready ? "" : trouble(item));
  }

  private static int port(JsonNode pod) {
    return stream(pod.at("/spec/containers"))
        .flatMap(container -> stream(container.path("ports")))
        .filter(port -> "multiraft".equals(text(port, "/name")))
        .map(port -> port.path("containerPort").asInt())
        .findFirst()
        .orElse(DEFAULT_PORT);
  }

  /** Why the pod is not ready: deletion, a container that waits, or failed scheduling. */
  private static String trouble(JsonNode pod) {
    if (!text(pod, "/metadata/deletionTimestamp").isEmpty()) {
      return "terminating";
    }
    return stream(pod.at("/status/containerStatuses"))
        .map(Resources::containerTrouble)
        .filter(reason -> !reason.isEmpty())
        .findFirst()
        .or(
            () ->
                stream(pod.at("/status/conditions"))
                    .filter(one -> "PodScheduled".equals(text(one, "/type")))
                    .filter(one -> "False".equals(text(one, "/status")))
                    .map(one -> text(one, "/message"))
                    .filter(message -> !message.isEmpty())
                    .findFirst())
        .orElse(text(pod, "/status/phase").equals("Running") ? "starting" : "Pending");
  }

  /** Why a container waits and how it last ended; empty during its first run. */
  private static String containerTrouble(JsonNode container) {
    String waits = text(container, "/state/waiting/reason");
    String ended =
        Stream.of("/state/terminated", "/lastState/terminated")
            .map(container::at)
            .filter(end -> end.path("exitCode").asInt() != 0)
            .map(
                end ->
                    "%s, exit code %d"
                        .formatted(
                            end.path("reason").asText("Error"), end.path("exitCode").asInt()))
            .findFirst()
            .orElse("");
    if (waits.isEmpty()) {
      return ended.isEmpty() ? "" : "restarting after " + ended;
    }
    return ended.isEmpty() ? waits : waits + " after " + ended;
  }

  private static String text(JsonNode node, String pointer) {
    return node.at(pointer).asText("");
  }
}
