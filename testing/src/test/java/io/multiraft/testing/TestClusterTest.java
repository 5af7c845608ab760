package io.multiraft.testing;

import static io.multiraft.Codec.LONG;
import static io.multiraft.Codec.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.RaftGroup;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.UrgentCommands;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.raft.Role;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TestClusterTest {
  private static final Command<String, Long> ADD = Command.of(1, STRING, LONG);
  private static final Query<String, Long> COUNT = Query.of(1, STRING, LONG);
  private static final StateMachineFactory COUNTERS =
      StateMachineBuilder.of(TreeMap<String, Long>::new)
          .on(ADD, (counts, name) -> counts.merge(name, 1L, Long::sum))
          .on(ADD.since(2), (counts, name) -> counts.merge(name, 10L, Long::sum))
          .on(COUNT, (counts, name) -> counts.getOrDefault(name, 0L))
          .snapshot(Codec.map(STRING, LONG), TreeMap::new, TreeMap::putAll)
          .build();

  private static RaftGroup counters(TestCluster cluster) {
    return cluster.addGroup(1, COUNTERS).exactlyOnce(Duration.ofMinutes(1));
  }

  @Test
  void countsEachWriteOnceThoughLeadersDie() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = counters(cluster);
      List<CompletableFuture<Long>> writes = new ArrayList<>();
      for (int round = 0; round < 3; round++) {
        for (int i = 0; i < 100; i++) {
          writes.add(counters.write(ADD, "apples"));
        }
        int leader = cluster.leader(1);
        cluster.kill(leader);
        writes.forEach(cluster::get);
        cluster.restart(leader);
      }
      assertThat(cluster.get(counters.read(COUNT, "apples"))).isEqualTo(300);
    }
  }

  @Test
  void keepsAcknowledgedWritesThoughAllLoseTheirPower() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = counters(cluster);
      cluster.get(counters.write(ADD, "apples"));
      for (int node = 1; node <= 3; node++) {
        cluster.kill(node);
      }
      for (int node = 1; node <= 3; node++) {
        cluster.restart(node);
      }
      assertThat(cluster.get(counters.read(COUNT, "apples"))).isEqualTo(1);
    }
  }

  @Test
  void electsAnotherLeaderWhileOneIsIsolated() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = counters(cluster);
      int isolated = cluster.leader(1);
      cluster.isolate(isolated);
      assertThat(cluster.leader(1)).isNotEqualTo(isolated);
      cluster.get(counters.write(ADD, "apples"));
      cluster.heal();
      cluster.get(cluster.server(isolated, 1).readBarrier());
      assertThat(cluster.server(isolated, 1).status().role()).isEqualTo(Role.FOLLOWER);
    }
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void healKillAndCloseEndASlowSync() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = counters(cluster);
      int follower = stallAFollower(cluster, counters);
      cluster.heal();
      cluster.kill(follower % 3 + 1); // writes need the follower now
      cluster.get(counters.write(ADD, "apples"));
      cluster.restart(follower % 3 + 1);

      follower = stallAFollower(cluster, counters);
      cluster.kill(follower);
      cluster.heal();
      cluster.restart(follower);

      stallAFollower(cluster, counters);
    }
  }

  /** Returns a node whose disk takes a day for the last write. */
  private static int stallAFollower(TestCluster cluster, RaftGroup counters) {
    int follower = cluster.leader(1) == 3 ? 2 : 3; // requests go through node 1
    cluster.slowDisk(follower, Duration.ofDays(1));
    cluster.get(counters.write(ADD, "apples"));
    return follower;
  }

  @Test
  void refusesWritesWhileDisksAreFull() {
    try (TestCluster cluster = TestCluster.start(1)) {
      RaftGroup counters = cluster.addGroup(1, COUNTERS);
      cluster.leader(1);
      cluster.fillDisk(1);
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 1_000_000; i++) { // the space is checked every second
                  cluster.get(counters.write(ADD, "apples"));
                }
              })
          .isInstanceOfSatisfying(
              RaftClientException.class,
              why -> assertThat(why.kind()).isEqualTo(RaftClientException.Kind.PASSING));
      cluster.heal();
      cluster.get(counters.exactlyOnce(Duration.ofMinutes(1)).write(ADD, "apples"));
    }
  }

  @Test
  void writesGoOnThoughTheDiskOfAFollowerIsFull() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = counters(cluster);
      cluster.isolate(1);
      cluster.get(counters.write(ADD, "apples"));
      cluster.heal();
      fillDisk(cluster, 1);

      assertThat(cluster.get(counters.write(ADD, "apples"))).isEqualTo(2);
    }
  }

  @Test
  void onlyALeaderWithAFullDiskRefusesUrgentCommands() {
    // the leader must stay the same
    try (TestCluster cluster = TestCluster.start(3, o -> o.electionTimeoutMillis(10_000, 100))) {
      cluster.addGroup(1, id -> new Renewals());
      int leader = cluster.leader(1);
      cluster.get(cluster.server(leader % 3 + 1, 1).readBarrier());
      RaftServer follower = fillDisk(cluster, leader % 3 + 1);
      assertThat(cluster.get(follower.append(Renewals.URGENT))).isEqualTo(Renewals.URGENT);
      fillDisk(cluster, leader);
      assertThatThrownBy(() -> cluster.get(follower.append(Renewals.URGENT)))
          .hasMessageContaining("nearly full");
    }
  }

  /** Returns the member of group 1 on this node, once it refuses ordinary commands. */
  private static RaftServer fillDisk(TestCluster cluster, int node) {
    cluster.fillDisk(node);
    RaftServer full = cluster.server(node, 1);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 1_000_000; i++) { // the space is checked every second
                cluster.get(full.append(new byte[1]));
              }
            })
        .hasMessageContaining("nearly full");
    return full;
  }

  /** Has no state, and answers each command with itself. */
  private static final class Renewals implements StateMachine, UrgentCommands {
    static final byte[] URGENT = {1};

    @Override
    public boolean isUrgent(byte[] command) {
      return Arrays.equals(command, URGENT);
    }

    @Override
    public List<byte[]> apply(List<CommittedEntry> commands) {
      return commands.stream().map(CommittedEntry::payload).toList();
    }

    @Override
    public Snapshot snapshot() {
      throw new UnsupportedOperationException("the test is too short for one");
    }

    @Override
    public void close() {}

    @Override
    public void restore(InputStream in) {}
  }

  @Test
  void raisesTheLevelOfAGroup() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = counters(cluster);
      assertThat(cluster.get(counters.write(ADD, "apples"))).isEqualTo(1);
      cluster.raiseLevel(1, 2);
      assertThat(cluster.get(counters.write(ADD, "apples"))).isEqualTo(11);
    }
  }

  @Test
  void exactlyOnceGivesUpWhenTheClusterIsClosed() {
    TestCluster cluster = TestCluster.start(1);
    RaftGroup counters = cluster.addGroup(1, COUNTERS).exactlyOnce(Duration.ofDays(1));
    cluster.close();
    assertThatThrownBy(() -> cluster.get(counters.write(ADD, "apples")))
        .isInstanceOf(RaftClientException.class);
  }

  @Test
  void saysWhatTheClusterDidWhenItGivesUp() {
    try (TestCluster cluster = TestCluster.start(3)) {
      RaftGroup counters = cluster.addGroup(1, COUNTERS);
      int leader = cluster.leader(1);
      cluster.slowDisk(leader, Duration.ofMillis(1));
      cluster.kill(leader % 3 + 1);
      assertThatThrownBy(() -> cluster.get(new CompletableFuture<>(), Duration.ofMillis(1)))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("node " + (leader % 3 + 1) + " is down")
          .hasMessageContaining("group 1: LEADER in term")
          .hasMessageContaining("the disk of node " + leader + " needs 1 ms for each sync")
          .hasMessageContaining("node " + (leader % 3 + 1) + " loses its power");
      assertThat(counters.groupId()).isEqualTo(1);
    }
  }

  @Test
  void addsGroupToNodeThatWasDown() {
    try (TestCluster cluster = TestCluster.start(3)) {
      cluster.kill(3);
      RaftGroup counters = counters(cluster);
      cluster.get(counters.write(ADD, "apples"));
      cluster.restart(3);
      cluster.kill(1);
      assertThat(cluster.get(counters.write(ADD, "apples"))).isEqualTo(2);
    }
  }

  /** As when the first write of a session is sent. */
  @Test
  void eventLoopCanWriteWhileAGroupIsAdded() {
    try (TestCluster cluster = TestCluster.start(1)) {
      RaftGroup first = cluster.addGroup(1, COUNTERS);
      CompletableFuture<Void> creating = new CompletableFuture<>();
      CompletableFuture<Long> write = creating.thenCompose(onLoop -> first.write(ADD, "apples"));

      cluster.addGroup(
          2,
          id -> {
            creating.complete(null);
            return COUNTERS.create(id);
          });

      assertThat(cluster.get(write)).isOne();
    }
  }
}
