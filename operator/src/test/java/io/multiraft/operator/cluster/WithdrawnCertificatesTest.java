package io.multiraft.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.EventRecorder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WithdrawnCertificatesTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");

  /** The Secret of all nodes has hundreds of kilobytes where there are thousands of groups. */
  @Test
  void manyClientSecretsThatAreDeletedAtOnceChangeTheNodesSecretTwice() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-17T12:00:00Z"));
    try (FakeApiServer api =
        new FakeApiServer((method, body) -> method.equals("GET") ? null : body)) {
      ClusterCertificates certificates =
          new ClusterCertificates(
              new SecretStore(api.client()),
              now::get,
              new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
              cluster -> {});
      certificates.ensure(Settings.of("{}"));
      long before = writes(api);
      assertThat(certificates.withdraw(DEMO, "a")).as("one alone does not wait").isTrue();
      List<String> others = List.of("b", "c", "d");
      assertThat(others).noneMatch(uid -> certificates.withdraw(DEMO, uid));
      assertThat(writes(api)).isEqualTo(before + 1);
      now.set(now.get().plusSeconds(5));
      assertThat(others).allMatch(uid -> certificates.withdraw(DEMO, uid));
      assertThat(writes(api)).isEqualTo(before + 2);
      assertThat(certificates.withdraw(DEMO, "b")).as("deleted once more").isFalse();
    }
  }

  /** Its Secret came back while the withdrawal waited: nobody asks for that any more. */
  @Test
  void aCertificateIssuedSinceIsNotWithdrawnWithThoseOfOtherGroups() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-17T12:00:00Z"));
    try (FakeApiServer api =
        new FakeApiServer((method, body) -> method.equals("GET") ? null : body)) {
      ClusterCertificates certificates =
          new ClusterCertificates(
              new SecretStore(api.client()),
              now::get,
              new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
              cluster -> {});
      certificates.ensure(Settings.of("{}"));
      assertThat(certificates.withdraw(DEMO, "a")).isTrue();
      assertThat(certificates.withdraw(DEMO, "b")).isFalse();
      certificates.client(DEMO, "default", "team-b", "b", Optional.empty());
      now.set(now.get().plusSeconds(5));
      assertThat(certificates.withdraw(DEMO, "c")).isTrue();
      now.set(now.get().plusSeconds(5));
      long before = writes(api);
      assertThat(certificates.withdraw(DEMO, "b")).isTrue();
      assertThat(writes(api)).as("not withdrawn before").isEqualTo(before + 1);
    }
  }

  /** Another group's write has withdrawn the one before, which nobody asked about again. */
  @Test
  void aCertificateIssuedAfterAWithdrawalIsWithdrawnByTheNext() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-17T12:00:00Z"));
    try (FakeApiServer api =
        new FakeApiServer((method, body) -> method.equals("GET") ? null : body)) {
      ClusterCertificates certificates =
          new ClusterCertificates(
              new SecretStore(api.client()),
              now::get,
              new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
              cluster -> {});
      certificates.ensure(Settings.of("{}"));
      assertThat(certificates.withdraw(DEMO, "a")).isTrue();
      assertThat(certificates.withdraw(DEMO, "b")).isFalse();
      now.set(now.get().plusSeconds(5));
      assertThat(certificates.withdraw(DEMO, "c")).isTrue();
      certificates.client(DEMO, "default", "team-b", "b", Optional.empty());
      now.set(now.get().plusSeconds(5));
      long before = writes(api);
      assertThat(certificates.withdraw(DEMO, "b")).isTrue();
      assertThat(writes(api)).isEqualTo(before + 1);
    }
  }

  @Test
  void certificatesStayWithdrawnWhenTheClusterIsCreatedAgain() throws Exception {
    Map<String, String> objects = new ConcurrentHashMap<>();
    try (FakeApiServer api = FakeApiServer.storing(objects)) {
      SecretStore secrets = new SecretStore(api.client());
      ClusterCertificates certificates =
          new ClusterCertificates(
              secrets,
              Instant::now,
              new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
              cluster -> {});
      certificates.ensure(Settings.of("{}"));
      assertThat(certificates.withdraw(DEMO, "leaked")).isTrue();

      for (int time = 0; time < 2; time++) {
        assertThat(objects.keySet().removeIf(path -> path.endsWith("/demo-nodes-tls"))).isTrue();
        certificates.forget(DEMO);
        certificates.ensure(Settings.of("{}"));

        Secret ofNodes = secrets.read("default", "demo-nodes-tls").orElseThrow();
        assertThat(SecretStore.text(ofNodes, "client-certificates"))
            .contains("leaked ")
            .doesNotContain("*");
      }
    }
  }

  @Test
  void aWithdrawnCertificateInARestoredSecretIsReplaced() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-17T12:00:00Z"));
    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      SecretStore secrets = new SecretStore(api.client());
      ClusterCertificates certificates =
          new ClusterCertificates(
              secrets,
              now::get,
              new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
              cluster -> {});
      certificates.ensure(Settings.of("{}"));
      Function<String, Map<String, String>> from =
          name -> certificates.client(DEMO, "default", "a", "a", secrets.read("default", name));
      Map<String, String> old = from.apply("none");
      secrets.create(Settings.of("{}").metadata("restored"), "Opaque", old);
      now.set(now.get().plusSeconds(5));
      assertThat(certificates.withdraw(DEMO, "a")).isTrue();

      Map<String, String> renewed = from.apply("restored");
      assertThat(renewed.get("tls.crt")).isNotEqualTo(old.get("tls.crt"));
      secrets.create(Settings.of("{}").metadata("renewed"), "Opaque", renewed);
      now.set(now.get().plusSeconds(5));
      assertThat(from.apply("renewed")).isEqualTo(renewed);
    }
  }

  private static long writes(FakeApiServer api) {
    return api.asked().stream()
        .filter(one -> !one.startsWith("GET") && one.contains("\"demo-nodes-tls\""))
        .count();
  }
}
