package io.multiraft.operator.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.cluster.objects.AdminTokens;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.status.EventRecorder;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody else has made a Secret of the name of one of a cluster's. */
class ForeignSecretsTest {
  private static FakeApiServer holding(String name, String key, String text) throws Exception {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("default")
            .withName(name)
            .endMetadata()
            .withData(Map.of(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))))
            .build();
    return new FakeApiServer((method, body) -> Serialization.asJson(secret));
  }

  /** It may be a whole company's: nobody is to be told that it can be deleted. */
  @Test
  void anAuthorityThatIsNotTheClustersIsLeftAlone() throws Exception {
    try (FakeApiServer api = holding("demo-ca", "tls.crt", "of cert-manager")) {
      ClusterCertificates certificates =
          new ClusterCertificates(
              new SecretStore(api.client()),
              InstantSource.system(),
              new ClusterEvents(new EventRecorder(api.client()), System::nanoTime),
              cluster -> {});
      assertThatThrownBy(() -> certificates.ensure(Settings.of("{}")))
          .isInstanceOf(ObjectApplier.NameTakenException.class)
          .hasMessage("Secret demo-ca");
      assertThat(api.asked()).allMatch(call -> call.startsWith("GET "));
    }
  }

  @ParameterizedTest
  @CsvSource({"mine, true", "'mine\n', true", "'one\ntwo', false", "'mine and yours', true"})
  void acceptsOnlyTokensThatFitIntoAHeader(String token, boolean isTaken) throws Exception {
    try (FakeApiServer api = holding("demo-token", "token", token)) {
      AdminTokens tokens = new AdminTokens(api.client(), System::nanoTime);
      assertThat(tokens.ensure(Settings.of("{}"))).isEqualTo(isTaken);
    }
  }
}
