package io.multiraft.node.wire;

import io.multiraft.node.wire.FrameException.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.Objects;

/**
 * Decodes the {@link RequestFrame}s of an incoming connection, or the {@link ResponseFrame}s of an
 * outgoing one. Checks the header against the limits, and its checksum if that does not cover the
 * body, before it waits for the body. So memory grows only as bytes are received.
 *
 * <p>A NuRaft leader sends a fixed number of entries whatever their size. If a request is too
 * large, the decoder keeps the first entries and discards the rest as it arrives. The leader learns
 * from the response what to send next.
 *
 * <p>An invalid frame causes one {@link FrameException} in {@code exceptionCaught}; all later input
 * is discarded. Runs on the channel's event loop.
 */
public final class RaftFrameDecoder extends ByteToMessageDecoder {
  private static final int TYPE_OFFSET = 1;
  private static final int REQUEST_BODY_BYTES_OFFSET = 42;
  private static final int RESPONSE_BODY_BYTES_OFFSET = 27;
  private static final byte REQUEST_MARKER = 0;
  private static final byte RESPONSE_MARKER = 1;
  private static final int LARGE_BUFFER_BYTES = 8 << 20;

  private final boolean requests;
  private final FrameLimits limits;
  private final FrameParser parser;
  private final FrameChecksum checksum = new FrameChecksum();
  private final int legacyHeaderBytes;
  private final int bodyBytesOffset;
  private AppendResponseListener appendResponses;
  private boolean capablePeer;
  private boolean headerVerified;
  private boolean broken;
  private long frames;

  /** The kept part of a request whose rest is being discarded; null if there is none. */
  private RequestFrame truncated;

  private int restBytes;
  private int claimedChecksum;
  private int truncatedBodyBytes;

  private RaftFrameDecoder(boolean requests, FrameLimits limits) {
    this.requests = requests;
    this.limits = limits;
    this.parser = new FrameParser(limits);
    legacyHeaderBytes =
        requests ? RequestFrame.LEGACY_HEADER_BYTES : ResponseFrame.LEGACY_HEADER_BYTES;
    bodyBytesOffset = requests ? REQUEST_BODY_BYTES_OFFSET : RESPONSE_BODY_BYTES_OFFSET;
    setCumulator(this::cumulate);
  }

  /** Returns a decoder for an incoming connection. */
  public static RaftFrameDecoder ofRequests(FrameLimits limits) {
    return new RaftFrameDecoder(true, limits);
  }

  /** Returns a decoder for an outgoing connection. */
  public static RaftFrameDecoder ofResponses(FrameLimits limits) {
    return new RaftFrameDecoder(false, limits);
  }

  /** Accepts Multiraft's own frames from now on: the peer has sent its {@link Hello}. */
  public void markPeerCapable() {
    capablePeer = true;
  }

  /** Offers batched responses to appends to a listener first. The order of all responses stays. */
  public void offerAppendResponsesTo(AppendResponseListener listener) {
    appendResponses = Objects.requireNonNull(listener);
  }

  /** Returns the buffered bytes of an incomplete frame. */
  public long incompleteBytes() {
    return (long) actualReadableBytes() + (truncated == null ? 0 : limits.maxBodyBytes());
  }

  /** Returns the body size of the last truncated request; 0 if there was none. */
  public int truncatedBodyBytes() {
    return truncatedBodyBytes;
  }

  /** Returns the number of frames decoded so far. */
  public long frames() {
    return frames;
  }

  /** Grows a large buffer by half. Netty would add 4 MiB at a time, and copy it each time. */
  private ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf held, ByteBuf arrived) {
    int bytes = held.readableBytes();
    boolean grows = bytes >= LARGE_BUFFER_BYTES && held.writableBytes() < arrived.readableBytes();
    if (grows && bytes < limits.maxBodyBytes() && held.refCnt() == 1) {
      held.ensureWritable(Math.min(bytes / 2, limits.maxBodyBytes() - bytes), false);
    }
    return MERGE_CUMULATOR.cumulate(allocator, held, arrived);
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
    if (broken) {
      in.skipBytes(in.readableBytes());
      return;
    }
    try {
      if (truncated == null ? next(in, out) : skipRest(in, out)) {
        frames++;
        headerVerified = false;
      }
    } catch (FrameException e) {
      broken = true;
      in.skipBytes(in.readableBytes());
      throw e;
    }
  }

  @Override
  protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
    if (in.isReadable()) {
      decode(ctx, in, out);
    }
    if (out.isEmpty() && in.isReadable()) {
      int left = in.readableBytes();
      broken = true;
      in.skipBytes(left);
      throw new FrameException(
          Reason.CUT_SHORT,
          "frame %d: the connection ended after %d of its bytes".formatted(frames, left));
    }
  }

  /** Decodes the next frame or batch. Returns false if it is incomplete. */
  private boolean next(ByteBuf in, List<Object> out) {
    int start = in.readerIndex();
    if (in.readableBytes() <= TYPE_OFFSET) {
      return false;
    }
    MessageType type = checkedType(in, start);
    if (in.readableBytes() < legacyHeaderBytes) {
      return false;
    }
    int flags = in.getIntLE(start + legacyHeaderBytes - Integer.BYTES);
    boolean mayBeCut = mayBeTruncated(type, flags);
    int bodyBytes = checkedBodyBytes(in, start, type, mayBeCut);
    checkExtension(flags, type);
    int headerBytes = legacyHeaderBytes + Flags.extensionBytes(flags);
    if (in.readableBytes() < headerBytes) {
      return false;
    }
    boolean coversBody = FrameChecksum.coversBody(requests, flags);
    if (!coversBody && !headerVerified) {
      checkChecksum(in, start, type, checksum.header(in, start, requests, flags).value());
      headerVerified = true;
    }
    if (bodyBytes > limits.maxBodyBytes()) {
      return truncate(in, type, flags, bodyBytes, out);
    }
    if (in.readableBytes() - headerBytes < bodyBytes) {
      return false;
    }
    if (coversBody) {
      checkChecksum(in, start, type, checksum.of(in, start, requests, flags, bodyBytes));
    }
    parser.begin(type, in, frames, start + headerBytes + bodyBytes);
    if (type.isBatch()) {
      parser.batch(out, appendResponses);
    } else {
      out.add(requests ? parser.request() : parser.response());
    }
    return true;
  }

  private boolean mayBeTruncated(MessageType type, int flags) {
    return !capablePeer
        && !Flags.isExtended(flags)
        && (type == MessageType.APPEND_ENTRIES_REQUEST || type == MessageType.SYNC_LOG_REQUEST);
  }

  /** Keeps what fits of an oversized request, once that is received. */
  private boolean truncate(
      ByteBuf in, MessageType type, int flags, int bodyBytes, List<Object> out) {
    int start = in.readerIndex();
    int keptBytes = limits.maxBodyBytes();
    if (type == MessageType.APPEND_ENTRIES_REQUEST) {
      checkFirstEntry(in, start + legacyHeaderBytes, type, flags);
    }
    if (in.readableBytes() - legacyHeaderBytes < keptBytes) {
      return false;
    }
    if (FrameChecksum.coversBody(requests, flags)) {
      checksum.header(in, start, requests, flags).add(in, start + legacyHeaderBytes, keptBytes);
    }
    claimedChecksum = in.getIntLE(start + bodyBytesOffset + Integer.BYTES);
    parser.begin(type, in, frames, start + legacyHeaderBytes + keptBytes);
    truncated = parser.truncatedRequest();
    restBytes = bodyBytes - keptBytes;
    truncatedBodyBytes = bodyBytes;
    return skipRest(in, out);
  }

  /** Rejects an oversized first entry: the leader would send it again and again. */
  private void checkFirstEntry(ByteBuf in, int bodyStart, MessageType type, int flags) {
    int arrived = in.writerIndex() - bodyStart;
    int fields = RequestFrame.entryBytes(flags);
    if ((flags & Flags.INCLUDE_META) != 0) {
      fields += Integer.BYTES + (arrived < Integer.BYTES ? 0 : in.getIntLE(bodyStart));
    }
    if (fields < 0 || fields > limits.maxBodyBytes() || arrived < fields) {
      return; // incomplete, or rejected by the parser
    }
    int payloadBytes = in.getIntLE(bodyStart + fields - Integer.BYTES);
    if (payloadBytes > limits.maxBodyBytes() - fields) {
      throw new FrameException(
          Reason.BODY_SIZE,
          "frame %d, %s: an entry of %d bytes, %d are allowed with all that is in front of it"
              .formatted(frames, type, payloadBytes, limits.maxBodyBytes()));
    }
  }

  /**
   * Discards the rest of a truncated request. Returns the kept part once the rest has been
   * received.
   */
  private boolean skipRest(ByteBuf in, List<Object> out) {
    boolean coversBody = FrameChecksum.coversBody(requests, truncated.flags());
    int bytes = Math.min(restBytes, in.readableBytes());
    if (coversBody) {
      checksum.add(in, in.readerIndex(), bytes);
    }
    in.skipBytes(bytes);
    restBytes -= bytes;
    if (restBytes > 0) {
      return false;
    }
    if (coversBody) {
      checkChecksum(truncated.type(), claimedChecksum, checksum.value());
    }
    out.add(truncated);
    truncated = null;
    return true;
  }

  private MessageType checkedType(ByteBuf in, int start) {
    byte marker = in.getByte(start);
    byte expected = requests ? REQUEST_MARKER : RESPONSE_MARKER;
    if (marker != expected) {
      throw new FrameException(
          Reason.MARKER,
          "frame %d, byte 0: marker 0x%02x where %s starts with 0x%02x"
              .formatted(frames, marker, requests ? "a request" : "a response", expected));
    }
    int code = in.getUnsignedByte(start + TYPE_OFFSET);
    MessageType type = MessageType.ofCode(code);
    if (type == null || type.isRequest() != requests) {
      throw new FrameException(
          Reason.TYPE,
          "frame %d, byte 1: %d is not the type of %s"
              .formatted(frames, code, requests ? "a request" : "a response"));
    }
    if (type.isMultiraftOnly() && !capablePeer) {
      throw new FrameException(
          Reason.TYPE, "frame %d, byte 1: %s from a peer without hello".formatted(frames, type));
    }
    return type;
  }

  private int checkedBodyBytes(ByteBuf in, int start, MessageType type, boolean mayBeCut) {
    int bodyBytes = in.getIntLE(start + bodyBytesOffset);
    int most = mayBeCut ? FrameLimits.LARGEST_BODY_BYTES : limits.maxBodyBytes();
    int allowed = type.isHeaderOnly() ? 0 : most;
    if (type.isBatch()) {
      allowed = Math.min(allowed, FrameBatch.MAX_FRAMES * FrameBatch.itemBytes(type));
    }
    if (bodyBytes < 0 || bodyBytes > allowed) {
      throw new FrameException(
          Reason.BODY_SIZE,
          "frame %d, %s, byte %d: body of %d bytes, allowed are 0 to %d"
              .formatted(frames, type, bodyBytesOffset, bodyBytes, allowed));
    }
    return bodyBytes;
  }

  /** NuRaft servers may set unknown bits; Multiraft nodes know 0x100. */
  private void checkExtension(int flags, MessageType type) {
    if (capablePeer && (flags & Flags.FORM) == Flags.REQUEST_ID) {
      throw new FrameException(
          Reason.EXTENSION,
          "frame %d, %s, byte %d: request id without group id"
              .formatted(frames, type, legacyHeaderBytes - Integer.BYTES));
    }
  }

  private void checkChecksum(ByteBuf in, int start, MessageType type, int computed) {
    checkChecksum(type, in.getIntLE(start + bodyBytesOffset + Integer.BYTES), computed);
  }

  private void checkChecksum(MessageType type, int claimed, int computed) {
    if (claimed != computed) {
      throw new FrameException(
          Reason.CHECKSUM,
          "frame %d, %s, byte %d: checksum %08x, computed %08x"
              .formatted(frames, type, bodyBytesOffset + Integer.BYTES, claimed, computed));
    }
  }
}
