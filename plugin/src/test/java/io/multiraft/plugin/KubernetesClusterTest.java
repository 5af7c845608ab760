package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupEvent;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownGroup;
import io.multiraft.console.source.KnownNode;
import io.multiraft.console.source.Notice;
import io.multiraft.console.source.StoredBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the console learns from Kubernetes, with a kubectl that prints files. */
class KubernetesClusterTest {
  private static final String KUBECTL =
      """
      #!/bin/sh
      cd "$(dirname "$0")"
      case "$*" in
        auth*) exit 0 ;;
        create*) exec cat >created.json ;;
        *--watch*) cat "$2.json"; exec sleep 60 ;;
        *) exec cat "$4.json" ;;
      esac
      """;

  private static final GroupRef TEAM_A = new GroupRef(7, "uid-a", "default", "team-a");

  @TempDir private Path directory;
  private KubernetesCluster cluster;

  /** Keeps what the source tells. */
  private static final class Heard implements ClusterSource.Listener {
    final BlockingQueue<List<KnownNode>> nodes = new LinkedBlockingQueue<>();
    final BlockingQueue<List<Notice>> problems = new LinkedBlockingQueue<>();
    final BlockingQueue<KnownGroup> groups = new LinkedBlockingQueue<>();
    final BlockingQueue<String> removed = new LinkedBlockingQueue<>();

    @Override
    public void nodes(List<KnownNode> now) {
      nodes.add(now);
    }

    @Override
    public void problems(List<Notice> now) {
      problems.add(now);
    }

    @Override
    public void group(KnownGroup group) {
      groups.add(group);
    }

    @Override
    public void groupRemoved(String uid) {
      removed.add(uid);
    }
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T found = queue.poll(2, TimeUnit.MINUTES);
    assertThat(found).isNotNull();
    return found;
  }

  private void write(String name, String json) throws IOException {
    Files.writeString(directory.resolve(name + ".json"), json);
  }

  @BeforeEach
  void makeKubectl() throws IOException {
    Path kubectl = Files.writeString(directory.resolve("kubectl"), KUBECTL);
    assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    cluster =
        new KubernetesCluster(
            new Kubectl(kubectl.toString(), List.of()),
            new Resources.Cluster(
                "default", "demo", 2, List.of(), "", "Disabled", "", 0, List.of()));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void followsNodesGroupsAndProblems() throws Exception {
    write(
        "raftclusters",
        """
        {"type": "ADDED", "object": {"metadata": {"uid": "c", "name": "demo", "namespace": "default"},
         "spec": {"replicas": 2}, "status": {"conditions": [
          {"type": "Ready", "status": "False", "reason": "NodesNotReady", "message": "1 of 2."},
          {"type": "Healthy", "status": "False", "reason": "PodsFailing", "message": "Pods do not run."}]}}}
        """);
    write("pods", "");
    write(
        "raftgroups",
        """
        {"type": "ADDED", "object": {"metadata": {"uid": "uid-a", "name": "team-a", "namespace": "default"},
         "spec": {"clusterRef": {"name": "demo"}, "placement": {"preferredLeader": "demo-1"}},
         "status": {"groupId": 7, "leader": "demo-0", "term": 3, "members": [{"node": "demo-0"}], "conditions": [
          {"type": "Ready", "status": "False", "reason": "MembersNotReady", "message": "The nodes say so, too."},
          {"type": "Healthy", "status": "False", "reason": "NoSpareNode", "message": "No node is left."}]}}}
        {"type": "ADDED", "object": {"metadata": {"uid": "uid-b", "name": "team-b", "namespace": "default"},
         "spec": {"clusterRef": {"name": "other"}}}}
        {"type": "DELETED", "object": {"metadata": {"uid": "uid-a"}}}
        """);
    Heard heard = new Heard();
    cluster.start(heard);
    assertThat(next(heard.nodes))
        .containsExactly(
            new KnownNode(1, "demo-0", "has no pod"), new KnownNode(2, "demo-1", "has no pod"));
    assertThat(next(heard.problems)).containsExactly(new Notice("PodsFailing", "Pods do not run."));
    assertThat(next(heard.groups))
        .isEqualTo(
            new KnownGroup(
                TEAM_A,
                "demo-0",
                3,
                "demo-1",
                List.of("demo-0"),
                List.of(new Notice("NoSpareNode", "No node is left."))));
    assertThat(next(heard.removed)).isEqualTo("uid-a");
    assertThat(heard.groups).as("of another cluster").isEmpty();
  }

  private static final String ERROR =
      """
      {"type": "ERROR", "object": {"kind": "Status", "metadata": {}, "message": "connection lost"}}
      """;

  @Test
  void anErrorOfTheWatchIsNotTheCluster() throws Exception {
    write("raftclusters", ERROR);
    write("pods", "");
    write("raftgroups", "");
    Heard heard = new Heard();
    cluster.start(heard);
    assertThat(next(heard.problems)).containsExactly(new Notice("Kubernetes", "connection lost"));
    assertThat(cluster.id()).isEqualTo("demo.default");
  }

  @Test
  void showsAnErrorAboutPodsBesideOtherProblemsWhileItLasts() throws Exception {
    write(
        "raftclusters",
        """
        {"type": "ADDED", "object": {"metadata": {"uid": "c", "name": "demo", "namespace": "default"},
         "status": {"conditions": [{"type": "Healthy", "status": "False", "reason": "PodsFailing", "message": "No."}]}}}
        """);
    write("pods", ERROR);
    write("raftgroups", "");
    Heard heard = new Heard();
    cluster.start(heard);
    Notice failing = new Notice("PodsFailing", "No.");
    next(heard.problems); // of the watch that is faster
    assertThat(next(heard.problems))
        .containsExactly(failing, new Notice("Kubernetes", "connection lost"));
    write(
        "pods",
        """
        {"type": "ADDED", "object": {"metadata": {"uid": "p", "name": "demo-0", "namespace": "default"}}}
        """);
    assertThat(next(heard.problems)).containsExactly(failing);
  }

  @Test
  void restoresABackupAsARaftGroup() throws Exception {
    write(
        "raftbackups",
        """
        {"items": [
         {"metadata": {"name": "nightly"}, "spec": {"groupRef": {"name": "team-a"}}, "status": {"backups": [
          {"name": "r4.backup", "time": "2026-12-17T03:00:00Z", "revision": 4, "sizeBytes": 308}]}},
         {"metadata": {"name": "other"}, "spec": {"groupRef": {"name": "team-b"}}, "status": {"backups": [{}]}}]}
        """);
    List<StoredBackup> backups = cluster.backups(TEAM_A);
    assertThat(backups)
        .containsExactly(new StoredBackup("nightly", "r4.backup", "2026-12-17T03:00:00Z", 308, 4));
    write("raftgroups", "{\"items\": []}");
    cluster.restore(TEAM_A, backups.get(0), "of-retained-group");
    assertThat(directory.resolve("created.json")).content().doesNotContain("voters");

    write(
        "raftgroups",
        "{\"items\": [{\"spec\": {\"voters\": 1, \"quotaBytes\": 8000000000, \"paused\": true}}]}");
    cluster.restore(TEAM_A, backups.get(0), "team-a-restored");
    JsonNode created = new ObjectMapper().readTree(directory.resolve("created.json").toFile());
    assertThat(created.at("/metadata/name").asText()).isEqualTo("team-a-restored");
    assertThat(created.at("/spec"))
        .isEqualTo(
            new ObjectMapper()
                .readTree(
                    """
                    {"clusterRef": {"name": "demo", "namespace": "default"},
                     "voters": 1, "quotaBytes": 8000000000,
                     "restoreFrom": {"name": "r4.backup", "backupRef": {"name": "nightly"}}}
                    """));
  }

  @Test
  void readsEventsNewestFirst() throws Exception {
    write(
        "events",
        """
        {"items": [
         {"lastTimestamp": "2026-12-17T03:00:00Z", "type": "Normal", "reason": "Ready", "message": "a", "count": 2},
         {"lastTimestamp": null, "eventTime": "2026-12-17T04:00:00.000001Z", "type": "Warning", "reason": "NoSpace", "message": "b"}]}
        """);
    assertThat(cluster.events(TEAM_A))
        .containsExactly(
            new GroupEvent("2026-12-17T04:00:00.000001Z", true, "NoSpace", "b", 1),
            new GroupEvent("2026-12-17T03:00:00Z", false, "Ready", "a", 2));
  }
}
