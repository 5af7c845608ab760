package io.multiraft.node.etcd.forward;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.multiraft.node.RaftException;
import io.multiraft.node.etcd.EtcdPort;
import io.multiraft.node.etcd.InMemoryGroup;
import io.multiraft.node.etcd.transport.ClientChannels;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.FairExecutor;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.etcd.transport.NodeChannels;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.UnreadResponses;
import io.multiraft.node.port.EventLoopGroups;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedCallTest {
  private static final String GROUP = "team-a.default";
  private static final ByteString KEY = ByteString.copyFromUtf8("key");
  private static final int LARGE_BYTES = 100_000;

  private final EventLoopGroup loops = EventLoopGroups.start(1, new DefaultThreadFactory("test"));
  private final NodeChannels channels = new NodeChannels(loops);
  private final BlockingQueue<Runnable> probes = new LinkedBlockingQueue<>();

  @AfterEach
  void end() {
    loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
  }

  /** A client's call on this node. */
  private static class IncomingCall<Q, R> extends ServerCall<Q, R> {
    private final MethodDescriptor<Q, R> method;
    private final Attributes attributes;
    final CompletableFuture<Status> closed = new CompletableFuture<>();

    final BlockingQueue<Runnable> workers = new LinkedBlockingQueue<>();
    final BlockingQueue<Runnable> readers = new LinkedBlockingQueue<>();
    final UnreadResponses unread = new UnreadResponses(readers::add, ReadBudget.forHeap());
    volatile Consumer<R> onResponse = response -> {};

    IncomingCall(MethodDescriptor<Q, R> method, ClientChannels links) {
      this.method = method;
      attributes =
          Attributes.newBuilder()
              .set(ConnectionRegistry.CLIENT_CHANNELS, links)
              .set(ConnectionRegistry.UNREAD_RESPONSES, unread)
              .set(ConnectionRegistry.EXECUTOR, new FairExecutor(workers::add, 1))
              .build();
    }

    void runTask() throws InterruptedException {
      requireNonNull(workers.poll(1, TimeUnit.MINUTES), "a task for a worker").run();
    }

    @Override
    public void request(int messages) {
      // the test gives them
    }

    @Override
    public void sendHeaders(Metadata headers) {
      // nobody reads them
    }

    @Override
    public void sendMessage(R response) {
      onResponse.accept(response);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      closed.complete(status);
    }

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public Attributes getAttributes() {
      return attributes;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
      return method;
    }
  }

  private static final class ClientPut extends IncomingCall<PutRequest, PutResponse> {
    ClientPut(ClientChannels links) {
      super(KVGrpc.getPutMethod(), links);
    }
  }

  /** Returns the search that has found the group: on a busy machine, the first may time out. */
  private static CompletableFuture<GroupLocator.Location> find(GroupLocator locator) {
    return await("the node answers")
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () -> locator.locate(GROUP),
            search -> search.join() instanceof GroupLocator.Location.Node);
  }

  /** Executes a put on a node that has the group. */
  private ForwardedCall<PutRequest, PutResponse> put(GroupLocator locator, ClientChannels links) {
    return put(locator, new ClientPut(links));
  }

  private ForwardedCall<PutRequest, PutResponse> put(GroupLocator locator, ClientPut client) {
    return put(locator, client, 0);
  }

  /** The response has the previous value. */
  private ForwardedCall<PutRequest, PutResponse> put(
      GroupLocator locator, ClientPut client, int valueBytes) {
    return forward(
        locator,
        client,
        PutRequest.newBuilder()
            .setKey(KEY)
            .setValue(ByteString.copyFrom(new byte[valueBytes]))
            .setPrevKv(true)
            .build());
  }

  private static <Q, R> ForwardedCall<Q, R> forward(
      GroupLocator locator, IncomingCall<Q, R> client, Q request) {
    return forward(locator, client, request, null);
  }

  private static <Q, R> ForwardedCall<Q, R> forward(
      GroupLocator locator, IncomingCall<Q, R> client, Q request, Deadline deadline) {
    ForwardedCall<Q, R> call = start(locator, client, deadline);
    call.onMessage(request);
    call.onHalfClose();
    return call;
  }

  private static <Q, R> ForwardedCall<Q, R> start(
      GroupLocator locator, IncomingCall<Q, R> client, Deadline deadline) {
    ForwardedCall<Q, R> call =
        new ForwardedCall<>(
            client,
            CallForwarder.headers(ForwardHeaders.ANY_GROUP, GROUP),
            deadline,
            GROUP,
            locator,
            Status.NOT_FOUND);
    call.start();
    return call;
  }

  private GroupLocator locator(EtcdPort... nodes) {
    List<String> addresses = Stream.of(nodes).map(node -> "127.0.0.1:" + node.port()).toList();
    return new GroupLocator(NodeAddresses.of(addresses), channels, probes::add);
  }

  /** Its small response needs no worker. */
  private void putLargeValue(GroupLocator locator, ClientChannels links) throws Exception {
    find(locator);
    ClientPut client = new ClientPut(links);
    put(locator, client, LARGE_BYTES);
    assertThat(client.closed.get(1, TimeUnit.MINUTES).getCode()).isEqualTo(Status.Code.OK);
  }

  @Test
  void workerPassesOnLargeResponseWithoutTheLock() throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      putLargeValue(locator, links);
      ClientPut client = new ClientPut(links);
      ForwardedCall<PutRequest, PutResponse> call = put(locator, client);
      List<Object> seen = new ArrayList<>();
      client.onResponse =
          response ->
              Collections.addAll(
                  seen,
                  response.getPrevKv().getValue().size(),
                  Thread.currentThread(),
                  Thread.holdsLock(call));
      // on the fast path, closing encodes the response
      CompletableFuture<Boolean> closedWithLock =
          client.closed.thenApply(status -> Thread.holdsLock(call));

      while (!client.closed.isDone()) {
        client.runTask();
      }

      assertThat(seen).containsExactly(LARGE_BYTES, Thread.currentThread(), false);
      assertThat(closedWithLock.get(1, TimeUnit.MINUTES)).isFalse();
      assertThat(client.closed.get().getCode()).isEqualTo(Status.Code.OK);
    }
  }

  /** On another event loop, each call would wake two threads more. */
  @Test
  void smallResponseArrivesOnTheLoopOfItsClient() throws Exception {
    EventLoopGroup several = EventLoopGroups.start(3, new DefaultThreadFactory("several"));
    EventLoop own = several.next();
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(new NodeChannels(several), own)) {
      putLargeValue(locator, links);
      IncomingCall<RangeRequest, RangeResponse> client =
          new IncomingCall<>(KVGrpc.getRangeMethod(), links);
      CompletableFuture<Boolean> onOwnLoop = new CompletableFuture<>();
      client.onResponse = response -> onOwnLoop.complete(own.inEventLoop());

      own.execute(
          () ->
              forward(
                  locator,
                  client,
                  RangeRequest.newBuilder().setKey(KEY).setKeysOnly(true).build()));

      assertThat(onOwnLoop.get(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      several.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    }
  }

  @Test
  void callThatAnInterceptorHasClosedGoesNoFurther() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      putLargeValue(locator, links);
      // more than the streams of a connection, which would stay occupied
      for (int i = 0; i < 1_100; i++) {
        start(locator, new ClientPut(links), null).onComplete();
      }

      ClientPut next = new ClientPut(links);
      forward(locator, next, PutRequest.newBuilder().setKey(KEY).build());

      assertThat(next.closed.get(1, TimeUnit.MINUTES).getCode()).isEqualTo(Status.Code.OK);
    }
  }

  @Test
  void largeRangeGoesToTheThreadsOfReads() throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      putLargeValue(locator, links);
      IncomingCall<RangeRequest, RangeResponse> client =
          new IncomingCall<>(KVGrpc.getRangeMethod(), links);

      forward(locator, client, RangeRequest.newBuilder().setKey(KEY).build());

      while (!client.closed.isDone()) {
        requireNonNull(client.readers.poll(1, TimeUnit.MINUTES), "a task for a reader").run();
      }
      assertThat(client.closed.get().getCode()).isEqualTo(Status.Code.OK);
    }
  }

  @Test
  void responseWithoutRoomDoesNotWaitForWorker() throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      putLargeValue(locator, links);
      ClientPut client = new ClientPut(links);
      client.unread.new Call().reserveWrite(UnreadResponses.MAX_WRITE_BYTES);

      put(locator, client);

      assertThat(client.closed.get(1, TimeUnit.MINUTES).getDescription())
          .contains("too many unread responses");
      loops.submit(() -> {}).get(1, TimeUnit.MINUTES); // after the response
      assertThat(client.workers).isEmpty();
    }
  }

  @Test
  void responseOfCancelledCallCountsUntilWorkerHasDroppedIt() throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      putLargeValue(locator, links);
      ClientPut client = new ClientPut(links);
      client.unread.new Call().reserveWrite(UnreadResponses.MAX_WRITE_BYTES - 1);
      ForwardedCall<PutRequest, PutResponse> call = put(locator, client);
      await().atMost(60, TimeUnit.SECONDS).until(() -> !client.workers.isEmpty());

      call.onCancel();
      assertThat(client.unread.new Call().reserveWrite(LARGE_BYTES)).isFalse();

      client.runTask(); // the response
      client.runTask();
      assertThat(client.unread.new Call().reserveWrite(LARGE_BYTES)).isTrue();
    }
  }

  @Test
  void cancelledCallKeepsCachedLocation() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.silent = true;
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      CompletableFuture<GroupLocator.Location> place = find(locator);
      ForwardedCall<PutRequest, PutResponse> call = put(locator, links);
      await().atMost(60, TimeUnit.SECONDS).until(() -> group.unanswered.size() == 1);

      call.onCancel();
      loops.submit(() -> {}).get(1, TimeUnit.MINUTES); // after the end of the call
      assertThat(locator.locate(GROUP)).isSameAs(place);
    }
  }

  /** Else a client whose timeout is shorter than connecting takes would never get an answer. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callThatEndsWhileConnectingKeepsConnectionAndLocation(boolean timesOut) throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      CompletableFuture<GroupLocator.Location> place = find(locator);
      InetSocketAddress address = ((GroupLocator.Location.Node) place.join()).address();
      Channel connecting = links.channelFor(address, KVGrpc.getPutMethod());
      if (timesOut) { // the event loop must run, since it times the deadline
        ClientPut client = new ClientPut(links);
        Deadline passed = Deadline.after(-1, TimeUnit.SECONDS);
        forward(locator, client, PutRequest.getDefaultInstance(), passed);
        assertThat(client.closed.get(1, TimeUnit.MINUTES).getCode())
            .isEqualTo(Status.Code.DEADLINE_EXCEEDED);
      } else {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        loops.execute(cancelled::join);
        try {
          put(locator, links).onCancel();
        } finally {
          cancelled.complete(null);
        }
      }

      assertThat(links.channelFor(address, KVGrpc.getPutMethod())).isSameAs(connecting);
      assertThat(locator.locate(GROUP)).isSameAs(place);
    }
  }

  @Test
  void searchesAgainWhenNodeFallsSilent() throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      CompletableFuture<GroupLocator.Location> place = find(locator);
      for (ClientPut client : List.of(new ClientPut(links), new ClientPut(links))) {
        put(locator, client);
        client.closed.get(1, TimeUnit.MINUTES);
      }
      assertThat(probes).as("one for both calls").hasSize(1);
      node.stopReading();
      probes.remove().run();
      await().atMost(60, TimeUnit.SECONDS).until(() -> locator.locate(GROUP) != place);
      assertThat(locator.locate(GROUP).join()).as("no other node has it").isEqualTo(place.join());
    }
  }

  /** A LeaseKeepAlive stream whose first renewal was answered. */
  private static final class Renewals
      extends IncomingCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> {
    private final BlockingQueue<LeaseKeepAliveResponse> answers = new LinkedBlockingQueue<>();
    private final ForwardedCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call;

    Renewals(GroupLocator locator, ClientChannels links) throws InterruptedException {
      super(LeaseGrpc.getLeaseKeepAliveMethod(), links);
      onResponse = answers::add;
      call = start(locator, this, null);
      renew();
      requireNonNull(answers.poll(1, TimeUnit.MINUTES), "an answer");
    }

    void renew() {
      call.onMessage(LeaseKeepAliveRequest.newBuilder().setID(1).build());
    }
  }

  @Test
  void onlyUnansweredRenewalsLeaveASilentNode() throws Exception {
    try (EtcdPort first = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        EtcdPort second = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(first, second);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      InetSocketAddress address = ((GroupLocator.Location.Node) find(locator).join()).address();
      Renewals answered = new Renewals(locator, links);
      Renewals unanswered = new Renewals(locator, links);
      (address.getPort() == first.port() ? first : second).stopReading();
      ClientPut write = new ClientPut(links);
      put(locator, write);

      await("a renewal gets no answer, and the other node answers in time")
          .atMost(60, TimeUnit.SECONDS)
          .until(
              () -> {
                unanswered.renew();
                runProbes();
                return unanswered.closed.isDone();
              });

      assertThat(unanswered.closed.get().getDescription()).isEqualTo("etcdserver: server stopped");
      // a lost connection would have ended them too
      loops.submit(() -> {}).get(1, TimeUnit.MINUTES);
      assertThat(answered.closed).isNotDone();
      assertThat(write.closed).isNotDone();
    }
  }

  @Test
  void renewalsStayWithTheOnlyMemberThoughItIsSilent() throws Exception {
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      CompletableFuture<GroupLocator.Location> place = find(locator);
      Renewals stream = new Renewals(locator, links);
      node.stopReading();

      stream.renew();
      runProbes();

      await().atMost(60, TimeUnit.SECONDS).until(() -> locator.locate(GROUP) != place);
      locator.locate(GROUP).join();
      loops.submit(() -> {}).get(1, TimeUnit.MINUTES); // after the search
      loops.submit(() -> {}).get(1, TimeUnit.MINUTES); // after a cancellation
      assertThat(stream.closed).isNotDone();
    }
  }

  private void runProbes() {
    for (Runnable probe = probes.poll(); probe != null; probe = probes.poll()) {
      probe.run();
    }
  }

  @Test
  void leavesAMemberWithoutALeaderIfThereIsAnother() throws Exception {
    InMemoryGroup one = new InMemoryGroup(7, "team-a");
    InMemoryGroup other = new InMemoryGroup(7, "team-a");
    one.failure = new RaftException(RaftException.Reason.NO_LEADER, "it is cut off");
    other.failure = one.failure;
    try (EtcdPort first = new EtcdPort(Optional.empty(), 60_000, one);
        EtcdPort second = new EtcdPort(Optional.empty(), 60_000, other);
        GroupLocator locator = locator(first, second);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      GroupLocator.Location before = find(locator).join();
      await("a call finds no leader, and the other node answers in time")
          .atMost(60, TimeUnit.SECONDS)
          .until(() -> !afterFailedPut(locator, links).equals(before));
    }
  }

  /** A client's deadline arrives as a cancellation, unless this node's timer is first. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void leavesAMemberWithoutALeaderAtWhichCallsTimeOut(boolean cancelled) throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.silent = true;
    group.leaderServerId = OptionalInt.empty();
    try (EtcdPort first = new EtcdPort(Optional.empty(), 60_000, group);
        EtcdPort second = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(first, second);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      GroupLocator.Location before = find(locator).join();
      await("a call is given up, and both nodes answer in time")
          .atMost(60, TimeUnit.SECONDS)
          .until(
              () -> {
                if (cancelled) {
                  cancelPut(locator, links, group);
                } else {
                  ClientPut client = new ClientPut(links);
                  PutRequest put = PutRequest.newBuilder().setKey(KEY).build();
                  forward(locator, client, put, Deadline.after(100, TimeUnit.MILLISECONDS));
                  client.closed.get(1, TimeUnit.MINUTES);
                }
                return !locator.locate(GROUP).join().equals(before);
              });
    }
  }

  /** At another member, serializable reads could go back in time. */
  @Test
  void staysWithASlowMemberThatHasALeader() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    try (EtcdPort first = new EtcdPort(Optional.empty(), 60_000, group);
        EtcdPort second = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(first, second)) {
      CompletableFuture<GroupLocator.Location> place = find(locator);
      InetSocketAddress address = ((GroupLocator.Location.Node) place.join()).address();
      AtomicBoolean asked = new AtomicBoolean();
      group.onMetadata = () -> asked.set(true);
      for (int checks = 0; checks < 3; checks++) {
        await("the member is asked")
            .atMost(60, TimeUnit.SECONDS)
            .until(
                () -> {
                  locator.checkLeader(GROUP, address);
                  return asked.getAndSet(false);
                });
      }
      assertThat(locator.locate(GROUP)).isSameAs(place);
    }
  }

  private void cancelPut(GroupLocator locator, ClientChannels links, InMemoryGroup silent) {
    int before = silent.unanswered.size();
    ForwardedCall<PutRequest, PutResponse> call = put(locator, links);
    await().atMost(60, TimeUnit.SECONDS).until(() -> silent.unanswered.size() > before);
    call.onCancel();
  }

  @Test
  void staysWithTheOnlyMemberThoughItHasNoLeader() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.failure = new RaftException(RaftException.Reason.NO_LEADER, "it is cut off");
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      GroupLocator.Location before = find(locator).join();
      assertThat(afterFailedPut(locator, links)).isEqualTo(before);
    }
  }

  /** Returns where the next call goes. */
  private GroupLocator.Location afterFailedPut(GroupLocator locator, ClientChannels links)
      throws Exception {
    ClientPut client = new ClientPut(links);
    put(locator, client);
    assertThat(client.closed.get(1, TimeUnit.MINUTES).getDescription())
        .isEqualTo("etcdserver: no leader");
    return locator.locate(GROUP).join();
  }

  @Test
  void writeWhoseConnectionIsLostHasUnknownOutcome() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.silent = true;
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      find(locator);
      ClientPut client = new ClientPut(links);
      put(locator, client);
      await().atMost(60, TimeUnit.SECONDS).until(() -> group.unanswered.size() == 1);

      node.breakConnections();

      assertThat(client.closed.get(1, TimeUnit.MINUTES).getDescription())
          .isEqualTo("etcdserver: request timed out");
    }
  }

  /** With UNKNOWN, etcd's clients neither repeat a read nor resume a watch. */
  @Test
  void failedWriteToNodeIsUnavailable() {
    Status failed =
        Status.UNKNOWN.withDescription("channel closed").withCause(new ClosedChannelException());
    assertThat(ForwardedCall.forClient(failed).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  /** Nodes of release 0.1.0 return only this status when a member has moved. */
  @Test
  void searchesAgainAfterMemberStopped() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.failure = new RaftException(RaftException.Reason.STOPPED, "it has moved");
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      CompletableFuture<GroupLocator.Location> place = find(locator);
      put(locator, links);
      await().atMost(60, TimeUnit.SECONDS).until(() -> locator.locate(GROUP) != place);
    }
  }

  /** Such a channel closes the call before {@code start} returns. */
  @Test
  void retriesWhenChannelIsShutDown() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    try (EtcdPort node = new EtcdPort(Optional.empty(), 60_000, group);
        GroupLocator locator = locator(node);
        ClientChannels links = new ClientChannels(channels, loops.next())) {
      InetSocketAddress address = ((GroupLocator.Location.Node) find(locator).join()).address();
      ((ManagedChannel) links.channelFor(address, KVGrpc.getPutMethod())).shutdown();
      ClientPut client = new ClientPut(links);
      put(locator, client);
      assertThat(client.closed.get(1, TimeUnit.MINUTES).getCode()).isEqualTo(Status.Code.OK);
    }
  }

  /** A client may disconnect while its node connects to another one; this must not log an error. */
  @Test
  void endedCallCanDropItsNode() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      InetSocketAddress node = (InetSocketAddress) silent.getLocalSocketAddress();
      ClientChannels links = new ClientChannels(channels, loops.next());
      CountDownLatch ended = new CountDownLatch(1);
      links
          .channelFor(node, KVGrpc.getPutMethod())
          .newCall(KVGrpc.getPutMethod(), CallOptions.DEFAULT)
          .start(
              new ClientCall.Listener<>() {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  links.drop(node);
                  ended.countDown();
                }
              },
              new Metadata());
      try (Socket asked = silent.accept()) {
        assertThat(asked.isConnected()).isTrue();
        assertThatCode(links::close).doesNotThrowAnyException();
      }
      assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }
}
