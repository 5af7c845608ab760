package io.multiraft.operator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.group.ClientSecretStep.Outcome;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ClientSecretStepTest {
  private static final String ENDPOINT = "demo.default.svc:2379";

  /** Without the Secret no client starts; thousands of them cannot be looked at all the time. */
  @Test
  void checksSecretsLessOftenTheMoreThereAre() {
    assertThat(ClientSecretWriter.lookEvery(1)).isEqualTo(Duration.ofMinutes(1));
    assertThat(ClientSecretWriter.lookEvery(600)).isEqualTo(Duration.ofMinutes(10));
    assertThat(ClientSecretWriter.lookEvery(10_000)).isEqualTo(Duration.ofHours(1));
  }

  private static RaftGroup group(String status) {
    return Serialization.unmarshal(
        """
        metadata: {namespace: default, name: team-a, uid: uid-a,
                   creationTimestamp: "2026-12-17T00:00:00Z"}
        spec: {clusterRef: {name: demo}}
        status: %s
        """
            .formatted(status),
        RaftGroup.class);
  }

  private static ClientSecretStep step(FakeApiServer api, RaftGroup group) {
    return step(api, group, InstantSource.system());
  }

  /** That of an operator that has just started. */
  private static ClientSecretStep step(FakeApiServer api, RaftGroup group, InstantSource clock) {
    return step(api, group, clock, new WriteLimiter(name -> {}, System::nanoTime));
  }

  private static ClientSecretStep step(
      FakeApiServer api, RaftGroup group, InstantSource clock, WriteLimiter limiter) {
    SecretStore secrets = new SecretStore(api.client());
    ClusterCertificates certificates =
        new ClusterCertificates(
            secrets,
            clock,
            new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
            cluster -> {});
    certificates.ensure(Settings.of("default", "demo", "{}"));
    return new ClientSecretStep(
        certificates,
        cluster -> List.of(group),
        new ClientSecretWriter(
            certificates, secrets, new ObjectDeleter(api.client()), clock, limiter));
  }

  /** What the nodes were told last. */
  private static String told(FakeApiServer api) {
    return api.asked().stream()
        .filter(one -> one.contains("\"demo-nodes-tls\""))
        .map(one -> one.replaceAll("(?s).*\"client-certificates\":\"([^\"]*)\".*", "$1"))
        .map(one -> new String(Base64.getDecoder().decode(one), StandardCharsets.UTF_8))
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  /** What the nodes are told after a look at the Secret of a group, which is not there. */
  private static String toldAfterALookAt(RaftGroup group) throws Exception {
    try (FakeApiServer api =
        new FakeApiServer((method, body) -> method.equals("GET") ? null : body)) {
      assertThat(step(api, group).ensure(group, ENDPOINT).secret()).contains("team-a-client");
      return told(api);
    }
  }

  /** Kubernetes deletes the former one between the attempt to create it and the look at it. */
  @Test
  void aGroupThatIsMadeAgainGetsItsSecretAndNothingIsWithdrawn() throws Exception {
    RaftGroup group = group("{}");
    AtomicInteger creations = new AtomicInteger();
    try (FakeApiServer api =
        new FakeApiServer(
            (method, body) ->
                method.equals("GET")
                    ? null
                    : body.contains("\"team-a-client\"") && creations.incrementAndGet() == 1
                        ? FakeApiServer.CONFLICT
                        : body)) {
      assertThat(step(api, group).ensure(group, ENDPOINT).secret()).contains("team-a-client");
      assertThat(creations).hasValue(2);
      assertThat(told(api)).doesNotContain("uid-a");
    }
  }

  /** Kubernetes may take its time to delete what belonged to the former group. */
  @Test
  void recreatedGroupReplacesTheSecretOfTheFormerGroup() throws Exception {
    String path = "/api/v1/namespaces/default/secrets/team-a-client";
    String former =
        """
        {"apiVersion": "v1", "kind": "Secret", "metadata": {
          "namespace": "default", "name": "team-a-client", "uid": "former-secret",
          "ownerReferences": [{"kind": "RaftGroup", "name": "team-a", "uid": "former"}]}}
        """;
    Map<String, String> objects = new ConcurrentHashMap<>(Map.of(path, former));
    RaftGroup group = group("{}");
    try (FakeApiServer api = FakeApiServer.storing(objects)) {
      assertThat(step(api, group).ensure(group, ENDPOINT).secret()).contains("team-a-client");
      assertThat(objects.get(path)).contains("uid-a").doesNotContain("former");
      assertThat(api.asked())
          .filteredOn(one -> one.startsWith("DELETE " + path))
          .singleElement(STRING)
          .contains("former-secret");
    }
  }

  @Test
  void checksSecretsRightAfterAStartOnlyWhileTheAuthorityIsNew() throws Exception {
    String secrets = "/api/v1/namespaces/default/secrets/";
    Map<String, String> objects = new ConcurrentHashMap<>();
    RaftGroup group = group("{clientSecret: team-a-client, endpoint: '%s'}".formatted(ENDPOINT));
    Instant begin = Instant.parse("2026-12-17T00:00:00Z");
    try (FakeApiServer api = FakeApiServer.storing(objects)) {
      step(api, group, () -> begin).ensure(group("{}"), ENDPOINT);

      ClientSecretStep calm = step(api, group, () -> begin.plus(Duration.ofDays(2)));
      int calls = api.asked().size();
      calm.ensure(group, ENDPOINT);
      assertThat(api.asked()).as("the authority is old").hasSize(calls);

      // An operator replaces the authority and stops before it gets to the group.
      objects.remove(secrets + "demo-ca");
      Instant replaced = begin.plus(Duration.ofDays(3));
      step(api, group, () -> replaced);
      step(api, group, () -> replaced.plus(Duration.ofHours(2))).ensure(group, ENDPOINT);
      assertThat(authorities(objects.get(secrets + "team-a-client")))
          .isEqualTo(authorities(objects.get(secrets + "demo-ca")));
    }
  }

  private static String authorities(String secret) {
    return SecretStore.text(Serialization.unmarshal(secret, Secret.class), "ca.crt");
  }

  @Test
  void newGroupIsReadyOnlyOnceItsSecretExists() {
    Outcome none = new Outcome(Optional.empty(), Optional.empty(), Optional.empty());
    Outcome written = new Outcome(Optional.of("team-a-client"), Optional.empty(), Optional.empty());
    Finding taken = Finding.no(ConditionType.UP_TO_DATE, Reason.NAME_TAKEN, "Secret team-a-client");
    Outcome blocked = new Outcome(Optional.empty(), Optional.of(taken), Optional.empty());
    RaftGroup started = group("{members: [{node: demo-0, serverId: 1, state: Ready}]}");

    assertThat(ClientSecretStep.awaited(group("{}"), none))
        .anyMatch(one -> one.type() == ConditionType.READY && !one.holds());
    assertThat(ClientSecretStep.awaited(group("{}"), written)).isEmpty();
    assertThat(ClientSecretStep.awaited(group("{}"), blocked)).as("serves without it").isEmpty();
    assertThat(ClientSecretStep.awaited(started, none)).as("was ready before").isEmpty();
  }

  /** Otherwise the next attempt takes the group for a new one, and withdraws nothing. */
  @Test
  void theStatusGoesOnToNameASecretThatCannotBeWritten() throws Exception {
    RaftGroup group = group("{clientSecret: team-a-client}");
    AtomicBoolean isRefused = new AtomicBoolean();
    try (FakeApiServer api =
        new FakeApiServer(
            (method, body) ->
                method.equals("GET") ? null : isRefused.get() ? FakeApiServer.FORBIDDEN : body)) {
      ClientSecretStep step = step(api, group);
      isRefused.set(true);
      ClientSecretStep.Outcome refused = step.ensure(group, ENDPOINT);
      assertThat(refused.problem()).isPresent();
      assertThat(refused.secret()).contains("team-a-client");
      group.setStatus(
          group("{clientSecret: team-a-client, endpoint: '%s'}".formatted(ENDPOINT)).getStatus());
      isRefused.set(false);
      assertThat(step.ensure(group, ENDPOINT).problem()).isEmpty();
      assertThat(told(api)).contains("uid-a 2");
    }
  }

  @Test
  void deletingAClientSecretRevokesItsCertificate() throws Exception {
    assertThat(toldAfterALookAt(group("{}"))).doesNotContain("uid-a");
    assertThat(toldAfterALookAt(group("{clientSecret: team-a-client}"))).contains("uid-a 2");
  }

  @Test
  void renewalOverTheLimitWaitsToBeWoken() throws Exception {
    RaftGroup group = group("{clientSecret: team-a-client}");
    List<GroupName> woken = new ArrayList<>();
    WriteLimiter limiter = new WriteLimiter(woken::add, () -> 0);
    for (int i = 0; i < WriteLimiter.MAX_PER_SECOND; i++) {
      limiter.tryAcquire(new ClusterKey("default", "demo"), new GroupName("default", "other"));
    }
    try (FakeApiServer api = FakeApiServer.storing(new ConcurrentHashMap<>())) {
      assertThat(step(api, group, InstantSource.system(), limiter).ensure(group, ENDPOINT).again())
          .contains(WaitQueue.RECHECK_AFTER);
      limiter.wakeWaiting();
      assertThat(woken).containsExactly(new GroupName("default", "team-a"));
    }
  }
}
