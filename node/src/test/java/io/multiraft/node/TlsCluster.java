package io.multiraft.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.multiraft.node.etcd.EtcdServerConfig;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.port.ForwardingTransport;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.process.EtcdProtocol;
import io.multiraft.node.process.ServerServices;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeContext;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.runtime.NodeThreads;
import io.multiraft.node.runtime.PortProtocol;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import io.multiraft.node.runtime.Probes;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;

/**
 * Nodes in this process that serve etcd's API over TLS, with a common authority. A node with
 * provider null has no TLS.
 */
final class TlsCluster implements AutoCloseable {
  static final String TOKEN = "test-token";
  static final int POLL_MILLIS = 50;

  final TestPki pki = new TestPki("ca");
  private final Path directory;
  private final boolean plaintextPeers;
  private final PortLimits limits;
  private final UnaryOperator<EtcdServerConfig> etcd;
  private final boolean connected;
  private final Set<Integer> secured = new HashSet<>();
  private final Map<Integer, Integer> ports = new TreeMap<>();
  private final Map<Integer, MultiraftNode> nodes = new TreeMap<>();
  private final Map<Integer, MeterRegistry> meters = new TreeMap<>();
  private final Map<Integer, WatchedProbes> probes = new TreeMap<>();
  private final Map<Integer, NodeRef> refs = new TreeMap<>();

  TlsCluster(
      Path directory, boolean plaintextPeers, PortLimits limits, TlsConfig.Provider... providers)
      throws Exception {
    this(UnaryOperator.identity(), directory, plaintextPeers, limits, providers);
  }

  /**
   * @param etcd changes the default configuration
   */
  TlsCluster(
      UnaryOperator<EtcdServerConfig> etcd,
      Path directory,
      boolean plaintextPeers,
      PortLimits limits,
      TlsConfig.Provider... providers)
      throws Exception {
    this(true, etcd, directory, plaintextPeers, limits, providers);
  }

  private TlsCluster(
      boolean connected,
      UnaryOperator<EtcdServerConfig> etcd,
      Path directory,
      boolean plaintextPeers,
      PortLimits limits,
      TlsConfig.Provider... providers)
      throws Exception {
    this.connected = connected;
    this.etcd = etcd;
    this.directory = directory;
    this.plaintextPeers = plaintextPeers;
    this.limits = limits;
    Files.writeString(directory.resolve("token"), TOKEN);
    for (int id = 1; id <= providers.length; id++) {
      ports.put(id, FreePorts.next());
    }
    for (int id = 1; id <= providers.length; id++) {
      pki.mount(tlsDirectory(id), pki.node(id));
      start(id, providers[id - 1]);
    }
  }

  /** Starts nodes that open no connections, neither to each other nor to a member's address. */
  static TlsCluster isolated(
      Path directory, boolean plaintextPeers, TlsConfig.Provider... providers) throws Exception {
    return new TlsCluster(
        false, UnaryOperator.identity(), directory, plaintextPeers, PortLimits.DEFAULT, providers);
  }

  Path tlsDirectory(int id) {
    return directory.resolve("tls-" + id);
  }

  void start(int id, TlsConfig.Provider provider) throws IOException {
    start(id, provider, new NioFileLayer());
  }

  void start(int id, TlsConfig.Provider provider, FileLayer files) throws IOException {
    if (provider != null) {
      secured.add(id);
    }
    NodeConfig config =
        new NodeConfig(
            directory.resolve("node-" + id),
            id,
            "node-" + id,
            address(id),
            "127.0.0.1:" + ports.get(id),
            Optional.of(directory.resolve("token")),
            "default",
            TrustedProxies.of(List.of("127.0.0.1/32")),
            plaintextPeers,
            Optional.ofNullable(provider)
                .map(
                    known ->
                        new TlsConfig(
                            TestPki.files(tlsDirectory(id)), TestPki.CLUSTER, known, POLL_MILLIS)),
            500,
            50,
            10_000,
            10_000,
            2,
            2,
            SnapshotConfig.DEFAULT,
            limits);
    ServerServices services = new ServerServices();
    NodeAddresses others =
        connected
            ? NodeAddresses.of(ports.values().stream().map(port -> "127.0.0.1:" + port).toList())
            : NodeAddresses.NONE;
    Protocols protocols =
        services.protocols(config, etcd.apply(EtcdProtocol.defaultConfig(config)), others);
    MultiraftNode node =
        MultiraftNode.start(
            config,
            services.keyValueStores(),
            NodeServices.of(keepingProbes(id, protocols)),
            NodeThreads.named(),
            MultiraftNode::halt,
            files,
            sockets -> connected ? sockets : unreachable(sockets));
    meters.put(id, protocols.meters());
    nodes.put(id, node);
    refs.put(id, node.self());
  }

  private Protocols keepingProbes(int id, Protocols protocols) {
    PortProtocol.Factory http2 =
        node -> {
          probes.put(id, new WatchedProbes(node.probes(), new AtomicBoolean()));
          return protocols
              .http2()
              .orElseThrow()
              .start(
                  new NodeContext(
                      node.config(),
                      node.self(),
                      node.bootNumber(),
                      node.groups(),
                      node.loops(),
                      node.tls(),
                      probes.get(id),
                      node.metrics(),
                      node.onFatal()));
        };
    return new Protocols(protocols.http1(), Optional.of(http2), protocols.meters());
  }

  /** The probes that etcd's API gets, and whether they have ever said that the node is behind. */
  record WatchedProbes(Probes real, AtomicBoolean saidBehind) implements Probes {
    @Override
    public Optional<String> whyNotAlive() {
      return real.whyNotAlive();
    }

    @Override
    public Optional<String> whyNotReady() {
      return real.whyNotReady();
    }

    @Override
    public boolean isBehindOthers() {
      boolean isBehind = real.isBehindOthers();
      saidBehind.compareAndSet(false, isBehind);
      return isBehind;
    }
  }

  WatchedProbes probes(int id) {
    return probes.get(id);
  }

  private static NodeTransport unreachable(NodeTransport sockets) {
    return new ForwardingTransport(sockets) {
      @Override
      public Future<Channel> connect(
          EventLoop loop, String host, int port, ChannelHandler initializer) {
        return loop.newFailedFuture(new ConnectException("this node is isolated"));
      }
    };
  }

  void stop(int id) {
    nodes.remove(id).shutdown(5_000);
  }

  InetSocketAddress address(int id) {
    return new InetSocketAddress("127.0.0.1", ports.get(id));
  }

  MultiraftNode node(int id) {
    return nodes.get(id);
  }

  /** Returns a node's metrics without connecting to it. */
  MeterRegistry meters(int id) {
    return meters.get(id);
  }

  /** Reads a sample of a node's metrics as an administrator; 0 if it does not exist. */
  double metric(int id, TestPki issuer, String name) throws Exception {
    return samples(id, issuer).getOrDefault(name, 0.0);
  }

  /** Returns how many connections a node has refused for a reason. */
  double refused(int id, String reason) throws Exception {
    return metric(id, pki, "multiraft_port_refused_total{reason=\"" + reason + "\"}");
  }

  /** Returns a node's metrics by name and labels. */
  Map<String, Double> samples(int id, TestPki issuer) throws Exception {
    try (RawClient plain = RawClient.plain(address(id));
        RawClient admin =
            secured.contains(id)
                ? plain.secure(issuer.clientContext(issuer.admin()), "TLSv1.3", Optional.empty())
                : plain) {
      Map<String, Double> samples = new TreeMap<>();
      String page = admin.http("GET", "/metrics", Optional.empty()).replace("\r", "");
      page.lines()
          .filter(line -> line.matches("[a-z_]+(\\{.*\\})? [-+0-9.eE]+"))
          .forEach(
              line -> {
                int space = line.lastIndexOf(' ');
                samples.put(
                    line.substring(0, space), Double.parseDouble(line.substring(space + 1)));
              });
      return samples;
    }
  }

  /** Creates a group on every node and waits until it can be read. */
  void addGroup(int groupId, String name) throws Exception {
    addGroup(groupId, name, List.copyOf(nodes.keySet()));
  }

  /** Creates a group on some nodes and waits until it can be read. */
  void addGroup(int groupId, String name, List<Integer> ids) throws Exception {
    List<ServerConfig> members =
        ids.stream()
            .map(id -> ServerConfig.voter(id, "127.0.0.1:" + ports.get(id), refs.get(id).toAux()))
            .toList();
    GroupSpec spec = GroupSpec.bootstrap(groupId, "uid-" + groupId, name, "default", members);
    for (int id : ids) {
      for (AddResult result : nodes.get(id).groups().add(List.of(spec)).get(30, TimeUnit.SECONDS)) {
        if (result instanceof AddResult.Refused refused) {
          throw refused.why();
        }
      }
    }
    ids.forEach(id -> awaitReadable(id, groupId));
  }

  /** Waits until every running node can read the group. */
  void awaitGroup(int groupId) {
    nodes.keySet().forEach(id -> awaitReadable(id, groupId));
  }

  /**
   * Waits until a node knows where to forward a group's calls. Its first search also connects to
   * the others, and may time out on a busy machine.
   */
  void awaitFound(int id, String group) throws Exception {
    SSLContext tls = pki.clientContext(pki.client(TestPki.uri("group/default/" + group)));
    String answer =
        Awaitility.await("node " + id + " finds group " + group)
            .atMost(60, TimeUnit.SECONDS)
            .until(
                () -> listMembers(id, group, tls),
                last -> !last.contains("not every other node answered"));
    assertThat(answer).startsWith("HTTP/1.1 200");
  }

  private String listMembers(int id, String group, SSLContext tls) throws Exception {
    String request =
        "POST /v3/cluster/member/list HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
            + ("Multiraft-Group: " + group + "\r\nContent-Length: 2\r\n\r\n{}");
    try (RawClient plain = RawClient.plain(address(id));
        RawClient client =
            secured.contains(id) ? plain.secure(tls, "TLSv1.3", Optional.empty()) : plain) {
      client.send(request.getBytes(US_ASCII));
      return new String(client.receiveAll(), US_ASCII);
    }
  }

  private void awaitReadable(int id, int groupId) {
    Awaitility.await("node " + id + " reads from group " + groupId)
        .atMost(60, TimeUnit.SECONDS)
        .ignoreException(ExecutionException.class)
        .until(
            () -> {
              RaftServer server = nodes.get(id).groups().byId(groupId).orElseThrow();
              server.readBarrier().get(60, TimeUnit.SECONDS);
              return true;
            });
  }

  /** Stops the nodes, which have nobody to transfer leaderships to. */
  @Override
  public void close() {
    nodes.values().forEach(node -> node.shutdown(0));
  }
}
