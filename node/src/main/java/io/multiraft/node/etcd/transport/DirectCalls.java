package io.multiraft.node.etcd.transport;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes the most frequent calls of a connection from Netty's HTTP/2 decoder straight to their
 * service, because grpc-java's streams cost more than a get itself. They pass the same interceptors
 * as all others. A call is direct only if nothing about it is unusual: it has valid headers, and
 * one small, valid message that is read together with them. Every other frame goes to grpc-java.
 * Used on the connection's event loop.
 */
public final class DirectCalls extends Http2FrameListenerDecorator {
  /** A flag for compression, and the length. */
  static final int MESSAGE_HEADER_BYTES = 5;

  /** Clients send the message soon after the headers, so the search for these is short. */
  static final int MAX_HELD = 64;

  /** Headers that wait for their message. */
  private record Held(int streamId, Http2Headers headers, DirectRequest request) {}

  private final DirectConnection connection;
  private final List<DirectMethod<?, ?>> methods;
  private final List<AsciiString> paths;
  private final List<Held> held = new ArrayList<>();

  private DirectCalls(DirectConnection connection, List<DirectMethod<?, ?>> methods) {
    super(connection.http2().decoder().frameListener());
    this.connection = connection;
    this.methods = methods;
    this.paths =
        methods.stream()
            .map(method -> AsciiString.of("/" + method.descriptor().getFullMethodName()))
            .toList();
  }

  /**
   * Begins to serve direct calls on a connection that has grpc-java's handler.
   *
   * @param attributes of each call
   */
  public static void install(
      Channel channel, Attributes attributes, List<DirectMethod<?, ?>> methods) {
    ChannelHandlerContext grpc = channel.pipeline().context(Http2ConnectionHandler.class);
    if (grpc != null) { // null if closed
      DirectCalls calls = new DirectCalls(new DirectConnection(grpc, attributes), methods);
      calls.connection.http2().decoder().frameListener(calls);
      channel.pipeline().addBefore(grpc.name(), null, calls.new EndOfRead());
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx,
      int streamId,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean endOfStream)
      throws Http2Exception {
    Optional<DirectRequest> request =
        endOfStream || held.size() == MAX_HELD ? Optional.empty() : request(headers);
    if (request.isPresent()) {
      held.add(new Held(streamId, headers, request.get()));
      return;
    }
    Held before = take(streamId); // if these are trailers
    if (before != null) {
      passOn(before);
    }
    super.onHeadersRead(
        ctx, streamId, headers, dependency, weight, exclusive, padding, endOfStream);
  }

  private Optional<DirectRequest> request(Http2Headers headers) {
    int index = headers.path() == null ? -1 : paths.indexOf(AsciiString.of(headers.path()));
    return index < 0 ? Optional.empty() : DirectRequest.of(methods.get(index), headers);
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean endOfStream)
      throws Http2Exception {
    Held call = take(streamId);
    if (call != null) {
      if (endOfStream && isOneMessage(data) && start(call, call.request().method(), data)) {
        return data.readableBytes() + padding; // the client may send as much again
      }
      passOn(call);
    }
    return super.onDataRead(ctx, streamId, data, padding, endOfStream);
  }

  private Held take(int streamId) {
    for (int i = 0; i < held.size(); i++) {
      if (held.get(i).streamId() == streamId) {
        return held.remove(i);
      }
    }
    return null;
  }

  private static boolean isOneMessage(ByteBuf data) {
    int length = data.readableBytes() - MESSAGE_HEADER_BYTES;
    return length >= 0
        && data.getByte(data.readerIndex()) == 0
        && data.getInt(data.readerIndex() + 1) == length;
  }

  /** Returns false if the message is invalid, or too much work for the event loop. */
  private <Q, R extends MessageLite> boolean start(
      Held call, DirectMethod<Q, R> method, ByteBuf data) {
    byte[] bytes = new byte[data.readableBytes() - MESSAGE_HEADER_BYTES];
    data.getBytes(data.readerIndex() + MESSAGE_HEADER_BYTES, bytes);
    Q message;
    try {
      message = method.requests().parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
    if (!method.isShort().test(message)) {
      return false;
    }
    new DirectCall<>(connection, stream(call), method, call.request()).start(message);
    return true;
  }

  private Http2Stream stream(Held call) {
    return connection.http2().connection().stream(call.streamId());
  }

  private void passOn(Held call) throws Http2Exception {
    Http2Stream stream = stream(call);
    if (stream != null) { // else it was reset, and grpc-java would never learn of its end
      super.onHeadersRead(
          connection.context(),
          call.streamId(),
          call.headers(),
          0,
          Http2CodecUtil.DEFAULT_PRIORITY_WEIGHT,
          false,
          0,
          false);
    }
  }

  /** Passes on the calls whose message has not come: only then are they counted. */
  private final class EndOfRead extends ChannelInboundHandlerAdapter {
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
      while (!held.isEmpty()) {
        try {
          passOn(held.remove(0));
        } catch (Http2Exception e) {
          connection.http2().onError(connection.context(), false, e);
        }
      }
      ctx.fireChannelReadComplete();
    }
  }
}
