package io.multiraft.node.admin;

import io.multiraft.node.etcd.gateway.GatewayConnection;
import io.multiraft.node.etcd.gateway.JsonGateway;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.manager.Backup;
import io.multiraft.node.port.shared.ConnectionAttributes;
import io.multiraft.node.port.shared.PortMetrics;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one HTTP/1.1 connection. {@link AdminRoutes} answers one request at a time, so that
 * responses keep the order of the requests.
 */
final class AdminHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(AdminHandler.class);
  private static final int MAX_BODY_BYTES = 8 << 20;
  private static final int IDLE_SECONDS = 120;

  /** How long the node may work on a request, such as for the snapshot of a large group. */
  private static final int MAX_WORK_SECONDS = 3_600;

  private static final int MAX_WAITING_REQUESTS = 64;

  private final AdminRoutes routes;
  private final RequestDeadline deadline;
  private final PortMetrics metrics;
  private final Queue<FullHttpRequest> waiting = new ArrayDeque<>();
  private boolean answering;
  private boolean watching;

  /** How much longer the connection may be idle, while the node works on a request. */
  private int workSecondsLeft;

  /** The way to etcd's API; null before the first request for it. */
  private GatewayConnection etcd;

  private boolean callingEtcd;

  private AdminHandler(AdminRoutes routes, RequestDeadline deadline, PortMetrics metrics) {
    this.routes = routes;
    this.deadline = deadline;
    this.metrics = metrics;
  }

  /** Sets up the pipeline of an HTTP/1.1 connection. */
  static void install(
      ChannelPipeline pipeline, AdminRoutes routes, PortMetrics metrics, int maxRequestSeconds) {
    RequestDeadline deadline = new RequestDeadline(metrics, maxRequestSeconds);
    RequestBodyFilter bodies = new RequestBodyFilter(routes, metrics);
    pipeline.addLast(deadline).addLast(new HttpServerCodec()).addLast(bodies);
    routes
        .bodyLimit()
        .map(limit -> limit.watch(bodies::incompleteBytes, bodies::completeBodies))
        .ifPresent(pipeline::addLast);
    pipeline
        .addLast(new HttpObjectAggregator(MAX_BODY_BYTES))
        .addLast(new IdleStateHandler(true, 0, 0, IDLE_SECONDS, TimeUnit.SECONDS))
        .addLast(new AdminHandler(routes, deadline, metrics));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    deadline.requestArrived();
    if (watching) {
      return; // the watch never ends, so this request cannot be answered
    }
    if (answering) {
      context.channel().config().setAutoRead(false);
      waiting.add(request.retain());
      if (waiting.size() > MAX_WAITING_REQUESTS) {
        metrics.refused("http-asks-without-waiting", context.channel(), "");
        context.close();
      }
      return;
    }
    answering = true;
    context.channel().config().setAutoRead(false); // leaves further requests in the socket
    answer(context, request);
  }

  private void answer(ChannelHandlerContext context, FullHttpRequest request) {
    boolean keepAlive =
        HttpUtil.isKeepAlive(request)
            && ConnectionAttributes.identity(context.channel()).mayManage();
    if (!request.decoderResult().isSuccess()) {
      metrics.refused("http-malformed", context.channel(), "");
      write(context, problem(400, "bad-request", "invalid HTTP/1.1 request"), false);
      return;
    }
    Optional<JsonGateway> gateway = routes.etcd(request);
    if (gateway.isPresent()) {
      callEtcd(context, request, gateway.get());
      return;
    }
    AdminRequest parsed;
    try {
      parsed = parse(request, ByteBufUtil.getBytes(request.content()), context.channel());
    } catch (IllegalArgumentException e) {
      write(context, problem(400, "bad-request", "the path or query is malformed"), keepAlive);
      return;
    }
    if (routes.isWatch(parsed)) {
      watch(context, parsed, keepAlive);
      return;
    }
    workSecondsLeft = MAX_WORK_SECONDS;
    reply(parsed)
        .whenComplete(
            (reply, failure) ->
                context
                    .executor()
                    .execute(
                        () ->
                            write(
                                context,
                                failure == null ? reply : replyTo(failure, parsed),
                                keepAlive)));
  }

  private void callEtcd(
      ChannelHandlerContext context, FullHttpRequest request, JsonGateway gateway) {
    if (etcd == null) {
      Optional<String> limit = ConnectionAttributes.exceededLimit(context.channel());
      if (limit.isPresent()) {
        metrics.refused(limit.get(), context.channel(), "");
        context.close();
        return;
      }
      etcd = gateway.connect(context);
    }
    callingEtcd = true;
    // to notice when the client disconnects, which cancels the call
    context.channel().config().setAutoRead(waiting.isEmpty());
    etcd.call(
        request,
        written -> {
          callingEtcd = false;
          if (written.isSuccess() && context.channel().isActive()) {
            answerNext(context);
          } else {
            context.close();
          }
        });
  }

  private CompletionStage<Reply> reply(AdminRequest request) {
    try {
      return routes.answer(request);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void watch(ChannelHandlerContext context, AdminRequest request, boolean keepAlive) {
    GroupWatch watch;
    try {
      watch = routes.watch(request);
    } catch (RuntimeException e) {
      write(context, replyTo(e, request), keepAlive);
      return;
    }
    watching = true;
    context.channel().config().setAutoRead(true); // to notice when the client disconnects
    context.pipeline().addLast(watch);
    watch.begin();
  }

  /** Whether a response is pending, which others must not overtake. */
  boolean isAnswering() {
    return answering;
  }

  /**
   * Parses a request.
   *
   * @throws IllegalArgumentException if the path or query is invalid
   */
  static AdminRequest parse(HttpRequest request, byte[] body, Channel channel) {
    QueryStringDecoder uri = new QueryStringDecoder(request.uri());
    String authorization = request.headers().get(HttpHeaderNames.AUTHORIZATION);
    return new AdminRequest(
        request.method().name(),
        segments(uri.path()),
        uri.parameters(),
        authorization,
        ConnectionAttributes.identity(channel),
        isLocal(channel),
        body);
  }

  /** Whether the client is on this machine; false for remote clients behind a local proxy. */
  private static boolean isLocal(Channel channel) {
    return channel.attr(ConnectionAttributes.CLIENT_ADDRESS).get() == null
        && channel.remoteAddress() instanceof InetSocketAddress remote
        && remote.getAddress().isLoopbackAddress();
  }

  private static List<String> segments(String path) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("a path begins with a slash");
    }
    List<String> segments = List.of(path.substring(1).split("/"));
    return segments.isEmpty() ? List.of("") : segments; // only slashes
  }

  /** Returns the response for a failed request. */
  static Reply replyTo(Throwable failure, AdminRequest request) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof ProblemException problem) {
      return Reply.problem(problem.problem());
    }
    if (cause instanceof RefusedException refused) {
      return Reply.problem(AdminRoutes.problemOf(refused));
    }
    if (cause instanceof IllegalArgumentException) {
      return problem(400, "bad-request", cause.getMessage());
    }
    LOG.error("{} /{} failed", request.method(), String.join("/", request.path()), cause);
    return problem(500, "internal-error", "see the node's log: " + cause.getClass().getName());
  }

  private static Reply problem(int status, String reason, String detail) {
    return Reply.problem(Problem.of(status, reason, detail));
  }

  private void write(ChannelHandlerContext context, Reply reply, boolean keepAlive) {
    workSecondsLeft = 0;
    if (reply.body() instanceof Backup backup) {
      BackupStream stream = new BackupStream(backup);
      if (context.channel().isActive()) {
        context.pipeline().addLast(stream);
        stream.begin();
      } else {
        backup.close();
      }
      return;
    }
    context
        .writeAndFlush(response(reply, keepAlive))
        .addListener(
            written -> {
              if (keepAlive && written.isSuccess()) {
                answerNext(context);
              } else {
                context.close();
              }
            });
  }

  /**
   * Called after a response was written, so that at most one is buffered for a client that does not
   * read.
   */
  private void answerNext(ChannelHandlerContext context) {
    FullHttpRequest next = waiting.poll();
    if (next == null) {
      answering = false;
      context.channel().config().setAutoRead(true);
      return;
    }
    try {
      answer(context, next);
    } finally {
      next.release();
    }
  }

  static FullHttpResponse response(Reply reply, boolean keepAlive) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()), content(reply));
    if (reply.body() != null) {
      response.headers().set(HttpHeaderNames.CONTENT_TYPE, reply.contentType());
    }
    HttpUtil.setContentLength(response, response.content().readableBytes());
    response // also keep-alive, which clients of HTTP/1.0 need to be told
        .headers()
        .set(
            HttpHeaderNames.CONNECTION,
            keepAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
    return response;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.forEach(FullHttpRequest::release);
    waiting.clear();
    if (etcd != null) {
      etcd.close();
    }
    context.fireChannelInactive();
  }

  private static ByteBuf content(Reply reply) {
    if (reply.body() == null) {
      return Unpooled.EMPTY_BUFFER;
    }
    if (reply.body() instanceof byte[] encoded) {
      return Unpooled.wrappedBuffer(encoded);
    }
    byte[] bytes =
        reply.body() instanceof String text
            ? text.getBytes(StandardCharsets.UTF_8)
            : Documents.write(reply.body());
    return Unpooled.wrappedBuffer(bytes);
  }

  /**
   * Closes idle connections. Calls of etcd's API may wait for long, but not for a client that does
   * not read: its responses take memory.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    boolean waitsForEtcd = callingEtcd && context.channel().isWritable();
    if (event instanceof IdleStateEvent && !watching && !waitsForEtcd) {
      workSecondsLeft -= IDLE_SECONDS;
      if (workSecondsLeft <= 0) {
        context.close();
      }
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("Closing HTTP connection of {}", context.channel().remoteAddress(), cause);
    context.close();
  }
}
