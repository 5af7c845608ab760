package io.multiraft.node.client;

import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RaftFrameEncoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's connection to one node, shared by all groups. Opened when there is something to
 * send; everything sent in one turn of the event loop shares a flush. Used on that event loop.
 */
final class NodeConnection {
  private static final Logger LOG = LoggerFactory.getLogger(NodeConnection.class);
  private static final int HELLO_TIMEOUT_MILLIS = 5_000;
  private static final int TLS_TIMEOUT_MILLIS = 5_000;
  private static final int MIN_BACKOFF_MILLIS = 20;
  private static final int MAX_BACKOFF_MILLIS = 1_000;

  /**
   * After this many sweeps without a response the client pings the node, and after {@link
   * #SWEEPS_BEFORE_CLOSE} it closes the connection. Counts sweeps rather than time, because after a
   * pause of this process there may be unread responses.
   */
  private static final int SWEEPS_BEFORE_PING = 10;

  private static final int SWEEPS_BEFORE_CLOSE = 30;

  /** A large request gets one more sweep for so many bytes: a ping cannot overtake it. */
  private static final int BYTES_PER_SWEEP = 64 << 10;

  static final int NO_GROUP = 0;

  /** Netty's map looks at all neighbours of a key that it removes, so ids leave gaps. */
  private static final int ID_STEP = 2;

  private enum State {
    DISCONNECTED,
    CONNECTING,
    HELLO,
    READY,
    CLOSED
  }

  private final String endpoint;
  private final NodeTransport transport;
  private final EventLoop loop;
  private final Optional<PeerTls> tls;
  private final FrameLimits limits;
  private final LongObjectMap<Call> sent = new LongObjectHashMap<>();
  private final Deque<Call> waiting = new ArrayDeque<>();

  private State state = State.DISCONNECTED;
  private Channel channel;
  private RaftFrameDecoder decoder;
  private RaftFrameEncoder encoder;
  private Optional<Identity.Node> certificateNode = Optional.empty();
  private Optional<NodeRef> node = Optional.empty();
  private long maxBodyBytes;
  private long lastRequestId;
  private long highestAnsweredId;
  private int silentSweeps;

  /** Whether a request was sent since the last response; it may have timed out since. */
  private boolean asked;

  private long nextConnectNanos;
  private int failures;

  NodeConnection(
      String endpoint,
      NodeTransport transport,
      EventLoop loop,
      Optional<PeerTls> tls,
      FrameLimits limits) {
    this.endpoint = endpoint;
    this.transport = transport;
    this.loop = loop;
    this.tls = tls;
    this.limits = limits;
    this.nextConnectNanos = transport.nanoTime();
  }

  /** The connected node, known from its hello; empty if not connected. */
  Optional<NodeRef> node() {
    return node;
  }

  /** Queues a request for the next {@link #flush}. */
  void send(Call call) {
    waiting.add(call);
  }

  /** Sends the queued requests, or connects first. */
  void flush() {
    switch (state) {
      case READY -> writeWaiting();
      case DISCONNECTED -> {
        if (!waiting.isEmpty()) {
          if (transport.nanoTime() - nextConnectNanos < 0) {
            failWaiting("not reconnecting yet after a failed attempt");
          } else {
            connect();
          }
        }
      }
      case CLOSED -> failWaiting("the client is closed");
      default -> {} // sent once the connection is ready
    }
  }

  private void writeWaiting() {
    boolean wrote = false;
    while (channel.isWritable() && !waiting.isEmpty()) {
      Call call = waiting.remove();
      if (call.isDone()) {
        continue;
      }
      lastRequestId += ID_STEP;
      long requestId = lastRequestId;
      RequestFrame frame = call.request(requestId);
      if (frame.bodyBytes() > maxBodyBytes) {
        call.onTooLarge(maxBodyBytes);
        continue;
      }
      sent.put(requestId, call);
      channel.write(frame, channel.voidPromise());
      wrote = true;
    }
    if (wrote) {
      asked = true;
      channel.flush();
    }
  }

  private void connect() {
    state = State.CONNECTING;
    HostPort address = HostPort.parseWithHost(endpoint);
    String host = address.host();
    int port = address.port();
    RaftFrameDecoder freshDecoder = RaftFrameDecoder.ofResponses(limits);
    RaftFrameEncoder freshEncoder = new RaftFrameEncoder(FrameLimits.LARGEST_BODY_BYTES);
    Future<Channel> connecting =
        transport.connect(
            loop,
            host,
            port,
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel newChannel) {
                tls.ifPresent(with -> addTls(with, newChannel, host, port));
                newChannel.pipeline().addLast(freshDecoder, freshEncoder, new Receiver());
              }
            });
    connecting.addListener(
        done -> {
          if (done.isSuccess()) {
            decoder = freshDecoder;
            encoder = freshEncoder;
            verifyCertificate(connecting.getNow());
          } else {
            disconnected(String.valueOf(done.cause().getMessage()));
          }
        });
  }

  private static void addTls(PeerTls tls, Channel newChannel, String host, int port) {
    SslHandler handler = tls.connect(newChannel.alloc(), host, port);
    handler.setHandshakeTimeoutMillis(TLS_TIMEOUT_MILLIS);
    newChannel.pipeline().addLast(handler);
  }

  /** With TLS, the certificate must be that of a node of the cluster. */
  private void verifyCertificate(Channel newChannel) {
    SslHandler handler = newChannel.pipeline().get(SslHandler.class);
    if (handler == null) {
      sendHello(newChannel);
      return;
    }
    handler
        .handshakeFuture()
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                newChannel.close();
                disconnected("TLS handshake failed: " + done.cause().getMessage());
                return;
              }
              Identity identity = tls.orElseThrow().identityOf(handler.engine().getSession());
              if (identity instanceof Identity.Node named) {
                certificateNode = Optional.of(named);
                sendHello(newChannel);
              } else {
                newChannel.close();
                disconnected("not the certificate of a node: " + identity);
              }
            });
  }

  private void sendHello(Channel newChannel) {
    if (state == State.CLOSED) {
      newChannel.close();
      return;
    }
    if (!newChannel.isActive()) {
      disconnected("closed by the node"); // channelInactive() came before the channel was set
      return;
    }
    channel = newChannel;
    state = State.HELLO;
    newChannel.writeAndFlush(RequestFrame.hello(Hello.ofClient(limits)));
    loop.schedule(
        () -> {
          if (channel == newChannel && state == State.HELLO) {
            newChannel.close();
          }
        },
        HELLO_TIMEOUT_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private void onHello(ResponseFrame response) {
    Optional<Hello> hello =
        response.meta() == null ? Optional.empty() : Hello.fromMeta(response.meta());
    if (hello.isEmpty() || !hello.get().can(Hello.CAPABILITY_CLIENTS)) {
      throw new IllegalStateException("the node does not support clients");
    }
    if (certificateNode.isPresent() && !certificateNode.get().mayBe(hello.get().nodeId())) {
      throw new IllegalStateException(
          "the certificate of "
              + certificateNode.get()
              + " is used by node "
              + hello.get().nodeId());
    }
    decoder.markPeerCapable();
    maxBodyBytes = hello.get().maxBodyBytes();
    encoder.limitBodyBytes(maxBodyBytes);
    node = Optional.of(new NodeRef(hello.get().nodeId(), hello.get().incarnation()));
    state = State.READY;
    failures = 0;
    LOG.debug("Connected to {} ({})", endpoint, node);
    writeWaiting();
  }

  /** Requests that the node has not handled count as unsent, and keep their order. */
  private void onGoAway(long lastHandledId) {
    new TreeMap<>(sent)
        .tailMap(lastHandledId, false)
        .descendingKeySet()
        .forEach(requestId -> waiting.addFirst(sent.remove(requestId)));
    disconnected("the node is shutting down");
  }

  private void disconnected(String reason) {
    if (state == State.CLOSED) {
      return;
    }
    LOG.debug("Failed to connect to {}, or lost the connection: {}", endpoint, reason);
    state = State.DISCONNECTED;
    channel = null;
    asked = false;
    node = Optional.empty();
    certificateNode = Optional.empty();
    int backoff = Math.min(MAX_BACKOFF_MILLIS, MIN_BACKOFF_MILLIS << Math.min(failures, 6));
    failures++;
    nextConnectNanos = transport.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoff);
    fail(reason);
  }

  private void fail(String reason) {
    List<Call> lost = new ArrayList<>(sent.values());
    sent.clear();
    lost.forEach(call -> call.onConnectionLost(this, true, reason));
    failWaiting(reason);
  }

  private void failWaiting(String reason) {
    List<Call> unsent = new ArrayList<>(waiting);
    waiting.clear();
    unsent.forEach(call -> call.onConnectionLost(this, false, reason));
  }

  /** Times out late requests, and closes a connection without responses. */
  void sweep(long nowNanos) {
    silentSweeps = state == State.READY && (asked || !sent.isEmpty()) ? silentSweeps + 1 : 0;
    if (silentSweeps >= SWEEPS_BEFORE_CLOSE
        && silentSweeps >= SWEEPS_BEFORE_CLOSE + largestSentBytes() / BYTES_PER_SWEEP) {
      channel.close();
      return;
    } else if (silentSweeps == SWEEPS_BEFORE_PING) {
      ping(nowNanos);
    }
    // remove them first, since onTimeout() may send new requests
    List<Call> unsent = waiting.stream().filter(call -> isDoneOrLate(call, nowNanos)).toList();
    waiting.removeAll(new HashSet<>(unsent));
    Map<Long, Call> unanswered = new HashMap<>();
    for (LongObjectMap.PrimitiveEntry<Call> entry : sent.entries()) {
      if (isDoneOrLate(entry.value(), nowNanos)) {
        unanswered.put(entry.key(), entry.value());
      }
    }
    unanswered.keySet().forEach(requestId -> sent.remove(requestId.longValue()));
    unsent.forEach(call -> call.onTimeout(false));
    unanswered.values().forEach(call -> call.onTimeout(true));
  }

  /** Of the requests that may still be on their way to the node. */
  private long largestSentBytes() {
    long largest = 0;
    for (LongObjectMap.PrimitiveEntry<Call> entry : sent.entries()) {
      if (entry.key() > highestAnsweredId) {
        largest = Math.max(largest, entry.value().request(entry.key()).bodyBytes());
      }
    }
    return largest;
  }

  /** Requests may take long, for example without a majority; the response to this does not. */
  private void ping(long nowNanos) {
    send(
        new InfoCall(
            NO_GROUP,
            nowNanos + TimeUnit.MILLISECONDS.toNanos(HELLO_TIMEOUT_MILLIS),
            new InfoCall.Outcome() {
              @Override
              public void onReport(NodeConnection from, GroupReport report) {
                // any response resets silentSweeps
              }

              @Override
              public void onFailure(String reason) {
                // the next sweeps close the connection
              }
            }));
    writeWaiting();
  }

  /**
   * Whether the last attempt to connect failed. Also reconnects when the backoff has passed,
   * because callers avoid an unreachable node and would not notice that it is back.
   */
  boolean isUnreachable() {
    boolean lost = failures > 0 && state != State.READY;
    if (lost && state == State.DISCONNECTED && transport.nanoTime() - nextConnectNanos >= 0) {
      connect();
    }
    return lost;
  }

  /** Whether the connection was lost, and nothing has needed it since this time. */
  boolean isAbandoned(long sinceNanos) {
    return failures > 0
        && state == State.DISCONNECTED
        && waiting.isEmpty()
        && sinceNanos - nextConnectNanos > 0;
  }

  private static boolean isDoneOrLate(Call call, long nowNanos) {
    return call.isDone() || call.deadlineNanos() - nowNanos <= 0;
  }

  void close() {
    state = State.CLOSED;
    node = Optional.empty();
    if (channel != null) {
      channel.close();
    }
    fail("the client is closed");
  }

  /** Receives responses and the end of the connection. */
  private final class Receiver extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (context.channel() != channel) {
        return;
      }
      ResponseFrame response = (ResponseFrame) message;
      asked = false;
      if (state == State.HELLO) {
        onHello(response);
        return;
      }
      if (GoAwayFrame.matches(response)) {
        onGoAway(GoAwayFrame.lastRequestId(response));
        context.close();
        return;
      }
      highestAnsweredId = Math.max(highestAnsweredId, response.requestId());
      Call call = sent.remove(response.requestId());
      if (call != null) {
        call.onResponse(NodeConnection.this, response);
      }
    }

    /** Also a part of a response shows that the node is alive. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      if (context.channel() == channel) {
        silentSweeps = 0;
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      if (context.channel() == channel && channel.isWritable() && state == State.READY) {
        writeWaiting();
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (context.channel() == channel) {
        disconnected("the connection was closed");
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.info("Closing the connection to {}: {}", endpoint, cause.toString());
      context.close();
    }
  }

  @Override
  public String toString() {
    return endpoint;
  }
}
