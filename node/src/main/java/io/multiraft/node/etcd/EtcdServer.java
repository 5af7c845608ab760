package io.multiraft.node.etcd;

import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.multiraft.node.etcd.forward.CallForwarder;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.etcd.transport.CallTracker;
import io.multiraft.node.etcd.transport.ConnectionGate;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.DelayedPings;
import io.multiraft.node.etcd.transport.DirectCalls;
import io.multiraft.node.etcd.transport.DirectMethod;
import io.multiraft.node.etcd.transport.FairExecutor;
import io.multiraft.node.etcd.transport.GrpcListener;
import io.multiraft.node.etcd.transport.GrpcLogs;
import io.multiraft.node.etcd.transport.IncompleteRequests;
import io.multiraft.node.etcd.transport.LocalConnection;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.RegisteredChannels;
import io.multiraft.node.etcd.transport.RequestMemoryLimit;
import io.multiraft.node.etcd.transport.StreamLimit;
import io.multiraft.node.etcd.transport.WriteCoalescer;
import io.multiraft.node.kv.KvRequests;
import io.multiraft.node.kv.LeaseHolders;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.multiraft.node.port.shared.PeriodicChecks;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Serves etcd's API for all groups of a node, with grpc-java's server. It has no socket and no
 * event loops: the shared port hands over its connections with {@link #serve}.
 *
 * <p>No thread blocks on a group: the response is built when the group's future completes, on the
 * connection's event loop if that takes microseconds, otherwise by a worker. Reads of many keys
 * have threads of their own, so that watches and leases do not wait for them. Connections take
 * turns on both ({@link FairExecutor}), and so do groups ({@link GroupExecutors}). {@link
 * RequestMemoryLimit} bounds the memory of waiting calls.
 */
public final class EtcdServer implements AutoCloseable {
  /** The etcd version reported to clients, whose API is supported. */
  public static final String ETCD_VERSION = "3.6.0";

  /** The largest request of etcd, and gRPC's overhead. */
  public static final int MAX_REQUEST_BYTES = KvRequests.MAX_REQUEST_BYTES + (512 << 10);

  private static final long CHECK_MILLIS = 500;
  private static final AtomicLong COUNTER = new AtomicLong();

  private static final int HANDSHAKE_SECONDS = 10;

  /** Enough for TLS to close the connections. */
  private static final int CUT_MILLIS = 5_000;

  private static final AttributeKey<Runnable> LEAVE =
      AttributeKey.valueOf(EtcdServer.class, "leave");

  private static final int WORKERS_END_MILLIS = 2_000;

  private final LocalAddress address = new LocalAddress("etcd-" + COUNTER.incrementAndGet());
  private final ReadBudget readBudget = ReadBudget.forHeap();
  private final ReadBudget watchBudget = ReadBudget.forWatches();
  private final ConnectionRegistry connectionRegistry;
  private final GrpcListener listener = new GrpcListener();
  private final ConnectionGate gate = new ConnectionGate();
  private final IncompleteMessages incompleteMessages;
  private final ExecutorService workers;
  private final ExecutorService readers;
  private final ExecutorService passwordThreads;
  private final int workerThreads;
  private final PeriodicChecks periodicTasks;
  private final Server server;
  private final List<DirectMethod<?, ?>> directMethods;

  /** Serves connections that do not speak gRPC, through {@link #localChannel}. */
  private final Server localServer;

  private final ManagedChannel localChannel;
  private final CallForwarder forwarder;
  private final MemberReleases releases;
  private final HealthService health = new HealthService();
  private final CallTracker callTracker = new CallTracker();
  private final GroupCallGuard groupCalls = new GroupCallGuard();
  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final ChannelGroup localConnections =
      new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private volatile boolean isStopping;

  private EtcdServer(
      GroupResolver groups,
      LeaseHolders leaseHolders,
      EventLoopGroup loops,
      IncompleteMessages incomplete,
      EtcdServerConfig config,
      NodeAddresses nodes,
      MeterRegistry meters,
      Consumer<Throwable> onFatal) {
    this.incompleteMessages = incomplete;
    forwarder = new CallForwarder(nodes, loops);
    releases = new MemberReleases(forwarder);
    workerThreads = config.workerThreads();
    workers =
        Executors.newFixedThreadPool(workerThreads, new DefaultThreadFactory("etcd-worker", true));
    readers =
        Executors.newFixedThreadPool(workerThreads, new DefaultThreadFactory("etcd-reader", true));
    int passwordThreadCount = Math.max(1, workerThreads / 2);
    passwordThreads =
        Executors.newFixedThreadPool(
            passwordThreadCount, new DefaultThreadFactory("etcd-passwords", true));
    Passwords passwords = new Passwords(passwordThreads, passwordThreadCount);
    GroupExecutors groupReaders = new GroupExecutors(readers, workerThreads, System::nanoTime);
    connectionRegistry =
        new ConnectionRegistry(readBudget, () -> new ConnectionReads(groupReaders, workerThreads));
    periodicTasks = new PeriodicChecks("etcd-timer", onFatal);
    UnaryCalls calls = new UnaryCalls(config.timeouts().requestMillis(), onFatal);
    LeaderWatchdog leaders = new LeaderWatchdog();
    GroupExecutors groupWorkers = new GroupExecutors(workers, workerThreads, System::nanoTime);
    WatchService watches = new WatchService(groupWorkers, leaders, watchBudget);
    LeaseService leases = new LeaseService(calls, leaders);
    KvService kv = new KvService(calls);
    EtcdServices services =
        new EtcdServices(
            List.of(
                kv,
                new ClusterService(calls),
                new MaintenanceService(calls),
                watches,
                leases,
                new LockService(calls, groupWorkers),
                new AuthService(calls, releases, passwords),
                new ElectionService(calls, groupWorkers, leaders),
                health.service(),
                ProtoReflectionServiceV1.newInstance()),
            new ExtraMethods(calls),
            Stream.concat(
                    Stream.of(
                        groupCalls,
                        new GroupRouter(groups, config, forwarder),
                        RequestMemoryLimit.INTERCEPTOR),
                    CallTracing.ofProcess().stream())
                .toList(),
            List.of(callTracker, new RequestMetrics(meters)));
    directMethods = directMethods(services, kv, leases);
    server =
        services
            .addTo(NettyServerBuilder.forAddress(address))
            .channelFactory(() -> listener)
            .bossEventLoopGroup(loops)
            .workerEventLoopGroup(new RegisteredChannels(loops))
            // already set by the port; setting it again logs an error if the client has
            // disconnected
            .withChildOption(ChannelOption.SO_KEEPALIVE, null)
            // keeps the port's allocator: with two kinds of buffers, Java compiles slower code
            .withChildOption(ChannelOption.ALLOCATOR, null)
            .callExecutor(CallExecutors.FOR_GRPC)
            .addTransportFilter(connectionRegistry)
            .addStreamTracerFactory(IncompleteRequests.TRACER_FACTORY)
            .maxInboundMessageSize(MAX_REQUEST_BYTES)
            .maxConcurrentCallsPerConnection(StreamLimit.MAX_SHORT_CALLS)
            .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
            // as etcd; some clients send pings without running calls
            .permitKeepAliveTime(5, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            // as etcd
            .keepAliveTime(2, TimeUnit.HOURS)
            .keepAliveTimeout(20, TimeUnit.SECONDS)
            .build();
    localServer =
        services
            .addTo(InProcessServerBuilder.forName(address.id()))
            .intercept(LocalConnection.INTERCEPTOR)
            .callExecutor(CallExecutors.FOR_LOCAL)
            .build();
    localChannel = InProcessChannelBuilder.forName(address.id()).directExecutor().build();
    LeaseExpirer expirer =
        new LeaseExpirer(
            groups, leaseHolders, config.timeouts().electionMillis(), periodicTasks::once);
    periodicTasks.every(CHECK_MILLIS, leases::flushRenewals);
    periodicTasks.every(ReadBudget.TICK_MILLIS, readBudget::tick);
    periodicTasks.every(ReadBudget.TICK_MILLIS, watchBudget::tick);
    periodicTasks.every(CHECK_MILLIS, expirer::check);
    periodicTasks.every(CHECK_MILLIS, groupCalls::closeRevokedCalls);
    periodicTasks.every(
        CHECK_MILLIS, () -> leaders.check(CHECK_MILLIS, 3 * config.timeouts().electionMillis()));
    periodicTasks.every(config.timeouts().progressMillis(), watches::sendProgress);
    periodicTasks.every(calls.timeoutCheckMillis(), calls::expireCalls);
    periodicTasks.every(CHECK_MILLIS, health::update);
  }

  private static List<DirectMethod<?, ?>> directMethods(
      EtcdServices services, KvService kv, LeaseService leases) {
    return List.of(
        services.direct(KVGrpc.getRangeMethod(), RangeRequest.parser(), kv::range),
        services.direct(KVGrpc.getPutMethod(), PutRequest.parser(), kv::put),
        services.direct(KVGrpc.getTxnMethod(), TxnRequest.parser(), KvService::hasFewOps, kv::txn),
        services.direct(
            KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.parser(), kv::deleteRange),
        services.direct(
            LeaseGrpc.getLeaseGrantMethod(), LeaseGrantRequest.parser(), leases::leaseGrant),
        services.direct(
            LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.parser(), leases::leaseRevoke),
        services.direct(
            LeaseGrpc.getLeaseTimeToLiveMethod(),
            LeaseTimeToLiveRequest.parser(),
            leases::leaseTimeToLive));
  }

  /** Starts a server that forwards no calls and has no metrics. */
  public static EtcdServer start(
      GroupResolver groups,
      LeaseHolders leaseHolders,
      EventLoopGroup loops,
      IncompleteMessages incomplete,
      EtcdServerConfig config,
      Consumer<Throwable> onFatal)
      throws IOException {
    return start(
        groups,
        leaseHolders,
        loops,
        incomplete,
        config,
        NodeAddresses.NONE,
        new CompositeMeterRegistry(),
        onFatal);
  }

  /**
   * Starts the server.
   *
   * @param incomplete bounds the memory of incomplete requests
   * @param nodes receive the calls for groups without a member on this node
   * @param meters for metrics of the requests
   * @param onFatal called on a {@link VirtualMachineError}, after which the process must end
   */
  public static EtcdServer start(
      GroupResolver groups,
      LeaseHolders leaseHolders,
      EventLoopGroup loops,
      IncompleteMessages incomplete,
      EtcdServerConfig config,
      NodeAddresses nodes,
      MeterRegistry meters,
      Consumer<Throwable> onFatal)
      throws IOException {
    GrpcLogs.quieten();
    EtcdServer etcd =
        new EtcdServer(groups, leaseHolders, loops, incomplete, config, nodes, meters, onFatal);
    try {
      etcd.server.start();
      etcd.localServer.start();
      return etcd;
    } catch (IOException | RuntimeException e) {
      etcd.close();
      throw e;
    }
  }

  /** Sets the status reported by {@code grpc.health.v1.Health}; the default is SERVING. */
  public void setReadiness(BooleanSupplier isReady) {
    health.setReadiness(isReady);
  }

  /**
   * Lets clients' connections wait while the condition holds, for a limited time. Called before the
   * first connection is served.
   */
  public void delayClientsWhile(BooleanSupplier isBehind, ScheduledExecutorService timer) {
    gate.shutWhile(isBehind, timer);
  }

  /**
   * Completes if all members of a group can apply a list of its clients; fails with a status that
   * tells what to do.
   */
  public CompletableFuture<Void> requireNamedClients(GroupEndpoint group) {
    return group.store().auth().isUnused()
        ? releases.requireAuth(group)
        : CompletableFuture.completedFuture(null);
  }

  /**
   * Enables TLS, also for connections to other nodes. Called before the first connection is served.
   */
  public void enableTls(PeerTls tls) {
    forwarder.enableTls(tls);
    groupCalls.enableTls(tls);
  }

  /**
   * Serves a connection whose next bytes are the HTTP/2 preface. Called on its event loop. gRPC's
   * handlers are appended to its pipeline.
   */
  public void serve(Channel connection, ConnectionOrigin origin) {
    connections.add(connection);
    IncompleteRequests requests = new IncompleteRequests();
    Attributes attributes =
        connectionRegistry.register(
            connection,
            origin,
            requests,
            new FairExecutor(workers, workerThreads),
            forwarder.newClientChannels(connection.eventLoop()));
    connection
        .pipeline()
        .addLast(incompleteMessages.watch(requests::bytes, requests::oldestRequest))
        .addLast(new WriteCoalescer())
        .addLast(new DelayedPings());
    // other nodes may forward calls for groups that only this one has
    Executor turn =
        origin.identity() instanceof Identity.Node
            ? Runnable::run
            : step -> gate.pass(connection, step);
    listener.accept(
        connection, turn, () -> DirectCalls.install(connection, attributes, directMethods));
  }

  /**
   * Connects a client that does not speak gRPC with the services.
   *
   * @param leave makes the client reconnect after its current call; runs at once if the node stops
   */
  public LocalConnection connect(Channel connection, Runnable leave) {
    connection.attr(LEAVE).set(leave);
    localConnections.add(connection);
    if (isStopping) {
      leave.run();
    }
    return connectionRegistry.openLocal(
        connection,
        ConnectionOrigin.of(connection),
        new FairExecutor(workers, workerThreads),
        forwarder.newClientChannels(connection.eventLoop()),
        leave,
        localChannel);
  }

  /**
   * Closes a connection and all its calls at once. Closing the channel instead would wait for the
   * calls to end.
   */
  public static void closeNow(Channel connection) {
    ChannelHandlerContext beforeGrpc = connection.pipeline().context(WriteCoalescer.class);
    if (beforeGrpc != null) {
      beforeGrpc.close();
    }
  }

  /** Asks all clients to leave, waits for running calls except streams, then closes. */
  public void shutdown(long timeoutMillis) {
    isStopping = true;
    localConnections.forEach(connection -> connection.attr(LEAVE).get().run());
    server.shutdown();
    if (!connections.isEmpty() || !localConnections.isEmpty()) {
      callTracker.awaitCompletion(timeoutMillis);
    }
    close();
  }

  /**
   * Closes the connections before gRPC's server does, so that clients see running calls fail as
   * UNAVAILABLE. The server would fail them as CANCELLED, and then etcd's Go client retries writes
   * and does not resume watches.
   */
  @Override
  public void close() {
    periodicTasks.close();
    forwarder.close();
    connections.forEach(EtcdServer::closeNow);
    connections.newCloseFuture().awaitUninterruptibly(CUT_MILLIS);
    server.shutdownNow();
    localChannel.shutdownNow();
    localServer.shutdownNow();
    passwordThreads.shutdownNow();
    stop(readers);
    stop(workers);
  }

  /** Waits for running tasks, since they fail if they write to a client after its loop ended. */
  private static void stop(ExecutorService threads) {
    threads.shutdown();
    try {
      threads.awaitTermination(WORKERS_END_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
