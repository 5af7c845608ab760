package io.multiraft.node.admin;

import io.multiraft.node.RaftException;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.log.file.NoSpaceException;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/**
 * Receives a backup for a new group and writes it to disk. The socket is read again only when the
 * previous bytes are written. The connection is closed after the response. A client that does not
 * wait for "100 Continue" gets errors only after it has sent everything, since an earlier response
 * could be lost when the connection is closed.
 */
final class RestoreUpload extends ChannelInboundHandlerAdapter {
  private static final Pattern PATH = Pattern.compile("/v1/groups/[^/]+/backup(\\?.*)?");

  private final AdminRoutes routes;
  private final ByteArrayOutputStream buffered = new ByteArrayOutputStream();
  private AdminRequest request;
  private GroupRestore restoration;
  private Throwable failure;
  private boolean complete;
  private boolean busy;
  private boolean ended;

  private RestoreUpload(AdminRoutes routes) {
    this.routes = routes;
  }

  static boolean matches(HttpRequest request) {
    return request.decoderResult().isSuccess()
        && request.method().equals(HttpMethod.PUT)
        && PATH.matcher(request.uri()).matches();
  }

  /**
   * Replaces the handlers that would buffer the whole body. Closes the connection if earlier
   * requests are still being answered.
   */
  static void install(ChannelPipeline pipeline, AdminRoutes routes) {
    if (pipeline.get(AdminHandler.class).isAnswering()) {
      pipeline.channel().close();
      return;
    }
    pipeline.remove(RequestDeadline.class);
    pipeline.remove(HttpObjectAggregator.class);
    pipeline.remove(AdminHandler.class);
    pipeline.addLast(new RestoreUpload(routes));
    pipeline.channel().config().setAutoRead(false);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    try {
      if (message instanceof HttpRequest head && request == null) {
        begin(context, head);
      }
      if (message instanceof HttpContent content && !complete) {
        if (failure == null) {
          buffered.writeBytes(ByteBufUtil.getBytes(content.content()));
        }
        complete = message instanceof LastHttpContent;
        if (content.decoderResult().isFailure()) {
          context.close();
        }
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    try {
      request = AdminHandler.parse(head, new byte[0], context.channel());
      restoration = routes.restore(request, head.headers().get("Multiraft-Group"));
    } catch (RuntimeException e) {
      failure = e;
    }
    if (HttpUtil.is100ContinueExpected(head)) {
      if (failure == null) {
        context.writeAndFlush(
            new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
      } else {
        complete = true;
      }
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (!busy) {
      next(context);
    }
  }

  /** Writes the received bytes; then reads more, or creates the group if the backup is complete. */
  private void next(ChannelHandlerContext context) {
    if (ended) {
      release();
    } else if (failure != null) {
      if (complete) {
        answer(context, AdminHandler.replyTo(toProblem(failure), request));
      } else {
        context.read();
      }
    } else if (buffered.size() > 0) {
      ByteBuffer bytes = ByteBuffer.wrap(buffered.toByteArray());
      buffered.reset();
      busy = true;
      restoration
          .append(bytes)
          .whenComplete((done, e) -> context.executor().execute(() -> written(context, e)));
    } else if (complete) {
      busy = true;
      restoration
          .finish()
          .whenComplete((made, e) -> context.executor().execute(() -> finished(context, made, e)));
    } else {
      context.read();
    }
  }

  private void written(ChannelHandlerContext context, Throwable e) {
    busy = false;
    failure = e;
    next(context);
  }

  private void finished(ChannelHandlerContext context, AddResult made, Throwable e) {
    busy = false;
    answer(
        context,
        e == null ? routes.restoreReply(made) : AdminHandler.replyTo(toProblem(e), request));
  }

  /**
   * Maps failures that are not internal errors: an invalid backup, a full disk, or a concurrent
   * call for the same group.
   */
  private static Throwable toProblem(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof GroupRestore.BadBackup) {
      return new ProblemException(400, "bad-backup", cause.getMessage());
    }
    if (cause instanceof NoSpaceException) {
      return new ProblemException(503, "no-space", cause.getMessage());
    }
    return cause instanceof RaftException || cause instanceof IOException
        ? new ProblemException(503, "restore-failed", cause.getMessage())
        : cause;
  }

  private void answer(ChannelHandlerContext context, Reply reply) {
    end();
    context
        .writeAndFlush(AdminHandler.response(reply, false))
        .addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent && !busy) {
      context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }

  private void end() {
    ended = true;
    if (!busy) {
      release();
    }
  }

  private void release() {
    if (restoration != null) {
      restoration.close();
    }
  }
}
