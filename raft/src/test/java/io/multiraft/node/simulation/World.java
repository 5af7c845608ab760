package io.multiraft.node.simulation;

import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Time, chance and order of a simulation: events happen one after another, and everything that
 * happens is determined by the seed. What happened goes into a hash, so that two runs can be
 * compared, and as text to whoever wants to read it.
 */
final class World {
  static final long MICRO = 1_000;
  static final long MILLI = 1_000_000;

  private record Event(long atNanos, long number, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          (a, b) ->
              a.atNanos() != b.atNanos()
                  ? Long.compare(a.atNanos(), b.atNanos())
                  : Long.compare(a.number(), b.number()));
  private final SplittableRandom random;
  private final boolean trustsClocks;
  private final boolean hasStatesOnDisk;
  private final boolean damagesStates;
  private final boolean hasBursts;
  private final Consumer<String> traceSink;
  private long nowNanos;
  private long lastNumber;
  private long hash = 1;
  private Violation failure;

  /**
   * @param trace takes a line for each thing that happens, null for none
   */
  World(long seed, Consumer<String> trace) {
    this.random = new SplittableRandom(seed);
    this.trustsClocks = seed % 4 == 3;
    this.hasStatesOnDisk = seed % StatesOnDisk.EVERY == 0;
    this.damagesStates = seed % (StatesOnDisk.EVERY / 2) == 0;
    this.hasBursts = seed % Bursts.EVERY == Bursts.EVERY - 1;
    this.traceSink = trace;
  }

  long nowNanos() {
    return nowNanos;
  }

  SplittableRandom random() {
    return random;
  }

  /** From 0 (inclusive) to {@code bound} (exclusive), mostly small. */
  long skewed(long bound) {
    return (long) (bound * Math.pow(random.nextDouble(), 3));
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  void after(long nanos, Runnable action) {
    events.add(new Event(nowNanos + Math.max(0, nanos), ++lastNumber, action));
  }

  /** Lets the next event happen, if it is due by {@code untilNanos}; whether there was one. */
  boolean step(long untilNanos) {
    Event next = events.peek();
    if (next == null || next.atNanos() > untilNanos) {
      nowNanos = Math.max(nowNanos, untilNanos);
      return false;
    }
    events.remove();
    nowNanos = next.atNanos();
    addToHash(next.atNanos());
    addToHash(next.number());
    next.action().run();
    if (failure != null) {
      throw failure;
    }
    return true;
  }

  /**
   * Ends the run behind this event unless it holds. Where the caller is a future's or a pipeline's,
   * what is thrown is lost.
   */
  void require(boolean holds, String format, Object... arguments) {
    if (!holds) {
      fail(new Violation(format.formatted(arguments)));
    }
  }

  /** Ends the run behind this event; for those whose throws the nodes would take for their own. */
  void fail(Violation violation) {
    failure = failure == null ? violation : failure;
  }

  /** Whether clocks run nearly right and never jump, and leaders rely on that. */
  boolean trustsClocks() {
    return trustsClocks;
  }

  /** Whether most state machines keep their state on disk. */
  boolean hasStatesOnDisk() {
    return hasStatesOnDisk;
  }

  /** Whether snapshots are damaged, and states on disk lost. */
  boolean damagesStates() {
    return damagesStates;
  }

  /** Whether clients now and then start many large writes at once. */
  boolean hasBursts() {
    return hasBursts;
  }

  /** A fact becomes part of what two runs of a seed must have in common. */
  void addToHash(long fact) {
    hash = (hash ^ fact) * 0x9e3779b97f4a7c15L;
    hash ^= hash >>> 29;
  }

  long hash() {
    return hash;
  }

  boolean isTraced() {
    return traceSink != null;
  }

  /** Something to read about where the run goes wrong. */
  void trace(int node, Supplier<String> what) {
    if (traceSink != null) {
      String who = node == 0 ? "world" : "node " + node;
      traceSink.accept("%10.3f ms  %-6s  %s".formatted(nowNanos / (double) MILLI, who, what.get()));
    }
  }
}
