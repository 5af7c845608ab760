package io.multiraft.local.tour;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.local.binaries.Binaries;
import io.multiraft.local.binaries.Program;
import io.multiraft.local.process.Child;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An installation of a release gets this version's resources and operator, then its nodes, and then
 * its former resources and operator again: the operator of one looks after nodes of the other, both
 * ways.
 */
@Tag("long")
class MixedVersionsIT {
  private static final Path RELEASES = Path.of("../target/releases");
  private static final String NAMESPACE = "default";
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager("helm")
          .withForce(true)
          .build();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** What the system takes for the repository: its parts are of either version. */
  private Path installed;

  private Children children;
  private LocalSystem system;
  private KubernetesClient client;
  private Tour tour;

  static List<String> releases() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("../compatibility"))) {
      return folders
          .filter(folder -> Files.exists(folder.resolve("commit")))
          .map(folder -> folder.getFileName().toString())
          .toList();
    }
  }

  @AfterEach
  void stop() {
    if (system != null) {
      system.close();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void operatorManagesNodesOfAnotherVersion(String release) throws Exception {
    Path released = RELEASES.resolve(release).toAbsolutePath().normalize();
    boolean isBuilt = Files.exists(released.resolve("operator/target/lib"));
    if (!isBuilt) {
      System.err.println("SKIPPED: compatibility/build " + release + " was not run");
    }
    Assumptions.assumeTrue(isBuilt, "the release is not built here");
    Path current = Path.of("..").toRealPath();
    start(released);

    installResources(released);
    system.startForwarders(message -> {});
    useNodes(released);
    useOperator(released);
    create(RaftCluster.class, "demo", "replicas: 3");
    makeGroup("first");

    installResources(current);
    useOperator(current);
    makeGroup("new-operator-old-nodes");
    useNodes(current);
    replacePods();
    makeGroup("new-operator-new-nodes");
    assertThat(get("first", "by")).isEqualTo("first");

    installResources(released);
    useOperator(released);
    makeGroup("old-operator-new-nodes");
    for (String group : List.of("first", "new-operator-old-nodes", "new-operator-new-nodes")) {
      assertThat(get(group, "by")).isEqualTo(group);
    }
  }

  private void start(Path released) throws Exception {
    Map<Program, Path> programs =
        new Binaries(System.getenv(), Path.of("kube"), System.err::println).find();
    Assumptions.assumeTrue(
        programs.size() == Program.values().length, "the control plane's programs are not here");
    installed = Files.createDirectories(directory.resolve("installed"));
    Path nodeCommand = Files.createDirectories(installed.resolve("bin")).resolve("multiraft-node");
    Files.writeString(
        nodeCommand, "#!/bin/sh\nexec '%s/nodes/bin/multiraft-node' \"$@\"\n".formatted(installed));
    Files.setPosixFilePermissions(nodeCommand, PosixFilePermissions.fromString("rwxr-xr-x"));
    children = new Children(directory.resolve("run"));
    system = new LocalSystem(installed, directory, children, LocalSystem.JAVA_OPTIONS);
    system.startControlPlane(programs);
    client = system.client();
    system.startKubelet();
    Console quiet = new Console(new PrintStream(directory.resolve("console").toFile()));
    tour = new Tour(system, quiet, released.resolve("examples"));
  }

  /** As the chart of that version has them. */
  private void installResources(Path version) throws IOException {
    try (Stream<Path> files = Files.list(version.resolve("charts/multiraft/files/crds"))) {
      for (Path file : files.filter(one -> one.toString().endsWith("v1.yml")).toList()) {
        try (InputStream yaml = Files.newInputStream(file)) {
          client.load(yaml).items().forEach(item -> client.resource(item).patch(APPLY));
        }
      }
    }
    Awaitility.await("the resources are served")
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(KubernetesClientException.class)
        .until(() -> client.resources(RaftGroup.class).inNamespace(NAMESPACE).list() != null);
  }

  private void useNodes(Path version) throws IOException {
    link("nodes", version);
  }

  private void useOperator(Path version) throws Exception {
    for (Child child : children.running()) {
      if (child.name().equals("multiraft-operator")) {
        child.stop(10_000);
      }
    }
    link("operator", version.resolve("operator"));
    tour.startOperator();
  }

  private void link(String name, Path target) throws IOException {
    Files.deleteIfExists(installed.resolve(name));
    Files.createSymbolicLink(installed.resolve(name), target);
  }

  private void makeGroup(String name) {
    create(RaftGroup.class, name, "clusterRef: {name: demo}");
    awaitAllReady();
    put(name, "by", name); // with the certificate that this operator gives
  }

  private <T extends HasMetadata> void create(Class<T> type, String name, String spec) {
    T resource = client.getKubernetesSerialization().unmarshal("spec: {%s}".formatted(spec), type);
    resource.setMetadata(new ObjectMetaBuilder().withNamespace(NAMESPACE).withName(name).build());
    client.resource(resource).create();
  }

  /** One after another, as a rolling change does it. */
  private void replacePods() {
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      String name = "demo-" + ordinal;
      String uid = client.pods().inNamespace(NAMESPACE).withName(name).get().getMetadata().getUid();
      client.pods().inNamespace(NAMESPACE).withName(name).delete();
      Awaitility.await(name + " is made again")
          .atMost(PATIENCE)
          .ignoreExceptionsInstanceOf(KubernetesClientException.class)
          .until(
              () -> {
                var pod = client.pods().inNamespace(NAMESPACE).withName(name).get();
                return pod != null
                    && !pod.getMetadata().getUid().equals(uid)
                    && Readiness.isPodReady(pod);
              });
      awaitAllReady();
    }
  }

  private void awaitAllReady() {
    Awaitility.await("all groups are ready; logs are in " + directory)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(KubernetesClientException.class)
        .untilAsserted(
            () ->
                assertThat(
                        client.resources(RaftGroup.class).inNamespace(NAMESPACE).list().getItems())
                    .allSatisfy(
                        group -> {
                          assertThat(group.getStatus()).as(name(group)).isNotNull();
                          assertThat(group.getStatus().ready()).as(name(group)).isEqualTo("3/3");
                          assertThat(group.getStatus().conditions())
                              .as(name(group))
                              .filteredOn(condition -> condition.type().equals("Ready"))
                              .extracting(Condition::status)
                              .containsExactly(Condition.Status.True);
                        }));
  }

  private static String name(HasMetadata resource) {
    return resource.getMetadata().getName();
  }

  private void put(String group, String key, String value) {
    call(group, etcd -> etcd.put(key, value));
  }

  private String get(String group, String key) {
    return call(group, etcd -> etcd.get(key).orElse("nothing"));
  }

  private interface Call<T> {
    T of(EtcdClient etcd) throws IOException;
  }

  /** With the client Secret as it is now; again while a leader is being found. */
  private <T> T call(String group, Call<T> call) {
    return Awaitility.await("an answer of " + group)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(
            () -> {
              OptionalInt port = system.forwarders().port(NAMESPACE, group);
              if (port.isEmpty()) {
                return null;
              }
              ClientFiles files = system.writeClientFiles(NAMESPACE, group + "-client", group);
              try (EtcdClient etcd = new EtcdClient(port.getAsInt(), files)) {
                return call.of(etcd);
              }
            },
            java.util.Objects::nonNull);
  }
}
