package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupTableTest {
  private final GroupTable<Integer> table = new GroupTable<>();

  @ParameterizedTest
  @ValueSource(ints = {1, 1 << 16, -7_919})
  void behavesLikeMap(int distance) {
    Random random = new Random(distance);
    Map<Integer, Integer> map = new HashMap<>();
    for (int step = 0; step < 20_000; step++) {
      int groupId = distance * random.nextInt(1 + step / 10);
      assertThat(table.get(groupId)).isEqualTo(map.get(groupId));
      if (random.nextInt(3) == 0) {
        assertThat(table.remove(groupId)).isEqualTo(map.remove(groupId) != null);
      } else {
        table.put(groupId, step);
        map.put(groupId, step);
      }
    }
  }

  /** Ids are never used again, so the slots of removed groups would fill the table. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void hasRoomAfterManyGroupsCameAndWent() {
    for (int groupId = 0; groupId < 10_000; groupId++) {
      table.put(groupId, groupId);
      assertThat(table.get(groupId)).isEqualTo(groupId);
      assertThat(table.remove(groupId)).isTrue();
    }
  }

  /** A frame for a group that seemed to be missing would be refused. */
  @Test
  void findsGroupWhileItIsReplacedAndOthersChange() {
    table.put(0, 0);
    CompletableFuture<Void> changes =
        CompletableFuture.runAsync(
            () -> {
              for (int groupId = 1; groupId < 200_000; groupId++) {
                table.put(groupId, groupId);
                table.put(0, groupId);
                table.remove(groupId / 2 + 1);
              }
            });
    int misses = 0;
    while (!changes.isDone()) {
      misses += table.get(0) == null ? 1 : 0;
    }
    changes.join();
    assertThat(misses).isZero();
  }
}
