package io.multiraft.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys of Secrets as OpenSSL writes them, and cert-manager by default. */
class PemTest {
  private static String file(String name) throws IOException {
    return Files.readString(Path.of("..", "client", "src", "test", "resources", "keys", name));
  }

  @Test
  void keysAreReadInEachFormat() throws Exception {
    assertThat(((RSAPrivateKey) Pem.key(file("rsa-pkcs1.pem"))).getPrivateExponent())
        .isEqualTo(((RSAPrivateKey) Pem.key(file("rsa-pkcs8.pem"))).getPrivateExponent());
    assertThat(((ECPrivateKey) Pem.key(file("ec-sec1.pem"))).getS())
        .isEqualTo(((ECPrivateKey) Pem.key(file("ec-pkcs8.pem"))).getS());
  }

  @Test
  void keysAreReadWhereverNodesFindThem() throws Exception {
    String key = file("ec-pkcs8.pem");
    for (String text :
        List.of(
            "\uFEFF" + key.replace("\n", "\r\n"),
            file("ec-certificate.pem") + key,
            key.indent(2),
            key.replace('\n', ' '))) {
      assertThat(Pem.key(text)).as(text).isEqualTo(Pem.key(key));
    }
  }

  @Test
  void damagedTextIsNoCredential() throws Exception {
    String certificate = file("ec-certificate.pem");
    String key = file("ec-pkcs8.pem");
    assertThat(Credential.read(certificate.replaceFirst("\nM", "\n"), key)).isEmpty();
    assertThat(Credential.read(certificate, key.replaceFirst("\nM", "\n"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa", "ec", "ed25519"})
  void keysOfEachKindFitTheirOwnCertificateOnly(String kind) throws Exception {
    String key = file(kind + "-pkcs8.pem");
    String other = Authority.create(Instant.now()).credential().certificatePem();
    assertThat(Credential.read(file(kind + "-certificate.pem"), key).map(Credential::hasWrongKey))
        .contains(false);
    assertThat(Credential.read(other, key).map(Credential::hasWrongKey)).contains(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa-pkcs1-encrypted.pem", "ec-pkcs8-encrypted.pem"})
  void anEncryptedKeyIsRefusedByThatCause(String name) {
    assertThatThrownBy(() -> Pem.key(file(name))).hasMessageContaining("encrypted with a password");
  }

  @Test
  void rejectsTextWithoutAKey() {
    assertThatThrownBy(() -> Pem.key(file("ec-certificate.pem")))
        .hasMessageContaining("no private key");
  }
}
