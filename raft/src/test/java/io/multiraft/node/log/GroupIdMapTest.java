package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupIdMapTest {
  @Test
  void returnsTheIdsThatItWasGiven() {
    GroupIdMap<String> map = new GroupIdMap<>();
    IntStream.of(0, 1, 2, 1 << 16, Integer.MAX_VALUE).forEach(id -> map.put(id, "group " + id));
    map.remove(2);

    assertThat(map.groupIds()).containsExactlyInAnyOrder(0, 1, 1 << 16, Integer.MAX_VALUE);
    assertThat(map.get(1 << 16)).isEqualTo("group 65536");
    assertThat(map.get(2)).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 1 << 16, 1 << 20, 1_000_000})
  void spreadsRangesOfIds(int distance) {
    int slots = 1 << 15;
    IntStream ids = IntStream.range(0, 10_000).map(i -> i / 1_000 * distance + i % 1_000);
    assertThat(ids.map(id -> GroupIdMap.key(id) & (slots - 1)).distinct().count())
        .isGreaterThan(5_000);
  }
}
