package io.multiraft.node.etcd.transport;

import static io.multiraft.node.etcd.transport.DirectCalls.MESSAGE_HEADER_BYTES;
import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;

/**
 * The response of a direct call, written when flow control has room for it. If that holds for the
 * whole message, its frame and the trailers are a single write. The headers always pass Netty's
 * frame writer: it keeps HPACK's table, and tells grpc-java that the client may ping again.
 */
final class DirectResponse implements Http2RemoteFlowController.FlowControlled {
  private static final AsciiString STATUS = AsciiString.cached("grpc-status");
  private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");

  private static final Http2Headers HEADERS =
      ReadOnlyHttp2Headers.serverHeaders(
          true,
          HttpResponseStatus.OK.codeAsText(),
          HttpHeaderNames.CONTENT_TYPE,
          DirectRequest.GRPC);

  private static final Http2Headers TRAILERS =
      ReadOnlyHttp2Headers.trailers(true, STATUS, AsciiString.cached("0"));

  /** The same in HPACK, as a literal that is not added to the table (RFC 7541, section 6.2.2). */
  private static final byte[] ENCODED_TRAILERS =
      ("\0" + (char) STATUS.length() + STATUS + (char) 1 + "0").getBytes(US_ASCII);

  private static final int TRAILER_FRAME_BYTES = FRAME_HEADER_LENGTH + ENCODED_TRAILERS.length;

  /** A longer response has several buffers, since Netty pools no larger ones. */
  static final int MAX_BUFFER_BYTES = 1 << 20;

  private static final HexFormat ESCAPE = HexFormat.of().withUpperCase();

  private final DirectConnection connection;
  private final Http2ConnectionHandler http2;
  private final Http2Stream stream;

  /** A DATA frame with the whole message, and a HEADERS frame with the trailers. */
  private final ByteBuf frames;

  private final int dataBytes;
  private int writtenBytes;
  private ChannelFuture lastWrite;

  /** Encodes the message. Any thread; all else is for the event loop. */
  DirectResponse(DirectConnection connection, Http2Stream stream, MessageLite message) {
    this.connection = connection;
    this.http2 = connection.http2();
    this.stream = stream;
    int length = message.getSerializedSize();
    dataBytes = MESSAGE_HEADER_BYTES + length;
    int bytes = FRAME_HEADER_LENGTH + dataBytes + TRAILER_FRAME_BYTES;
    frames = allocate(connection.context().alloc(), bytes);
    writeFrameHeader(dataBytes, Http2FrameTypes.DATA, 0);
    frames.writeByte(0).writeInt(length);
    try {
      writeMessage(message, length);
    } catch (IOException e) {
      release();
      throw new UncheckedIOException(e);
    }

    writeFrameHeader(
        ENCODED_TRAILERS.length,
        Http2FrameTypes.HEADERS,
        Http2Flags.END_HEADERS | Http2Flags.END_STREAM);
    frames.writeBytes(ENCODED_TRAILERS);
  }

  private static ByteBuf allocate(ByteBufAllocator allocator, int bytes) {
    if (bytes <= MAX_BUFFER_BYTES) {
      return allocator.directBuffer(bytes, bytes);
    }
    CompositeByteBuf parts = allocator.compositeDirectBuffer(bytes / MAX_BUFFER_BYTES + 1);
    try {
      while (parts.capacity() < bytes) {
        parts.capacity(parts.capacity() + Math.min(MAX_BUFFER_BYTES, bytes - parts.capacity()));
      }
      return parts;
    } catch (OutOfMemoryError e) {
      parts.release();
      throw e;
    }
  }

  private void writeMessage(MessageLite message, int length) throws IOException {
    if (frames instanceof CompositeByteBuf) {
      message.writeTo(new ByteBufOutputStream(frames));
      return;
    }
    CodedOutputStream out =
        CodedOutputStream.newInstance(frames.nioBuffer(frames.writerIndex(), length));
    message.writeTo(out);
    out.flush();
    frames.writerIndex(frames.writerIndex() + length);
  }

  private void writeFrameHeader(int length, byte type, int flags) {
    frames.writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream.id());
  }

  @Override
  public int size() {
    return dataBytes - writtenBytes;
  }

  @Override
  public void write(ChannelHandlerContext ctx, int allowedBytes) {
    Http2FrameWriter writer = http2.encoder().frameWriter();
    if (writtenBytes == 0) {
      writer.writeHeaders(ctx, stream.id(), HEADERS, 0, false, connection.newPromise());
      stream.headersSent(false);
    }
    int count = Math.min(allowedBytes, size());
    int offset = frames.writerIndex() - TRAILER_FRAME_BYTES - size();
    writtenBytes += count;
    if (count == dataBytes && count <= Http2CodecUtil.MAX_FRAME_SIZE_LOWER_BOUND) {
      lastWrite = ctx.write(frames.retain(), connection.newPromise());
      return;
    }
    if (frames instanceof CompositeByteBuf parts) {
      // each by itself, so that it is freed once it is sent, and does not hold on to the others
      parts.decompose(offset, count).forEach(part -> writeData(ctx, part));
      parts.readerIndex(offset + count).discardReadComponents();
    } else {
      writeData(ctx, frames.slice(offset, count));
    }
    if (size() == 0) {
      lastWrite = writer.writeHeaders(ctx, stream.id(), TRAILERS, 0, true, connection.newPromise());
    }
  }

  private void writeData(ChannelHandlerContext ctx, ByteBuf data) {
    http2
        .encoder()
        .frameWriter()
        .writeData(ctx, stream.id(), data.retain(), 0, false, connection.newPromise());
  }

  @Override
  public void writeComplete() {
    release();
    http2.closeStreamLocal(stream, lastWrite);
  }

  /** Releases the memory. Once flow control has the response, that is up to it. */
  void release() {
    frames.release();
  }

  @Override
  public void error(ChannelHandlerContext ctx, Throwable cause) {
    release();
    if (stream.state() != Http2Stream.State.CLOSED) {
      http2.onError(ctx, true, cause);
    }
  }

  @Override
  public boolean merge(ChannelHandlerContext ctx, Http2RemoteFlowController.FlowControlled next) {
    return false;
  }

  /** Writes a response without a message, which gRPC calls trailers-only. */
  static void writeStatus(
      DirectConnection connection, Http2Stream stream, Status status, Metadata trailers) {
    ChannelHandlerContext ctx = connection.context();
    Http2Headers headers =
        new DefaultHttp2Headers().add(HEADERS).addInt(STATUS, status.getCode().value());
    if (status.getDescription() != null) {
      headers.add(MESSAGE, percentEncoded(status.getDescription()));
    }
    for (String name : trailers.keys()) {
      headers.add(name, trailers.getAll(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));
    }
    connection.http2().encoder().writeHeaders(ctx, stream.id(), headers, 0, true, ctx.newPromise());
  }

  private static String percentEncoded(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      if (each >= ' ' && each < '~' && each != '%') {
        encoded.append((char) each);
      } else {
        encoded.append('%').append(ESCAPE.toHexDigits(each));
      }
    }
    return encoded.toString();
  }
}
