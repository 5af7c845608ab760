package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupEvent;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownGroup;
import io.multiraft.console.source.KnownNode;
import io.multiraft.console.source.Notice;
import io.multiraft.console.source.Restoration;
import io.multiraft.console.source.StoredBackup;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Condition;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Pod;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A RaftCluster for the console, with the user's rights in Kubernetes. */
final class KubernetesCluster implements ClusterSource, Restoration.FromStored {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Kubectl kubectl;
  private final NodeLinks links;
  private final Map<String, Group> groups = new ConcurrentHashMap<>();
  private final List<ResourceWatch> watches = new ArrayList<>();
  private final Map<Integer, Pod> pods = new TreeMap<>();
  private Cluster cluster;
  private List<Notice> clusterProblems = List.of();

  /** Why the pods cannot be read; empty while they can. */
  private List<Notice> podProblems = List.of();

  KubernetesCluster(Kubectl kubectl, Cluster cluster) {
    this.kubectl = kubectl;
    this.cluster = cluster;
    this.links = new NodeLinks(kubectl, cluster);
  }

  @Override
  public synchronized String id() {
    return cluster.name() + "." + cluster.namespace();
  }

  @Override
  public synchronized void start(Listener listener) {
    String here = "--namespace=" + cluster.namespace();
    boolean mayReadAll =
        kubectl.run(List.of("auth", "can-i", "watch", "raftgroups", "--all-namespaces")).exitCode()
            == 0;
    watches.add(
        ResourceWatch.start(
            kubectl,
            List.of("raftclusters", here, "--field-selector=metadata.name=" + cluster.name()),
            new ClusterHandler(listener)));
    watches.add(
        ResourceWatch.start(
            kubectl,
            List.of("pods", here, "--selector=" + Resources.CLUSTER_LABEL + "=" + cluster.name()),
            new PodHandler(listener)));
    watches.add(
        ResourceWatch.start(
            kubectl,
            List.of("raftgroups", mayReadAll ? "--all-namespaces" : here),
            new GroupHandler(listener)));
  }

  private final class ClusterHandler implements ResourceWatch.Handler {
    private final Listener listener;

    ClusterHandler(Listener listener) {
      this.listener = listener;
    }

    @Override
    public void changed(JsonNode resource) {
      Cluster now = Resources.cluster(resource);
      synchronized (KubernetesCluster.this) {
        cluster = now;
        listener.nodes(nodes());
      }
      show(problems(now.conditions()));
    }

    @Override
    public void deleted(String uid) {
      show(List.of(new Notice("Deleted", "The RaftCluster no longer exists.")));
    }

    @Override
    public void failed(String why) {
      show(List.of(new Notice("Kubernetes", why)));
    }

    private void show(List<Notice> problems) {
      synchronized (KubernetesCluster.this) {
        clusterProblems = problems;
        listener.problems(allProblems());
      }
    }
  }

  private List<Notice> allProblems() {
    return Stream.concat(clusterProblems.stream(), podProblems.stream()).distinct().toList();
  }

  private static List<Notice> problems(List<Condition> conditions) {
    return conditions.stream()
        .filter(one -> one.type().equals("Healthy") || one.type().equals("UpToDate"))
        .filter(one -> !one.isTrue())
        .map(one -> new Notice(one.reason(), one.message()))
        .toList();
  }

  /** The nodes that there should be, and others that still have a pod. */
  private List<KnownNode> nodes() {
    Map<Integer, KnownNode> nodes = new TreeMap<>();
    for (int ordinal = 0; ordinal < cluster.nodes(); ordinal++) {
      String name = cluster.name() + "-" + ordinal;
      nodes.put(ordinal + 1, new KnownNode(ordinal + 1, name, "has no pod"));
    }
    pods.forEach(
        (id, pod) -> {
          boolean leaves = cluster.leaving().contains(pod.name());
          String trouble = leaves ? "leaves the cluster" : pod.trouble();
          nodes.put(id, new KnownNode(id, pod.name(), trouble));
        });
    return List.copyOf(nodes.values());
  }

  private final class PodHandler implements ResourceWatch.Handler {
    private final Listener listener;
    private final Map<String, Integer> idsByUid = new ConcurrentHashMap<>();

    PodHandler(Listener listener) {
      this.listener = listener;
    }

    @Override
    public void changed(JsonNode resource) {
      show(List.of());
      Pod pod = Resources.pod(resource);
      String ordinal = pod.name().substring(pod.name().lastIndexOf('-') + 1);
      if (ordinal.matches("[0-9]{1,6}")) {
        int id = Integer.parseInt(ordinal) + 1;
        idsByUid.put(resource.at("/metadata/uid").asText(), id);
        synchronized (KubernetesCluster.this) {
          pods.put(id, pod);
          listener.nodes(nodes());
        }
      }
    }

    @Override
    public void deleted(String uid) {
      Integer id = idsByUid.remove(uid);
      if (id != null && !idsByUid.containsValue(id)) {
        synchronized (KubernetesCluster.this) {
          pods.remove(id);
          listener.nodes(nodes());
        }
      }
    }

    @Override
    public void failed(String why) {
      show(List.of(new Notice("Kubernetes", why)));
    }

    private void show(List<Notice> problems) {
      synchronized (KubernetesCluster.this) {
        if (!podProblems.equals(problems)) {
          podProblems = problems;
          listener.problems(allProblems());
        }
      }
    }
  }

  private final class GroupHandler implements ResourceWatch.Handler {
    private final Listener listener;

    GroupHandler(Listener listener) {
      this.listener = listener;
    }

    @Override
    public void changed(JsonNode resource) {
      Group group = Resources.group(resource);
      synchronized (KubernetesCluster.this) {
        if (!group.isOn(cluster)) {
          return;
        }
      }
      groups.put(group.uid(), group);
      listener.group(known(group));
    }

    @Override
    public void deleted(String uid) {
      if (groups.remove(uid) != null) {
        listener.groupRemoved(uid);
      }
    }

    @Override
    public void failed(String why) {
      // the nodes report their groups, too
    }
  }

  /** Ready tells why a group has not been created yet; later, the nodes tell who is ready. */
  private static KnownGroup known(Group group) {
    List<Notice> problems =
        group.conditions().stream()
            .filter(
                one ->
                    one.type().equals("Healthy")
                        || (one.type().equals("Ready") && group.members().isEmpty()))
            .filter(one -> !one.isTrue())
            .map(one -> new Notice(one.reason(), one.message()))
            .toList();
    return new KnownGroup(
        new GroupRef(group.groupId(), group.uid(), group.namespace(), group.name()),
        group.leader(),
        group.term(),
        group.preferredLeader(),
        group.members().stream().map(Resources.Member::node).toList(),
        problems);
  }

  private synchronized Pod pod(KnownNode node) throws IOException {
    Pod pod = pods.get(node.id());
    if (pod == null || pod.address().isEmpty()) {
      throw new IOException(pod == null ? "has no pod" : pod.trouble());
    }
    return pod;
  }

  @Override
  public HttpURLConnection admin(KnownNode node, String path) throws IOException {
    return links.admin(pod(node), path);
  }

  @Override
  public HttpURLConnection etcd(KnownNode node, GroupRef group, String path) throws IOException {
    Group found = groups.get(group.uid());
    if (found == null) {
      throw new IOException(
          "The RaftGroup %s in the namespace %s cannot be read, so the name of its Secret is unknown"
              .formatted(group.name(), group.namespace()));
    }
    return links.client(pod(node), found, path);
  }

  @Override
  public List<GroupEvent> events(GroupRef group) throws IOException {
    JsonNode events =
        read(
            "events",
            "--namespace=" + group.namespace(),
            "--field-selector=involvedObject.uid=" + group.uid());
    List<GroupEvent> found = new ArrayList<>();
    for (JsonNode event : events.path("items")) {
      String time =
          Stream.of("lastTimestamp", "eventTime", "firstTimestamp")
              .map(field -> event.path(field).asText(""))
              .filter(text -> !text.isEmpty() && !text.equals("null"))
              .findFirst()
              .orElse("");
      found.add(
          new GroupEvent(
              time,
              event.path("type").asText().equals("Warning"),
              event.path("reason").asText(),
              event.path("message").asText(),
              Math.max(1, event.path("count").asInt())));
    }
    found.sort(Comparator.comparing(GroupEvent::time).reversed());
    return found;
  }

  private JsonNode read(String... what) throws IOException {
    try {
      return kubectl.get(what);
    } catch (CommandFailure e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public Restoration restoration() {
    return this;
  }

  @Override
  public List<StoredBackup> backups(GroupRef group) throws IOException {
    List<StoredBackup> found = new ArrayList<>();
    for (JsonNode item : read("raftbackups", "--namespace=" + group.namespace()).path("items")) {
      if (!item.at("/spec/groupRef/name").asText().equals(group.name())) {
        continue;
      }
      for (JsonNode backup : item.at("/status/backups")) {
        found.add(
            new StoredBackup(
                item.at("/metadata/name").asText(),
                backup.path("name").asText(),
                backup.path("time").asText(),
                backup.path("sizeBytes").asLong(),
                backup.path("revision").asLong()));
      }
    }
    found.sort(Comparator.comparing(StoredBackup::time).reversed());
    return found;
  }

  @Override
  public void restore(GroupRef group, StoredBackup backup, String name) throws IOException {
    ObjectNode resource =
        JSON.createObjectNode().put("apiVersion", "multiraft.io/v1beta1").put("kind", "RaftGroup");
    resource.putObject("metadata").put("name", name).put("namespace", group.namespace());
    ObjectNode spec = resource.putObject("spec");
    synchronized (this) {
      spec.putObject("clusterRef")
          .put("name", cluster.name())
          .put("namespace", cluster.namespace());
    }
    copySize(group, spec);
    ObjectNode from = spec.putObject("restoreFrom").put("name", backup.name());
    from.putObject("backupRef").put("name", backup.schedule());
    try {
      kubectl.create(resource);
    } catch (CommandFailure e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The defaults may not fit the cluster or the data. A retained group has no RaftGroup. */
  private void copySize(GroupRef group, ObjectNode spec) throws IOException {
    JsonNode found =
        read(
            "raftgroups",
            "--namespace=" + group.namespace(),
            "--field-selector=metadata.name=" + group.name());
    for (String field : List.of("voters", "quotaBytes")) {
      JsonNode value = found.at("/items/0/spec/" + field);
      if (!value.isMissingNode()) {
        spec.set(field, value);
      }
    }
  }

  @Override
  public synchronized void close() {
    watches.forEach(ResourceWatch::close);
    links.close();
  }
}
