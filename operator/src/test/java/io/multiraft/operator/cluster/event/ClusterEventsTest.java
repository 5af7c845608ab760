package io.multiraft.operator.cluster.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.EventRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What people are told of a cluster, status by status. */
class ClusterEventsTest {
  private static final String READY = "Ready, 'True', AllNodesReady, 'All nodes are ready.'";
  private static final String AWAY = "Ready, 'False', NodesNotReady, 'Waiting for demo-1.'";
  private static final String CURRENT = "UpToDate, 'True', Current, 'All is as the spec says.'";
  private static final String WELL = "Healthy, 'True', NoProblems, 'No problem is known.'";

  private final List<String> told = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final ClusterEvents events =
      new ClusterEvents(
          new EventRecorder(null) {
            @Override
            public void normal(HasMetadata about, String reason, String message) {
              told.add(reason + ": " + message);
            }

            @Override
            public void warning(HasMetadata about, String reason, String message) {
              told.add("! " + reason + ": " + message);
            }
          },
          nanos::get);

  private RaftCluster now = cluster("{}");

  private static RaftCluster cluster(String status) {
    return Serialization.unmarshal(
        """
        apiVersion: multiraft.io/v1alpha1
        kind: RaftCluster
        metadata: {namespace: default, name: demo, uid: u}
        spec: {replaceAfterSeconds: 60}
        status: %s
        """
            .formatted(status),
        RaftCluster.class);
  }

  /** Writes another status and returns what was told of it. */
  private List<String> status(String fields, String... conditions) {
    List<String> all = new ArrayList<>();
    for (String condition : conditions) {
      String[] one = condition.split(", ", 4);
      all.add(
          "{type: %s, status: %s, reason: %s, message: %s}"
              .formatted(one[0], one[1], one[2], one[3]));
    }
    RaftCluster next = cluster("{%s, conditions: [%s]}".formatted(fields, String.join(", ", all)));
    told.clear();
    events.statusWritten(next, now.getStatus(), next.getStatus());
    now = next;
    return List.copyOf(told);
  }

  @Test
  void aClusterIsMadeAndGrows() {
    String pending =
        "UpToDate, 'False', ObjectsPending, 'The StatefulSet is being created or updated.'";
    assertThat(status("ready: 0/3", AWAY, pending, WELL))
        .containsExactly("AddingNodes: Adding nodes: demo-0, demo-1, demo-2.");
    assertThat(status("ready: 3/3", READY, CURRENT, WELL))
        .containsExactly("Ready: All nodes are ready.");
    assertThat(status("ready: 3/5", AWAY, CURRENT, WELL))
        .containsExactly("AddingNodes: Adding nodes: demo-3, demo-4.");
    assertThat(status("ready: 5/5", READY, CURRENT, WELL))
        .containsExactly("Ready: All nodes are ready.");
    assertThat(status("ready: 5/5, groups: 7", READY, CURRENT, WELL)).isEmpty();
  }

  @Test
  void newNodesThatOutnumberTheOthersAreNoWarning() {
    String most = "Available, 'True', MajorityReady, 'Most are ready.'";
    String few = "Available, 'False', MajorityNotReady, 'Few are ready.'";
    status("ready: 1/1", READY, most);
    assertThat(status("ready: 1/3", AWAY, few))
        .containsExactly("AddingNodes: Adding nodes: demo-1, demo-2.");
    status("ready: 2/3", AWAY, most);
    assertThat(status("ready: 1/3", AWAY, few))
        .containsExactly("! MajorityNotReady: Few are ready.");
  }

  @Test
  void aNodeThatGoesByItselfIsAWarningAndOneThatIsReplacedIsNot() {
    status("ready: 3/3", READY, CURRENT, WELL);
    assertThat(status("ready: 2/3", AWAY, CURRENT, WELL))
        .containsExactly("! NodesNotReady: Waiting for demo-1.");
    assertThat(status("ready: 3/3", READY, CURRENT, WELL))
        .containsExactly("Ready: All nodes are ready.");
    String replaced = "disruption: {pod: demo-1, podUid: x, reason: RollingOut, since: now}";
    String rolling = "UpToDate, 'False', RollingOut, 'demo-1 is being replaced.'";
    assertThat(status("ready: 3/3, " + replaced, READY, rolling, WELL)).isEmpty();
    assertThat(status("ready: 2/3, " + replaced, AWAY, rolling, WELL)).isEmpty();
    assertThat(status("ready: 3/3, " + replaced, READY, rolling, WELL)).isEmpty();
    assertThat(status("ready: 3/3", READY, CURRENT, WELL))
        .containsExactly("UpToDate: All is as the spec says.");
  }

  @Test
  void recordsOneEventForAProblemShownInSeveralConditions() {
    status("ready: 3/3", READY, CURRENT, WELL);
    String why = "RolloutBlocked, 'demo-1 stays for now.'";
    assertThat(status("ready: 3/3", READY, "UpToDate, 'False', " + why, WELL))
        .containsExactly("! RolloutBlocked: demo-1 stays for now.");
    String refused = "ObjectRefused, 'The API server refused Service demo.'";
    assertThat(
            status(
                "ready: 3/3",
                READY,
                "UpToDate, 'False', " + refused,
                "Healthy, 'False', " + refused,
                "Stalled, 'True', " + refused))
        .containsExactly("! ObjectRefused: The API server refused Service demo.");
    assertThat(status("ready: 3/3", READY, CURRENT, WELL))
        .containsExactly("UpToDate: All is as the spec says.", "Healthy: No problem is known.");
  }

  @Test
  void nodesThatStayAfterAllAreNamed() {
    status("ready: 5/5, leavingNodes: [demo-3, demo-4]", READY, CURRENT, WELL);
    assertThat(status("ready: 5/5, leavingNodes: [demo-4]", READY, CURRENT, WELL))
        .containsExactly("KeepingNodes: Keeping nodes that were being removed: demo-3.");
    assertThat(status("ready: 4/4", READY, CURRENT, WELL)).as("gone as asked for").isEmpty();
  }

  @Test
  void recordsOneEventForALostNode() {
    ClusterKey key = new ClusterKey("default", "demo");
    for (int seconds : new int[] {0, 59, 60, 61, 600}) {
      nanos.set(Duration.ofSeconds(seconds).toNanos());
      events.nodesObserved(key, now, List.of("demo-0"), List.of());
      assertThat(told).hasSize(seconds < 60 ? 0 : 1);
    }
    assertThat(told.get(0)).startsWith("! NodeLost: demo-0 has been unreachable for 60 s;");
  }
}
