package io.multiraft.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.multiraft.bench.load.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An etcd client for {@code bench/cost}, which runs in one process. One connection to each server.
 * Requests take the connections in turn, as in etcd's own client when it knows all endpoints, so
 * two thirds of them go to followers.
 */
public final class EtcdClient implements Client {
  /** Names a group of Multiraft; etcd ignores it. */
  private static final Metadata.Key<String> GROUP =
      Metadata.Key.of("multiraft-group", Metadata.ASCII_STRING_MARSHALLER);

  private static final RangeRequest ANY_KEY =
      RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("none")).build();
  private static final int ATTEMPT_SECONDS = 5;
  private static final int LEADER_SECONDS = 60;
  private static final int POLL_MILLIS = 20;

  private final List<ManagedChannel> connections = new ArrayList<>();

  /** For each group the connections with its name in every request. */
  private final List<List<Channel>> groups = new ArrayList<>();

  private final AtomicInteger turn = new AtomicInteger();

  /** Connects to the servers, which have so many groups. */
  public EtcdClient(List<String> servers, int count) {
    for (String server : servers) {
      int colon = server.lastIndexOf(':');
      connections.add(
          NettyChannelBuilder.forAddress(
                  server.substring(0, colon), Integer.parseInt(server.substring(colon + 1)))
              .usePlaintext()
              .directExecutor() // answers only start the next request
              .build());
    }
    for (int group = 0; group < count; group++) {
      Metadata name = new Metadata();
      name.put(GROUP, Integer.toString(group + 1)); // 0 is the group of NuRaft servers
      ClientInterceptor header = MetadataUtils.newAttachHeadersInterceptor(name);
      groups.add(
          connections.stream()
              .map(connection -> ClientInterceptors.intercept(connection, header))
              .toList());
    }
  }

  /** Returns once every server answers a linearizable read. */
  @Override
  public void awaitLeader(int group) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_SECONDS);
    while (true) {
      List<Answer<RangeResponse>> reads = new ArrayList<>();
      for (Channel server : groups.get(group)) {
        CallOptions limited =
            CallOptions.DEFAULT.withDeadlineAfter(ATTEMPT_SECONDS, TimeUnit.SECONDS);
        reads.add(call(server, KVGrpc.getRangeMethod(), limited, ANY_KEY));
      }
      try {
        for (Answer<RangeResponse> read : reads) {
          read.get();
        }
        return;
      } catch (ExecutionException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new IllegalStateException("a server does not answer for group " + group, e);
        }
      }
      connections.forEach(ManagedChannel::resetConnectBackoff); // the servers may be starting
      Thread.sleep(POLL_MILLIS);
    }
  }

  @Override
  public void put(int group, byte[] key, byte[] value, Outcome outcome) {
    PutRequest request =
        PutRequest.newBuilder()
            .setKey(UnsafeByteOperations.unsafeWrap(key))
            .setValue(UnsafeByteOperations.unsafeWrap(value))
            .build();
    call(next(group), KVGrpc.getPutMethod(), request)
        .whenComplete((answer, failure) -> outcome.done(failure));
  }

  @Override
  public CompletableFuture<Stored> get(int group, byte[] key) {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(UnsafeByteOperations.unsafeWrap(key)).build();
    return call(next(group), KVGrpc.getRangeMethod(), request).thenApply(EtcdClient::stored);
  }

  private static Stored stored(RangeResponse response) {
    if (response.getKvsCount() == 0) {
      return new Stored(0, new byte[0]);
    }
    KeyValue found = response.getKvs(0);
    return new Stored(found.getVersion(), found.getValue().toByteArray());
  }

  private Channel next(int group) {
    List<Channel> servers = groups.get(group);
    return servers.get(Math.floorMod(turn.getAndIncrement(), servers.size()));
  }

  private static <Q, A> Answer<A> call(Channel server, MethodDescriptor<Q, A> method, Q request) {
    return call(server, method, CallOptions.DEFAULT, request);
  }

  private static <Q, A> Answer<A> call(
      Channel server, MethodDescriptor<Q, A> method, CallOptions options, Q request) {
    Answer<A> answer = new Answer<>();
    ClientCalls.asyncUnaryCall(server.newCall(method, options), request, answer);
    return answer;
  }

  /** Completes when the call has ended. */
  private static final class Answer<A> extends CompletableFuture<A> implements StreamObserver<A> {
    private A message;

    @Override
    public void onNext(A received) {
      message = received;
    }

    @Override
    public void onError(Throwable failure) {
      completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      complete(message);
    }
  }

  @Override
  public void close() {
    connections.forEach(ManagedChannel::shutdownNow);
  }
}
