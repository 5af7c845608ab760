package io.multiraft.node.etcd.forward;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.etcd.transport.ClientChannels;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.etcd.transport.NodeChannels;
import io.multiraft.node.etcd.transport.TraceHeaders;
import io.multiraft.node.kv.ClientId;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Forwards calls for groups without a member on this node to a node that has one. The node that the
 * client is connected to authorizes the call. The other node accepts forwarded calls from nodes
 * only, and never forwards them again.
 */
public final class CallForwarder implements AutoCloseable {
  private final NodeAddresses nodes;
  private final NodeChannels channels;
  private final GroupLocator locator;

  /** Not the locator's: a member whose name is slow to resolve must not delay forwarded calls. */
  private final NameLookups memberLookups = new NameLookups();

  public CallForwarder(NodeAddresses nodes, EventLoopGroup loops) {
    this.nodes = nodes;
    this.channels = new NodeChannels(loops);
    this.locator =
        new GroupLocator(
            nodes,
            channels,
            probe -> loops.schedule(probe, NodeProbes.INTERVAL_SECONDS, TimeUnit.SECONDS));
  }

  /** Uses TLS for connections to other nodes. */
  public void enableTls(PeerTls tls) {
    channels.enableTls(tls);
  }

  /** Whether any other nodes are known. */
  public boolean knowsOtherNodes() {
    return !nodes.isEmpty();
  }

  /** Whether a call for this group would start no search, or one of only a few. */
  public boolean findsSoon(String group) {
    return locator.findsSoon(group);
  }

  /**
   * Returns new connections to other nodes, for the calls of one client connection on this loop.
   */
  public ClientChannels newClientChannels(EventLoop loop) {
    return new ClientChannels(channels, loop);
  }

  /**
   * Forwards a call.
   *
   * @param own the only group that the client may use, if it is restricted to one
   * @param group the group to call
   * @param ifNowhere the client's status if no node has the group
   */
  public <Q, R> ServerCall.Listener<Q> forward(
      ServerCall<Q, R> call,
      Metadata fromClient,
      Optional<String> own,
      String group,
      Status ifNowhere) {
    Metadata headers = headers(own.orElse(ForwardHeaders.ANY_GROUP), group);
    ConnectionOrigin origin = call.getAttributes().get(ConnectionRegistry.ORIGIN);
    if (origin.identity() instanceof Identity.GroupClient client) {
      headers.put(ForwardHeaders.CERTIFICATE, client.certificate().text());
    } else if (origin.identity() instanceof Identity.Stranger) {
      headers.put(ForwardHeaders.USER_ONLY, "1");
    }
    clientOf(origin).ifPresent(client -> headers.put(ForwardHeaders.CLIENT, client.text()));
    CallHeaders.token(fromClient).ifPresent(token -> headers.put(CallHeaders.TOKEN, token));
    origin
        .certifiedUser()
        .ifPresent(
            name ->
                headers.put(ForwardHeaders.CERTIFIED_USER, name.getBytes(StandardCharsets.UTF_8)));
    Optional.ofNullable(fromClient.get(CallHeaders.GROUP))
        .ifPresent(
            named -> {
              headers.discardAll(CallHeaders.GROUP);
              headers.put(CallHeaders.GROUP, named);
            });
    Optional.ofNullable(fromClient.get(CallHeaders.NEEDS_LEADER))
        .ifPresent(needed -> headers.put(CallHeaders.NEEDS_LEADER, needed));
    TraceHeaders.inject(headers);
    ForwardedCall<Q, R> forwarded =
        new ForwardedCall<>(
            call, headers, Context.current().getDeadline(), group, locator, ifNowhere);
    forwarded.start();
    return forwarded;
  }

  /** Returns the client that a certificate names, if its group has to know it. */
  public static Optional<ClientId> clientOf(ConnectionOrigin origin) {
    return origin.identity() instanceof Identity.NamedClient client
        ? Optional.of(new ClientId(client.name(), client.uid().orElse("")))
        : Optional.empty();
  }

  /**
   * Asks the node at an address about its member of a group.
   *
   * @param endpoint {@code host:port}
   */
  public <R> CompletableFuture<R> ask(
      String endpoint, int groupId, MethodDescriptor<Empty, R> method, CallOptions options) {
    return memberLookups
        .submit(() -> resolve(endpoint))
        .thenCompose(
            address -> {
              ManagedChannel channel = channels.open(address);
              CompletableFuture<R> answer = new CompletableFuture<>();
              ClientCalls.asyncUnaryCall(
                  ClientInterceptors.intercept(
                          channel,
                          MetadataUtils.newAttachHeadersInterceptor(
                              headers(ForwardHeaders.ANY_GROUP, Integer.toString(groupId))))
                      .newCall(method, options),
                  Empty.getDefaultInstance(),
                  new OneAnswer<>(answer));
              return answer.whenComplete((ignored, failure) -> channel.shutdown());
            });
  }

  private static InetSocketAddress resolve(String endpoint) throws UnknownHostException {
    HostPort parsed = HostPort.parseWithHost(endpoint);
    return new InetSocketAddress(InetAddress.getByName(parsed.host()), parsed.port());
  }

  private record OneAnswer<R>(CompletableFuture<R> answer) implements StreamObserver<R> {
    @Override
    public void onNext(R value) {
      answer.complete(value);
    }

    @Override
    public void onError(Throwable failure) {
      answer.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }

  static Metadata headers(String own, String group) {
    Metadata headers = new Metadata();
    headers.put(ForwardHeaders.FORWARDED, own);
    headers.put(CallHeaders.GROUP, group);
    return headers;
  }

  @Override
  public void close() {
    memberLookups.close();
    locator.close();
  }
}
