package io.multiraft.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.multiraft.operator.admin.AdminClient;
import io.multiraft.operator.backup.storage.BackupSettings;
import io.multiraft.operator.config.OperatorConfig;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the operator as a process. Each option is also an environment variable. */
@Command(
    name = "multiraft-operator",
    mixinStandardHelpOptions = true,
    description = "Turns RaftCluster and RaftGroup resources into Raft groups on nodes.")
public final class Main implements Callable<Integer> {
  private static final Logger log = LoggerFactory.getLogger(Main.class);
  @Spec private CommandSpec spec;

  @Option(
      names = "--node-image",
      defaultValue = "${env:MULTIRAFT_NODE_IMAGE}",
      required = true,
      description =
          "Image of the nodes of new RaftClusters without spec.image" + " (MULTIRAFT_NODE_IMAGE).")
  private String nodeImage;

  @Option(
      names = "--watch-namespace",
      defaultValue = "${env:MULTIRAFT_WATCH_NAMESPACE:-}",
      description =
          "Namespaces to manage, separated by commas; empty for all"
              + " (MULTIRAFT_WATCH_NAMESPACE).")
  private String watchNamespace;

  @Option(
      names = "--node-address",
      defaultValue = "${env:MULTIRAFT_NODE_ADDRESS:-podIP}",
      description = "How to reach nodes: podIP, or dns (MULTIRAFT_NODE_ADDRESS).")
  private String nodeAddress;

  @Option(
      names = "--leader-election-namespace",
      defaultValue = "${env:POD_NAMESPACE:-}",
      description = "Namespace of the lease for leader election; empty for none (POD_NAMESPACE).")
  private String leaderElectionNamespace;

  @Option(
      names = "--read-nodes",
      defaultValue = "${env:MULTIRAFT_READ_NODES:-false}",
      arity = "0..1",
      fallbackValue = "true",
      description = "The operator may read Kubernetes nodes (MULTIRAFT_READ_NODES).")
  private boolean readNodes;

  @Option(
      names = "--backup-volume",
      defaultValue = "${env:MULTIRAFT_BACKUP_VOLUME:-}",
      description =
          "Mount path of the volume for backups without spec.s3 (MULTIRAFT_BACKUP_VOLUME).")
  private String backupVolume;

  @Option(
      names = "--backup-s3-endpoints",
      defaultValue = "${env:MULTIRAFT_BACKUP_S3_ENDPOINTS:-}",
      description =
          "S3 endpoints that RaftBackups may use, separated by commas; empty for any"
              + " (MULTIRAFT_BACKUP_S3_ENDPOINTS).")
  private String backupS3Endpoints;

  @Option(
      names = "--backup-workload-identity",
      defaultValue = "${env:MULTIRAFT_BACKUP_WORKLOAD_IDENTITY:-false}",
      arity = "0..1",
      fallbackValue = "true",
      description =
          "RaftBackups without spec.s3.secretName use the identity of the operator's pod "
              + "(MULTIRAFT_BACKUP_WORKLOAD_IDENTITY).")
  private boolean backupWorkloadIdentity;

  @Option(
      names = "--health-port",
      defaultValue = "${env:MULTIRAFT_HEALTH_PORT:-8080}",
      description = "Port of /livez, /readyz and /metrics (MULTIRAFT_HEALTH_PORT).")
  private int healthPort;

  @Option(
      names = "--api-server-timeout-seconds",
      defaultValue = "${env:MULTIRAFT_API_SERVER_TIMEOUT_SECONDS}",
      description =
          "The process exits if the API server does not answer for this long; by default 60, or"
              + " 900 with leader election (MULTIRAFT_API_SERVER_TIMEOUT_SECONDS).")
  private Integer apiServerTimeoutSeconds;

  private volatile boolean gaveUp;

  /** Null until the API server has answered. */
  private volatile MultiraftOperator operator;

  /** Exits with 0 after a signal, with 1 on a failure, with 2 on invalid options. */
  public static void main(String[] arguments) {
    // TLS keys pass through key stores in memory, whose passwords protect nothing.
    System.getProperties().putIfAbsent("keystore.pkcs12.keyPbeIterationCount", "1");
    Main main = new Main();
    int exitCode;
    try {
      exitCode = new CommandLine(main).execute(arguments);
    } finally {
      main.gaveUp = true;
    }
    System.exit(exitCode);
  }

  @Override
  public Integer call() throws Exception {
    // Pods get new addresses under old names; the JVM caches names for 30 s by default.
    Security.setProperty("networkaddress.cache.ttl", "1");
    PrometheusMeterRegistry metrics = metrics();
    Optional<LeaderLease> lease =
        Optional.of(leaderElectionNamespace)
            .filter(namespace -> !namespace.isBlank())
            .map(namespace -> new LeaderLease(namespace, namespaces()));
    KubernetesClient client;
    try {
      client = ApiServerClient.create(metrics, lease.map(LeaderLease::fence));
    } catch (IllegalArgumentException e) {
      log.error("Cannot start: {}", e.getMessage());
      return 2;
    }
    ApiServerWatch apiServer =
        new ApiServerWatch(client, apiServerTimeout(lease.isPresent()), Duration.ofSeconds(5));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(lease), "shutdown"));
    // Probes are answered from here on: a restart does not help while the API server is away.
    try (HealthServer health = health(metrics)) {
      log.info("Starting: serving probes and metrics on port {}", health.port());
      if (apiServer.awaitAnswer()) {
        run(client, lease, apiServer, metrics);
      }
      return 1;
    }
  }

  /**
   * Kubernetes waits longer and longer, up to five minutes, before it restarts a container that has
   * run for less than ten. The lease ends a working operator sooner in any case.
   */
  private Duration apiServerTimeout(boolean hasLease) {
    if (apiServerTimeoutSeconds != null) {
      return Duration.ofSeconds(apiServerTimeoutSeconds);
    }
    return Duration.ofMinutes(hasLease ? 15 : 1);
  }

  /** Returns when the operator cannot go on. */
  private void run(
      KubernetesClient client,
      Optional<LeaderLease> lease,
      ApiServerWatch apiServer,
      PrometheusMeterRegistry metrics)
      throws InterruptedException {
    WatchedNamespaces namespaces = new WatchedNamespaces(client, namespaces());
    Optional<Set<String>> watched = namespaces.allowed();
    if (watched.isEmpty()) {
      return;
    }
    ObjectMapper json = new ObjectMapper();
    operator =
        new MultiraftOperator(
            client,
            config(watched.get()),
            new AdminClient(
                httpThreads(),
                json,
                () -> lease.map(LeaderLease::fence).map(LeaseFence::isOpen).orElse(true)),
            json,
            lease.map(one -> one.configuration(client)),
            new OperatorMetrics(metrics));
    lease.ifPresent(LeaderLease::watch);
    operator.start();
    log.info(
        "Operator started: watching {}",
        watched.get().isEmpty() ? "all namespaces" : String.join(",", watched.get()));
    apiServer.awaitSilenceOr(namespaces::isOutdated);
  }

  private void stop(Optional<LeaderLease> lease) {
    boolean isStopped = !gaveUp;
    lease.ifPresent(LeaderLease::stopping);
    if (operator != null) {
      operator.close();
    }
    if (isStopped) {
      Runtime.getRuntime().halt(0); // the JVM's own exit code is that of a failure
    }
  }

  private Set<String> namespaces() {
    return Arrays.stream(watchNamespace.split(","))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  private OperatorConfig config(Set<String> namespaces) {
    return new OperatorConfig(
        nodeImage,
        namespaces,
        "dns".equalsIgnoreCase(nodeAddress)
            ? OperatorConfig.AddressKind.DNS
            : OperatorConfig.AddressKind.POD_IP,
        readNodes,
        Optional.of(leaderElectionNamespace).filter(name -> !name.isBlank()),
        new BackupSettings(
            Optional.of(backupVolume).filter(path -> !path.isBlank()).map(Path::of),
            s3Endpoints(),
            backupWorkloadIdentity),
        OperatorConfig.Timings.STANDARD,
        System::nanoTime);
  }

  private List<URI> s3Endpoints() {
    try {
      return BackupSettings.endpoints(backupS3Endpoints);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "Invalid value for option '--backup-s3-endpoints': " + e.getMessage());
    }
  }

  private HealthServer health(PrometheusMeterRegistry metrics) throws IOException {
    // Before the start, and while another operator leads, there is nothing that could be unhealthy.
    return new HealthServer(
        healthPort,
        () -> operator == null || !operator.isStarted() || operator.isHealthy(),
        () -> operator != null && operator.isStarted(),
        metrics);
  }

  private static PrometheusMeterRegistry metrics() {
    PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new JvmMemoryMetrics().bindTo(metrics);
    new JvmThreadMetrics().bindTo(metrics);
    JvmGcMetrics collections = new JvmGcMetrics();
    collections.bindTo(metrics);
    Runtime.getRuntime().addShutdownHook(new Thread(collections::close, "gc-metrics"));
    return metrics;
  }

  private static ExecutorService httpThreads() {
    return Executors.newCachedThreadPool(new DefaultThreadFactory("node-http", true));
  }
}
