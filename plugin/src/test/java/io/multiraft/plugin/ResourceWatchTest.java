package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceWatchTest {
  private static final int WATCHES = 3;

  private static final String KUBECTL =
      """
      #!/bin/sh
      case "$*" in
        *--watch*) echo '{"type": "ADDED", "object": {"metadata": {}}}'; exec sleep 600 ;;
        *) echo '{}' ;;
      esac
      """;

  /** On four processors, Java's common pool has as many threads as the console has watches. */
  @Test
  void watchesDoNotBlockOtherCalls(@TempDir Path directory) throws Exception {
    Path kubectl = Files.writeString(directory.resolve("kubectl"), KUBECTL);
    assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=4",
                "-cp",
                System.getProperty("java.class.path"),
                WatchThenGet.class.getName(),
                kubectl.toString())
            .start();
    try {
      assertThat(program.waitFor(60, TimeUnit.SECONDS)).as("the call returns").isTrue();
      assertThat(program.exitValue()).isZero();
    } finally {
      program.destroy();
    }
  }

  /** Reads a resource while watches run. */
  static final class WatchThenGet implements ResourceWatch.Handler {
    private final CountDownLatch running = new CountDownLatch(WATCHES);

    public static void main(String[] arguments) throws InterruptedException {
      Kubectl kubectl = new Kubectl(arguments[0], List.of());
      WatchThenGet handler = new WatchThenGet();
      for (int i = 0; i < WATCHES; i++) {
        ResourceWatch.start(kubectl, List.of("pods"), handler);
      }
      handler.running.await();
      kubectl.get("secret", "demo-admin");
    }

    @Override
    public void changed(JsonNode resource) {
      running.countDown();
    }

    @Override
    public void deleted(String uid) {}

    @Override
    public void failed(String why) {}
  }
}
