package io.multiraft.node.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.nuraft.FaultyWay;
import io.multiraft.nuraft.NuRaftServer;
import io.multiraft.nuraft.Options;
import io.multiraft.nuraft.ServerConfig;
import io.multiraft.nuraft.Store;
import io.multiraft.nuraft.Writes;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replaces the NuRaft servers of a cluster under load and with network faults. The result of each
 * write covers all previous writes.
 */
@Execution(ExecutionMode.CONCURRENT)
class RollingChangeTest {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(3);
  private static final long SEED = Long.getLong("multiraft.seed", System.nanoTime());

  @TempDir private Path directory;

  private final Writes writes = new Writes();
  private final AtomicBoolean writing = new AtomicBoolean(true);
  private MixedServers cluster;
  private CompletableFuture<Void> writer;

  @BeforeEach
  void makeCluster() {
    System.out.println("seed " + SEED);
    cluster = new MixedServers(directory);
  }

  @AfterEach
  void stop() {
    writing.set(false);
    cluster.close();
  }

  private void startWriting() {
    writer =
        CompletableFuture.runAsync(
            () -> {
              Random random = new Random(SEED);
              try {
                while (writing.get()) {
                  List<MixedServers.Server> all = cluster.all();
                  all.get(random.nextInt(all.size())).write(writes.next(), writes);
                  LockSupport.parkNanos(PAUSE_NANOS);
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private void awaitWrites(int more) {
    int until = writes.size() + more;
    await("writes go on")
        .atMost(MixedServers.PATIENCE)
        .until(() -> writer.isDone() || writes.size() >= until);
    assertThat(writer).as("the writer found nothing wrong").isNotDone();
  }

  private void endWriting() throws Exception {
    writing.set(false);
    writer.get(MixedServers.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private void threeOld() throws Exception {
    NuRaftServer first = cluster.startOld(1, new Options());
    cluster.leader();
    for (int id = 2; id <= 3; id++) {
      NuRaftServer other = cluster.startOld(id, new Options().waitsForJoin());
      cluster.add(id, other.endpoint());
    }
    assertThat(first.state().config().servers()).hasSize(3);
  }

  /** Adds the new server, moves leadership away from the old one, and removes that. */
  private void change(int out, int in) {
    if (cluster.server(out).state().leads()) {
      cluster.handOver(out, in);
    }
    cluster.remove(out);
    awaitWrites(20);
  }

  @Test
  void migratesFromNuRaftAndBackWithoutLosingWrites() throws Exception {
    threeOld();
    startWriting();
    awaitWrites(20);
    for (int out = 1; out <= 3; out++) {
      int in = out + 3;
      cluster.add(in, cluster.startNew(in, 0, null, "--join").endpoint());
      change(out, in);
    }
    awaitWrites(50);
    for (int out = 4; out <= 6; out++) {
      int in = out + 3;
      cluster.add(in, cluster.startOld(in, new Options().waitsForJoin()).endpoint());
      change(out, in);
    }
    endWriting();
    cluster.awaitEqual(writes);
    assertThat(cluster.all()).hasSize(3);
  }

  @Test
  void restartsOrReplacesKilledNuRaftServer() throws Exception {
    cluster.startNew(1, 0, null);
    cluster.leader();
    cluster.add(2, cluster.startNew(2, 0, null, "--join").endpoint());
    Store kept = new Store();
    NuRaftServer old = cluster.startOld(3, 0, new Options().waitsForJoin(), kept);
    cluster.add(3, old.endpoint());
    startWriting();
    awaitWrites(20);
    old.kill();
    awaitWrites(50);
    NuRaftServer again = cluster.startOld(3, old.port(), new Options(), kept);
    awaitWrites(20);
    again.kill();
    cluster.remove(3);
    cluster.add(4, cluster.startOld(4, new Options().waitsForJoin()).endpoint());
    awaitWrites(20);
    endWriting();
    cluster.awaitEqual(writes);
  }

  /** With snapshots, the entries that the server needs next are already compacted. */
  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void catchesUpNuRaftServerWithEmptyDisk(int snapshotDistance) throws Exception {
    String distance = "" + snapshotDistance;
    cluster.startNew(1, 0, null, "--snapshot-distance", distance);
    cluster.leader();
    cluster.add(2, cluster.startNew(2, 0, null, "--join").endpoint());
    NuRaftServer old = cluster.startOld(3, new Options().waitsForJoin());
    cluster.add(3, old.endpoint());
    cluster.handOver(1, 2); // so that the leader's term is above 1, the first term of a new server
    cluster.handOver(2, 1);
    startWriting();
    awaitWrites(50);
    old.kill();
    awaitWrites(50);
    // Excluded from writes, since on its own it would accept them for itself.
    try (NuRaftServer empty = NuRaftServer.start(3, old.port(), new Options())) {
      awaitWrites(100);
      endWriting();
      await("it has the same")
          .atMost(MixedServers.PATIENCE)
          .until(() -> empty.state().hash() == cluster.server(1).state().hash());
      assertThat(empty.failures()).isEmpty();
    }
    cluster.remove(3);
    cluster.awaitEqual(writes);
  }

  @Test
  void survivesConnectionsCutWithinFrames() throws Exception {
    try (FaultyWay toNew = new FaultyWay(SEED);
        FaultyWay toOld = new FaultyWay(SEED + 1)) {
      MixedServers.Server first = cluster.startNew(1, 0, toNew.endpoint());
      toNew.leadsTo(portOf(first.endpoint()));
      cluster.leader();
      NuRaftServer second = cluster.startOld(2, new Options().waitsForJoin());
      toOld.leadsTo(second.port());
      cluster.add(2, toOld.endpoint());
      NuRaftServer third = cluster.startOld(3, new Options().waitsForJoin());
      cluster.add(3, third.endpoint());
      startWriting();
      toNew.cutWithin(20_000);
      toOld.cutWithin(5_000);
      await("connections are cut")
          .atMost(MixedServers.PATIENCE)
          .until(() -> toOld.cuts() >= 10 && toNew.cuts() >= 1);
      awaitWrites(20);
      toNew.cutWithin(0);
      toOld.cutWithin(0);
      awaitWrites(20);
      endWriting();
      cluster.awaitEqual(writes);
    }
  }

  /** Only server 1 may lead: server 2 would stay leader, and writes forwarded to it are held. */
  @Test
  void stalledPeerDoesNotBlockOthers() throws Exception {
    try (FaultyWay way = new FaultyWay(SEED)) {
      cluster.startNew(1, 0, null);
      cluster.leader();
      NuRaftServer second = cluster.startOld(2, new Options().waitsForJoin());
      way.leadsTo(second.port());
      cluster.add(ServerConfig.of(2, way.endpoint()).withPriority(0));
      cluster.add(cluster.startOld(3, new Options().waitsForJoin()).asServer().withPriority(0));
      startWriting();
      awaitWrites(20);
      way.hold(true);
      awaitWrites(100);
      way.hold(false);
      awaitWrites(20);
      endWriting();
      cluster.awaitEqual(writes);
    }
  }

  private static int portOf(String endpoint) {
    return Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
  }
}
