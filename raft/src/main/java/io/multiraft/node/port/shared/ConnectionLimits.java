package io.multiraft.node.port.shared;

import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the open connections, in total and of each address. Trusted proxies, which serve many
 * clients, have no limit of their own. Beyond each limit is a reserve for peers and probes, in
 * which the connections of clients are closed as soon as they are recognized. Thread-safe.
 */
final class ConnectionLimits {
  /** The reserve is 2 % of a limit. */
  private static final int CONNECTIONS_PER_RESERVED = 50;

  private static final String TOO_MANY = "too-many-connections";
  private static final String TOO_MANY_OF_ADDRESS = "too-many-of-one-address";

  private final Map<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();
  private final PortLimits limits;
  private final TrustedProxies proxies;
  private final PortMetrics metrics;
  private final UndetectedConnections undetected;

  /** By the limit that they exceed. */
  private final Map<String, UndetectedConnections> undetectedInReserve;

  ConnectionLimits(PortLimits limits, TrustedProxies proxies, PortMetrics metrics) {
    this.limits = limits;
    this.proxies = proxies;
    this.metrics = metrics;
    this.undetected = new UndetectedConnections(limits.maxUndetectedConnections());
    this.undetectedInReserve =
        Map.of(
            TOO_MANY, halfOfReserve(limits.maxConnections()),
            TOO_MANY_OF_ADDRESS, halfOfReserve(limits.maxConnectionsPerAddress()));
  }

  private static UndetectedConnections halfOfReserve(int limit) {
    return new UndetectedConnections(Math.max(1, limit / CONNECTIONS_PER_RESERVED / 2));
  }

  /**
   * Returns where an admitted connection waits for its detection. Silent ones and TLS handshakes
   * get only half of the reserve, so that new ones replace them.
   */
  UndetectedConnections undetectedFor(Channel channel) {
    return ConnectionAttributes.exceededLimit(channel)
        .map(undetectedInReserve::get)
        .orElse(undetected);
  }

  /** Counts a connection until it is closed. Returns false if it must be closed at once. */
  boolean admits(Channel channel) {
    int ofAddress = countForAddress(channel);
    int open = metrics.opened();
    channel.closeFuture().addListener(closed -> metrics.closed());
    return fits(channel, open, limits.maxConnections(), TOO_MANY)
        && fits(channel, ofAddress, limits.maxConnectionsPerAddress(), TOO_MANY_OF_ADDRESS);
  }

  private boolean fits(Channel channel, int open, int limit, String reason) {
    if (open - limit > limit / CONNECTIONS_PER_RESERVED) {
      metrics.refused(reason, channel, (open - 1) + " are open");
      return false;
    }
    if (open > limit) {
      channel.attr(ConnectionAttributes.EXCEEDED_LIMIT).set(reason); // if both: the address's
    }
    return true;
  }

  /** Returns how many the connection's address has open, or 0 if it has no limit. */
  private int countForAddress(Channel channel) {
    if (!(channel.remoteAddress() instanceof InetSocketAddress remote)
        || proxies.trusts(remote.getAddress())) {
      return 0;
    }
    InetAddress address = remote.getAddress();
    int open = byAddress.merge(address, 1, Integer::sum);
    channel
        .closeFuture()
        .addListener(
            closed -> byAddress.computeIfPresent(address, (a, n) -> n == 1 ? null : n - 1));
    return open;
  }
}
