package io.multiraft.node.process;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.etcd.DefaultGroup;
import io.multiraft.node.etcd.EtcdServerConfig;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.process.OptionSet.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * The options of a node. Its methods are for after parsing, and throw an {@link
 * IllegalArgumentException} that names an invalid option.
 */
final class NodeOptions {
  private final Value<Path> data;
  private final Value<Integer> nodeId;
  private final Value<Integer> ordinal;
  private final Value<String> name;
  private final Value<String> listen;
  private final Value<String> advertise;
  private final Value<List<String>> nodes;
  private final Value<Path> tokenFile;
  private final Value<String> clusterNamespace;
  private final Value<String> defaultGroup;
  private final Value<List<String>> proxyTrusted;
  private final Value<Boolean> plaintextPeers;
  private final TlsOptions tls;
  private final Value<List<String>> groupMetrics;
  private final Value<Integer> electionTimeoutMillis;
  private final Value<Integer> heartbeatMillis;
  private final Value<Integer> shutdownTimeoutMillis;
  private final Value<Integer> requestTimeoutMillis;
  private final Value<Long> watchProgressMillis;
  private final CompactionOptions compaction;
  private final Value<Boolean> leaseReads;
  private final Value<Integer> eventLoops;
  private final Value<Integer> compilerNice;
  private final Value<Boolean> groupPorts;
  private final Value<Boolean> endWithStdin;

  NodeOptions(OptionSet options) {
    data = options.required("--data", "DIR", Path.class, "Data directory.");
    nodeId =
        options.optional(
            "--node-id",
            "N",
            Integer.class,
            "The node's id, 1 or higher; fixed at the first start.");
    ordinal =
        options.optional(
            "--ordinal",
            "N",
            Integer.class,
            "Instead of --node-id: the ordinal of a StatefulSet's pod. The id is one higher.");
    name =
        options.optional(
            "--name", "NAME", String.class, "Name in logs and status; default node-<id>.");
    listen =
        options.withDefault(
            "--listen", "HOST:PORT", "0.0.0.0:2379", "Address to listen on; default 0.0.0.0:2379.");
    advertise =
        options.optional(
            "--advertise",
            "HOST:PORT",
            String.class,
            "Address at which other nodes reach this one; default --listen, with the"
                + " machine's name instead of a wildcard.");
    nodes =
        options.list(
            "--nodes",
            "HOST:PORT",
            "The cluster's nodes, to forward calls for groups without a member here; a name"
                + " may stand for several. Default in Kubernetes: all pods of the headless Service"
                + " that --advertise belongs to.");
    tokenFile =
        options.optional(
            "--token-file",
            "FILE",
            Path.class,
            "File with the token that calls under /v1 must carry; without it they are"
                + " refused.");
    clusterNamespace =
        options.withDefault(
            "--cluster-namespace",
            "NAME",
            "default",
            "Namespace of groups that clients name without one; default 'default'.");
    defaultGroup =
        options.optional(
            "--default-group",
            "GROUP",
            String.class,
            "Group for etcd requests that name none, such as those to an IP address:"
                + " <group>, <group>.<namespace> or a group id; by default they are refused.");
    proxyTrusted =
        options.list(
            "--proxy-trusted", "CIDR", "Networks whose PROXY protocol v2 headers are trusted.");
    plaintextPeers =
        options.flag(
            "--plaintext-peers", "Accept Raft frames without TLS. Only for trusted networks.");
    tls = new TlsOptions(options);
    groupMetrics =
        options.list(
            "--group-metrics",
            "GROUP",
            "Groups with metrics of their own, as <group> or <group>.<namespace>; at most"
                + " 100.");
    electionTimeoutMillis =
        options.withDefault(
            "--election-timeout-millis",
            "N",
            1000,
            "A member that hears from no leader for N to 2N ms starts an election; default"
                + " 1000.");
    heartbeatMillis =
        options.withDefault(
            "--heartbeat-millis", "N", 100, "Interval of a leader's heartbeats; default 100.");
    shutdownTimeoutMillis =
        options.withDefault(
            "--shutdown-timeout-millis",
            "N",
            20000,
            "Time to transfer leaderships and stop after SIGTERM; default 20000.");
    requestTimeoutMillis =
        options.withDefault(
            "--request-timeout-millis",
            "N",
            7000,
            "How long a write or read may take; default 7000.");
    watchProgressMillis =
        options.withDefault(
            "--watch-progress-millis",
            "N",
            600000L,
            "Interval of progress notifications on idle etcd watches; default 600000. A"
                + " kube-apiserver needs 5000.");
    compaction = new CompactionOptions(options);
    leaseReads =
        options.flag(
            "--lease-reads",
            "Leaders answer reads under a lease, without asking a quorum. Only if clocks"
                + " run within 5 %% of real time, even when machines are suspended or migrated;"
                + " the same on all nodes.");
    eventLoops =
        options.optional(
            "--event-loops",
            "N",
            Integer.class,
            "Threads that serve connections and groups; default one less than the"
                + " processors, from 1 to 8.");
    compilerNice =
        options.withDefault(
            "--compiler-nice",
            "N",
            10,
            "How far Java's optimizing compiler gives way when processors are short: added to"
                + " its nice value, from 0 to 19; default 10. Linux only.");
    groupPorts =
        options.hiddenFlag(
            "--group-ports", "For 'dev': a port for each group, beside the node's own.");
    endWithStdin =
        options.hiddenFlag(
            "--end-with-stdin", "For 'dev': ends when the process that started it has ended.");
  }

  NodeConfig config() {
    int id = nodeId();
    HostPort address = address("--listen", listen.get());
    HostPort reached =
        advertise.get() == null || advertise.get().isEmpty()
            ? null
            : address("--advertise", advertise.get());
    if (data.get().toString().isEmpty()) {
      LoggerFactory.getLogger(NodeOptions.class)
          .warn(
              "--data or MULTIRAFT_DATA is empty; using the working directory {}",
              data.get().toAbsolutePath());
    }
    NodeConfig.Builder builder =
        NodeConfig.builder(data.get(), id, address.toListen())
            .advertise((reached == null ? address.toAdvertise() : reached).toString())
            .clusterNamespace(clusterNamespace.get())
            .electionTimeoutMillis(electionTimeoutMillis.get(), heartbeatMillis.get())
            .shutdownTimeoutMillis(shutdownTimeoutMillis.get())
            .requestTimeoutMillis(requestTimeoutMillis.get())
            .snapshots(compaction.snapshots())
            .maxLogBytes(compaction.maxLogBytes())
            .leaseReads(leaseReads.get());
    if (name.get() != null && !name.get().isEmpty()) {
      builder.name(name.get());
    }
    if (tokenFile.get() != null) {
      builder.tokenFile(tokenFile.get());
    }
    if (proxyTrusted.get() != null) {
      builder.trustedProxies(TrustedProxies.of(proxyTrusted.get()));
    }
    if (plaintextPeers.get()) {
      builder.plaintextPeers();
    }
    if (eventLoops.get() != null) {
      builder.threads(eventLoops.get(), builder.build().applyThreads());
    }
    tls.config().ifPresent(builder::tls);
    return builder.build();
  }

  EtcdServerConfig etcd(NodeConfig config) {
    EtcdServerConfig etcd;
    try {
      etcd =
          EtcdProtocol.defaultConfig(config)
              .withProgressMillis(watchProgressMillis.get())
              .withClientCertAuth(tls.clientCertAuth());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--watch-progress-millis " + e.getMessage(), e);
    }
    if (defaultGroup.get() == null || defaultGroup.get().isEmpty()) {
      return etcd;
    }
    try {
      String host = HostPort.parse(config.advertise()).host();
      return etcd.withDefaultGroup(new DefaultGroup(defaultGroup.get(), Set.of(host)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--default-group " + e.getMessage(), e);
    }
  }

  NodeAddresses nodes(NodeConfig config) {
    List<String> given =
        nodes.get() == null
            ? List.of()
            : nodes.get().stream().filter(node -> !node.isBlank()).toList();
    if (given.isEmpty()) { // an empty variable counts as unset
      return NodeAddresses.peersOf(config.advertise());
    }
    try {
      return NodeAddresses.of(given);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--nodes: " + e.getMessage(), e);
    }
  }

  MeasuredGroups measuredGroups() {
    try {
      return groupMetrics.get() == null
          ? MeasuredGroups.NONE
          : MeasuredGroups.of(groupMetrics.get(), clusterNamespace.get());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--group-metrics: " + e.getMessage(), e);
    }
  }

  int compilerNice() {
    int nice = compilerNice.get();
    if (nice < 0 || nice > CompilerPriority.MAX_NICE) {
      throw new IllegalArgumentException(
          "--compiler-nice must be from 0 to " + CompilerPriority.MAX_NICE + ", not " + nice);
    }
    return nice;
  }

  boolean groupPorts() {
    return groupPorts.get();
  }

  boolean endWithStdin() {
    return endWithStdin.get();
  }

  private int nodeId() {
    if ((nodeId.get() == null) == (ordinal.get() == null)) {
      throw new IllegalArgumentException("exactly one of --node-id and --ordinal is needed");
    }
    return nodeId.get() != null ? nodeId.get() : ordinal.get() + 1;
  }

  private HostPort address(String option, String text) {
    if (tls.contradicts(text)) {
      throw new IllegalArgumentException(
          "%s %s: the node speaks TLS with --tls-cert, --tls-key and --tls-ca, and only then"
              .formatted(option, text));
    }
    try {
      return HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }
}
