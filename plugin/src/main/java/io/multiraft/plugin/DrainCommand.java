package io.multiraft.plugin;

import io.multiraft.plugin.NodeDocuments.Node;
import io.multiraft.plugin.NodeDocuments.Replica;
import io.multiraft.plugin.OutputDocuments.DrainedNode;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Pod;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Moves all leaders off a node. */
@Command(
    name = "drain",
    description = {
      "Moves all leaders off a node and keeps it from getting new members.",
      "Its members keep serving. `undrain` or a restart of the node ends the drain."
    })
final class DrainCommand implements Runnable {
  private static final int TIMEOUT_SECONDS = 60;
  private static final long POLL_INTERVAL_MILLIS = 250;

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "NODE", description = "Name of a node, such as demo-1.")
  private String name;

  @Mixin private DocumentOption document;

  @Override
  public void run() {
    try (NodeApi api = open(raft, name)) {
      Node node = api.drain(true);
      int staying =
          node.leaders() == 0
              ? 0
              : (int) api.groups().stream().filter(Replica::isOnlyVoter).count();
      for (long left = TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS) / POLL_INTERVAL_MILLIS;
          node.leaders() > staying && left > 0;
          left--) {
        Thread.sleep(POLL_INTERVAL_MILLIS);
        node = api.node();
      }
      if (node.leaders() > staying) {
        throw new CommandFailure(
            "%s still leads %s after %d s because no other member can take over. It keeps trying; see kubectl"
                    .formatted(
                        node.name(),
                        Selection.count(node.leaders() - staying, "group", "groups"),
                        TIMEOUT_SECONDS)
                + " raft status.");
      }
      if (document.isPresent()) {
        print(node, document, spec);
        return;
      }
      spec.commandLine()
          .getOut()
          .println(
              "%s is drained: it leads %s and gets no new members. Still serving there: %s."
                  .formatted(
                      node.name(),
                      node.leaders() == 0 ? "no groups" : "only groups without another voter",
                      Selection.count(node.groups(), "member", "members")));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(
          "Interrupted. The node stays drained until kubectl raft undrain.", e);
    }
  }

  static void print(Node node, DocumentOption document, CommandSpec spec) {
    document.print(
        new DrainedNode(node.name(), ClusterHealth.report(node)), spec.commandLine().getOut());
  }

  /** The admin API of the node that the user names. */
  static NodeApi open(KubectlRaft raft, String name) {
    Kubectl kubectl = raft.kubectl();
    Resources resources = Resources.readWithoutGroups(kubectl, raft.scope());
    Pod pod = Selection.node(resources, name);
    Cluster cluster = Selection.cluster(resources, pod.cluster());
    return NodeApi.open(kubectl, pod, Credentials.of(kubectl, cluster));
  }
}
