package io.multiraft.node.process;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.NodeVersion;
import io.multiraft.node.dev.DevCommand;
import io.multiraft.node.dev.DevCommand.RunningNode;
import io.multiraft.node.dev.GroupPorts;
import io.multiraft.node.etcd.DefaultGroup;
import io.multiraft.node.etcd.EtcdServerConfig;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.single.SingleCommand;
import io.multiraft.node.train.TrainCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The node's command line. Each option can also be set by the environment variable in its help
 * text.
 */
@Command(
    name = "multiraft-node",
    mixinStandardHelpOptions = true,
    versionProvider = Main.VersionProvider.class,
    sortOptions = false,
    description = "Hosts many Raft groups behind one port, each an etcd v3 endpoint.",
    footer = {
      "",
      "'multiraft-node dev' runs a cluster on this machine, ready for etcdctl.",
      "",
      "'multiraft-node single' runs one server of a cluster of plain NuRaft servers instead;",
      "'multiraft-node single --help' tells how."
    })
public final class Main implements Callable<Integer> {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      required = true,
      defaultValue = "${env:MULTIRAFT_DATA}",
      description = "Data directory. [MULTIRAFT_DATA]")
  private Path data;

  @Option(
      names = "--node-id",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_NODE_ID}",
      description = "The node's id, 1 or higher; fixed at the first start. [MULTIRAFT_NODE_ID]")
  private Integer nodeId;

  @Option(
      names = "--ordinal",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_ORDINAL}",
      description =
          "Instead of --node-id: the ordinal of a StatefulSet's pod. The id is one higher. "
              + "[MULTIRAFT_ORDINAL]")
  private Integer ordinal;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "${env:MULTIRAFT_NAME}",
      description = "Name in logs and status; default node-<id>. [MULTIRAFT_NAME]")
  private String name;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      defaultValue = "${env:MULTIRAFT_LISTEN:-0.0.0.0:2379}",
      description = "Address to listen on; default 0.0.0.0:2379. [MULTIRAFT_LISTEN]")
  private String listen;

  @Option(
      names = "--advertise",
      paramLabel = "HOST:PORT",
      defaultValue = "${env:MULTIRAFT_ADVERTISE}",
      description =
          "Address at which other nodes reach this one; default --listen, with the "
              + "machine's name instead of a wildcard. [MULTIRAFT_ADVERTISE]")
  private String advertise;

  @Option(
      names = "--nodes",
      paramLabel = "HOST:PORT",
      split = ",",
      defaultValue = "${env:MULTIRAFT_NODES}",
      description =
          "The cluster's nodes, to forward calls for groups without a member here; a name "
              + "may stand for several. Default in Kubernetes: all pods of the headless Service "
              + "that --advertise belongs to. [MULTIRAFT_NODES]")
  private List<String> nodes;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      defaultValue = "${env:MULTIRAFT_TOKEN_FILE}",
      description =
          "File with the token that calls under /v1 must carry; without it they are "
              + "refused. [MULTIRAFT_TOKEN_FILE]")
  private Path tokenFile;

  @Option(
      names = "--cluster-namespace",
      paramLabel = "NAME",
      defaultValue = "${env:MULTIRAFT_CLUSTER_NAMESPACE:-default}",
      description =
          "Namespace of groups that clients name without one; default 'default'."
              + " [MULTIRAFT_CLUSTER_NAMESPACE]")
  private String clusterNamespace;

  @Option(
      names = "--default-group",
      paramLabel = "GROUP",
      defaultValue = "${env:MULTIRAFT_DEFAULT_GROUP}",
      description =
          "Group for etcd requests that name none, such as those to an IP address: <group>,"
              + " <group>.<namespace> or a group id; by default they are refused. "
              + "[MULTIRAFT_DEFAULT_GROUP]")
  private String defaultGroup;

  @Option(
      names = "--proxy-trusted",
      paramLabel = "CIDR",
      split = ",",
      defaultValue = "${env:MULTIRAFT_PROXY_TRUSTED}",
      description =
          "Networks whose PROXY protocol v2 headers are trusted. [MULTIRAFT_PROXY_TRUSTED]")
  private List<String> proxyTrusted;

  @Option(
      names = "--plaintext-peers",
      fallbackValue = "true",
      defaultValue = "${env:MULTIRAFT_PLAINTEXT_PEERS:-false}",
      description =
          "Accept Raft frames without TLS. Only for trusted networks. "
              + "[MULTIRAFT_PLAINTEXT_PEERS]")
  private boolean plaintextPeers;

  @Mixin private TlsOptions tls;

  @Option(
      names = "--group-metrics",
      paramLabel = "GROUP",
      split = ",",
      defaultValue = "${env:MULTIRAFT_GROUP_METRICS}",
      description =
          "Groups with metrics of their own, as <group> or <group>.<namespace>; at most 100."
              + " [MULTIRAFT_GROUP_METRICS]")
  private List<String> groupMetrics;

  @Option(
      names = "--election-timeout-millis",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_ELECTION_TIMEOUT_MILLIS:-1000}",
      description =
          "A member that hears from no leader for N to 2N ms starts an election; default"
              + " 1000. [MULTIRAFT_ELECTION_TIMEOUT_MILLIS]")
  private int electionTimeoutMillis;

  @Option(
      names = "--heartbeat-millis",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_HEARTBEAT_MILLIS:-100}",
      description = "Interval of a leader's heartbeats; default 100. [MULTIRAFT_HEARTBEAT_MILLIS]")
  private int heartbeatMillis;

  @Option(
      names = "--shutdown-timeout-millis",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_SHUTDOWN_TIMEOUT_MILLIS:-20000}",
      description =
          "Time to transfer leaderships and stop after SIGTERM; default 20000."
              + " [MULTIRAFT_SHUTDOWN_TIMEOUT_MILLIS]")
  private int shutdownTimeoutMillis;

  @Option(
      names = "--request-timeout-millis",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_REQUEST_TIMEOUT_MILLIS:-7000}",
      description =
          "How long a write or read may take; default 7000."
              + " [MULTIRAFT_REQUEST_TIMEOUT_MILLIS]")
  private int requestTimeoutMillis;

  @Option(
      names = "--watch-progress-millis",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_WATCH_PROGRESS_MILLIS:-600000}",
      description =
          "Interval of progress notifications on idle etcd watches; default 600000. A"
              + " kube-apiserver needs 5000. [MULTIRAFT_WATCH_PROGRESS_MILLIS]")
  private long watchProgressMillis;

  @Mixin private CompactionOptions compaction;

  @Option(
      names = "--lease-reads",
      fallbackValue = "true",
      defaultValue = "${env:MULTIRAFT_LEASE_READS:-false}",
      description =
          "Leaders answer reads under a lease, without asking a quorum. Only if clocks run "
              + "within 5 %% of real time, even when machines are suspended or migrated; the same"
              + " on all nodes. [MULTIRAFT_LEASE_READS]")
  private boolean leaseReads;

  @Option(
      names = "--event-loops",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_EVENT_LOOPS}",
      description =
          "Threads that serve connections and groups; default one less than the processors,"
              + " from 1 to 8. [MULTIRAFT_EVENT_LOOPS]")
  private Integer eventLoops;

  @Option(
      names = "--group-ports",
      hidden = true,
      description = "For 'dev': a port for each group, beside the node's own.")
  private boolean groupPorts;

  @Option(
      names = "--end-with-stdin",
      hidden = true,
      description = "For 'dev': ends when the process that started it has ended.")
  private boolean endWithStdin;

  @Spec private CommandLine.Model.CommandSpec spec;

  /** Runs a node and exits with it. */
  public static void main(String[] args) {
    // restarted pods have new addresses, so the JVM must not cache old ones
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    // with TLS 1.2, clients could request expensive handshakes over and over
    System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    // leak detection costs a busy node 2 % of its CPU time
    setDefault("io.netty.leakDetection.level", "disabled");
    // loading the flight recorder for events of buffers takes a tenth of the startup time
    setDefault("io.netty.jfr.enabled", "false");
    // Netty passes TLS keys through a key store in memory, whose empty password protects nothing
    setDefault("keystore.pkcs12.keyPbeIterationCount", "1");
    // not on the class path, where Java's AOT cache allows no folders; before the first logger
    String logging = System.getProperty("multiraft.logging");
    if (logging != null && System.getProperty("logback.configurationFile") == null) {
      System.setProperty("logback.configurationFile", logging);
    }
    System.exit(execute(args));
  }

  private static void setDefault(String property, String value) {
    if (System.getProperty(property) == null) {
      System.setProperty(property, value);
    }
  }

  private static int execute(String[] args) {
    Optional<CommandLine> command = subcommand(args.length > 0 ? args[0] : "");
    return command.isPresent()
        ? command.get().execute(Arrays.copyOfRange(args, 1, args.length))
        : new CommandLine(new Main()).execute(args);
  }

  static Optional<CommandLine> subcommand(String name) {
    return switch (name) {
      case "single" -> Optional.of(withVersion(new CommandLine(new SingleCommand())));
      case "dev" -> Optional.of(withVersion(new CommandLine(new DevCommand(Main::start))));
      case "train" -> Optional.of(withVersion(new CommandLine(new TrainCommand(Main::start))));
      default -> Optional.empty();
    };
  }

  private static CommandLine withVersion(CommandLine command) {
    command.getCommandSpec().versionProvider(new VersionProvider());
    command.getSubcommands().values().forEach(Main::withVersion);
    return command;
  }

  /** Starts a node with these command line options in this process. */
  public static RunningNode start(List<String> options) throws IOException {
    Main main = new Main();
    new CommandLine(main).parseArgs(options.toArray(String[]::new));
    return main.start();
  }

  @Override
  public Integer call() throws Exception {
    RunningNode running;
    try {
      running = start();
    } catch (IOException e) {
      Logger log = LoggerFactory.getLogger(Main.class);
      log.error("Cannot start: {}", e.getMessage());
      log.debug("Cannot start", e);
      return CommandLine.ExitCode.SOFTWARE;
    }
    if (endWithStdin) {
      NodeProcess.exitWhenInputEnds(System.in);
    }
    return NodeProcess.runUntilShutdown(running.stop());
  }

  private RunningNode start() throws IOException {
    NodeConfig config = config();
    EtcdServerConfig etcd = etcd(config);
    NodeAddresses others = nodes(config);
    ServerServices services = new ServerServices(measuredGroups());
    Telemetry.startIfConfigured();
    MultiraftNode node =
        MultiraftNode.start(
            config,
            services.keyValueStores(),
            NodeServices.of(services.protocols(config, etcd, others)));
    Optional<GroupPorts> ports = groupPorts ? Optional.of(GroupPorts.open(node)) : Optional.empty();
    return new RunningNode(
        node,
        () -> {
          ports.ifPresent(GroupPorts::close);
          node.shutdown(config.shutdownTimeoutMillis());
        });
  }

  NodeConfig config() {
    int id = nodeId();
    HostPort address = address("--listen", listen);
    HostPort reached =
        advertise == null || advertise.isEmpty() ? null : address("--advertise", advertise);
    try {
      NodeConfig.Builder builder =
          NodeConfig.builder(data, id, address.toListen())
              .advertise((reached == null ? address.toAdvertise() : reached).toString())
              .clusterNamespace(clusterNamespace)
              .electionTimeoutMillis(electionTimeoutMillis, heartbeatMillis)
              .shutdownTimeoutMillis(shutdownTimeoutMillis)
              .requestTimeoutMillis(requestTimeoutMillis)
              .snapshots(compaction.snapshots())
              .maxLogBytes(compaction.maxLogBytes())
              .leaseReads(leaseReads);
      if (name != null && !name.isEmpty()) {
        builder.name(name);
      }
      if (tokenFile != null) {
        builder.tokenFile(tokenFile);
      }
      if (proxyTrusted != null) {
        builder.trustedProxies(TrustedProxies.of(proxyTrusted));
      }
      if (plaintextPeers) {
        builder.plaintextPeers();
      }
      if (eventLoops != null) {
        builder.threads(eventLoops, builder.build().applyThreads());
      }
      tls.config().ifPresent(builder::tls);
      return builder.build();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
  }

  private EtcdServerConfig etcd(NodeConfig config) {
    EtcdServerConfig etcd;
    try {
      etcd =
          EtcdProtocol.defaultConfig(config)
              .withProgressMillis(watchProgressMillis)
              .withClientCertAuth(tls.clientCertAuth());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--watch-progress-millis " + e.getMessage());
    }
    if (defaultGroup == null || defaultGroup.isEmpty()) {
      return etcd;
    }
    try {
      String host = HostPort.parse(config.advertise()).host();
      return etcd.withDefaultGroup(new DefaultGroup(defaultGroup, Set.of(host)));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--default-group " + e.getMessage());
    }
  }

  private NodeAddresses nodes(NodeConfig config) {
    List<String> given =
        nodes == null ? List.of() : nodes.stream().filter(node -> !node.isBlank()).toList();
    if (given.isEmpty()) { // an empty variable counts as unset
      return NodeAddresses.peersOf(config.advertise());
    }
    try {
      return NodeAddresses.of(given);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--nodes: " + e.getMessage());
    }
  }

  private MeasuredGroups measuredGroups() {
    try {
      return groupMetrics == null
          ? MeasuredGroups.NONE
          : MeasuredGroups.of(groupMetrics, clusterNamespace);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--group-metrics: " + e.getMessage());
    }
  }

  private int nodeId() {
    if ((nodeId == null) == (ordinal == null)) {
      throw new ParameterException(
          spec.commandLine(), "exactly one of --node-id and --ordinal is needed");
    }
    return nodeId != null ? nodeId : ordinal + 1;
  }

  private HostPort address(String option, String text) {
    if (tls.contradicts(text)) {
      throw new ParameterException(
          spec.commandLine(),
          "%s %s: the node speaks TLS with --tls-cert, --tls-key and --tls-ca, and only then"
              .formatted(option, text));
    }
    try {
      return HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage());
    }
  }

  /** Reads the version from the jar. */
  static final class VersionProvider implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"multiraft-node " + NodeVersion.CURRENT};
    }
  }
}
