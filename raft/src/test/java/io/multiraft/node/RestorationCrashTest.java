package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.runtime.NodeThreads;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Simulates a power failure at each disk operation while a group is restored from a backup.
 * Afterwards the group must either have its whole state or not exist; the latter only if it was not
 * acknowledged.
 */
class RestorationCrashTest {
  private static final int GROUP = 7;
  private static final Path DIRECTORY = Path.of("/data");

  private final long seed = Long.getLong("multiraft.seed", System.nanoTime());
  private final Random random = new Random(seed);

  private static MultiraftNode start(SimulatedFiles files, CompletableFuture<Throwable> fatal)
      throws IOException {
    return start(files, groupId -> new CounterMachine(), fatal);
  }

  static MultiraftNode start(
      SimulatedFiles files, StateMachineFactory stateMachines, CompletableFuture<Throwable> fatal)
      throws IOException {
    NodeConfig config =
        new NodeConfig(
            DIRECTORY,
            1,
            "node-1",
            new InetSocketAddress("127.0.0.1", 0),
            "127.0.0.1:1",
            Optional.empty(),
            "default",
            TrustedProxies.NONE,
            true,
            Optional.empty(),
            100,
            10,
            10_000,
            10_000,
            1,
            1,
            SnapshotConfig.DEFAULT,
            PortLimits.DEFAULT);
    return MultiraftNode.start(
        config,
        stateMachines,
        NodeServices.of(Protocols.none()),
        NodeThreads.named(),
        fatal::complete,
        files);
  }

  static GroupSpec spec(MultiraftNode node, int groupId) {
    ServerConfig alone = ServerConfig.voter(1, "127.0.0.1:1", node.self().toAux());
    return GroupSpec.bootstrap(groupId, "uid-" + groupId, "g", "default", List.of(alone));
  }

  /** Has the commands a, b and c. */
  static byte[] backup() throws Exception {
    MultiraftNode node = start(new SimulatedFiles(), new CompletableFuture<>());
    try {
      node.groups().add(List.of(spec(node, 1))).get(30, TimeUnit.SECONDS);
      RaftServer group = node.groups().byId(1).orElseThrow();
      for (String command : List.of("a", "b", "c")) {
        append(group, command);
      }
      group.snapshot().get(30, TimeUnit.SECONDS);
      var backup = node.groups().openBackup(1).get(30, TimeUnit.SECONDS);
      byte[] bytes = backup.read(0, (int) backup.fileBytes()).get(30, TimeUnit.SECONDS).array();
      backup.close();
      return bytes;
    } finally {
      node.shutdown(0);
    }
  }

  private static void append(RaftServer group, String command) throws Exception {
    group.append(command.getBytes(StandardCharsets.UTF_8)).get(30, TimeUnit.SECONDS);
  }

  @Test
  void crashDuringRestoreLeavesWholeGroupOrNone() throws Exception {
    byte[] backup = backup();
    int groups = 0;
    for (int at = 1; ; at++) {
      SimulatedFiles files = new SimulatedFiles();
      boolean acknowledged = restoreUntil(files, at, backup);
      if (!files.isOff()) {
        assertThat(acknowledged).isTrue();
        assertThat(at).as("things done to the disk").isGreaterThan(10);
        assertThat(groups).as("groups that were there after the power had gone").isPositive();
        return;
      }
      groups += isThere(files.afterPowerCut(random), acknowledged, at) ? 1 : 0;
    }
  }

  /** Returns whether the group was acknowledged before the power failure. */
  private boolean restoreUntil(SimulatedFiles files, int at, byte[] backup) throws Exception {
    CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    MultiraftNode node = start(files, fatal);
    try {
      files.cutAt(at, random.nextBoolean());
      GroupRestore restoration = node.groups().restore(spec(node, GROUP));
      CompletableFuture<AddResult> made =
          restoration.append(ByteBuffer.wrap(backup)).thenCompose(appended -> restoration.finish());
      CompletableFuture.anyOf(made, fatal).get(30, TimeUnit.SECONDS);
      return made.isDone() && made.get() instanceof AddResult.Created;
    } catch (ExecutionException e) {
      assertThat(e).rootCause().hasMessageEndingWith("power cut");
      return false;
    } finally {
      node.shutdown(0);
    }
  }

  private boolean isThere(SimulatedFiles files, boolean acknowledged, int at) throws Exception {
    MultiraftNode node = start(files, new CompletableFuture<>());
    try {
      Optional<RaftServer> group = node.groups().byId(GROUP);
      assertThat(group.isPresent() || !acknowledged).as("cut at %d, seed %d", at, seed).isTrue();
      if (group.isPresent()) {
        CounterMachine machine =
            group.get().read(CounterMachine.class::cast).get(30, TimeUnit.SECONDS);
        Awaitility.await("cut at %d, seed %d".formatted(at, seed))
            .atMost(30, TimeUnit.SECONDS)
            .until(() -> machine.commands().equals(List.of("a", "b", "c")));
      }
      return group.isPresent();
    } finally {
      node.shutdown(0);
    }
  }
}
