package io.multiraft.node.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.multiraft.node.FreePorts;
import io.multiraft.node.NodeCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs {@code multiraft-node dev} like a user. */
@Execution(ExecutionMode.CONCURRENT)
class DevCommandIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  @TempDir private Path directory;
  private final int port = freeRange();
  private final List<Process> started = new ArrayList<>();

  /** Free ports for the nodes and for their second group. */
  static int freeRange() {
    List<Integer> ports;
    do {
      ports = FreePorts.next(2 * GroupPorts.STEP);
    } while (ports.get(ports.size() - 1) - ports.get(0) != ports.size() - 1);
    return ports.get(0);
  }

  @AfterEach
  void endAll() throws InterruptedException {
    for (Process process : started) {
      process.destroy();
      if (!process.waitFor(60, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    }
  }

  private Path screen() {
    return directory.resolve("screen-" + started.size());
  }

  private Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(NodeCommand.javaOptions());
    command.addAll(List.of("-cp", NodeCommand.CLASS_PATH));
    command.addAll(List.of("io.multiraft.node.process.Main", "dev"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--data", directory.resolve("data").toString()));
    started.add(null);
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(screen().toFile())
            .start();
    started.set(started.size() - 1, process);
    return process;
  }

  private void awaitReady(Process process) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              String seen = Files.readString(screen());
              assertThat(process.isAlive()).withFailMessage(() -> seen + logs()).isTrue();
              return seen.contains("Ctrl-C");
            });
  }

  /** They are deleted with the directory, also after a failure. */
  private String logs() {
    StringBuilder all = new StringBuilder();
    try (var logs = Files.newDirectoryStream(directory.resolve("data"), "*.log")) {
      for (Path log : logs) {
        all.append(log.getFileName()).append(":\n").append(Files.readString(log));
      }
    } catch (IOException e) {
      all.append(e);
    }
    return all.toString();
  }

  private static String putAndGet(int port, String key, String value) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    try {
      KVGrpc.KVBlockingStub kv =
          KVGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
      ByteString bytes = ByteString.copyFromUtf8(key);
      if (value != null) {
        kv.put(
            PutRequest.newBuilder().setKey(bytes).setValue(ByteString.copyFromUtf8(value)).build());
      }
      var found = kv.range(RangeRequest.newBuilder().setKey(bytes).build());
      return found.getCount() == 0 ? null : found.getKvs(0).getValue().toStringUtf8();
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void nodeServesGroupsAndKeepsDataAcrossRestarts() throws Exception {
    serveGroupsAndKeepDataAcrossRestarts(1);
  }

  @Test
  @Tag("long")
  void threeNodesServeGroupsAndKeepDataAcrossRestarts() throws Exception {
    serveGroupsAndKeepDataAcrossRestarts(3);
  }

  @Test
  void refusesOtherPortsForNodesThatKnowEachOther() throws Exception {
    DevDirectory data = new DevDirectory(directory.resolve("data"));
    data.create();
    data.save(new DevCluster(3, port));
    Files.createDirectory(data.data(1));

    Process moved = start("--port=" + (port + 1));

    assertThat(moved.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(moved.exitValue()).isEqualTo(1);
    assertThat(screen()).content().contains("at the ports from " + port + " on");
    assertThat(data.cluster()).hasValue(new DevCluster(3, port));
  }

  private void serveGroupsAndKeepDataAcrossRestarts(int nodes) throws Exception {
    Process first = start("--nodes=" + nodes, "--port=" + port);
    awaitReady(first);
    List<ProcessHandle> children = first.children().toList();
    assertThat(children).hasSize(nodes == 1 ? 0 : nodes);
    assertThat(putAndGet(port, "greeting", "hello")).isEqualTo("hello");

    Process add = start("add", "team-a");
    assertThat(add.waitFor()).as(Files.readString(screen())).isZero();
    int teamA = port + GroupPorts.STEP;
    assertThat(Files.readString(screen())).contains("--endpoints=127.0.0.1:" + teamA);
    assertThat(putAndGet(teamA, "greeting", null)).as("another group").isNull();

    if (nodes > 1) {
      ProcessHandle killed = children.get(0);
      killed.destroyForcibly();
      await("another process in its place")
          .atMost(PATIENCE)
          .until(
              () -> {
                List<ProcessHandle> now = first.children().toList();
                return now.size() == nodes && !now.contains(killed);
              });
    }

    // like a crash of the terminal; the nodes must exit as well
    List<ProcessHandle> running = first.children().toList();
    first.destroyForcibly().waitFor();
    await().atMost(PATIENCE).until(() -> running.stream().noneMatch(ProcessHandle::isAlive));

    awaitReady(start());
    assertThat(putAndGet(port + nodes - 1, "greeting", null)).isEqualTo("hello");
  }

  @Test
  void saysWhatIsWrongWithItsDirectory() throws Exception {
    Path file = Files.createFile(directory.resolve("data"));

    assertThat(start("--port=" + port).waitFor()).isEqualTo(1);
    assertThat(screen()).content().contains(file + ": a file with this name is in the way");
  }

  @Test
  void secondStartKeepsThePortOfTheRunningCluster() throws Exception {
    awaitReady(start("--port=" + port));

    assertThat(start("--port=" + (port + 1)).waitFor()).isEqualTo(1);
    assertThat(new DevDirectory(directory.resolve("data")).cluster())
        .hasValue(new DevCluster(1, port));
  }

  @Test
  void addDoesNotPrintThePortOfAnotherProgram() throws Exception {
    awaitReady(start("--port=" + port));
    try (ServerSocket other =
        new ServerSocket(port + GroupPorts.STEP, 1, InetAddress.getLoopbackAddress())) {
      assertThat(start("add", "team-a").waitFor()).isZero();
      assertThat(screen())
          .content()
          .contains("--endpoints=http://team-a.localhost:" + port)
          .doesNotContain("127.0.0.1:" + other.getLocalPort());
    }
  }

  @Test
  void reportsPortInUse() throws Exception {
    try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      Process process = start("--port=" + other.getLocalPort());
      assertThat(process.waitFor()).isEqualTo(1);
      assertThat(Files.readString(screen())).contains("127.0.0.1:" + port + " is in use", "--port");
    }
  }
}
