package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.plugin.OutputDocuments.ClusterRef;
import io.multiraft.plugin.OutputDocuments.Discard;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Pod;
import io.multiraft.plugin.RetainedGroups.RetainedGroup;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Lets the operator delete the groups that nodes keep without a RaftGroup. */
@Command(
    name = "discard",
    description = {
      "Deletes the data that nodes keep of groups without a RaftGroup.",
      "Without --confirm, it only lists them. Groups with a RaftGroup are never touched."
    })
final class DiscardCommand implements Runnable {
  private static final int TIMEOUT_SECONDS = 120;
  private static final long POLL_INTERVAL_MILLIS = 250;
  private static final int MAX_PATCH_ATTEMPTS = 10;
  private static final String ENTRIES = "/spec/discardedGroups";

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "CLUSTER", description = "Name of a RaftCluster.")
  private String name;

  @Option(
      names = "--of-namespace",
      paramLabel = "NAME",
      description = "Only groups of this namespace. Default: all namespaces.")
  private String namespace;

  @Option(
      names = "--retained",
      description = "Include groups that were created or deleted with deletionPolicy Retain.")
  private boolean retained;

  @Option(
      names = "--confirm",
      paramLabel = "COUNT",
      description =
          "Delete them. COUNT must be the number of listed groups, or nothing is deleted.")
  private Integer confirmed;

  @Mixin private DocumentOption document;

  @Override
  public void run() {
    Kubectl kubectl = raft.kubectl();
    Resources resources = Resources.read(kubectl, raft.scope());
    Cluster cluster = Selection.cluster(resources, name);
    List<Pod> pods = resources.podsOf(cluster).stream().filter(Pod::ready).toList();
    if (pods.size() < cluster.nodes()) {
      throw new CommandFailure(
          "Only %d of %d nodes of %s are ready, and data on the others would remain. Try again when all are ready."
              .formatted(pods.size(), cluster.nodes(), cluster.name()));
    }
    Credentials credentials = Credentials.of(kubectl, cluster);
    List<NodeApi> nodes = new ArrayList<>();
    try {
      pods.forEach(pod -> nodes.add(NodeApi.open(kubectl, pod, credentials)));
      List<RetainedGroup> shown =
          nodes.stream().flatMap(node -> node.retainedGroups().stream()).toList();
      RetainedGroups groups = RetainedGroups.of(shown, Optional.ofNullable(namespace), retained);
      if (isConfirmed(groups, cluster, hintAtRetained(shown, groups))) {
        discard(kubectl, cluster, nodes, groups, shown);
      }
      if (document.isPresent()) {
        document.print(
            new Discard(
                ClusterRef.of(cluster),
                confirmed != null,
                groups.all().stream().map(RetainedGroup::document).toList()),
            spec.commandLine().getOut());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(
          "Interrupted. spec.discardedGroups lists the groups that are being deleted.", e);
    } finally {
      nodes.forEach(NodeApi::close);
    }
  }

  /** A line about the groups that only --retained selects, or nothing. */
  private String hintAtRetained(List<RetainedGroup> shown, RetainedGroups selected) {
    int count =
        RetainedGroups.of(shown, Optional.ofNullable(namespace), true).all().size()
            - selected.all().size();
    return count == 0
        ? ""
        : "%nNot counted: %s with deletionPolicy Retain. To include %s, add --retained"
            .formatted(Selection.count(count, "group", "groups"), count == 1 ? "it" : "them");
  }

  private boolean isConfirmed(RetainedGroups groups, Cluster cluster, String hint) {
    int count = groups.all().size();
    String counted = Selection.count(count, "group", "groups");
    if (confirmed != null && confirmed != count) {
      throw new CommandFailure(
          "%s keeps %s without a RaftGroup, not %,d. Nothing was deleted.%s"
              .formatted(cluster.name(), counted, confirmed, hint));
    }
    if (confirmed == null && !document.isPresent()) {
      PrintWriter out = spec.commandLine().getOut();
      if (count == 0) {
        out.printf("%s keeps no such groups.%s%n", cluster.name(), hint);
        return false;
      }
      out.printf(
          "%s keeps %s without a RaftGroup: %s%n",
          cluster.name(),
          counted,
          Selection.abbreviate(groups.all().stream().map(RetainedGroup::path).toList()));
      out.printf("To delete their data permanently, add --confirm=%d%s%n", count, hint);
    }
    return confirmed != null;
  }

  private void discard(
      Kubectl kubectl,
      Cluster cluster,
      List<NodeApi> nodes,
      RetainedGroups groups,
      List<RetainedGroup> shown)
      throws InterruptedException {
    // An interrupted command leaves entries of deleted groups behind.
    List<JsonNode> leftovers =
        RetainedGroups.entriesOfOthers(read(kubectl, cluster).at(ENTRIES), shown);
    List<RetainedGroup> deleted = new ArrayList<>();
    List<RetainedGroup> batch = requestNextBatch(kubectl, cluster, groups, deleted, leftovers);
    while (!batch.isEmpty()) {
      awaitDeleted(nodes, batch);
      deleted.addAll(batch);
      if (!document.isPresent()) {
        spec.commandLine()
            .getOut()
            .printf("Deleted %,d of %,d groups%n", deleted.size(), groups.all().size());
      }
      batch = requestNextBatch(kubectl, cluster, groups, deleted, leftovers);
    }
  }

  /**
   * Adds the next groups to {@code spec.discardedGroups}, and removes the entries of deleted groups
   * and the leftovers. All other entries stay.
   *
   * @return the groups to wait for; empty if none remain
   */
  private static List<RetainedGroup> requestNextBatch(
      Kubectl kubectl,
      Cluster cluster,
      RetainedGroups groups,
      List<RetainedGroup> deleted,
      List<JsonNode> leftovers) {
    for (int attempt = 0; attempt < MAX_PATCH_ATTEMPTS; attempt++) {
      JsonNode resource = read(kubectl, cluster);
      List<JsonNode> kept =
          RetainedGroups.entriesOfOthers(resource.at(ENTRIES), deleted).stream()
              .filter(entry -> !leftovers.contains(entry))
              .toList();
      List<RetainedGroup> batch = groups.without(deleted).nextBatch(kept);
      String patch =
          RetainedGroups.patch(resource.at("/metadata/resourceVersion").asText(), kept, batch);
      if (kubectl.patchUnlessChanged("raftcluster", cluster.namespace(), cluster.name(), patch)) {
        return batch;
      }
    }
    throw new CommandFailure(
        "Cannot update spec.discardedGroups: RaftCluster %s was changed by others %d times in a row. Run the command again."
            .formatted(cluster.name(), MAX_PATCH_ATTEMPTS));
  }

  private static JsonNode read(Kubectl kubectl, Cluster cluster) {
    return kubectl.get("raftcluster", cluster.name(), "--namespace=" + cluster.namespace());
  }

  private static void awaitDeleted(List<NodeApi> nodes, List<RetainedGroup> batch)
      throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    for (RetainedGroup group : batch) {
      for (NodeApi node : nodes) {
        while (node.hasGroup(group.groupId())) {
          if (System.nanoTime() - end > 0) {
            throw new CommandFailure(
                "%s was not deleted within %d s. Check that the operator is running and that spec.paused is false. spec.discardedGroups lists what remains to be deleted."
                    .formatted(group.path(), TIMEOUT_SECONDS));
          }
          Thread.sleep(POLL_INTERVAL_MILLIS);
        }
      }
    }
  }
}
