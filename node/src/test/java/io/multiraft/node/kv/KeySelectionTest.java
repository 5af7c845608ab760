package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeySelectionTest {
  /** More than two levels of the tree can hold. */
  private static final int KEYS = 3 * KeyTree.MAX_ENTRIES * KeyTree.MAX_ENTRIES;

  private final Random random = new Random(19);
  private RevisionStore store = new RevisionStore();

  @Test
  void equalsAModelAtEachRevisionDespiteCompactionsAndRestores() throws Exception {
    BitSet existing = new BitSet();
    Map<Long, BitSet> model = new HashMap<>(Map.of(store.revision(), new BitSet()));
    for (int run = 1; run <= 2_000; run++) {
      changeSomeKeys(existing, random.nextInt(4) > 0);
      changeSomeKeys(existing, false);
      store.publish();
      model.put(store.revision(), (BitSet) existing.clone());
      if (run % 20 == 0) {
        store.compact(store.revision() - random.nextInt(5));
      }
      store.freeCompacted();
      if (run % 170 == 0) {
        restore();
      }
      for (long at = Math.max(1, store.compactedRevision()); at <= store.revision(); at++) {
        assertRandomRangeEquals(model.get(at), at);
      }
    }
  }

  private void changeSomeKeys(BitSet existing, boolean puts) {
    int from = random.nextInt(KEYS);
    int to = from + 1 + random.nextInt(1 << random.nextInt(11));
    if (puts) {
      put(from, to);
    } else {
      IntStream.range(from, to).filter(existing::get).forEach(number -> store.delete(key(number)));
    }
    existing.set(from, to, puts);
  }

  private void restore() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (var snapshot = StoreSnapshot.of(store)) {
      snapshot.writeTo(out);
    }
    store = StoreSnapshot.read(new ByteArrayInputStream(out.toByteArray()), 0);
  }

  private void assertRandomRangeEquals(BitSet existing, long revision) throws KvException {
    int from = random.nextInt(KEYS);
    int to = from + random.nextInt(1 << random.nextInt(13));
    int limit = 1 + random.nextInt(50);
    RangeRequest.Builder request = range(from, to).setLimit(limit).setRevision(revision);
    List<ByteString> keys = new ArrayList<>();
    existing.get(from, to).stream().forEach(offset -> keys.add(key(from + offset)));
    if (random.nextBoolean()) {
      request.setSortOrder(SortOrder.DESCEND);
      Collections.reverse(keys);
    }

    RangeResponse response = read(request);

    assertThat(response.getCount()).isEqualTo(keys.size());
    assertThat(response.getMore()).isEqualTo(keys.size() > limit);
    assertThat(response.getKvsList())
        .map(KeyValue::getKey)
        .isEqualTo(keys.stream().limit(limit).toList());
  }

  /** Each revision adds a key at the end and deletes the first. */
  @Test
  void readerSeesWholeRevisionsOfAQueue() throws Exception {
    put(0, KEYS);
    store.publish();
    long filled = store.revision();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              for (int head = 0; head < 100_000; head++) {
                put(head + KEYS, head + KEYS + 1);
                store.delete(key(head));
                store.publish();
              }
            });
    do {
      RangeResponse response = read(range(0, Integer.MAX_VALUE).setLimit(1));
      assertThat(response.getCount()).isEqualTo(KEYS);
      assertThat(response.getKvs(0).getKey())
          .isEqualTo(key((int) (response.getHeader().getRevision() - filled)));
    } while (!writer.isDone());
    writer.join();
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "ASCEND", "DESCEND"})
  void countsKeysBeyondTheLimitWithoutVisitingThem(SortOrder order) throws Exception {
    put(0, KEYS);
    store.publish();
    changeUncounted(100, KEYS - 100, KeyValue.newBuilder());

    assertThat(read(range(0, KEYS).setLimit(1).setSortOrder(order)).getCount()).isEqualTo(KEYS);
  }

  @Test
  void doesNotVisitRunsOfDeletedKeys() throws Exception {
    put(0, KEYS);
    IntStream.range(1, KEYS - 1).forEach(number -> store.delete(key(number)));
    store.publish();
    changeUncounted(100, KEYS - 100, KeyValue.newBuilder().setVersion(1));

    assertThat(read(range(0, KEYS)).getKvsList())
        .map(KeyValue::getKey)
        .containsExactly(key(0), key(KEYS - 1));
  }

  /** Bypasses the tree, so only a read that visits these keys sees the change. */
  private void changeUncounted(int from, int to, KeyValue.Builder change) {
    change.setModRevision(store.revision());
    store.histories(key(from), key(to)).forEach(history -> history.append(change.build()));
  }

  private void put(int from, int to) {
    IntStream.range(from, to)
        .forEach(number -> store.put(PutRequest.newBuilder().setKey(key(number)).build()));
  }

  private RangeResponse read(RangeRequest.Builder request) throws KvException {
    return new RangeReader(store).read(request.build(), store.revision());
  }

  private static RangeRequest.Builder range(int from, int to) {
    return RangeRequest.newBuilder().setKey(key(from)).setRangeEnd(key(to));
  }

  private static ByteString key(int number) {
    return ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }
}
