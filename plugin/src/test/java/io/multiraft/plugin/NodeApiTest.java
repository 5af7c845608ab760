package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeApiTest {
  private static final String PASSWORD = "password";

  /** As seen through a port-forward while the node's container restarts. */
  @Test
  void reportsAClosedConnectionReadably(@TempDir Path directory) throws Exception {
    Credentials credentials = new Credentials("", Optional.of(NodeTls.of(secret(directory))));
    try (ServerSocket crashing = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      Thread closes = new Thread(() -> closeAll(crashing));
      closes.start();
      Resources.Pod pod =
          new Resources.Pod(
              "default",
              "demo-0",
              "demo",
              "demo-0.demo-nodes.default.svc",
              "127.0.0.1",
              crashing.getLocalPort(),
              false,
              true,
              "");
      try (NodeApi api = NodeApi.open(new Kubectl("kubectl", List.of()), pod, credentials)) {
        assertThatThrownBy(api::node)
            .isInstanceOf(CommandFailure.class)
            .hasMessageMatching("demo-0 does not answer: .*[a-z]{4}.*")
            .hasMessageNotContainingAny("UnsupportedOperation", "null");
      }
    }
    assertThat(CommandFailure.describe(new IOException()))
        .isEqualTo("connection closed (IOException)");
    assertThat(Kubectl.readableError("")).isEqualTo("kubectl failed without an error message");
  }

  /** As cert-manager writes it by default. */
  @Test
  void readsKeyInTheFormatOfSec1(@TempDir Path directory) throws Exception {
    JsonNode secret = secret(directory);
    String pem =
        new String(
            Base64.getDecoder().decode(secret.at("/data/tls.key").asText()),
            StandardCharsets.US_ASCII);
    byte[] pkcs8 = Base64.getMimeDecoder().decode(pem.replaceAll("-----[^-]+-----", ""));
    int algorithmEnd = 7 + pkcs8[6]; // after the header and the version; all lengths are short
    byte[] sec1 = Arrays.copyOfRange(pkcs8, algorithmEnd + 2, pkcs8.length);
    ((ObjectNode) secret.get("data")).put("tls.key", pem("EC PRIVATE KEY", sec1));

    assertThatCode(() -> NodeTls.of(secret)).doesNotThrowAnyException();

    ((ObjectNode) secret.get("data")).remove("tls.crt");
    assertThatThrownBy(() -> NodeTls.of(secret)).hasMessageContaining("tls.crt is missing");
  }

  private static void closeAll(ServerSocket server) {
    try {
      while (true) {
        server.accept().close();
      }
    } catch (IOException e) {
      // the test is over
    }
  }

  /** A Secret with a self-signed certificate. */
  static JsonNode secret(Path directory) throws Exception {
    Path file = directory.resolve("own.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-alias",
                "own",
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString())
            .inheritIO()
            .start();
    assertThat(keytool.waitFor()).isZero();
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD.toCharArray());
    }
    String certificate = pem("CERTIFICATE", store.getCertificate("own").getEncoded());
    String key = pem("PRIVATE KEY", store.getKey("own", PASSWORD.toCharArray()).getEncoded());
    return new ObjectMapper()
        .valueToTree(
            Map.of("data", Map.of("ca.crt", certificate, "tls.crt", certificate, "tls.key", key)));
  }

  /** PEM in Base64, as in the data of a Secret. */
  private static String pem(String what, byte[] encoded) {
    String text =
        "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
            .formatted(what, Base64.getMimeEncoder().encodeToString(encoded));
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
