package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyTreeTest {
  /** More than two levels can hold. */
  private static final int KEYS = 3 * KeyTree.MAX_ENTRIES * KeyTree.MAX_ENTRIES;

  private final Random random = new Random(19);
  private final NavigableMap<Integer, KeyHistory> model = new TreeMap<>();
  private KeyTree tree = KeyTree.EMPTY;

  @ParameterizedTest
  @ValueSource(strings = {"ascending", "descending", "random"})
  void equalsASortedMapWhileItGrowsAndShrinks(String order) {
    for (int pass = 0; pass < 2; pass++) {
      for (int number : numbers(order)) {
        addOrRemove(number);
        assertEqualsModelAt(number);
      }
    }
    assertThat(tree.range(key(0), null)).isEmpty();
  }

  @Test
  void equalsASortedMapAfterMixedChanges() {
    for (int run = 0; run < 2_000; run++) {
      int first = random.nextInt(KEYS);
      boolean adds = random.nextBoolean();
      IntStream.range(first, first + random.nextInt(300))
          .filter(number -> model.containsKey(number) != adds)
          .forEach(this::addOrRemove);
      assertEqualsModelAt(first);
      assertThat(model.keySet()).allMatch(number -> tree.find(key(number)) != null);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 0", "32, 0", "33, 1", "40, 1", "639, 1", "640, 2", KEYS + ", 2"})
  void treeOfSortedKeysEqualsASortedMapWhileItChanges(int count, int height) {
    IntStream.range(0, count).forEach(this::addOrRemove);

    tree =
        KeyTree.ofSorted(
            model.keySet().stream().map(KeyTreeTest::key).toList(), List.copyOf(model.values()));

    assertThat(tree.height()).isEqualTo(height);
    assertThat(tree.estimateSize(key(0), null)).isBetween(count / 2L, 2L * count);
    for (int number : numbers("random")) {
      assertEqualsModelAt(number);
      addOrRemove(number);
    }
  }

  @Test
  void heightFollowsTheNumberOfKeys() {
    numbers("ascending").forEach(this::addOrRemove);
    assertThat(tree.height()).isEqualTo(2);

    numbers("random").stream().skip(KeyTree.MIN_ENTRIES).forEach(this::addOrRemove);
    assertThat(tree.height()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ascending", "random"})
  void estimatesTheSizeOfARange(String order) {
    numbers(order).forEach(this::addOrRemove);
    for (int size = 0; size < KEYS; size++) {
      int from = random.nextInt(KEYS - size);
      assertThat(tree.estimateSize(key(from), key(from + size))).isBetween(size / 2L, 2L * size);
      assertThat(tree.estimateSize(key(KEYS - size), null)).isBetween(size / 2L, 2L * size);
    }
  }

  @Test
  void changesLeaveEarlierTreesAlone() {
    numbers("random").stream().limit(KEYS / 2).forEach(this::addOrRemove);
    KeyTree earlier = tree;
    List<KeyHistory> histories = List.copyOf(model.values());

    numbers("random").forEach(this::addOrRemove);

    assertThat(list(earlier.range(key(0), null))).isEqualTo(histories);
  }

  private List<Integer> numbers(String order) {
    List<Integer> numbers = new ArrayList<>(IntStream.range(0, KEYS).boxed().toList());
    if (order.equals("descending")) {
      Collections.reverse(numbers);
    } else if (order.equals("random")) {
      Collections.shuffle(numbers, random);
    }
    return numbers;
  }

  private void addOrRemove(int number) {
    if (model.remove(number) == null) {
      model.put(number, new KeyHistory(ByteString.copyFrom(key(number))));
      tree = tree.with(key(number), model.get(number));
    } else {
      tree = tree.without(key(number));
    }
  }

  private void assertEqualsModelAt(int number) {
    assertThat(tree.find(key(number))).isSameAs(model.get(number));
    int from = Math.max(0, number - random.nextInt(100));
    int to = from + random.nextInt(200);
    assertThat(list(tree.range(key(from), key(to))))
        .isEqualTo(List.copyOf(model.subMap(from, to).values()));
    assertThat(list(tree.range(key(from), null)))
        .isEqualTo(List.copyOf(model.tailMap(from).values()));
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static List<KeyHistory> list(Iterable<KeyHistory> histories) {
    return StreamSupport.stream(histories.spliterator(), false).toList();
  }
}
