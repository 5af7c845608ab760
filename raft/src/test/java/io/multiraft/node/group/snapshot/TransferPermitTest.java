package io.multiraft.node.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.loop.AsyncSemaphore;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class TransferPermitTest {
  private final AsyncSemaphore permits = new AsyncSemaphore(1);
  private final Queue<Runnable> loop = new ArrayDeque<>();

  private TransferPermit acquire(long fileBytes) {
    TransferPermit permit = new TransferPermit(permits, loop::add);
    permit.acquire("", fileBytes, () -> {});
    return permit;
  }

  private void runLoop() {
    while (!loop.isEmpty()) {
      loop.remove().run();
    }
  }

  @Test
  void cancelledWaitLetsSmallerFilesPass() {
    acquire(1);
    TransferPermit large = acquire(Long.MAX_VALUE);
    TransferPermit small = acquire(1);
    runLoop();
    assertThat(small.isHeld()).isFalse();
    large.release();
    runLoop();
    assertThat(small.isHeld()).isTrue();
  }

  @Test
  void returnsPermitThatWasOnItsWayOnce() {
    TransferPermit permit = acquire(Long.MAX_VALUE);
    permit.release();
    runLoop();
    assertThat(permit.isHeld()).isFalse();
    permit.release();
    assertThat(permits.tryAcquire()).isTrue();
    assertThat(permits.tryAcquire(1)).isFalse();
  }
}
