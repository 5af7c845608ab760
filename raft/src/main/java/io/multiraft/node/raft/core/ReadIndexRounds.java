package io.multiraft.node.raft.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads that wait for a leader to confirm its leadership (Raft thesis, section 6.4). A read is
 * confirmed when a majority has answered a request that was sent after the read arrived. Reads that
 * arrive during a round of heartbeats wait together for the next round, which {@link
 * ReadIndexPacer} may let start early.
 */
final class ReadIndexRounds {
  /** The origin of a read. */
  sealed interface Reader {
    /** A read of this member. */
    record Local(long readId) implements Reader {}

    /** Reads of a follower, requested with this correlation. */
    record Remote(int serverId, long correlation) implements Reader {}
  }

  /** A confirmed read and its index. */
  record Confirmed(Reader reader, long readIndex) {}

  /** Readers that wait for responses to requests from {@code firstCorrelation} on. */
  private record Batch(long firstCorrelation, long readIndex, List<Reader> readers) {}

  private final ArrayDeque<Batch> batches = new ArrayDeque<>();
  private final ReadIndexPacer pacer = new ReadIndexPacer();
  private final int maxReaders;
  private int readers;
  private long openRound = Long.MIN_VALUE;

  ReadIndexRounds(int maxReaders) {
    this.maxReaders = maxReaders;
  }

  /**
   * A read arrives.
   *
   * @param nextCorrelation of the first request that can confirm it
   * @param readIndex not below the current commit index
   * @return whether there was room
   */
  boolean add(Reader reader, long nextCorrelation, long readIndex) {
    if (readers >= maxReaders) {
      return false;
    }
    readers++;
    Batch last = batches.peekLast();
    if (last != null && last.firstCorrelation == nextCorrelation && last.readIndex == readIndex) {
      last.readers.add(reader);
    } else {
      batches.addLast(new Batch(nextCorrelation, readIndex, new ArrayList<>(List.of(reader))));
    }
    return true;
  }

  boolean isEmpty() {
    return batches.isEmpty();
  }

  /** Whether reads wait for a round that can start now. */
  boolean needsRound(long correlationAckedByQuorum, long now) {
    return !batches.isEmpty()
        && batches.getLast().firstCorrelation > Math.max(correlationAckedByQuorum, openRound)
        && (correlationAckedByQuorum >= openRound || pacer.allowsAnother(now));
  }

  /** A new round sends every voter a request with this correlation or a higher one. */
  void roundStarts(long firstCorrelation, long correlationAckedByQuorum, long now) {
    pacer.sent(correlationAckedByQuorum >= openRound, now);
    openRound = firstCorrelation;
  }

  /** A majority has confirmed reads by answering requests from this time. */
  void roundEnded(long sentNanos, long now) {
    pacer.answered(sentNanos, now);
  }

  /**
   * Removes and returns the reads that are confirmed once a majority has answered this correlation.
   */
  List<Confirmed> confirmed(long correlationAckedByQuorum) {
    List<Confirmed> confirmed = new ArrayList<>();
    while (!batches.isEmpty() && batches.getFirst().firstCorrelation <= correlationAckedByQuorum) {
      Batch batch = batches.removeFirst();
      readers -= batch.readers.size();
      batch.readers.forEach(reader -> confirmed.add(new Confirmed(reader, batch.readIndex)));
    }
    return confirmed;
  }

  /** Removes and returns all reads because leadership ended. */
  List<Reader> takeAll() {
    List<Reader> all = new ArrayList<>(readers);
    batches.forEach(batch -> all.addAll(batch.readers));
    batches.clear();
    readers = 0;
    return all;
  }
}
