package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node leaves calls to others while its member is new or has restarted. */
class LoadingMemberTest {
  private static final Optional<String> GROUP = Optional.of("team-a.default");
  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final InMemoryGroup other = new InMemoryGroup(7, "team-a");

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void forwardsWhileItLoads(boolean hasData) throws Exception {
    InMemoryGroup own = loading(hasData);

    put(client(own, node(other)));

    assertThat(own.appends).isZero();
    assertThat(other.appends).isOne();
  }

  @Test
  void foundingMemberDoesNotForward() throws Exception {
    InMemoryGroup own = loading(false);
    own.restoring = false;

    put(client(own, node(other)));

    assertThat(own.appends).isOne();
  }

  @Test
  void onlyMemberDoesNotForward() throws Exception {
    InMemoryGroup own = loading(true);
    own.members = own.members.subList(0, 1);

    put(client(own, node(other)));

    assertThat(own.appends).isOne();
  }

  @Test
  void goesOnForwardingUntilItHasCaughtUp() throws Exception {
    InMemoryGroup own = loading(true);
    ManagedChannel channel = client(own, node(other));
    put(channel);

    own.restoring = false;
    put(channel);
    assertThat(own.appends).isZero();

    own.caughtUp = true;
    put(channel);
    assertThat(own.appends).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void loadedMemberForwardsOnlyIfItIsFarBehind(int beyondLimit) throws Exception {
    InMemoryGroup own = loading(true);
    own.restoring = false;
    ManagedChannel channel = client(own, node(other));

    own.unappliedEntries = GroupEndpoint.FAR_BEHIND_ENTRIES + beyondLimit;

    put(channel);

    assertThat(other.appends).isEqualTo(beyondLimit);
  }

  @Test
  void memberThatFallsFarBehindStillReadsTheWritesThatItHasAcknowledged() throws Exception {
    InMemoryGroup own = loading(true);
    own.restoring = false;
    ManagedChannel channel = client(own, node(other));
    put(channel);

    own.unappliedEntries = GroupEndpoint.FAR_BEHIND_ENTRIES + 1;

    RangeRequest get = RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();
    assertThat(KVGrpc.newBlockingStub(channel).range(get).getCount()).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void loadedMemberDoesNotForwardIfItLeadsOrKnowsNoLeader(boolean leads) throws Exception {
    InMemoryGroup own = loading(true);
    ManagedChannel channel = client(own, node(other));
    put(channel);

    own.restoring = false;
    own.role = leads ? Role.LEADER : Role.FOLLOWER;
    own.leaderServerId = leads ? OptionalInt.of(1) : OptionalInt.empty();
    put(channel);

    assertThat(own.appends).isOne();
  }

  /** As after each election, when searches would add to the load. */
  @Test
  void followerThatHasOnlyAcknowledgedAWriteDoesNotForward() throws Exception {
    InMemoryGroup own = loading(true);
    own.restoring = false;
    own.lag();
    ManagedChannel channel = client(own, node(other));

    put(channel);
    put(channel);

    assertThat(own.appends).isEqualTo(2);
  }

  @Test
  void serializableReadIsNotOlderThanAForwardedWrite() throws Exception {
    InMemoryGroup own = loading(true);
    own.lag();
    ManagedChannel channel = client(own, node(other));
    put(channel);
    own.append(new KvCommand.Put(PUT).encode()); // the same write, which it has not applied
    own.restoring = false;
    own.caughtUp = true;

    RangeRequest get = RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();
    assertThat(KVGrpc.newBlockingStub(channel).range(get).getCount()).isOne();
  }

  @Test
  void memberThatLoadsIsUsedOnlyUntilAnotherCanAnswer() throws Exception {
    InMemoryGroup first = loading(true);
    InMemoryGroup second = loading(false);
    EtcdPort unused = node(new InMemoryGroup(8, "team-b"));
    ManagedChannel channel =
        client(new InMemoryGroup(8, "team-b"), node(first, unused), node(second, unused));

    put(channel);
    assertThat(first.appends).isOne();

    second.restoring = false;
    await()
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () -> {
              put(channel);
              return second.appends > 0;
            });
  }

  @Test
  void memberWithoutDataIsNeverUsed() throws Exception {
    InMemoryGroup empty = loading(false);
    ManagedChannel channel = client(loading(false), node(empty, node(other)));

    await("the search has had all answers")
        .atMost(60, TimeUnit.SECONDS)
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> KVGrpc.newBlockingStub(channel).put(PUT))
                    .hasMessage("UNAVAILABLE: etcdserver: server stopped"));
    assertThat(empty.appends).isZero();
  }

  @Test
  void callWaitsAtOwnMemberWhileManySearchesRun() throws Exception {
    ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    open.push(silent);
    InMemoryGroup own = loading(true);
    NodeAddresses others = NodeAddresses.of(List.of("127.0.0.1:" + silent.getLocalPort()));
    EtcdPort node = new EtcdPort(Optional.empty(), 60_000, others, own);
    open.push(node);
    ManagedChannel channel = connect(node);
    AtomicInteger round = new AtomicInteger();

    await("a call has arrived before the searches timed out")
        .atMost(60, TimeUnit.SECONDS)
        .ignoreExceptionsMatching(LoadingMemberTest::isUnavailable)
        .until(
            () -> {
              for (int i = 0; i < 100; i++) {
                Channel elsewhere = naming(channel, "other-" + round.incrementAndGet());
                var unused = KVGrpc.newFutureStub(elsewhere).put(PUT);
              }
              return KVGrpc.newBlockingStub(naming(channel, "team-a")).put(PUT).hasHeader();
            });

    assertThat(own.appends).isOne();
  }

  private static Channel naming(Channel channel, String group) {
    Metadata name = new Metadata();
    name.put(CallHeaders.GROUP, group);
    return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(name));
  }

  @Test
  void clientUsesItsOtherEndpointWhileItsConnectionWaits() throws Exception {
    InMemoryGroup own = new InMemoryGroup(7, "team-a");
    EtcdPort restarted = node(GROUP, own);
    AtomicBoolean isBehind = new AtomicBoolean(true);
    EmbeddedChannel timer = delayClients(restarted, isBehind::get);
    FixedEndpoints both = new FixedEndpoints(restarted, node(GROUP, other));
    open.push(both);
    ManagedChannel channel = both.channel;
    put(channel);
    await().atMost(60, TimeUnit.SECONDS).until(() -> !restarted.accepted.isEmpty());

    for (int i = 0; i < 100; i++) {
      put(channel);
    }
    assertThat(own.appends).isZero();

    isBehind.set(false);
    timer.advanceTimeBy(1, TimeUnit.SECONDS);
    timer.runScheduledPendingTasks();
    await()
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () -> {
              put(channel);
              return own.appends > 0;
            });
  }

  @Test
  void connectionOfAnotherNodeDoesNotWait() throws Exception {
    EtcdPort restarted = node(loading(true));
    delayClients(restarted, () -> true);
    restarted.identity = new Identity.Node(2);

    HealthCheckResponse health =
        HealthGrpc.newBlockingStub(connect(restarted))
            .withDeadlineAfter(60, TimeUnit.SECONDS)
            .check(HealthCheckRequest.getDefaultInstance());

    assertThat(health.getStatus()).isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
  }

  /** Returns the timer, whose time stands still. */
  private static EmbeddedChannel delayClients(EtcdPort node, BooleanSupplier isBehind) {
    EmbeddedChannel timer = new EmbeddedChannel();
    timer.freezeTime();
    node.server.delayClientsWhile(isBehind, timer.eventLoop());
    return timer;
  }

  @Test
  void answersCallsAboutItself() throws Exception {
    InMemoryGroup own = loading(false);
    own.term = 5;
    own.onReadBarrier = () -> own.restoring = false; // the data arrives
    ManagedChannel channel = client(own, node(other));

    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
    assertThat(status.getRaftTerm()).isEqualTo(own.term);
    AuthEnableResponse auth =
        ClientCalls.blockingUnaryCall(
            channel, AuthStatus.METHOD, CallOptions.DEFAULT, Empty.getDefaultInstance());
    assertThat(auth.getHeader().getRaftTerm()).isEqualTo(own.term);
  }

  private static InMemoryGroup loading(boolean hasData) {
    InMemoryGroup member = new InMemoryGroup(7, "team-a");
    member.members =
        List.of(ServerConfig.voter(1, "a:2379", ""), ServerConfig.voter(2, "b:2379", ""));
    member.role = Role.FOLLOWER;
    member.leaderServerId = OptionalInt.of(2);
    member.caughtUp = false;
    member.restoring = true;
    member.lastIndex = hasData ? 1 : 0;
    return member;
  }

  private EtcdPort node(InMemoryGroup member, EtcdPort... known) throws Exception {
    return node(Optional.empty(), member, known);
  }

  private EtcdPort node(Optional<String> bound, InMemoryGroup member, EtcdPort... known)
      throws Exception {
    List<String> addresses = Stream.of(known).map(port -> "127.0.0.1:" + port.port()).toList();
    EtcdPort port = new EtcdPort(bound, 60_000, NodeAddresses.of(addresses), member);
    open.push(port);
    return port;
  }

  /** Connects to a new node with this member. */
  private ManagedChannel client(InMemoryGroup member, EtcdPort... known) throws Exception {
    return connect(node(GROUP, member, known));
  }

  private ManagedChannel connect(EtcdPort port) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port.port()).usePlaintext().build();
    open.push(channel::shutdownNow);
    return channel;
  }

  private static void put(ManagedChannel channel) {
    // The search may time out on a busy machine.
    await("the group is found")
        .atMost(60, TimeUnit.SECONDS)
        .ignoreExceptionsMatching(LoadingMemberTest::isUnavailable)
        .until(() -> KVGrpc.newBlockingStub(channel).put(PUT).hasHeader());
  }

  private static boolean isUnavailable(Throwable failure) {
    return Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE;
  }
}
