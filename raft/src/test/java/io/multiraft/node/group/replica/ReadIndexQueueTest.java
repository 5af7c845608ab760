package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.raft.core.ReadResult;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadIndexQueueTest {
  private final ReadIndexQueue reads = new ReadIndexQueue();

  @Test
  void saysWhatAReadWaitedForWhenItTimesOut() {
    CompletableFuture<Void> confirmed = new CompletableFuture<>();
    reads.enqueue(confirmed, 10);
    reads.complete(new ReadResult.Confirmed(reads.nextReadId().orElseThrow(), 5), 4);
    CompletableFuture<Void> unconfirmed = new CompletableFuture<>();
    reads.enqueue(unconfirmed, 10);
    assertThat(reads.nextReadId()).isPresent();

    reads.expire(11);

    assertThatThrownBy(() -> confirmed.getNow(null)).hasMessageContaining("this member to apply");
    assertThatThrownBy(() -> unconfirmed.getNow(null)).hasMessageContaining("leader to confirm");
  }
}
