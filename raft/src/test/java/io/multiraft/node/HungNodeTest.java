package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A node whose disk or event loop hangs may still respond to peers. It must lose its leaderships
 * nevertheless, since its groups cannot commit.
 */
@Execution(ExecutionMode.CONCURRENT)
class HungNodeTest {
  private static final int GROUPS = 8;

  @TempDir Path directory;
  private final CountDownLatch unblocked = new CountDownLatch(1);
  private TestCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster(directory, 3);
    cluster.addGroups(IntStream.rangeClosed(1, GROUPS).mapToObj(cluster::spec).toList());
    IntStream.rangeClosed(1, GROUPS).forEach(cluster::awaitLeader);
  }

  @AfterEach
  void stop() {
    unblocked.countDown();
    IntStream.rangeClosed(1, 3).forEach(id -> cluster.files(id).thaw());
    cluster.close();
  }

  private void awaitRest() {
    Awaitility.await("all groups at rest")
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () ->
                IntStream.rangeClosed(1, 3)
                    .allMatch(id -> cluster.node(id).groups().countQuiescent() == GROUPS));
  }

  /** Waits until the other nodes have elected a leader for each group. */
  private void awaitLedWithout(int hung) {
    awaitLedWithout(hung, IntStream.rangeClosed(1, GROUPS).toArray());
  }

  private void awaitLedWithout(int hung, int... groups) {
    int[] others = IntStream.rangeClosed(1, 3).filter(id -> id != hung).toArray();
    Awaitility.await("every group is led by another node than " + hung)
        .atMost(60, TimeUnit.SECONDS)
        .untilAsserted(
            () -> {
              for (int group : groups) {
                for (int other : others) {
                  assertThat(leaderKnownTo(other, group))
                      .as("leader of group %d known to node %d", group, other)
                      .isNotZero()
                      .isNotEqualTo(hung);
                }
              }
            });
  }

  private int leaderKnownTo(int node, int group) {
    return cluster.member(node, group).status().leaderNodeId().orElse(0);
  }

  @Test
  void nodeWithHungDiskLosesQuiescentGroups() throws Exception {
    awaitRest();
    int hung = cluster.awaitLeader(1);
    cluster.files(hung).freeze();
    // A hanging disk is noticed only if a write is pending.
    cluster.member(hung, 1).append("on its way".getBytes(UTF_8));
    awaitLedWithout(hung);
    cluster.files(hung).thaw();
    cluster.awaitLeader(1);
    awaitRest();
  }

  @Test
  void nodeWithHungDiskLosesActiveGroups() throws Exception {
    int hung = cluster.awaitLeader(2);
    cluster.files(hung).freeze();
    for (int group = 1; group <= GROUPS; group++) {
      cluster.member(hung, group).append("on its way".getBytes(UTF_8));
    }
    awaitLedWithout(hung);
  }

  /** Its leader repeats them for as long as the disk hangs. */
  @Test
  void followerWithHungDiskKeepsOnlySoManyRequests() throws Exception {
    awaitRest();
    int leader = cluster.awaitLeader(1);
    int hung = leader % 3 + 1;
    RaftServer follower = cluster.member(hung, 1);
    long durableIndex = follower.status().lastIndex();
    cluster.files(hung).freeze();
    cluster.member(leader, 1).append("on its way".getBytes(UTF_8)).get(60, TimeUnit.SECONDS);
    Awaitility.await("the follower has the entry")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> follower.status().lastIndex() > durableIndex);

    GroupStatus now = follower.status();
    ResultCode code = null;
    for (int turn = 0; turn < 1_000 && code == null; turn++) {
      appendAfter(follower, now.lastIndex(), now.lastTerm()); // waits for the disk
      code = appendAfter(follower, 0, 0).get(60, TimeUnit.SECONDS).resultCode();
    }
    assertThat(code).isEqualTo(ResultCode.BUSY);

    cluster.files(hung).thaw();
    cluster.member(hung, 1).append("afterwards".getBytes(UTF_8)).get(60, TimeUnit.SECONDS);
    Awaitility.await("the follower has caught up")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.commands(hung, 1).contains("afterwards"));
  }

  /** The follower gets an append without entries, as if from its leader. */
  private CompletableFuture<ResponseFrame> appendAfter(RaftServer follower, long index, long term) {
    GroupStatus now = follower.status();
    int leader = now.leaderServerId().orElseThrow();
    RequestFrame append =
        RequestFrame.legacy(
            MessageType.APPEND_ENTRIES_REQUEST,
            leader,
            now.serverId(),
            now.term(),
            term,
            index,
            0,
            List.of());
    CompletableFuture<ResponseFrame> answer = new CompletableFuture<>();
    ReplicaInspector.request(
        follower,
        append.extended(1, 1),
        new RaftCaller(NodeRef.fromAux(cluster.members().get(leader - 1).aux()), "the leader"),
        new Responder() {
          @Override
          public void respond(ResponseFrame response) {
            answer.complete(response);
          }

          @Override
          public void drop() {
            answer.cancel(false);
          }
        });
    return answer;
  }

  @Test
  void nodeWithBlockedLoopLosesLeadership() throws Exception {
    awaitRest();
    int hung = cluster.awaitLeader(3);
    blockLoop(cluster.member(hung, 3));
    // Each node has two loops, and groups are assigned to them by id.
    awaitLedWithout(hung, 1, 3, 5, 7);
  }

  /**
   * If the response has already arrived, the callback runs on this thread, not on the loop; then
   * retry.
   */
  private void blockLoop(RaftServer member) throws Exception {
    Thread test = Thread.currentThread();
    CountDownLatch blocked = new CountDownLatch(1);
    CompletableFuture<Void> heard;
    do {
      heard =
          member
              .append("its answer blocks the loop".getBytes(UTF_8))
              .thenRun(
                  () -> {
                    if (Thread.currentThread() != test) {
                      blocked.countDown();
                      await(unblocked);
                    }
                  });
    } while (heard.isDone());
    assertThat(blocked.await(60, TimeUnit.SECONDS)).isTrue();
  }

  /** Otherwise clients could act on a change that is lost in a crash. */
  @Test
  void showsMembershipChangeOnlyWhenDurable() throws Exception {
    int follower = cluster.awaitLeader(1) % 3 + 1;
    cluster.files(follower).freeze();
    cluster.change(1, new MembershipChange.SetPriority(follower, 2));
    long changed =
        IntStream.rangeClosed(1, 3)
            .mapToLong(id -> cluster.member(id, 1).status().configurationIndex())
            .max()
            .getAsLong();
    Awaitility.await("the follower knows that it is committed")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.member(follower, 1).status().commitIndex() >= changed);
    assertThat(cluster.member(follower, 1).status().configurationIndex()).isLessThan(changed);
    cluster.files(follower).thaw();
    Awaitility.await("the follower shows it")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.member(follower, 1).status().configurationIndex() == changed);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
