package io.multiraft.node.etcd.transport;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import java.net.SocketAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Attaches per-connection state to the attributes of gRPC calls. grpc-java shows its transport
 * filters only the two addresses of a connection, which are unique among open connections.
 */
public final class ConnectionRegistry extends ServerTransportFilter {
  /** Set on every call, as are the following attributes. */
  public static final Attributes.Key<ConnectionOrigin> ORIGIN =
      Attributes.Key.create("multiraft-connection-origin");

  public static final Attributes.Key<BooleanSupplier> IS_CONNECTED =
      Attributes.Key.create("multiraft-is-connected");

  static final Attributes.Key<IncompleteRequests> INCOMPLETE_REQUESTS =
      Attributes.Key.create("multiraft-incomplete-requests");

  public static final Attributes.Key<FairExecutor> EXECUTOR =
      Attributes.Key.create("multiraft-executor");

  /**
   * For the short end of a call: the connection's event loop, so that all responses of a turn leave
   * in one write.
   */
  public static final Attributes.Key<Executor> SHORT_TASKS =
      Attributes.Key.create("multiraft-short-tasks");

  public static final Attributes.Key<UnreadResponses> UNREAD_RESPONSES =
      Attributes.Key.create("multiraft-unread-responses");

  static final Attributes.Key<RequestMemoryLimit> MEMORY_LIMIT =
      Attributes.Key.create("multiraft-request-memory");

  public static final Attributes.Key<GoAway> GO_AWAY = Attributes.Key.create("multiraft-go-away");

  public static final Attributes.Key<ClientChannels> CLIENT_CHANNELS =
      Attributes.Key.create("multiraft-client-channels");

  private record Addresses(SocketAddress remote, SocketAddress local) {}

  private record ConnectionState(
      ConnectionOrigin origin,
      BooleanSupplier isConnected,
      IncompleteRequests incompleteRequests,
      FairExecutor executor,
      Executor shortTasks,
      UnreadResponses unreadResponses,
      RequestMemoryLimit memoryLimit,
      GoAway goAway,
      ClientChannels clientChannels) {
    Attributes addTo(Attributes transport) {
      Attributes.Builder attributes =
          transport.toBuilder()
              .set(ORIGIN, origin)
              .set(IS_CONNECTED, isConnected)
              .set(INCOMPLETE_REQUESTS, incompleteRequests)
              .set(EXECUTOR, executor)
              .set(SHORT_TASKS, shortTasks)
              .set(UNREAD_RESPONSES, unreadResponses)
              .set(MEMORY_LIMIT, memoryLimit)
              .set(GO_AWAY, goAway)
              .set(CLIENT_CHANNELS, clientChannels)
              .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, origin.remoteAddress());
      origin
          .tlsSession()
          .ifPresent(session -> attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session));
      return attributes.build();
    }
  }

  private final ConcurrentMap<Addresses, ConnectionState> byAddresses = new ConcurrentHashMap<>();
  private final ReadBudget readBudget;
  private final Supplier<Executor> readExecutors;

  /**
   * @param readExecutors creates the executor for the long reads of a connection
   */
  public ConnectionRegistry(ReadBudget readBudget, Supplier<Executor> readExecutors) {
    this.readExecutors = readExecutors;
    this.readBudget = readBudget;
  }

  /**
   * Registers a connection until it is closed.
   *
   * @param channels for forwarded calls; closed with the connection
   * @return the attributes of its calls
   */
  public Attributes register(
      Channel connection,
      ConnectionOrigin origin,
      IncompleteRequests requests,
      FairExecutor executor,
      ClientChannels channels) {
    ConnectionState state =
        state(
            connection,
            origin,
            requests,
            executor,
            connection.eventLoop(),
            channels,
            new GoAway(connection));
    Addresses addresses = new Addresses(connection.remoteAddress(), connection.localAddress());
    byAddresses.put(addresses, state);
    connection
        .closeFuture()
        .addListener(
            closed -> {
              byAddresses.remove(addresses, state);
              channels.close();
            });
    return state.addTo(Attributes.EMPTY);
  }

  /**
   * Opens a way to the services for a connection that does not speak gRPC.
   *
   * @param services the server's channel for calls within this process
   * @param channels for forwarded calls; closed with the connection
   * @param leave makes the client reconnect after its current call
   */
  public LocalConnection openLocal(
      Channel connection,
      ConnectionOrigin origin,
      FairExecutor executor,
      ClientChannels channels,
      Runnable leave,
      ManagedChannel services) {
    connection.closeFuture().addListener(closed -> channels.close());
    ConnectionState state =
        state(
            connection,
            origin,
            new IncompleteRequests(),
            executor,
            executor, // a conversion of the response is not short
            channels,
            new GoAway(connection, leave));
    return LocalConnection.of(services, state.addTo(Attributes.EMPTY));
  }

  private ConnectionState state(
      Channel connection,
      ConnectionOrigin origin,
      IncompleteRequests requests,
      FairExecutor executor,
      Executor shortTasks,
      ClientChannels channels,
      GoAway goAway) {
    return new ConnectionState(
        origin,
        connection::isActive,
        requests,
        executor,
        shortTasks,
        new UnreadResponses(readExecutors.get(), readBudget),
        new RequestMemoryLimit(StreamLimit.of(connection)),
        goAway,
        channels);
  }

  @Override
  public Attributes transportReady(Attributes transport) {
    ConnectionState state =
        byAddresses.get(
            new Addresses(
                transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
    // missing only if the connection is already closed; calls without an origin are refused
    if (state == null) {
      return transport;
    }
    return state.addTo(transport);
  }
}
