package io.multiraft.node.group.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * The part of a snapshot's file that may be on its way. It starts with one piece and doubles with
 * each round trip, so that a link that fails under a full window still makes progress.
 */
final class SendWindow {
  static final int PIECE_BYTES = 128 << 10;

  /** Unanswered pieces of one transfer (wire protocol, section 12.4). */
  static final int MAX_PIECES = 32;

  /** Pieces that take longer only queue on a slow link, ahead of those of other groups. */
  private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long fileBytes;
  private final int maxPieces;
  private int pieces = 1;
  private long storedOffset;
  private long nextOffset;

  SendWindow(long offset, long fileBytes, int maxPieces) {
    this.fileBytes = fileBytes;
    this.maxPieces = maxPieces;
    this.storedOffset = offset;
    this.nextOffset = offset;
  }

  /** The first byte that has not been taken. */
  long nextOffset() {
    return nextOffset;
  }

  /** Returns how many more bytes may be sent, and counts them as sent. */
  int take() {
    long from = nextOffset;
    nextOffset = Math.max(from, Math.min(fileBytes, storedOffset + (long) pieces * PIECE_BYTES));
    return (int) (nextOffset - from);
  }

  /** The receiver has stored another piece, which ends at this offset and was sent so long ago. */
  void stored(long offset, long delayNanos) {
    storedOffset = Math.max(storedOffset, offset);
    pieces =
        delayNanos > MAX_DELAY_NANOS ? Math.max(1, pieces - 1) : Math.min(maxPieces, pieces + 1);
  }
}
