package io.multiraft.node.group.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.LogStorage;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CustomLogStorageTest {
  /** Keeps the result of all batches in memory. */
  private static class Stored implements LogStorage {
    Contents contents;
    int closes;

    @Override
    public Optional<Contents> open() {
      return Optional.ofNullable(contents);
    }

    @Override
    public void write(Batch batch) {
      List<byte[]> entries = new ArrayList<>();
      if (contents != null) {
        int kept = (int) (batch.appendFromIndex() - contents.firstIndex());
        if (kept <= contents.entries().size()) {
          int forgotten = (int) (batch.keepFromIndex() - contents.firstIndex());
          entries.addAll(contents.entries().subList(forgotten, kept));
        }
      }
      entries.addAll(batch.entries());
      contents = new Contents(batch.state(), batch.keepFromIndex(), entries);
    }

    @Override
    public void close() {
      closes++;
    }
  }

  private static LogStorage.Batch batch(int state, long keep, long from, int... entries) {
    List<byte[]> bytes = new ArrayList<>();
    for (int entry : entries) {
      bytes.add(new byte[] {(byte) entry});
    }
    return new LogStorage.Batch(new byte[] {(byte) state}, keep, from, bytes);
  }

  /** Compares merged random batches with the same batches written separately. */
  @Test
  void mergedBatchesEqualSeparateOnes() {
    long seed = Long.getLong("multiraft.seed", System.nanoTime());
    Random random = new Random(seed);
    for (int run = 0; run < 2_000; run++) {
      Stored alone = new Stored();
      Stored merged = new Stored();
      alone.write(batch(0, 1, 1, 1, 2, 3, 4));
      merged.write(batch(0, 1, 1, 1, 2, 3, 4));
      LogStorage.Batch waiting = null;
      for (int i = 1; i <= 4; i++) {
        LogStorage.Batch next = next(alone.contents, i, random);
        alone.write(next);
        waiting = waiting == null ? next : CustomLogWriter.merge(waiting, next);
      }
      merged.write(waiting);
      assertThat(merged.contents.firstIndex())
          .as("seed %d run %d", seed, run)
          .isEqualTo(alone.contents.firstIndex());
      assertThat(merged.contents.entries())
          .as("seed %d run %d", seed, run)
          .usingElementComparator(java.util.Arrays::compare)
          .isEqualTo(alone.contents.entries());
      assertThat(merged.contents.state()).isEqualTo(alone.contents.state());
    }
  }

  private static LogStorage.Batch next(LogStorage.Contents now, int number, Random random) {
    long first = now.firstIndex();
    long end = first + now.entries().size();
    if (random.nextInt(6) == 0) {
      return batch(number, end + 5, end + 5); // a snapshot takes the place of everything
    }
    long keep = first + random.nextInt((int) (end - first) + 1);
    long from = keep + random.nextInt((int) (end - keep) + 1);
    int[] entries = random.ints(random.nextInt(4), 10, 100).toArray();
    return batch(number, keep, from, entries);
  }

  private static LogEntry entry(long term, int payload) {
    return LogEntry.of(term, (byte) 1, new byte[] {(byte) payload});
  }

  private static void makeDurable(CustomLogStorage log) throws InterruptedException {
    java.util.concurrent.CountDownLatch durable = new java.util.concurrent.CountDownLatch(1);
    assertThat(log.persistStaged(null, durable::countDown)).isFalse();
    assertThat(durable.await(60, TimeUnit.SECONDS)).isTrue();
  }

  /** With the timeout for each of them, this would take 80 s. */
  @Test
  @Timeout(60)
  void hungStoragesShareOneTimeoutWhenTheyAreClosed() throws Exception {
    CompletableFuture<Void> end = new CompletableFuture<>();
    AtomicInteger closing = new AtomicInteger();
    CustomLogStorages storages = new CustomLogStorages();
    for (int groupId = 1; groupId <= 400; groupId++) {
      Stored hung =
          new Stored() {
            @Override
            public void close() {
              closing.incrementAndGet();
              end.join();
            }
          };
      storages.register(groupId, CustomLogStorage.open(hung, groupId, "uid", false));
    }
    try {
      storages.close(TimeUnit.MILLISECONDS.toNanos(200));
      Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> closing.get() == 400);
    } finally {
      end.complete(null);
    }
  }

  @Test
  void restoresLogAfterReopen() throws Exception {
    Stored stored = new Stored();
    CustomLogStorage log = CustomLogStorage.open(stored, 7, "uid", false);
    log.append(1, List.of(entry(1, 1), entry(1, 2), entry(2, 3), entry(2, 4)));
    log.stage(new HardState(2, 1, 3));
    makeDurable(log);
    SnapshotMeta meta =
        new SnapshotMeta(2, 1, ClusterConfig.initial(List.of(ServerConfig.voter(1, "a:1", ""))));
    log.compact(3, meta);
    log.append(4, List.of(entry(3, 5)));
    makeDurable(log);

    CustomLogStorage again = CustomLogStorage.open(stored, 7, "uid", true);
    assertThat(again.hardState()).isEqualTo(new HardState(2, 1, 3));
    assertThat(again.snapshot()).contains(meta);
    assertThat(again.firstIndex()).isEqualTo(3);
    assertThat(again.lastIndex()).isEqualTo(4);
    assertThat(again.term(2)).isEqualTo(1);
    assertThat(again.entries(3, 4, 100, 10)).containsExactly(entry(2, 3), entry(3, 5));
  }

  /** A table of entries has no first index while it is empty. */
  @Test
  void ignoresFirstIndexOfStorageWithoutEntries() throws Exception {
    Stored stored = new Stored();
    CustomLogStorage log = CustomLogStorage.open(stored, 7, "uid", false);
    log.reset(new SnapshotMeta(20, 1, ClusterConfig.initial(List.of())));
    makeDurable(log);
    stored.contents = new LogStorage.Contents(stored.contents.state(), 0, List.of());

    CustomLogStorage again = CustomLogStorage.open(stored, 7, "uid", true);

    assertThat(again.firstIndex()).isEqualTo(21);
    assertThat(again.lastIndex()).isEqualTo(20);
  }

  @Test
  void refusesDamagedOrForeignStorage() throws Exception {
    Stored stored = new Stored();
    CustomLogStorage log = CustomLogStorage.open(stored, 7, "uid", false);
    log.append(1, List.of(entry(1, 1)));
    log.stage(new HardState(1, 1, 0));
    makeDurable(log);
    assertThatThrownBy(() -> CustomLogStorage.open(stored, 8, "uid", true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("belongs to group 7");
    assertThatThrownBy(() -> CustomLogStorage.open(stored, 7, "another", true))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> CustomLogStorage.open(stored, 7, "uid", false))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is not empty");
    assertThatThrownBy(() -> CustomLogStorage.open(new Stored(), 7, "uid", true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("has lost its log");
    byte[] entry = stored.contents.entries().get(0);
    entry[entry.length - 1] ^= 1;
    assertThatThrownBy(() -> CustomLogStorage.open(stored, 7, "uid", true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("checksum mismatch in entry 1");
    entry[entry.length - 1] ^= 1;
    stored.contents = new LogStorage.Contents(stored.contents.state(), 1, List.of());
    assertThatThrownBy(() -> CustomLogStorage.open(stored, 7, "uid", true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("storage has entries up to 0");
    assertThat(stored.closes).as("one for each refusal").isEqualTo(5);
  }
}
