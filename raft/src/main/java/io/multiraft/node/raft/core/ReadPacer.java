package io.multiraft.node.raft.core;

final class ReadPacer {
  private static final int PER = Integer.getInteger("x.per", 4);
  private static final int BURST = Integer.getInteger("x.burst", 2);
  private static final long MIN = Long.getLong("x.min", 500_000);
  private static final boolean SHORTEST = Boolean.getBoolean("x.shortest");
  private long roundTripNanos;
  private long freeNanos;
  private long answeredNanos;
  private long lastNanos;

  void answered(long sentNanos, long now) {
    lastNanos = now - sentNanos;
    roundTripNanos =
        SHORTEST && roundTripNanos > 0 ? Math.min(roundTripNanos, lastNanos) : lastNanos;
  }

  void sent(long now, boolean overlaps) {
    if (!overlaps) {
      answeredNanos = now;
    }
    freeNanos = (!overlaps || now - freeNanos > 0 ? now : freeNanos) + roundTripNanos / PER;
  }

  boolean mayOverlap(long now) {
    return roundTripNanos >= MIN
        && lastNanos < 3 * roundTripNanos
        && freeNanos - now <= BURST * roundTripNanos / PER;
  }
}
