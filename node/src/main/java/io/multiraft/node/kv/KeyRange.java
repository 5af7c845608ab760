package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The range of keys that a request selects with {@code key} and {@code range_end}.
 *
 * @param from first key
 * @param to end of the range, exclusive; empty for all keys from {@code from} on
 */
public record KeyRange(ByteString from, Optional<ByteString> to) implements KeySet {
  /** Compares unsigned bytes. */
  static final Comparator<ByteString> ORDER = KeyRange::compare;

  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** Up to this length, comparing single bytes is faster than comparing buffers. */
  private static final int SHORT_BYTES = 256;

  /** A concatenated string is copied for its buffer, unless the chunk lies in one of its parts. */
  private static final int CHUNK_BYTES = 16 << 10;

  /** All keys. */
  public static final KeyRange ALL = new KeyRange(ByteString.EMPTY, Optional.empty());

  /** Supports etcd's three forms: one key, [key, rangeEnd), and all keys from key on for "\0". */
  public static KeyRange of(ByteString key, ByteString rangeEnd) {
    if (rangeEnd.isEmpty()) {
      return new KeyRange(key, Optional.of(key.concat(ZERO)));
    }
    return new KeyRange(key, rangeEnd.equals(ZERO) ? Optional.empty() : Optional.of(rangeEnd));
  }

  /** The keys that begin with a prefix. */
  public static KeyRange ofPrefix(ByteString prefix) {
    for (int last = prefix.size() - 1; last >= 0; last--) {
      byte next = (byte) (prefix.byteAt(last) + 1);
      if (next != 0) {
        return new KeyRange(
            prefix,
            Optional.of(prefix.substring(0, last).concat(ByteString.copyFrom(new byte[] {next}))));
      }
    }
    return new KeyRange(prefix, Optional.empty());
  }

  /** Returns a range that covers this one, and whose ends have at most this length. */
  KeyRange widened(int maxBytes) {
    return new KeyRange(
        from.substring(0, Math.min(from.size(), maxBytes)),
        to.flatMap(end -> end.size() > maxBytes ? ofPrefix(end.substring(0, maxBytes)).to() : to));
  }

  /** Whether the range contains all keys of the other, which has some. */
  boolean covers(KeyRange other) {
    boolean endsBefore =
        to.isEmpty() || (other.to.isPresent() && compare(other.to.get(), to.get()) <= 0);
    return contains(other.from) && endsBefore && !other.isEmpty();
  }

  @Override
  public List<KeyRange> ranges() {
    return List.of(this);
  }

  @Override
  public boolean contains(ByteString key) {
    return compare(from, key) <= 0 && (to.isEmpty() || compare(key, to.get()) < 0);
  }

  /** Whether the range contains no key. */
  public boolean isEmpty() {
    return to.isPresent() && compare(from, to.get()) >= 0;
  }

  static int compare(ByteString left, ByteString right) {
    int common = Math.min(left.size(), right.size());
    int at = mismatch(left, right, common);
    return at < common
        ? Byte.compareUnsigned(left.byteAt(at), right.byteAt(at))
        : left.size() - right.size();
  }

  /** Returns the first index at which the strings differ, or {@code end}. */
  private static int mismatch(ByteString left, ByteString right, int end) {
    int shortEnd = Math.min(end, SHORT_BYTES);
    for (int i = 0; i < shortEnd; i++) {
      if (left.byteAt(i) != right.byteAt(i)) {
        return i;
      }
    }
    for (int start = shortEnd; start < end; start += CHUNK_BYTES) {
      int offset = chunk(left, start, end).mismatch(chunk(right, start, end));
      if (offset >= 0) {
        return start + offset;
      }
    }
    return end;
  }

  private static ByteBuffer chunk(ByteString bytes, int start, int end) {
    return bytes.substring(start, Math.min(end, start + CHUNK_BYTES)).asReadOnlyByteBuffer();
  }
}
