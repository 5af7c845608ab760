package io.multiraft.node.process;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.NodeVersion;
import io.multiraft.node.dev.DevCommand;
import io.multiraft.node.dev.DevCommand.RunningNode;
import io.multiraft.node.dev.GroupPorts;
import io.multiraft.node.etcd.EtcdServerConfig;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentityException;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.single.SingleCommand;
import io.multiraft.node.train.TrainCommand;
import java.io.IOException;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The command {@code multiraft-node}. */
public final class Main implements Callable<Integer> {
  private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
  private final NodeOptions options;

  private Main() {
    spec.name("multiraft-node").versionProvider(new VersionProvider());
    spec.usageMessage()
        .sortOptions(false)
        .description("Hosts many Raft groups behind one port, each an etcd v3 endpoint.")
        .footer(
            "",
            "'multiraft-node dev' runs a cluster on this machine, ready for etcdctl.",
            "",
            "'multiraft-node single' runs one server of a cluster of plain NuRaft servers instead;",
            "'multiraft-node single --help' tells how.");
    OptionSet all = new OptionSet(spec);
    options = new NodeOptions(all);
    all.addHelpAndVersion();
  }

  /** Returns the command that runs a node. */
  public static CommandLine command() {
    return new CommandLine(new Main().spec);
  }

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
        : command().execute(args);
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
    new CommandLine(main.spec).parseArgs(options.toArray(String[]::new));
    return main.start(false);
  }

  @Override
  public Integer call() throws Exception {
    RunningNode running;
    try {
      running = start(true);
    } catch (IOException | LogDamagedException | NodeIdentityException e) {
      Logger log = LoggerFactory.getLogger(Main.class);
      log.error("Cannot start: {}", NodeProcess.describe(e));
      log.debug("Cannot start", e);
      return CommandLine.ExitCode.SOFTWARE;
    }
    if (options.endWithStdin()) {
      NodeProcess.exitWhenInputEnds(System.in);
    }
    return NodeProcess.runUntilShutdown(running.stop());
  }

  /** Only a node that owns its process slows the compiler: a training needs it at work. */
  private RunningNode start(boolean ownsProcess) throws IOException {
    NodeConfig config;
    EtcdServerConfig etcd;
    NodeAddresses others;
    MeasuredGroups measured;
    int compilerNice;
    try {
      config = options.config();
      etcd = options.etcd(config);
      others = options.nodes(config);
      measured = options.measuredGroups();
      compilerNice = options.compilerNice();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
    if (ownsProcess) {
      CompilerPriority.lowerBy(compilerNice);
    }
    ServerServices services = new ServerServices(measured);
    Telemetry.startIfConfigured();
    MultiraftNode node =
        MultiraftNode.start(
            config,
            services.keyValueStores(),
            NodeServices.of(services.protocols(config, etcd, others)));
    Optional<GroupPorts> ports =
        options.groupPorts() ? Optional.of(GroupPorts.open(node)) : Optional.empty();
    return new RunningNode(
        node,
        () -> {
          ports.ifPresent(GroupPorts::close);
          node.shutdown(config.shutdownTimeoutMillis());
        });
  }

  /** Reads the version from the jar. */
  static final class VersionProvider implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"multiraft-node " + NodeVersion.CURRENT};
    }
  }
}
