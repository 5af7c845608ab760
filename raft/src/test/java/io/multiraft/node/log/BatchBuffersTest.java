package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchBuffersTest {
  private final BatchBuffers buffers = new BatchBuffers();

  @Test
  void usesArrayAgainOnlyAfterItsRelease() {
    byte[] first = buffers.take(100);
    assertThat(buffers.take(100)).isNotSameAs(first);
    buffers.release(first);
    assertThat(buffers.take(200)).isSameAs(first);
  }

  /** A slow disk lets thousands of small batches wait. */
  @Test
  void takesOnlyWhatIsNeededWhileAllSharedArraysAreInUse() {
    List<byte[]> taken =
        Stream.generate(() -> buffers.take(100)).limit(BatchBuffers.MAX_SHARED + 1).toList();
    byte[] small = taken.get(BatchBuffers.MAX_SHARED);
    assertThat(small).hasSize(100);
    buffers.release(small);
    assertThat(buffers.take(200)).hasSize(200);
  }

  @Test
  void doesNotKeepLargeArrays() {
    buffers.take(100);
    byte[] large = buffers.take(BatchBuffers.SHARED_BYTES + 1);
    assertThat(large).hasSize(BatchBuffers.SHARED_BYTES + 1);
    buffers.release(large);
    assertThat(buffers.take(100)).isNotSameAs(large);
  }
}
