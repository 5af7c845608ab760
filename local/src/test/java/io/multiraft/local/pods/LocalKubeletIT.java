package io.multiraft.local.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.multiraft.local.LocalControlPlane;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A StatefulSet of the real controller manager, its pods played as processes. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalKubeletIT {
  private static final Duration LONG = Duration.ofMinutes(4);
  private static final String IMAGE = "test/node:1";
  private static final Failures FAILURES = new Failures();

  @TempDir static Path state;

  private static LocalControlPlane local;
  private static KubernetesClient client;
  private static KubernetesClient kubeletClient;
  private static LocalKubelet kubelet;

  @BeforeAll
  static void start() throws Exception {
    local = LocalControlPlane.start(state);
    client = local.client;
    NodeProgram program =
        new NodeProgram(
            IMAGE,
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                Path.of("target", "test-classes").toAbsolutePath().toString(),
                StandInNode.class.getName()),
            List.of("-Xmx32m"));
    kubeletClient =
        new KubernetesClientBuilder()
            .withConfig(client.getConfiguration())
            .withHttpClientBuilderConsumer(
                http -> http.addOrReplaceInterceptor("failures", FAILURES))
            .build();
    kubelet =
        new LocalKubelet(
            kubeletClient, local.children, program, new HostsFile(state.resolve("hosts")), state);
    try (var yaml = LocalKubeletIT.class.getResourceAsStream("/stand-in.yaml")) {
      client.load(yaml).create();
    }
  }

  @AfterAll
  static void stop() {
    if (kubelet != null) {
      kubelet.close();
      kubeletClient.close();
    }
    if (local != null) {
      local.close();
      assertThat(ProcessHandle.current().descendants().map(LocalKubeletIT::words)).isEmpty();
    }
  }

  private static String words(ProcessHandle process) {
    return process.info().commandLine().orElse(process.toString());
  }

  @Test
  @Order(1)
  void runsPodsOfAStatefulSetAsSpecified() throws Exception {
    soon().until(() -> ready("demo-0") && ready("demo-1"));
    Pod pod = pod("demo-1");
    assertThat(pod.getStatus().getPhase()).isEqualTo("Running");
    assertThat(pod.getSpec().getNodeName()).isEqualTo("local");
    assertThat(facts(pod))
        .contains(
            "ordinal=1",
            "token=s3cret",
            "starts=1",
            "advertise=demo-1.demo-nodes.default.svc:2379",
            "resolved=" + pod.getStatus().getPodIP());
    soon()
        .until(
            () -> {
              var set = client.apps().statefulSets().inNamespace("default").withName("demo").get();
              return set.getStatus().getReadyReplicas() != null
                  && set.getStatus().getReadyReplicas() == 2;
            });
    assertThat(kubelet.readyAddresses("default", "app", "demo")).hasSize(2);
  }

  @Test
  @Order(2)
  void restartsAKilledProcessWithItsVolume() throws Exception {
    long pid = kubelet.pid("default", "demo-0").orElseThrow();
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    soon().until(() -> restarts("demo-0") == 1 && ready("demo-0"));
    assertThat(kubelet.pid("default", "demo-0").orElseThrow()).isNotEqualTo(pid);
    assertThat(facts(pod("demo-0"))).contains("starts=2");
    assertThat(
            pod("demo-0")
                .getStatus()
                .getContainerStatuses()
                .get(0)
                .getLastState()
                .getTerminated()
                .getExitCode())
        .isEqualTo(137);
  }

  @Test
  @Order(3)
  void replacesADeletedPodWithTheSameVolume() throws Exception {
    String uid = pod("demo-0").getMetadata().getUid();
    ProcessHandle process =
        ProcessHandle.of(kubelet.pid("default", "demo-0").orElseThrow()).orElseThrow();
    client.pods().inNamespace("default").withName("demo-0").delete();
    soon()
        .until(
            () -> {
              Pod now = pod("demo-0");
              return now != null
                  && !now.getMetadata().getUid().equals(uid)
                  && Readiness.isPodReady(now);
            });
    assertThat(process.isAlive()).isFalse();
    assertThat(facts(pod("demo-0"))).contains("starts=3");
  }

  @Test
  @Order(4)
  void reportsPodsWithAnotherImage() {
    client
        .pods()
        .inNamespace("default")
        .resource(
            client
                .pods()
                .load(LocalKubeletIT.class.getResourceAsStream("/other-image.yaml"))
                .item())
        .create();
    soon()
        .until(
            () ->
                pod("other").getStatus().getContainerStatuses().stream()
                    .anyMatch(
                        status ->
                            status.getState().getWaiting() != null
                                && status
                                    .getState()
                                    .getWaiting()
                                    .getReason()
                                    .equals("ImageNotRunnable")));
    client.pods().inNamespace("default").withName("other").delete();
    soon().until(() -> pod("other") == null);
  }

  @Test
  @Order(5)
  void retriesAFailedAnnotation() {
    long killed = kubelet.pid("default", "demo-1").orElseThrow();
    FAILURES.failNext(1, "PATCH", "/pods/demo-1");
    ProcessHandle.of(killed).orElseThrow().destroyForcibly();
    soon().until(() -> restarts("demo-1") == 1 && ready("demo-1"));
    assertThat(FAILURES.left).hasValue(0);
    assertThat(pod("demo-1").getMetadata().getAnnotations())
        .containsEntry(
            LocalKubelet.PID_ANNOTATION,
            Long.toString(kubelet.pid("default", "demo-1").orElseThrow()));
  }

  @Test
  @Order(6)
  void deletesVolumesWithTheirClaims() throws IOException {
    client.apps().statefulSets().inNamespace("default").withName("demo").delete();
    soon().until(() -> client.pods().inNamespace("default").list().getItems().isEmpty());
    client.persistentVolumeClaims().inNamespace("default").delete();
    soon().until(() -> client.persistentVolumes().list().getItems().isEmpty());
    try (Stream<Path> folders = Files.list(state.resolve("volumes"))) {
      assertThat(folders).isEmpty();
    }
    try (Stream<Path> folders = Files.list(state.resolve("pods"))) {
      assertThat(folders).isEmpty();
    }
  }

  @Test
  @Order(7)
  void retriesAFailedCreationOfAVolume() {
    // more often than the controller manager updates a new claim
    FAILURES.failNext(5, "POST", "/persistentvolumes");
    var claim =
        client.resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("retried")
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build());
    claim.create();
    soon().until(() -> "Bound".equals(claim.get().getStatus().getPhase()));
    assertThat(FAILURES.left).hasValue(0);
  }

  private static ConditionFactory soon() {
    return Awaitility.await()
        .atMost(LONG)
        .ignoreExceptionsInstanceOf(KubernetesClientException.class); // the server is busy
  }

  private static Pod pod(String name) {
    return client.pods().inNamespace("default").withName(name).get();
  }

  private static boolean ready(String name) {
    Pod pod = pod(name);
    return pod != null && Readiness.isPodReady(pod);
  }

  private static int restarts(String name) {
    return pod(name).getStatus().getContainerStatuses().get(0).getRestartCount();
  }

  private static List<String> facts(Pod pod) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + pod.getStatus().getPodIP() + ":2379/facts"))
            .build();
    return HttpClient.newHttpClient()
        .send(request, HttpResponse.BodyHandlers.ofString())
        .body()
        .lines()
        .toList();
  }

  /** Fails chosen requests of the kubelet before they are sent. */
  private static final class Failures implements Interceptor {
    final AtomicInteger left = new AtomicInteger();
    private volatile String method = "";
    private volatile String pathEnd = "";

    void failNext(int count, String method, String pathEnd) {
      this.method = method;
      this.pathEnd = pathEnd;
      left.set(count);
    }

    @Override
    public void before(
        BasicBuilder builder,
        io.fabric8.kubernetes.client.http.HttpRequest request,
        RequestTags tags) {
      if (request.method().equals(method)
          && request.uri().getPath().endsWith(pathEnd)
          && left.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
        throw new KubernetesClientException("failed by the test");
      }
    }
  }
}
