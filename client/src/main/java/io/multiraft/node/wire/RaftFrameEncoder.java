package io.multiraft.node.wire;

import io.multiraft.node.raft.LogEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.EncoderException;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes {@link RequestFrame}s, {@link ResponseFrame}s and {@link FrameBatch}es. Small frames are
 * gathered in one buffer until the next flush, since a connection carries those of thousands of
 * groups. Payloads of {@link #WRAPPED_PAYLOAD_BYTES} and more are not copied, but sent as separate
 * buffers.
 *
 * <p>Rejects frames above the body limit, which should be the smaller one of this node and the
 * peer. Each channel needs its own encoder. Runs on the channel's event loop.
 */
public final class RaftFrameEncoder extends ChannelOutboundHandlerAdapter {
  /**
   * Payloads from this size on are not copied; below it, copying is cheaper than another buffer.
   */
  public static final int WRAPPED_PAYLOAD_BYTES = 16 * 1024;

  /**
   * Larger frames get a buffer of their own. Also the size from which on the gathered frames go to
   * the channel, which counts them only then and may become unwritable.
   */
  private static final int MAX_GATHERED_BYTES = 64 * 1024;

  private static final int MIN_GATHERED_BYTES = 256;

  private final FrameChecksum checksum = new FrameChecksum();
  private final List<ByteBuf> wrapped = new ArrayList<>();
  private final List<Integer> wrappedAt = new ArrayList<>();
  private long maxBodyBytes;

  /** Frames since the last flush, null if there are none. */
  private ByteBuf gathered;

  /** How many bytes were gathered in this turn, and in the last one. */
  private int turnBytes;

  private int lastTurnBytes;

  /** Creates an encoder for a peer that accepts bodies of up to {@code maxBodyBytes}. */
  public RaftFrameEncoder(long maxBodyBytes) {
    limitBodyBytes(maxBodyBytes);
  }

  /** Sets the limit once the peer's is known. */
  public void limitBodyBytes(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("body limit of " + bytes + " bytes");
    }
    maxBodyBytes = Math.min(bytes, FrameLimits.LARGEST_BODY_BYTES);
  }

  /** Returns the body limit. */
  public long maxBodyBytes() {
    return maxBodyBytes;
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (!(message instanceof Frame frame)) {
      writeGathered(context);
      context.write(message, promise);
      return;
    }
    int bytes = copiedBytes(frame, WRAPPED_PAYLOAD_BYTES);
    boolean hasWrapped = bytes < frame.headerBytes() + frame.bodyBytes();
    if (hasWrapped || bytes > MAX_GATHERED_BYTES || !promise.isVoid()) {
      writeGathered(context);
      writeAlone(context, frame, bytes, promise);
      return;
    }
    if (gathered != null && gathered.writableBytes() < bytes) {
      writeGathered(context);
    }
    if (gathered == null) {
      int expected = Math.max(lastTurnBytes - turnBytes, turnBytes); // at least doubles
      int capacity = Math.max(bytes, Math.max(MIN_GATHERED_BYTES, expected));
      gathered = context.alloc().ioBuffer(capacity, capacity);
    }
    encode(frame, WRAPPED_PAYLOAD_BYTES, gathered);
    turnBytes = Math.min(MAX_GATHERED_BYTES, turnBytes + bytes);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    writeGathered(context);
    lastTurnBytes = turnBytes;
    turnBytes = 0;
    context.flush();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (gathered != null) {
      gathered.release();
      gathered = null;
    }
  }

  private void writeGathered(ChannelHandlerContext context) {
    if (gathered != null) {
      ByteBuf frames = gathered;
      gathered = null;
      context.write(frames, context.voidPromise());
    }
  }

  private void writeAlone(
      ChannelHandlerContext context, Frame frame, int bytes, ChannelPromise promise) {
    ByteBuf rest = context.alloc().ioBuffer(bytes, bytes);
    encode(frame, WRAPPED_PAYLOAD_BYTES, rest);
    for (int i = 0; i < wrapped.size(); i++) {
      ByteBuf before = rest.readRetainedSlice(wrappedAt.get(i) - rest.readerIndex());
      context.write(before, context.voidPromise());
      boolean last = i == wrapped.size() - 1 && !rest.isReadable();
      // Netty tells no void promise if it has no memory to copy the payload out of the heap.
      context.write(wrapped.get(i), (last ? promise : context.voidPromise()).unvoid());
    }
    wrapped.clear();
    wrappedAt.clear();
    if (rest.isReadable()) {
      context.write(rest, promise);
    } else {
      rest.release();
    }
  }

  /** Encodes a frame into one buffer, which the caller releases. */
  public static ByteBuf encode(ByteBufAllocator allocator, Frame frame) {
    RaftFrameEncoder encoder = new RaftFrameEncoder(FrameLimits.LARGEST_BODY_BYTES);
    int bytes = encoder.copiedBytes(frame, Integer.MAX_VALUE);
    ByteBuf out = allocator.ioBuffer(bytes, bytes);
    encoder.encode(frame, Integer.MAX_VALUE, out);
    return out;
  }

  /** Returns the size of a frame without payloads that are too large to be copied. */
  private int copiedBytes(Frame frame, int wrapFrom) {
    long bodyBytes = frame.bodyBytes();
    if (bodyBytes > maxBodyBytes) {
      throw new EncoderException(
          "%s: body of %d bytes, but the peer's limit is %d"
              .formatted(frame, bodyBytes, maxBodyBytes));
    }
    long copiedBytes = frame.headerBytes() + bodyBytes;
    if (bodyBytes >= wrapFrom && frame instanceof RequestFrame request) {
      for (LogEntry entry : request.entries()) {
        copiedBytes -= entry.payload().length >= wrapFrom ? entry.payload().length : 0;
      }
    }
    return (int) copiedBytes;
  }

  /**
   * Writes everything but large payloads, which are added to {@link #wrapped} with their positions.
   */
  private void encode(Frame frame, int wrapFrom, ByteBuf out) {
    int bodyBytes = (int) frame.bodyBytes();
    if (frame instanceof RequestFrame request) {
      writeRequest(request, bodyBytes, wrapFrom, out);
    } else if (frame instanceof ResponseFrame response) {
      writeResponse(response, bodyBytes, out);
    } else if (frame instanceof FrameBatch batch) {
      writeBatch(batch, bodyBytes, out);
    }
  }

  /** In the header, all fields but type, size, checksum and flags are 0. */
  private void writeBatch(FrameBatch batch, int bodyBytes, ByteBuf out) {
    boolean requests = batch.type().isRequest();
    int start = out.writerIndex();
    out.writeByte(requests ? 0 : 1).writeByte(batch.type().code());
    out.writeZero(
        requests ? 2 * Integer.BYTES + 4 * Long.BYTES : 2 * Integer.BYTES + 2 * Long.BYTES + 1);
    out.writeIntLE(bodyBytes);
    int checksumAt = out.writerIndex();
    out.writeIntLE(0).writeIntLE(batch.flags()).writeIntLE(0);
    for (Frame frame : batch.frames()) {
      if (frame instanceof RequestFrame request) {
        writeItem(request, out);
      } else if (frame instanceof ResponseFrame response) {
        writeItem(response, out);
      }
    }
    out.setIntLE(checksumAt, checksum.of(out, start, requests, batch.flags(), bodyBytes));
  }

  private static void writeItem(RequestFrame request, ByteBuf out) {
    out.writeByte(request.type().code()).writeIntLE(request.groupId());
    out.writeIntLE(request.sourceId()).writeIntLE(request.destinationId());
    out.writeLongLE(request.term()).writeLongLE(request.lastLogTerm());
    out.writeLongLE(request.lastLogIndex()).writeLongLE(request.commitIndex());
    out.writeLongLE(request.requestId());
  }

  private static void writeItem(ResponseFrame response, ByteBuf out) {
    out.writeByte(response.type().code()).writeIntLE(response.groupId());
    out.writeIntLE(response.sourceId()).writeIntLE(response.destinationId());
    out.writeLongLE(response.term()).writeLongLE(response.nextIndex());
    out.writeByte(response.accepted() ? 1 : 0).writeLongLE(response.requestId());
  }

  private void writeRequest(RequestFrame request, int bodyBytes, int wrapFrom, ByteBuf out) {
    int start = out.writerIndex();
    int flags = request.flags();
    out.writeByte(0).writeByte(request.type().code());
    out.writeIntLE(request.sourceId()).writeIntLE(request.destinationId());
    out.writeLongLE(request.term()).writeLongLE(request.lastLogTerm());
    out.writeLongLE(request.lastLogIndex()).writeLongLE(request.commitIndex());
    out.writeIntLE(bodyBytes);
    int checksumAt = out.writerIndex();
    out.writeIntLE(0).writeIntLE(flags);
    writeExtension(request, out);
    int bodyAt = out.writerIndex();
    if (request.meta() != null) {
      writeBlob(request.meta(), out);
    }
    List<LogEntry> entries = request.entries();
    for (int i = 0; i < entries.size(); i++) {
      byte[] payload = entries.get(i).payload();
      writeEntry(entries.get(i), flags, out);
      if (payload.length < wrapFrom) {
        out.writeBytes(payload);
      } else {
        wrapped.add(Unpooled.wrappedBuffer(payload));
        wrappedAt.add(out.writerIndex());
      }
    }
    out.setIntLE(
        checksumAt,
        wrapped.isEmpty()
            ? checksum.of(out, start, true, flags, bodyBytes)
            : checksumWithWrapped(out, start, bodyAt, flags));
  }

  /** Returns the checksum of a request with payloads that are in {@link #wrapped}. */
  private int checksumWithWrapped(ByteBuf out, int start, int bodyAt, int flags) {
    checksum.header(out, start, true, flags);
    if (FrameChecksum.coversBody(true, flags)) {
      int summedTo = bodyAt;
      for (int i = 0; i < wrapped.size(); i++) {
        checksum.add(out, summedTo, wrappedAt.get(i) - summedTo).add(wrapped.get(i).array());
        summedTo = wrappedAt.get(i);
      }
      checksum.add(out, summedTo, out.writerIndex() - summedTo);
    }
    return checksum.value();
  }

  private static void writeEntry(LogEntry entry, int flags, ByteBuf out) {
    out.writeLongLE(entry.term()).writeByte(entry.type());
    if ((flags & Flags.LOG_TIMESTAMP) != 0) {
      out.writeLongLE(entry.timestampMicros());
    }
    if ((flags & Flags.CRC_PAYLOAD) != 0) {
      out.writeByte(entry.hasCrc() ? 1 : 0).writeIntLE(entry.hasCrc() ? entry.payloadCrc() : 0);
    }
    out.writeIntLE(entry.payload().length);
  }

  private void writeResponse(ResponseFrame response, int bodyBytes, ByteBuf out) {
    int start = out.writerIndex();
    int flags = response.flags();
    out.writeByte(1).writeByte(response.type().code());
    out.writeIntLE(response.sourceId()).writeIntLE(response.destinationId());
    out.writeLongLE(response.term()).writeLongLE(response.nextIndex());
    out.writeByte(response.accepted() ? 1 : 0).writeIntLE(bodyBytes);
    int checksumAt = out.writerIndex();
    out.writeIntLE(0).writeIntLE(flags);
    writeExtension(response, out);
    if (response.meta() != null) {
      writeBlob(response.meta(), out);
    }
    if ((flags & Flags.INCLUDE_HINT) != 0) {
      out.writeShortLE(0).writeShortLE(Long.BYTES).writeLongLE(response.nextBatchBytesHint());
    }
    out.writeBytes(response.context());
    if (response.resultCode() != null) {
      out.writeIntLE(response.resultCode().value());
    }
    out.setIntLE(checksumAt, checksum.of(out, start, false, flags, bodyBytes));
  }

  private static void writeExtension(Frame frame, ByteBuf out) {
    if (frame.isExtended()) {
      out.writeIntLE(frame.groupId());
    }
    if (frame.hasRequestId()) {
      out.writeLongLE(frame.requestId());
    }
  }

  private static void writeBlob(byte[] blob, ByteBuf out) {
    out.writeIntLE(blob.length).writeBytes(blob);
  }
}
