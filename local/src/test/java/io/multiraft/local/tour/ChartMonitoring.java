package io.multiraft.local.tour;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.status.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The chart's alerts and dashboard on the metrics of a running system. */
final class ChartMonitoring {
  private static final Path CHART = Path.of("../charts/multiraft/files");
  private static final double DAY = 86_400;

  /** The path in a pod; here pods are processes, with other paths. */
  private static final Map<String, String> VOLUME = Map.of("path", "/var/lib/multiraft");

  /** Alerts, and what the metrics look like when each is needed. */
  private static final Map<String, UnaryOperator<Samples>> PROBLEMS =
      new TreeMap<>(
          Map.ofEntries(
              entry(
                  "MultiraftGroupsUnavailable", now -> resources(now, "RaftGroup", "unavailable")),
              entry(
                  "MultiraftGroupsNotCreated",
                  now ->
                      resources(now, "RaftGroup", "unavailable")
                          .with("multiraft_operator_groups_not_created", Map.of(), 1)),
              entry("MultiraftGroupsDegraded", now -> resources(now, "RaftGroup", "degraded")),
              entry("MultiraftClustersNotReady", now -> resources(now, "RaftCluster", "degraded")),
              entry("MultiraftGroupsFull", now -> shortOfSpace(now, "full")),
              entry("MultiraftGroupsFillUp", now -> shortOfSpace(now, "low")),
              entry("MultiraftNoSpareNode", now -> health(now, "RaftGroup", Reason.NO_SPARE_NODE)),
              entry(
                  "MultiraftMemberChangeIsSlow",
                  now -> now.with("multiraft_operator_member_change_seconds", Map.of(), 4_000)),
              entry(
                  "MultiraftGroupsOrphaned",
                  now -> health(now, "RaftCluster", Reason.ORPHANED_GROUPS)),
              entry("MultiraftBackupsFail", now -> health(now, "RaftBackup", Reason.BACKUP_FAILED)),
              entry(
                  "MultiraftBackupsLate",
                  now -> now.with("multiraft_operator_backup_delay_seconds", Map.of(), 4_000)),
              entry(
                  "MultiraftOperatorAbsent",
                  now -> now.without(name -> name.startsWith("multiraft_operator_"))),
              entry(
                  "MultiraftReconciliationsFail",
                  now ->
                      now.growing(
                          "multiraft_operator_reconciliations_seconds_count",
                          Map.of("outcome", "failure"),
                          1)),
              entry(
                  "MultiraftResourcesBlocked",
                  now -> now.with("multiraft_operator_blocked", Map.of("kind", "RaftGroup"), 1)),
              entry(
                  "MultiraftCertificateNotRenewed",
                  now ->
                      now.with(
                          "multiraft_tls_certificate_expiry_seconds",
                          Map.of(),
                          Instant.now().getEpochSecond() + 13 * DAY)),
              entry(
                  "MultiraftDiskFillsUp",
                  now ->
                      now.with("disk_free_bytes", VOLUME, 300 << 20)
                          .with("disk_total_bytes", VOLUME, 1 << 30)),
              entry(
                  "MultiraftDiskIsSlow",
                  now -> now.with("multiraft_log_pending_bytes", Map.of(), 5e6)),
              entry("MultiraftRequestsFail", now -> failing(now, "KV/Put", "UNAVAILABLE")),
              entry(
                  "MultiraftRequestsAreSlow",
                  now ->
                      now.growing(
                          "multiraft_etcd_request_seconds_bucket",
                          Map.of("le", "+Inf", "method", "KV/Put"),
                          60)),
              entry(
                  "MultiraftMemberLags",
                  now -> now.with("multiraft_top_groups_lag_entries", Map.of(), 1e6))));

  private final PromQl engine;
  private final Samples now;

  /** A node of the same name in another namespace. */
  private final Samples namesake;

  /**
   * @param ofNode the page of a node's metrics
   * @param ofOperator the page of the operator's metrics
   */
  ChartMonitoring(PromQl engine, String ofNode, String ofOperator) {
    this.engine = engine;
    Map<String, String> node =
        Map.of("namespace", "default", "pod", "demo-0", "raftcluster", "demo");
    this.now =
        Samples.of(ofNode, node)
            .and(Samples.of(ofOperator, Map.of("namespace", "multiraft", "pod", "multiraft-0")))
            .settled();
    this.namesake =
        Samples.of(ofNode, Map.of("namespace", "other", "pod", "demo-0", "raftcluster", "demo"));
  }

  private static Samples resources(Samples now, String kind, String state) {
    return now.with("multiraft_operator_resources", Map.of("kind", kind, "state", state), 1);
  }

  private static Samples shortOfSpace(Samples now, String space) {
    return now.with("multiraft_operator_groups_short_of_space", Map.of("space", space), 1);
  }

  private static Samples health(Samples now, String kind, Reason reason) {
    return now.with("multiraft_operator_health", Map.of("kind", kind, "reason", reason.text()), 1);
  }

  void eachAlertFiresWhenItIsNeeded() throws IOException, InterruptedException {
    JsonNode rules =
        Serialization.unmarshal(Files.readString(CHART.resolve("alerts.yml")), JsonNode.class);
    assertThat(PROBLEMS.keySet()).isEqualTo(new TreeSet<>(rules.findValuesAsText("alert")));
    assertThat(engine.alerts(now, rules)).as("nothing is wrong").isEmpty();
    for (Map.Entry<String, UnaryOperator<Samples>> problem : PROBLEMS.entrySet()) {
      JsonNode fired = engine.alerts(problem.getValue().apply(now), rules);
      assertThat(fired.findValuesAsText("name"))
          .as("alerts that fire for " + problem.getKey())
          .containsExactly(problem.getKey());
      assertThat(fired.findValuesAsText("summary").toString())
          .doesNotContain("no value", "/ ", "%!");
    }
    assertThat(engine.alerts(syncs(200, 0.3), rules).findValuesAsText("name"))
        .containsExactly("MultiraftDiskIsSlow");
    assertThat(engine.alerts(syncs(60_000, 0.001), rules)).as("a busy, quick disk").isEmpty();
    assertThat(engine.alerts(syncs(1, 0.3), rules)).as("a nearly idle disk").isEmpty();
    assertThat(engine.alerts(failing(now, "Election/Leader", "UNKNOWN"), rules))
        .as("an election without candidates")
        .isEmpty();
    assertThat(engine.alerts(failing(now, "Lock/Lock", "DEADLINE_EXCEEDED"), rules))
        .as("a lock that is held for longer than others wait")
        .isEmpty();
  }

  private static Samples failing(Samples now, String method, String code) {
    return now.growing("multiraft_etcd_requests_total", Map.of("method", method, "code", code), 60);
  }

  private Samples syncs(int perMinute, double seconds) {
    return now.growing("multiraft_log_sync_seconds_count", Map.of(), perMinute)
        .growing("multiraft_log_sync_seconds_sum", Map.of(), perMinute * seconds);
  }

  void eachPanelShowsSomething() throws IOException, InterruptedException {
    Samples busy =
        PROBLEMS
            .get("MultiraftMemberLags")
            .apply(PROBLEMS.get("MultiraftNoSpareNode").apply(now.inUse()))
            .growing("multiraft_etcd_requests_total", Map.of("code", "UNAVAILABLE"), 1);
    List<String> titles = new ArrayList<>();
    List<String> queries = new ArrayList<>();
    for (JsonNode panel : panels()) {
      for (JsonNode target : panel.path("targets")) {
        titles.add(panel.get("title").asText() + ": " + target.get("legendFormat").asText());
        queries.add(query(target));
      }
    }
    List<Integer> results = engine.results(busy, queries);
    Set<String> empty = new TreeSet<>();
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) == 0) {
        empty.add(titles.get(i));
      }
    }
    assertThat(empty)
        .as("panels without data, except those for groups in MULTIRAFT_GROUP_METRICS")
        .containsExactlyInAnyOrder(
            "Size: quota", "Reads: {{pod}}", "Written bytes: {{pod}}", "Watches: {{pod}}");
  }

  /** Neither the sum of nodes with the same name, nor other Java programs, such as the operator. */
  void eachNodeHasALineOfItsOwn() throws IOException, InterruptedException {
    List<String> queries =
        panels().findParents("expr").stream()
            .filter(target -> target.get("expr").asText().contains("$node"))
            .filter(target -> target.get("legendFormat").asText().contains("{{pod}}"))
            .map(this::query)
            .toList();
    assertThat(engine.results(now.and(namesake).inUse(), queries))
        .as("lines of %s", queries)
        .containsOnly(2);
  }

  private static JsonNode panels() throws IOException {
    return new ObjectMapper().readTree(CHART.resolve("dashboard.json").toFile()).get("panels");
  }

  private String query(JsonNode target) {
    return target
        .get("expr")
        .asText()
        .replace("$__rate_interval", "5m")
        .replace("$group", "team-a.default")
        .replaceAll("\\$(namespace|cluster|node)", ".*")
        .replace(VOLUME.get("path"), volume());
  }

  private String volume() {
    return now.all().stream()
        .filter(sample -> sample.labels().containsKey("path"))
        .findFirst()
        .orElseThrow()
        .labels()
        .get("path");
  }
}
