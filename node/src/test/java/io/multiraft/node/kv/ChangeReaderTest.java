package io.multiraft.node.kv;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeReaderTest {
  private static final KeyRange WATCHED = KeyRange.ofPrefix(copyFromUtf8("watched/"));

  /** Enough to skip about 150 changes. */
  private static final int MAX_BYTES = 1_200;

  private final RevisionStore store = new RevisionStore();

  @Test
  void oneReadFindsRareChangesInALongHistory() throws KvException {
    changeOthers(1_000);
    change("watched/b", "other", "watched/a");
    changeOthers(1_000);

    Changes read = new ChangeReader(store, WATCHED, MAX_BYTES).readFrom(1);

    assertThat(read.changes())
        .map(change -> change.getKey().toStringUtf8())
        .containsExactly("watched/b", "watched/a");
    assertThat(read.upToRevision()).isEqualTo(store.revision());
  }

  @Test
  void keepsToItsLimitAfterASearch() throws KvException {
    changeOthers(1_000);
    for (int i = 0; i < 50; i++) {
      change("watched/a");
    }

    Changes read = new ChangeReader(store, WATCHED, MAX_BYTES).readFrom(1);

    assertThat(read.changes()).hasSizeBetween(1, 20);
  }

  @Test
  void scansTheLogIfTheRangeHasMoreKeysThanThereAreRevisions() throws KvException {
    for (int i = 0; i < 1_000; i++) {
      change("watched/" + i);
    }
    long from = store.nextRevision();
    changeOthers(500);

    Changes read = new ChangeReader(store, WATCHED, MAX_BYTES).readFrom(from);

    assertThat(read.upToRevision() - from).isBetween(100L, 200L);
  }

  @Test
  void searchesAWideRangeIfFewRevisionsHaveMoreChanges() throws KvException {
    change(numbered("watched/", 20_000));
    long from = store.nextRevision();
    for (int i = 0; i < 100; i++) {
      change(numbered("other/", 1_000));
    }

    Changes read = new ChangeReader(store, WATCHED, 100 * MAX_BYTES).readFrom(from);

    assertThat(read.upToRevision()).isEqualTo(store.revision());
  }

  @Test
  void scansOnIfASearchFindsMoreThanWasSkipped() throws KvException {
    changeOthers(1_000);
    for (int i = 0; i < 500; i++) {
      change("watched/a");
    }

    assertThat(new ChangeReader(store, WATCHED, MAX_BYTES).readFrom(1).changes()).isEmpty();
    assertThat(readAll(WATCHED, 1, MAX_BYTES)).hasSize(500);
  }

  private static String[] numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toArray(String[]::new);
  }

  /** As after a compaction during the read: the log still has what the histories have lost. */
  @Test
  void findsCompactedChanges() throws KvException {
    changeOthers(100);
    change("watched/a");
    change("watched/a");
    store.compact(store.revision());
    assertThat(store.freeCompacted()).isFalse();

    assertThat(readAll(WATCHED, 1, MAX_BYTES)).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void equalsTheFilteredLog(int seed) throws KvException {
    Random random = new Random(seed);
    for (int i = 0; i < 3_000; i++) {
      change(
          random
              .ints(1 + random.nextInt(3), 0, 1_000)
              .distinct()
              .mapToObj(Integer::toString)
              .toArray(String[]::new));
    }
    store.compact(500);
    assertThat(store.freeCompacted()).isFalse();
    for (int i = 0; i < 200; i++) {
      KeyRange keys = KeyRange.ofPrefix(copyFromUtf8(Integer.toString(random.nextInt(150))));
      long from = 1 + random.nextLong(store.revision());
      List<KeyValue> expected = new ArrayList<>();
      store.forEachChange(from, store.revision(), expected::add);
      expected.removeIf(change -> !keys.contains(change.getKey()));

      assertThat(readAll(keys, from, random.nextInt(MAX_BYTES))).isEqualTo(expected);
    }
  }

  @Test
  void searchesALargeRevisionInsteadOfScanningIt() throws KvException {
    change(Stream.concat(ascending(20_000, 40_000), ascending(0, 20_000)).toArray(String[]::new));
    Ranges keys =
        new Ranges(List.of(range(10_000, 10_002), range(30_000, 30_001)), new AtomicInteger());

    assertThat(readAll(keys, 1, MAX_BYTES))
        .map(change -> change.getKey().toStringUtf8())
        .containsExactly("30000", "10000", "10001");
    assertThat(keys.lookups()).hasValueLessThan(1_000);
  }

  @Test
  void readAfterALargeRevisionDoesNotRepeatIt() {
    change(ascending(0, 1_000).toArray(String[]::new));
    List<KeyValue> later = new ArrayList<>();

    store.forEachChange(store.nextRevision(), store.revision(), later::add);

    assertThat(later).isEmpty();
  }

  @Test
  void findsTheSameAsAScanInLargeRevisions() throws KvException {
    Random random = new Random(19);
    List<KeyValue> made = new ArrayList<>();
    for (int run = 1; run <= 100; run++) {
      String[] names =
          random
              .ints(1 + random.nextInt(3), 0, 3_000)
              .boxed()
              .flatMap(
                  first -> ascending(first, first + 1 + random.nextInt(1 << random.nextInt(13))))
              .distinct()
              .toArray(String[]::new);
      change(names);
      for (String name : names) {
        store
            .histories(copyFromUtf8(name), ByteString.EMPTY)
            .forEach(history -> made.addAll(history.between(store.revision(), store.revision())));
      }
      long oldest = Math.max(1, store.revision() - 6);
      if (run % 10 == 0) {
        store.compact(oldest);
        while (store.freeCompacted()) {
          assertThat(store.hasVersionsToFree()).isTrue();
        }
        store.freeChanges(() -> Long.MAX_VALUE);
      }
      Ranges keys =
          new Ranges(
              random
                  .ints(random.nextInt(12), 0, 4_000)
                  .mapToObj(first -> range(first, first + random.nextInt(300)))
                  .toList(),
              new AtomicInteger());
      made.removeIf(change -> change.getModRevision() < oldest);

      assertThat(readAll(keys, oldest, random.nextInt(100_000)))
          .isEqualTo(made.stream().filter(change -> keys.contains(change.getKey())).toList());
    }
  }

  private record Ranges(List<KeyRange> ranges, AtomicInteger lookups) implements KeySet {
    @Override
    public boolean contains(ByteString key) {
      lookups.incrementAndGet();
      return ranges.stream().anyMatch(range -> range.contains(key));
    }
  }

  private static Stream<String> ascending(int from, int to) {
    return IntStream.range(from, to).mapToObj("%05d"::formatted);
  }

  private static KeyRange range(int from, int to) {
    return KeyRange.of(copyFromUtf8("%05d".formatted(from)), copyFromUtf8("%05d".formatted(to)));
  }

  private List<KeyValue> readAll(KeySet keys, long from, int maxBytes) throws KvException {
    List<KeyValue> all = new ArrayList<>();
    for (long next = from; next <= store.revision(); ) {
      Changes read = new ChangeReader(store, keys, maxBytes).readFrom(next);
      assertThat(read.upToRevision()).isBetween(next, store.revision());
      all.addAll(read.changes());
      next = read.upToRevision() + 1;
    }
    return all;
  }

  private void changeOthers(int revisions) {
    for (int i = 0; i < revisions; i++) {
      change("other");
    }
  }

  /** In one revision, puts the keys that do not exist and deletes the others. */
  private void change(String... keys) {
    for (String name : keys) {
      ByteString key = copyFromUtf8(name);
      if (store.get(key, store.revision()) == null) {
        store.put(PutRequest.newBuilder().setKey(key).build());
      } else {
        store.delete(key);
      }
    }
    store.publish();
  }
}
