package io.multiraft.node.group.quiesce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.log.SteppedDriver;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.raft.Boot;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Hello;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StaleDiskGuardTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final NodeRef PEER = new NodeRef(2, new UUID(0, 2));
  private static final long BOUND = 4 << 10;
  private static final Boot FIRST = new Boot(1, 11, 0);
  private static final Boot SECOND = new Boot(2, 12, 500);
  private static final Boot THIRD = new Boot(3, 13, 900);

  private SimulatedFiles files = new SimulatedFiles();

  private interface Scene {
    void play(StaleDiskGuard register, NodeLog log);
  }

  /** Runs the remembering node once, then kills it. */
  private void life(Scene scene) throws IOException {
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
        NodeLog log = NodeLog.open(files, DIRECTORY, NodeLogConfig.of(identity), failure -> {})) {
      NodeRef self = new NodeRef(identity.nodeId(), identity.incarnation());
      StaleDiskGuard register =
          new StaleDiskGuard(self, log, log.recovered().peers().values(), Runnable::run);
      scene.play(register, log);
    }
    files = files.afterKill();
  }

  private static Hello hello(Boot... latestFirst) {
    return Hello.of(PEER.nodeId(), PEER.incarnation(), List.of(latestFirst), FrameLimits.DEFAULT);
  }

  /** The handshake of a release that does not send its boots. */
  private static Hello helloOfBefore(long bootNumber) {
    Hello full = hello(new Boot(bootNumber, 1, 0));
    return new Hello(
        1,
        full.capabilities() & ~Hello.CAPABILITY_BOOTS,
        PEER.nodeId(),
        PEER.incarnation(),
        bootNumber,
        full.maxBodyBytes(),
        List.of());
  }

  private static void admits(StaleDiskGuard register, Hello hello) {
    assertThatCode(() -> register.admit(hello).toCompletableFuture().join())
        .doesNotThrowAnyException();
  }

  private static void refuses(StaleDiskGuard register, Hello hello, String why) {
    assertThatThrownBy(() -> register.admit(hello).toCompletableFuture().join())
        .isInstanceOf(CompletionException.class)
        .hasMessageContaining(why);
  }

  @Test
  void listsRefusedNodesUntilAdmitted() throws IOException {
    life(
        (register, log) -> {
          admits(register, hello(SECOND, FIRST));
          assertThat(register.refusedNodes()).isEmpty();
          refuses(register, hello(FIRST), "its disk is an old copy");
          assertThat(register.refusedNodes())
              .containsExactly(
                  new RefusedNode(
                      PEER, "has boot number 1, but 2 was seen before: its disk is an old copy"));
          admits(register, hello(THIRD, SECOND, FIRST));
          assertThat(register.refusedNodes()).isEmpty();
        });
  }

  @Test
  void admitsNodeThatContinuesFromLastBoot() throws IOException {
    life((register, log) -> admits(register, hello(FIRST)));
    life((register, log) -> admits(register, hello(SECOND, FIRST)));
    life((register, log) -> admits(register, hello(SECOND, FIRST)));
    Boot ninth = new Boot(9, 19, 5_000);
    life((register, log) -> admits(register, hello(ninth, THIRD, SECOND, FIRST)));
    life((register, log) -> admits(register, hello(ninth)));
  }

  @Test
  void refusesLowerBootNumber() throws IOException {
    life((register, log) -> admits(register, hello(SECOND, FIRST)));
    life((register, log) -> refuses(register, hello(FIRST), "boot number 1, but 2 was seen"));
  }

  @Test
  void refusesOldCopyWithHigherBootNumber() throws IOException {
    life((register, log) -> admits(register, hello(SECOND, FIRST)));
    Boot second = new Boot(2, 99, 500);
    Boot third = new Boot(3, 98, 900);
    life((register, log) -> refuses(register, hello(second, FIRST), "a different boot 2"));
    life((register, log) -> refuses(register, hello(third, second, FIRST), "a different boot 2"));
    life((register, log) -> refuses(register, hello(THIRD, FIRST), "a different boot 2"));
    life((register, log) -> refuses(register, hello(THIRD), "has no record of boot 2"));
    life((register, log) -> admits(register, hello(THIRD, SECOND)));
  }

  @Test
  void refusesCopyOfLatestBootWithShorterLog() throws IOException {
    life(
        (register, log) -> {
          admits(register, hello(FIRST));
          register.observeDurableLog(PEER, 1, 600);
          refuses(register, hello(SECOND, FIRST), "500 bytes of log, but had 600");
          Boot thirdOfCopy = new Boot(3, 97, 2_000);
          refuses(register, hello(thirdOfCopy, SECOND, FIRST), "started boot 2 with 500 bytes");
          admits(register, hello(new Boot(2, 12, 600), FIRST));
        });
  }

  @Test
  void persistsLogOffsetAfterSufficientGrowth() throws IOException {
    life(
        (register, log) -> {
          admits(register, hello(FIRST));
          register.observeDurableLog(PEER, 1, BOUND + 5);
          register.observeDurableLog(PEER, 1, BOUND + 9);
          log.close();
          assertThat(log.metrics().batches()).as("the hello, and once more").isEqualTo(2);
        });
    life(
        (register, log) -> {
          refuses(register, hello(new Boot(2, 12, BOUND + 4), FIRST), "but had");
          admits(register, hello(new Boot(2, 12, BOUND + 5), FIRST));
        });
  }

  @Test
  void beginsNoSyncForALogOffsetUntilTheNextTick() throws IOException {
    SteppedDriver disk = new SteppedDriver();
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
        NodeLog log = NodeLog.open(files, DIRECTORY, NodeLogConfig.of(identity), disk, e -> {})) {
      NodeRef self = new NodeRef(identity.nodeId(), identity.incarnation());
      StaleDiskGuard guard = new StaleDiskGuard(self, log, List.of(), Runnable::run);
      guard.admit(hello(FIRST));
      disk.drain();

      guard.observeDurableLog(PEER, 1, BOUND + 5);
      disk.drain();
      assertThat(log.metrics().syncs()).as("only for the hello").isEqualTo(1);

      guard.tick();
      disk.drain();
      assertThat(log.metrics().syncs()).isEqualTo(2);
    }
  }

  @Test
  void keepsOneLogOffsetOfEachPeerWhileTheDiskHangs() throws IOException {
    List<NodeRef> peers = List.of(PEER, new NodeRef(3, new UUID(0, 3)));
    SteppedDriver disk = new SteppedDriver();
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
        NodeLog log = NodeLog.open(files, DIRECTORY, NodeLogConfig.of(identity), disk, e -> {})) {
      NodeRef self = new NodeRef(identity.nodeId(), identity.incarnation());
      StaleDiskGuard guard = new StaleDiskGuard(self, log, List.of(), Runnable::run);
      for (NodeRef peer : peers) {
        guard.admit(
            Hello.of(peer.nodeId(), peer.incarnation(), List.of(FIRST), FrameLimits.DEFAULT));
      }
      disk.drain();

      for (long offset = BOUND; offset <= 100 * BOUND; offset += BOUND) {
        for (NodeRef peer : peers) {
          guard.observeDurableLog(peer, 1, offset);
        }
        guard.tick();
      }
      disk.drain();

      assertThat(log.metrics().batches()).as("a hello and an offset of each").isEqualTo(4);
    }
    life((guard, log) -> refuses(guard, hello(new Boot(2, 12, 100 * BOUND - 1), FIRST), "but had"));
  }

  /** In an idle cluster, each node's log has only these records, and so grows like this one. */
  @Test
  void manyIdleNodesDoNotKeepEachOtherWriting() throws IOException {
    List<NodeRef> peers =
        IntStream.rangeClosed(2, 100).mapToObj(id -> new NodeRef(id, new UUID(0, id))).toList();
    life(
        (register, log) -> {
          for (NodeRef peer : peers) {
            admits(
                register,
                Hello.of(peer.nodeId(), peer.incarnation(), List.of(FIRST), FrameLimits.DEFAULT));
          }
          long offset = log.durableOffset();
          peers.forEach(peer -> register.observeDurableLog(peer, 1, offset));
          log.close();
          assertThat(log.metrics().batches()).as("only the hellos").isEqualTo(peers.size());
        });
  }

  @Test
  void ignoresHeartbeatOfOtherBoot() throws IOException {
    life(
        (register, log) -> {
          admits(register, hello(SECOND, FIRST));
          register.observeDurableLog(PEER, 1, 9_999);
          register.observeDurableLog(PEER, 3, 9_999);
          register.observeDurableLog(new NodeRef(3, new UUID(0, 3)), 1, 9_999);
          admits(register, hello(THIRD, SECOND));
        });
  }

  @Test
  void comparesOnlyBootNumberOfOlderReleases() throws IOException {
    life((register, log) -> admits(register, helloOfBefore(4)));
    life((register, log) -> refuses(register, helloOfBefore(3), "boot number 3, but 4 was seen"));
    Boot sixth = new Boot(6, 16, 700);
    life((register, log) -> admits(register, hello(sixth)));
    life((register, log) -> refuses(register, hello(new Boot(6, 5, 700)), "a different boot 6"));
    life((register, log) -> admits(register, helloOfBefore(7)));
  }
}
