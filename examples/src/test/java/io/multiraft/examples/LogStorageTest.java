package io.multiraft.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.GroupOptions;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.LauncherConfig;
import io.multiraft.node.LogStorage;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.RaftLauncher;
import io.multiraft.node.RaftServer;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A group whose members keep their logs in storages made outside the node: one in a file, one in
 * memory that outlives the node, one as the node has it.
 */
class LogStorageTest {
  private static final int GROUP = 7;
  private static final int NODES = 3;

  @TempDir Path directory;
  private List<String> endpoints;
  private final RaftLauncher[] launchers = new RaftLauncher[NODES + 1];
  private final Map<Integer, MemoryStorage> memories = new HashMap<>();
  private long balance;
  private boolean shortTimeouts;

  @BeforeEach
  void reserve() throws IOException {
    endpoints = Endpoints.free(NODES);
  }

  @AfterEach
  void stop() {
    memories.values().forEach(memory -> memory.resumed.complete(null));
    for (RaftLauncher launcher : launchers) {
      if (launcher != null) {
        launcher.close();
      }
    }
  }

  /** Survives the node, as a disk would. */
  private static final class MemoryStorage implements LogStorage {
    private Contents contents;
    private volatile boolean broken;
    private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
    private int batches;

    @Override
    public synchronized Optional<Contents> open() {
      return Optional.ofNullable(contents);
    }

    @Override
    public synchronized void write(Batch batch) throws IOException {
      resumed.join();
      if (broken) {
        throw new IOException("the storage is broken");
      }
      List<byte[]> entries = new ArrayList<>();
      if (contents != null) {
        long kept = batch.appendFromIndex() - contents.firstIndex();
        if (kept <= contents.entries().size()) {
          long forgotten = batch.keepFromIndex() - contents.firstIndex();
          entries.addAll(contents.entries().subList((int) forgotten, (int) kept));
        }
      }
      entries.addAll(batch.entries());
      contents = new Contents(batch.state(), batch.keepFromIndex(), entries);
      batches++;
    }

    @Override
    public void close() {}
  }

  private Path fileOf(int id) {
    return directory.resolve("own").resolve("log-" + id);
  }

  private GroupOptions options(int id) {
    GroupOptions options = GroupOptions.of(GROUP);
    return switch (id) {
      case 1 -> options.withLogStorage(new FileLogStorage(fileOf(1)));
      case 2 -> options.withLogStorage(memories.computeIfAbsent(2, same -> new MemoryStorage()));
      default -> options;
    };
  }

  private void open(int id) throws IOException {
    SnapshotConfig defaults = SnapshotConfig.DEFAULT;
    NodeConfig.Builder node =
        NodeConfig.builder(
            directory.resolve("node-" + id), id, Nodes.address(endpoints.get(id - 1)));
    if (shortTimeouts) {
      node.electionTimeoutMillis(300, 50);
    }
    launchers[id] =
        RaftLauncher.initSharedPort(
            LauncherConfig.of(
                node.plaintextPeers()
                    .snapshots(
                        new SnapshotConfig(
                            50,
                            defaults.distanceBytes(),
                            10,
                            defaults.tailBytes(),
                            defaults.maxTakenAtOnce(),
                            defaults.maxSentAtOnce(),
                            defaults.maxReceivedAtOnce()))
                    .build()));
  }

  private CompletableFuture<RaftServer> add(int id, GroupOptions options) {
    return launchers[id].addGroup(
        GROUP, group -> new Balances(), Nodes.members(endpoints), options);
  }

  private void startAll() throws Exception {
    List<CompletableFuture<RaftServer>> added = new ArrayList<>();
    for (int id = 1; id <= NODES; id++) {
      open(id);
    }
    for (int id = 1; id <= NODES; id++) {
      added.add(add(id, options(id)));
    }
    for (CompletableFuture<RaftServer> each : added) {
      each.get(120, TimeUnit.SECONDS);
    }
  }

  private void stop(int id) {
    launchers[id].close();
    launchers[id] = null;
  }

  /** Deposits 1 and returns the balance. */
  private long deposit(int id) throws Exception {
    RaftServer server = server(id);
    balance =
        Deposits.make(
            balance,
            1,
            amount ->
                server
                    .append(("alice " + amount).getBytes(UTF_8))
                    .thenApply(result -> Long.parseLong(new String(result, UTF_8))));
    return balance;
  }

  private GroupStatus status(int id) {
    return launchers[id].statuses().get(0);
  }

  private static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(120, TimeUnit.SECONDS)
        .pollInterval(10, TimeUnit.MILLISECONDS)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .until(condition);
  }

  @Test
  void keepsAcknowledgedWritesAfterAllMembersRestart() throws Exception {
    startAll();
    for (int i = 1; i <= 120; i++) {
      assertThat(deposit(1 + i % NODES)).isEqualTo(i);
    }
    await("snapshots keep the logs short", () -> status(1).snapshotIndex() > 0);
    for (int id = 1; id <= NODES; id++) {
      stop(id);
    }
    startAll();
    assertThat(deposit(1)).isEqualTo(121);
    stop(3); // the two with storages of their own are a majority, and both are needed
    assertThat(deposit(1)).isEqualTo(122);
    assertThat(deposit(2)).isEqualTo(123);
    assertThat(memories.get(2).batches).isPositive();
  }

  @Test
  void rejectsLostMissingAndForeignStorages() throws Exception {
    startAll();
    deposit(1);
    stop(1);
    stop(2);
    stop(3);
    for (int id = 1; id <= NODES; id++) {
      open(id);
    }
    memories.clear();
    assertRefused(add(2, options(2)));
    assertRefused(add(1, GroupOptions.of(GROUP)));
    assertRefused(add(3, GroupOptions.of(GROUP).withLogStorage(new MemoryStorage())));
    Files.write(fileOf(1), new byte[] {1}, StandardOpenOption.APPEND); // a write that was cut off
    add(1, options(1)).get(60, TimeUnit.SECONDS);
    add(3, options(3)).get(60, TimeUnit.SECONDS);
    assertThat(deposit(3)).isEqualTo(2);
  }

  private static void assertRefused(CompletableFuture<RaftServer> added) {
    assertThatThrownBy(() -> added.get(60, TimeUnit.SECONDS))
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class,
            why -> assertThat(why.refusal()).isEqualTo(Refusal.OTHER_STORAGE));
  }

  @Test
  void failingStorageFailsOnlyItsMember() throws Exception {
    startAll();
    deposit(1);
    memories.get(2).broken = true;
    assertThat(deposit(3)).isEqualTo(2);
    await("the member has failed", () -> status(2).failure().isPresent());
    assertThat(status(2).failure().orElseThrow()).contains("the storage is broken");
    assertThat(deposit(1)).isEqualTo(3);
  }

  @Test
  void leaderWithHungStorageIsReplaced() throws Exception {
    shortTimeouts = true;
    startAll();
    deposit(1);
    await("member 2 leads", () -> leadsOrTakesOver(2));
    memories.get(2).resumed = new CompletableFuture<>();
    server(2).append("bob 1".getBytes(UTF_8));
    await("another member leads", () -> leads(1) || leads(3));
    assertThat(deposit(1)).isEqualTo(2);
    memories.get(2).resumed.complete(null);
    stop(3);
    assertThat(deposit(2)).isEqualTo(3);
  }

  private RaftServer server(int id) {
    return launchers[id].getServer(GROUP).orElseThrow();
  }

  private boolean leads(int id) {
    return status(id).role() == Role.LEADER;
  }

  private boolean leadsOrTakesOver(int id) {
    for (int other = 1; other <= NODES; other++) {
      if (other != id && leads(other)) {
        server(other).transferLeadership(OptionalInt.of(id)).exceptionally(refused -> 0).join();
      }
    }
    return leads(id);
  }

  @Test
  void rewritesTheFileWhenMostOfItIsObsolete() throws Exception {
    Path file = fileOf(9);
    FileLogStorage storage = new FileLogStorage(file);
    assertThat(storage.open()).isEmpty();
    byte[] large = new byte[100_000];
    for (int i = 1; i <= 40; i++) {
      storage.write(new LogStorage.Batch(new byte[] {(byte) i}, i, i, List.of(large)));
    }
    storage.close();
    assertThat(Files.size(file)).isLessThan(2_000_000);
    LogStorage.Contents contents = new FileLogStorage(file).open().orElseThrow();
    assertThat(contents.firstIndex()).isEqualTo(40);
    assertThat(contents.entries()).hasSize(1);
    assertThat(contents.state()).containsExactly(40);
  }

  /** A loss of power can leave the new size of a file without its data. */
  @Test
  void cutsZerosAtTheEndOfTheFile() throws Exception {
    Path file = fileWithTwoBatches();
    Files.write(file, new byte[100], StandardOpenOption.APPEND);
    try (FileLogStorage storage = new FileLogStorage(file)) {
      assertThat(storage.open().orElseThrow().entries()).hasSize(2);
    }
  }

  @Test
  void rejectsDamageBeforeTheLastRecord() throws Exception {
    Path file = fileWithTwoBatches();
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 4]++;
    Files.write(file, bytes);
    try (FileLogStorage storage = new FileLogStorage(file)) {
      assertThatThrownBy(storage::open).hasMessageContaining("is damaged");
    }
    assertThat(file).hasBinaryContent(bytes);
  }

  private Path fileWithTwoBatches() throws IOException {
    try (FileLogStorage storage = new FileLogStorage(fileOf(9))) {
      storage.open();
      for (int index = 1; index <= 2; index++) {
        storage.write(new LogStorage.Batch(new byte[1], 1, index, List.of(new byte[1])));
      }
    }
    return fileOf(9);
  }
}
