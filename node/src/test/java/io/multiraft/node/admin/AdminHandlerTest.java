package io.multiraft.node.admin;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.etcd.gateway.JsonGateway;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.etcd.transport.LocalConnection;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.shared.ConnectionAttributes;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.multiraft.node.port.shared.PortMetrics;
import io.multiraft.node.port.tls.Identity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AdminHandlerTest {
  private final ManagedChannel server = InProcessChannelBuilder.forName("unused").build();

  @AfterEach
  void close() {
    server.shutdownNow();
  }

  /** Neither calls of etcd's API nor other requests ever end. */
  private EmbeddedChannel connect() {
    LocalConnection busy = new LocalConnection(server, call -> {}, server);
    JsonGateway gateway =
        new JsonGateway(
            (client, leave) -> busy, new IncompleteMessages("request", PortLimits.DEFAULT), 1_024);
    AdminRoutes.Services services =
        new AdminRoutes.Services(
            false, Optional.empty(), false, Optional.of(() -> gateway), false, Optional.empty());
    PortMetrics metrics = new PortMetrics(new SimpleMeterRegistry());
    EmbeddedChannel connection = new EmbeddedChannel();
    connection.attr(ConnectionAttributes.IDENTITY).set(new Identity.PlainText(true));
    new AdminRoutes(null, null, null, null, metrics, 60, services, work -> {})
        .install(connection.pipeline());
    return connection;
  }

  /** The snapshot of a large group takes minutes, in which nothing is sent. */
  @Test
  void waitsLongerForItsOwnWork() {
    EmbeddedChannel connection = connect();
    connection.writeInbound(
        Unpooled.copiedBuffer("GET /v1/groups/1/backup?uid=u HTTP/1.1\r\n\r\n", US_ASCII));

    int idlePeriods = 0;
    while (connection.isOpen() && idlePeriods < 1_000) {
      connection.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
      idlePeriods++;
    }

    assertThat(idlePeriods).as("an hour, in periods of two minutes").isEqualTo(30);
  }

  @Test
  void refusesRestoreWithOversizedHeader() {
    EmbeddedChannel connection = connect();
    String head = "PUT /v1/groups/1/backup HTTP/1.1\r\nMultiraft-Group: %s\r\n\r\n";
    connection.writeInbound(Unpooled.copiedBuffer(head.formatted("x".repeat(9_000)), US_ASCII));

    assertThat(connection.isOpen()).isFalse();
    assertThat(connection.<ByteBuf>readOutbound().toString(US_ASCII)).startsWith("HTTP/1.1 400");
  }

  /** Some nodes let local clients read without the token. */
  @Test
  void clientStaysLocalAfterACallOfEtcdButNotBehindAProxy() {
    EmbeddedChannel connection =
        new EmbeddedChannel() {
          @Override
          public SocketAddress remoteAddress() {
            return new InetSocketAddress("127.0.0.1", 5000);
          }
        };
    connection.attr(ConnectionAttributes.IDENTITY).set(new Identity.PlainText(true));
    HttpRequest read = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/v1/node");

    ConnectionOrigin.of(connection); // as the first call of etcd does
    assertThat(AdminHandler.parse(read, new byte[0], connection).local()).isTrue();

    connection
        .attr(ConnectionAttributes.CLIENT_ADDRESS)
        .set(InetSocketAddress.createUnresolved("192.0.2.7", 4000));
    assertThat(AdminHandler.parse(read, new byte[0], connection).local()).isFalse();
  }

  @Test
  void idleCallsOfEtcdEndOnlyIfTheClientDoesNotRead() {
    EmbeddedChannel connection = connect();
    connection.writeInbound(
        Unpooled.copiedBuffer(
            "POST /v3/lock/lock HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}", US_ASCII));
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
    assertThat(connection.isOpen()).as("it may wait for the lock").isTrue();

    connection.unsafe().outboundBuffer().setUserDefinedWritability(1, false); // as if it was full
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
    assertThat(connection.isOpen()).isFalse();
  }
}
