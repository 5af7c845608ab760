package io.multiraft.node.train;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.kv.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Programs that read, write and watch, as etcd's clients and a kube-apiserver do. */
final class TrainingLoad implements AutoCloseable {
  /** The first has a client certificate of its own. */
  static final List<String> GROUPS =
      IntStream.rangeClosed(1, 12).mapToObj(id -> "group-" + id).toList();

  private static final int OUTSTANDING = 96;
  private static final int KEYS = 1_000;
  private static final int TTL_SECONDS = 60;
  private static final int ANSWER_SECONDS = 60;
  private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);

  private final List<ManagedChannel> connections = new ArrayList<>();

  /** By node and group: a group's clients are connected to each of the nodes. */
  private final List<Channel> clients = new ArrayList<>();

  private final Semaphore free = new Semaphore(OUTSTANDING);
  private final AtomicLong answers = new AtomicLong();
  private final AtomicLong errors = new AtomicLong();

  TrainingLoad(Path certificates, List<Integer> ports) throws IOException {
    for (int port : ports) {
      clients.add(connect(certificates, "group", port));
      Channel shared = connect(certificates, "client", port);
      for (String group : GROUPS.subList(1, GROUPS.size())) {
        Metadata name = new Metadata();
        name.put(CallHeaders.GROUP, group);
        clients.add(
            ClientInterceptors.intercept(shared, MetadataUtils.newAttachHeadersInterceptor(name)));
      }
    }
  }

  private Channel connect(Path certificates, String role, int port) throws IOException {
    ManagedChannel connection =
        NettyChannelBuilder.forAddress("127.0.0.1", port)
            .directExecutor()
            .sslContext(
                GrpcSslContexts.forClient()
                    .trustManager(certificates.resolve("ca.crt").toFile())
                    .keyManager(
                        certificates.resolve(role + ".crt").toFile(),
                        certificates.resolve(role + ".key").toFile())
                    .build())
            .build();
    connections.add(connection);
    return connection;
  }

  /** Sends one request and waits for its end. */
  void sendOne() throws IOException, InterruptedException {
    free.acquire();
    send(clients.get(0), 1);
    awaitAnswers();
  }

  /**
   * Sends requests until the time is over.
   *
   * @return how many were answered
   * @throws IOException if many failed, since training would then be of little use
   */
  long run(long seconds) throws IOException, InterruptedException {
    clients.forEach(this::watch);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (int turn = 0; System.nanoTime() < end; turn++) {
      free.acquire();
      send(clients.get(turn % clients.size()), turn);
    }
    return awaitAnswers();
  }

  private long awaitAnswers() throws IOException, InterruptedException {
    if (!free.tryAcquire(OUTSTANDING, ANSWER_SECONDS, TimeUnit.SECONDS)
        || errors.get() > answers.get() / 10) {
      throw new IOException(
          "%d requests were answered and %d failed".formatted(answers.get(), errors.get()));
    }
    return answers.get();
  }

  /**
   * Half of all requests are writes; every tenth is a transaction, some ask for a lease or a
   * prefix. Most have a deadline.
   */
  private void send(Channel client, int turn) {
    ByteString key = ByteString.copyFrom("/registry/pods/" + turn % KEYS, UTF_8);
    PutRequest put = PutRequest.newBuilder().setKey(key).setValue(VALUE).build();
    RangeRequest get = RangeRequest.newBuilder().setKey(key).build();
    KVGrpc.KVStub kv = KVGrpc.newStub(client);
    if (turn % 7 < 4) {
      kv = kv.withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS);
    }
    if (turn % 500 == 0) {
      LeaseGrantRequest lease = LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
      LeaseGrpc.newStub(client).leaseGrant(lease, answer());
    } else if (turn % 10 == 0) {
      kv.txn(
          TxnRequest.newBuilder()
              .addCompare(
                  Compare.newBuilder()
                      .setKey(key)
                      .setTarget(Compare.CompareTarget.MOD)
                      .setResult(Compare.CompareResult.GREATER)
                      .setModRevision(0))
              .addSuccess(RequestOp.newBuilder().setRequestPut(put))
              .addFailure(RequestOp.newBuilder().setRequestRange(get))
              .build(),
          answer());
    } else if (turn / clients.size() % 2 == 0) {
      kv.put(put, answer());
    } else if (turn % 13 == 0) {
      kv.range(
          get.toBuilder().setRangeEnd(KeyRange.ofPrefix(key).to().orElseThrow()).build(), answer());
    } else {
      kv.range(get, answer());
    }
  }

  private <T> StreamObserver<T> answer() {
    return new StreamObserver<>() {
      @Override
      public void onNext(T answer) {
        answers.incrementAndGet();
      }

      @Override
      public void onError(Throwable failure) {
        errors.incrementAndGet();
        free.release();
      }

      @Override
      public void onCompleted() {
        free.release();
      }
    };
  }

  private void watch(Channel client) {
    WatchGrpc.newStub(client)
        .watch(ignoreEvents())
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/registry/"))
                        .setRangeEnd(ByteString.copyFromUtf8("/registry0")))
                .build());
  }

  private static StreamObserver<WatchResponse> ignoreEvents() {
    return new StreamObserver<>() {
      @Override
      public void onNext(WatchResponse events) {
        // only the way here matters
      }

      @Override
      public void onError(Throwable failure) {
        // ends with the connection
      }

      @Override
      public void onCompleted() {
        // ends with the connection
      }
    };
  }

  @Override
  public void close() {
    connections.forEach(ManagedChannel::shutdownNow);
  }
}
