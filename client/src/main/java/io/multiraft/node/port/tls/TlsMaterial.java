package io.multiraft.node.port.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Certificates and key of a node. They are verified as peers would, so that a mistake is reported
 * once at startup instead of at each handshake.
 *
 * @param chain the node's certificate first
 * @param key belongs to the first certificate
 * @param trustedCas certificate authorities of nodes and clients
 */
public record TlsMaterial(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> trustedCas) {
  /**
   * Parses and verifies the contents of the files.
   *
   * @param self the role that the certificate must have
   * @throws IOException with a message for the user
   */
  public static TlsMaterial parse(
      TlsFiles files, TlsContents contents, CertificateRoles roles, Identity.Node self)
      throws IOException {
    List<X509Certificate> chain =
        certificates(files.certificateChain().toString(), contents.certificateChain());
    List<X509Certificate> cas = certificates(files.trustedCas().toString(), contents.trustedCas());
    X509Certificate own = chain.get(0);
    PrivateKey key = key(files.privateKey().toString(), contents.privateKey(), own.getPublicKey());
    checkRole(files.certificateChain().toString(), own, roles, self);
    TlsMaterial material = new TlsMaterial(chain, key, cas);
    material.checkTrust(files);
    return material;
  }

  /** Reads a client's certificates; the nodes check its role. */
  static TlsMaterial ofClient(TlsFiles files) throws IOException {
    TlsContents contents = TlsContents.of(files);
    List<X509Certificate> chain =
        certificates(files.certificateChain().toString(), contents.certificateChain());
    PrivateKey key =
        key(files.privateKey().toString(), contents.privateKey(), chain.get(0).getPublicKey());
    return new TlsMaterial(
        chain, key, certificates(files.trustedCas().toString(), contents.trustedCas()));
  }

  private static List<X509Certificate> certificates(String file, byte[] pem) throws IOException {
    List<X509Certificate> found;
    try {
      found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(PemKey.strip(pem)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
    } catch (CertificateException e) {
      throw new IOException(file + " contains no certificates in PEM: " + e.getMessage(), e);
    }
    if (found.isEmpty()) {
      throw new IOException(file + " contains no certificate");
    }
    return found;
  }

  private static PrivateKey key(String file, byte[] pem, PublicKey publicKey) throws IOException {
    PrivateKey key = PemKey.read(file, pem, publicKey);
    try {
      if (belongTogether(key, publicKey)) {
        return key;
      }
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " contains a key that cannot sign: " + e.getMessage(), e);
    }
    throw new IOException(file + " is not the certificate's key");
  }

  private static boolean belongTogether(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    byte[] text = "a key and its certificate".getBytes(StandardCharsets.US_ASCII);
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    signature.update(text);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(text);
    return signature.verify(signed);
  }

  private static void checkRole(
      String file, X509Certificate own, CertificateRoles roles, Identity.Node self)
      throws IOException {
    Identity role = roles.of(own);
    if (!(role instanceof Identity.Node node && node.mayBe(self.nodeId()))) {
      throw new IOException(
          file
              + " is not this node's certificate, which has the URI name "
              + roles.uriOf(self)
              + " (or one without the id, for all nodes) and no other of this cluster"
              + role.whyNoClient()
                  .filter(why -> role instanceof Identity.Stranger)
                  .map(why -> ": " + why)
                  .orElse(": it is for " + role));
    }
  }

  /**
   * Peers trust the same authorities, so they would refuse a certificate that is not trusted here.
   */
  private void checkTrust(TlsFiles files) throws IOException {
    try {
      chain.get(0).checkValidity();
      trustManager().checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      trustManager().checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
    } catch (GeneralSecurityException e) {
      throw new IOException(
          files.certificateChain()
              + " would be refused by peers that trust "
              + files.trustedCas()
              + ", both as server and as client: "
              + e.getMessage(),
          e);
    }
  }

  /** Returns a check whether a peer's certificate chain is trusted now. */
  public Predicate<X509Certificate[]> trust() throws IOException {
    X509TrustManager manager;
    try {
      manager = trustManager();
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the certificate authorities: " + e.getMessage(), e);
    }
    return chain -> {
      try {
        manager.checkClientTrusted(chain, "UNKNOWN");
        return true;
      } catch (CertificateException e) {
        return false;
      }
    };
  }

  private X509TrustManager trustManager() throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new IllegalStateException("cannot create an empty key store", e);
    }
    for (int i = 0; i < trustedCas.size(); i++) {
      store.setCertificateEntry("ca-" + i, trustedCas.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509TrustManager found) {
        return found;
      }
    }
    throw new GeneralSecurityException("this JVM has no X.509 trust manager");
  }

  /** Returns when the node's certificate expires. */
  public Instant notAfter() {
    return chain.get(0).getNotAfter().toInstant();
  }
}
