package io.multiraft.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.Controller;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.RaftBackupStatus;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.Reason;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Metrics of the operator and of its resources' conditions, never one series for each resource.
 * Conditions are counted in the informers' caches on each scrape. Thread-safe.
 */
final class OperatorMetrics implements Metrics {
  private static final List<String> STATES = List.of("ready", "degraded", "unavailable");
  private static final List<String> SPACE = List.of("low", "full");

  /** Reconciles succeed and the resource may be ready, but nothing changes without a person. */
  private static final Set<String> BLOCKING =
      Stream.of(
              Reason.OBJECT_REFUSED,
              Reason.NAME_TAKEN,
              Reason.SERVICE_NAME_TAKEN,
              Reason.TOKEN_MISSING,
              Reason.TLS_SECRET_UNUSABLE,
              Reason.VOLUME_DELETED,
              Reason.UNRECOGNIZED_VALUE)
          .map(Reason::text)
          .collect(Collectors.toUnmodifiableSet());

  private final PrometheusMeterRegistry registry;
  private final Map<String, Controller<?>> controllers = new ConcurrentHashMap<>();

  OperatorMetrics(PrometheusMeterRegistry registry) {
    this.registry = registry;
    GaugeWithCallback.builder()
        .name("multiraft_operator_resources")
        .help("Resources by state; degraded: not ready, but a majority serves")
        .labelNames("kind", "state")
        .callback(this::countStates)
        .register(registry.getPrometheusRegistry());
    GaugeWithCallback.builder()
        .name("multiraft_operator_groups_not_created")
        .help("RaftGroups that are unavailable because their group was not created yet")
        .callback(this::countNotCreated)
        .register(registry.getPrometheusRegistry());
    GaugeWithCallback.builder()
        .name("multiraft_operator_blocked")
        .help("Resources for which the operator cannot write or use an object, such as a Secret")
        .labelNames("kind")
        .callback(this::countBlocked)
        .register(registry.getPrometheusRegistry());
    GaugeWithCallback.builder()
        .name("multiraft_operator_backup_delay_seconds")
        .help("Seconds for which the most overdue backup that has not failed has been due")
        .callback(this::longestDue)
        .register(registry.getPrometheusRegistry());
    GaugeWithCallback.builder()
        .name("multiraft_operator_member_change_seconds")
        .help("Longest time for which a RaftGroup has been changing its members, or waiting to")
        .callback(this::longestMemberChange)
        .register(registry.getPrometheusRegistry());
    GaugeWithCallback.builder()
        .name("multiraft_operator_health")
        .help("Resources by the reason of their condition Healthy; NoProblems when it is True")
        .labelNames("kind", "reason")
        .callback(this::countReasons)
        .register(registry.getPrometheusRegistry());
    GaugeWithCallback.builder()
        .name("multiraft_operator_groups_short_of_space")
        .help("RaftGroups that refuse writes (full), or have used 80 % of their quota (low)")
        .labelNames("space")
        .callback(this::countShortOfSpace)
        .register(registry.getPrometheusRegistry());
  }

  @Override
  public void controllerRegistered(Controller<? extends HasMetadata> controller) {
    String kind = HasMetadata.getKind(controller.getConfiguration().getResourceClass());
    controllers.put(kind, controller);
  }

  @Override
  public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
    Timer.Sample sample = Timer.start(registry);
    String outcome = "failure";
    try {
      T result = execution.execute();
      outcome = "success";
      return result;
    } finally {
      sample.stop(
          Timer.builder("multiraft.operator.reconciliations")
              .description("Reconciliations, and how long they took")
              .tag("controller", execution.controllerName())
              .tag("outcome", outcome)
              .register(registry));
    }
  }

  private void countStates(GaugeWithCallback.Callback gauge) {
    controllers.forEach(
        (kind, controller) -> {
          Map<String, Long> counts = count(controller, all -> Optional.of(state(all)));
          STATES.forEach(state -> gauge.call(counts.getOrDefault(state, 0L), kind, state));
        });
  }

  private static String state(List<Condition> conditions) {
    if (Conditions.isTrue(conditions, ConditionType.READY)) {
      return "ready";
    }
    return Conditions.isTrue(conditions, ConditionType.AVAILABLE) ? "degraded" : "unavailable";
  }

  private void countNotCreated(GaugeWithCallback.Callback gauge) {
    Controller<?> groups = controllers.get(HasMetadata.getKind(RaftGroup.class));
    if (groups != null) {
      gauge.call((double) conditions(groups).filter(OperatorMetrics::isNotCreated).count());
    }
  }

  static boolean isNotCreated(List<Condition> conditions) {
    return Conditions.find(conditions, ConditionType.AVAILABLE)
        .map(available -> available.reason().equals(Reason.NOT_BOOTSTRAPPED.text()))
        .orElse(true);
  }

  private void countBlocked(GaugeWithCallback.Callback gauge) {
    controllers.forEach(
        (kind, controller) ->
            gauge.call(
                (double) conditions(controller).filter(OperatorMetrics::isBlocked).count(), kind));
  }

  static boolean isBlocked(List<Condition> conditions) {
    return conditions.stream().anyMatch(condition -> BLOCKING.contains(condition.reason()));
  }

  private void longestDue(GaugeWithCallback.Callback gauge) {
    Controller<?> backups = controllers.get(HasMetadata.getKind(RaftBackup.class));
    if (backups != null) {
      Instant now = Instant.now();
      gauge.call(
          (double)
              resources(backups)
                  .filter(backup -> !backup.isMarkedForDeletion())
                  .mapToLong(backup -> secondsDue(((RaftBackup) backup).getStatus(), now))
                  .reduce(0, Math::max));
    }
  }

  /** One that fails has an alert of its own. */
  static long secondsDue(RaftBackupStatus status, Instant now) {
    boolean waits =
        status != null
            && status.nextTime() != null
            && Conditions.isTrue(status.conditions(), ConditionType.HEALTHY);
    return waits ? Duration.between(Instant.parse(status.nextTime()), now).toSeconds() : 0;
  }

  private void longestMemberChange(GaugeWithCallback.Callback gauge) {
    Controller<?> groups = controllers.get(HasMetadata.getKind(RaftGroup.class));
    if (groups != null) {
      Instant now = Instant.now();
      gauge.call(
          (double)
              conditions(groups)
                  .mapToLong(all -> secondsChangingMembers(all, now))
                  .reduce(0, Math::max));
    }
  }

  static long secondsChangingMembers(List<Condition> conditions, Instant now) {
    return Conditions.find(conditions, ConditionType.RECONCILING)
        .filter(reconciling -> reconciling.reason().equals(Reason.CHANGING_MEMBERS.text()))
        .map(changing -> Instant.parse(changing.lastTransitionTime()))
        .map(since -> Duration.between(since, now).toSeconds())
        .orElse(0L);
  }

  private void countReasons(GaugeWithCallback.Callback gauge) {
    controllers.forEach(
        (kind, controller) ->
            count(controller, OperatorMetrics::healthReason)
                .forEach((reason, number) -> gauge.call(number, kind, reason)));
  }

  private static Optional<String> healthReason(List<Condition> conditions) {
    return Conditions.find(conditions, ConditionType.HEALTHY).map(Condition::reason);
  }

  private void countShortOfSpace(GaugeWithCallback.Callback gauge) {
    Controller<?> groups = controllers.get(HasMetadata.getKind(RaftGroup.class));
    if (groups == null) {
      return;
    }
    Map<String, Long> counts =
        resources(groups)
            .flatMap(resource -> space(((RaftGroup) resource).getStatus()).stream())
            .collect(Collectors.groupingBy(text -> text, Collectors.counting()));
    SPACE.forEach(space -> gauge.call(counts.getOrDefault(space, 0L), space));
  }

  /** Low space counts beside other problems, which the condition Healthy may show instead. */
  static Optional<String> space(RaftGroupStatus status) {
    if (status == null) {
      return Optional.empty();
    }
    if (healthReason(status.conditions()).filter(Reason.NO_SPACE.text()::equals).isPresent()) {
      return Optional.of("full");
    }
    return Optional.ofNullable(status.quotaUsedPercent())
        .filter(percent -> percent >= GroupAssessment.LOW_SPACE_PERCENT)
        .map(percent -> "low");
  }

  private static Map<String, Long> count(
      Controller<?> controller, Function<List<Condition>, Optional<String>> label) {
    return conditions(controller)
        .flatMap(conditions -> label.apply(conditions).stream())
        .collect(Collectors.groupingBy(text -> text, Collectors.counting()));
  }

  private static Stream<List<Condition>> conditions(Controller<?> controller) {
    return resources(controller).map(resource -> conditions(resource));
  }

  private static Stream<? extends HasMetadata> resources(Controller<?> controller) {
    return controller.getEventSourceManager().getControllerEventSource().list(resource -> true);
  }

  private static List<Condition> conditions(HasMetadata resource) {
    if (resource instanceof RaftGroup group && group.getStatus() != null) {
      return group.getStatus().conditions();
    }
    if (resource instanceof RaftCluster cluster && cluster.getStatus() != null) {
      return cluster.getStatus().conditions();
    }
    if (resource instanceof RaftBackup backup && backup.getStatus() != null) {
      return backup.getStatus().conditions();
    }
    return List.of();
  }
}
