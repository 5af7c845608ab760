package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.WatchClient;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.raft.MembershipChange;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.X509Bundle;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients connect to node 1, which has no member of their group; nodes 2 to 4 do. */
@ParameterizedClass
@EnumSource(ForwardingTest.Security.class)
class ForwardingTest {
  enum Security {
    PLAIN,
    JDK,
    OPENSSL
  }

  private static final String STOPPED = "UNAVAILABLE: etcdserver: server stopped";
  private static final Metadata.Key<String> GROUP = key("multiraft-group");

  @Parameter Security security;
  @TempDir Path directory;
  private TlsConfig.Provider provider;
  private TlsCluster cluster;
  private final List<ManagedChannel> channels = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    assumeTrue(security != Security.OPENSSL || OpenSsl.isAvailable(), "BoringSSL is not here");
    provider = security == Security.PLAIN ? null : TlsConfig.Provider.valueOf(security.name());
    cluster =
        new TlsCluster(
            directory,
            security == Security.PLAIN,
            PortLimits.DEFAULT,
            provider,
            provider,
            provider,
            provider);
    cluster.addGroup(1, "team-a", List.of(2, 3, 4));
    cluster.awaitFound(1, "team-a");
  }

  @AfterEach
  void stop() throws Exception {
    for (ManagedChannel channel : channels) {
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private ManagedChannel connect(int nodeId, String role) throws Exception {
    NettyChannelBuilder builder = NettyChannelBuilder.forAddress(cluster.address(nodeId));
    if (security == Security.PLAIN) {
      builder.usePlaintext();
    } else {
      X509Bundle own = cluster.pki.client(TestPki.uri(role));
      builder.sslContext(
          GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
              .trustManager(cluster.pki.authority.getRootCertificate())
              .keyManager(own.getKeyPair().getPrivate(), own.getCertificatePath())
              .build());
    }
    ManagedChannel channel = builder.build();
    channels.add(channel);
    return channel;
  }

  /** Connects to node 1, with the group's client certificate if TLS is enabled. */
  private ManagedChannel connect() throws Exception {
    return connect(1, "group/default/team-a");
  }

  private <T extends AbstractStub<T>> T with(T stub, Metadata.Key<String> key, String value) {
    Metadata metadata = new Metadata();
    metadata.put(key, value);
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata));
  }

  private <T extends AbstractStub<T>> T teamA(T stub) {
    return with(stub, GROUP, "team-a").withDeadlineAfter(60, TimeUnit.SECONDS);
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static PutRequest put(String key, String value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
  }

  private WatchClient watch(ManagedChannel channel, String key) {
    Metadata metadata = new Metadata();
    metadata.put(GROUP, "team-a");
    WatchClient watch =
        new WatchClient(
            io.grpc.ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(metadata)),
            true);
    watch.create(WatchCreateRequest.newBuilder().setKey(bytes(key)));
    return watch;
  }

  @Test
  void forwardsAllServices() throws Exception {
    ManagedChannel channel = connect();
    KVGrpc.KVBlockingStub kv = teamA(KVGrpc.newBlockingStub(channel));
    WatchClient watch = watch(channel, "k");
    assertThat(watch.next().getCreated()).isTrue();
    kv.put(put("k", "v"));
    assertThat(watch.next().getEvents(0).getKv().getValue()).isEqualTo(bytes("v"));
    assertThat(kv.range(RangeRequest.newBuilder().setKey(bytes("k")).build()).getKvs(0).getValue())
        .isEqualTo(bytes("v"));
    assertThatThrownBy(() -> kv.put(put("", "v")))
        .hasMessage("INVALID_ARGUMENT: etcdserver: key is not provided");

    long lease =
        teamA(LeaseGrpc.newBlockingStub(channel))
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
            .getID();
    BlockingQueue<Object> renewed = new LinkedBlockingQueue<>();
    StreamObserver<LeaseKeepAliveRequest> renewals =
        teamA(LeaseGrpc.newStub(channel)).leaseKeepAlive(into(renewed));
    for (int i = 0; i < 3; i++) {
      renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      assertThat(renewed.poll(60, TimeUnit.SECONDS))
          .isInstanceOfSatisfying(
              LeaseKeepAliveResponse.class, answer -> assertThat(answer.getTTL()).isEqualTo(600));
    }
    renewals.onCompleted();

    LockGrpc.LockBlockingStub lock = teamA(LockGrpc.newBlockingStub(channel));
    ByteString held =
        lock.lock(LockRequest.newBuilder().setName(bytes("l")).setLease(lease).build()).getKey();
    lock.unlock(UnlockRequest.newBuilder().setKey(held).build());
  }

  @Test
  void restartedNodeForwardsUntilItsMemberHasLoaded() throws Exception {
    putUntilDone(connect(), "k", "before");
    CountDownLatch mayRestore = restartWithSnapshot(2, 1);
    ManagedChannel channel = connect(2, "group/default/team-a");
    KVGrpc.KVBlockingStub kv = teamA(KVGrpc.newBlockingStub(channel));
    RangeRequest get = RangeRequest.newBuilder().setKey(bytes("k")).setSerializable(true).build();
    WatchClient watch;
    try {
      Awaitility.await("another member is found") // the search may time out on a busy machine
          .atMost(60, TimeUnit.SECONDS)
          .ignoreExceptionsMatching(ForwardingTest::isUnavailable)
          .untilAsserted(() -> assertThat(kv.range(get).getHeader().getMemberId()).isIn(3L, 4L));
      assertThat(cluster.probes(2).saidBehind()).as("clients were kept waiting").isTrue();
      putUntilDone(channel, "k", "meanwhile");
      watch = watch(channel, "k");
      assertThat(watch.next().getCreated()).isTrue();
    } finally {
      mayRestore.countDown();
    }

    RangeResponse own =
        Awaitility.await("its own member answers")
            .atMost(60, TimeUnit.SECONDS)
            .until(() -> kv.range(get), read -> read.getHeader().getMemberId() == 2);
    assertThat(own.getKvs(0).getValue()).isEqualTo(bytes("meanwhile"));
    kv.put(put("k", "after"));
    assertThat(watch.next().getEvents(0).getKv().getValue()).isEqualTo(bytes("after"));
    Awaitility.await()
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> !cluster.probes(2).isBehindOthers());
  }

  /** Clients could turn to nobody else. */
  @Test
  void nodeThatLoadsItsOwnGroupsIsNotBehindOthers() throws Exception {
    assumeTrue(security == Security.PLAIN, "this does not depend on TLS");
    cluster.addGroup(2, "alone", List.of(1));
    CountDownLatch mayRestore = restartWithSnapshot(1, 2);
    try {
      assertThat(cluster.probes(1).isBehindOthers()).isFalse();
    } finally {
      mayRestore.countDown();
    }
  }

  /** Returns a latch that lets the node restore the group's snapshot. */
  private CountDownLatch restartWithSnapshot(int nodeId, int groupId) throws Exception {
    RaftServer member = cluster.node(nodeId).groups().byId(groupId).orElseThrow();
    member.readBarrier().get(60, TimeUnit.SECONDS);
    member.snapshot().get(60, TimeUnit.SECONDS);
    cluster.stop(nodeId);
    CountDownLatch mayRestore = new CountDownLatch(1);
    cluster.start(nodeId, provider, restoringAfter(mayRestore));
    return mayRestore;
  }

  /** Holds up the threads that restore snapshots. */
  private static FileLayer restoringAfter(CountDownLatch release) {
    FileLayer real = new NioFileLayer();
    InvocationHandler held =
        (proxy, method, arguments) -> {
          if (Thread.currentThread().getName().startsWith("restore-")) {
            release.await();
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (FileLayer)
        Proxy.newProxyInstance(
            FileLayer.class.getClassLoader(), new Class<?>[] {FileLayer.class}, held);
  }

  @Test
  void forwardsCallsToGroupAtLocalhost() {
    assumeTrue(security == Security.PLAIN, "the nodes' certificates lack this name");
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(cluster.address(1))
            .usePlaintext()
            .overrideAuthority("team-a.localhost:2379")
            .build();
    channels.add(channel);
    KVGrpc.KVBlockingStub kv =
        KVGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
    assertThat(kv.put(put("k", "v")).getHeader().getMemberId()).isBetween(2L, 4L);
  }

  private static <T> StreamObserver<T> into(BlockingQueue<Object> answers) {
    return new StreamObserver<>() {
      @Override
      public void onNext(T answer) {
        answers.add(answer);
      }

      @Override
      public void onError(Throwable failure) {
        answers.add(failure);
      }

      @Override
      public void onCompleted() {}
    };
  }

  /** As with a stopped etcd server: clients resume their watches. */
  @Test
  void watchCanResumeAfterNodeStops() throws Exception {
    ManagedChannel channel = connect();
    WatchClient watch = watch(channel, "k");
    int serving = (int) watch.next().getHeader().getMemberId();
    cluster.stop(serving);
    assertThat(failure(watch)).isEqualTo(STOPPED);
    putUntilDone(channel, "k", "again");
    WatchClient next = watch(channel, "k");
    assertThat(next.next().getHeader().getMemberId()).isNotEqualTo(serving);
  }

  @Test
  void watchCanResumeAfterMemberMoves() throws Exception {
    ManagedChannel channel = connect();
    WatchClient watch = watch(channel, "k");
    int serving = (int) watch.next().getHeader().getMemberId();
    removeMember(serving);
    assertThat(failure(watch)).isEqualTo(STOPPED);
    assertThat(teamA(KVGrpc.newBlockingStub(channel)).put(put("k", "v")).getHeader().getMemberId())
        .as("a call that finds the old place empty is sent on to the new one")
        .isNotEqualTo(serving);
  }

  @Test
  void streamIsResentWhenMemberHasMoved() throws Exception {
    ManagedChannel channel = connect();
    int serving = (int) watch(channel, "k").next().getHeader().getMemberId();
    removeMember(serving);
    String large = "k".repeat(10_000);
    WatchClient watch = watch(channel, large + 0);
    for (int i = 1; i < 5; i++) {
      watch.create(WatchCreateRequest.newBuilder().setKey(bytes(large + i)));
    }
    for (int i = 0; i < 5; i++) {
      assertThat(watch.next().getCreated()).isTrue();
    }
    putUntilDone(channel, large + 4, "v");
    assertThat(watch.next().getEvents(0).getKv().getKey()).isEqualTo(bytes(large + 4));
  }

  /** It may be able to connect directly; running calls continue. */
  @Test
  void clientReconnectsAfterMemberMoves() throws Exception {
    ManagedChannel channel = connect(2, "group/default/team-a");
    KVGrpc.KVBlockingStub kv = teamA(KVGrpc.newBlockingStub(channel));
    kv.put(put("k", "v"));
    assertThat(channel.getState(false)).isEqualTo(ConnectivityState.READY);
    removeMember(2);
    putUntilDone(channel, "k", "passed on");
    Awaitility.await("the node has let go of the connection")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> channel.getState(false) == ConnectivityState.IDLE);
    putUntilDone(channel, "k", "on a new connection");
    putUntilDone(channel, "k", "and again");
    assertThat(channel.getState(false)).isEqualTo(ConnectivityState.READY);
  }

  private static String failure(WatchClient watch) {
    try {
      WatchResponse answer = watch.next();
      throw new IllegalStateException("an answer: " + answer);
    } catch (AssertionError e) {
      return e.getMessage().replaceFirst("^[^:]*Exception: ", "");
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Retries while the group has no leader or is not found. */
  private void putUntilDone(ManagedChannel channel, String key, String value) {
    Awaitility.await("a put")
        .atMost(60, TimeUnit.SECONDS)
        .ignoreExceptionsMatching(ForwardingTest::isUnavailable)
        .until(() -> teamA(KVGrpc.newBlockingStub(channel)).put(put(key, value)), answer -> true);
  }

  private static boolean isUnavailable(Throwable failure) {
    return String.valueOf(failure.getMessage()).startsWith("UNAVAILABLE: ");
  }

  private void removeMember(int id) {
    Awaitility.await("server " + id + " has left")
        .atMost(60, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(
            () -> {
              for (int node = 2; node <= 4; node++) {
                RaftServer server = cluster.node(node).groups().byId(1).orElseThrow();
                if (server.status().leaderNodeId().equals(OptionalInt.of(node)) && node != id) {
                  if (server.status().members().stream().noneMatch(one -> one.serverId() == id)) {
                    return true; // although the change before seemed to fail
                  }
                  server
                      .changeMembership(
                          server.status().configurationIndex(), new MembershipChange.Remove(id))
                      .get(60, TimeUnit.SECONDS);
                  return true;
                } else if (node == id) {
                  server.transferLeadership(OptionalInt.empty());
                }
              }
              return false;
            });
    assertThat(cluster.node(id).groups().remove(1, "uid-1", OptionalInt.of(id)))
        .succeedsWithin(60, TimeUnit.SECONDS);
  }

  @Test
  void returnsNotFoundIfNoNodeHasGroup() throws Exception {
    KVGrpc.KVBlockingStub kv =
        with(KVGrpc.newBlockingStub(connect(1, "client")), GROUP, "nobody")
            .withDeadlineAfter(60, TimeUnit.SECONDS);
    Awaitility.await("all nodes answer in time")
        .atMost(60, TimeUnit.SECONDS)
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> kv.put(put("k", "v")))
                    .hasMessageStartingWith("NOT_FOUND: this node has no group \"nobody\""));
    cluster.stop(4);
    KVGrpc.KVBlockingStub other =
        with(KVGrpc.newBlockingStub(connect(1, "client")), GROUP, "other");
    assertThatThrownBy(() -> other.put(put("k", "v")))
        .hasMessageContaining("UNAVAILABLE")
        .hasMessageContaining("not every other node answered");
  }

  @Test
  void refusesForwardedCallsFromClients() throws Exception {
    assumeTrue(security != Security.PLAIN, "nobody can be told apart");
    cluster.addGroup(2, "team-b", List.of(2, 3, 4));
    for (int node : new int[] {1, 2}) {
      KVGrpc.KVBlockingStub kv =
          with(
              KVGrpc.newBlockingStub(connect(node, "group/default/team-a")),
              key("multiraft-forwarded"),
              "team-b.default");
      assertThatThrownBy(() -> kv.put(put("k", "v"))).hasMessageStartingWith("PERMISSION_DENIED");
      KVGrpc.KVBlockingStub other =
          with(KVGrpc.newBlockingStub(connect(node, "group/default/team-a")), GROUP, "team-b");
      assertThatThrownBy(() -> other.put(put("k", "v")))
          .hasMessageStartingWith("PERMISSION_DENIED");
    }
  }
}
