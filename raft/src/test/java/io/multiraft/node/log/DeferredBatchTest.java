package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.LifecycleRecord.PeerSeen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeferredBatchTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final UUID PEER = new UUID(0, 2);

  private final SimulatedFiles files = new SimulatedFiles();
  private SteppedDriver driver;
  private NodeIdentity identity;
  private NodeLog log;
  private int durable;

  @BeforeEach
  void start() throws IOException {
    identity = NodeIdentity.open(files, DIRECTORY, 1);
    open();
  }

  private void open() throws IOException {
    driver = new SteppedDriver();
    log = NodeLog.open(files, DIRECTORY, NodeLogConfig.of(identity), driver, failure -> {});
    driver.drain();
  }

  @AfterEach
  void stop() throws IOException {
    log.close();
    identity.close();
  }

  private Batch seen(long bootNumber) {
    return new Batch(Runnable::run)
        .add(new PeerSeen(2, PEER, bootNumber, 77, 1_000))
        .onDurable(() -> durable++);
  }

  @Test
  void sharesTheSyncOfTheNextBatch() {
    log.defer(PEER, seen(1));
    assertThat(driver.step()).isFalse();
    log.submit(seen(2));
    driver.drain();
    assertThat(durable).isEqualTo(2);
    assertThat(log.metrics().syncs()).isEqualTo(1);
    assertThat(log.pendingBytes()).isZero();
    log.syncDeferred();
    assertThat(driver.step()).isFalse();
  }

  @Test
  void isSyncedOnRequest() {
    log.defer(PEER, seen(1));
    log.syncDeferred();
    driver.drain();
    assertThat(durable).isEqualTo(1);
  }

  @Test
  void replacesOnlyTheOneWithItsKey() throws IOException {
    UUID other = new UUID(0, 3);
    log.defer(other, new Batch(Runnable::run).add(new PeerSeen(3, other, 1, 77, 1_000)));
    log.defer(PEER, seen(1));
    log.defer(PEER, seen(2));
    log.close();
    assertThat(durable).isEqualTo(1);
    open();
    assertThat(log.recovered().peers()).containsOnlyKeys(PEER, other);
    assertThat(log.recovered().peers().get(PEER).bootNumber()).isEqualTo(2);
  }

  @Test
  void isWrittenWhenTheLogIsClosed() throws IOException {
    log.defer(PEER, seen(1));
    log.close();
    open();
    assertThat(log.recovered().peers()).containsKey(PEER);
  }

  @Test
  void newerBootOfAPeerCountsAlthoughItIsWrittenFirst() throws IOException {
    log.submit(seen(1));
    log.defer(PEER, seen(2));
    log.close();
    open();
    assertThat(log.recovered().peers().get(PEER).bootNumber()).isEqualTo(2);
  }
}
