package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.EntryType;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryIndexTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void keepsPositionsLikeAMap(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    EntryIndex index = new EntryIndex();
    TreeMap<Long, Long> expected = new TreeMap<>();
    for (int step = 0; step < 2_000; step++) {
      long some = random.nextLong(index.firstIndex(), index.lastIndex() + 2);
      switch (random.nextInt(8)) {
        case 0 -> {
          index.truncate(some);
          expected.tailMap(some).clear();
        }
        case 1, 2 -> {
          long keepFrom = random.nextBoolean() ? some : index.lastIndex() + 1;
          index.compact(keepFrom, 1);
          expected.headMap(keepFrom).clear();
        }
        case 3 -> {
          index.reset(random.nextLong(1, 1L << 40), 1);
          expected.clear();
        }
        default -> {
          for (int left = random.nextInt(70); left > 0; left--) {
            long position = random.nextLong();
            index.append(1, EntryType.APP_LOG, position);
            expected.put(index.lastIndex(), position);
          }
          if (expected.computeIfPresent(some, (at, position) -> ~position) != null) {
            index.setPosition(some, expected.get(some));
          }
        }
      }
      Map<Long, Long> found = new TreeMap<>();
      for (long at = index.firstIndex(); at <= index.lastIndex(); at++) {
        found.put(at, index.position(at));
      }
      assertThat(found).as("step %d", step).isEqualTo(expected);
    }
  }
}
