package io.multiraft.operator.admin;

import io.multiraft.operator.tls.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts whoever has a certificate of a node of one cluster, whatever the address: pods are reached
 * by addresses that no certificate can name, and through forwarded ports (docs/security.md).
 */
public final class NodeTrust extends X509ExtendedTrustManager {
  private static final int URI_NAME = 6;
  private static final char[] NO_PASSWORD = new char[0];

  private final X509TrustManager chains;
  private final String nodeRole;

  private NodeTrust(X509TrustManager chains, String clusterName) {
    this.chains = chains;
    this.nodeRole = "multiraft://" + clusterName + "/node";
  }

  /**
   * Everything that is needed to talk to the nodes of a cluster, from the three entries of a Secret
   * in cert-manager's layout, such as {@code <cluster>-admin}.
   *
   * @param clusterName {@code <name>.<namespace>} of the RaftCluster
   * @param authorities {@code ca.crt}
   * @param certificate {@code tls.crt}
   * @param key {@code tls.key}, without a password
   * @throws GeneralSecurityException with a sentence that says what is wrong with which entry
   */
  public static SSLContext context(
      String clusterName, String authorities, String certificate, String key)
      throws GeneralSecurityException {
    List<X509Certificate> chain = certificates("tls.crt", certificate);
    KeyStore own = emptyStore();
    own.setKeyEntry(
        "own",
        key(key, chain.get(0).getPublicKey().getAlgorithm()),
        NO_PASSWORD,
        chain.toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, NO_PASSWORD);
    KeyManager[] keyManagers = keys.getKeyManagers();
    NodeTrust trust = new NodeTrust(chains(certificates("ca.crt", authorities)), clusterName);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keyManagers, new TrustManager[] {trust}, null);
    return context;
  }

  /**
   * Checks that nodes which trust these authorities take this certificate as their own.
   *
   * @throws GeneralSecurityException with a sentence that says why not
   */
  public static void checkAccepted(String clusterName, String authorities, String certificate)
      throws GeneralSecurityException {
    X509Certificate[] chain = certificates("tls.crt", certificate).toArray(X509Certificate[]::new);
    X509TrustManager chains = chains(certificates("ca.crt", authorities));
    try {
      chain[0].checkValidity();
    } catch (CertificateException e) {
      throw new CertificateException(
          "tls.crt is valid only from %s to %s"
              .formatted(chain[0].getNotBefore().toInstant(), chain[0].getNotAfter().toInstant()),
          e);
    }
    try {
      chains.checkServerTrusted(chain, "UNKNOWN");
      chains.checkClientTrusted(chain, "UNKNOWN");
    } catch (CertificateException e) {
      throw new CertificateException(
          "nodes that trust ca.crt refuse tls.crt: " + e.getMessage(), e);
    }
    NodeTrust trust = new NodeTrust(chains, clusterName);
    if (!trust.isOfNode(chain[0])) {
      throw new CertificateException("tls.crt lacks the URI name " + trust.nodeRole);
    }
  }

  private static X509TrustManager chains(List<X509Certificate> authorities)
      throws GeneralSecurityException {
    KeyStore store = emptyStore();
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("ca-" + i, authorities.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509TrustManager found) {
        return found;
      }
    }
    throw new GeneralSecurityException("this Java has no X.509 trust manager");
  }

  private static KeyStore emptyStore() throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new IllegalStateException("cannot create an empty key store", e);
    }
    return store;
  }

  /** The certificates of an entry, at least one. */
  private static List<X509Certificate> certificates(String entry, String pem)
      throws GeneralSecurityException {
    List<X509Certificate> found;
    try {
      found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(Pem.strip(pem).getBytes(StandardCharsets.US_ASCII)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
    } catch (CertificateException e) {
      throw new CertificateException(entry + " contains no certificates in PEM", e);
    }
    if (found.isEmpty()) {
      throw new CertificateException(entry + " contains no certificate");
    }
    return found;
  }

  private static PrivateKey key(String pem, String algorithm) throws GeneralSecurityException {
    PrivateKey key;
    try {
      key = Pem.key(pem);
    } catch (GeneralSecurityException e) {
      throw new GeneralSecurityException("tls.key contains " + e.getMessage(), e);
    }
    if (!key.getAlgorithm().equals(algorithm)) {
      throw new GeneralSecurityException(
          "tls.key contains no " + algorithm + " key, as the certificate needs");
    }
    return key;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    chains.checkServerTrusted(chain, authType);
    if (!isOfNode(chain[0])) {
      throw new CertificateException(
          "the peer's certificate does not belong to a node of this cluster, which needs a URI"
              + " name that begins with "
              + nodeRole);
    }
  }

  private boolean isOfNode(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names != null && names.stream().anyMatch(this::isNode);
  }

  private boolean isNode(List<?> name) {
    return name.get(0).equals(URI_NAME)
        && (name.get(1).equals(nodeRole) || ((String) name.get(1)).startsWith(nodeRole + "/"));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("this is a client: it has none of its own");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, authType);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains.getAcceptedIssuers();
  }
}
