package io.multiraft.node.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NioFileLayerTest {
  private static final int NODES = 3;
  private static final int ROUNDS = 100;

  @TempDir Path directory;

  /** One of the nodes did not start, since another had just created the folder above theirs. */
  @Test
  void nodesThatStartTogetherCreateTheirCommonFolder() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(NODES);
    CyclicBarrier together = new CyclicBarrier(NODES);
    try {
      for (int round = 0; round < ROUNDS; round++) {
        Path common = directory.resolve("cluster-" + round);
        List<Future<Path>> nodes = new ArrayList<>();
        for (int node = 1; node <= NODES; node++) {
          Path own = common.resolve("node-" + node);
          nodes.add(
              threads.submit(
                  () -> {
                    together.await();
                    new NioFileLayer().createDirectories(own);
                    return own;
                  }));
        }
        for (Future<Path> node : nodes) {
          assertThat(Files.isDirectory(node.get(60, TimeUnit.SECONDS))).isTrue();
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** A node that took an unreadable identity for a missing one would create a new one. */
  @Test
  void existsReportsErrors() throws Exception {
    FileLayer files = new NioFileLayer();
    Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

    assertThat(files.exists(loop)).isTrue();
    assertThat(files.exists(directory.resolve("missing/identity"))).isFalse();
    assertThatIOException().isThrownBy(() -> files.exists(loop.resolve("identity")));
  }

  @Test
  void failedReadNamesFileAndOffset() throws Exception {
    try (FileLayer.OpenFile notAFile = new NioFileLayer().openForRead(directory)) {
      assertThatThrownBy(() -> notAFile.read(ByteBuffer.allocate(1), 7))
          .hasMessageStartingWith("cannot read " + directory + " at offset 7: ");
    }
  }

  @Test
  void failedWriteNamesTheFile() throws IOException {
    Path path = directory.resolve("file");
    try (FileLayer.OpenFile file = new NioFileLayer().create(path)) {
      assertThatIOException()
          .isThrownBy(() -> file.write(ByteBuffer.allocate(2), Long.MAX_VALUE))
          .withMessageStartingWith("cannot write " + path + ": ");
    }
  }
}
