package io.multiraft.bench;

import java.util.concurrent.TimeUnit;

/** Tells from its rounds when a system is warm: Java's compilers take little of its CPU time. */
final class WarmUp {
  /** Compilers work in bursts, so their share counts only over this long. */
  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int MAX_COMPILER_PERCENT = 10;

  private long nanos;
  private double cpuMicros;
  private double compilerMicros;

  void add(Finding.Round round) {
    long requests = Math.max(1, round.load().requests());
    nanos += round.load().nanos();
    cpuMicros += requests * round.serverCpuMicros();
    compilerMicros += requests * round.compilerCpuMicros();
  }

  /** A compiler that gives way to the load does its work afterwards. */
  void addPause(long compilerNanos) {
    compilerMicros += compilerNanos / 1e3;
  }

  /** Judges the rounds since the last judgement, if they are long enough. */
  boolean isDone() {
    if (nanos < WINDOW_NANOS) {
      return false;
    }
    boolean calm = 100 * compilerMicros <= MAX_COMPILER_PERCENT * cpuMicros;
    nanos = 0;
    cpuMicros = 0;
    compilerMicros = 0;
    return calm;
  }
}
