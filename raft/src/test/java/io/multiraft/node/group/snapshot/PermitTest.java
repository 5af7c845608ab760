package io.multiraft.node.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.loop.AsyncSemaphore;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PermitTest {
  private final AsyncSemaphore permits = new AsyncSemaphore(1);
  private final Queue<Runnable> loop = new ArrayDeque<>();

  private Permit acquire(long fileBytes) {
    Permit permit = new Permit(permits, loop::add);
    permit.acquire("", SnapshotResources.transferShares(fileBytes), () -> {});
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
    Permit large = acquire(Long.MAX_VALUE);
    Permit small = acquire(1);
    runLoop();
    assertThat(small.isHeld()).isFalse();
    large.release();
    runLoop();
    assertThat(small.isHeld()).isTrue();
  }

  @Test
  void cancelsOnlyWhileItIsInLine() {
    Permit granted = acquire(Long.MAX_VALUE);
    Permit first = acquire(Long.MAX_VALUE);
    Permit second = acquire(Long.MAX_VALUE);

    assertThat(granted.tryCancel()).isFalse();
    assertThat(first.tryCancel()).isTrue();
    runLoop();
    assertThat(granted.isHeld()).isTrue();

    granted.release();
    runLoop();
    assertThat(first.isHeld()).isFalse();
    assertThat(second.isHeld()).isTrue();
  }

  @Test
  void returnsPermitThatWasOnItsWayOnce() {
    Permit permit = acquire(Long.MAX_VALUE);
    permit.release();
    runLoop();
    assertThat(permit.isHeld()).isFalse();
    permit.release();
    assertThat(permits.tryAcquire()).isTrue();
    assertThat(permits.tryAcquire(1)).isFalse();
  }
}
