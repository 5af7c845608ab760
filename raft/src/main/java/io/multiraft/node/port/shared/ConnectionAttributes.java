package io.multiraft.node.port.shared;

import io.multiraft.node.port.tls.Identity;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** Attributes of a connection that the port sets before the protocol's handlers take over. */
public final class ConnectionAttributes {
  /**
   * The only group that requests on this connection may name, as {@code group.namespace}, from a
   * trusted PROXY header. Absent: any group.
   */
  public static final AttributeKey<String> BOUND_GROUP =
      AttributeKey.valueOf(ConnectionAttributes.class, "boundGroup");

  /** The client's address from a trusted PROXY header. Absent: the socket's remote address. */
  public static final AttributeKey<InetSocketAddress> CLIENT_ADDRESS =
      AttributeKey.valueOf(ConnectionAttributes.class, "clientAddress");

  /**
   * The server name requested by a TLS client (SNI). If it names a group, requests may name no
   * other.
   */
  public static final AttributeKey<String> SERVER_NAME =
      AttributeKey.valueOf(ConnectionAttributes.class, "serverName");

  /** The identity of the remote end. Always set. */
  public static final AttributeKey<Identity> IDENTITY =
      AttributeKey.valueOf(ConnectionAttributes.class, "identity");

  /** The TLS session, if there is one. */
  public static final AttributeKey<SSLSession> TLS_SESSION =
      AttributeKey.valueOf(ConnectionAttributes.class, "tlsSession");

  /** The metrics of the port that accepted the connection. */
  static final AttributeKey<PortMetrics> METRICS =
      AttributeKey.valueOf(ConnectionAttributes.class, "metrics");

  static final AttributeKey<String> EXCEEDED_LIMIT =
      AttributeKey.valueOf(ConnectionAttributes.class, "exceededLimit");

  private ConnectionAttributes() {}

  /**
   * If the connection was accepted beyond a limit, returns the reason for which it must be refused
   * once it turns out to be a client's.
   */
  public static Optional<String> exceededLimit(Channel channel) {
    return Optional.ofNullable(channel.attr(EXCEEDED_LIMIT).get());
  }

  /** Counts a connection that a protocol closed because of invalid input. */
  public static void countClosed(Channel channel, String reason) {
    PortMetrics metrics = channel.attr(METRICS).get();
    if (metrics != null) {
      metrics.countClosed(reason);
    }
  }

  /** Counts and logs a refused connection. */
  static void refused(Channel channel, String reason, String detail) {
    PortMetrics metrics = channel.attr(METRICS).get();
    if (metrics != null) {
      metrics.refused(reason, channel, detail);
    }
  }

  /** Returns the identity of the remote end. */
  public static Identity identity(Channel channel) {
    return channel.attr(IDENTITY).get();
  }
}
