package io.multiraft.node.single;

import io.multiraft.node.GroupOptions;
import io.multiraft.node.LauncherConfig;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.PortService;
import io.multiraft.node.RaftLauncher;
import io.multiraft.node.RaftMember;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentityException;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.process.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code multiraft-node single}: runs one server of a NuRaft cluster. */
@Command(
    name = "multiraft-node single",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "Runs one Raft server that works in one cluster with plain NuRaft servers. Its state is a"
            + " log that is only appended to.")
public final class SingleCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(SingleCommand.class);
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,7})-([0-9]{1,7})");
  private static final String NAME = "single";
  private static final int SHUTDOWN_TIMEOUT_MILLIS = 10_000;
  private static final int REQUEST_TIMEOUT_MILLIS = 3_000;
  private static final int CREATE_GROUP_SECONDS = 60;

  /** The snapshot distance for {@code --snapshot-distance=0}. */
  private static final int NO_SNAPSHOTS = Integer.MAX_VALUE;

  @Option(
      names = "--id",
      paramLabel = "N",
      required = true,
      description = "The server's id in its cluster, 1 or higher; fixed at the first start.")
  private int id;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      required = true,
      description = "The address to listen on, for Raft and for GET /v1/groups/0.")
  private String listen;

  @Option(
      names = "--advertise",
      paramLabel = "HOST:PORT",
      description = "Address at which the other servers reach this one; default --listen.")
  private String advertise;

  @Option(names = "--data", paramLabel = "DIR", required = true, description = "Data directory.")
  private Path data;

  @Option(
      names = "--join",
      description =
          "Wait until a cluster's leader adds this server. Without it, the first start"
              + " creates a cluster of this server alone, to which its leader adds others.")
  private boolean join;

  @Option(
      names = "--priority",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Election priority, 0 for never; default 1. With --join, the leader that adds the"
              + " server sets it.")
  private int priority;

  @Option(
      names = "--snapshot-distance",
      paramLabel = "N",
      defaultValue = "20000",
      description =
          "Entries after which a snapshot is taken, 0 for no limit; default 20000. One is also"
              + " taken after 64 MiB of commands.")
  private int snapshotDistance;

  @Option(
      names = "--election-timeout-millis",
      paramLabel = "A-B",
      defaultValue = "250-500",
      description =
          "A server that hears from no leader for A to B ms starts an election; default"
              + " 250-500.")
  private String electionTimeout;

  @Option(
      names = "--heartbeat-millis",
      paramLabel = "N",
      defaultValue = "125",
      description = "Interval of a leader's heartbeats; default 125.")
  private int heartbeatMillis;

  @Option(
      names = "--max-frame-mib",
      paramLabel = "N",
      defaultValue = "64",
      description =
          "Largest frame that is accepted, in MiB, 1 to 1024; default 64. A NuRaft leader"
              + " may send max_append_size_ commands in one.")
  private int maxFrameMib;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "File with a token that calls under /v1 must carry. Without it this machine may"
              + " read, and all other calls are refused.")
  private Path tokenFile;

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    RaftLauncher launcher;
    try {
      launcher = launch();
    } catch (IOException | LogDamagedException | NodeIdentityException e) {
      LOG.error("Cannot start: {}", NodeProcess.describe(e));
      LOG.debug("Cannot start", e);
      return CommandLine.ExitCode.SOFTWARE;
    }
    return NodeProcess.runUntilShutdown(launcher::close);
  }

  /**
   * Starts the server.
   *
   * @throws IOException if it cannot be started, with a message for the user
   */
  RaftLauncher launch() throws IOException, InterruptedException {
    NodeConfig config = config();
    RaftLauncher launcher =
        RaftLauncher.initSharedPort(
            LauncherConfig.of(config)
                .withServices(PortService.CLIENTS, PortService.METRICS, PortService.ADMIN_API)
                .withStateMachines(groupId -> new AppendLogStateMachine()));
    try {
      createGroup(launcher, config);
    } catch (ExecutionException | TimeoutException e) {
      launcher.close();
      throw new IOException("cannot create the server's group: " + e.getMessage(), e);
    }
    return launcher;
  }

  /** Creates the group at the first start. */
  private void createGroup(RaftLauncher launcher, NodeConfig config)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (launcher.getServer(RaftLauncher.SINGLE_GROUP).isPresent()) {
      return;
    }
    GroupOptions options = GroupOptions.of(RaftLauncher.SINGLE_GROUP).named(NAME).withUid(NAME);
    RaftMember self = RaftMember.of(id, config.advertise()).withPriority(priority);
    launcher
        .addGroup(
            RaftLauncher.SINGLE_GROUP,
            groupId -> new AppendLogStateMachine(),
            join ? List.of() : List.of(self),
            join ? options.joiningAs(id) : options)
        .get(CREATE_GROUP_SECONDS, TimeUnit.SECONDS);
  }

  private NodeConfig config() {
    HostPort address = address("--listen", listen);
    HostPort reached =
        advertise != null
            ? address("--advertise", advertise)
            : address.host().isEmpty() ? address.toAdvertise() : address;
    Matcher range = RANGE.matcher(electionTimeout);
    require(range.matches(), "--election-timeout-millis must be A-B: " + electionTimeout);
    int shortest = Integer.parseInt(range.group(1));
    int longest = Integer.parseInt(range.group(2));
    require(shortest <= longest, "--election-timeout-millis must be A-B with A not above B");
    require(id >= 1, "--id must be 1 or more");
    require(priority >= 0, "--priority must not be negative");
    require(snapshotDistance >= 0, "--snapshot-distance must not be negative");
    require(maxFrameMib >= 1 && maxFrameMib <= 1024, "--max-frame-mib must be 1 to 1024");
    require(heartbeatMillis >= 10, "--heartbeat-millis must be 10 or more");
    if (shortest < 2 * heartbeatMillis) {
      // as in NuRaft, so that a single delayed heartbeat starts no election
      shortest = 2 * heartbeatMillis;
      LOG.warn("Raising the lower election timeout to {} ms, two heartbeats", shortest);
    }
    longest = longest > shortest ? longest : 2 * shortest;
    int processors = Runtime.getRuntime().availableProcessors();
    try {
      NodeConfig.Builder builder =
          NodeConfig.builder(data, id, address.toListen())
              .name(NAME + "-" + id)
              .advertise(reached.toString())
              .clusterNamespace(NAME)
              .electionTimeoutMillis(shortest, longest, heartbeatMillis)
              .shutdownTimeoutMillis(SHUTDOWN_TIMEOUT_MILLIS)
              .requestTimeoutMillis(REQUEST_TIMEOUT_MILLIS)
              .threads(Math.max(1, Math.min(2, processors)), Math.max(2, Math.min(4, processors)))
              .snapshots(snapshots())
              .limits(PortLimits.DEFAULT.withMaxFrameBytes(maxFrameMib << 20))
              .localReadsOpen(tokenFile == null);
      if (tokenFile != null) {
        builder.tokenFile(tokenFile);
      }
      return builder.build();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
  }

  private SnapshotConfig snapshots() {
    SnapshotConfig defaults = SnapshotConfig.DEFAULT;
    int distance = snapshotDistance == 0 ? NO_SNAPSHOTS : snapshotDistance;
    return new SnapshotConfig(
        distance,
        defaults.distanceBytes(),
        Math.min(defaults.tailEntries(), distance / 2),
        defaults.tailBytes(),
        defaults.maxTakenAtOnce(),
        defaults.maxSentAtOnce(),
        defaults.maxReceivedAtOnce());
  }

  private HostPort address(String option, String text) {
    try {
      return HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage());
    }
  }

  private void require(boolean holds, String message) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
