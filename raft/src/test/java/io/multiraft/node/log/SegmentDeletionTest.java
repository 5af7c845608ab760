package io.multiraft.node.log;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.log.record.LifecycleRecord;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleting a segment takes many times as long as a sync, so no write waits for it. */
class SegmentDeletionTest {
  private static final FileLayer DISK = new NioFileLayer();
  private static final int PATIENCE_SECONDS = 60;

  private final CountDownLatch deleting = new CountDownLatch(1);

  /** Deletions wait for it; false makes the first one fail. */
  private final CompletableFuture<Boolean> succeeds = new CompletableFuture<>();

  private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();

  /** The writer's is the first. */
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;

  @Test
  void writesGoOnAndOtherSegmentsFollow() throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(DISK, directory, 1);
        NodeLog log = open(identity)) {
      freeSegments(log);
      submit(log, new Batch(Runnable::run).add(log.create(NodeLogTest.created(2, 1))));
      assertThat(segments()).hasSizeGreaterThan(3);
      assertThat(log.metrics().segments()).as("one is deleted at a time").isGreaterThan(2);
      succeeds.complete(true);
      await().atMost(PATIENCE_SECONDS, SECONDS).until(() -> segments().size() == 1);
      assertThat(fatal).isNotDone();
    }
  }

  /** The node then also notices that its disk hangs. */
  @Test
  void fullLogWaitsForTheDeletion() throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(DISK, directory, 1);
        NodeLog log = open(identity, 8192)) {
      freeSegments(log);
      int before = segments().size();
      GroupLog group = log.create(NodeLogTest.created(2, 1));
      for (int index = 1; index <= 20; index++) {
        group.append(index, NodeLogTest.entries(1, index, 1, 1000));
        log.submit(new Batch(task -> {}).add(group));
      }
      await()
          .atMost(PATIENCE_SECONDS, SECONDS)
          .during(Duration.ofMillis(200))
          .until(() -> log.syncInProgressNanos() > 0 && segments().size() == before);
      succeeds.complete(true);
      await().atMost(PATIENCE_SECONDS, SECONDS).until(() -> log.pendingBytes() == 0);
      assertThat(fatal).isNotDone();
    }
  }

  /** The next node in this process may use the same directory. */
  @Test
  void closeWaitsForTheDeletion() throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(DISK, directory, 1)) {
      NodeLog log = open(identity);
      freeSegments(log);
      String first = segments().get(0);
      CompletableFuture<Boolean> deletedAtClose =
          CompletableFuture.supplyAsync(
              () -> {
                log.close();
                return Files.notExists(directory.resolve(SegmentName.DIRECTORY).resolve(first));
              },
              task -> new Thread(task).start());
      threads.get(0).join();
      await()
          .atMost(PATIENCE_SECONDS, SECONDS)
          .during(Duration.ofMillis(200))
          .until(() -> !deletedAtClose.isDone());
      succeeds.complete(true);
      assertThat(deletedAtClose.get(PATIENCE_SECONDS, SECONDS)).isTrue();
    }
  }

  @Test
  void failureStopsAnIdleLogAndLeavesNoGap() throws Exception {
    List<String> before;
    try (NodeIdentity identity = NodeIdentity.open(DISK, directory, 1);
        NodeLog log = open(identity)) {
      freeSegments(log);
      before = segments();
      succeeds.complete(false);
      assertThat(fatal.get(PATIENCE_SECONDS, SECONDS))
          .hasMessageContainingAll("cannot delete an old segment: ", "read-only");
    }
    assertThat(segments()).containsAll(before);
  }

  /** Fills segments with a group and removes it; returns when the first one is being deleted. */
  private void freeSegments(NodeLog log) throws Exception {
    GroupLog group = log.create(NodeLogTest.created(1, 1));
    for (int index = 1; index <= 20; index++) {
      group.append(index, NodeLogTest.entries(1, index, 1, 1000));
      submit(log, new Batch(Runnable::run).add(group));
    }
    submit(log, new Batch(Runnable::run).add(new LifecycleRecord.GroupRemoved(1, "uid-1")));
    assertThat(deleting.await(PATIENCE_SECONDS, SECONDS)).isTrue();
  }

  private static void submit(NodeLog log, Batch batch) throws Exception {
    CountDownLatch durable = new CountDownLatch(1);
    log.submit(batch.onDurable(durable::countDown));
    assertThat(durable.await(PATIENCE_SECONDS, SECONDS)).as("durable").isTrue();
  }

  private List<String> segments() throws IOException {
    return DISK.list(directory.resolve(SegmentName.DIRECTORY)).stream()
        .filter(name -> SegmentName.sequence(name).isPresent())
        .toList();
  }

  private NodeLog open(NodeIdentity identity) throws IOException {
    return open(identity, 1 << 20);
  }

  private NodeLog open(NodeIdentity identity, long maxLogBytes) throws IOException {
    FileLayer files =
        (FileLayer)
            Proxy.newProxyInstance(
                FileLayer.class.getClassLoader(),
                new Class<?>[] {FileLayer.class},
                (proxy, method, arguments) -> {
                  if (List.of("delete", "rename").contains(method.getName())
                      && arguments[0].toString().endsWith(".seg")) {
                    beforeDeletion();
                  }
                  try {
                    return method.invoke(DISK, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
    NodeLogConfig config = new NodeLogConfig(identity, 4096, 1 << 20, 100, 100, maxLogBytes, 0);
    LogDriver driver =
        LogDriver.thread(
            task -> {
              Thread thread = new Thread(task);
              thread.setDaemon(true);
              threads.add(thread);
              return thread;
            });
    return NodeLog.open(files, directory, config, driver, fatal::complete);
  }

  private void beforeDeletion() throws Exception {
    boolean first = deleting.getCount() > 0;
    deleting.countDown();
    if (!succeeds.get(2L * PATIENCE_SECONDS, SECONDS) && first) {
      throw new IOException("read-only");
    }
  }
}
