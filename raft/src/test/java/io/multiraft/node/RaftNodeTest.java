package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.RaftGroup;
import io.multiraft.node.client.ClientConfig;
import io.multiraft.node.client.RaftClient;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link RaftNode} with real sockets and disks. */
class RaftNodeTest {
  private static final Command<Long, Long> ADD = Command.of(1, Codec.LONG, Codec.LONG);
  private static final StateMachineFactory SUMS =
      StateMachineBuilder.of(AtomicLong::new)
          .on(ADD, AtomicLong::addAndGet)
          .snapshot(Codec.LONG, AtomicLong::get, AtomicLong::set)
          .build();

  @TempDir Path directory;
  private final List<RaftNode> nodes = new ArrayList<>();
  private final List<RaftMember> members = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(RaftNode::close);
  }

  private RaftNode.Builder node(int id) {
    return RaftNode.builder(id, directory.resolve("node-" + id), members.get(id - 1).endpoint())
        .plaintextPeers()
        .threads(2, 2);
  }

  private void start(int size) throws Exception {
    start(size, builder -> builder);
  }

  private void start(int size, UnaryOperator<RaftNode.Builder> options) throws Exception {
    for (int port : FreePorts.next(size)) {
      members.add(RaftMember.of(members.size() + 1, "127.0.0.1:" + port));
    }
    for (int id = 1; id <= size; id++) {
      RaftNode.Builder node =
          node(id).electionTimeout(Duration.ofMillis(500), Duration.ofMillis(50));
      nodes.add(options.apply(node).start());
    }
  }

  private List<GroupMember> addGroup(int groupId) throws Exception {
    List<CompletableFuture<GroupMember>> added = new ArrayList<>();
    for (RaftNode node : nodes) {
      added.add(node.addGroup(groupId, id -> new CounterMachine(), members));
    }
    List<GroupMember> group = new ArrayList<>();
    for (CompletableFuture<GroupMember> member : added) {
      group.add(get(member));
    }
    return group;
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }

  @Test
  void membersServeWritesAndReads() throws Exception {
    start(3);
    List<GroupMember> group = addGroup(7);
    get(group.get(0).server().append("a".getBytes(UTF_8)));
    get(group.get(1).server().append("b".getBytes(UTF_8)));
    List<String> commands =
        get(group.get(2).server().read(machine -> ((CounterMachine) machine).commands()));
    assertThat(commands).containsExactly("a", "b");
    assertThat(nodes.get(0).groups()).containsExactly(group.get(0));
    assertThat(nodes.get(0).group(7)).containsSame(group.get(0));
  }

  @Test
  void logThatReachesTheGivenBoundAsksForSnapshot() throws Exception {
    SnapshotConfig never = SnapshotConfig.DEFAULT.withDistance(Integer.MAX_VALUE, Long.MAX_VALUE);
    start(1, node -> node.snapshots(never).maxLogBytes(64 << 20));
    RaftServer server = get(nodes.get(0).addGroup(7, id -> new Forgetful(), members)).server();

    for (int mebibytes = 0; mebibytes < 140; mebibytes++) { // two segments are full
      get(server.append(new byte[1 << 20]));
    }

    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> server.status().snapshotIndex() > 0);
  }

  private static final class Forgetful implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      return batch.stream().map(entry -> new byte[0]).toList();
    }

    @Override
    public Snapshot snapshot() {
      return new CounterMachine().snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.readAllBytes();
    }

    @Override
    public void close() {}
  }

  @Test
  void closingEndsTheSearchForOtherMembers() throws Exception {
    start(1);
    members.add(RaftMember.of(2, "127.0.0.1:" + FreePorts.next()));
    CompletableFuture<GroupMember> added =
        nodes.get(0).addGroup(1, id -> new CounterMachine(), members);
    nodes.get(0).close();
    assertThatThrownBy(() -> get(added)).cause().isInstanceOf(RaftException.class);
  }

  @Test
  void callsAfterCloseFail() throws Exception {
    start(1);
    RaftServer server = addGroup(1).get(0).server();
    nodes.get(0).close();
    List<CompletableFuture<?>> calls =
        List.of(
            server.append("a".getBytes(UTF_8)),
            server.read(machine -> machine),
            server.snapshot(),
            nodes.get(0).removeGroup(1));
    calls.forEach(RaftNodeTest::assertStopped);
  }

  @Test
  void exactlyOnceGivesUpWhenItsNodeOrClientIsClosed() throws Exception {
    start(1);
    RaftClient client = RaftClient.connect(ClientConfig.of(List.of(members.get(0).endpoint())));
    List<RaftGroup> groups = List.of(get(nodes.get(0).addGroup(1, SUMS, members)), client.group(1));
    client.close();
    nodes.get(0).close();
    for (RaftGroup group : groups) {
      assertThatThrownBy(() -> get(group.exactlyOnce(Duration.ofDays(1)).write(ADD, 1L)))
          .cause()
          .isInstanceOfSatisfying(
              RaftClientException.class,
              failure -> assertThat(failure.kind()).isEqualTo(RaftClientException.Kind.PASSING));
    }
  }

  private static void assertStopped(CompletableFuture<?> call) {
    assertThatThrownBy(() -> get(call))
        .cause()
        .isInstanceOfSatisfying(
            RaftException.class,
            failure -> assertThat(failure.reason()).isEqualTo(RaftException.Reason.STOPPED));
  }

  @Test
  void addGroupAfterCloseFailsEvenIfTheGroupExists() throws Exception {
    start(1);
    addGroup(1);
    nodes.get(0).close();
    assertStopped(nodes.get(0).addGroup(1, SUMS, members));
    assertStopped(nodes.get(0).addGroup(2, SUMS, members));
  }

  @Test
  void setMembersAfterCloseFails() throws Exception {
    start(1);
    GroupMember leader = leader(addGroup(1));
    nodes.get(0).close();
    members.add(RaftMember.of(2, "127.0.0.1:" + FreePorts.next()));
    assertStopped(leader.setMembers(members));
  }

  @Test
  void setMembersRefusesAnotherServerIdThanTheNodeHas() throws Exception {
    start(2);
    List<RaftMember> first = members.subList(0, 1);
    GroupMember leader = get(nodes.get(0).addGroup(1, id -> new CounterMachine(), first));
    get(leader.server().readBarrier());
    get(nodes.get(1).addGroup(1, id -> new CounterMachine(), first, o -> o.joiningAs(3)));
    assertThatThrownBy(() -> get(leader.setMembers(members)))
        .cause()
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(members.get(1).endpoint() + " has server id 3, not 2");
  }

  /** The learner's node is down, so it never catches up. */
  @Test
  void setMembersStopsWaitingForLearnerWhenLeaderStops() throws Exception {
    start(2);
    List<RaftMember> first = members.subList(0, 1);
    GroupMember leader = get(nodes.get(0).addGroup(1, id -> new CounterMachine(), first));
    int moreThanLearnersMayLag = 2_000;
    get(leader.server().appendBatch(Collections.nCopies(moreThanLearnersMayLag, new byte[] {'a'})));
    ServerConfig learner = members.get(1).on(nodes.get(1).self()).toServerConfig().asLearner();
    nodes.get(1).close();
    long index = leader.status().configurationIndex();
    get(leader.server().changeMembership(index, new MembershipChange.AddLearner(learner)));
    CompletableFuture<Void> grown = leader.setMembers(members);
    nodes.get(0).close();
    assertStopped(grown);
  }

  @Test
  void needsToKnowWhetherToUseTls() {
    assertThatThrownBy(() -> RaftNode.builder(1, directory, "127.0.0.1:1").start())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("tls(...)");
  }

  @Test
  void futuresOfMembersCompleteOnTheProgramsExecutor() throws Exception {
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    start(1, node -> node.executor(tasks::add));
    GroupMember member =
        runUntilDone(tasks, nodes.get(0).addGroup(1, id -> new CounterMachine(), members));
    assertCompletesOn(tasks, member.server().append("a".getBytes(UTF_8)));
  }

  @Test
  void futuresOfClientsCompleteOnTheProgramsExecutor() throws Exception {
    start(1);
    get(get(nodes.get(0).addGroup(1, SUMS, members)).write(ADD, 1L));
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    try (RaftClient client =
        RaftClient.connect(ClientConfig.of(List.of(members.get(0).endpoint())))) {
      assertCompletesOn(tasks, client.group(1, tasks::add).write(ADD, 2L));
    }
  }

  /** The test's own thread is the executor. */
  private static void assertCompletesOn(BlockingQueue<Runnable> tasks, CompletableFuture<?> call)
      throws Exception {
    Runnable first = tasks.poll(60, TimeUnit.SECONDS);
    assertThat(call).as("before the executor has run").isNotDone();
    first.run();
    runUntilDone(tasks, call);
  }

  private static <T> T runUntilDone(BlockingQueue<Runnable> tasks, CompletableFuture<T> call)
      throws Exception {
    while (!call.isDone()) {
      Runnable task = tasks.poll(60, TimeUnit.SECONDS);
      assertThat(task).as("a task for the executor").isNotNull();
      task.run();
    }
    return call.get();
  }

  /** More of them than the node has threads, each waiting for another write. */
  @Test
  void continuationsMayBlock() throws Exception {
    start(1);
    RaftServer server = addGroup(1).get(0).server();
    List<CompletableFuture<byte[]>> written = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      written.add(
          server
              .append("first".getBytes(UTF_8))
              .thenApply(result -> server.append("second".getBytes(UTF_8)).join()));
    }
    for (CompletableFuture<byte[]> both : written) {
      get(both);
    }
  }

  @Test
  void continuationsThatBlockAllThreadsDoNotHoldUpOthers() throws Exception {
    start(1);
    RaftServer server = addGroup(1).get(0).server();
    Thread test = Thread.currentThread();
    CountDownLatch release = new CountDownLatch(1);
    Semaphore blocked = new Semaphore(0);
    try {
      for (int count = 0; count <= Math.max(4, Runtime.getRuntime().availableProcessors()); ) {
        CompletableFuture<Void> continued =
            server
                .append("a".getBytes(UTF_8))
                .thenRun(
                    () -> {
                      if (!Thread.currentThread().equals(test)) { // else it was complete already
                        blocked.release();
                        awaitUninterruptibly(release);
                      }
                    });
        if (!continued.isDone()) {
          assertThat(blocked.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
          count++;
        }
      }
    } finally {
      release.countDown();
    }
  }

  @Test
  void closeOnAnInterruptedThreadWaitsForListeners() throws Exception {
    CompletableFuture<Void> elected = new CompletableFuture<>();
    CompletableFuture<Void> lost = new CompletableFuture<>();
    GroupListener slow =
        new GroupListener() {
          @Override
          public void leaderElected(GroupMember here, long term) {
            elected.complete(null);
          }

          @Override
          public void leadershipLost(GroupMember here, long term) {
            lost.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS).join();
          }
        };
    start(1, node -> node.listener(slow));
    addGroup(1);
    get(elected);
    Thread.currentThread().interrupt();
    nodes.get(0).close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(lost).isDone();
  }

  /** While a listener of one group blocks, those of others are called. */
  @Test
  void listenersHearOfLeadershipUntilTheNodeIsClosed() throws Exception {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    CountDownLatch release = new CountDownLatch(1);
    GroupListener listener =
        new GroupListener() {
          @Override
          public void leaderElected(GroupMember here, long term) {
            if (here.groupId() == 1) {
              awaitUninterruptibly(release);
            }
            events.add("elected " + here.groupId());
          }

          @Override
          public void leadershipLost(GroupMember here, long term) {
            events.add("lost " + here.groupId());
          }
        };
    start(1, node -> node.listener(listener));
    addGroup(1);
    GroupMember other = addGroup(2).get(0);
    assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo("elected 2");
    get(other.server().append("a".getBytes(UTF_8)));
    release.countDown();
    assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo("elected 1");
    get(nodes.get(0).removeGroup(2));
    assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo("lost 2");
    nodes.get(0).close();
    assertThat(events).containsExactly("lost 1");
  }

  /** As when all members fail with their node. */
  @Test
  void listenersOfTwoGroupsCanBothCloseTheNode() throws Exception {
    CountDownLatch added = new CountDownLatch(1);
    CountDownLatch elected = new CountDownLatch(2);
    CountDownLatch closed = new CountDownLatch(2);
    GroupListener closing =
        new GroupListener() {
          @Override
          public void leaderElected(GroupMember here, long term) {
            elected.countDown();
            awaitUninterruptibly(elected);
            awaitUninterruptibly(added);
            nodes.get(0).close();
            closed.countDown();
          }
        };
    start(1, node -> node.listener(closing).shutdownTimeout(Duration.ofMinutes(2)));
    addGroup(1);
    addGroup(2);
    added.countDown();
    assertThat(closed.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void programsRegistryHasTheNodesMetersUntilItIsClosed() throws Exception {
    MeterRegistry registry = new SimpleMeterRegistry();
    Counter own = registry.counter("own");
    start(1, node -> node.meters(registry));
    addGroup(1);
    System.gc(); // gauges refer weakly to what they measure
    assertThat(registry.get("multiraft.groups").gauge().value()).isEqualTo(1);
    assertThat(registry.get("multiraft.disk.free").gauge().value()).isFinite().isPositive();
    assertThat(registry.find("jvm.memory.used").gauges()).isEmpty();
    nodes.get(0).close();
    assertThat(registry.getMeters()).containsExactly(own);
  }

  @Test
  void programsFactoryCreatesTheThreads() throws Exception {
    Set<Thread> created = ConcurrentHashMap.newKeySet();
    start(
        1,
        node ->
            node.threadFactory(
                task -> {
                  Thread thread = new Thread(task, "program");
                  created.add(thread);
                  return thread;
                }));
    RaftServer server = addGroup(1).get(0).server();
    get(server.append("a".getBytes(UTF_8)));
    Thread reader = get(server.read(machine -> Thread.currentThread()));
    assertThat(created).contains(reader);
    nodes.get(0).close();
    for (Thread thread : created) {
      thread.join(60_000);
      assertThat(thread.isAlive()).isFalse();
    }
  }

  private GroupMember leader(List<GroupMember> group) {
    return Awaitility.await()
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () ->
                group.stream().filter(member -> member.status().role() == Role.LEADER).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** All three members, the leader among them, move to other nodes. */
  @Test
  void setMembersReplacesAllOfThem() throws Exception {
    start(6);
    List<RaftMember> before = members.subList(0, 3);
    List<RaftMember> after = members.subList(3, 6);
    List<CompletableFuture<GroupMember>> added = new ArrayList<>();
    for (RaftNode node : nodes.subList(0, 3)) {
      added.add(node.addGroup(1, id -> new CounterMachine(), before));
    }
    List<GroupMember> old = new ArrayList<>();
    for (CompletableFuture<GroupMember> member : added) {
      old.add(get(member));
    }
    get(old.get(0).server().append("a".getBytes(UTF_8)));
    GroupMember leader = leader(old);
    assertThatThrownBy(() -> get(leader.setMembers(after)))
        .cause()
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("first call addGroup there with joiningAs");
    List<GroupMember> joined = new ArrayList<>();
    for (int serverId = 4; serverId <= 6; serverId++) {
      int id = serverId;
      joined.add(
          get(
              nodes
                  .get(id - 1)
                  .addGroup(
                      1,
                      groupId -> new CounterMachine(),
                      before,
                      options -> options.joiningAs(id))));
    }
    CompletableFuture<Void> moved = leader.setMembers(after);
    CompletableFuture<Void> again = leader.setMembers(after);
    get(moved);
    get(again);
    for (RaftNode node : nodes.subList(0, 3)) {
      get(node.removeGroup(1));
    }
    GroupMember next = leader(joined);
    assertThat(next.status().members()).extracting(ServerConfig::serverId).containsExactly(4, 5, 6);
    get(next.setMembers(after));
    assertThatThrownBy(
            () -> get(next.setMembers(List.of(RaftMember.of(7, before.get(0).endpoint())))))
        .hasMessageContaining("group 1 was permanently removed from the node at");
    List<String> commands =
        get(next.server().read(machine -> ((CounterMachine) machine).commands()));
    assertThat(commands).containsExactly("a");
    GroupMember follower = joined.get(joined.indexOf(next) == 0 ? 1 : 0);
    assertThatThrownBy(() -> get(follower.setMembers(before)))
        .cause()
        .isInstanceOf(MembershipException.class);
  }

  @Test
  void groupReturnsToNodeWhoseMemberWasDeleted() throws Exception {
    start(2);
    List<RaftMember> first = members.subList(0, 1);
    GroupMember leader = leader(List.of(get(nodes.get(0).addGroup(1, SUMS, first))));
    get(leader.exactlyOnce(Duration.ofMinutes(1)).write(ADD, 5L));
    get(nodes.get(1).addGroup(1, SUMS, first, options -> options.joiningAs(2)));
    nodes.get(1).close();
    nodes.set(1, node(2).start());
    assertThatThrownBy(() -> get(nodes.get(1).deleteMember(1, first)))
        .hasMessageContaining("if it was never added, start it with addGroup first");
    get(nodes.get(1).addGroup(1, SUMS, first, options -> options.joiningAs(2)));
    get(nodes.get(1).deleteMember(1, first));

    for (int serverId : List.of(3, 4, 5)) {
      RaftNode second = nodes.get(1);
      GroupMember joined = get(second.addGroup(1, SUMS, first, it -> it.joiningAs(serverId)));
      RaftMember member = RaftMember.of(serverId, members.get(1).endpoint()).withPriority(0);
      get(leader(List.of(leader)).setMembers(List.of(first.get(0), member)));
      assertThat(get(joined.exactlyOnce(Duration.ofMinutes(1)).write(ADD, 0L))).isEqualTo(5);
      assertThatThrownBy(() -> get(second.deleteMember(1, first)))
          .hasMessageContaining("confirms that server " + serverId + " has left group 1");

      get(leader(List.of(leader)).setMembers(first));
      if (serverId == 4) { // this one waits for its state machine
        second.close();
        nodes.set(1, node(2).start());
      }
      get(nodes.get(1).deleteMember(1, first));
      get(nodes.get(1).deleteMember(1, first));
      assertThat(nodes.get(1).groups()).isEmpty();
    }
    assertThatThrownBy(() -> get(nodes.get(1).addGroup(1, SUMS, first, it -> it.joiningAs(5))))
        .hasMessageContaining("use one above 5");
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
