package io.multiraft.node.etcd.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Sends exactly the frames that a test asks for; those between two flushes are one packet. */
public final class Http2Client implements AutoCloseable {
  private static final int READ_TIMEOUT_MILLIS = 30_000;

  /**
   * @param headers decoded, if it is a HEADERS frame
   */
  record Frame(byte type, int flags, int streamId, byte[] payload, Http2Headers headers) {
    boolean endsStream() {
      return type == Http2FrameTypes.RST_STREAM
          || (type == Http2FrameTypes.HEADERS && (flags & Http2Flags.END_STREAM) != 0);
    }
  }

  /**
   * All that the server sent on a stream.
   *
   * @param headers null if there were only trailers
   * @param trailers null if the stream was reset
   */
  public record Response(Http2Headers headers, byte[] data, Http2Headers trailers) {
    /** Such as {@code 5 not found}, or {@code reset}. */
    public String status() {
      return trailers == null
          ? "reset"
          : (trailers.get("grpc-status") + " " + trailers.get("grpc-message", "")).strip();
    }
  }

  private final Socket socket;
  private final DataInputStream in;
  private final ByteBuf out = Unpooled.buffer();
  private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
  private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();

  /** Connects, and waits until the server has acknowledged the settings. */
  public Http2Client(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    in = new DataInputStream(socket.getInputStream());
    out.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
    exchangeSettings();
  }

  /** Like {@link #ping}, of which the server allows only a few. */
  void exchangeSettings() throws IOException {
    frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]).flush();
    awaitAcknowledged(Http2FrameTypes.SETTINGS);
  }

  /** The headers that etcd's Go client sends. */
  public static Http2Headers request(String method) {
    return new DefaultHttp2Headers(false)
        .method("POST")
        .scheme("http")
        .path("/etcdserverpb.KV/" + method)
        .authority("node:2379")
        .add("content-type", "application/grpc")
        .add("user-agent", "grpc-go/1.71.1")
        .add("te", "trailers")
        .add("client-api-version", "3.6.0");
  }

  /** A message with gRPC's prefix. */
  public static byte[] framed(byte[] message) {
    return ByteBuffer.allocate(5 + message.length)
        .put((byte) 0)
        .putInt(message.length)
        .put(message)
        .array();
  }

  Http2Client frame(byte type, int flags, int streamId, byte[] payload) {
    out.writeMedium(payload.length).writeByte(type).writeByte(flags).writeInt(streamId);
    out.writeBytes(payload);
    return this;
  }

  /** A frame whose payload is one number. */
  Http2Client frame(byte type, int streamId, int number) {
    return frame(type, 0, streamId, ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  Http2Client setting(char id, int value) throws Http2Exception {
    if (id == Http2CodecUtil.SETTINGS_HEADER_TABLE_SIZE) {
      decoder.configuration().maxHeaderTableSize(value);
    }
    byte[] setting = ByteBuffer.allocate(6).putChar(id).putInt(value).array();
    return frame(Http2FrameTypes.SETTINGS, 0, 0, setting);
  }

  Http2Client headers(int streamId, Http2Headers headers, boolean last) throws Http2Exception {
    ByteBuf block = Unpooled.buffer();
    encoder.encodeHeaders(streamId, headers, block);
    int flags = Http2Flags.END_HEADERS | (last ? Http2Flags.END_STREAM : 0);
    return frame(Http2FrameTypes.HEADERS, flags, streamId, ByteBufUtil.getBytes(block));
  }

  Http2Client data(int streamId, byte[] data, boolean last) {
    return frame(Http2FrameTypes.DATA, last ? Http2Flags.END_STREAM : 0, streamId, data);
  }

  /** Sends a whole call. */
  public Http2Client call(int streamId, Http2Headers headers, byte[] data)
      throws IOException, Http2Exception {
    return headers(streamId, headers, false).data(streamId, data, true).flush();
  }

  Http2Client flush() throws IOException {
    socket.getOutputStream().write(ByteBufUtil.getBytes(out));
    out.clear();
    return this;
  }

  /** Returns once the server has read all that was sent. No response may be under way. */
  void ping() throws IOException {
    frame(Http2FrameTypes.PING, 0, 0, new byte[8]).flush();
    awaitAcknowledged(Http2FrameTypes.PING);
  }

  private void awaitAcknowledged(byte type) throws IOException {
    for (Frame frame = read(); frame.type() != type || frame.flags() != Http2Flags.ACK; ) {
      if (frame.type() == Http2FrameTypes.DATA) {
        throw new IOException("unexpected data on stream " + frame.streamId());
      }
      frame = read();
    }
  }

  Frame read() throws IOException {
    int lengthAndType = in.readInt();
    byte type = (byte) lengthAndType;
    int flags = in.readUnsignedByte();
    int streamId = in.readInt();
    byte[] payload = in.readNBytes(lengthAndType >>> 8);
    if (payload.length > Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE) {
      throw new IOException("a frame of " + payload.length + " bytes");
    }
    try {
      Http2Headers headers =
          type == Http2FrameTypes.HEADERS
              ? decoder.decodeHeaders(streamId, Unpooled.wrappedBuffer(payload))
              : null;
      return new Frame(type, flags, streamId, payload, headers);
    } catch (Http2Exception e) {
      throw new IOException(e);
    }
  }

  /** Reads until a message arrives on any stream. */
  public void awaitMessage() throws IOException {
    Frame frame = read();
    while (frame.type() != Http2FrameTypes.DATA) {
      frame = read();
    }
  }

  /** Reads until the stream ends. No other response may be under way. */
  public Response response(int streamId) throws IOException {
    Http2Headers headers = null;
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    while (true) {
      Frame frame = read();
      boolean isResponse = frame.headers() != null || frame.type() == Http2FrameTypes.DATA;
      if (frame.streamId() != streamId) {
        if (isResponse) {
          throw new IOException("unexpected response on stream " + frame.streamId());
        }
      } else if (frame.endsStream()) {
        return new Response(headers, data.toByteArray(), frame.headers());
      } else if (frame.headers() != null) {
        headers = frame.headers();
      } else if (isResponse) {
        data.writeBytes(frame.payload());
        if ((frame.flags() & Http2Flags.END_STREAM) != 0) { // an error of HTTP
          return new Response(null, data.toByteArray(), headers);
        }
      }
    }
  }

  /** Reads until the server closes the connection. */
  void awaitEnd() throws IOException {
    in.transferTo(OutputStream.nullOutputStream());
  }

  /** Ends the connection without a word. */
  void disconnect() throws IOException {
    socket.close();
  }

  @Override
  public void close() throws IOException {
    disconnect();
  }
}
