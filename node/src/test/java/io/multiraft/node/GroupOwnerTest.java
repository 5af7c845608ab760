package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Clients of a group whose owner changes. */
@Execution(ExecutionMode.CONCURRENT)
class GroupOwnerTest {
  private static final String ROLE = TestPki.uri("group/default/team-a");

  @TempDir Path directory;
  private TlsCluster cluster;
  private final List<ManagedChannel> channels = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    cluster =
        new TlsCluster(
            directory, false, PortLimits.DEFAULT, TlsConfig.Provider.AUTO, TlsConfig.Provider.AUTO);
    cluster.addGroup(1, "team-a", List.of(1));
  }

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    cluster.close();
  }

  private static String uid(String uid) {
    return "multiraft-uid://" + TestPki.CLUSTER + "/" + uid;
  }

  private ManagedChannel connect(String... uris) throws Exception {
    return connectTo(1, uris);
  }

  private ManagedChannel connectTo(int nodeId, String... uris) throws Exception {
    var own = cluster.pki.client(uris);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(cluster.address(nodeId))
            .overrideAuthority("localhost")
            .sslContext(
                GrpcSslContexts.forClient()
                    .trustManager(cluster.pki.authority.getRootCertificate())
                    .keyManager(own.getKeyPair().getPrivate(), own.getCertificatePath())
                    .build())
            .build();
    channels.add(channel);
    return channel;
  }

  private static void put(ManagedChannel channel) {
    KVGrpc.newBlockingStub(channel)
        .withDeadlineAfter(60, TimeUnit.SECONDS)
        .put(
            PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setValue(ByteString.copyFromUtf8("v"))
                .build());
  }

  private void changeOwner(String from, String to) throws Exception {
    cluster.node(1).groups().changeOwner(1, from, to).get(60, TimeUnit.SECONDS);
  }

  /** Records the responses and the status of a stream. */
  private static final class Stream<T> implements StreamObserver<T> {
    final Queue<T> messages = new ConcurrentLinkedQueue<>();
    final CompletableFuture<Status> end = new CompletableFuture<>();

    @Override
    public void onNext(T message) {
      messages.add(message);
    }

    @Override
    public void onError(Throwable failure) {
      end.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
      end.complete(Status.OK);
    }

    void awaitMessage() {
      Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> !messages.isEmpty());
    }

    void assertRefused() throws Exception {
      Status status = end.get(60, TimeUnit.SECONDS);
      assertThat(status.getCode()).as("%s", status).isEqualTo(Status.Code.FAILED_PRECONDITION);
      assertThat(status.getDescription()).contains("team-a.default");
    }
  }

  @Test
  void ownerChangeClosesRunningCalls() throws Exception {
    ManagedChannel client = connect(ROLE);
    long lease =
        LeaseGrpc.newBlockingStub(client)
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3_600).build())
            .getID();
    Stream<Object> watch = new Stream<>();
    WatchGrpc.newStub(client)
        .watch(cast(watch))
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                .build());
    Stream<Object> renewals = new Stream<>();
    StreamObserver<LeaseKeepAliveRequest> renew =
        LeaseGrpc.newStub(client).leaseKeepAlive(cast(renewals));
    renew.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    LockRequest lock =
        LockRequest.newBuilder().setName(ByteString.copyFromUtf8("l")).setLease(lease).build();
    LockGrpc.newBlockingStub(client).lock(lock);
    long other =
        LeaseGrpc.newBlockingStub(client)
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3_600).build())
            .getID();
    Stream<Object> waiting = new Stream<>();
    LockGrpc.newStub(client).lock(lock.toBuilder().setLease(other).build(), cast(waiting));
    watch.awaitMessage();
    renewals.awaitMessage();

    changeOwner("uid-1", "retained:uid-1");
    watch.assertRefused();
    renewals.assertRefused();
    waiting.assertRefused();
    assertThatThrownBy(() -> put(client)).hasMessageStartingWith("FAILED_PRECONDITION");

    changeOwner("retained:uid-1", "uid-next");
    put(client);
    assertThat(watch.messages).as("nothing of the next owner's").hasSize(1);
  }

  /** Clients leave the stream open when their leases have ended. It would keep the whole store. */
  @Test
  void idleStreamOfRenewalsEndsWhenItsGroupIsRemoved() throws Exception {
    ManagedChannel client = connect(ROLE);
    put(client);
    Stream<Object> renewals = new Stream<>();
    LeaseGrpc.newStub(client)
        .leaseKeepAlive(cast(renewals))
        .onNext(LeaseKeepAliveRequest.newBuilder().setID(1).build());
    renewals.awaitMessage();

    cluster.node(1).groups().remove(1, "uid-1", OptionalInt.empty()).get(60, TimeUnit.SECONDS);
    assertThat(renewals.end.get(60, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @SuppressWarnings("unchecked") // compared by identity only
  private static <T> StreamObserver<T> cast(Stream<Object> stream) {
    return (StreamObserver<T>) (StreamObserver<?>) stream;
  }

  @Test
  void certificateIsInvalidForNewGroupWithSameName() throws Exception {
    ManagedChannel client = connect(ROLE, uid("uid-1"));
    ManagedChannel withoutUid = connect(ROLE);
    put(client);
    put(withoutUid);
    assertThatThrownBy(() -> put(connect(ROLE, uid("uid-0"))))
        .hasMessageStartingWith("PERMISSION_DENIED")
        .hasMessageContaining("client Secret");
    assertThatThrownBy(() -> put(connect(ROLE, uid("uid-1"), uid("uid-2"))))
        .hasMessageStartingWith("UNAUTHENTICATED");
    changeOwner("uid-1", "uid-2");
    assertThatThrownBy(() -> put(client)).hasMessageStartingWith("PERMISSION_DENIED");
    put(withoutUid);
  }

  @Test
  void forwardedCallsAreCheckedAgainstClientCertificate() throws Exception {
    cluster.awaitFound(2, "team-a");
    put(connectTo(2, ROLE, uid("uid-1")));
    put(connectTo(2, ROLE));
    assertThatThrownBy(() -> put(connectTo(2, ROLE, uid("uid-0"))))
        .hasMessageStartingWith("PERMISSION_DENIED")
        .hasMessageContaining("client Secret");
  }

  private void keep(String... lines) throws Exception {
    Path next = directory.resolve("next");
    Files.write(next, List.of(lines));
    Files.move(
        next,
        cluster.tlsDirectory(1).resolve("client-certificates"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static void awaitRefused(ManagedChannel client) {
    Awaitility.await()
        .atMost(60, TimeUnit.SECONDS)
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> put(client)).hasMessageStartingWith("PERMISSION_DENIED"));
  }

  /** Nothing else keeps a former owner out of a member that missed an adoption. */
  @Test
  void refusesFromTheStartWhatWasRevokedWhileTheNodeWasDown() throws Exception {
    cluster.stop(1);
    keep("uid-1 " + Instant.now().plusSeconds(60));
    cluster.start(1, TlsConfig.Provider.AUTO);
    assertThatThrownBy(() -> put(connect(ROLE, uid("uid-1"))))
        .hasMessageStartingWith("PERMISSION_DENIED");
  }

  @Test
  void closesCallsOfRevokedCertificate() throws Exception {
    ManagedChannel client = connect(ROLE, uid("uid-1"));
    ManagedChannel withoutUid = connect(ROLE);
    Stream<Object> watch = new Stream<>();
    WatchGrpc.newStub(client).watch(cast(watch));
    put(withoutUid);

    keep("# none has to be from before");
    awaitRefused(withoutUid);
    put(client);
    keep("uid-1 2001-01-01T00:00:00Z");
    Awaitility.await()
        .atMost(60, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(
            () -> {
              put(withoutUid);
              return true;
            });
    put(client);
    keep("uid-1 " + Instant.now().plusSeconds(60));
    awaitRefused(client);
    awaitRefused(withoutUid);
    assertThat(watch.end.get(60, TimeUnit.SECONDS).getCode())
        .isEqualTo(Status.Code.PERMISSION_DENIED);
  }
}
