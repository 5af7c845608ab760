package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps large values in pieces. G1 divides the heap into regions, often of 1 MiB, and gives an
 * array of half that size regions of its own. Such a value would take up to twice what the quota
 * counts.
 */
final class LargeValues {
  static final int MAX_WHOLE_BYTES = 128 << 10;
  private static final int PIECE_BYTES = 32 << 10;

  private LargeValues() {}

  static boolean isLarge(ByteString value) {
    return value.size() > MAX_WHOLE_BYTES;
  }

  /** Returns a copy that shares nothing with the value: one array, or pieces if it is large. */
  static ByteString copy(ByteString value) {
    return isLarge(value) ? split(value) : copyWhole(value);
  }

  static ByteString copyWhole(ByteString bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
  }

  /** Returns a copy that consists of small arrays. */
  static ByteString split(ByteString value) {
    List<ByteString> pieces = new ArrayList<>();
    for (int from = 0; from < value.size(); from += PIECE_BYTES) {
      ByteString piece = value.substring(from, Math.min(from + PIECE_BYTES, value.size()));
      pieces.add(copyWhole(piece));
    }
    return ByteString.copyFrom(pieces); // joins them without copying
  }
}
