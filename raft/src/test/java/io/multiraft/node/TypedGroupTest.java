package io.multiraft.node;

import static io.multiraft.Codec.LONG;
import static io.multiraft.Codec.NOTHING;
import static io.multiraft.Codec.STRING;
import static io.multiraft.Codec.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.CommandRejectedException;
import io.multiraft.Query;
import io.multiraft.RaftGroup;
import io.multiraft.node.client.ClientConfig;
import io.multiraft.node.client.RaftClient;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.raft.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Typed commands and queries on real nodes, through a member and through a client. */
class TypedGroupTest {
  private static final Command<String, Long> ADD = Command.of(1, STRING, LONG);
  private static final Command<String, Void> REMOVE = Command.of(2, STRING, NOTHING);
  private static final Command<Void, Void> CLEAR = Command.of(3, NOTHING, NOTHING).since(2);
  private static final Query<String, Long> COUNT = Query.of(1, STRING, LONG);

  private static StateMachineBuilder<Map<String, Long>> machines() {
    return StateMachineBuilder.<Map<String, Long>>of(TreeMap::new)
        .on(ADD, (counts, name) -> counts.merge(name, 1L, Long::sum))
        .onVoid(REMOVE, TypedGroupTest::remove)
        .onVoid(CLEAR, (counts, nothing) -> counts.clear())
        .on(COUNT, (counts, name) -> counts.getOrDefault(name, 0L))
        .snapshot(map(STRING, LONG), Map::copyOf, Map::putAll);
  }

  private static final StateMachineFactory MACHINES = machines().build();
  private static final StateMachineFactory QUICK_MACHINES = machines().quick().build();

  @TempDir Path directory;
  private final List<RaftNode> nodes = new ArrayList<>();
  private final List<RaftMember> members = new ArrayList<>();

  private static void remove(Map<String, Long> counts, String name) {
    if (counts.remove(name) == null) {
      throw new CommandRejectedException("no " + name);
    }
  }

  private void start(int size) throws Exception {
    for (int port : FreePorts.next(size)) {
      members.add(RaftMember.of(members.size() + 1, "127.0.0.1:" + port));
    }
    for (RaftMember member : members) {
      nodes.add(start(member));
    }
  }

  private RaftNode start(RaftMember member) throws Exception {
    return RaftNode.builder(
            member.serverId(), directory.resolve("node-" + member.serverId()), member.endpoint())
        .plaintextPeers()
        .threads(2, 2)
        .start();
  }

  @AfterEach
  void stop() {
    nodes.forEach(RaftNode::close);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }

  private List<GroupMember> addGroup() throws Exception {
    List<CompletableFuture<GroupMember>> added = new ArrayList<>();
    for (RaftNode node : nodes) {
      // members may differ in this
      added.add(node.addGroup(1, added.size() == 1 ? QUICK_MACHINES : MACHINES, members));
    }
    List<GroupMember> group = new ArrayList<>();
    for (CompletableFuture<GroupMember> member : added) {
      group.add(get(member));
    }
    return group;
  }

  @Test
  void blockedCommonPoolDoesNotHoldUpAClient() throws Exception {
    start(1);
    addGroup();
    Semaphore mayReturn = new Semaphore(0);
    int threads = ForkJoinPool.getCommonPoolParallelism();
    for (int i = 0; i < threads; i++) {
      ForkJoinPool.commonPool().execute(mayReturn::acquireUninterruptibly);
    }
    List<String> endpoints = List.of(members.get(0).endpoint());
    try (RaftClient client = RaftClient.connect(ClientConfig.of(endpoints))) {
      assertThat(get(client.group(1).write(ADD, "a"))).isEqualTo(1);
    } finally {
      mayReturn.release(threads);
    }
  }

  @Test
  void errorOfAResultCodecFailsTheCall() throws Exception {
    start(1);
    Codec<Long> broken =
        Codec.of(
            LONG::write,
            in -> {
              throw new NoClassDefFoundError("com/example/Count");
            });
    assertThat(addGroup().get(0).write(Command.of(1, STRING, broken), "apples"))
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withMessageContaining("executed, but the result is unreadable");
  }

  @Test
  void membersAndClientsUseTheSameCommands() throws Exception {
    start(3);
    List<GroupMember> group = addGroup();
    assertThat(get(group.get(0).write(ADD, "apples"))).isEqualTo(1);
    assertThat(get(group.get(1).write(ADD, "apples"))).isEqualTo(2);
    assertThat(get(group.get(2).read(COUNT, "apples"))).isEqualTo(2);
    assertThat(group.get(2).write(REMOVE, "pears"))
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withCause(new CommandRejectedException("no pears"));
    List<String> endpoints = members.stream().map(RaftMember::endpoint).toList();
    try (RaftClient client = RaftClient.connect(ClientConfig.of(endpoints))) {
      RaftGroup remote = client.group(1);
      get(remote.ready());
      assertThat(get(remote.write(ADD, "apples"))).isEqualTo(3);
      RaftGroup repeating = remote.exactlyOnce(Duration.ofMinutes(1));
      assertThat(get(repeating.write(REMOVE, "apples"))).isNull();
      assertThatThrownBy(() -> get(repeating.write(REMOVE, "apples")))
          .hasCauseInstanceOf(CommandRejectedException.class);
      assertThat(get(repeating.read(COUNT, "apples"))).isZero();
    }
  }

  @Test
  void clientWritesOnceAlthoughTheLeaderStops() throws Exception {
    start(3);
    List<GroupMember> group = addGroup();
    List<String> endpoints = members.stream().map(RaftMember::endpoint).toList();
    try (RaftClient client = RaftClient.connect(ClientConfig.of(endpoints))) {
      RaftGroup counts = client.group(1).exactlyOnce(Duration.ofMinutes(1));
      get(counts.write(ADD, "apples"));
      GroupStatus leader =
          group.stream()
              .map(GroupMember::status)
              .filter(status -> status.role() == Role.LEADER)
              .findFirst()
              .orElseThrow();
      List<CompletableFuture<Long>> writes = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        writes.add(counts.write(ADD, "apples"));
      }
      nodes.get(leader.serverId() - 1).close();
      for (CompletableFuture<Long> write : writes) {
        get(write);
      }
      assertThat(get(counts.read(COUNT, "apples"))).isEqualTo(1_001);
    }
  }

  @Test
  void newCommandsNeedTheirLevel() throws Exception {
    start(3);
    List<GroupMember> group = addGroup();
    get(group.get(0).write(ADD, "apples"));
    assertThatThrownBy(() -> get(group.get(0).write(CLEAR)))
        .hasCauseInstanceOf(RaftClientException.class)
        .hasMessageContaining("no command 3 at level 1");
    get(group.get(1).raiseLevel(2));
    get(group.get(2).write(CLEAR));
    assertThat(get(group.get(0).read(COUNT, "apples"))).isZero();
    await("it has applied that, too")
        .atMost(60, TimeUnit.SECONDS)
        .untilAsserted(
            () -> assertThat(group.get(1).status().described()).containsEntry("level", 2));
    assertThatThrownBy(() -> get(group.get(0).raiseLevel(3)))
        .hasMessageContaining("knows levels up to 2, not 3");
  }

  /** The command is in the log, so the group needs a release that can handle it. */
  @Test
  void continuesWithAReleaseWhoseHandlerDoesNotThrow() throws Exception {
    start(1);
    StateMachineFactory broken =
        StateMachineBuilder.of(TreeMap<String, Long>::new)
            .on(ADD, (counts, name) -> name.isEmpty() ? null : counts.merge(name, 1L, Long::sum))
            .snapshot(map(STRING, LONG), Map::copyOf, Map::putAll)
            .build();
    GroupMember member = get(nodes.get(0).addGroup(1, broken, members));
    get(member.write(ADD, "apples"));
    assertThatThrownBy(() -> get(member.write(ADD, "")))
        .hasCauseInstanceOf(RaftClientException.class);
    // does not try again for an hour, since the member needs another release
    assertThatThrownBy(() -> get(member.exactlyOnce(Duration.ofHours(1)).write(ADD, "pears")))
        .hasMessageContaining("cannot write the result of command 1");
    nodes.remove(0).close();
    nodes.add(start(members.get(0)));
    GroupMember fixed = get(nodes.get(0).addGroup(1, MACHINES, members));
    assertThat(get(fixed.exactlyOnce(Duration.ofMinutes(1)).read(COUNT, "apples"))).isEqualTo(1);
  }
}
