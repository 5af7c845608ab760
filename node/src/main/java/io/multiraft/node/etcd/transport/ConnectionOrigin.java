package io.multiraft.node.etcd.transport;

import io.multiraft.node.port.shared.ConnectionAttributes;
import io.multiraft.node.port.tls.Identity;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * What the shared port knows about a connection: passed on to its gRPC calls.
 *
 * @param remoteAddress the client's address, from the PROXY header if there is one
 * @param identity the client's identity
 * @param boundGroup {@code <group>.<namespace>} if a PROXY header selected a group
 * @param serverName the TLS host name (SNI); also selects a group if it names one
 * @param tlsSession the TLS session with the client's certificate
 * @param certifiedUser the user whom that certificate names
 */
public record ConnectionOrigin(
    SocketAddress remoteAddress,
    Identity identity,
    Optional<String> boundGroup,
    Optional<String> serverName,
    Optional<SSLSession> tlsSession,
    Optional<String> certifiedUser) {
  public ConnectionOrigin {
    Objects.requireNonNull(remoteAddress, "remoteAddress");
    Objects.requireNonNull(identity, "identity");
    Objects.requireNonNull(boundGroup, "boundGroup");
    Objects.requireNonNull(serverName, "serverName");
    Objects.requireNonNull(tlsSession, "tlsSession");
    Objects.requireNonNull(certifiedUser, "certifiedUser");
  }

  /** Reads the user from the certificate, once for all calls. */
  public ConnectionOrigin(
      SocketAddress remoteAddress,
      Identity identity,
      Optional<String> boundGroup,
      Optional<String> serverName,
      Optional<SSLSession> tlsSession) {
    this(
        remoteAddress,
        identity,
        boundGroup,
        serverName,
        tlsSession,
        tlsSession.flatMap(session -> userOf(session, identity)));
  }

  /** Returns what the port knows about this connection. */
  public static ConnectionOrigin of(Channel connection) {
    SocketAddress client = connection.attr(ConnectionAttributes.CLIENT_ADDRESS).get();
    return new ConnectionOrigin(
        client == null ? connection.remoteAddress() : client,
        ConnectionAttributes.identity(connection),
        attribute(connection, ConnectionAttributes.BOUND_GROUP),
        attribute(connection, ConnectionAttributes.SERVER_NAME),
        attribute(connection, ConnectionAttributes.TLS_SESSION));
  }

  private static <T> Optional<T> attribute(Channel connection, AttributeKey<T> key) {
    return Optional.ofNullable(connection.attr(key).get());
  }

  /**
   * Returns the user whom the client's certificate names: its common name. If that only repeats the
   * group or client in the certificate's role, it names no user: whoever may have such certificates
   * issued would otherwise be any user, and clients of a group may share one.
   */
  private static Optional<String> userOf(SSLSession session, Identity identity) {
    return commonName(session).filter(name -> !Optional.of(name).equals(nameInRole(identity)));
  }

  private static Optional<String> nameInRole(Identity identity) {
    if (identity instanceof Identity.GroupClient client) {
      return Optional.of(client.name());
    }
    return identity instanceof Identity.NamedClient client
        ? Optional.of(client.name())
        : Optional.empty();
  }

  private static Optional<String> commonName(SSLSession session) {
    try {
      if (!(session.getPeerCertificates()[0] instanceof X509Certificate certificate)) {
        return Optional.empty();
      }
      return new LdapName(certificate.getSubjectX500Principal().getName())
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(part -> String.valueOf(part.getValue()))
              .findFirst();
    } catch (SSLPeerUnverifiedException | InvalidNameException e) {
      return Optional.empty();
    }
  }
}
