package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.etcd.jetcd.api.PutRequest;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a compaction frees, and what that costs. */
class CompactionTest {
  private final RevisionStore store = new RevisionStore();

  private void put(String key) {
    store.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    store.publish();
  }

  /** Each search copies its key, so allocated memory shows how many there are. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void doesNotSearchForTheKeyOfEachChange(boolean pinned) throws Exception {
    String key = "k".repeat(10_000);
    for (int i = 0; i < 5_000; i++) {
      put(key);
    }
    RevisionStore.Pin pin = store.pin();
    if (!pinned) {
      pin.close();
    }
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    store.compact(store.revision());
    if (pinned) {
      pin.close();
      store.freeCompacted();
    }

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(500L * key.length());
    assertThat(store.bytes()).isEqualTo(128 + key.length());
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "1000, false", "1000, true"})
  void freesTheSameAmongFewAndManyUnchangedKeys(int unchanged, boolean pinned) throws Exception {
    for (int i = 0; i < unchanged; i++) {
      put("unchanged-" + i);
    }
    store.compact(store.revision());
    long unchangedBytes = store.bytes();
    List.of("a", "a", "a", "b", "c").forEach(this::put);
    store.delete(ByteString.copyFromUtf8("b"));
    store.publish();
    long upTo = store.revision();
    put("c");
    RevisionStore.Pin pin = store.pin();
    if (!pinned) {
      pin.close();
    }

    store.compact(upTo);
    assertThat(store.bytes()).isEqualTo(unchangedBytes + 3 * 129);
    if (pinned) {
      pin.close();
      store.freeCompacted();
    }

    assertThat(store.bytes()).isEqualTo(unchangedBytes + 3 * 129);
    List<String> kept = new ArrayList<>();
    store.forEachHistory(
        history -> kept.add(history.key().toStringUtf8() + ": " + history.all().size()));
    assertThat(kept).hasSize(unchanged + 2).startsWith("a: 1", "c: 2");
  }
}
