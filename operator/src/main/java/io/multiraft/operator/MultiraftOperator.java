package io.multiraft.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.backup.BackupModule;
import io.multiraft.operator.cluster.ClusterComponents;
import io.multiraft.operator.cluster.ClusterModule;
import io.multiraft.operator.cluster.ClusterReconciler;
import io.multiraft.operator.config.OperatorConfig;
import io.multiraft.operator.group.GroupModule;
import io.multiraft.operator.kubernetes.ResourceJson;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeAccess;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.ObserverListener;
import io.multiraft.operator.status.EventRecorder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The whole operator in one object: the reconcilers, the streams, and what connects them. */
public final class MultiraftOperator implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MultiraftOperator.class);
  private static final long FIRST_RETRY_MILLIS = 500;
  private static final long MAX_RETRY_MILLIS = 30_000;
  private static final double RETRY_FACTOR = 2;
  private static final int RECONCILE_THREADS = 16;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final Operator operator;
  private final NodeObserver observer;
  private final GroupModule groups;
  private final BackupModule backups;
  private final ClusterReconciler clusters;
  private final Duration countsInterval;
  private final WatchHealth watches;

  /** Clusters whose reconcile is already scheduled. */
  private final Set<ClusterKey> dirty = ConcurrentHashMap.newKeySet();

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("timer", true));

  /**
   * @param client closed with the operator
   * @param leaderElection empty where only one operator runs
   * @param metrics receives every reconciliation
   */
  public MultiraftOperator(
      KubernetesClient client,
      OperatorConfig config,
      AdminApi api,
      ObjectMapper json,
      Optional<LeaderElectionConfiguration> leaderElection,
      Metrics metrics) {
    this.countsInterval = config.timings().clusterStatusInterval();
    this.watches = new WatchHealth(config.nanoClock());
    EventRecorder events = new EventRecorder(client);
    ClusterComponents components =
        ClusterComponents.create(
            client, events, config.nanoClock(), this::authoritiesChanged, this::podsChanged);
    this.observer =
        new NodeObserver(
            api, json, config.timings().observation(), components.tokens(), new Connections());
    NodeAccess access = new NodeAccess(api, observer, components.tokens()::token);
    this.backups = new BackupModule(client, config.backups(), access, events, this::awaitsBackup);
    this.groups =
        new GroupModule(
            client,
            config,
            access,
            components,
            backups.stored(),
            this::lookAtNodes,
            this::lookAtNodesSoon);
    this.clusters = ClusterModule.reconciler(client, config, access, components, groups, events);
    this.operator =
        new Operator(
            overrider -> {
              overrider
                  .withKubernetesClient(client)
                  .withMetrics(metrics)
                  .withResourceCloner(new ResourceCopies(client.getKubernetesSerialization()))
                  .withUseSSAToPatchPrimaryResource(false)
                  .withConcurrentReconciliationThreads(RECONCILE_THREADS)
                  .withReconciliationTerminationTimeout(STOP_TIMEOUT);
              leaderElection.ifPresent(overrider::withLeaderElectionConfiguration);
            });
    operator.register(clusters, override -> configure(override, config));
    operator.register(groups.reconciler(), override -> configure(override, config));
    operator.register(backups.reconciler(), override -> configure(override, config));
  }

  private boolean awaitsBackup(String namespace, String name) {
    return groups.awaitsBackup(namespace, name);
  }

  private void authoritiesChanged(ClusterKey cluster) {
    groups.nodesChanged(cluster);
  }

  private void podsChanged(ClusterKey cluster) {
    groups.podsChanged(cluster);
  }

  private void lookAtNodes(ClusterKey cluster) {
    clusters.nodesChanged(cluster);
  }

  /** One reconcile, which visits all groups, serves the many that may ask for it. */
  private void lookAtNodesSoon(ClusterKey cluster) {
    if (!dirty.add(cluster)) {
      return;
    }
    try {
      timer.schedule(
          () -> {
            dirty.remove(cluster);
            lookAtNodes(cluster);
          },
          countsInterval.toMillis(),
          TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      dirty.clear(); // the operator is stopping
    }
  }

  private static void configure(
      ControllerConfigurationOverrider<?> override, OperatorConfig config) {
    override.withInformerListLimit(ResourceJson.PAGE_SIZE);
    override.withRetry(
        new GenericRetry()
            .setInitialInterval(FIRST_RETRY_MILLIS)
            .setIntervalMultiplier(RETRY_FACTOR)
            .setMaxInterval(MAX_RETRY_MILLIS)
            .withoutMaxAttempts());
    if (config.namespaces().isEmpty()) {
      override.watchingAllNamespaces();
    } else {
      override.settingNamespaces(config.namespaces());
    }
  }

  /** Starts; returns when the caches are filled, or with leader election at once. */
  public void start() {
    timer.scheduleWithFixedDelay(this::wakeWaitingGroups, 1, 1, TimeUnit.SECONDS);
    operator.start();
  }

  private void wakeWaitingGroups() {
    try {
      groups.wakeWaiting();
    } catch (RuntimeException e) {
      // An exception would cancel all later runs.
      log.warn("Failed to wake waiting groups", e);
    }
  }

  /** Whether informers run and the API server answers them. */
  public boolean isHealthy() {
    return operator.getRuntimeInfo().isStarted()
        && !watches.hasFailed(
            operator.getRuntimeInfo().unhealthyEventSources().values().stream()
                .flatMap(ofController -> ofController.values().stream()));
  }

  /** Whether it has been started. */
  public boolean isStarted() {
    return operator.getRuntimeInfo().isStarted();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    groups.close();
    backups.close();
    observer.close();
    operator.stop();
  }

  /** Turns changes on the nodes into reconciles. */
  private final class Connections implements ObserverListener {
    @Override
    public void groupChanged(ClusterKey cluster, String groupNamespace, String groupName) {
      groups.groupChanged(groupNamespace, groupName);
      lookAtNodesSoon(cluster);
    }

    @Override
    public void nodeChanged(ClusterKey cluster) {
      clusters.nodesChanged(cluster);
      groups.nodesChanged(cluster);
    }
  }
}
