package io.multiraft.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.tls.Authority;
import io.multiraft.operator.tls.Credential;
import io.multiraft.operator.tls.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes' Secret when it gets large, is refused, or was edited. */
class NodeCertificatesTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");
  private static final Purpose NODES = Purpose.nodes("demo.default", List.of("demo"), List.of());

  private static ClusterCertificates certificates(FakeApiServer api) {
    return new ClusterCertificates(
        new SecretStore(api.client()),
        Instant::now,
        new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
        cluster -> {});
  }

  @Test
  void namesOfServicesTakeOnlyTheRoomThatIsLeft() throws Exception {
    String end = "x".repeat(48);
    String namespaces =
        IntStream.range(1_000, 1_064).mapToObj(i -> "n" + i + end).collect(Collectors.joining(","));
    Set<String> services =
        IntStream.range(1_000, 5_000)
            .mapToObj(i -> i + end + ".default")
            .collect(Collectors.toSet());
    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      ClusterCertificates certificates = certificates(api);
      certificates.setServiceNames(cluster -> Optional.of(services));
      certificates.ensure(Settings.of("{replicas: 45, allowedNamespaces: [" + namespaces + "]}"));

      Secret secret = new SecretStore(api.client()).read("default", "demo-nodes-tls").orElseThrow();
      assertThat(
              secret.getData().keySet().stream()
                  .mapToInt(key -> SecretStore.text(secret, key).length())
                  .sum())
          .isBetween(900_000, 1 << 20);
      Credential ofAll =
          Credential.read(
                  SecretStore.text(secret, "host_names.crt"),
                  SecretStore.text(secret, "host_names.key"))
              .orElseThrow();
      assertThat(ofAll.certificate().getEncoded())
          .as("what the operator is shown in a handshake")
          .hasSizeBetween(28_000, 32_000);
    }
  }

  @Test
  void aKeyOfAnotherCertificateIsReportedInAUsersSecretAndReplacedInTheOperators()
      throws Exception {
    Authority authority = Authority.create(Instant.now());
    String other = authority.credential().keyPem();
    assertThat(
            problemWithGiven(
                authority, authority.issue(NODES, Instant.now()).certificatePem(), other))
        .contains("Cannot use Secret given for TLS: tls.key is not the certificate's key.");

    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      SecretStore secrets = new SecretStore(api.client());
      certificates(api).ensure(Settings.of("{}"));
      secrets.put(secrets.read("default", "demo-admin").orElseThrow(), "tls.key", other);

      assertThat(certificates(api).ensure(Settings.of("{}"))).isEmpty();
      assertThat(SecretStore.text(secrets.read("default", "demo-admin").orElseThrow(), "tls.key"))
          .isNotEqualTo(other);
    }
  }

  /** A certificate without a host is only for clients. */
  @ParameterizedTest
  @CsvSource({
    "demo.default/node, demo, false, 0, nodes that trust ca.crt refuse tls.crt",
    "demo.default/node, , true, 0, nodes that trust ca.crt refuse tls.crt",
    "demo.default/node, demo, true, 100, tls.crt is valid only from",
    "demo.other/node, demo, true, 0, tls.crt lacks the URI name multiraft://demo.default/node",
    "demo.default/admin, demo, true, 0, tls.crt lacks the URI name multiraft://demo.default/node"
  })
  void reportsAUsersCertificateThatNodesRefuse(
      String role, String host, boolean isTrusted, int daysOld, String why) throws Exception {
    Instant issued = Instant.now().minus(Duration.ofDays(daysOld));
    Authority signer = Authority.create(issued);
    Authority trusted = isTrusted ? signer : Authority.create(issued);
    List<String> hosts = host == null ? List.of() : List.of(host);
    Purpose purpose =
        new Purpose("nodes", List.of("multiraft://" + role), hosts, List.of(), NODES.life());
    Credential nodes = signer.issue(purpose, issued);

    assertThat(problemWithGiven(trusted, nodes.certificatePem(), nodes.keyPem()))
        .hasValueSatisfying(message -> assertThat(message).contains(why));
  }

  @Test
  void takesACertificateWithAByteOrderMarkAndItsKey() throws Exception {
    Authority authority = Authority.create(Instant.now());
    Credential nodes = authority.issue(NODES, Instant.now());
    String both = nodes.certificatePem() + nodes.keyPem();

    assertThat(problemWithGiven(authority, "\uFEFF" + both, nodes.keyPem())).isEmpty();
  }

  private static Optional<String> problemWithGiven(
      Authority trusted, String certificate, String key) throws Exception {
    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      new SecretStore(api.client())
          .create(
              new ObjectMetaBuilder().withNamespace("default").withName("given").build(),
              "kubernetes.io/tls",
              Map.of(
                  "ca.crt", trusted.credential().certificatePem(),
                  "tls.crt", certificate,
                  "tls.key", key));
      return certificates(api)
          .ensure(Settings.of("tls: {mode: Secret, secretName: given}"))
          .map(Finding::message);
    }
  }

  @Test
  void operatorThatStartsReachesTheNodesAlthoughTheAuthorityIsDamaged() throws Exception {
    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      SecretStore secrets = new SecretStore(api.client());
      certificates(api).ensure(Settings.of("{}"));
      secrets.put(secrets.read("default", "demo-ca").orElseThrow(), "authority-0.key", "damaged");

      ClusterCertificates restarted = certificates(api);
      Optional<Finding> problem = restarted.ensure(Settings.of("{}"));
      assertThat(problem.orElseThrow().message()).contains("demo-ca");
      assertThat(restarted.access(DEMO).orElseThrow().context()).isPresent();

      secrets.put(secrets.read("default", "demo-admin").orElseThrow(), "tls.key", "damaged");
      assertThat(certificates(api).ensure(Settings.of("{}"))).isEqualTo(problem);
    }
  }

  @Test
  void reportsAnAuthorityWhoseKeyItCannotSignWith() throws Exception {
    Path keys = Path.of("..", "client", "src", "test", "resources", "keys");
    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      SecretStore secrets = new SecretStore(api.client());
      certificates(api).ensure(Settings.of("{}"));
      secrets.put(
          secrets.read("default", "demo-ca").orElseThrow(),
          "authority-0.crt",
          Files.readString(keys.resolve("rsa-certificate.pem")));
      secrets.put(
          secrets.read("default", "demo-ca").orElseThrow(),
          "authority-0.key",
          Files.readString(keys.resolve("rsa-pkcs8.pem")));

      assertThat(certificates(api).ensure(Settings.of("{}")).orElseThrow().message())
          .contains("demo-ca", "RSA");
    }
  }

  @Test
  void operatorThatStartsReachesTheNodesAlthoughTheirSecretIsRefused() throws Exception {
    Map<String, String> objects = new ConcurrentHashMap<>();
    try (FakeApiServer api = FakeApiServer.storing(objects)) {
      certificates(api).ensure(Settings.of("{}"));
      String ofAnother =
          Serialization.asJson(
              new SecretBuilder()
                  .withNewMetadata()
                  .withNamespace("default")
                  .withName("demo-nodes-tls")
                  .endMetadata()
                  .build());
      objects.replaceAll((path, json) -> path.endsWith("/demo-nodes-tls") ? ofAnother : json);

      objects.keySet().removeIf(path -> path.endsWith("/demo-ca"));
      SecretStore secrets = new SecretStore(api.client());
      Optional<Secret> trusted = secrets.read("default", "demo-admin");

      ClusterCertificates restarted = certificates(api);
      assertThatThrownBy(() -> restarted.ensure(Settings.of("{}")))
          .isInstanceOf(ObjectApplier.NameTakenException.class);

      assertThat(restarted.access(DEMO).orElseThrow().context()).isPresent();
      assertThat(secrets.read("default", "demo-admin"))
          .as("the nodes do not know the new authority")
          .isPresent()
          .isEqualTo(trusted);
    }
  }
}
