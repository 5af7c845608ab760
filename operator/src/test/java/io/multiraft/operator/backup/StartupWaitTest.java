package io.multiraft.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InterruptedIOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StartupWaitTest {
  private final AtomicLong nanos = new AtomicLong();
  private final StartupWait wait = new StartupWait(nanos::get);

  /** Each look takes a fifth of the limit. */
  private int looksIfConnectedAt(int look) throws InterruptedIOException {
    AtomicInteger looks = new AtomicInteger();
    wait.waitWhile(
        () -> {
          nanos.addAndGet(StartupWait.LONGEST.toNanos() / 5);
          return looks.incrementAndGet() < look;
        });
    return looks.get();
  }

  @Test
  void endsWhenTheNodesAreConnected() throws InterruptedIOException {
    assertThat(looksIfConnectedAt(2)).isEqualTo(2);
  }

  @Test
  void laterBackupsDoNotWaitAgain() throws InterruptedIOException {
    assertThat(looksIfConnectedAt(20)).isEqualTo(5);
    assertThat(looksIfConnectedAt(20)).isZero();
  }
}
