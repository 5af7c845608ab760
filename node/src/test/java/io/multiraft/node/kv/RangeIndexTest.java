package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeIndexTest {
  private record Added(int number, KeyRange range, RangeIndex.Entry<Integer> entry) {}

  private final RangeIndex<Integer> index = new RangeIndex<>();

  private static ByteString key(Random random) {
    byte[] key = new byte[1 + random.nextInt(2)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (51 * random.nextInt(6));
    }
    return ByteString.copyFrom(key);
  }

  private List<Integer> at(ByteString key) {
    List<Integer> found = new ArrayList<>();
    assertThat(index.forEachAt(key, found::add)).isTrue();
    return found;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void findsWhatScanningFinds(long seed) {
    Random random = new Random(seed);
    List<Added> all = new ArrayList<>();
    for (int step = 0; step < 2_000; step++) {
      if (random.nextInt(100) < all.size()) {
        index.remove(all.remove(random.nextInt(all.size())).entry());
      } else {
        KeyRange range =
            KeyRange.of(key(random), random.nextBoolean() ? ByteString.EMPTY : key(random));
        all.add(new Added(step, range, index.add(range, step)));
      }
      ByteString key = key(random);
      assertThat(at(key))
          .containsExactlyInAnyOrderElementsOf(
              all.stream().filter(one -> one.range().contains(key)).map(Added::number).toList());
    }
  }

  @Test
  void stopsWhenVisitorSaysSo() {
    for (int number = 0; number < 10; number++) {
      index.add(KeyRange.ALL, number);
    }
    List<Integer> found = new ArrayList<>();
    assertThat(index.forEachAt(ByteString.EMPTY, number -> found.add(number) && number < 3))
        .isFalse();
    assertThat(found).containsExactly(0, 1, 2, 3);
  }

  @Test
  void ignoresSecondRemoval() {
    RangeIndex.Entry<Integer> first = index.add(KeyRange.ALL, 1);
    index.add(KeyRange.ALL, 2);
    index.remove(first);
    index.remove(first);
    assertThat(at(ByteString.EMPTY)).containsExactly(2);
  }

  /** An unbalanced tree would overflow the stack. */
  @Test
  void takesManyRangesInOrder() {
    for (int number = 100_000; number < 200_000; number++) {
      index.add(new KeyRange(ByteString.copyFromUtf8("" + number), Optional.empty()), number);
    }
    assertThat(at(ByteString.copyFromUtf8("100001"))).containsExactly(100_000, 100_001);
  }
}
