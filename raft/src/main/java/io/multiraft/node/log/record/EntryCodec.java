package io.multiraft.node.log.record;

import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * The bytes of entries and hard states (docs/storage.md, "Records"). All numbers are little-endian.
 * Every record starts with its type, three bytes that depend on the type, and the length of the
 * rest.
 */
public final class EntryCodec {
  /** Pads a body to a multiple of eight bytes. */
  public static final byte PADDING = 0;

  public static final byte ENTRY = 1;
  public static final byte HARD_STATE = 2;

  public static final int PREFIX_BYTES = 8;
  public static final int ENTRY_HEADER_BYTES = 44;
  public static final int HARD_STATE_BYTES = 32;

  private static final int HAS_CRC = 0x01;
  private static final int ENTRY_CRC_OFFSET = 40;

  private EntryCodec() {}

  /** The record of an entry without its payload. */
  public record EntryHeader(
      int groupId,
      long index,
      long term,
      byte type,
      long timestampMicros,
      boolean hasCrc,
      int payloadCrc,
      int payloadLength,
      int recordCrc) {}

  public static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  public static int entryBytes(LogEntry entry) {
    return ENTRY_HEADER_BYTES + entry.payload().length;
  }

  /**
   * Writes everything but the payload; the checksum covers both.
   *
   * @param out has an array
   */
  static void putEntryHeader(ByteBuffer out, int groupId, long index, LogEntry entry, CRC32C crc) {
    int start = out.position();
    int kind = ENTRY | (entry.hasCrc() ? HAS_CRC : 0) << 8 | (entry.type() & 0xff) << 16;
    // Whole longs: the checksum reads them at once, and would wait for smaller stores to finish.
    out.putLong(pair(kind, entryBytes(entry) - PREFIX_BYTES));
    out.putLong(pair(groupId, entry.payloadCrc()));
    out.putLong(index).putLong(entry.term()).putLong(entry.timestampMicros());
    crc.reset();
    crc.update(out.array(), out.arrayOffset() + start, out.position() - start);
    crc.update(entry.payload(), 0, entry.payload().length);
    out.putInt((int) crc.getValue());
  }

  private static long pair(int first, int second) {
    return Integer.toUnsignedLong(first) | (long) second << Integer.SIZE;
  }

  /** Reads the header at the buffer's position, which does not change. */
  public static EntryHeader entryHeader(ByteBuffer in) {
    int at = in.position();
    if (in.get(at) != ENTRY || in.get(at + 3) != 0 || (in.get(at + 1) & ~HAS_CRC) != 0) {
      throw new IllegalArgumentException("invalid header of an entry");
    }
    int payloadLength = in.getInt(at + 4) + PREFIX_BYTES - ENTRY_HEADER_BYTES;
    if (payloadLength < 0) {
      throw new IllegalArgumentException("entry with a payload of " + payloadLength + " bytes");
    }
    return new EntryHeader(
        in.getInt(at + 8),
        in.getLong(at + 16),
        in.getLong(at + 24),
        in.get(at + 2),
        in.getLong(at + 32),
        in.get(at + 1) == HAS_CRC,
        in.getInt(at + 12),
        payloadLength,
        in.getInt(at + ENTRY_CRC_OFFSET));
  }

  /** The checksum of the header at the buffer's position and the payload. */
  public static int entryCrc(ByteBuffer header, byte[] payload) {
    CRC32C crc = new CRC32C();
    crc.update(header.slice(header.position(), ENTRY_CRC_OFFSET));
    crc.update(payload);
    return (int) crc.getValue();
  }

  public static void putHardState(ByteBuffer out, int groupId, HardState state) {
    putPrefix(out, HARD_STATE, HARD_STATE_BYTES - PREFIX_BYTES);
    out.putInt(groupId).putInt(state.votedFor());
    out.putLong(state.term()).putLong(state.commitIndex());
  }

  /** Writes the first eight bytes of a record without flags. */
  static void putPrefix(ByteBuffer out, byte type, int length) {
    out.putInt(type & 0xff).putInt(length);
  }
}
