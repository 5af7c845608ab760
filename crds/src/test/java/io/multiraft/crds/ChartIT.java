package io.multiraft.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Helm chart, judged by helm, kubeconform and a real API server. */
@NeedsApiServer
class ChartIT {
  private static final String CHART = "../charts/multiraft";
  private static final String SPEC_FIELDS = "/schema/openAPIV3Schema/properties/spec/properties";
  private static final String ACCOUNT = "system:serviceaccount:default:multiraft";

  private static final String PAUSED_GROUP =
      """
      apiVersion: multiraft.io/v1alpha1
      kind: RaftGroup
      metadata: {name: team-a}
      spec: {clusterRef: {name: demo}, paused: true}
      """;

  @TempDir private static Path directory;

  private static ApiServer api;

  /** Installs an older chart, whose RaftGroups cannot be paused yet. */
  @BeforeAll
  static void start() throws IOException {
    api = ApiServer.startWithoutResources();
    api.helm("install", "multiraft", olderChart().toString()).mustSucceed();
    api.awaitResources();
    api.kubectl("create", "namespace", "tenants").mustSucceed();
    Files.createDirectory(schemas());
    OpenApiSchemas.write(
        api.kubectl("get", "--raw", "/openapi/v2").mustSucceed().output(), schemas());
  }

  private static Path schemas() {
    return directory.resolve("schemas");
  }

  private static Path olderChart() throws IOException {
    Path older = directory.resolve("older");
    try (Stream<Path> files = Files.walk(Path.of(CHART))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = older.resolve(Path.of(CHART).relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    Path values = older.resolve("values.yaml");
    ObjectNode known = Serialization.unmarshal(Files.readString(values), ObjectNode.class);
    ((ObjectNode) known.get("image")).remove("digest");
    ((ObjectNode) known.get("rbac")).remove(List.of("secretNamespaces", "userRoles"));
    List<String> newer =
        List.of("uninstall", "monitoring", "networkPolicy", "watchNamespaces", "extraEnv");
    Files.writeString(values, Serialization.asYaml(known.without(newer)));
    Path groups = older.resolve("files/crds/raftgroups.multiraft.io-v1.yml");
    JsonNode crd = Serialization.unmarshal(Files.readString(groups), JsonNode.class);
    for (JsonNode version : crd.at("/spec/versions")) {
      ((ObjectNode) version.at(SPEC_FIELDS)).remove("paused");
    }
    Files.writeString(groups, Serialization.asYaml(crd));
    return older;
  }

  @AfterAll
  static void stop() {
    if (api != null) {
      api.close();
    }
  }

  private static Tool.Result helm(String... arguments) {
    return Tool.run("helm", Map.of(), "", arguments);
  }

  @Test
  void lints() {
    helm("lint", "--strict", CHART).mustSucceed();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replica=3",
        "image.tagg=x",
        "replicas=-1",
        "watchNamespace=Not_A_Name",
        "watchNamespaces={a,a}",
        "resources.limits.memory=512m",
        "resources.limits.memory=512",
        "image.digest=latest",
        "enabled=false",
        "crds.install=maybe",
        "uninstall.orphan=perhaps",
        "monitoring.alerts.on=true"
      })
  void rejectsMisspeltValues(String value) {
    Tool.Result result = helm("template", "multiraft", CHART, "--set", value);
    assertThat(result.succeeded()).as("%s", result).isFalse();
    assertThat(result.error()).contains("values don't meet the specifications of the schema");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "requests.memory=256m",
        "requests.memory=0",
        "limits.memory=0",
        "limits.memory=1288490188800m"
      })
  void acceptsMemoryWithWhichTheFirstReleaseRuns(String value) {
    helm("template", "multiraft", CHART, "--set", "resources." + value).mustSucceed();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicas=1",
        "watchNamespace=tenants",
        "watchNamespaces={default,tenants}",
        "rbac.secretNamespaces={default,tenants}",
        "enabled=true,extraEnv[0].name=NO_PROXY,extraEnv[0].value=.svc",
        "crds.install=false",
        "serviceAccount.create=false,serviceAccount.name=mine",
        "networkPolicy.enabled=true",
        "networkPolicy.enabled=true,networkPolicy.metricsFrom[0].namespaceSelector.matchLabels.a=b",
        "rbac.readNodes=true,watchNamespace=tenants",
        "podLabels.a=b,podAnnotations.c=d,nodeSelector.e=f,priorityClassName=high,imagePullSecrets[0].name=g",
        "podLabels=null,podAnnotations=null",
        "monitoring.podMonitors=null,monitoring.alerts=null",
        "monitoring.dashboard=null",
        // Keys that the chart sets itself: once each, and the Deployment's selector still fits.
        "podLabels.app\\.kubernetes\\.io/name=mine",
        "podAnnotations.kubectl\\.kubernetes\\.io/default-container=mine",
      })
  void rendersValidManifests(String values) {
    String rendered = helm("template", "multiraft", CHART, "--set", values).mustSucceed().output();
    Tool.Result result =
        Tool.run(
            "kubeconform",
            Map.of(),
            rendered,
            "-strict",
            "-summary",
            "-schema-location",
            schemas() + "/{{.ResourceKind}}{{.KindSuffix}}.json");
    result.mustSucceed();
    assertThat(result.output()).contains("Invalid: 0, Errors: 0, Skipped: 0");
    api.kubectlWithInput(
            rendered, "apply", "--dry-run=server", "--server-side", "--force-conflicts", "-f", "-")
        .mustSucceed();
  }

  /** Valid names that YAML reads as a number or a truth value unless they are quoted. */
  @Test
  void namesStayStrings() {
    String name = "2024";
    String rendered =
        helm(
                "template",
                name,
                CHART,
                "--namespace=" + name,
                "--set=crds.install=false,networkPolicy.enabled=true,rbac.readNodes=true",
                "--set=monitoring.podMonitors.enabled=true,monitoring.alerts.enabled=true",
                "--set=monitoring.dashboard.enabled=true",
                "--set-string=watchNamespace=2024,nameOverride=2024,priorityClassName=2024",
                "--set-string=backups.claimName=2024")
            .mustSucceed()
            .output();
    assertThat(documents(rendered).toString()).contains(name).doesNotContainPattern("[:\\[]2024");
  }

  @Test
  void installsTheGeneratedCrdsAndKeepsThemOnUninstall() throws IOException {
    for (Path file :
        List.of(
            ApiServer.CRDS.resolve("raftclusters.multiraft.io-v1.yml"),
            ApiServer.CRDS.resolve("raftgroups.multiraft.io-v1.yml"),
            ApiServer.CRDS.resolve("raftbackups.multiraft.io-v1.yml"))) {
      ObjectMapper mapper = new ObjectMapper();
      JsonNode generated = Serialization.unmarshal(Files.readString(file), JsonNode.class);
      String name = generated.at("/metadata/name").asText();
      String rendered = helm("template", "multiraft", CHART).mustSucceed().output();
      JsonNode inChart =
          List.of(rendered.split("(?m)^---$")).stream()
              .filter(document -> document.contains("kind: CustomResourceDefinition"))
              .map(document -> Serialization.unmarshal(document, JsonNode.class))
              .filter(document -> name.equals(document.at("/metadata/name").asText()))
              .findFirst()
              .orElseThrow();
      assertThat(inChart.at("/metadata/annotations/helm.sh~1resource-policy").asText())
          .isEqualTo("keep");
      ((ObjectNode) inChart.get("metadata")).remove("annotations");
      assertThat(mapper.readTree(wholeNumbers(inChart)))
          .isEqualTo(mapper.readTree(wholeNumbers(generated)));
    }
  }

  /** 1.0 and 1 are the same bound. */
  private static String wholeNumbers(JsonNode tree) {
    return tree.toString().replaceAll("\\.0([,}])", "$1");
  }

  @Test
  void upgradeAddsFieldsWithoutRestartingPodsAndUninstallKeepsResources() {
    String path = "-ojsonpath={.metadata.generation} {.spec.template}";
    String before = api.kubectl("get", "deployment/multiraft", path).mustSucceed().output();
    assertThat(api.apply(PAUSED_GROUP).error()).contains("unknown field \"spec.paused\"");
    api.helm("upgrade", "multiraft", CHART, "--reuse-values").mustSucceed();
    assertThat(api.kubectl("get", "deployment/multiraft", path).mustSucceed().output())
        .isEqualTo(before);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> api.apply(PAUSED_GROUP).succeeded());

    recoverFromRefusedUninstall();
    // What the hook does before an uninstall is tested where Jobs run.
    api.helm("uninstall", "multiraft", "--no-hooks").mustSucceed();
    api.kubectl("get", "rg/team-a").mustSucceed();
    api.helm("install", "multiraft", CHART).mustSucceed();
    api.kubectl("get", "rg/team-a").mustSucceed();
  }

  /** With the command that the refusal names. Here the hook fails because nothing runs its Job. */
  private static void recoverFromRefusedUninstall() {
    assertThat(api.helm("uninstall", "multiraft", "--timeout=1s").succeeded()).isFalse();
    api.kubectl("delete", "job/multiraft-uninstall").mustSucceed(); // it stays for its log
    Tool.Result upgrade = api.helm("upgrade", "multiraft", CHART, "--reuse-values");
    assertThat(upgrade.error()).contains("has no deployed releases");
    Matcher named =
        Pattern.compile("value: helm (rollback .+)")
            .matcher(api.helm("get", "hooks", "multiraft").mustSucceed().output());
    assertThat(named.find()).isTrue();
    api.helm(named.group(1).split(" ")).mustSucceed();
    api.helm("upgrade", "multiraft", CHART, "--reuse-values").mustSucceed();
  }

  @Test
  void operatorPodMeetsTheRestrictedPodSecurityStandard() {
    api.apply(
            "{apiVersion: v1, kind: Namespace, metadata: {name: strict, labels:"
                + " {pod-security.kubernetes.io/warn: restricted}}}")
        .mustSucceed();
    String rendered =
        helm(
                "template",
                "multiraft",
                CHART,
                "-nstrict",
                "--set",
                "crds.install=false",
                "-s",
                "templates/deployment.yaml")
            .mustSucceed()
            .output();
    String lax =
        rendered.replace("allowPrivilegeEscalation: false", "allowPrivilegeEscalation: true");
    assertThat(api.apply(lax).mustSucceed().error()).contains("would violate PodSecurity");
    assertThat(api.apply(rendered).mustSucceed().error()).doesNotContain("PodSecurity");
  }

  private static final String RIGHTS =
      """
      yes, patch, raftgroups.multiraft.io
      yes, patch, raftgroups.multiraft.io/status
      yes, patch, raftclusters.multiraft.io/status
      yes, patch, raftbackups.multiraft.io/status
      no, patch, raftbackups.multiraft.io
      no, update, raftclusters.multiraft.io/status
      yes, watch, pods
      yes, create, statefulsets.apps
      yes, patch, services
      yes, delete, services
      yes, create, poddisruptionbudgets.policy
      yes, delete, networkpolicies.networking.k8s.io
      yes, create, serviceaccounts
      yes, get, secrets
      yes, create, secrets
      yes, create, events
      yes, update, leases.coordination.k8s.io
      no, list, secrets
      no, update, secrets
      yes, delete, pods
      no, create, pods
      no, deletecollection, pods
      no, create, pods/exec
      no, delete, raftgroups.multiraft.io
      no, create, raftclusters.multiraft.io
      no, delete, statefulsets.apps
      yes, get, persistentvolumeclaims
      yes, list, persistentvolumeclaims
      yes, patch, persistentvolumeclaims
      no, create, persistentvolumeclaims
      yes, delete, persistentvolumeclaims
      no, get, configmaps
      no, get, nodes
      no, create, clusterroles.rbac.authorization.k8s.io
      no, update, customresourcedefinitions.apiextensions.k8s.io
      """;

  @Test
  void roleHasExactlyTheRequiredPermissions() {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1)) // the server follows changes of roles a moment later
        .untilAsserted(() -> assertThat(rights()).isEqualTo(RIGHTS));
  }

  /** What the API server says to each line of the table. */
  private static String rights() throws IOException {
    String questions = RIGHTS.lines().map(ChartIT::question).collect(Collectors.joining("\n---\n"));
    JsonNode answers =
        new ObjectMapper()
            .readTree(
                api.kubectlWithInput(questions, "create", "-ojson", "-f", "-")
                    .mustSucceed()
                    .output()
                    .replaceAll("(?m)^}\n\\{", "},{")
                    .replaceFirst("(?s)(.*)", "[$1]"));
    StringBuilder found = new StringBuilder();
    for (JsonNode answer : answers) {
      JsonNode asked = answer.at("/spec/resourceAttributes");
      found
          .append(answer.at("/status/allowed").asBoolean() ? "yes, " : "no, ")
          .append(asked.path("verb").asText())
          .append(", ")
          .append(asked.path("resource").asText())
          .append(asked.has("group") ? "." + asked.path("group").asText() : "")
          .append(asked.has("subresource") ? "/" + asked.path("subresource").asText() : "")
          .append('\n');
    }
    return found.toString();
  }

  /** The API server's own question for a line of the table. */
  private static String question(String line) {
    String[] words = line.split(", ");
    String[] parts = words[2].split("/");
    String[] resource = parts[0].split("\\.", 2);
    return """
    apiVersion: authorization.k8s.io/v1
    kind: SubjectAccessReview
    spec:
      user: %s
      resourceAttributes: {namespace: default, verb: %s, resource: %s%s%s}\
    """
        .formatted(
            ACCOUNT,
            words[1],
            resource[0],
            resource.length == 1 ? "" : ", group: " + resource[1],
            parts.length == 1 ? "" : ", subresource: " + parts[1]);
  }

  @Test
  void namespacedInstallNeedsNoClusterRole() {
    String rendered =
        helm("template", "multiraft", CHART, "--set", "watchNamespace=tenants,crds.install=false")
            .mustSucceed()
            .output();
    assertThat(rendered).doesNotContain("ClusterRole").contains("namespace: \"tenants\"");
  }

  @Test
  void createsARoleInEachWatchedNamespace() {
    String rendered =
        helm("template", "multiraft", CHART, "--set=watchNamespaces={a,b},crds.install=false")
            .mustSucceed()
            .output();
    assertThat(rendered)
        .doesNotContain("ClusterRole")
        .contains(
            "namespace: \"a\"", "namespace: \"b\"", "value: \"a,b\"", "--watch-namespace=a,b");
    assertThat(
            helm("template", "multiraft", CHART, "--set=watchNamespaces={a},watchNamespace=b")
                .error())
        .contains("set watchNamespace or watchNamespaces, not both");
  }

  @Test
  void secretsCanBeLimitedToSomeNamespaces() {
    List<JsonNode> all = render("--set=rbac.secretNamespaces={a,b}");
    assertThat(find(all, "ClusterRole", "multiraft").toString()).doesNotContain("secrets");
    assertThat(find(all, "ClusterRole", "multiraft-secrets").toString()).contains("secrets");
    assertThat(
            all.stream()
                .filter(one -> one.at("/roleRef/name").asText().equals("multiraft-secrets"))
                .map(
                    one ->
                        one.path("kind").asText() + " " + one.at("/metadata/namespace").asText()))
        .containsExactly("RoleBinding a", "RoleBinding b");
  }

  @Test
  void secretsCanBeLimitedToSomeOfTheWatchedNamespaces() {
    assertThat(render("--set=watchNamespaces={a,b},rbac.secretNamespaces={a}"))
        .filteredOn(one -> one.path("rules").toString().contains("secrets"))
        .extracting(one -> one.at("/metadata/namespace").asText())
        .containsExactly("a");
  }

  /** By a digest the image is the same wherever it is pulled. */
  @Test
  void acceptsImageDigests() {
    String digest = "sha256:" + "0".repeat(64);
    assertThat(
            find(render("--set=image.digest=" + digest), "Deployment", "multiraft")
                .at("/spec/template/spec/containers/0/image")
                .asText())
        .isEqualTo("multiraft-operator@" + digest);
  }

  /** Kubernetes' own roles include the resources; the controller that adds them up is not here. */
  @Test
  void editRoleIncludesRaftGroups() {
    String edit = "-ojsonpath={.metadata.labels.rbac\\.authorization\\.k8s\\.io/aggregate-to-edit}";
    assertThat(api.kubectl("get", "clusterrole/multiraft-edit", edit).mustSucceed().output())
        .isEqualTo("true");
    api.kubectl(
            "create", "rolebinding", "editor", "--clusterrole=multiraft-edit", "--user=somebody")
        .mustSucceed();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> api.kubectl("auth", "can-i", "create", "rg", "--as=somebody").succeeded());
    assertThat(
            api.kubectl("auth", "can-i", "patch", "rg", "--subresource=status", "--as=somebody")
                .succeeded())
        .isFalse();
  }

  private static List<JsonNode> render(String... options) {
    List<String> command = new ArrayList<>(List.of("template", "multiraft", CHART));
    command.addAll(List.of(options));
    return documents(helm(command.toArray(String[]::new)).mustSucceed().output());
  }

  private static List<JsonNode> documents(String yaml) {
    return Stream.of(yaml.split("(?m)^---$"))
        .filter(document -> document.contains("kind:"))
        .map(document -> Serialization.unmarshal(document, JsonNode.class))
        .toList();
  }

  private static JsonNode find(List<JsonNode> documents, String kind, String name) {
    return documents.stream()
        .filter(one -> kind.equals(one.path("kind").asText()))
        .filter(one -> name.equals(one.at("/metadata/name").asText()))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"backups.claimName=backups", "watchNamespace=team-a"})
  void stopsTheOldOperatorFirstIfBothCannotRunTogether(String value) throws IOException {
    JsonNode deployment = find(render("--set", value), "Deployment", "multiraft");
    assertThat(deployment.at("/spec/strategy/rollingUpdate/maxSurge").asInt(1)).isZero();
    assertThat(deployment.at("/spec/strategy/rollingUpdate/maxUnavailable").asText())
        .isEqualTo("100%");
  }

  @Test
  void podMonitorsSelectExistingPodsAndPorts() throws IOException {
    List<JsonNode> rendered = render("--set", "monitoring.podMonitors.enabled=true");
    JsonNode operator = find(rendered, "PodMonitor", "multiraft");
    JsonNode deployment = find(rendered, "Deployment", "multiraft");
    operator
        .at("/spec/selector/matchLabels")
        .properties()
        .forEach(
            label ->
                assertThat(deployment.at("/spec/template/metadata/labels").get(label.getKey()))
                    .isEqualTo(label.getValue()));
    assertThat(deployment.at("/spec/template/spec/containers/0/ports/0/name"))
        .isEqualTo(operator.at("/spec/podMetricsEndpoints/0/port"));
    JsonNode nodes = find(rendered, "PodMonitor", "multiraft-nodes");
    JsonNode set =
        Serialization.unmarshal(
            Files.readString(
                Path.of("../operator/src/test/resources/golden/plain-statefulset.yaml")),
            JsonNode.class);
    assertThat(set.at("/spec/template/metadata/labels").fieldNames())
        .toIterable()
        .contains(nodes.at("/spec/selector/matchExpressions/0/key").asText());
    assertThat(set.at("/spec/template/spec/containers/0/ports/0/name"))
        .isEqualTo(nodes.at("/spec/podMetricsEndpoints/0/port"));
  }

  @Test
  void everyAlertHasARunbookAndViceVersa() throws IOException {
    JsonNode rules =
        find(render("--set", "monitoring.alerts.enabled=true"), "PrometheusRule", "multiraft");
    List<String> links = new ArrayList<>();
    rules
        .at("/spec/groups/0/rules")
        .forEach(rule -> links.add(rule.at("/annotations/runbook_url").asText()));
    assertThat(links)
        .isNotEmpty()
        .containsExactlyElementsOf(
            Files.readAllLines(Path.of("../docs/runbooks.md")).stream()
                .filter(line -> line.startsWith("## Multiraft"))
                .map(line -> "docs/runbooks.md#" + line.substring(3).toLowerCase(Locale.ROOT))
                .toList());
  }

  @Test
  void alertsHaveNoLinksWithoutRunbooks() {
    List<JsonNode> rendered =
        render("--set", "monitoring.alerts.enabled=true,monitoring.alerts.runbooks=null");
    assertThat(find(rendered, "PrometheusRule", "multiraft").findValues("runbook_url")).isEmpty();
  }

  /** Otherwise the operator of another release hides that this one is gone. */
  @Test
  void alertForAnAbsentOperatorAsksForTheJobOfItsPodMonitor() {
    List<JsonNode> rendered =
        render("--set", "monitoring.alerts.enabled=true,monitoring.podMonitors.enabled=true");
    String namespace = find(rendered, "PodMonitor", "multiraft").at("/metadata/namespace").asText();
    assertThat(find(rendered, "PrometheusRule", "multiraft").findValuesAsText("expr"))
        .contains("absent(multiraft_operator_resources{job=\"" + namespace + "/multiraft\"})");
  }

  @Test
  void kustomizeBaseIsWhatTheChartRenders() throws IOException {
    Path base = Path.of("../deploy/kustomize");
    String[] options = {
      "template",
      "multiraft",
      CHART,
      "--namespace=multiraft-system",
      "--set=crds.install=false",
      "--no-hooks"
    };
    String rendered = helm(options).mustSucceed().output();
    if (Boolean.getBoolean("kustomize.refresh")) {
      Files.writeString(base.resolve("multiraft.yaml"), rendered);
    }
    assertThat(documents(Files.readString(base.resolve("multiraft.yaml"))))
        .as("refresh it with mvn -pl crds verify -Dit.test=ChartIT -Dkustomize.refresh=true")
        .isEqualTo(documents(rendered));
    List<JsonNode> built =
        documents(api.kubectl("kustomize", base.toString()).mustSucceed().output());
    find(built, "Deployment", "multiraft");
    for (JsonNode resource : render()) {
      if (resource.path("kind").asText().equals("CustomResourceDefinition")) {
        find(built, "CustomResourceDefinition", resource.at("/metadata/name").asText());
      }
    }
  }
}
