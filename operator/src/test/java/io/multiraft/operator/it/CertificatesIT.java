package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.ClusterTls;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.objects.AdminTokens;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.tls.Authority;
import io.multiraft.operator.tls.Credential;
import io.multiraft.operator.tls.Purpose;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Certificates from the operator, against a real API server and nodes that ask for them. */
class CertificatesIT {
  private static String text(Secret secret, String key) {
    return new String(
        Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
  }

  @Test
  void groupsGetClientSecretsWithFewWrites() throws Exception {
    try (World world =
        new World().tls(ClusterTls.Mode.Operator).progressAfter(Duration.ofHours(1))) {
      world.startOperator();
      world.startCluster(3);
      world.awaitLeaderCounts(3);
      world.createGroup("warm-up"); // reserves the block of ids
      soon().until(() -> world.isReady("warm-up"));
      soon().until(() -> !world.eventsAbout("warm-up").isEmpty());

      int before = world.faults().calls().size();
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      soon().until(() -> !world.eventsAbout("team-a").isEmpty());
      List<String> writes =
          world.faults().calls().stream()
              .skip(before)
              .filter(call -> !call.startsWith("node"))
              .filter(call -> !call.contains("raftclusters"))
              .filter(call -> !call.contains("poddisruptionbudgets"))
              .toList();
      assertThat(writes).as("writes to make one group").hasSizeLessThanOrEqualTo(5);
      assertThat(world.group("team-a").getStatus().clientSecret()).isEqualTo("team-a-client");
      Secret secret = world.secret("team-a-client");
      assertThat(text(secret, "endpoint"))
          .isEqualTo("https://demo." + world.namespace() + ".svc:2379");
      assertThat(text(secret, "ca.crt")).isEqualTo(text(world.secret("demo-ca"), "ca.crt"));
      assertThat(secret.getData()).containsKeys("tls.crt", "tls.key");

      // A service of its own changes where clients go, and the Secret with it.
      world.patchSpec(RaftGroup.class, "team-a", "{\"service\":{\"enabled\":true}}");
      soon()
          .until(
              () ->
                  text(world.secret("team-a-client"), "endpoint")
                      .equals("https://team-a." + world.namespace() + ".svc:2379"));
      assertThat(text(world.secret("team-a-client"), "tls.crt"))
          .as("the certificate stays")
          .isEqualTo(text(secret, "tls.crt"));
    }
  }

  @Test
  void usesAUserManagedCertificateForNodesAndOperator() throws Exception {
    try (World world = new World().tls(ClusterTls.Mode.Secret)) {
      world.startOperator();
      world.createCluster(3);
      soon()
          .until(
              () ->
                  world
                      .clusterCondition("Healthy")
                      .filter(one -> one.reason().equals("TlsSecretUnusable"))
                      .isPresent());
      assertThat(world.clusterCondition("Healthy").orElseThrow().message())
          .isEqualTo("Cannot use Secret given for TLS: it does not exist.");

      Instant now = Instant.now();
      Authority authority = Authority.create(now);
      String names = world.namespace() + ".svc";
      Credential nodes =
          authority.issue(
              Purpose.node(
                  "demo." + world.namespace(),
                  1,
                  "nodes",
                  List.of("*.demo-nodes." + names),
                  List.of()),
              now);
      new SecretStore(world.client())
          .create(
              new ObjectMetaBuilder()
                  .withNamespace(world.namespace())
                  .withName(World.GIVEN_SECRET)
                  .build(),
              "kubernetes.io/tls",
              Map.of(
                  "ca.crt", authority.credential().certificatePem(),
                  "tls.crt", nodes.certificatePem(),
                  "tls.key", nodes.keyPem()));
      world.runPods();
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.group("team-a").getStatus().clientSecret())
          .as("clients' certificates are somebody else's, too")
          .isNull();
    }
  }

  @Test
  void everythingIsRenewedAheadOfItsEnd() throws Exception {
    try (KubernetesClient client = ApiServer.get().client()) {
      String namespace = ApiServer.newNamespace(client);
      SecretStore secrets = new SecretStore(client);
      AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-17T00:00:00Z"));
      AtomicInteger told = new AtomicInteger();
      ClusterCertificates certificates =
          new ClusterCertificates(
              secrets,
              now::get,
              new ClusterEvents(new EventRecorder(client), System::nanoTime),
              cluster -> told.incrementAndGet());
      UnaryOperator<String> nodes =
          key -> SecretStore.text(secrets.read(namespace, "demo-nodes-tls").orElseThrow(), key);

      assertThat(certificates.ensure(settings(namespace, 1))).isEmpty();
      String first = nodes.apply("demo-0.crt");
      String authorities = nodes.apply("ca.crt");
      assertThat(certificates.ensure(settings(namespace, 2))).isEmpty();
      assertThat(nodes.apply("demo-0.crt")).as("stays when there are more nodes").isEqualTo(first);
      assertThat(nodes.apply("demo-1.crt")).isNotEmpty();

      certificates.ensure(settings(namespace, 2, "'*.raft.example.org', 192.0.2.7, raft"));
      assertThat(names(nodes.apply("demo-1.crt")))
          .contains("*.raft.example.org", "192.0.2.7", "raft", "127.0.0.1", "*.team-b.svc");
      certificates.ensure(settings(namespace, 2));

      certificates.setServiceNames(cluster -> Optional.of(Set.of("team-a.default")));
      certificates.ensure(settings(namespace, 1));
      assertThat(names(nodes.apply("host_names_1.crt"))).contains("team-a", "team-a.default");
      assertThat(names(nodes.apply("host_names.crt"))).contains("team-a", "demo", "localhost");
      certificates.setServiceNames(cluster -> Optional.empty());
      certificates.ensure(settings(namespace, 2));
      assertThat(nodes.apply("host_names_1.crt"))
          .as("stays while groups are not known")
          .isNotEmpty();
      certificates.setServiceNames(cluster -> Optional.of(Set.of()));
      certificates.ensure(settings(namespace, 1));
      certificates.ensure(settings(namespace, 2));
      assertThat(nodes.apply("host_names_1.crt")).isEmpty();
      first = nodes.apply("demo-0.crt");

      now.updateAndGet(time -> time.plus(Duration.ofDays(61)));
      certificates.ensure(settings(namespace, 2));
      String second = nodes.apply("demo-0.crt");
      assertThat(second).as("renewed with 29 days to go").isNotEqualTo(first);
      assertThat(nodes.apply("ca.crt")).isEqualTo(authorities);

      now.updateAndGet(time -> time.plus(Duration.ofDays(4 * 365)));
      certificates.ensure(settings(namespace, 2));
      assertThat(nodes.apply("ca.crt"))
          .as("both authorities are trusted before the new one signs")
          .startsWith(authorities)
          .isNotEqualTo(authorities);
      assertThat(told).hasValue(1);

      client.secrets().inNamespace(namespace).withName("demo-nodes-tls").delete();
      now.updateAndGet(time -> time.plus(Duration.ofMinutes(2)));
      certificates.ensure(settings(namespace, 2));
      assertThat(nodes.apply("demo-0.crt")).as("made again").isNotEmpty();
      assertThat(client.v1().events().inNamespace(namespace).list().getItems())
          .extracting(Event::getMessage)
          .containsExactlyInAnyOrder(
              "Renewed the certificates of demo-0, demo-1.",
              "Renewed the certificates of demo-0, demo-1.",
              "Renewed the certificates of demo-0, demo-1.",
              "Renewed the certificates of the operator.",
              "Added a certificate authority. It is trusted from now on and starts to sign in 150 days.",
              "Renewed the certificates of demo-0, demo-1.",
              "Renewed the certificates of the operator.");
    }
  }

  /** No pod starts without the Secret, and the nodes that run know the token that was in it. */
  @Test
  void recreatesADeletedTokenSecret() throws Exception {
    try (KubernetesClient client = ApiServer.get().client()) {
      String namespace = ApiServer.newNamespace(client);
      var secret = client.secrets().inNamespace(namespace).withName("demo-token");
      AtomicLong nanos = new AtomicLong();
      AdminTokens tokens = new AdminTokens(client, nanos::get);
      assertThat(tokens.ensure(settings(namespace, 1))).isTrue();
      String first = text(secret.get(), "token");

      secret.delete();
      nanos.addAndGet(Duration.ofMinutes(2).toNanos());
      assertThat(tokens.ensure(settings(namespace, 1))).isTrue();
      assertThat(text(secret.get(), "token")).isEqualTo(first);

      // The cluster was deleted with its namespace, and both are made again.
      secret.delete();
      tokens.forget(new ClusterKey(namespace, "demo"));
      assertThat(tokens.ensure(settings(namespace, 1))).isTrue();
      assertThat(text(secret.get(), "token")).as("of another cluster").isNotEqualTo(first);
    }
  }

  /** After {@code kubectl delete --cascade=orphan}, what is left has no owner. */
  @Test
  void whatAFormerClusterLeftBehindIsTakenOverAndNobodyElses() throws Exception {
    try (KubernetesClient client = ApiServer.get().client()) {
      String namespace = ApiServer.newNamespace(client);
      SecretStore secrets = new SecretStore(client);
      ObjectMeta ours = owned(namespace, "new");
      secrets.create(owned(namespace, "old"), "Opaque", Map.of("key", "value"));
      Secret found = secrets.read(namespace, "left").orElseThrow();
      assertThatThrownBy(() -> secrets.replace(found, ours, Map.of("key", "value")))
          .isInstanceOf(ObjectApplier.NameTakenException.class);

      client
          .resource(found)
          .edit(
              secret -> {
                secret.getMetadata().setOwnerReferences(List.of());
                return secret;
              });
      Secret left = secrets.read(namespace, "left").orElseThrow();
      assertThat(secrets.replace(left, ours, Map.of("key", "value"))).as("has others").isFalse();
      assertThat(secrets.read(namespace, "left").orElseThrow().getMetadata().getOwnerReferences())
          .extracting(OwnerReference::getUid)
          .containsExactly("new");
    }
  }

  private static ObjectMeta owned(String namespace, String uid) {
    return new ObjectMetaBuilder()
        .withNamespace(namespace)
        .withName("left")
        .withLabels(Names.labels("demo"))
        .withOwnerReferences(Names.owner("RaftCluster", "demo", uid))
        .build();
  }

  private static List<String> names(String certificate) throws Exception {
    X509Certificate one =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII)));
    return one.getSubjectAlternativeNames().stream()
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }

  private static ClusterSettings settings(String namespace, int replicas) {
    return settings(namespace, replicas, "");
  }

  /**
   * @param reached by what else clients reach the nodes
   */
  private static ClusterSettings settings(String namespace, int replicas, String reached) {
    return Settings.of(
        namespace,
        "demo",
        "{replicas: %d, allowedNamespaces: [team-b], tls: {names: [%s]}}"
            .formatted(replicas, reached));
  }
}
