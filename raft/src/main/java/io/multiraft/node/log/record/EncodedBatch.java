package io.multiraft.node.log.record;

import io.multiraft.node.raft.LogEntry;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The encoded records of a batch, in parts: small payloads are copied next to their headers, large
 * ones are referenced.
 *
 * @param parts the parts in order; readers use duplicates of them
 * @param length bytes of all parts, a multiple of eight
 * @param crc CRC-32C of all parts
 */
public record EncodedBatch(List<ByteBuffer> parts, int length, int crc) {
  /** 1 GiB, as the largest segment. */
  static final int MAX_BYTES = 1 << 30;

  public static final EncodedBatch EMPTY = new EncodedBatch(List.of(), 0, 0);

  /** From this size on, copying a payload costs more than another part. */
  private static final int REFERENCED_PAYLOAD_BYTES = 8 << 10;

  /** Whether the entry's payload is referenced rather than copied. */
  public static boolean isReferenced(LogEntry entry) {
    return entry.payload().length >= REFERENCED_PAYLOAD_BYTES;
  }

  public static int paddedLength(long bytes) {
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "batch of " + bytes + " bytes exceeds the limit of " + MAX_BYTES);
    }
    return (int) (bytes + 7) & ~7;
  }

  /** Collects parts. */
  public static final class Builder {
    private final List<ByteBuffer> parts = new ArrayList<>();
    private final CRC32C crc = new CRC32C();
    private final CRC32C entryCrc = new CRC32C();
    private final ByteBuffer buffer;
    private int partStart;
    private int length;

    /**
     * @param copies has room for everything that is copied; the parts refer to it
     */
    public Builder(byte[] copies) {
      buffer = ByteBuffer.wrap(copies).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Offset of the next record in the body. */
    public int length() {
      return length + buffer.position() - partStart;
    }

    public ByteBuffer buffer() {
      return buffer;
    }

    public void putEntry(int groupId, long index, LogEntry entry) {
      EntryCodec.putEntryHeader(buffer, groupId, index, entry, entryCrc);
      if (isReferenced(entry)) {
        endPart();
        add(ByteBuffer.wrap(entry.payload()));
      } else {
        buffer.put(entry.payload());
      }
    }

    public EncodedBatch build() {
      int padding = paddedLength(length()) - length();
      for (int i = 0; i < padding; i++) {
        buffer.put(EntryCodec.PADDING);
      }
      endPart();
      return new EncodedBatch(parts, length, (int) crc.getValue());
    }

    private void endPart() {
      if (buffer.position() > partStart) {
        add(buffer.slice(partStart, buffer.position() - partStart));
        partStart = buffer.position();
      }
    }

    private void add(ByteBuffer part) {
      parts.add(part);
      crc.update(part.duplicate());
      length += part.remaining();
    }
  }
}
