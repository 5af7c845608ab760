package io.multiraft.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Fifteen years of a cluster, in steps of ten days, judged by the JDK's own rules for chains. */
class AuthoritiesTest {
  private static final Instant BEGIN = Instant.parse("2026-12-17T00:00:00Z");
  private static final Duration STEP = Duration.ofDays(10);

  /** That of today and those of 130 days: clients may keep what they read for four months. */
  private static final int BUNDLES_OF_FOUR_MONTHS = 14;

  private static final Purpose NODE =
      Purpose.node("demo.default", 1, "demo-0", List.of("*.default.svc"), List.of("127.0.0.1"));
  private static final Purpose CLIENT =
      Purpose.groupClient("demo.default", "default", "team-a", "uid-1");

  private static boolean trusts(String bundle, X509Certificate leaf, Instant when)
      throws Exception {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    Set<TrustAnchor> anchors = new HashSet<>();
    for (var authority :
        factory.generateCertificates(
            new ByteArrayInputStream(bundle.getBytes(StandardCharsets.US_ASCII)))) {
      anchors.add(new TrustAnchor((X509Certificate) authority, null));
    }
    PKIXParameters parameters = new PKIXParameters(anchors);
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(when));
    try {
      CertPathValidator.getInstance("PKIX")
          .validate(factory.generateCertPath(List.of(leaf)), parameters);
      return true;
    } catch (CertPathValidatorException e) {
      return false;
    }
  }

  @Test
  void everybodyTrustsEverybodyWhileAuthoritiesChange() throws Exception {
    Authorities authorities = Authorities.create(BEGIN);
    Credential node = authorities.signer(BEGIN).issue(NODE, BEGIN);
    Credential client = authorities.signer(BEGIN).issue(CLIENT, BEGIN);
    Deque<String> readLately = new ArrayDeque<>();
    Set<X509Certificate> signers = new HashSet<>();
    for (Instant now = BEGIN; now.isBefore(BEGIN.plus(Duration.ofDays(15 * 365))); ) {
      authorities = authorities.renewed(now);
      Authority signer = authorities.signer(now);
      signers.add(signer.certificate());
      node = node.isGood(NODE, signer, now) ? node : signer.issue(NODE, now);
      client = client.isGood(CLIENT, signer, now) ? client : signer.issue(CLIENT, now);
      readLately.addLast(authorities.bundle());
      if (readLately.size() > BUNDLES_OF_FOUR_MONTHS) {
        readLately.removeFirst();
      }
      for (String bundle : Set.copyOf(readLately)) {
        assertThat(trusts(bundle, node.certificate(), now)).as("a node at %s", now).isTrue();
        assertThat(trusts(bundle, client.certificate(), now)).as("a client at %s", now).isTrue();
      }
      assertThat(authorities.all()).hasSizeLessThanOrEqualTo(2);
      assertThat(Duration.between(now, client.certificate().getNotAfter().toInstant()))
          .as("what is left for programs that read their Secret once")
          .isGreaterThan(Duration.ofDays(110));
      now = now.plus(STEP);
    }
    assertThat(signers).hasSizeGreaterThan(3);
  }

  /** No operator ran when the successor was due, or the RaftCluster is created again. */
  @Test
  void lateSuccessorSignsBeforeItsPredecessorEnds() {
    Instant end = BEGIN.plus(Authority.LIFE);
    Authorities both = Authorities.create(BEGIN).renewed(end.minus(Duration.ofDays(100)));
    assertThat(both.signer(end.minus(Duration.ofDays(8)))).isEqualTo(both.all().get(0));
    assertThat(both.signer(end.minus(Duration.ofDays(6)))).isEqualTo(both.all().get(1));
  }

  @Test
  void keepsACertificateThatStillFits() {
    Authorities authorities = Authorities.create(BEGIN);
    Authority signer = authorities.signer(BEGIN);
    Credential node = signer.issue(NODE, BEGIN);
    assertThat(Credential.read(node.certificatePem(), node.keyPem())).contains(node);
    assertThat(Credential.read(node.certificatePem(), "")).isEmpty();
    assertThat(node.isGood(NODE, signer, BEGIN)).isTrue();
    assertThat(node.isGood(NODE, signer, BEGIN.plus(Duration.ofDays(59)))).isTrue();
    assertThat(node.isGood(NODE, signer, BEGIN.plus(Duration.ofDays(61)))).isFalse();
    assertThat(node.isGood(NODE, signer, BEGIN.minus(Duration.ofHours(2)))).isFalse();
    Purpose client = Purpose.groupClient("demo.default", "default", "team-a", "uid");
    assertThat(signer.issue(client, BEGIN).isGood(client, signer, BEGIN.minus(Duration.ofHours(2))))
        .as("an earlier one may count as revoked")
        .isTrue();
    assertThat(node.isGood(NODE, Authority.create(BEGIN), BEGIN)).isFalse();
    Purpose more =
        Purpose.node("demo.default", 1, "demo-0", List.of("*.other.svc"), List.of("127.0.0.1"));
    assertThat(node.isGood(more, signer, BEGIN)).isFalse();
    assertThat(authorities.renewed(BEGIN.plus(STEP))).isSameAs(authorities);
  }
}
