package io.multiraft.node.port.shared;

import io.multiraft.node.port.TrustedProxies;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the open connections of each address. Trusted proxies, which serve many clients, have no
 * limit. Thread-safe.
 */
final class ConnectionsByAddress {
  private final Map<InetAddress, Integer> open = new ConcurrentHashMap<>();
  private final TrustedProxies proxies;
  private final int max;

  ConnectionsByAddress(TrustedProxies proxies, int max) {
    this.proxies = proxies;
    this.max = max;
  }

  /** Counts a connection until it is closed. Returns false if its address has too many. */
  boolean admits(Channel channel) {
    if (!(channel.remoteAddress() instanceof InetSocketAddress remote)
        || proxies.trusts(remote.getAddress())) {
      return true;
    }
    InetAddress address = remote.getAddress();
    int now = open.merge(address, 1, Integer::sum);
    channel
        .closeFuture()
        .addListener(closed -> open.computeIfPresent(address, (a, n) -> n == 1 ? null : n - 1));
    return now <= max;
  }
}
