package io.multiraft.node.port.shared;

import io.multiraft.node.port.EventLoopGroups;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing connection to one peer. {@link #send} may be called from any thread; everything else
 * runs on the connection's event loop. While the peer is unreachable, requests fail at once,
 * because Raft retries what it still needs.
 */
final class OutgoingRaftConnection implements PeerDialer.Outcome {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingRaftConnection.class);
  private static final int HELLO_TIMEOUT_MILLIS = 2_000;
  private static final int SWEEP_MILLIS = 1_000;

  /**
   * For the channel's buffer, and again for the kernel's. Heartbeats cannot overtake the entries in
   * these, and on a slow link would come too late.
   */
  private static final int MAX_UNSENT_BYTES = 128 << 10;

  /** A lookup of the peer's name cannot be given up, but requests stop waiting for it. */
  private static final long MAX_CONNECT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long ANSWER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** A Multiraft peer is sent another hello before this timeout ends, so it must answer. */
  private static final long SILENCE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long NURAFT_SILENCE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int MIN_BYTES_PER_SECOND = 512 << 10;

  /** No peer waits longer for the end of a frame. */
  private static final int MAX_TRANSFER_SECONDS = 60;

  private enum State {
    DISCONNECTED,
    CONNECTING,
    HELLO,
    READY,
    CLOSED
  }

  private final String endpoint;
  private final RaftPeering peering;
  private final EventLoop loop;
  private final PeerDialer dialer;
  private final LongSupplier clock;
  private final Backoff backoff;
  private final WaitingRequests waiting;
  private final SentRequests sent = new SentRequests();
  private final AtomicBoolean drainScheduled = new AtomicBoolean();

  private State state = State.DISCONNECTED;
  private Channel channel;
  private RaftFrameDecoder decoder;

  /** Of the channel that was last ready. */
  private RequestWriter writer;

  private volatile Optional<NodeRef> peer = Optional.empty();
  private volatile boolean refused;
  private volatile Hello peerHello;
  private Optional<Identity.Node> certified = Optional.empty();
  private long lastHeardNanos;
  private long connectingSinceNanos;

  private boolean helloDropped;

  /** Whether this connection is the one try without a hello, and has had no response yet. */
  private boolean triesWithoutHello;

  OutgoingRaftConnection(
      String endpoint, NodeTransport transport, RaftPeering peering, RandomGenerator random) {
    this.endpoint = endpoint;
    this.peering = peering;
    this.waiting = new WaitingRequests(peering.limits().maxPendingBytesPerPeer());
    this.loop = transport.nextLoop();
    this.clock = transport::nanoTime;
    this.dialer = new PeerDialer(endpoint, transport, peering, loop, Receiver::new, this);
    this.backoff = new Backoff(clock, random);
    loop.scheduleWithFixedDelay(this::sweep, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns false if the request's sender must wait for room. */
  boolean send(Outbound outbound) {
    if (waiting.offer(outbound)) {
      scheduleDrain();
    } else if (outbound.request().canWaitForRoom()) {
      return false;
    } else {
      loop.execute(() -> outbound.response().onFailure(true));
    }
    return true;
  }

  /** Any thread. */
  QueueRoom appendRoom() {
    return waiting.appendRoom();
  }

  private void scheduleDrain() {
    if (!drainScheduled.get() && drainScheduled.compareAndSet(false, true)) {
      loop.execute(this::drain);
    }
  }

  private void drain() {
    drainScheduled.set(false);
    if (state == State.DISCONNECTED) {
      if (!backoff.isOver()) {
        waiting.fail();
      } else if (!waiting.isEmpty()) {
        connect();
      }
    } else if (state == State.READY) {
      writeWaiting();
    } else if (state == State.CLOSED) {
      waiting.fail();
    }
  }

  private void writeWaiting() {
    long now = clock.getAsLong();
    if (sent.isEmpty()) {
      lastHeardNanos = now; // no response was expected until now
    }
    writer.writeWaiting(now);
  }

  private void connect() {
    state = State.CONNECTING;
    connectingSinceNanos = clock.getAsLong();
    dialer.connect();
  }

  @Override
  public void connected(Channel made, RaftFrameDecoder fresh, Optional<Identity.Node> identity) {
    refused = false;
    if (state == State.CLOSED) {
      made.close();
      return;
    }
    if (!made.isActive()) {
      disconnected("closed at once"); // it was closed earlier, and there will be no other event
      return;
    }
    made.config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_UNSENT_BYTES / 2, MAX_UNSENT_BYTES));
    if (!EventLoopGroups.limitUnsentBytes(made, MAX_UNSENT_BYTES)) {
      LOG.debug("Cannot limit the kernel's unsent bytes for {}", endpoint);
    }
    channel = made;
    decoder = fresh;
    certified = identity;
    lastHeardNanos = clock.getAsLong();
    if (helloDropped) {
      helloDropped = false;
      triesWithoutHello = true;
      ready(null);
      return;
    }
    state = State.HELLO;
    channel.writeAndFlush(RequestFrame.hello(peering.ownHello()));
    loop.schedule(
        () -> {
          if (channel == made && state == State.HELLO) {
            state = State.CONNECTING; // a NuRaft server would have answered or closed
            made.close();
          }
        },
        HELLO_TIMEOUT_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private void helloAnswered(ResponseFrame response) {
    Optional<Hello> hello =
        response.meta() == null ? Optional.empty() : Hello.fromMeta(response.meta());
    if (hello.isEmpty()) {
      ready(null);
      return;
    }
    if (certified.isPresent() && !certified.get().mayBe(hello.get().nodeId())) {
      state = State.CONNECTING; // it answered the hello, so it is not a NuRaft server
      dialer.refuse(
          channel,
          "other-nodes-certificate",
          certified.get() + " says that it is node " + hello.get().nodeId());
      return;
    }
    Channel asked = channel;
    peering
        .admission()
        .admit(hello.get())
        .whenComplete(
            (nothing, refusal) -> loop.execute(() -> admitted(asked, hello.get(), refusal)));
  }

  private void admitted(Channel asked, Hello hello, Throwable refusal) {
    if (channel != asked || state != State.HELLO) {
      return;
    }
    if (refusal != null) {
      state = State.CONNECTING; // it answered the hello, so it is not a NuRaft server
      dialer.refuse(channel, "peer-refused", refusal.getMessage());
      return;
    }
    decoder.markPeerCapable();
    decoder.offerAppendResponsesTo(
        (requestId, term, nextIndex, accepted) ->
            channel == asked && sent.appendAnswered(requestId, term, nextIndex, accepted));
    ready(hello);
  }

  /** The connection is ready. {@code hello} is null for a NuRaft server. */
  private void ready(Hello hello) {
    peerHello = hello;
    writer = new RequestWriter(endpoint, peering, waiting, sent, channel, hello);
    peer = writer.peer();
    state = State.READY;
    if (!triesWithoutHello) {
      succeeded();
    }
    writeWaiting();
  }

  private void succeeded() {
    triesWithoutHello = false;
    backoff.succeeded();
    LOG.info(
        "Connected to {} ({})",
        endpoint,
        peer.map(known -> "node " + known.nodeId()).orElse("a NuRaft server"));
  }

  @Override
  public void disconnected(String why) {
    if (state == State.CLOSED) {
      return;
    }
    // With TLS, peers are nodes unless the program has said that NuRaft servers check metadata.
    helloDropped = state == State.HELLO && (certified.isEmpty() || peering.hasMeta());
    if (backoff.isUnused()) {
      String hint = state == State.HELLO ? "; if it refuses this node, its log says why" : "";
      LOG.info("No connection to {}: {}{}", endpoint, why, hint);
    }
    state = State.DISCONNECTED;
    channel = null;
    peer = Optional.empty();
    if (!triesWithoutHello) { // else the next hello would wait twice
      backoff.failed();
    }
    triesWithoutHello = false;
    sent.fail();
    waiting.fail();
  }

  @Override
  public void refused(String why) {
    refused = true;
    disconnected(why);
  }

  private void sweep() {
    waiting.appendRoom().expireReservations();
    long now = clock.getAsLong();
    if (state == State.CONNECTING && now - connectingSinceNanos > MAX_CONNECT_WAIT_NANOS) {
      waiting.fail();
    }
    if (state != State.READY) {
      return;
    }
    boolean asked = !sent.isEmpty();
    long silentNanos = now - lastHeardNanos;
    boolean capable = peerHello != null;
    long overdueNanos =
        silentNanos - (capable ? SILENCE_TIMEOUT_NANOS : NURAFT_SILENCE_TIMEOUT_NANOS);
    long transferNanos = transferNanos(sent.largestBytes());
    if (asked && overdueNanos > transferNanos) {
      LOG.info("Peer {} does not answer; reconnecting", endpoint);
      channel.close();
      return;
    }
    sent.expire(now, ANSWER_TIMEOUT_NANOS + transferNanos);
    boolean slow = asked && capable && silentNanos > TimeUnit.MILLISECONDS.toNanos(SWEEP_MILLIS);
    boolean doubted = (slow || !asked) && writer.takeIncarnationDoubted();
    if (slow || doubted) {
      sent.write(
          channel,
          null,
          new Outbound(
              Optional.empty(),
              0,
              RequestFrame.hello(peering.ownHello()),
              new IdentityCheck(channel)),
          now);
      channel.flush();
    }
  }

  /** How much longer a peer may be silent, since no hello can overtake a request. */
  private static long transferNanos(int bytes) {
    return TimeUnit.SECONDS.toNanos(Math.min(MAX_TRANSFER_SECONDS, bytes / MIN_BYTES_PER_SECOND));
  }

  /** Connects because requests are expected soon, unless the backoff after a failure lasts. */
  void connectEarly() {
    loop.execute(
        () -> {
          if (state == State.DISCONNECTED && backoff.isOver()) {
            connect();
          }
        });
  }

  /**
   * The peer is alive: connects without waiting for the backoff, unless that only repeats a
   * handshake. Any thread.
   */
  void connectNow() {
    if (peer.isEmpty()) {
      loop.execute(
          () -> {
            if (state == State.DISCONNECTED && !dialer.hasReachedPeer()) {
              connect();
            }
          });
    }
  }

  /** Returns the connected node; empty for a NuRaft server and while disconnected. Any thread. */
  Optional<NodeRef> peer() {
    return peer;
  }

  /** Whether the node that was last connected has a capability. Any thread. */
  boolean can(long capability) {
    Hello hello = peerHello;
    return hello != null && hello.can(capability);
  }

  /** Whether nothing listened at the endpoint in the last attempt to connect. Any thread. */
  boolean isRefused() {
    return refused;
  }

  /** Closes the connection at the peer's request, which fails pending requests. */
  void reconnect() {
    loop.execute(
        () -> {
          if (state == State.READY) {
            channel.close();
          }
        });
  }

  void close() {
    loop.execute(
        () -> {
          state = State.CLOSED;
          if (channel != null) {
            channel.close();
          }
          sent.fail();
          waiting.fail();
        });
  }

  /**
   * Response to a repeated hello. It is sent when pending requests get no response: the peer may
   * need long, as for the last chunk of a snapshot, or the connection may be dead. It is also sent
   * when groups expect another incarnation: their requests are never sent, so nothing else would
   * show that the node was replaced.
   */
  private final class IdentityCheck implements PeerResponse {
    private final Channel asked;

    IdentityCheck(Channel asked) {
      this.asked = asked;
    }

    @Override
    public void onResponse(ResponseFrame response) {
      Optional<NodeRef> now =
          Optional.ofNullable(response.meta())
              .flatMap(Hello::fromMeta)
              .map(hello -> new NodeRef(hello.nodeId(), hello.incarnation()));
      if (channel == asked && !now.equals(peer)) {
        channel.close();
      }
    }

    @Override
    public void onFailure(boolean surelyNotSent) {
      // The connection is closed already.
    }
  }

  /** Receives responses and notices when the connection closes. */
  private final class Receiver extends ChannelInboundHandlerAdapter {
    /** Each buffer that was not written fails on its own. */
    private boolean failed;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (context.channel() != channel) {
        return;
      }
      ResponseFrame response = (ResponseFrame) message;
      if (state == State.HELLO) {
        helloAnswered(response);
        return;
      }
      if (peerHello == null && !peering.acceptsMeta(false, response.meta())) {
        dialer.refuse(channel, "peer-meta", "the application rejected the metadata of a response");
        return;
      }
      if (triesWithoutHello) {
        succeeded();
      }
      if (GoAwayFrame.matches(response)) {
        sent.failAfter(GoAwayFrame.lastRequestId(response));
        disconnected("it is shutting down");
        context.close();
        return;
      }
      sent.answered(response);
      if (peerHello == null && state == State.READY) {
        writeWaiting();
      }
    }

    /** Also a part of a response shows that the peer is alive. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      if (context.channel() == channel) {
        lastHeardNanos = clock.getAsLong();
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      if (context.channel().isWritable()) {
        scheduleDrain();
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (context.channel() == channel) {
        disconnected("connection closed");
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (!failed && backoff.isUnused()) {
        LOG.warn("Connection to {} failed: {}", endpoint, cause.toString());
      }
      failed = true;
      context.close();
    }
  }
}
