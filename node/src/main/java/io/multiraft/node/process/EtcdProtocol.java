package io.multiraft.node.process;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.RaftServer;
import io.multiraft.node.etcd.EtcdServer;
import io.multiraft.node.etcd.EtcdServerConfig;
import io.multiraft.node.etcd.EtcdTimeouts;
import io.multiraft.node.etcd.GroupEndpoint;
import io.multiraft.node.etcd.GroupResolver;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.etcd.gateway.JsonGateway;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.LeaseHolders;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.runtime.NodeContext;
import io.multiraft.node.runtime.PortProtocol;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Serves etcd's API for the groups of a node. */
public final class EtcdProtocol implements PortProtocol {
  private static final int REFUSED_CLIENT_SECONDS = 30;
  private static final int SHUTDOWN_GRACE_MILLIS = 2_000;

  private final EtcdServer server;
  private final EtcdServerConfig config;
  private final JsonGateway gateway;

  private EtcdProtocol(EtcdServer server, EtcdServerConfig config, IncompleteMessages incomplete) {
    this.server = server;
    this.config = config;
    this.gateway = new JsonGateway(server::connect, incomplete, EtcdServer.MAX_REQUEST_BYTES);
  }

  /** Returns the default configuration for this node. */
  public static EtcdServerConfig defaultConfig(NodeConfig config) {
    return new EtcdServerConfig(
        config.clusterNamespace(),
        new EtcdTimeouts(config.requestTimeoutMillis(), config.electionTimeoutMillis()));
  }

  /**
   * Starts the server.
   *
   * @param others receive the calls for groups without a member on this node
   */
  public static EtcdProtocol start(
      NodeContext node, LeaseHolders leaseHolders, EtcdServerConfig config, NodeAddresses others)
      throws IOException {
    IncompleteMessages incomplete = new IncompleteMessages("request", node.config().limits());
    EtcdServer server =
        EtcdServer.start(
            new Resolver(node.groups()),
            leaseHolders,
            node.loops(),
            incomplete,
            config,
            others,
            node.metrics().registry(),
            node.onFatal());
    node.tls().ifPresent(server::enableTls);
    server.setReadiness(() -> node.probes().whyNotReady().isEmpty());
    server.delayClientsWhile(node.probes()::isBehindOthers, node.loops().next());
    return new EtcdProtocol(server, config, incomplete);
  }

  /**
   * Completes if all members of a key-value store can apply a list of its clients; fails with a
   * status that tells what to do.
   */
  CompletableFuture<Void> requireNamedClients(RaftServer group) {
    return server.requireNamedClients(Resolver.endpoint(group));
  }

  @Override
  public void install(ChannelPipeline pipeline) {
    Channel channel = pipeline.channel();
    ConnectionOrigin origin = ConnectionOrigin.of(channel);
    server.serve(channel, origin);
    Identity identity = origin.identity();
    boolean isNode = identity instanceof Identity.Node; // it may forward calls
    if (config.whyNoClient(identity).isPresent() && !isNode) {
      // its calls fail with the reason; then the connection is useless
      channel
          .eventLoop()
          .schedule(() -> EtcdServer.closeNow(channel), REFUSED_CLIENT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Returns the way to the same services for HTTP/1.1 connections. */
  JsonGateway gateway() {
    return gateway;
  }

  @Override
  public void close() {
    server.shutdown(SHUTDOWN_GRACE_MILLIS);
  }

  /** Finds groups that are key-value stores. */
  private record Resolver(GroupManager groups) implements GroupResolver {
    @Override
    public Optional<GroupEndpoint> byName(String namespace, String name) {
      return groups.byName(namespace, name).filter(Resolver::isStore).map(Resolver::endpoint);
    }

    @Override
    public Optional<GroupEndpoint> byId(int groupId) {
      return groups.byId(groupId).filter(Resolver::isStore).map(Resolver::endpoint);
    }

    @Override
    public List<GroupStatus> failedAtStart() {
      return groups.statuses().stream()
          .filter(status -> status.state() == GroupStatus.State.FAILED)
          .toList();
    }

    /** Programs that embed a node may have groups with other state machines. */
    private static boolean isStore(RaftServer server) {
      return server.stateMachine() instanceof KeyValueStateMachine;
    }

    private static GroupEndpoint endpoint(RaftServer server) {
      GroupStatus status = server.outline();
      return new GroupEndpoint(status.name(), status.namespace(), server);
    }
  }
}
