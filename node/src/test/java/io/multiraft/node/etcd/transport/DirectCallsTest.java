package io.multiraft.node.etcd.transport;

import static io.multiraft.node.etcd.transport.Http2Client.framed;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.multiraft.node.etcd.transport.Http2Client.Frame;
import io.multiraft.node.etcd.transport.Http2Client.Response;
import io.multiraft.node.port.EventLoopGroups;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Direct calls over a socket, beside grpc-java's server with the same service. Tests with a
 * parameter {@code direct} hold both to the same behaviour.
 */
@Timeout(60)
class DirectCallsTest {
  private static final PutRequest REQUEST =
      PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
  private static final byte[] MESSAGE = framed(REQUEST.toByteArray());
  private static final int CANCEL = (int) Http2Error.CANCEL.code();

  private final EventLoopGroup loops = EventLoopGroups.start(1, new DefaultThreadFactory("test"));
  private final BlockingQueue<Served> started = new LinkedBlockingQueue<>();
  private final BlockingQueue<Status.Code> observed = new LinkedBlockingQueue<>();
  private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(true);
  private final AtomicBoolean nextWriteFails = new AtomicBoolean();
  private Server server;
  private Http2Client client;

  /** Has no room for very large responses. */
  private final class LimitedMemory extends AbstractByteBufAllocator {
    static final int MAX_BYTES = 40 << 20;

    @Override
    protected ByteBuf newHeapBuffer(int bytes, int maxBytes) {
      return memory.heapBuffer(bytes, maxBytes);
    }

    @Override
    protected ByteBuf newDirectBuffer(int bytes, int maxBytes) {
      if (memory.metric().usedDirectMemory() + bytes > MAX_BYTES) {
        throw new OutOfMemoryError("no direct memory, as the test has asked for");
      }
      return memory.directBuffer(bytes, maxBytes);
    }

    @Override
    public boolean isDirectBufferPooled() {
      return false;
    }
  }

  /** Fails a write, as handlers without memory do. That leaves the channel open. */
  private final class FailingWrites extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
      if (nextWriteFails.getAndSet(false)) {
        ReferenceCountUtil.release(message);
        promise.setFailure(new OutOfMemoryError("no direct memory, as the test has asked for"));
      } else {
        ctx.write(message, promise);
      }
    }
  }

  /** A call as the service sees it. The test answers it. */
  private static final class Served extends ServerCall.Listener<PutRequest> {
    final ServerCall<PutRequest, PutResponse> call;
    final Metadata headers;
    final Deadline deadline = Context.current().getDeadline();
    final CompletableFuture<PutRequest> request = new CompletableFuture<>();
    final CompletableFuture<Void> halfClosed = new CompletableFuture<>();
    final CompletableFuture<String> end = new CompletableFuture<>();

    Served(ServerCall<PutRequest, PutResponse> call, Metadata headers) {
      this.call = call;
      this.headers = headers;
    }

    boolean isDirect() {
      return call instanceof DirectCall;
    }

    void answer(PutResponse response) throws Exception {
      halfClosed.get();
      call.sendHeaders(new Metadata());
      call.sendMessage(response);
      call.close(Status.OK, new Metadata());
    }

    @Override
    public void onMessage(PutRequest message) {
      if (message.getIgnoreLease()) {
        throw new IllegalStateException("a bug that the test has asked for");
      }
      request.complete(message);
    }

    @Override
    public void onHalfClose() {
      halfClosed.complete(null);
    }

    @Override
    public void onComplete() {
      end.complete("completed");
    }

    @Override
    public void onCancel() {
      end.complete("cancelled");
    }
  }

  private ServerCall.Listener<PutRequest> serve(
      ServerCall<PutRequest, PutResponse> call, Metadata headers) {
    Served served = new Served(call, headers);
    call.request(2);
    started.add(served);
    return served;
  }

  @BeforeEach
  void start() throws Exception {
    ServerStreamTracer.Factory observer =
        new ServerStreamTracer.Factory() {
          @Override
          public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new ServerStreamTracer() {
              @Override
              public void streamClosed(Status status) {
                observed.add(status.getCode());
              }
            };
          }
        };
    GrpcListener listener = new GrpcListener();
    server =
        NettyServerBuilder.forAddress(new LocalAddress(DirectCallsTest.class))
            .channelFactory(() -> listener)
            .bossEventLoopGroup(loops)
            .workerEventLoopGroup(new RegisteredChannels(loops))
            .withChildOption(ChannelOption.ALLOCATOR, new LimitedMemory())
            .directExecutor()
            .addStreamTracerFactory(observer)
            .addService(
                ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
                    .addMethod(KVGrpc.getPutMethod(), this::serve)
                    .build())
            .build()
            .start();
    List<DirectMethod<?, ?>> methods =
        List.of(
            new DirectMethod<>(
                KVGrpc.getPutMethod(),
                PutRequest.parser(),
                put -> !put.getPrevKv(),
                this::serve,
                false,
                List.of(observer)));
    Channel port =
        new ServerBootstrap()
            .group(loops)
            .channel(EventLoopGroups.serverChannelType(loops))
            .childOption(ChannelOption.ALLOCATOR, new LimitedMemory())
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(new WriteCoalescer(), new DelayedPings(), new FailingWrites());
                    listener.accept(
                        channel,
                        Runnable::run,
                        () -> DirectCalls.install(channel, Attributes.EMPTY, methods));
                  }
                })
            .bind(InetAddress.getLoopbackAddress(), 0)
            .sync()
            .channel();
    client = new Http2Client(((InetSocketAddress) port.localAddress()).getPort());
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    server.shutdownNow().awaitTermination();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    assertThat(memory.metric().usedDirectMemory()).as("all buffers are released").isZero();
  }

  private static Http2Headers put() {
    return Http2Client.request("Put");
  }

  private Served start(int streamId, Http2Headers headers, boolean direct) throws Exception {
    client.call(streamId, direct ? headers : headers.add("grpc-encoding", "identity"), MESSAGE);
    Served served = started.take();
    assertThat(served.isDirect()).as("direct").isEqualTo(direct);
    return served;
  }

  private static PutResponse response(int valueBytes) {
    byte[] value = new byte[valueBytes];
    for (int i = 0; i < value.length; i++) {
      value[i] = (byte) (i % 251);
    }
    return PutResponse.newBuilder()
        .setPrevKv(KeyValue.newBuilder().setValue(ByteString.copyFrom(value)))
        .build();
  }

  private void assertAnswered(int streamId, Served served, PutResponse sent) throws Exception {
    served.answer(sent);
    Response response = client.response(streamId);
    assertThat(response.headers().status()).hasToString("200");
    assertThat(response.headers().get("content-type")).hasToString("application/grpc");
    assertThat(response.data()).isEqualTo(framed(sent.toByteArray()));
    assertThat(response.status()).isEqualTo("0");
    assertThat(served.request.get()).isEqualTo(REQUEST);
    assertThat(served.end.get()).isEqualTo("completed");
    assertThat(observed.take()).isEqualTo(Status.Code.OK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serviceSeesTheCallAndAnswersIt(boolean direct) throws Exception {
    Served served =
        start(
            1,
            put().add("multiraft-group", "a.b").add("token", "t").add("hasleader", "true"),
            direct);
    assertThat(served.headers.get(CallHeaders.GROUP)).isEqualTo("a.b");
    assertThat(served.headers.get(CallHeaders.TOKEN)).isEqualTo("t");
    assertThat(served.headers.get(CallHeaders.NEEDS_LEADER)).isEqualTo("true");
    assertThat(served.call.getAuthority()).isEqualTo("node:2379");
    assertThat(served.deadline).isNull();
    assertAnswered(1, served, response(10));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void forwardedCallKeepsItsHeadersAndTrailers(boolean direct) throws Exception {
    Http2Headers headers =
        put()
            .add("multiraft-forwarded", "a.b")
            .add("multiraft-group-certificate", "c")
            .add("multiraft-client", "d")
            .add("multiraft-user-only", "1")
            .add("multiraft-user-bin", "/wE");
    Served served = start(1, headers, direct);
    assertThat(served.headers.get(ForwardHeaders.FORWARDED)).isEqualTo("a.b");
    assertThat(served.headers.get(ForwardHeaders.CERTIFICATE)).isEqualTo("c");
    assertThat(served.headers.get(ForwardHeaders.CLIENT)).isEqualTo("d");
    assertThat(served.headers.get(ForwardHeaders.USER_ONLY)).isEqualTo("1");
    assertThat(served.headers.get(ForwardHeaders.CERTIFIED_USER)).containsExactly(0xff, 1);

    Metadata trailers = new Metadata();
    trailers.put(ForwardHeaders.NOT_HERE, "1");
    served.call.close(Status.NOT_FOUND, trailers);
    assertThat(client.response(1).trailers().get("multiraft-not-here")).hasToString("1");
  }

  @Test
  void headersOfProxiesAndTracingAreIgnored() throws Exception {
    Http2Headers headers =
        put()
            .add("x-forwarded-for", "a")
            .add("x-forwarded-for", "b")
            .add("traceparent", "00-1-2-01")
            .add("token", "t")
            .add("grpc-timeout", "1H");
    Served served = start(1, headers, true);
    assertThat(served.headers.get(CallHeaders.TOKEN)).isEqualTo("t");
    assertThat(served.deadline).isNotNull();
    assertAnswered(1, served, response(10));
  }

  private static List<String> headersOfServices() throws IllegalAccessException {
    List<String> names = new ArrayList<>();
    for (Class<?> keys : List.of(CallHeaders.class, ForwardHeaders.class)) {
      for (Field field : keys.getFields()) {
        if (field.get(null) instanceof Metadata.Key<?> key) {
          names.add(key.name());
        }
      }
    }
    List<String> trailers = List.of(ForwardHeaders.NOT_HERE.name(), ForwardHeaders.LOADING.name());
    names.removeAll(trailers);
    return names;
  }

  @ParameterizedTest
  @MethodSource("headersOfServices")
  void headerOfAServiceIsNeverIgnored(String name) throws Exception {
    client.call(1, put().add("x-request-id", "1").add(name, "YQ"), MESSAGE);
    assertThat(started.take().headers.keys()).contains(name);
  }

  /** The middle ones are the last that fits into a frame, and the first that does not. */
  @ParameterizedTest
  @ValueSource(ints = {0, 16_373, 16_374, 50_000})
  void responseOfAnySizeArrivesWhole(int valueBytes) throws Exception {
    assertAnswered(1, start(1, put(), true), response(valueBytes));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void errorHasOnlyTrailers(boolean direct) throws Exception {
    Served served = start(1, put(), direct);
    served.call.close(Status.NOT_FOUND.withDescription("no \"größe\": 5 %~\n."), new Metadata());
    Response response = client.response(1);
    assertThat(response.headers()).isNull();
    assertThat(response.trailers().status()).hasToString("200");
    assertThat(response.trailers().get("content-type")).hasToString("application/grpc");
    assertThat(response.status()).isEqualTo("5 no \"gr%C3%B6%C3%9Fe\": 5 %25%7E%0A.");
    assertThat(served.end.get()).isEqualTo("completed");
    assertThat(observed.take()).isEqualTo(Status.Code.NOT_FOUND);
  }

  /** The first buffer ends after the trailers, within them, and within the message. */
  @ParameterizedTest
  @ValueSource(ints = {-46, -45, -30, -22, 0, 2 << 20})
  void responseInSeveralBuffersArrivesWhole(int moreBytes) throws Exception {
    client.setting(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 4 << 20);
    client.frame(WINDOW_UPDATE, 0, 4 << 20);
    assertAnswered(1, start(1, put(), true), response(DirectResponse.MAX_BUFFER_BYTES + moreBytes));
  }

  @Test
  void serviceThatThrowsEndsOnlyItsCall() throws Exception {
    client.call(1, put(), framed(REQUEST.toBuilder().setIgnoreLease(true).build().toByteArray()));
    assertThat(client.response(1).status()).isEqualTo("2 Application error processing RPC");
    assertThat(started.take().end.get()).isEqualTo("completed");
    assertThat(observed.take()).isEqualTo(Status.Code.UNKNOWN);
    assertAnswered(3, start(3, put(), true), response(10));
  }

  /** Without the lost frame the client would misread all that follow. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failedWriteClosesTheConnection(boolean direct) throws Exception {
    Served served = start(1, put(), direct);
    client.ping();
    nextWriteFails.set(true);
    served.answer(response(10));
    client.awaitEnd();
  }

  @Test
  void responseWithoutMemoryEndsOnlyItsCall() throws Exception {
    start(1, put(), true).answer(response(LimitedMemory.MAX_BYTES));
    assertThat(client.response(1).status()).startsWith("2 ");
    assertThat(observed.take()).isEqualTo(Status.Code.UNKNOWN);
    assertAnswered(3, start(3, put(), true), response(10));
  }

  private interface Sender {
    void send(Http2Client client) throws Exception;
  }

  private static Named<Sender> with(String name, String value) {
    return named(name + ": " + value, to -> to.call(1, put().set(name, value), MESSAGE));
  }

  private static Stream<Named<Sender>> unusualCalls() {
    return Stream.of(
        with("host", "node:2379"),
        with("multiraft-client", "größe"),
        named(
            "two timeouts",
            to -> to.call(1, put().add("grpc-timeout", "1H").add("grpc-timeout", "2H"), MESSAGE)),
        with("grpc-encoding", "identity"),
        with("multiraft-user-bin", "YQ,Yg"),
        with("content-type", "application/grpc+proto"),
        with("multiraft-group", "größe"),
        named("two tokens", to -> to.call(1, put().add("token", "a").add("token", "b"), MESSAGE)),
        named(
            "message in two frames",
            to ->
                to.headers(1, put(), false)
                    .data(1, Arrays.copyOf(MESSAGE, 6), false)
                    .data(1, Arrays.copyOfRange(MESSAGE, 6, MESSAGE.length), true)),
        named(
            "end in a frame of its own",
            to -> to.headers(1, put(), false).data(1, MESSAGE, false).data(1, new byte[0], true)),
        named(
            "message in a later packet",
            to -> {
              to.headers(1, put(), false).ping();
              to.data(1, MESSAGE, true);
            }));
  }

  @ParameterizedTest
  @MethodSource("unusualCalls")
  void unusualCallIsLeftToGrpc(Sender sender) throws Exception {
    sender.send(client);
    client.flush();
    Served served = started.take();
    assertThat(served.isDirect()).isFalse();
    assertAnswered(1, served, response(10));
  }

  private static Stream<Named<Sender>> invalidCalls() {
    byte[] compressed = MESSAGE.clone();
    compressed[0] = 1;
    byte[] tooLong = MESSAGE.clone();
    tooLong[4]++;
    return Stream.of(
        with(":method", "PUT"),
        with(":path", "/etcdserverpb.KV/Putt"),
        with("content-type", "text/plain"),
        with("connection", "close"),
        with("grpc-timeout", "soon"),
        named("compressed without an encoding", to -> to.call(1, put(), compressed)),
        named("shorter than its length", to -> to.call(1, put(), tooLong)),
        named("no protobuf", to -> to.call(1, put(), framed(new byte[] {-1}))));
  }

  @ParameterizedTest
  @MethodSource("invalidCalls")
  void invalidCallIsRefusedByGrpc(Sender sender) throws Exception {
    sender.send(client);
    assertThat(client.response(1).status()).isNotEqualTo("0");
    assertThat(started).noneMatch(served -> served.isDirect() || served.request.isDone());
  }

  @Test
  void trailersInPlaceOfMessageEndTheRequest() throws Exception {
    client.headers(1, put(), false).headers(1, new DefaultHttp2Headers(), true).flush();
    assertThat(started.take().isDirect()).isFalse();
    client.response(1);
    client.ping();
    assertThat(started).isEmpty();
  }

  @Test
  void messagesMayFollowTheHeadersOfSeveralCalls() throws Exception {
    client.headers(1, put().add("token", "1"), false).headers(3, put().add("token", "3"), false);
    client.data(3, MESSAGE, true).data(1, MESSAGE, true).flush();
    for (int streamId : new int[] {3, 1}) {
      Served served = started.take();
      assertThat(served.isDirect()).isTrue();
      assertThat(served.headers.get(CallHeaders.TOKEN)).isEqualTo(String.valueOf(streamId));
      assertAnswered(streamId, served, response(streamId));
    }
  }

  @Test
  void callThatIsCancelledBeforeItsMessageNeverStarts() throws Exception {
    client.headers(1, put(), false).frame(RST_STREAM, 1, CANCEL).ping();
    assertThat(started).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cancelledCallIsNotAnswered(boolean direct) throws Exception {
    Served served = start(1, put(), direct);
    client.frame(RST_STREAM, 1, CANCEL).flush();
    assertThat(served.end.get()).isEqualTo("cancelled");
    assertThat(served.call.isCancelled()).isTrue();
    assertThat(observed.take()).isEqualTo(Status.Code.CANCELLED);
    served.answer(response(10));
    assertAnswered(3, start(3, put(), direct), response(10));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callIsCancelledWithItsConnection(boolean direct) throws Exception {
    Served served = start(1, put(), direct);
    client.disconnect();
    assertThat(served.end.get()).isEqualTo("cancelled");
    assertThat(observed.take()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callIsResetAtItsDeadline(boolean direct) throws Exception {
    Served served = start(1, put().add("grpc-timeout", "50m"), direct);
    assertThat(client.response(1).status()).isEqualTo("reset");
    assertThat(served.end.get()).isEqualTo("cancelled");
    assertThat(observed.take()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
  }

  @ParameterizedTest
  @CsvSource({"2H, 7200", "3M, 180", "100S, 100", "99999999m, 99999", "90000000u, 90"})
  void serviceKnowsTheDeadline(String timeout, long seconds) throws Exception {
    Deadline earliest = Deadline.after(seconds, TimeUnit.SECONDS);
    Served served = start(1, put().add("grpc-timeout", timeout), true);
    assertThat(served.deadline).isBetween(earliest, Deadline.after(seconds + 1, TimeUnit.SECONDS));
    assertAnswered(1, served, response(10));
  }

  @Test
  void responseKeepsToTheWindowOfTheClient() throws Exception {
    client.setting(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 100);
    Served served = start(1, put(), true);
    PutResponse sent = response(250);
    served.answer(sent);
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    for (int window = 100; window <= 200; window += 100) {
      received.writeBytes(next(DATA).payload());
      assertThat(received.size()).isEqualTo(window);
      client.ping();
      assertThat(served.end).as("its memory is still in use").isNotDone();
      client.frame(WINDOW_UPDATE, 1, 100).flush();
    }
    Response rest = client.response(1);
    received.writeBytes(rest.data());
    assertThat(rest.headers()).as("sent once").isNull();
    assertThat(received.toByteArray()).isEqualTo(framed(sent.toByteArray()));
    assertThat(rest.status()).isEqualTo("0");
    assertThat(served.end.get()).isEqualTo("completed");
  }

  @Test
  void largeResponseIsFreedAsItIsSent() throws Exception {
    int window = 7 << 20;
    client.setting(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, window);
    client.frame(WINDOW_UPDATE, 0, window);
    start(1, put(), true).answer(response(8 << 20));
    for (int received = 0; received < window; ) {
      received += next(DATA).payload().length;
    }
    client.ping();

    assertThat(usedMemory()).isLessThan(2 << 20);
  }

  @Test
  void callWithHalfItsResponseCanBeCancelled() throws Exception {
    client.setting(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 100);
    Served served = start(1, put(), true);
    served.answer(response(250));
    next(DATA);
    client.frame(RST_STREAM, 1, CANCEL).flush();
    assertThat(served.end.get()).isEqualTo("cancelled");
    assertThat(observed.take()).isEqualTo(Status.Code.CANCELLED);
    assertAnswered(3, start(3, put(), true), response(10));
  }

  private Frame next(byte type) throws Exception {
    Frame frame = client.read();
    while (frame.type() != type) {
      frame = client.read();
    }
    return frame;
  }

  /** grpc-java's window has 1 MiB, and is filled up when half of it is used. */
  @Test
  void clientMayGoOnSending() throws Exception {
    PutRequest large = REQUEST.toBuilder().setValue(ByteString.copyFrom(new byte[4_000])).build();
    for (int streamId = 1; streamId < 2 * 140; streamId += 2) {
      client.call(streamId, put(), framed(large.toByteArray()));
      Served served = started.take();
      assertThat(served.isDirect()).isTrue();
      assertThat(served.request.get()).isEqualTo(large);
    }
    Frame update = next(WINDOW_UPDATE);
    assertThat(update.streamId()).isZero();
    assertThat(ByteBuffer.wrap(update.payload()).getInt()).isBetween(512 << 10, 520 << 10);
  }

  /** grpc-java closes a connection at the third ping without a response in between. */
  @Test
  void clientMayPingAfterEachResponse() throws Exception {
    for (int streamId = 1; streamId < 12; streamId += 2) {
      assertAnswered(streamId, start(streamId, put(), true), response(10));
      client.ping();
    }
  }

  @Test
  void clientMayShrinkItsHeaderTable() throws Exception {
    assertAnswered(1, start(1, put(), true), response(10));
    client.setting(Http2CodecUtil.SETTINGS_HEADER_TABLE_SIZE, 0);
    assertAnswered(3, start(3, put(), true), response(10));
    assertAnswered(5, start(5, put(), false), response(10));
  }

  /** The first GOAWAY comes with a ping, the last one after its acknowledgement. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serverThatShutsDownFinishesTheCall(boolean direct) throws Exception {
    Served served = start(1, put(), direct);
    server.shutdown();
    next(GO_AWAY);
    client.frame(PING, Http2Flags.ACK, 0, next(PING).payload()).flush();
    next(GO_AWAY);
    assertAnswered(1, served, response(10));
    client.awaitEnd();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serverThatGivesUpClosesTheConnection(boolean direct) throws Exception {
    Served served = start(1, put(), direct);
    server.shutdownNow();
    assertThat(served.end.get()).isEqualTo("cancelled");
    client.awaitEnd();
  }

  @Test
  void requestThatIsNotShortIsLeftToGrpc() throws Exception {
    PutRequest request = REQUEST.toBuilder().setPrevKv(true).build();
    client.call(1, put(), framed(request.toByteArray()));
    Served served = started.take();
    assertThat(served.isDirect()).isFalse();
    assertThat(served.request.get()).isEqualTo(request);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callThatArrivesAfterItsDeadlineIsNotExecuted(boolean direct) throws Exception {
    Served served = start(1, put().add("grpc-timeout", "1n"), direct);
    assertThat(client.response(1).status()).isEqualTo("reset");
    assertThat(served.end.get()).isEqualTo("cancelled");
    assertThat(served.request).isNotDone();
  }

  /** Starts call 1, whose response is more than the socket takes. */
  private Served fillSocket() throws Exception {
    client.setting(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 1 << 30);
    client.frame(WINDOW_UPDATE, 0, 1 << 30);
    Served served = start(1, put(), true);
    served.answer(response(32 << 20));
    next(DATA);
    return served;
  }

  /** Nothing would end it. An increment of 0 makes the server reset the stream. */
  @Test
  void callThatTheServerResetsBeforeItsMessageNeverStarts() throws Exception {
    fillSocket(); // so RST_STREAM is not written
    client.headers(3, put(), false).frame(WINDOW_UPDATE, 3, 0);
    start(5, put(), true);
    start(7, put(), true);
    assertThat(started).isEmpty();
  }

  /** The limit of unread responses no longer counts a call that has ended. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void responseIsReleasedAtItsDeadlineAlsoIfTheClientDoesNotRead(boolean direct) throws Exception {
    int valueBytes = 4 << 20;
    PutResponse large = response(valueBytes);
    fillSocket();
    long before = usedMemory();
    Served served = start(3, put().add("grpc-timeout", "500m"), direct);
    served.answer(large);
    served.end.get();
    start(5, put(), true); // the event loop has done with the other call

    assertThat(usedMemory() - before).isLessThan(valueBytes / 2);
  }

  private long usedMemory() {
    return memory.metric().usedDirectMemory() + memory.metric().usedHeapMemory();
  }

  /** This client never confirms the limit that the server has sent. */
  @Test
  void streamsAreLimitedFromTheStart() throws Exception {
    for (int i = 0; i <= StreamLimit.MAX_UNCONFIRMED_STREAMS; i++) {
      client.call(2 * i + 1, put(), MESSAGE);
    }

    Frame refusal = next(RST_STREAM);
    assertThat(refusal.streamId()).isEqualTo(2 * StreamLimit.MAX_UNCONFIRMED_STREAMS + 1);
    assertThat(ByteBuffer.wrap(refusal.payload()).getInt())
        .isEqualTo(Http2Error.REFUSED_STREAM.code());
    client.awaitEnd();
  }

  @Test
  void onlySoManyHeadersWaitForTheirMessage() throws Exception {
    int last = 2 * DirectCalls.MAX_HELD + 1;
    for (int streamId = 1; streamId <= last; streamId += 2) {
      client.headers(streamId, put().add("token", String.valueOf(streamId)), false);
    }
    client.flush();

    assertThat(started.take().headers.get(CallHeaders.TOKEN)).isEqualTo(String.valueOf(last));
  }

  @Test
  void callEndsAtItsDeadlineAlsoIfTheClientDoesNotRead() throws Exception {
    Served fillsSocket = fillSocket();
    Served served = start(3, put().add("grpc-timeout", "500m"), true);
    assertThat(served.end.get()).isEqualTo("cancelled");
    assertThat(fillsSocket.end).isNotDone();
  }
}
