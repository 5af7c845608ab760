package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.node.port.tls.PemKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * TLS connections to nodes through a tunnel, with a client certificate from a Secret ({@code
 * ca.crt}, {@code tls.crt}, {@code tls.key}). Although the address is that of the tunnel, the
 * node's certificate must be for the node's own name.
 */
final class NodeTls {
  private static final char[] NO_PASSWORD = {};

  private final SSLContext context;

  private NodeTls(SSLContext context) {
    this.context = context;
  }

  /**
   * Reads a Secret.
   *
   * @throws CommandFailure if it has no usable certificate
   */
  static NodeTls of(JsonNode secret) {
    try {
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      int number = 0;
      for (Certificate one : certificates(entry(secret, "ca.crt"))) {
        trusted.setCertificateEntry("ca-" + number++, one);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      KeyStore own = KeyStore.getInstance("PKCS12");
      own.load(null, null);
      Certificate[] chain = certificates(entry(secret, "tls.crt")).toArray(Certificate[]::new);
      if (chain.length == 0) {
        throw new IOException("tls.crt is missing or empty");
      }
      PrivateKey key = PemKey.read("tls.key", entry(secret, "tls.key"), chain[0].getPublicKey());
      own.setKeyEntry("own", key, NO_PASSWORD, chain);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(own, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return new NodeTls(context);
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw new CommandFailure(
          "The Secret %s has no usable certificate: %s"
              .formatted(secret.at("/metadata/name").asText(), e.getMessage()),
          e);
    }
  }

  private static byte[] entry(JsonNode secret, String name) {
    return Base64.getDecoder().decode(secret.path("data").path(name).asText());
  }

  private static List<Certificate> certificates(byte[] pem) throws GeneralSecurityException {
    return List.copyOf(
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(PemKey.strip(pem))));
  }

  /**
   * Starts TLS on a connection.
   *
   * @param host the node's own name, which its certificate must have
   * @param protocol the ALPN name of the application protocol
   */
  SSLSocket wrap(Socket plain, String host, String protocol) throws IOException {
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    parameters.setApplicationProtocols(new String[] {protocol});
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  /** For {@link javax.net.ssl.HttpsURLConnection}, which wraps an open connection. */
  SSLSocketFactory factoryFor(String host) {
    return new SSLSocketFactory() {
      @Override
      public Socket createSocket(Socket plain, String address, int port, boolean autoClose)
          throws IOException {
        return wrap(plain, host, "http/1.1");
      }

      @Override
      public String[] getDefaultCipherSuites() {
        return context.getSocketFactory().getDefaultCipherSuites();
      }

      @Override
      public String[] getSupportedCipherSuites() {
        return context.getSocketFactory().getSupportedCipherSuites();
      }

      @Override
      public Socket createSocket(String address, int port) throws IOException {
        throw unconnected();
      }

      @Override
      public Socket createSocket(String address, int port, InetAddress local, int localPort)
          throws IOException {
        throw unconnected();
      }

      @Override
      public Socket createSocket(InetAddress address, int port) throws IOException {
        throw unconnected();
      }

      @Override
      public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort)
          throws IOException {
        throw unconnected();
      }

      /** After a failed handshake the JDK tries this and, if it fails so, tells of the first. */
      private static IOException unconnected() {
        return new SocketException("only sockets that are connected can be wrapped");
      }
    };
  }
}
