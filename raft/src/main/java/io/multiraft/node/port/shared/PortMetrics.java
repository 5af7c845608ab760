package io.multiraft.node.port.shared;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Metrics of the shared port, and the log of refused connections. Thread-safe. */
public final class PortMetrics {
  private static final Logger LOG = LoggerFactory.getLogger(PortMetrics.class);
  private static final int MAX_LINES_PER_SECOND = 5;

  private final MeterRegistry registry;
  private final AtomicInteger openConnections = new AtomicInteger();
  private final AtomicLong second = new AtomicLong();
  private final AtomicInteger linesThisSecond = new AtomicInteger();

  /** Registers the port's meters. */
  public PortMetrics(MeterRegistry registry) {
    this.registry = registry;
    Gauge.builder("multiraft.port.connections", openConnections, AtomicInteger::get)
        .description("Connections open on the shared port")
        .register(registry);
  }

  /** Returns the registry of all of the node's meters. */
  public MeterRegistry registry() {
    return registry;
  }

  /** Counts a new connection and returns how many are open. */
  int opened() {
    return openConnections.incrementAndGet();
  }

  void closed() {
    openConnections.decrementAndGet();
  }

  void detected(String protocol) {
    counter("multiraft.port.detected", "Connections by protocol", "protocol", protocol).increment();
  }

  /**
   * Counts and logs a connection that is closed because of its input. Logs only a few each second.
   *
   * @param reason label of the counter, one of few
   * @param detail for the log; may be empty
   */
  public void refused(String reason, Channel channel, String detail) {
    countClosed(reason);
    if (mayLog()) {
      LOG.warn("Closing connection from {}: {} {}", source(channel), reason, detail);
    }
  }

  /** Behind a proxy, the socket's address does not tell clients apart. */
  private static String source(Channel channel) {
    InetSocketAddress client = channel.attr(ConnectionAttributes.CLIENT_ADDRESS).get();
    return client == null
        ? String.valueOf(channel.remoteAddress())
        : NetUtil.toSocketAddressString(client) + " via " + channel.remoteAddress();
  }

  void countClosed(String reason) {
    counter("multiraft.port.refused", "Connections closed by reason", "reason", reason).increment();
  }

  private boolean mayLog() {
    long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
    if (second.getAndSet(now) != now) {
      linesThisSecond.set(0);
    }
    return linesThisSecond.incrementAndGet() <= MAX_LINES_PER_SECOND;
  }

  private Counter counter(String name, String description, String tag, String value) {
    return Counter.builder(name).description(description).tag(tag, value).register(registry);
  }
}
