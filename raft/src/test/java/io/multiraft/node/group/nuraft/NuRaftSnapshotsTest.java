package io.multiraft.node.group.nuraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.ObjectSnapshots;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.group.apply.ListLog;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.GroupEventLoopTest;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.group.snapshot.DurableSnapshots;
import io.multiraft.node.group.snapshot.SnapshotResources;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.SnapshotWriter;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.SnapshotMeta;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.SnapshotInfo;
import io.multiraft.node.wire.SnapshotSyncRequest;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NuRaftSnapshotsTest {
  private static final ClusterConfig CONFIG =
      ClusterConfig.initial(List.of(ServerConfig.voter(1, "host:1", "")));
  private static final SnapshotMeta META = new SnapshotMeta(1, 1, CONFIG);
  private static final SnapshotInfo RECEIVED =
      new SnapshotInfo(SnapshotInfo.LOGICAL_OBJECTS, 9, 1, 0, CONFIG);

  private final SimulatedFiles files = new SimulatedFiles();
  private final List<LogEntry> entries = new ArrayList<>();
  private final ListLog log = new ListLog(() -> entries);
  private final Queue<Runnable> longTasks = new ArrayDeque<>();
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final GroupEventLoop loop =
      new GroupEventLoop(
          channel.eventLoop(),
          () -> 0,
          null,
          Duration.ofHours(1).toNanos(),
          fatal -> {
            throw new AssertionError(fatal);
          });
  private DurableSnapshots saved;
  private SnapshotResources resources;
  private Path file;
  private int unreadable;

  @BeforeEach
  void writeSnapshot() throws IOException {
    files.createDirectories(Path.of("/data"));
    SnapshotStore store = SnapshotStore.open(files, Path.of("/data"), 0);
    try (SnapshotWriter writer = store.write(0, "uid", META)) {
      writer.write(new byte[300_000]);
      writer.commit();
    }
    file = store.newest(0).orElseThrow().path();
    saved =
        new DurableSnapshots(0, store, log, AppliedPosition.beginning(CONFIG), Optional.of(META));
    WorkerPools pools =
        new WorkerPools(null, null, longTasks::add, null, null, null, null, null, () -> 0);
    resources = SnapshotResources.of(SnapshotConfig.DEFAULT, store, null, pools);
  }

  @AfterEach
  void closeLoop() {
    channel.close();
  }

  @Test
  void reportsMissingFile() throws IOException {
    files.delete(file);
    send(ChunkedSnapshotObjects::new);
    assertThat(unreadable).isOne();
  }

  @Test
  void reportsChecksumMismatch() {
    files.bytes(file)[200_000] ^= 1;
    send(ChunkedSnapshotObjects::new);
    assertThat(unreadable).isOne();
  }

  @Test
  void doesNotBlameFileForErrorOfProgram() {
    send(
        () -> {
          throw new IllegalStateException("asked to throw");
        });
    assertThat(unreadable).isZero();
  }

  /** Else a follower that always needs so long would never catch up. */
  @Test
  void installsSnapshotIfLeaderStartsAgainWhileLastObjectIsWritten() {
    RaftCore core = core();
    entries.addAll(Collections.nCopies(9, LogEntry.of(1, EntryType.APP_LOG, new byte[0])));
    NuRaftSnapshotReceiver receiver =
        new NuRaftSnapshotReceiver(
            new Member(),
            core,
            loop,
            saved,
            ChunkedSnapshotObjects::new,
            resources,
            (request, responder, answer) -> answer.run());
    Responses responses = new Responses();
    receiver.receive(object(0, false), responses);
    runTasks();
    receiver.receive(object(1, true), responses);

    receiver.receive(object(0, false), responses);
    runTasks();

    assertThat(saved.index()).isEqualTo(RECEIVED.lastLogIndex());
    assertThat(core.commitIndex()).isEqualTo(RECEIVED.lastLogIndex());
    receiver.receive(object(0, false), responses);
    assertThat(responses.last.context()).as("says that it has the snapshot").isNotEmpty();
  }

  private static RequestFrame object(long number, boolean done) {
    LogEntry entry = new SnapshotSyncRequest(RECEIVED, number, done, new byte[1]).toEntry(1);
    return RequestFrame.legacy(
        MessageType.INSTALL_SNAPSHOT_REQUEST, 2, 1, 1, 1, 9, 9, List.of(entry));
  }

  private void send(Supplier<ObjectSnapshots> objects) {
    new NuRaftSnapshotSender(new Member(), leader(), loop, saved, objects, resources, null)
        .send(ServerConfig.voter(2, "host:2", ""), META, () -> unreadable++, () -> {});
    runTasks();
  }

  private void runTasks() {
    while (!longTasks.isEmpty()) {
      longTasks.remove().run();
      channel.runPendingTasks();
    }
  }

  private RaftCore core() {
    RaftConfig config = RaftConfig.of(Duration.ofMillis(100), Duration.ofMillis(10));
    return new RaftCore(
        config, 1, CONFIG, Optional.empty(), HardState.INITIAL, log, new SplittableRandom(1), 0);
  }

  private RaftCore leader() {
    RaftCore core = core();
    long now = Duration.ofSeconds(1).toNanos();
    core.tick(false, now);
    while (core.hasReady()) {
      core.persisted(core.takeReady().sequence(), now);
    }
    assertThat(core.role()).isEqualTo(Role.LEADER);
    return core;
  }

  private static final class Responses implements Responder {
    ResponseFrame last;

    @Override
    public void respond(ResponseFrame response) {
      last = response;
    }

    @Override
    public void drop() {
      throw new AssertionError("the connection is closed");
    }
  }

  private final class Member extends GroupEventLoopTest.Member implements ReplicaHandle {
    @Override
    public MemberLog log() {
      return (MemberLog)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {MemberLog.class},
              (proxy, method, arguments) -> method.invoke(log, arguments));
    }

    @Override
    public int groupId() {
      return 0;
    }

    @Override
    public int serverId() {
      return 1;
    }

    @Override
    public String uid() {
      return "uid";
    }

    @Override
    public void refreshStatus() {}
  }
}
