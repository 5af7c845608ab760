package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.log.record.LifecycleRecord.GroupFailed;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.raft.ServerConfig;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link RaftLauncher} with real sockets and disks. */
@Execution(ExecutionMode.CONCURRENT)
class RaftLauncherTest {
  @TempDir Path directory;
  private Launchers nodes;

  @AfterEach
  void stop() {
    if (nodes != null) {
      nodes.close();
    }
  }

  private void start(UnaryOperator<LauncherConfig> options) throws Exception {
    nodes = new Launchers(directory, 3, options);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }

  private String append(int node, int groupId, String command) throws Exception {
    return nodes.append(node, groupId, command);
  }

  private List<String> read(int node, int groupId) throws Exception {
    return get(nodes.server(node, groupId).read(machine -> ((CounterMachine) machine).commands()));
  }

  private static void assertRefused(CompletableFuture<?> future, Refusal refusal) {
    assertThatThrownBy(() -> get(future))
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class, why -> assertThat(why.refusal()).isEqualTo(refusal));
  }

  @Test
  void allMembersServeWritesAndReads() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    nodes.addGroup(2, id -> new SumMachine());
    assertThat(append(1, 1, "a")).isEqualTo("1");
    assertThat(append(2, 1, "b")).isEqualTo("2");
    assertThat(read(3, 1)).containsExactly("a", "b");
    assertThat(append(3, 2, "40")).isEqualTo("40");
    assertThat(append(1, 2, "2")).isEqualTo("42");
  }

  @Test
  void newGroupWaitsForALateNodeUntilItsTimeout() throws Exception {
    start(config -> config);
    nodes.stop(3);
    RaftLauncher first = nodes.get(1);
    StateMachineFactory machines = id -> new CounterMachine();
    GroupOptions impatient = GroupOptions.of(2).withStartTimeoutMillis(300);

    CompletableFuture<RaftServer> waiting =
        first.addGroup(1, machines, nodes.members(), GroupOptions.of(1));
    assertThatThrownBy(() -> get(first.addGroup(2, machines, nodes.members(), impatient)))
        .hasMessageContaining(nodes.endpoint(3));
    assertThat(waiting).isNotDone();

    nodes.start(3);
    assertThat(get(waiting).status().members()).hasSize(3);
  }

  @Test
  void timeoutOfSingleGroupNamesTheMissingNode() {
    int port = FreePorts.next();
    String missing = "127.0.0.1:" + FreePorts.next();
    assertThatThrownBy(
            () ->
                RaftLauncher.init(
                    LauncherConfig.of(Launchers.node(directory, 1, port).build()),
                    id -> new CounterMachine(),
                    RaftMember.listOf("127.0.0.1:" + port, missing),
                    GroupOptions.of(RaftLauncher.SINGLE_GROUP),
                    Duration.ofMillis(300)))
        .isInstanceOf(TimeoutException.class)
        .hasMessage("group 0 did not start within 300 ms: no answer from " + missing);
  }

  @Test
  void refusesOptionsOfAnotherGroup() throws Exception {
    nodes = new Launchers(directory, 1, config -> config);
    assertRefused(
        nodes.get(1).addGroup(8, id -> new SumMachine(), nodes.members(), GroupOptions.of(9)),
        Refusal.OTHER_UID);
    nodes.addGroup(8, id -> new SumMachine()); // nothing was left behind
  }

  @Test
  void appliesBatchInOrder() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    List<byte[]> commands = List.of("a", "b", "c").stream().map(c -> c.getBytes(UTF_8)).toList();
    nodes.append(2, 1, "first"); // a leader is settled
    List<byte[]> results = get(nodes.server(2, 1).appendBatch(commands));
    assertThat(results)
        .extracting(result -> new String(result, UTF_8))
        .containsExactly("2", "3", "4");
    assertThat(read(1, 1)).containsExactly("first", "a", "b", "c");
  }

  @Test
  void leaderKeepsBatchesTogether() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    RaftServer leader = nodes.server(nodes.awaitLeader(1), 1);
    List<byte[]> commands = Collections.nCopies(5_000, new byte[0]);
    CompletableFuture<List<byte[]>> batch =
        CompletableFuture.supplyAsync(() -> leader.appendBatch(commands)).thenCompose(all -> all);
    while (!batch.isDone()) {
      get(leader.append(new byte[0]));
    }
    List<Integer> numbers =
        get(batch).stream().map(result -> Integer.valueOf(new String(result, UTF_8))).toList();
    assertThat(Collections.max(numbers) - Collections.min(numbers)).isEqualTo(commands.size() - 1);
  }

  @Test
  void writeThatWaitedForFailedTransferIsNotOvertaken() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    int leaderId = nodes.awaitLeader(1);
    int away = leaderId % 3 + 1;
    nodes.stop(away);
    RaftServer leader = nodes.server(leaderId, 1);
    CompletableFuture<Integer> transfer = leader.transferLeadership(OptionalInt.of(away));
    List<String> written = new ArrayList<>();
    List<CompletableFuture<byte[]>> results = new ArrayList<>();
    for (boolean last = false; !last; ) {
      last = transfer.isDone();
      written.add(Integer.toString(written.size()));
      results.add(leader.append(written.get(written.size() - 1).getBytes(UTF_8)));
      get(leader.readBarrier());
    }
    get(CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)));
    assertThat(transfer).isCompletedExceptionally();
    assertThat(read(leaderId, 1)).isEqualTo(written);
  }

  @Test
  void groupsWaitForStateMachineAfterRestart() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    nodes.addGroup(2, id -> new CounterMachine());
    append(1, 1, "a");
    append(1, 2, "other");
    for (int id = 1; id <= 3; id++) {
      nodes.stop(id);
      nodes.start(id);
      assertThat(nodes.get(id).groupsWithoutStateMachine()).containsExactly(1, 2);
      assertThat(nodes.get(id).getServer(1)).isEmpty();
      assertThat(status(id, "/readyz")).isEqualTo(503);
    }
    nodes.addGroup(1, id -> new CounterMachine());
    assertThat(append(2, 1, "b")).isEqualTo("2");
    assertThat(read(3, 1)).containsExactly("a", "b");
    for (RaftLauncher launcher : nodes.all()) {
      assertThat(launcher.groupsWithoutStateMachine()).containsExactly(2);
      get(launcher.removeGroup(2));
      assertThat(launcher.groupsWithoutStateMachine()).isEmpty();
      assertRefused(
          launcher.addGroup(2, id -> new CounterMachine(), nodes.members(), GroupOptions.of(2)),
          Refusal.TOMBSTONE);
    }
    Awaitility.await().atMost(50, TimeUnit.SECONDS).until(() -> status(3, "/readyz") == 200);
  }

  @Test
  void addingGroupThatCommonFactoryHasStartedNeedsNoOtherNode() throws Exception {
    start(config -> config.withStateMachines(id -> new CounterMachine()));
    nodes.addGroup(1, id -> new CounterMachine());
    nodes.stop(3);
    nodes.stop(1);
    nodes.start(1);
    GroupOptions options = GroupOptions.of(1).withStartTimeoutMillis(300);

    RaftServer server =
        get(nodes.get(1).addGroup(1, id -> new CounterMachine(), nodes.members(), options));

    assertThat(server.groupId()).isEqualTo(1);
  }

  @Test
  void groupsStartAtOnceWithCommonFactory() throws Exception {
    start(config -> config.withStateMachines(id -> new CounterMachine()));
    nodes.addGroup(1, id -> new CounterMachine());
    append(1, 1, "a");
    for (int id = 1; id <= 3; id++) {
      nodes.stop(id);
      nodes.start(id);
    }
    // A write that is forwarded to the former leader may have an unknown outcome; a read is
    // repeated.
    assertThat(read(2, 1)).containsExactly("a");
    assertThat(append(2, 1, "b")).isEqualTo("2");
  }

  /**
   * Otherwise its empty disk and a lagging member could form a quorum without the latest writes.
   */
  @Test
  void nodeWithLostDiskDoesNotRestartExistingGroup() throws Exception {
    start(config -> config);
    for (int id :
        List.of(1, 2)) { // the third starts late, when the second already has a new identity
      get(
          nodes
              .get(id)
              .addGroup(1, of -> new CounterMachine(), nodes.members(), GroupOptions.of(1)));
    }
    assertThat(append(1, 1, "a")).isEqualTo("1");
    nodes.stop(2);
    Files.move(directory.resolve("node-2"), directory.resolve("lost"));
    nodes.start(2);
    nodes.stop(1); // a node must report the group even before it has a state machine
    nodes.start(1);
    assertRefused(
        nodes.get(2).addGroup(1, id -> new CounterMachine(), nodes.members(), GroupOptions.of(1)),
        Refusal.OTHER_INCARNATION);
    get(nodes.get(3).addGroup(1, id -> new CounterMachine(), nodes.members(), GroupOptions.of(1)));
    get(nodes.get(1).addGroup(1, id -> new CounterMachine(), List.of(), GroupOptions.of(1)));
    assertThat(append(3, 1, "b")).isEqualTo("2");
    assertRefused(
        nodes.get(2).addGroup(1, id -> new CounterMachine(), nodes.members(), GroupOptions.of(1)),
        Refusal.OTHER_INCARNATION);
  }

  @Test
  void refusesSecondStateMachineAndRemovedGroup() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    RaftLauncher first = nodes.get(1);
    assertRefused(
        first.addGroup(1, id -> new SumMachine(), nodes.members(), GroupOptions.of(1)),
        Refusal.RUNS_ALREADY);
    assertThat(append(1, 1, "a")).isEqualTo("1");
    get(first.removeGroup(1));
    get(first.removeGroup(1));
    assertThat(first.getServer(1)).isEmpty();
    assertThat(append(2, 1, "the others go on")).isEqualTo("2");
  }

  @Test
  void removalCancelsPendingCreation() throws Exception {
    start(config -> config);
    nodes.stop(2);
    RaftLauncher first = nodes.get(1);
    CompletableFuture<RaftServer> added =
        first.addGroup(1, id -> new CounterMachine(), nodes.members(), GroupOptions.of(1));
    get(first.removeGroup(1));
    assertRefused(added, Refusal.REMOVED_GROUP);
  }

  /** Never compacts. */
  private static final class MemoryStorage implements LogStorage {
    private final CompletableFuture<Void> opened;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final List<byte[]> entries = new ArrayList<>();
    private volatile Optional<Contents> contents = Optional.empty();
    private volatile Runnable onClose = () -> {};

    MemoryStorage(CompletableFuture<Void> opened) {
      this.opened = opened;
    }

    @Override
    public Optional<Contents> open() {
      opened.join();
      return contents;
    }

    @Override
    public void write(LogStorage.Batch batch) {
      entries.subList((int) batch.appendFromIndex() - 1, entries.size()).clear();
      entries.addAll(batch.entries());
      contents = Optional.of(new Contents(batch.state(), 1, entries));
    }

    @Override
    public void close() {
      onClose.run();
      closed.complete(null);
    }
  }

  private CompletableFuture<RaftServer> addOnFirstNode(LogStorage storage) {
    GroupOptions options = GroupOptions.of(1).withLogStorage(storage);
    return nodes.get(1).addGroup(1, id -> new CounterMachine(), nodes.members(), options);
  }

  /** As the admin API does. */
  private CompletableFuture<?> createOtherGroupOnFirstNode() {
    RaftLauncher first = nodes.get(1);
    List<ServerConfig> alone = List.of(nodes.members().get(0).on(first.self()).toServerConfig());
    return first.groups().add(List.of(GroupSpec.bootstrap(1, "other", "other", "default", alone)));
  }

  @Test
  void failedAdditionLeavesTheStorageOfAGroupThatWasCreatedMeanwhile() throws Exception {
    start(config -> config);
    nodes.stop(2);
    MemoryStorage storage = new MemoryStorage(CompletableFuture.completedFuture(null));
    CompletableFuture<RaftServer> added;
    int port = HostPort.parseWithHost(nodes.endpoint(2)).port();
    try (ServerSocket second = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      second.setSoTimeout(60_000);
      added = addOnFirstNode(storage);
      second.accept().close(); // it asks the other nodes once its storage is open
    }
    get(createOtherGroupOnFirstNode());
    nodes.start(2);
    assertRefused(added, Refusal.OTHER_UID);
    assertThat(append(1, 1, "a")).isEqualTo("1");
    assertThat(storage.contents).isPresent();
    assertThat(storage.closed).isNotDone();
    assertRefused(addOnFirstNode(storage), Refusal.RUNS_ALREADY);
  }

  @Test
  void refusesTheStorageOfAGroupThatWasCreatedWhileItOpened() throws Exception {
    start(config -> config);
    CompletableFuture<Void> mayOpen = new CompletableFuture<>();
    MemoryStorage storage = new MemoryStorage(mayOpen);
    CompletableFuture<RaftServer> added = addOnFirstNode(storage);
    get(createOtherGroupOnFirstNode());
    mayOpen.complete(null);
    assertRefused(added, Refusal.OTHER_STORAGE);
    assertThat(storage.closed).isDone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void groupWhoseOnlyRemainingMemberHasFailedIsNotStartedAgain(boolean beforeItsStart)
      throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    if (beforeItsStart) {
      nodes.stop(3);
      recordFailure(3);
      nodes.start(3);
    } else {
      get(nodes.get(3).groups().stop());
    }
    for (int id : List.of(1, 2)) {
      nodes.stop(id);
      Files.move(directory.resolve("node-" + id), directory.resolve("lost-" + id));
      nodes.start(id);
    }
    assertRefused(
        nodes.get(1).addGroup(1, id -> new CounterMachine(), nodes.members(), GroupOptions.of(1)),
        Refusal.OTHER_INCARNATION);
  }

  private void recordFailure(int nodeId) throws Exception {
    Path data = directory.resolve("node-" + nodeId);
    NioFileLayer files = new NioFileLayer();
    try (NodeIdentity identity = NodeIdentity.open(files, data, nodeId);
        NodeLog log = NodeLog.open(files, data, NodeLogConfig.of(identity), failure -> {})) {
      Optional<GroupCreated> creation =
          log.recovered().groups().stream().map(RecoveredState.Group::creation).findFirst();
      CompletableFuture<Void> durable = new CompletableFuture<>();
      Batch batch = new Batch(Runnable::run).add(new GroupFailed(1, creation, "", "a test"));
      batch.onDurable(() -> durable.complete(null));
      log.submit(batch);
      get(durable);
    }
  }

  @Test
  void repeatedRemovalOnAClosedNodeFailsAgain() throws Exception {
    start(config -> config);
    nodes.addGroup(1, id -> new CounterMachine());
    nodes.stop(1);
    nodes.start(1);
    RaftLauncher closed = nodes.get(1);
    nodes.stop(1);
    for (int call = 0; call < 2; call++) {
      assertThatThrownBy(() -> get(closed.removeGroup(1))).hasMessageContaining("was closed");
    }
  }

  @Test
  void additionFailsIfTheNodeIsClosedWhileItsStorageOpens() throws Exception {
    start(config -> config);
    List<RaftMember> alone = nodes.members().subList(0, 1);
    StateMachineFactory machines = id -> new CounterMachine();
    CompletableFuture<Void> opened = CompletableFuture.completedFuture(null);
    MemoryStorage first = new MemoryStorage(opened);
    get(nodes.get(1).addGroup(1, machines, alone, GroupOptions.of(1).withLogStorage(first)));
    nodes.stop(1);
    nodes.start(1);
    CompletableFuture<Void> mayOpen = new CompletableFuture<>();
    MemoryStorage slow = new MemoryStorage(mayOpen);
    slow.contents = first.contents;
    CompletableFuture<RaftServer> added =
        nodes.get(1).addGroup(1, machines, alone, GroupOptions.of(1).withLogStorage(slow));
    nodes.stop(1);
    mayOpen.complete(null);
    assertThatThrownBy(() -> get(added)).hasMessageContaining("the node was closed");
    get(slow.closed);
  }

  @Test
  void closeOnAnInterruptedThreadWaitsForStorages() throws Exception {
    start(config -> config);
    MemoryStorage slow = new MemoryStorage(CompletableFuture.completedFuture(null));
    slow.onClose = () -> slow.closed.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS).join();
    GroupOptions options = GroupOptions.of(1).withLogStorage(slow);
    RaftLauncher first = nodes.get(1);
    get(first.addGroup(1, id -> new CounterMachine(), nodes.members().subList(0, 1), options));
    Thread.currentThread().interrupt();
    first.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(slow.closed).isDone();
  }

  /** The program may delete the storage's files next. */
  @Test
  void removalEndsAfterTheStorageIsClosed() throws Exception {
    start(config -> config);
    RaftLauncher first = nodes.get(1);
    List<RaftMember> alone = nodes.members().subList(0, 1);
    MemoryStorage storage = new MemoryStorage(CompletableFuture.completedFuture(null));
    StateMachineFactory machines = id -> new CounterMachine();
    get(first.addGroup(1, machines, alone, GroupOptions.of(1).withLogStorage(storage)));
    get(first.addGroup(2, machines, alone, GroupOptions.of(2)));
    CompletableFuture<Void> closing = new CompletableFuture<>();
    CompletableFuture<Void> mayClose = new CompletableFuture<>();
    storage.onClose =
        () -> {
          closing.complete(null);
          mayClose.join();
        };
    CompletableFuture<Void> removed = first.removeGroup(1);
    get(closing);
    assertThat(first.removeGroup(1)).as("repeated").isNotDone();
    get(first.removeGroup(2)); // began later
    assertThat(removed).isNotDone();
    mayClose.complete(null);
    get(removed);
  }

  @Test
  void removalCancelsCreationThatStillOpensItsStorage() throws Exception {
    start(config -> config);
    nodes.stop(2);
    CompletableFuture<Void> opened = new CompletableFuture<>();
    LogStorage slow = new MemoryStorage(opened);
    RaftLauncher first = nodes.get(1);
    CompletableFuture<RaftServer> added =
        first.addGroup(
            1,
            id -> new CounterMachine(),
            nodes.members(),
            GroupOptions.of(1).withLogStorage(slow));
    CompletableFuture<Void> removed = first.removeGroup(1);
    opened.complete(null);
    get(removed);
    assertRefused(added, Refusal.REMOVED_GROUP);
  }

  @Test
  void memberThatTheAdminApiRemovesCanJoinAgainAtOnce() throws Exception {
    start(config -> config);
    RaftLauncher first = nodes.get(1);
    List<RaftMember> members = nodes.members();
    MemoryStorage old = new MemoryStorage(CompletableFuture.completedFuture(null));
    MemoryStorage next = new MemoryStorage(CompletableFuture.completedFuture(null));
    GroupOptions options = GroupOptions.of(1);
    CompletableFuture<RaftServer> added =
        first.addGroup(1, id -> new CounterMachine(), members, options.withLogStorage(old));
    get(nodes.get(2).addGroup(1, id -> new CounterMachine(), members, options));
    get(added);
    Supplier<CompletableFuture<RaftServer>> join =
        () ->
            first.addGroup(
                1,
                id -> new CounterMachine(),
                members.subList(1, 2),
                options.joiningAs(9).withLogStorage(next));
    assertThat(join.get().handle((server, failure) -> failure).join())
        .as("not wrapped")
        .isInstanceOf(RefusedException.class);

    CompletableFuture<Void> removed = first.groups().remove(1, options.uid(), OptionalInt.of(1));
    while (first.groups().status(1).isPresent() && !removed.isDone()) {
      Thread.onSpinWait(); // to join before the removal is durable
    }

    assertThat(get(join.get()).status().serverId()).isEqualTo(9);
    get(old.closed);
    assertThat(next.closed).isNotDone();
  }

  @Test
  void nullArgumentsDoNotFailTheMember() throws Exception {
    start(config -> config);
    List<RaftMember> alone = nodes.members().subList(0, 1);
    RaftServer server =
        get(nodes.get(1).addGroup(1, id -> new CounterMachine(), alone, GroupOptions.of(1)));
    assertThatNullPointerException().isThrownBy(() -> server.transferLeadership(null));
    assertThatNullPointerException().isThrownBy(() -> server.changeMembership(0, null));
    get(server.readBarrier());
  }

  @Test
  void groupRemovedDuringCreationDoesNotStart() throws Exception {
    start(config -> config);
    RaftLauncher first = nodes.get(1);
    List<RaftMember> alone = nodes.members().subList(0, 1);
    CompletableFuture<RaftServer> added =
        first.addGroup(1, id -> new CounterMachine(), alone, GroupOptions.of(1));
    get(first.removeGroup(1));
    get(added);
    assertThat(first.getServer(1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void removesGroupThatTheAdminApiIsCreating(boolean factoryThrows) throws Exception {
    start(
        config ->
            config.withStateMachines(
                id -> {
                  if (factoryThrows) {
                    throw new IllegalStateException("asked to throw");
                  }
                  return new CounterMachine();
                }));
    RaftLauncher first = nodes.get(1);
    CompletableFuture<Void> mayStart = new CompletableFuture<>();
    first.groups().eventLoops().get(0).execute(mayStart::join); // new groups start on this loop
    CompletableFuture<?> created = createOtherGroupOnFirstNode();
    CompletableFuture<Void> removed = first.removeGroup(1);
    mayStart.complete(null);
    boolean failed = get(created.handle((result, failure) -> failure != null));
    assertThat(failed).isEqualTo(factoryThrows);
    get(removed);
    assertThat(first.getServer(1)).isEmpty();
    assertThat(first.groups().isRemoved(1)).isTrue();
  }

  @Test
  void servesOnlyProbesByDefault() throws Exception {
    start(config -> config);
    assertThat(status(1, "/livez")).isEqualTo(200);
    assertThat(status(1, "/readyz")).isEqualTo(200);
    assertThat(status(1, "/metrics")).isEqualTo(404);
    assertThat(status(1, "/v1/groups")).isEqualTo(404);
    assertThat(status(1, "/v1/groups?watch=true")).isEqualTo(404);
  }

  /** The tests of this module run without {@code multiraft-node}. */
  @Test
  void namesTheArtifactThatAServiceNeeds() throws Exception {
    String artifact = "needs the artifact io.multiraft:multiraft-node";
    assertThatThrownBy(() -> start(config -> config.withServices(PortService.ETCD)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("PortService.ETCD " + artifact);
    start(config -> config);
    assertThatThrownBy(() -> nodes.get(1).keyValueStores())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("keyValueStores() " + artifact);
  }

  private int status(int node, String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + nodes.endpoint(node) + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofSeconds(30))
            .build();
    return HttpClient.newHttpClient()
        .send(request, HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  /** Returns the sum of all commands. */
  private static final class SumMachine implements StateMachine {
    private long sum;

    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      return batch.stream()
          .map(entry -> sum += Long.parseLong(new String(entry.payload(), UTF_8)))
          .map(now -> Long.toString(now).getBytes(UTF_8))
          .toList();
    }

    @Override
    public Snapshot snapshot() {
      throw new UnsupportedOperationException("these tests write too little for snapshots");
    }

    @Override
    public void restore(java.io.InputStream in) {
      throw new UnsupportedOperationException("these tests write too little for snapshots");
    }

    @Override
    public void close() {}
  }
}
