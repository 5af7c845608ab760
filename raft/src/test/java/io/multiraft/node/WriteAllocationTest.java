package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.multiraft.node.client.ClientConfig;
import io.multiraft.node.client.RaftClient;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Memory allocated for a write by three nodes and their client, if each of many groups has one
 * write at a time. A garbage collector is slowest with such work.
 */
class WriteAllocationTest {
  private static final int GROUPS = 200;
  private static final int WRITES = 20_000;
  private static final int COMMAND_BYTES = 256;
  private static final long MAX_BYTES_PER_WRITE = 10_500;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Allocates nothing for a command. */
  private static final class Discarding implements StateMachine {
    private static final byte[] DONE = {};

    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      return Collections.nCopies(batch.size(), DONE);
    }

    @Override
    public boolean isQuick(List<CommittedEntry> batch) {
      return true;
    }

    @Override
    public Snapshot snapshot() {
      throw new UnsupportedOperationException("there are too few commands");
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("there is no snapshot");
    }

    @Override
    public void close() {}
  }

  @TempDir Path directory;

  @Test
  void writesToManyGroupsAllocateLittle() throws Exception {
    try (Launchers nodes = new Launchers(directory, 3, config -> config);
        RaftClient client = RaftClient.connect(ClientConfig.of(nodes.endpoints()))) {
      List<CompletableFuture<RaftServer>> added = new ArrayList<>();
      for (int group = 1; group <= GROUPS; group++) {
        for (RaftLauncher node : nodes.all()) {
          added.add(
              node.addGroup(
                  group, id -> new Discarding(), nodes.members(), GroupOptions.of(group)));
        }
      }
      CompletableFuture.allOf(added.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
      write(client, WRITES / 2);
      long before = allocatedBytes();
      write(client, WRITES);
      assertThat((allocatedBytes() - before) / WRITES)
          .as("bytes allocated for a write")
          .isLessThan(MAX_BYTES_PER_WRITE);
    }
  }

  private static long allocatedBytes() {
    long bytes = 0;
    for (long allocated : THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds())) {
      bytes += Math.max(0, allocated);
    }
    return bytes;
  }

  private static void write(RaftClient client, int writes) throws InterruptedException {
    AtomicInteger left = new AtomicInteger(writes);
    CountDownLatch groups = new CountDownLatch(GROUPS);
    for (int group = 1; group <= GROUPS; group++) {
      write(client, group, left, groups);
    }
    assertThat(groups.await(60, TimeUnit.SECONDS)).isTrue();
  }

  private static void write(RaftClient client, int group, AtomicInteger left, CountDownLatch all) {
    if (left.decrementAndGet() < 0) {
      all.countDown();
      return;
    }
    client
        .append(group, new byte[COMMAND_BYTES])
        .whenComplete((result, failure) -> write(client, group, left, all));
  }
}
