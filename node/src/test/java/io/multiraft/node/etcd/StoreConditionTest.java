package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KeyValueStateMachine;
import org.junit.jupiter.api.Test;

class StoreConditionTest {
  /** A client may cancel Observe before its read barrier has completed. */
  @Test
  void doesNotListenIfClosedBeforeOpen() {
    KeyValueStateMachine store = new KeyValueStateMachine();
    StoreCondition condition =
        new StoreCondition(store, KeyRange.ALL, Runnable::run, () -> false, failure -> {});
    condition.close();
    condition.open();
    assertThat(store.isWatched()).isFalse();
  }

  /** gRPC calls onReady as soon as the call has started. */
  @Test
  void doesNotCheckBeforeOpen() {
    int[] looks = new int[1];
    StoreCondition condition =
        new StoreCondition(
            new KeyValueStateMachine(),
            KeyRange.ALL,
            Runnable::run,
            () -> ++looks[0] > 1,
            failure -> {});
    condition.advanced();
    assertThat(looks[0]).isZero();
    condition.open();
    assertThat(looks[0]).isOne();
    condition.listenTo(KeyRange.ALL);
    assertThat(looks[0]).as("the new keys may have changed").isEqualTo(2);
  }
}
