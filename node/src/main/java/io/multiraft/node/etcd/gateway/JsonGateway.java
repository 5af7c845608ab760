package io.multiraft.node.etcd.gateway;

import io.multiraft.node.etcd.transport.LocalConnection;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpRequest;

/** etcd's API as HTTP requests with JSON, for all HTTP/1.1 connections of a node. */
public final class JsonGateway {
  private final Services services;
  private final IncompleteMessages incompleteRequests;
  private final int maxRequestBytes;

  /** Connects clients with etcd's services. */
  @FunctionalInterface
  public interface Services {
    /**
     * Connects a client.
     *
     * @param leave makes the client reconnect after its current call
     */
    LocalConnection connect(Channel client, Runnable leave);
  }

  /**
   * @param incompleteRequests limits the memory of requests that are being received
   * @param maxRequestBytes the size of the largest request, as a message of gRPC
   */
  public JsonGateway(
      Services services, IncompleteMessages incompleteRequests, int maxRequestBytes) {
    this.services = services;
    this.incompleteRequests = incompleteRequests;
    this.maxRequestBytes = maxRequestBytes;
  }

  /** Whether a request is for etcd's API. Other requests do not wait for its routes to be built. */
  public static boolean serves(HttpRequest request) {
    String uri = request.uri();
    return uri.startsWith(GatewayRoutes.PREFIX) || uri.startsWith(GatewayRoutes.BETA_PREFIX);
  }

  public IncompleteMessages incompleteRequests() {
    return incompleteRequests;
  }

  /** Prepares for the calls of a connection. Close it when the client disconnects. */
  public GatewayConnection connect(ChannelHandlerContext context) {
    return new GatewayConnection(context, services, maxRequestBytes);
  }
}
