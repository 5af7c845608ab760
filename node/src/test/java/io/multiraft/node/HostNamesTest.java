package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import io.netty.handler.ssl.OpenSsl;
import io.netty.pkitesting.X509Bundle;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Server certificates for the host names of groups' Services. */
@ParameterizedClass
@EnumSource(
    value = TlsConfig.Provider.class,
    names = {"JDK", "OPENSSL"})
@Execution(ExecutionMode.CONCURRENT)
class HostNamesTest {
  @Parameter TlsConfig.Provider provider;
  @TempDir Path directory;
  private TlsCluster cluster;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(
        provider == TlsConfig.Provider.JDK || OpenSsl.isAvailable(), "BoringSSL is not here");
    cluster = new TlsCluster(directory, false, PortLimits.DEFAULT, provider);
    write("host_names_0", "team-a", "team-a.default");
    write("host_names_1", "team-b", "team-b.default");
    write("host_names", "team-a", "team-b");
    Awaitility.await("each certificate is used")
        .atMost(60, TimeUnit.SECONDS)
        .ignoreException(SocketException.class) // the first handshakes may take too long
        .until(
            () -> verifies("team-a.default") && verifies("team-b.default") && verifies("team-b"));
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void write(String name, String... hosts) throws Exception {
    X509Bundle own = cluster.pki.sharedByNodes(hosts);
    Path tls = cluster.tlsDirectory(1);
    Files.writeString(tls.resolve(name + ".key"), own.getPrivateKeyPEM());
    Files.writeString(tls.resolve(name + ".crt"), own.getCertificatePathPEM());
  }

  /** As verified by Java's HTTPS client, which sends no SNI for names without a dot. */
  private boolean verifies(String host) throws Exception {
    InetSocketAddress address = cluster.address(1);
    try (Socket plain = new Socket(address.getAddress(), address.getPort());
        SSLSocket socket =
            (SSLSocket)
                cluster
                    .pki
                    .clientContext(null)
                    .getSocketFactory()
                    .createSocket(plain, host, address.getPort(), true)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return true;
    } catch (SSLException e) {
      return false;
    }
  }

  @Test
  void javaVerifiesGroupHostNames() throws Exception {
    for (String host :
        List.of("team-a", "team-a.default", "team-b", "team-b.default", "team-a.default.svc")) {
      assertThat(verifies(host)).as(host).isTrue();
    }
    assertThat(verifies("team-c")).isFalse();
    assertThat(verifies("team-c.default")).isFalse();
  }

  @Test
  void opensslVerifiesGroupHostNames() throws Exception {
    Path authorities = directory.resolve("tls-1").resolve("ca.crt");
    for (String host : List.of("team-a", "team-b.default", "team-a.default.svc")) {
      Process openssl;
      try {
        openssl =
            new ProcessBuilder(
                    "openssl",
                    "s_client",
                    "-connect",
                    "127.0.0.1:" + cluster.address(1).getPort(),
                    "-servername",
                    host,
                    "-verify_hostname",
                    host,
                    "-verify_return_error",
                    "-CAfile",
                    authorities.toString())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .start();
      } catch (java.io.IOException e) {
        assumeTrue(false, "openssl is not here");
        return;
      }
      String said = new String(openssl.getInputStream().readAllBytes(), UTF_8);
      assertThat(said).as(host).contains("Verify return code: 0 (ok)");
    }
  }

  @Test
  void keepsHostNameCertificateUntilItsInvalidFileIsDeleted() throws Exception {
    Path invalid = cluster.tlsDirectory(1).resolve("host_names_0.crt");
    Files.writeString(invalid, "no certificate");
    write("host_names_2", "team-c.default");
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> verifies("team-c.default"));
    assertThat(verifies("team-a.default")).isTrue();

    Files.delete(invalid);
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> !verifies("team-a.default"));
    assertThat(verifies("team-b.default")).isTrue();
  }
}
