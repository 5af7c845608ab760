package io.multiraft.local.tour;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.console.BrowserPage;
import io.multiraft.console.Chromium;
import io.multiraft.console.Pictures;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Somebody with {@code kubectl raft} at a system that runs: real nodes, a real API server. */
final class PluginUser {
  private static final Path PLUGIN = Path.of("../bin/kubectl-raft");
  private static final Path CHART = Path.of("../charts/multiraft/files");
  private static final long TIMEOUT_SECONDS = 120;
  private static final Pattern CONSOLE =
      Pattern.compile("http://127\\.0\\.0\\.1:\\d+/[-\\w]{20,}/");
  private static final Pattern METRIC =
      Pattern.compile("\\b(multiraft|jvm|disk)_(?!group_)[a-z0-9_]+\\b(?!\")");

  private final Path kubectl;
  private final Path directory;
  private final String quickstart;

  /**
   * @param quickstart what the quickstart has printed
   */
  PluginUser(Path kubectl, Path directory, String quickstart) {
    this.kubectl = kubectl;
    this.directory = directory;
    this.quickstart = quickstart;
  }

  static boolean isBuilt() {
    return Files.exists(Path.of("../plugin/target/kubectl-raft"));
  }

  static Optional<Path> findKubectl() {
    return find("kubectl");
  }

  private static Optional<Path> find(String program) {
    return Stream.of(
            Optional.ofNullable(System.getenv("KUBEBUILDER_ASSETS")).orElse(""),
            System.getenv("PATH"))
        .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> Path.of(entry, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  void usesEveryCommand() throws IOException, InterruptedException {
    soon("the group has recovered from the end of the tour")
        .untilAsserted(
            () ->
                assertThat(run(0, "status", "demo"))
                    .startsWith(
                        "demo  3 of 3 nodes ready, 1 group\n├─ demo-0  ready, 1 member, leads ")
                    .containsPattern("└─ team-a  3/3  led by demo-\\d, term \\d+, id 1\n")
                    .containsPattern("├─ demo-1  (leader|follower) +in sync\n"));
    assertThat(new ObjectMapper().readTree(run(0, "status", "-o", "json")).at("/clusters/0/name"))
        .hasToString("\"demo\"");
    assertThat(run(0, "top")).containsPattern("\nteam-a +demo-\\d ");
    assertThat(run(1, "move-leader", "team-b")).contains("RaftGroup team-b not found.");
    assertThat(run(0, "move-leader", "team-a")).containsPattern("demo-\\d now leads team-a");
    assertThat(run(0, "drain", "demo-1")).contains("demo-1 is drained");
    assertThat(run(0, "status")).containsPattern("demo-1  ready, 1 member, leads 0, drained\n");
    assertThat(run(0, "undrain", "demo-1")).contains("demo-1 is no longer drained");
    connects();
    looksAtTheConsole();
    Path backup = directory.resolve("team-a.backup");
    assertThat(run(0, "backup", "team-a", "-o", backup.toString())).contains("bytes from demo-");
    assertThat(Files.readString(backup, StandardCharsets.ISO_8859_1)).contains("raft connect");
    everyQueryOfTheChartHasItsMetrics(bundle());
  }

  private void connects() throws IOException, InterruptedException {
    Process connect = start("connect", "team-a", "--port=0");
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(connect.getInputStream(), StandardCharsets.UTF_8))) {
      String line = lines.readLine();
      assertThat(line).startsWith("team-a is at 127.0.0.1:");
      int port = Integer.parseInt(line.replaceFirst(".*127.0.0.1:(\\d+),.*", "$1"));
      try (EtcdClient client = new EtcdClient(port)) {
        soon("a write, since the leader may be moving")
            .ignoreExceptionsInstanceOf(IOException.class)
            .until(() -> client.put("by", "kubectl raft connect") > 0);
        assertThat(client.get("by")).contains("kubectl raft connect");
        assertThat(client.get("hello")).as("what the tour wrote").isPresent();
      }
    } finally {
      connect.destroy();
      assertThat(connect.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }
  }

  private static ConditionFactory soon(String what) {
    return Awaitility.await(what).atMost(Duration.ofSeconds(TIMEOUT_SECONDS));
  }

  /** The page that the quickstart serves, in a real browser. */
  private void looksAtTheConsole() throws IOException {
    List<String> addresses =
        CONSOLE.matcher(quickstart).results().map(MatchResult::group).distinct().toList();
    assertThat(addresses).as("of the nodes without Kubernetes, and with it").hasSize(2);
    Optional<Path> chromium = Chromium.find();
    if (chromium.isEmpty()) {
      System.err.println("SKIPPED: the console is not looked at. It needs chromium in PATH");
      return;
    }
    try (Chromium browser = Chromium.start(chromium.get())) {
      BrowserPage page = browser.open(URI.create(addresses.get(1)), 1360, 800, false);
      awaitText(page, "#nodes", "demo-2");
      // a notice of the operator that comes or goes moves the rows, so not with the mouse
      page.await("document.querySelector('#list .row')?.offsetParent");
      page.eval("document.querySelector('#list .row').click()");
      awaitText(page, "#group h2", "team-a");
      awaitText(page, ".members", "leader ★");
      page.await("document.querySelector('.history small')"); // Kubernetes' events
      Pictures.keep(page, "kubernetes-group");
      URI keys = URI.create(addresses.get(1)).resolve("api/demo.default/groups/1/keys");
      try (var in = keys.toURL().openStream()) {
        String hello = "aGVsbG8="; // in Base64
        assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).contains(hello);
      }
      assertThat(page.errors()).isEmpty();
    }
  }

  private static void awaitText(BrowserPage page, String selector, String text) {
    page.await("document.querySelector('%s').innerText.includes('%s')".formatted(selector, text));
  }

  /** The metrics of a node, out of a support bundle without secrets. */
  private String bundle() throws IOException, InterruptedException {
    Path file = directory.resolve("bundle.zip");
    run(0, "bundle", "-o", file.toString());
    String token;
    try (Stream<Path> files = Files.walk(directory.resolve("state"))) {
      token =
          files
              .filter(path -> path.endsWith("token") && Files.isRegularFile(path))
              .findFirst()
              .map(PluginUser::read)
              .orElseThrow(() -> new AssertionError("no pod has a token"));
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      List<String> all = new ArrayList<>();
      for (var entry : zip.stream().toList()) {
        all.add(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
      }
      assertThat(all).noneMatch(text -> text.contains(token) || text.contains("kind: Secret"));
      assertThat(zip.stream().map(Object::toString))
          .contains("resources/raftgroups.yaml", "demo/status.txt", "demo/demo-0-groups.json");
      var metrics = zip.getEntry("demo/demo-0-metrics.txt");
      return new String(zip.getInputStream(metrics).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private void everyQueryOfTheChartHasItsMetrics(String ofNode)
      throws IOException, InterruptedException {
    Matcher address = Pattern.compile("http://127.0.0.1:\\d+/metrics").matcher(quickstart);
    assertThat(address.find()).isTrue();
    String ofOperator;
    try (var in = URI.create(address.group()).toURL().openStream()) {
      ofOperator = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    Set<String> there =
        (ofNode + "\n" + ofOperator)
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split("[{ ]", 2)[0])
            .collect(Collectors.toSet());
    Set<String> asked = new TreeSet<>();
    for (String query : queries()) {
      Matcher metric = METRIC.matcher(query);
      while (metric.find()) {
        asked.add(metric.group());
      }
    }
    assertThat(asked).hasSizeGreaterThan(10);
    assertThat(there).containsAll(asked);
    alertsFireAndPanelsShowData(ofNode, ofOperator);
  }

  private void alertsFireAndPanelsShowData(String ofNode, String ofOperator)
      throws IOException, InterruptedException {
    Optional<Path> go = find("go");
    if (go.isEmpty()) {
      System.err.println("SKIPPED: the chart's alerts and dashboard are not evaluated without Go");
      return;
    }
    ChartMonitoring chart =
        new ChartMonitoring(PromQl.build(go.get(), directory), ofNode, ofOperator);
    chart.eachAlertFiresWhenItIsNeeded();
    chart.eachPanelShowsSomething();
    chart.eachNodeHasALineOfItsOwn();
  }

  /** Those of the dashboard and of the alerts. */
  private static List<String> queries() throws IOException {
    JsonNode dashboard = new ObjectMapper().readTree(CHART.resolve("dashboard.json").toFile());
    JsonNode alerts =
        Serialization.unmarshal(Files.readString(CHART.resolve("alerts.yml")), JsonNode.class);
    List<String> queries = new ArrayList<>(dashboard.findValuesAsText("expr"));
    queries.addAll(dashboard.findValuesAsText("definition"));
    queries.addAll(alerts.findValuesAsText("expr"));
    return queries;
  }

  private String run(int exitCode, String... arguments) throws IOException, InterruptedException {
    Process process = start(arguments);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(output).isEqualTo(exitCode);
    return output;
  }

  private Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(PLUGIN.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder
        .environment()
        .merge("PATH", kubectl.getParent().toString(), (was, more) -> was + ":" + more);
    builder.environment().put("KUBECONFIG", directory.resolve("state/kubeconfig").toString());
    return builder.start();
  }
}
