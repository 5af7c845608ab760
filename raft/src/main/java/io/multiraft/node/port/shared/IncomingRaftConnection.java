package io.multiraft.node.port.shared;

import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.wire.Flags;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RaftFrameEncoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An incoming Raft connection. Answers the hello, routes requests, and sends responses in the order
 * of the requests; responses with a request id are sent at once.
 */
final class IncomingRaftConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingRaftConnection.class);

  /**
   * Of a client's responses. Beyond this it only gets small ones, whose number is limited. Commands
   * cannot be repeated, so their responses have twice the room.
   */
  static final int MAX_UNREAD_BYTES = 64 << 20;

  private static final int MAX_SMALL_RESPONSE_BYTES = 4 << 10;

  /**
   * So many commands that another node forwards count as one unanswered request. They wait for a
   * state machine, and a slow one must not stop the connection that all groups share.
   */
  private static final int FORWARDED_PER_REQUEST = 64;

  private static final AtomicReferenceFieldUpdater<Slot, ResponseFrame> ANSWER =
      AtomicReferenceFieldUpdater.newUpdater(Slot.class, ResponseFrame.class, "answer");

  private final RaftPeering peering;
  private final RaftFrameDecoder decoder;
  private final RaftFrameEncoder encoder;
  private final Identity identity;
  private final Deque<Slot> inOrder = new ArrayDeque<>();
  private ChannelHandlerContext context;
  private ResponseWriter<Slot> answers;
  private ConnectionDrain drain;
  private RaftCaller caller;
  private boolean isClient;
  private int unansweredForwarded;
  private int unansweredOthers;
  private boolean admitting;
  private boolean closed;
  private boolean warnedTruncated;

  private IncomingRaftConnection(
      RaftPeering peering, RaftFrameDecoder decoder, RaftFrameEncoder encoder, Identity identity) {
    this.peering = peering;
    this.identity = identity;
    this.decoder = decoder;
    this.encoder = encoder;
  }

  /** Builds the pipeline of a Raft connection. */
  static void install(ChannelPipeline pipeline, RaftPeering peering, Identity identity) {
    FrameLimits limits = peering.frameLimits();
    RaftFrameDecoder decoder = RaftFrameDecoder.ofRequests(limits);
    RaftFrameEncoder encoder = new RaftFrameEncoder(peering.maxOutgoingBodyBytes());
    pipeline
        .addLast(decoder)
        .addLast(peering.incomplete().watch(decoder::incompleteBytes, decoder::frames))
        .addLast(encoder)
        .addLast(new IncomingRaftConnection(peering, decoder, encoder, identity));
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;

    answers = new ResponseWriter<>(added.channel(), Slot::answered);
    drain = ConnectionDrain.install(added.channel(), answers);
    caller = new RaftCaller(Optional.empty(), String.valueOf(added.channel().remoteAddress()));
  }

  @Override
  public void channelRead(ChannelHandlerContext ignored, Object message) {
    if (closed) {
      return; // received together with the frame that closed the connection
    }
    RequestFrame request = (RequestFrame) message;
    if (!drain.tryAccept(request)) {
      return;
    }
    if (decoder.truncatedBodyBytes() > 0 && !warnedTruncated) {
      warnedTruncated = true;
      warnTruncated(request);
    }
    Slot slot = new Slot(request);
    count(slot, 1);
    if (!slot.anyOrder) {
      inOrder.add(slot);
    }
    if (unanswered() >= peering.limits().maxUnansweredRequests()) {
      context.channel().config().setAutoRead(false);
    }
    if (isFromNuRaftServer(request) && !peering.acceptsMeta(true, request.meta())) {
      close("peer-meta", "the application rejected the metadata of " + request);
    } else if (request.type() == MessageType.PING_REQUEST) {
      ping(request, slot);
    } else if (isRefused(request)) {
      close("raft-not-allowed", request + " is not allowed here");
    } else if (isClient && !peering.clients().allow(identity, request)) {
      slot.respond(ResponseFrame.refusal(request, ResultCode.FORBIDDEN));
    } else if (drain.refuses(request)) {
      slot.respond(
          ResponseFrame.to(request, 0, 0, 0, false)
              .withOutcome(Role.NO_LEADER, ResultCode.NOT_LEADER, new byte[0]));
    } else {
      warnMissingMeta(request);
      peering
          .dispatcher()
          .dispatch(
              request, caller, isClient ? peering.clients().forCurrentOwner(request, slot) : slot);
    }
  }

  private void count(Slot slot, int change) {
    if (slot.isForwarded) {
      unansweredForwarded += change;
    } else {
      unansweredOthers += change;
    }
  }

  private int unanswered() {
    return unansweredOthers + unansweredForwarded / FORWARDED_PER_REQUEST;
  }

  private void warnTruncated(RequestFrame request) {
    LOG.warn(
        "NuRaft server {} sent {} bytes in one {}, but the limit is {}. Only the first entries are"
            + " accepted and it must resend the others, which is slow. Lower its max_append_size_, or"
            + " raise PortLimits.maxFrameBytes here (--max-frame-mib of 'single')",
        caller.address(),
        decoder.truncatedBodyBytes(),
        request.type(),
        peering.frameLimits().maxBodyBytes());
  }

  /** An application that checks metadata ignores responses without it, and the join hangs. */
  private void warnMissingMeta(RequestFrame request) {
    if (request.type() == MessageType.JOIN_CLUSTER_REQUEST
        && request.meta() != null
        && !peering.hasMeta()) {
      LOG.warn(
          "NuRaft server {} asks this one to join, with metadata of its application. If it also"
              + " expects metadata in responses, set LauncherConfig.withOldPeerMeta; otherwise it"
              + " ignores them",
          caller.address());
    }
  }

  private boolean isFromNuRaftServer(RequestFrame request) {
    return !request.isExtended()
        && caller.node().isEmpty()
        && !isClient
        && (request.meta() == null || Hello.fromMeta(request.meta()).isEmpty());
  }

  private boolean isRefused(RequestFrame request) {
    boolean legacy = !Flags.has(request.flags(), Flags.EXTENDED_HEADER);
    if (isClient) {
      return !request.hasRequestId() || !request.type().isAllowedForClients();
    }
    if (!legacy && caller.node().isEmpty()) {
      return true;
    }
    if (caller.node().isPresent()) {
      return !isForGroupOfAll(request)
          && !peering.plaintextPeers()
          && !(identity instanceof Identity.Node);
    }
    // NuRaft has no response for an unknown group: it expects the connection to close.
    return !peering.mayBePeer(identity) || !peering.dispatcher().contains(request);
  }

  /** Members of group 0 may also send node heartbeats. */
  private boolean isForGroupOfAll(RequestFrame request) {
    return request.groupId() == 0
        && (!request.type().isNodeLevel() || peering.dispatcher().contains(0));
  }

  private void ping(RequestFrame request, Slot slot) {
    Optional<Hello> hello =
        request.meta() == null ? Optional.empty() : Hello.fromMeta(request.meta());
    ResponseFrame plain =
        ResponseFrame.to(request, request.destinationId(), request.term(), 0, false);
    boolean mayHear = peering.mayBePeer(identity) && peering.dispatcher().contains(request);
    if (hello.isEmpty() && mayHear) {
      peering
          .dispatcher()
          .dispatch(request, caller, slot); // the group's member answers with its server id
      return;
    } else if (hello.isEmpty()) {
      slot.respond(plain);
      return;
    }
    if (hello.get().isClient()) {
      clientHello(hello.get(), plain, slot);
      return;
    }
    if (isClient || !peering.mayBePeer(identity)) {
      close("peer-refused", identity + " is not a node");
      return;
    }
    if (identity instanceof Identity.Node node && !node.mayBe(hello.get().nodeId())) {
      close("other-nodes-certificate", node + " claims to be node " + hello.get().nodeId());
      return;
    }
    admitting = true;
    context.channel().config().setAutoRead(false);
    peering
        .admission()
        .admit(hello.get())
        .whenComplete(
            (nothing, refusal) ->
                context.executor().execute(() -> admitted(hello.get(), refusal, plain, slot)));
  }

  private void clientHello(Hello hello, ResponseFrame plain, Slot slot) {
    if (caller.node().isPresent() || !peering.mayBeClient(identity)) {
      close("client-refused", identity + " may not use groups with Raft frames");
      return;
    }
    Optional<String> limit = ConnectionAttributes.exceededLimit(context.channel());
    if (limit.isPresent()) {
      close(limit.get(), "");
      return;
    }
    isClient = true;
    applyHello(hello);
    slot.respond(plain.withMeta(peering.ownHello().toBytes()));
  }

  private void admitted(Hello hello, Throwable refusal, ResponseFrame plain, Slot slot) {
    admitting = false;
    if (refusal != null) {
      close("peer-refused", refusal.getMessage());
      return;
    }
    caller =
        new RaftCaller(
            Optional.of(new NodeRef(hello.nodeId(), hello.incarnation())),
            hello.bootNumber(),
            caller.address());
    applyHello(hello);
    if (hello.can(Hello.CAPABILITY_BATCHES)) {
      answers.enableBatches();
    }
    slot.respond(plain.withMeta(peering.ownHello().toBytes()));
    resumeReading();
  }

  private void applyHello(Hello hello) {
    decoder.markPeerCapable();
    if (hello.can(Hello.CAPABILITY_GO_AWAY)) {
      drain.enableGoAway();
    }
    encoder.limitBodyBytes(Math.min(peering.maxOutgoingBodyBytes(), hello.maxBodyBytes()));
  }

  private void resumeReading() {
    if (!admitting
        && context.channel().isWritable()
        && unanswered() < peering.limits().maxUnansweredRequests() / 2 + 1) {
      context.channel().config().setAutoRead(true);
    }
  }

  /** Stops reading requests while the peer does not read responses, which would pile up here. */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ignored) {
    if (context.channel().isWritable()) {
      resumeReading();
    } else {
      context.channel().config().setAutoRead(false);
    }
  }

  private void close(String reason, String detail) {
    if (closed) {
      return;
    }
    closed = true;
    peering.metrics().refused(reason, context.channel(), detail);
    context.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
    if (cause instanceof FrameException broken) {
      close(
          "bad-frame-" + broken.reason().name().toLowerCase(java.util.Locale.ROOT),
          broken.getMessage() + remedy(broken));
    } else if (cause instanceof IOException) {
      LOG.debug("Raft connection from {} closed: {}", caller.address(), cause.toString());
      context.close();
    } else {
      LOG.error("Raft connection from {} failed", caller.address(), cause);
      context.close();
    }
  }

  /** Returns what to do about oversized frames, which a NuRaft leader sends again and again. */
  private String remedy(FrameException broken) {
    boolean fromNuRaftServer = caller.node().isEmpty() && !isClient;
    return fromNuRaftServer && broken.reason() == FrameException.Reason.BODY_SIZE
        ? "; if a NuRaft server sent it, raise PortLimits.maxFrameBytes (--max-frame-mib of"
            + " 'single')"
        : "";
  }

  /** Holds the response to one request until it may be sent. */
  private final class Slot extends MpscQueue.Node<Slot> implements Responder {
    final boolean anyOrder;
    final boolean isCommand;
    final boolean isForwarded;
    volatile ResponseFrame answer;

    Slot(RequestFrame request) {
      anyOrder = request.hasRequestId();
      isCommand = request.type() == MessageType.CLIENT_REQUEST;
      isForwarded = isCommand && caller.node().isPresent();
    }

    @Override
    public void respond(ResponseFrame response) {
      if (ANSWER.compareAndSet(this, null, response)) { // twice in the queue would break it
        answers.submit(this);
      }
    }

    private void answered() {
      if (anyOrder) {
        write(this);
      } else {
        while (!closed && !inOrder.isEmpty() && inOrder.peek().answer != null) {
          write(inOrder.remove());
        }
      }
      resumeReading();
    }

    private void write(Slot slot) {
      count(slot, -1);
      if (slot.isCommand) {
        drain.commandAnswered();
      }
      if (isUnknownTo(slot.answer)) {
        close("no-answer", "NuRaft has no response for an unknown member");
        return;
      }
      ResponseFrame fitting = fitting(slot.answer);
      boolean plain = !fitting.isExtended() && fitting.meta() == null;
      answers.write(
          plain && caller.node().isEmpty() && !isClient
              ? peering.forNuRaftServer(fitting)
              : fitting);
    }

    /** A response that is too large would close the connection, which other requests share. */
    private ResponseFrame fitting(ResponseFrame response) {
      long bytes = response.bodyBytes();
      if (bytes > encoder.maxBodyBytes()) {
        return withheld(
            response,
            ResultCode.BAD_REQUEST,
            "the response has %d bytes, but the limit is %d"
                .formatted(bytes, encoder.maxBodyBytes()));
      }
      if (isClient
          && bytes > MAX_SMALL_RESPONSE_BYTES
          && context.channel().bytesBeforeWritable()
              > (isRead(response) ? 1L : 2L) * MAX_UNREAD_BYTES) {
        return withheld(response, ResultCode.BUSY, "too many responses are unread");
      }
      return response;
    }

    private ResponseFrame withheld(ResponseFrame response, ResultCode ofRead, String why) {
      // A command may have been committed.
      return response.rejected(isRead(response) ? ofRead : ResultCode.CANCELLED, why);
    }

    private boolean isRead(ResponseFrame response) {
      return response.type() == MessageType.READ_REQUEST.responseType();
    }

    /** A NuRaft server would take it for a member's response and retry without a pause. */
    private boolean isUnknownTo(ResponseFrame response) {
      return response.isRefusal() && !response.isExtended() && caller.node().isEmpty();
    }

    @Override
    public void drop() {
      context.executor().execute(() -> close("no-answer", "the request gets no response"));
    }
  }
}
