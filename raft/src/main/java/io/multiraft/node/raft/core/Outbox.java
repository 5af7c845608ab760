package io.multiraft.node.raft.core;

import java.util.ArrayList;
import java.util.List;

/** Collects messages and results for the next {@link Ready}, and numbers requests. */
final class Outbox {
  // Null if empty: a turn asks thousands of groups, and mostly there are one or two.
  private List<Outgoing> messages;
  private List<Outgoing> durableMessages;
  private List<ReadResult> reads;
  private List<Integer> snapshotsWanted;
  private long nextCorrelation;

  /**
   * Starts an empty outbox.
   *
   * @param firstCorrelation random, so that responses to requests from before a restart are not
   *     mistaken for current ones
   */
  Outbox(long firstCorrelation) {
    nextCorrelation = firstCorrelation;
  }

  /** Returns a correlation for a new request. */
  long takeCorrelation() {
    return nextCorrelation++;
  }

  /** Returns the correlation of the next request; all earlier requests have lower ones. */
  long nextCorrelation() {
    return nextCorrelation;
  }

  void sendNow(int toServerId, RaftMessage message) {
    messages = append(messages, new Outgoing(toServerId, message));
  }

  void sendWhenDurable(int toServerId, RaftMessage message) {
    durableMessages = append(durableMessages, new Outgoing(toServerId, message));
  }

  void answerRead(ReadResult result) {
    reads = append(reads, result);
  }

  void wantSnapshot(int serverId) {
    snapshotsWanted = append(snapshotsWanted, serverId);
  }

  boolean isEmpty() {
    return messages == null && durableMessages == null && reads == null && snapshotsWanted == null;
  }

  /** Returns null if there are none, like the following methods. */
  List<Outgoing> takeMessages() {
    List<Outgoing> taken = messages;
    messages = null;
    return taken;
  }

  List<Outgoing> takeDurableMessages() {
    List<Outgoing> taken = durableMessages;
    durableMessages = null;
    return taken;
  }

  List<ReadResult> takeReads() {
    List<ReadResult> taken = reads;
    reads = null;
    return taken;
  }

  List<Integer> takeSnapshotsWanted() {
    List<Integer> taken = snapshotsWanted;
    snapshotsWanted = null;
    return taken;
  }

  /** Returns the list with one more element: immutable up to two, and from then on mutable. */
  private static <T> List<T> append(List<T> list, T element) {
    if (list == null) {
      return List.of(element);
    } else if (list.size() == 1) {
      return List.of(list.get(0), element);
    }
    List<T> more = list.size() == 2 ? new ArrayList<>(list) : list;
    more.add(element);
    return more;
  }
}
