package io.multiraft.local.tour;

import static io.multiraft.local.tour.TestResources.answered;
import static io.multiraft.local.tour.TestResources.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RetainedGroup;
import io.multiraft.local.binaries.Binaries;
import io.multiraft.local.binaries.Program;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster and its group are deleted and applied again, with the real operator and real nodes. */
@Tag("long")
class AppliedAgainIT {
  private static final String NAMESPACE = "default";
  private static final String CLUSTER = "again";
  private static final String GROUP = "orders";

  private LocalSystem system;
  private TestResources resources;

  @BeforeEach
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    Map<Program, Path> programs =
        new Binaries(System.getenv(), Path.of("kube"), System.err::println).find();
    Assumptions.assumeTrue(
        programs.size() == Program.values().length, "the control plane's programs are not here");
    Path repository = Path.of("..").toRealPath();
    system =
        new LocalSystem(
            repository,
            directory,
            new Children(directory.resolve("run")),
            LocalSystem.JAVA_OPTIONS);
    system.startControlPlane(programs);
    resources = new TestResources(system.client(), NAMESPACE);
    system.startKubelet();
    Console quiet = new Console(new PrintStream(directory.resolve("console").toFile()));
    Tour tour = new Tour(system, quiet, repository.resolve("examples"));
    tour.installResources();
    tour.startOperator();
    system.startForwarders(message -> {});
  }

  @AfterEach
  void stop() {
    if (system != null) {
      system.close();
    }
  }

  @Test
  void adoptedGroupHasItsData() throws Exception {
    resources.create(RaftCluster.class, CLUSTER, "\"replicas\":3");
    String group =
        "\"clusterRef\":{\"name\":\"%s\"},\"clients\":[{\"name\":\"reader\",\"access\":\"ReadOnly\"}]"
            .formatted(CLUSTER);
    resources.create(RaftGroup.class, GROUP, group);
    awaitReady();
    try (EtcdClient etcd = connect()) {
      answered(() -> etcd.put("order", "4711"));
    }
    ClientFiles former = readerFiles("former");
    try (EtcdClient reader = connect(former)) {
      assertThat(answered(() -> reader.get("order"))).contains("4711");
      awaitRefusal("permission denied", () -> reader.put("order", "4712"));
    }
    String uid = resources.find(RaftGroup.class, GROUP).getMetadata().getUid();

    resources.delete(RaftCluster.class, CLUSTER);
    resources.delete(RaftGroup.class, GROUP);
    resources.create(RaftCluster.class, CLUSTER, "\"replicas\":3");
    resources.create(RaftGroup.class, GROUP, group);
    awaitReady();
    soon("the new group says that there is an earlier one")
        .until(() -> health().filter("FormerGroupKept"::equals).isPresent());
    try (EtcdClient etcd = connect()) {
      assertThat(answered(() -> etcd.get("order"))).as("in the new group").isEmpty();
    }

    soon("the cluster lists it")
        .until(
            () ->
                resources.find(RaftCluster.class, CLUSTER).getStatus().retainedGroups().stream()
                    .map(RetainedGroup::uid)
                    .anyMatch(uid::equals));
    int id =
        resources.find(RaftCluster.class, CLUSTER).getStatus().retainedGroups().get(0).groupId();
    resources.delete(RaftGroup.class, GROUP);
    resources.create(
        RaftGroup.class,
        GROUP,
        group + ",\"adopt\":{\"groupId\":%d,\"uid\":\"%s\"}".formatted(id, uid));
    awaitReady();
    try (EtcdClient etcd = connect()) {
      assertThat(answered(() -> etcd.get("order"))).as("in the adopted group").contains("4711");
    }
    try (EtcdClient reader = connect(readerFiles("reader"));
        EtcdClient revoked = connect(former)) {
      assertThat(answered(() -> reader.get("order"))).contains("4711");
      awaitRefusal("no client \"reader\"", () -> revoked.get("order"));
    }
  }

  /** Whatever else the answers are, none may be a success. */
  private static void awaitRefusal(String why, Callable<?> call) {
    soon("a refusal: " + why)
        .until(
            () -> {
              try {
                throw new AssertionError("done: " + call.call());
              } catch (IOException e) {
                return e.getMessage().contains(why);
              }
            });
  }

  private void awaitReady() {
    soon("the group is ready")
        .until(
            () -> {
              RaftGroup group = resources.find(RaftGroup.class, GROUP);
              return group.getStatus() != null
                  && group.getStatus().clientSecret() != null
                  && "3/3".equals(group.getStatus().ready());
            });
  }

  private Optional<String> health() {
    return resources.find(RaftGroup.class, GROUP).getStatus().conditions().stream()
        .filter(one -> one.type().equals("Healthy"))
        .map(Condition::reason)
        .findFirst();
  }

  /** With the Secret that the group has now. */
  private EtcdClient connect() throws IOException {
    String secret = resources.find(RaftGroup.class, GROUP).getStatus().clientSecret();
    return connect(system.writeClientFiles(NAMESPACE, secret, GROUP));
  }

  private EtcdClient connect(ClientFiles files) throws IOException {
    soon("the group has a local port")
        .until(() -> system.forwarders().port(NAMESPACE, GROUP).isPresent());
    return new EtcdClient(system.forwarders().port(NAMESPACE, GROUP).orElseThrow(), files);
  }

  /** The Secret that the group's client {@code reader} has now, in a folder. */
  private ClientFiles readerFiles(String folder) throws IOException {
    soon("the group knows its client")
        .until(() -> !resources.find(RaftGroup.class, GROUP).getStatus().clients().isEmpty());
    String secret =
        resources.find(RaftGroup.class, GROUP).getStatus().clients().get(0).secretName();
    return system.writeClientFiles(NAMESPACE, secret, folder);
  }
}
