package io.multiraft.testing;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.runtime.GroupStateMachines;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.runtime.NodeThreads;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** One node of a cluster: its disk, and its process while it runs. */
final class ClusterNode {
  private final int id;
  private final ClusterNetwork network;
  private final History history;
  private final UnaryOperator<NodeConfig.Builder> options;
  private final GroupStateMachines machines = new GroupStateMachines(Optional.empty());
  private final Path directory;
  private final ClusterDisk disk;

  /** Empty while the node is down. */
  private volatile Optional<MultiraftNode> running = Optional.empty();

  private NodeRef ref;

  ClusterNode(
      int id, ClusterNetwork network, History history, UnaryOperator<NodeConfig.Builder> options)
      throws IOException {
    this.id = id;
    this.network = network;
    this.history = history;
    this.options = options;
    this.directory = Files.createTempDirectory("multiraft-test-");
    this.disk = new ClusterDisk(directory);
  }

  int id() {
    return id;
  }

  String endpoint() {
    return ClusterNetwork.endpoint(id);
  }

  NodeRef ref() {
    return ref;
  }

  ClusterDisk disk() {
    return disk;
  }

  boolean isRunning() {
    return running.isPresent();
  }

  void register(int groupId, StateMachineFactory factory) {
    machines.register(groupId, factory);
  }

  synchronized void start() throws IOException {
    NodeConfig config =
        options
            .apply(
                NodeConfig.builder(
                    disk.data(), id, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
            .plaintextPeers()
            .advertise(endpoint())
            .build();
    MultiraftNode node =
        MultiraftNode.start(
            config,
            machines,
            new NodeServices(Protocols.none(), false, 0, PeerMeta.NONE),
            NodeThreads.named(),
            this::endedItself,
            disk,
            sockets -> network.of(id, sockets));
    machines.setMembers(node.groups()::byId);
    network.listening(id, node.address());
    ref = node.self();
    running = Optional.of(node);
    history.add("node " + id + " starts");
    new LeaderNotes(id, node.groups(), history).run();
  }

  /** A node ends itself when a sync of its log has failed. */
  private void endedItself(Throwable cause) {
    if (running.isPresent()) {
      history.add("node " + id + " ends itself: " + cause);
      CompletableFuture.runAsync(this::kill); // waits for the thread that calls this
    }
  }

  CompletableFuture<Void> add(GroupSpec spec) {
    return running
        .orElseThrow(() -> new IllegalStateException("node " + id + " is down"))
        .groups()
        .add(List.of(spec))
        .thenAccept(
            results -> {
              if (results.get(0) instanceof AddResult.Refused refused) {
                throw refused.why();
              }
            });
  }

  Optional<RaftServer> server(int groupId) {
    return running.flatMap(node -> node.groups().byId(groupId));
  }

  Optional<GroupStatus> status(int groupId) {
    return running.flatMap(node -> node.groups().status(groupId));
  }

  synchronized void kill() {
    if (running.isEmpty()) {
      return;
    }
    history.add("node " + id + " loses its power");
    MultiraftNode ended = running.get();
    running = Optional.empty();
    network.gone(id);
    disk.powerOff();
    ended.shutdown(0);
    try {
      disk.losePower();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized void close() {
    disk.slow(Duration.ZERO);
    running.ifPresent(node -> node.shutdown(0));
    running = Optional.empty();
    try {
      new NioFileLayer().deleteDirectory(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
