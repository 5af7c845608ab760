package io.multiraft.operator.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A certificate and its key. */
public record Credential(X509Certificate certificate, PrivateKey key) {
  /** After two thirds of its life a certificate is to be renewed. */
  private static final int RENEWED_AT_A_PART_OF = 3;

  /** The certificate in PEM. */
  public String certificatePem() {
    return Pem.of(certificate);
  }

  /** The key in PEM. */
  public String keyPem() {
    return Pem.of(key);
  }

  /** What two texts hold; empty if that is no certificate and key, so that new ones are needed. */
  public static Optional<Credential> read(String certificatePem, String keyPem) {
    try {
      return Optional.of(new Credential(Pem.certificate(certificatePem), Pem.key(keyPem)));
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** Whether the key is that of another certificate; false if that cannot be tried. */
  public boolean hasWrongKey() {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update(certificate.getSignature()); // any bytes: Ed25519 needs some
      byte[] signed = signature.sign();
      return !verifies(signature, signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private boolean verifies(Signature signature, byte[] signed) {
    try {
      signature.initVerify(certificate.getPublicKey());
      signature.update(certificate.getSignature());
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // a key of another kind or size
    }
  }

  /** When another one should take its place. */
  public Instant renewAt() {
    Instant end = certificate.getNotAfter().toInstant();
    Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
    return end.minus(life.dividedBy(RENEWED_AT_A_PART_OF));
  }

  /** Whether it can stay: for this purpose, by this authority, valid, and not due to be renewed. */
  public boolean isGood(Purpose purpose, Authority authority, Instant now) {
    // After the clock was set back. An earlier certificate of a group may count as revoked.
    boolean isEarly =
        now.isBefore(certificate.getNotBefore().toInstant()) && !purpose.isRevocable();
    return !isEarly && now.isBefore(renewAt()) && isBy(authority) && names().equals(names(purpose));
  }

  private boolean isBy(Authority authority) {
    try {
      certificate.verify(authority.certificate().getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private Set<String> names() {
    Set<String> names = new HashSet<>();
    try {
      Optional.ofNullable(certificate.getSubjectAlternativeNames())
          .ifPresent(all -> all.forEach(name -> names.add(String.valueOf(name.get(1)))));
    } catch (CertificateParsingException e) {
      return Set.of(); // no purpose has no names
    }
    return names;
  }

  private static Set<String> names(Purpose purpose) {
    List<String> names = new ArrayList<>(purpose.dnsNames());
    names.addAll(purpose.addresses());
    names.addAll(purpose.uris());
    return Set.copyOf(names);
  }
}
