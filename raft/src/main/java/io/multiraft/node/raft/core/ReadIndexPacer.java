package io.multiraft.node.raft.core;

/**
 * Decides whether reads may ask for a read index while an earlier request is unanswered. Over a
 * long link that saves them up to a round trip. Where answers are slow because nodes are busy, it
 * would only add to their load, so the reads wait and share the next request.
 */
final class ReadIndexPacer {
  /** On shorter links, more requests cost more time than they save. */
  private static final long MIN_ROUND_TRIP_NANOS = 2_000_000;

  private static final int REQUESTS_PER_ROUND_TRIP = 8;

  /** Requests that may leave early. No timer sends one that is held back; the next input does. */
  private static final int BURST = 2;

  /** The shortest round trip counts for one to two windows, since leaders and routes change. */
  private static final int WINDOW_ANSWERS = 128;

  /** The shortest recent round trip, which is taken for that of the link; 0 if unknown. */
  private long linkNanos;

  private long shortestInWindowNanos = Long.MAX_VALUE;
  private int answersInWindow;
  private long lastRoundTripNanos;
  private long waitingSinceNanos;
  private long nextRequestNanos;

  /** Whether a request may leave now although others are unanswered. */
  boolean allowsAnother(long now) {
    return linkNanos >= MIN_ROUND_TRIP_NANOS
        && Math.max(lastRoundTripNanos, now - waitingSinceNanos) < 2 * linkNanos
        && nextRequestNanos - now <= BURST * intervalNanos();
  }

  private long intervalNanos() {
    return linkNanos / REQUESTS_PER_ROUND_TRIP;
  }

  /**
   * A request leaves.
   *
   * @param alone whether all earlier ones are answered or given up
   */
  void sent(boolean alone, long now) {
    if (alone) {
      waitingSinceNanos = now;
    }
    if (alone || now - nextRequestNanos > 0) {
      nextRequestNanos = now;
    }
    nextRequestNanos += intervalNanos();
  }

  void answered(long sentNanos, long now) {
    waitingSinceNanos = now;
    lastRoundTripNanos = now - sentNanos;
    shortestInWindowNanos = Math.min(shortestInWindowNanos, lastRoundTripNanos);
    linkNanos = linkNanos == 0 ? lastRoundTripNanos : Math.min(linkNanos, lastRoundTripNanos);
    if (++answersInWindow == WINDOW_ANSWERS) {
      linkNanos = shortestInWindowNanos;
      shortestInWindowNanos = Long.MAX_VALUE;
      answersInWindow = 0;
    }
  }
}
