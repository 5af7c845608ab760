package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.raft.NodeRef;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group whose state machine factory has thrown waits for the next {@code addGroup}. */
class FailingFactoryTest {
  @TempDir Path directory;
  private final String endpoint = "127.0.0.1:" + FreePorts.next();
  private final List<RaftMember> members = List.of(RaftMember.of(1, endpoint));
  private RaftNode node;

  @BeforeEach
  void start() throws Exception {
    node = builder().start();
  }

  private RaftNode.Builder builder() {
    return RaftNode.builder(1, directory, endpoint).plaintextPeers().threads(1, 1);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void groupOnDiskKeepsItsLog() throws Exception {
    get(add().append("a".getBytes(UTF_8)));
    restart();
    failToAdd();
    assertThat(commands(add())).containsExactly("a");
    restart();
    assertThat(commands(add())).containsExactly("a");
  }

  @Test
  void newGroupCanBeAddedAgain() throws Exception {
    failToAdd();
    get(add().append("a".getBytes(UTF_8)));
    restart();
    assertThat(commands(add())).containsExactly("a");
  }

  @Test
  void newGroupCanBeRemoved() throws Exception {
    failToAdd();
    get(node.removeGroup(1));
    restart();
    assertThat(node.launcher().groupsWithoutStateMachine()).isEmpty();
  }

  /** As when the native library of a database is missing. */
  @Test
  void errorOfAFactoryDoesNotStopTheNode() throws Exception {
    CompletableFuture<GroupMember> added =
        node.addGroup(
            1,
            id -> {
              throw new UnsatisfiedLinkError("no library");
            },
            members);
    assertThatThrownBy(() -> get(added)).hasRootCauseMessage("no library");
    get(add().append("a".getBytes(UTF_8)));
  }

  @Test
  void groupCanBeRemovedAfterItsRecoveryHasFailed() throws Exception {
    AtomicBoolean first = new AtomicBoolean(true);
    StateMachineFactory once =
        id -> {
          if (!first.getAndSet(false)) {
            throw new IllegalStateException("not again");
          }
          return new CounterMachine();
        };
    NodeRef lost = new NodeRef(2, new UUID(0, 2));
    List<RaftMember> two =
        List.of(members.get(0), RaftMember.of(2, "127.0.0.1:" + FreePorts.next()).on(lost));
    GroupStatus status = get(node.addGroup(1, once, two)).server().status();
    CompletableFuture<Void> recovered =
        node.launcher()
            .groups()
            .recoverFromLocalReplica(1, status.uid(), status.configurationIndex());
    assertThatThrownBy(() -> get(recovered)).hasRootCauseMessage("not again");
    get(node.removeGroup(1));
    assertThat(node.launcher().statuses()).isEmpty();
  }

  @Test
  void failedStartEndsItsThreadsAndStateMachines() throws Exception {
    add();
    get(node.addGroup(2, id -> new CounterMachine(), members));
    stop();
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    AtomicInteger created = new AtomicInteger();
    AtomicInteger closed = new AtomicInteger();
    RaftNode.Builder failing =
        builder()
            .threadFactory(
                task -> {
                  Thread thread = new Thread(task);
                  threads.add(thread);
                  return thread;
                })
            .stateMachines(
                id -> {
                  if (created.incrementAndGet() > 1) {
                    throw new IllegalStateException("only one");
                  }
                  return new ClosingMachine(closed);
                });

    assertThatThrownBy(failing::start).hasMessage("only one");

    await().atMost(60, TimeUnit.SECONDS).until(() -> threads.stream().noneMatch(Thread::isAlive));
    assertThat(closed).hasValue(1);
  }

  private record ClosingMachine(AtomicInteger closed) implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> entries) {
      throw new UnsupportedOperationException("there are no commands");
    }

    @Override
    public Snapshot snapshot() {
      throw new UnsupportedOperationException("there are no commands");
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public void close() {
      closed.incrementAndGet();
    }
  }

  private void restart() throws Exception {
    stop();
    start();
  }

  private RaftServer add() throws Exception {
    return get(node.addGroup(1, id -> new CounterMachine(), members)).server();
  }

  private void failToAdd() {
    CompletableFuture<GroupMember> added =
        node.addGroup(
            1,
            id -> {
              throw new IllegalStateException("not now");
            },
            members);
    assertThatThrownBy(() -> get(added)).hasRootCauseMessage("not now");
  }

  private static List<String> commands(RaftServer server) throws Exception {
    return get(server.read(machine -> ((CounterMachine) machine).commands()));
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }
}
