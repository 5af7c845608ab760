package io.multiraft.operator.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.ClusterTls;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.ReadyClient;
import io.multiraft.operator.admin.ClientsRequest;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Reason;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What becomes of a client whose Secret or entry goes, and in which order. */
class NamedClientStepTest {
  private static final String ENDPOINT = "demo.default.svc:2379";
  private static final String SECRET = "team-a-client-billing";
  private static final GroupPlan PLAN = new GroupPlan(7, List.of());
  private static final ClientListStep.Outcome KNOWN =
      new ClientListStep.Outcome(Optional.empty(), Optional.empty());

  private static final String SECRETS = "/api/v1/namespaces/default/secrets/";

  /** Those in the API server, by address. */
  private final Map<String, String> secrets = new ConcurrentHashMap<>();

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-12-17T00:00:00Z"));

  /** What the group was told, in order. */
  private final List<ClientsRequest> told = new ArrayList<>();

  private ClientListStep.Outcome answer = KNOWN;
  private FakeApiServer api;
  private ClusterCertificates certificates;
  private NamedClientStep step;

  @BeforeEach
  void start() throws Exception {
    api = FakeApiServer.storing(secrets);
    certificates =
        new ClusterCertificates(
            new SecretStore(api.client()),
            now::get,
            new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
            cluster -> {});
    certificates.ensure(Settings.of("default", "demo", "{}"));
    step = newStep();
  }

  private NamedClientStep newStep() {
    return new NamedClientStep(
        (group, plan, clients) -> {
          told.add(clients.request());
          return answer;
        },
        certificates,
        new ClientSecretWriter(
            certificates,
            new SecretStore(api.client()),
            new ObjectDeleter(api.client()),
            now::get,
            new WriteLimiter(name -> {}, System::nanoTime)));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  /** A group whose status is what the step said last. */
  private static RaftGroup group(String clients, List<ReadyClient> ready) {
    return Serialization.unmarshal(
        """
        metadata: {namespace: default, name: team-a, uid: uid-a}
        spec: {clusterRef: {name: demo}, clients: %s}
        status: {endpoint: '%s', clients: %s}
        """
            .formatted(clients, ENDPOINT, Serialization.asJson(ready)),
        RaftGroup.class);
  }

  private NamedClientStep.Outcome ensure(String clients, List<ReadyClient> ready) {
    return step.ensure(group(clients, ready), PLAN, false, ClusterTls.Mode.Operator, ENDPOINT);
  }

  private String lastUid() {
    return told.get(told.size() - 1).clients().get(0).uid();
  }

  /** The URIs in the certificate of the client's Secret. */
  private List<String> uris() throws Exception {
    JsonNode secret = new ObjectMapper().readTree(secrets.get(SECRETS + SECRET));
    byte[] pem = Base64.getDecoder().decode(secret.path("data").path("tls.crt").asText());
    X509Certificate certificate =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem));
    return certificate.getSubjectAlternativeNames().stream()
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }

  @Test
  void clientGetsItsSecretOnceTheGroupKnowsIt() throws Exception {
    answer = new ClientListStep.Outcome(Optional.of("the group has no leader"), Optional.empty());
    NamedClientStep.Outcome waiting = ensure("[{name: billing}]", List.of());
    assertThat(waiting.ready()).isEmpty();
    assertThat(waiting.findings().get(0).message()).contains("the group has no leader");
    assertThat(secrets).doesNotContainKey(SECRETS + SECRET);

    answer = KNOWN;
    List<ReadyClient> ready = ensure("[{name: billing}]", List.of()).ready();
    assertThat(ready).containsExactly(new ReadyClient("billing", SECRET, lastUid()));
    assertThat(uris())
        .containsExactlyInAnyOrder(
            "multiraft://demo.default/group/default/team-a/client/billing",
            "multiraft-uid://demo.default/" + lastUid());
    assertThat(told).as("the same list").hasSize(2).containsOnly(told.get(0));
  }

  @Test
  void anotherAccessKeepsTheCertificate() throws Exception {
    List<ReadyClient> ready = ensure("[{name: billing}]", List.of()).ready();
    List<String> before = uris();
    String limited = "[{name: billing, access: ReadOnly, prefixes: [/b/]}]";
    assertThat(ensure(limited, ready).ready()).isEqualTo(ready);
    assertThat(uris()).isEqualTo(before);
    ClientsRequest.Client client = told.get(1).clients().get(0);
    assertThat(client)
        .isEqualTo(new ClientsRequest.Client("billing", lastUid(), "ReadOnly", List.of("/b/")));
    assertThat(told.get(1).version()).isNotEqualTo(told.get(0).version());
  }

  @Test
  void removedClientLosesItsSecretAndComesBackAsAnother() throws Exception {
    List<ReadyClient> ready = ensure("[{name: billing}]", List.of()).ready();
    String former = lastUid();
    answer = new ClientListStep.Outcome(Optional.of("updating the group"), Optional.empty());
    assertThat(ensure("[]", ready).ready()).as("its Secret is still there").isEqualTo(ready);
    assertThat(told.get(1).clients()).isEmpty();

    answer = KNOWN;
    List<ReadyClient> again = ensure("[{name: billing}]", ready).ready();
    assertThat(lastUid()).as("although nobody has seen it go").isNotEqualTo(former);
    assertThat(uris()).contains("multiraft-uid://demo.default/" + lastUid());

    assertThat(ensure("[]", again).ready()).isEmpty();
    assertThat(secrets).doesNotContainKey(SECRETS + SECRET);
  }

  /** Its key may have leaked. */
  @Test
  void deletedSecretComesBackWithAnotherUid() throws Exception {
    List<ReadyClient> ready = ensure("[{name: billing}]", List.of()).ready();
    String former = lastUid();
    secrets.remove(SECRETS + SECRET);
    now.set(now.get().plus(Duration.ofMinutes(3)));
    List<ReadyClient> withoutIt = ensure("[{name: billing}]", ready).ready();
    assertThat(secrets).as("first the group is told").doesNotContainKey(SECRETS + SECRET);

    assertThat(ensure("[{name: billing}]", withoutIt).ready())
        .containsExactly(new ReadyClient("billing", SECRET, lastUid()));
    assertThat(lastUid()).isNotEqualTo(former);
    assertThat(uris()).contains("multiraft-uid://demo.default/" + lastUid());

    step = newStep();
    ensure("[{name: billing}]", withoutIt);
    assertThat(lastUid())
        .as("told by an operator that starts before the status names the new one")
        .isNotEqualTo(former);
  }

  /** After a restart only the status tells which certificates there are. */
  @Test
  void nextOperatorGoesOnWithTheUidsInTheStatus() {
    List<ReadyClient> ready = ensure("[{name: billing}]", List.of()).ready();
    step = newStep();
    assertThat(ensure("[{name: billing}]", ready).ready()).isEqualTo(ready);
    assertThat(lastUid()).isEqualTo(ready.get(0).uid());
  }

  @Test
  void secretOfSomethingElseIsLeftAlone() {
    String other = "{\"metadata\":{\"namespace\":\"default\",\"name\":\"%s\"}}".formatted(SECRET);
    secrets.put(SECRETS + SECRET, other);
    NamedClientStep.Outcome outcome = ensure("[{name: billing}]", List.of());
    assertThat(outcome.ready()).isEmpty();
    assertThat(outcome.findings().get(0).reason()).isEqualTo(Reason.NAME_TAKEN);
    assertThat(secrets).containsEntry(SECRETS + SECRET, other);
  }

  @Test
  void withoutTlsNobodyCanBeToldFromOthers() {
    RaftGroup group = group("[{name: billing}]", List.of());
    NamedClientStep.Outcome outcome =
        step.ensure(group, PLAN, false, ClusterTls.Mode.Disabled, ENDPOINT);
    assertThat(outcome.ready()).isEmpty();
    assertThat(outcome.findings().get(0).reason()).isEqualTo(Reason.CLIENTS_NEED_TLS);
    assertThat(told).isEmpty();
  }

  @Test
  void certificatesOfOthersNeedNoUid() {
    RaftGroup group = group("[{name: billing}]", List.of());
    assertThat(step.ensure(group, PLAN, false, ClusterTls.Mode.Secret, ENDPOINT).ready())
        .containsExactly(new ReadyClient("billing", null, null));
    assertThat(lastUid()).isNull();
    assertThat(secrets).doesNotContainKey(SECRETS + SECRET);
  }
}
