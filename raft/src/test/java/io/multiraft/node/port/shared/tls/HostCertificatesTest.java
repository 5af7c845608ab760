package io.multiraft.node.port.shared.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.tls.CertificateRoles;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.TlsFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What lies beside a node's own certificate never keeps the node from using that. */
class HostCertificatesTest {
  @TempDir private Path directory;
  private X509Bundle node;

  @BeforeEach
  void issue() throws Exception {
    X509Bundle authority =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    node =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=node")
            .addSanDnsName("team-a.default")
            .addSanUriName("multiraft://demo.default/node")
            .buildIssuedBy(authority);
    Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
  }

  private HostCertificates read(Path certificates) throws IOException {
    return read(HostCertificates.NONE, certificates);
  }

  private HostCertificates read(HostCertificates before, Path certificates) throws IOException {
    TlsFiles files =
        new TlsFiles(
            certificates.resolve("tls.crt"),
            certificates.resolve("tls.key"),
            directory.resolve("ca.crt"));
    return before.read(files, new CertificateRoles("demo.default"), new Identity.Node(1));
  }

  @Test
  void ignoresUnreadableDirectory() throws Exception {
    assertThat(read(Files.createFile(directory.resolve("no-directory"))).isEmpty()).isTrue();
  }

  @Test
  void takesSkippedCertificateOnceItsAuthorityIsTrusted() throws Exception {
    Files.writeString(directory.resolve("host_names_c.crt"), node.getCertificatePathPEM());
    Files.writeString(directory.resolve("host_names_c.key"), node.getPrivateKeyPEM());
    String authority = Files.readString(directory.resolve("ca.crt"));
    issue();
    HostCertificates skipped = read(directory);
    assertThat(skipped.isEmpty()).isTrue();
    assertThat(read(skipped, directory)).isSameAs(skipped);

    Files.writeString(directory.resolve("ca.crt"), authority);

    assertThat(read(skipped, directory).isEmpty()).isFalse();
  }

  @Test
  void keepsCertificateWhoseRenewalIsInvalid() throws Exception {
    Files.writeString(directory.resolve("host_names_c.crt"), node.getCertificatePathPEM());
    Path key = Files.writeString(directory.resolve("host_names_c.key"), node.getPrivateKeyPEM());
    HostCertificates valid = read(directory);
    Files.writeString(key, "garbage");
    HostCertificates kept = read(valid, directory);
    assertThat(kept.isEmpty()).isFalse();
    assertThat(kept.problem().orElseThrow()).contains("host_names_c.key");
    assertThat(read(kept, directory)).isSameAs(kept);

    Files.delete(directory.resolve("host_names_c.crt"));
    HostCertificates removed = read(kept, directory);
    assertThat(removed.isEmpty()).isTrue();
    assertThat(removed.problem()).isEmpty();
  }

  @Test
  void wildcardStandsForOneLabel() {
    Map<String, String> files = Map.of("*.example.org", "any", "a.example.org", "exact");
    assertThat(HostCertificates.find(files, "A.example.org")).hasValue("exact");
    assertThat(HostCertificates.find(files, "b.example.org")).hasValue("any");
    assertThat(HostCertificates.find(files, "c.b.example.org")).isEmpty();
    assertThat(HostCertificates.find(files, "example")).isEmpty();
  }

  @Test
  void skipsUnreadableCertificate() throws Exception {
    Files.createDirectory(directory.resolve("host_names_a.crt"));
    Files.writeString(directory.resolve("host_names_b.crt"), "its key is not there");
    assertThat(read(directory).isEmpty()).isTrue();

    Files.writeString(directory.resolve("host_names_c.crt"), node.getCertificatePathPEM());
    Files.writeString(directory.resolve("host_names_c.key"), node.getPrivateKeyPEM());
    assertThat(read(directory).isEmpty()).isFalse();
  }
}
