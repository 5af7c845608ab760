package io.multiraft.local.tour;

import static io.multiraft.local.tour.TestResources.answered;
import static io.multiraft.local.tour.TestResources.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.RaftBackupStatus;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.local.binaries.Binaries;
import io.multiraft.local.binaries.Program;
import io.multiraft.local.control.MovingControlPlane;
import io.multiraft.local.process.Child;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Groups that begin with data, by the real operator, real nodes and {@code kubectl raft}:
 * docs/from-etcd.md and docs/backups.md as somebody follows them.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FromEtcdIT {
  private static final String NAMESPACE = "default";
  private static final String ON_DEMO = "\"clusterRef\":{\"name\":\"demo\"}";

  private Path directory;
  private Binaries binaries;
  private Map<Program, Path> programs;
  private Children children;
  private LocalSystem system;
  private TestResources resources;

  @BeforeAll
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
    directory = temporary;
    binaries = new Binaries(System.getenv(), Path.of("kube"), System.err::println);
    programs = binaries.find();
    boolean isComplete =
        programs.size() == Program.values().length
            && binaries.findOptional("kubectl").isPresent()
            && binaries.findOptional("etcdctl").isPresent()
            && PluginUser.isBuilt();
    if (!isComplete) {
      System.err.println(
          "SKIPPED: the control plane, kubectl or etcdctl is missing, or kubectl-raft is not built");
    }
    Assumptions.assumeTrue(isComplete, "programs are missing");
    Path repository = Path.of("..").toRealPath();
    children = new Children(directory.resolve("run"));
    system = new LocalSystem(repository, directory, children, LocalSystem.JAVA_OPTIONS);
    system.startControlPlane(programs);
    resources = new TestResources(system.client(), NAMESPACE);
    system.startKubelet();
    Console quiet = new Console(new PrintStream(directory.resolve("console").toFile()));
    Tour tour = new Tour(system, quiet, repository.resolve("examples"));
    tour.installResources();
    tour.startOperator();
    system.startForwarders(message -> {});
    resources.create(
        RaftCluster.class,
        "demo",
        "\"replicas\":3,\"podTemplate\":{\"env\":[{\"name\":\"MULTIRAFT_WATCH_PROGRESS_MILLIS\",\"value\":\"5000\"}]}");
  }

  @AfterAll
  void stop() {
    if (system != null) {
      system.close();
    }
  }

  @Test
  void oneManifestServesTheFirstInstallationAndADisaster() throws Exception {
    String manifest =
        ON_DEMO + ",\"restoreFrom\":{\"backupRef\":{\"name\":\"orders\"},\"ifAvailable\":true}";
    resources.create(RaftGroup.class, "orders", manifest);
    awaitReason("orders", "BackupsUnknown");
    resources.create(RaftBackup.class, "orders", "\"groupRef\":{\"name\":\"orders\"}");
    assertThat(awaitReady("orders").restoredFrom()).isEqualTo("none");
    long revision;
    try (EtcdClient etcd = connect("orders")) {
      revision = answered(() -> etcd.put("order", "4711"));
    }
    resources.delete(RaftBackup.class, "orders");
    resources.create(
        RaftBackup.class, "orders", "\"groupRef\":{\"name\":\"orders\"}"); // takes another one
    RaftBackupStatus taken =
        soon("the backup is taken")
            .until(
                () -> resources.find(RaftBackup.class, "orders").getStatus(),
                status -> status != null && Tour.isReady(status.conditions()));
    assertThat(taken.last().revision()).isEqualTo(revision);

    resources.delete(RaftGroup.class, "orders");
    resources.create(RaftGroup.class, "orders", manifest);
    assertThat(awaitReady("orders").restoredFrom()).isEqualTo(taken.last().name());
    try (EtcdClient etcd = connect("orders")) {
      assertThat(answered(() -> etcd.get("order"))).contains("4711");
    }
  }

  @Test
  void aKubernetesClusterMovesToAGroupAndBackWhileItsControllersWork() throws Exception {
    Path etcdutl = etcdutl();
    MovingControlPlane kubernetes =
        new MovingControlPlane(programs, children, directory.resolve("moving"));
    List<String> onEtcd = List.of("--etcd-servers=" + kubernetes.etcdEndpoint());
    kubernetes.startEtcd(directory.resolve("moving/etcd"));
    kubernetes.startApiServer(onEtcd);
    Child controllers = kubernetes.startControllers();
    try (KubernetesClient user = kubernetes.client();
        SharedIndexInformer<ConfigMap> cache = user.configMaps().inNamespace(NAMESPACE).inform();
        ConfigMapWriter writer = new ConfigMapWriter(user)) {
      user.resource(deployment()).create();
      awaitPods(user, 2);

      resources.create(
          RaftGroup.class, "kubernetes", ON_DEMO + ",\"restoreFrom\":{\"upload\":true}");
      awaitReason("kubernetes", "WaitingForUpload");
      writer.longestInterruption();
      kubernetes.stopApiServer();
      Path snapshot = directory.resolve("etcd.db");
      etcdctl(List.of("--endpoints=" + kubernetes.etcdEndpoint()), "snapshot", "save", snapshot);
      kubernetes.stopEtcd();
      JsonNode imported =
          new ObjectMapper().readTree(kubectlRaft("import", "kubernetes", snapshot, "-o", "json"));
      assertThat(imported.path("bytes").asLong()).isEqualTo(Files.size(snapshot));
      assertThat(imported.path("groupId").asInt()).isPositive();
      assertThat(imported.path("endpoint").asText()).isEqualTo(awaitReady("kubernetes").endpoint());
      ClientFiles files = clientFiles("kubernetes");
      kubernetes.startApiServer(
          List.of(
              "--etcd-servers=https://127.0.0.1:" + port("kubernetes"),
              "--etcd-cafile=" + files.authorities(),
              "--etcd-certfile=" + files.certificate(),
              "--etcd-keyfile=" + files.key()));
      assertThatAllGoesOn(user, cache, writer, 4);
      report("from etcd to a group", writer);
      beginWithAFileInTheStorage(snapshot);
      resources.create(RaftGroup.class, "uploaded", ON_DEMO + ",\"restoreFrom\":{\"upload\":true}");
      awaitReason("uploaded", "WaitingForUpload");
      assertThat(kubectlRaft("import", "uploaded", snapshot)).contains("uploaded is ready at ");

      kubernetes.stopApiServer();
      Path back = directory.resolve("back.db");
      etcdctl(groupOptions("kubernetes", files), "snapshot", "save", back);
      Path data = directory.resolve("moving/etcd-again");
      run(
          etcdutl,
          "snapshot",
          "restore",
          back,
          "--data-dir=" + data,
          "--name=moving",
          "--initial-cluster=moving=" + kubernetes.etcdPeer(),
          "--initial-advertise-peer-urls=" + kubernetes.etcdPeer());
      kubernetes.startEtcd(data);
      kubernetes.startApiServer(onEtcd);
      assertThatAllGoesOn(user, cache, writer, 3);
      report("from a group to etcd", writer);
      assertThat(controllers.isAlive()).isTrue();
    }
  }

  /** Somebody has put an etcd snapshot where a RaftBackup keeps its backups. */
  private void beginWithAFileInTheStorage(Path snapshot) throws IOException {
    Path storage = directory.resolve("backups").resolve(NAMESPACE).resolve("copy");
    Files.createDirectories(storage);
    Files.copy(snapshot, storage.resolve("etcd.db"));
    resources.create(
        RaftBackup.class, "copy", "\"groupRef\":{\"name\":\"copy\"},\"schedule\":\"@daily\"");
    resources.create(
        RaftGroup.class,
        "copy",
        ON_DEMO + ",\"restoreFrom\":{\"backupRef\":{\"name\":\"copy\"},\"name\":\"etcd.db\"}");
    assertThat(awaitReady("copy").restoredFrom()).isEqualTo("etcd.db");
    try (EtcdClient etcd = connect("copy")) {
      assertThat(answered(() -> etcd.get("/registry/configmaps/default/written-0"))).isPresent();
    }
  }

  /** With etcdctl's own words for what it copies: keys, and changes as they come. */
  @Test
  void etcdctlMirrorsKeysBothWays() throws Exception {
    MovingControlPlane plain =
        new MovingControlPlane(programs, children, directory.resolve("mirrored"));
    plain.startEtcd(directory.resolve("mirrored/etcd"));
    resources.create(RaftGroup.class, "mirror", ON_DEMO);
    awaitReady("mirror");
    ClientFiles files = clientFiles("mirror");
    List<String> etcd = List.of("--endpoints=" + plain.etcdEndpoint());
    List<String> group = groupOptions("mirror", files);
    String port = "127.0.0.1:" + port("mirror");
    List<String> toGroup =
        List.of(
            "--dest-insecure-transport=false",
            "--dest-cacert=" + files.authorities(),
            "--dest-cert=" + files.certificate(),
            "--dest-key=" + files.key(),
            port);
    mirrors(etcd, toGroup, group, "to-group");
    mirrors(group, List.of(plain.etcdEndpoint().replace("http://", "")), etcd, "to-etcd");
    plain.stopEtcd();
  }

  private void mirrors(List<String> from, List<String> options, List<String> to, String key)
      throws Exception {
    String lease =
        etcdctl(from, "lease", "grant", "600").replaceFirst("(?s)lease (\\w+) granted.*", "$1");
    etcdctl(from, "put", key, "1");
    etcdctl(from, "put", key, "2", "--lease=" + lease);
    List<String> command = new ArrayList<>(List.of(binary("etcdctl").toString()));
    command.addAll(from);
    command.add("make-mirror");
    command.addAll(options);
    Child mirror =
        children.start(
            "make-mirror", command, Map.copyOf(System.getenv()), directory.resolve("mirror.log"));
    soon("the key is copied").until(() -> etcdctl(to, "get", key).equals(key + "\n2\n"));
    assertThat(etcdctl(to, "get", key, "-w", "json"))
        .as("a new key, without its lease")
        .contains("\"version\":1,")
        .doesNotContain("\"lease\":");
    etcdctl(from, "put", key, "3");
    soon("a change is copied").until(() -> etcdctl(to, "get", key).equals(key + "\n3\n"));
    etcdctl(from, "del", key);
    soon("a deletion is copied").until(() -> etcdctl(to, "get", key).isEmpty());
    mirror.stop(10_000);
  }

  private void assertThatAllGoesOn(
      KubernetesClient user,
      SharedIndexInformer<ConfigMap> cache,
      ConfigMapWriter writer,
      int pods) {
    int before = writer.count();
    soon("writes go on").until(() -> writer.count() > before + 10);
    user.apps().deployments().inNamespace(NAMESPACE).withName("web").scale(pods);
    awaitPods(user, pods);
    writer.assertAllAreThere();
    int written = writer.count();
    soon("the cache that watches has all").until(() -> cache.getStore().list().size() >= written);
  }

  private static void report(String what, ConfigMapWriter writer) {
    System.out.printf(
        "%s: no write for %.1f s%n", what, writer.longestInterruption().toMillis() / 1000.0);
  }

  private static Deployment deployment() {
    return io.fabric8.kubernetes.client.utils.Serialization.unmarshal(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, namespace: default}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: web, image: example.org/web}]}
        """,
        Deployment.class);
  }

  private static void awaitPods(KubernetesClient user, int count) {
    soon(count + " pods")
        .until(
            () ->
                user
                        .pods()
                        .inNamespace(NAMESPACE)
                        .withLabel("app", "web")
                        .list()
                        .getItems()
                        .stream()
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .count()
                    == count);
  }

  /** Go builds it once where it is not installed. */
  private Path etcdutl() throws Exception {
    Optional<Path> installed = binaries.findOptional("etcdutl");
    if (installed.isPresent()) {
      return installed.get();
    }
    Optional<Path> go = binaries.findOptional("go");
    Assumptions.assumeTrue(go.isPresent(), "neither etcdutl nor Go is installed");
    return Path.of(run(go.get(), "-C", "kube", "tool", "-n", "etcdutl").strip());
  }

  private Path binary(String name) {
    return binaries.findOptional(name).orElseThrow();
  }

  private List<String> groupOptions(String group, ClientFiles files) {
    return List.of(
        "--endpoints=https://127.0.0.1:" + port(group),
        "--cacert=" + files.authorities(),
        "--cert=" + files.certificate(),
        "--key=" + files.key());
  }

  private String etcdctl(List<String> connection, Object... arguments) throws Exception {
    List<Object> all = new ArrayList<>(connection);
    all.addAll(List.of(arguments));
    return run(binary("etcdctl"), all.toArray());
  }

  private String kubectlRaft(Object... arguments) throws Exception {
    return run(Path.of("../bin/kubectl-raft"), arguments);
  }

  /** Returns the output of a program that must succeed. */
  private String run(Path program, Object... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    List.of(arguments).forEach(one -> command.add(one.toString()));
    Path errors = Files.createTempFile(directory, "errors", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
    builder
        .environment()
        .merge("PATH", binary("kubectl").getParent().toString(), (was, more) -> was + ":" + more);
    builder.environment().put("KUBECONFIG", directory.resolve("kubeconfig").toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor())
        .as("%s: %s%s", command, output, Files.readString(errors))
        .isZero();
    return output;
  }

  private void awaitReason(String group, String reason) {
    soon(group + " says " + reason)
        .until(
            () -> {
              RaftGroupStatus status = resources.find(RaftGroup.class, group).getStatus();
              return status != null
                  && status.conditions().stream()
                      .anyMatch(one -> one.type().equals("Ready") && one.reason().equals(reason));
            });
  }

  private RaftGroupStatus awaitReady(String group) {
    return soon(group + " is ready")
        .until(
            () -> resources.find(RaftGroup.class, group).getStatus(),
            status ->
                status != null && status.clientSecret() != null && "3/3".equals(status.ready()));
  }

  private ClientFiles clientFiles(String group) throws IOException {
    return system.writeClientFiles(NAMESPACE, awaitReady(group).clientSecret(), group);
  }

  private int port(String group) {
    soon("the group has a local port")
        .until(() -> system.forwarders().port(NAMESPACE, group).isPresent());
    return system.forwarders().port(NAMESPACE, group).orElseThrow();
  }

  private EtcdClient connect(String group) throws IOException {
    return new EtcdClient(port(group), clientFiles(group));
  }
}
