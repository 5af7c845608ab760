package io.multiraft.node.etcd;

import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Lets a client use several nodes in turn, as etcd's client does. One at a time. */
final class FixedEndpoints extends NameResolverProvider implements AutoCloseable {
  private static final String SCHEME = "fixed-endpoints";

  final ManagedChannel channel;
  private final List<EquivalentAddressGroup> endpoints;

  FixedEndpoints(EtcdPort... nodes) {
    endpoints =
        Stream.of(nodes)
            .map(
                node -> new EquivalentAddressGroup(new InetSocketAddress("127.0.0.1", node.port())))
            .toList();
    NameResolverRegistry.getDefaultRegistry().register(this);
    channel =
        NettyChannelBuilder.forTarget(SCHEME + ":///localhost")
            .defaultLoadBalancingPolicy("round_robin")
            .usePlaintext()
            .build();
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return new NameResolver() {
      @Override
      public String getServiceAuthority() {
        return "localhost";
      }

      @Override
      public void start(Listener2 listener) {
        listener.onResult(
            ResolutionResult.newBuilder()
                .setAddressesOrError(StatusOr.fromValue(endpoints))
                .build());
      }

      @Override
      public void shutdown() {}
    };
  }

  @Override
  public String getDefaultScheme() {
    return SCHEME;
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  /** The lowest, so that it does not become the default. */
  @Override
  protected int priority() {
    return 0;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    NameResolverRegistry.getDefaultRegistry().deregister(this);
  }
}
