package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.manager.Backup;
import io.multiraft.node.group.manager.GroupHost;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.multiraft.node.wire.SnapshotInfo;
import io.multiraft.node.wire.SnapshotSyncRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures while a group starts or stops do not affect others. */
@Execution(ExecutionMode.CONCURRENT)
class GroupFailureIsolationTest {
  @TempDir Path directory;

  /** Throws at the first response, which is sent when the member stops. */
  private static final class Throwing implements Responder {
    final CountDownLatch answered = new CountDownLatch(1);

    @Override
    public void respond(ResponseFrame response) {
      if (answered.getCount() > 0) {
        answered.countDown();
        throw new IllegalStateException("asked to throw");
      }
    }

    @Override
    public void drop() {
      throw new AssertionError("it is a member's request");
    }
  }

  private static StateMachine exceptFor(int broken, int groupId) {
    if (groupId == broken) {
      throw new IllegalStateException("no machine for group " + broken);
    }
    return new CounterMachine();
  }

  /** Fails to write its state with an Error, and throws on demand. */
  private static final class Unwritable implements StateMachine {
    static final byte[] REFUSED = "refused".getBytes(UTF_8);

    private final CounterMachine machine = new CounterMachine();

    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      if (batch.stream().anyMatch(command -> Arrays.equals(command.payload(), REFUSED))) {
        throw new IllegalStateException("asked to throw");
      }
      return machine.apply(batch);
    }

    @Override
    public Snapshot snapshot() {
      return new Snapshot() {
        @Override
        public void writeTo(OutputStream out) {
          throw new NoClassDefFoundError("asked to throw");
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void restore(InputStream in) {
      throw new AssertionError("asked to throw");
    }

    @Override
    public void close() {}
  }

  @Test
  void failedSnapshotDoesNotHaltNode() throws Exception {
    Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    try (Launchers nodes = new Launchers(directory, 1, config -> config.onFatal(fatal::add))) {
      nodes.addGroup(1, id -> new Unwritable());
      nodes.addGroup(2, id -> new CounterMachine());
      assertThat(nodes.append(1, 1, "a")).isEqualTo("1");
      assertThatThrownBy(() -> nodes.server(1, 1).snapshot().get(30, TimeUnit.SECONDS))
          .hasMessageContaining("asked to throw");
      assertThat(nodes.append(1, 1, "a")).isEqualTo("2");
      assertThat(nodes.append(1, 2, "a")).isEqualTo("1");
      assertThat(fatal).isEmpty();
    }
  }

  /** Its recursion has no end. */
  private record Overflowing(boolean quick) implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      throw new StackOverflowError("asked to throw");
    }

    @Override
    public boolean isQuick(List<CommittedEntry> batch) {
      return quick;
    }

    @Override
    public Snapshot snapshot() {
      return new CounterMachine().snapshot();
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stackOverflowStopsOnlyItsGroup(boolean quick) throws Exception {
    Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    try (Launchers nodes = new Launchers(directory, 1, config -> config.onFatal(fatal::add))) {
      nodes.addGroup(1, id -> new Overflowing(quick));
      nodes.addGroup(2, id -> new CounterMachine());
      RaftServer broken = nodes.server(1, 1);
      assertThatThrownBy(() -> broken.append(new byte[1]).get(60, TimeUnit.SECONDS))
          .hasCauseInstanceOf(RaftException.class);
      assertThat(fatal).isEmpty();
      assertThat(nodes.append(1, 2, "a")).isEqualTo("1");
    }
  }

  /** Has no state, but its restore waits. */
  private record SlowToRestore(CompletableFuture<Void> end) implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      return batch.stream().map(CommittedEntry::payload).toList();
    }

    @Override
    public Snapshot snapshot() {
      return new CounterMachine().snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      end.join();
      in.readAllBytes();
    }

    @Override
    public void close() {}
  }

  /** There are more of them than threads, including the replacements of stuck ones. */
  @Test
  void restoresAtStartDoNotHoldUpSnapshotsOfOtherGroups() throws Exception {
    int restoring = 32;
    CompletableFuture<Void> end = new CompletableFuture<>();
    try (TestCluster cluster =
        new TestCluster(directory, 1, SnapshotConfig.DEFAULT, id -> new SlowToRestore(end))) {
      cluster.addGroups(IntStream.rangeClosed(1, restoring).mapToObj(cluster::spec).toList());
      for (int group = 1; group <= restoring; group++) {
        writeAndTakeSnapshot(cluster.member(1, group));
      }
      cluster.stop(1);
      cluster.start(1);

      try {
        cluster.addGroup(restoring + 1);
        assertThat(writeAndTakeSnapshot(cluster.member(1, restoring + 1))).isPositive();
      } finally {
        end.complete(null);
      }
    }
  }

  private static long writeAndTakeSnapshot(RaftServer member) throws Exception {
    member.append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
    return member.snapshot().get(30, TimeUnit.SECONDS);
  }

  @Test
  void failedGroupDoesNotFailRestOfBatch() throws Exception {
    try (TestCluster cluster =
        new TestCluster(directory, 1, SnapshotConfig.DEFAULT, id -> exceptFor(2, id))) {
      GroupManager groups = cluster.node(1).groups();
      CompletableFuture<List<AddResult>> added =
          groups.add(List.of(cluster.spec(1), cluster.spec(2), cluster.spec(3)));
      assertThatThrownBy(() -> added.get(30, TimeUnit.SECONDS))
          .hasRootCauseMessage("no machine for group 2");
      assertThat(groups.byId(2)).isEmpty();
      for (int group : List.of(1, 3)) {
        byte[] count =
            cluster.member(1, group).append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
        assertThat(count).asString(UTF_8).isEqualTo("1");
      }
    }
  }

  /**
   * The commands of a request have a common response, but the queue may have room for only some of
   * them.
   */
  @Test
  void writesAllCommandsOfRequestOrNone() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      RaftServer server = cluster.member(1, 1);
      server.append("first".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      cluster.files(1).freeze(); // so that writes wait
      byte[] large = new byte[1 << 20];
      for (int i = 0; i < 63; i++) {
        server.append(large);
      }
      CompletableFuture<ResponseFrame> answer =
          ReplicaInspector.request(
              server,
              RequestFrame.ofClient(
                  MessageType.CLIENT_REQUEST,
                  1,
                  42,
                  List.of(
                      LogEntry.of(0, EntryType.APP_LOG, new byte[1]),
                      LogEntry.of(0, EntryType.APP_LOG, large),
                      LogEntry.of(0, EntryType.APP_LOG, new byte[1]))),
              new RaftCaller(Optional.empty(), "a client"));
      CompletableFuture<ResponseFrame> behind =
          ReplicaInspector.request(
              server,
              RequestFrame.ofClient(MessageType.GROUP_INFO_REQUEST, 1, 43, List.of()),
              new RaftCaller(Optional.empty(), "a client"));
      behind.get(30, TimeUnit.SECONDS); // so the commands were handled before writes continue
      cluster.files(1).thaw();
      assertThat(answer.get(30, TimeUnit.SECONDS).resultCode()).isEqualTo(ResultCode.BUSY);
      byte[] count = server.append("last".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      assertThat(count).asString(UTF_8).isEqualTo("65");
    }
  }

  /** Otherwise the log would grow until the disk is full. */
  @Test
  void failedMemberDoesNotPreventLogCompaction() throws Exception {
    try (TestCluster cluster =
        new TestCluster(directory, 1, SnapshotConfig.DEFAULT, id -> new Unwritable())) {
      cluster.addGroup(1);
      RaftServer member = cluster.member(1, 1);
      member.append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      assertThatThrownBy(() -> member.append(Unwritable.REFUSED).get(30, TimeUnit.SECONDS))
          .isNotNull();
      await()
          .atMost(30, TimeUnit.SECONDS)
          .until(() -> ReplicaInspector.failure(member).isPresent());
      ReplicaInspector.unpinSegment(member);
      await()
          .atMost(30, TimeUnit.SECONDS)
          .until(() -> ReplicaInspector.oldestReadOffset(member) > 0);
    }
  }

  /** Otherwise the sender would hold one of its few permits until a timeout. */
  @Test
  void notifiesSnapshotSenderWhenMemberStops() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      GroupManager groups = cluster.node(1).groups();
      groups.add(List.of(cluster.spec(1))).get(30, TimeUnit.SECONDS);
      cluster.files(1).freeze(); // so that the new term is not durable before the member stops
      ClusterConfig config = ClusterConfig.initial(cluster.members());
      SnapshotInfo info = new SnapshotInfo(SnapshotInfo.RAW_BINARY, 10, 5, 100, config);
      CompletableFuture<ResponseFrame> answer =
          ReplicaInspector.request(
              cluster.member(1, 1),
              RequestFrame.legacy(
                      MessageType.INSTALL_SNAPSHOT_REQUEST,
                      2,
                      1,
                      5,
                      5,
                      10,
                      10,
                      List.of(new SnapshotSyncRequest(info, 0, false, new byte[10]).toEntry(5)))
                  .extended(1, 42),
              new RaftCaller(Optional.of(cluster.node(2).self()), "the other member"));
      CompletableFuture<Void> removed = groups.remove(1, "uid-1", OptionalInt.empty());
      assertThat(answer.get(60, TimeUnit.SECONDS).resultCode()).isEqualTo(ResultCode.REMOVED_GROUP);
      cluster.files(1).thaw();
      removed.get(30, TimeUnit.SECONDS);
    }
  }

  /** The state machine fails to restore with an Error. */
  @Test
  void failedRestoreCreatesNoGroup() throws Exception {
    try (TestCluster cluster =
        new TestCluster(
            directory,
            1,
            SnapshotConfig.DEFAULT,
            id -> id == 1 ? new CounterMachine() : new Unwritable())) {
      cluster.addGroup(1);
      cluster.member(1, 1).append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      cluster.member(1, 1).snapshot().get(30, TimeUnit.SECONDS);
      GroupManager groups = cluster.node(1).groups();
      try (Backup backup = groups.openBackup(1).get(30, TimeUnit.SECONDS);
          GroupRestore restoration = groups.restore(cluster.spec(2))) {
        ByteBuffer all =
            backup.read(0, Math.toIntExact(backup.fileBytes())).get(30, TimeUnit.SECONDS);
        restoration.append(all).get(30, TimeUnit.SECONDS);
        assertThatThrownBy(() -> restoration.finish().get(30, TimeUnit.SECONDS))
            .hasCauseInstanceOf(GroupRestore.BadBackup.class)
            .hasMessageContaining("asked to throw");
      }
      assertThat(groups.byId(2)).isEmpty();
      assertThat(groups.countHeld()).as("nobody holds the group's id").isEqualTo(1);
    }
  }

  /** It keeps entries for slow followers, and takes no snapshots while idle. */
  @Test
  void idleMemberDoesNotPreventLogCompaction() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      RaftServer member = cluster.member(1, 1);
      member.append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      long index = member.snapshot().get(30, TimeUnit.SECONDS);
      assertThat(ReplicaInspector.log(member).firstIndex()).isEqualTo(1);
      ReplicaInspector.unpinSegment(member, index - 1);
      await()
          .atMost(30, TimeUnit.SECONDS)
          .until(() -> ReplicaInspector.log(member).firstIndex() == index);
      assertThat(member.append("b".getBytes(UTF_8)).get(30, TimeUnit.SECONDS)).isNotNull();
    }
  }

  @Test
  void earlySnapshotKeepsEntriesForFollowers() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      RaftServer member = cluster.member(1, 1);
      member.append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);

      ReplicaInspector.askForEarlySnapshot(member, 1);

      await().atMost(30, TimeUnit.SECONDS).until(() -> member.status().snapshotIndex() > 0);
      assertThat(ReplicaInspector.log(member).firstIndex()).isEqualTo(1);
    }
  }

  /** At its bound the log asks with each new segment, and a snapshot writes the whole state. */
  @Test
  void compactsWithoutAnotherSnapshotIfTheLastOneSuffices() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      RaftServer member = cluster.member(1, 1);
      member.append("a".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      long index = member.snapshot().get(30, TimeUnit.SECONDS);
      member.append("b".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);

      ReplicaInspector.unpinSegment(member, index);
      await()
          .atMost(30, TimeUnit.SECONDS)
          .until(() -> ReplicaInspector.log(member).firstIndex() == index + 1);
      member.readBarrier().get(30, TimeUnit.SECONDS); // the status is up to date after it
      assertThat(member.status().snapshotIndex()).isEqualTo(index);

      ReplicaInspector.unpinSegment(member, index + 1);
      await()
          .atMost(30, TimeUnit.SECONDS)
          .until(() -> member.status().snapshotIndex() == index + 1);
    }
  }

  @Test
  void canStopNodeDuringGroupRemoval() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      cluster.files(1).freeze();
      CompletableFuture<Void> removed =
          cluster.node(1).groups().remove(1, "uid-1", OptionalInt.empty());
      Thread stopping = new Thread(() -> cluster.stop(1));
      stopping.start();
      await("the node waits for its disk")
          .atMost(30, TimeUnit.SECONDS)
          .until(
              () ->
                  Arrays.stream(stopping.getStackTrace())
                      .map(StackTraceElement::getClassName)
                      .anyMatch(
                          List.of(GroupHost.class.getName(), NodeLog.class.getName())::contains));
      cluster.files(1).thaw();
      removed.get(30, TimeUnit.SECONDS);
      stopping.join();
    }
  }

  @Test
  void removesMemberWhoseStateMachineThrowsOnClose() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 2)) {
      GroupManager groups = cluster.node(1).groups();
      groups.add(List.of(cluster.spec(1))).get(30, TimeUnit.SECONDS);
      cluster.files(1).freeze(); // so that the following is not answered before the member stops
      Throwing leader = new Throwing();
      ReplicaInspector.request(
          cluster.member(1, 1),
          RequestFrame.legacy(
              MessageType.APPEND_ENTRIES_REQUEST,
              2,
              1,
              5,
              0,
              0,
              0,
              List.of(LogEntry.of(5, EntryType.APP_LOG, new byte[1]))),
          new RaftCaller(Optional.of(cluster.node(2).self()), "the other member"),
          leader);
      CompletableFuture<Void> removed = groups.remove(1, "uid-1", OptionalInt.empty());
      assertThat(leader.answered.await(30, TimeUnit.SECONDS)).isTrue();
      cluster.files(1).thaw();
      removed.get(30, TimeUnit.SECONDS);
      assertThat(groups.isRemoved(1)).isTrue();
    }
  }
}
