package io.multiraft.node.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * The checksum of a frame (wire protocol, sections 2.3 and 12.1): one CRC-32 stream over the
 * header's fields before the checksum, the extension, and with {@link Flags#CRC_ENTIRE} the body.
 * In legacy responses, it never covers the body. Use one instance for each direction of a
 * connection.
 */
final class FrameChecksum {
  /** Request bytes before the checksum field. */
  static final int REQUEST_COVERED_BYTES = 46;

  /** Response bytes before the checksum field. */
  static final int RESPONSE_COVERED_BYTES = 31;

  private final CRC32 crc = new CRC32();

  static boolean coversBody(boolean request, int flags) {
    return (flags & Flags.CRC_ENTIRE) != 0 && (request || Flags.isExtended(flags));
  }

  /** Returns the checksum of a frame that is in one buffer as a whole. */
  int of(ByteBuf buffer, int start, boolean request, int flags, int bodyBytes) {
    if (buffer.hasArray() || buffer.nioBufferCount() != 1) {
      header(buffer, start, request, flags);
      if (coversBody(request, flags)) {
        add(buffer, bodyStart(start, request, flags), bodyBytes);
      }
      return value();
    }
    int coveredBytes = request ? REQUEST_COVERED_BYTES : RESPONSE_COVERED_BYTES;
    int legacyBytes = legacyBytes(request);
    int restBytes = Flags.extensionBytes(flags) + (coversBody(request, flags) ? bodyBytes : 0);
    ByteBuffer frame = buffer.internalNioBuffer(start, legacyBytes + restBytes);
    int at = frame.position();
    if (restBytes <= AlignedCrc.MAX_BYTES - coveredBytes) {
      return AlignedCrc.ofThread().of(frame, at, coveredBytes, at + legacyBytes, restBytes);
    }
    crc.reset();
    crc.update(frame.limit(at + coveredBytes));
    crc.update(frame.limit(at + legacyBytes + restBytes).position(at + legacyBytes));
    return value();
  }

  private static int legacyBytes(boolean request) {
    return request ? RequestFrame.LEGACY_HEADER_BYTES : ResponseFrame.LEGACY_HEADER_BYTES;
  }

  private static int bodyStart(int start, boolean request, int flags) {
    return start + legacyBytes(request) + Flags.extensionBytes(flags);
  }

  /** Starts the checksum with the header at {@code start}. Add the body afterwards. */
  FrameChecksum header(ByteBuf buffer, int start, boolean request, int flags) {
    crc.reset();
    add(buffer, start, request ? REQUEST_COVERED_BYTES : RESPONSE_COVERED_BYTES);
    int extensionBytes = Flags.extensionBytes(flags);
    if (extensionBytes != 0) {
      add(buffer, start + legacyBytes(request), extensionBytes);
    }
    return this;
  }

  FrameChecksum add(ByteBuf buffer, int start, int bytes) {
    if (bytes == 0) {
      return this;
    }
    if (buffer.hasArray()) {
      crc.update(buffer.array(), buffer.arrayOffset() + start, bytes);
    } else if (buffer.nioBufferCount() == 1) {
      crc.update(buffer.internalNioBuffer(start, bytes));
    } else {
      for (ByteBuffer part : buffer.nioBuffers(start, bytes)) {
        crc.update(part);
      }
    }
    return this;
  }

  FrameChecksum add(byte[] bytes) {
    crc.update(bytes, 0, bytes.length);
    return this;
  }

  int value() {
    return (int) crc.getValue();
  }
}
