package io.multiraft.node.port.shared;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageEncoder;
import io.netty.handler.codec.haproxy.HAProxyProtocolVersion;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ProtocolDetectorTest {
  @Test
  void logsThatProxyHeaderHasWrongVersion() {
    assertThat(logAfter(header(HAProxyProtocolVersion.V1)))
        .contains(
            "Closing connection from /10.0.0.1:5000: unknown-protocol PROXY protocol v1; the proxy must send v2 or no header");
  }

  @Test
  void logsAddressOfRefusedClientBehindProxy() {
    ByteBuf garbage = Unpooled.copiedBuffer("Ping", US_ASCII);
    assertThat(logAfter(Unpooled.wrappedBuffer(header(HAProxyProtocolVersion.V2), garbage)))
        .contains("Closing connection from 192.0.2.7:4000 via /10.0.0.1:5000: unknown-protocol ");
  }

  private static ByteBuf header(HAProxyProtocolVersion version) {
    EmbeddedChannel proxy = new EmbeddedChannel(HAProxyMessageEncoder.INSTANCE);
    proxy.writeOutbound(
        new HAProxyMessage(
            version,
            HAProxyCommand.PROXY,
            HAProxyProxiedProtocol.TCP4,
            "192.0.2.7",
            "10.0.0.1",
            4000,
            2379));
    return proxy.readOutbound();
  }

  /** Returns what the port logs when a trusted proxy sends these bytes. */
  private static List<String> logAfter(ByteBuf bytes) {
    EmbeddedChannel channel =
        new EmbeddedChannel() {
          @Override
          public SocketAddress remoteAddress() {
            return new InetSocketAddress("10.0.0.1", 5000);
          }
        };
    PortRules rules =
        new PortRules(
            new PortProtocols(raft -> {}, http1 -> {}, http2 -> {}),
            TrustedProxies.of(List.of("10.0.0.0/8")),
            Optional.empty(),
            PortLimits.DEFAULT,
            new PortMetrics(new SimpleMeterRegistry()));
    ConnectionDetection.begin(rules, new UndetectedConnections(1), channel);
    Logger logger = (Logger) LoggerFactory.getLogger(PortMetrics.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try {
      channel.writeInbound(bytes);
    } finally {
      logger.detachAppender(log);
    }
    assertThat(channel.isOpen()).isFalse();
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}
