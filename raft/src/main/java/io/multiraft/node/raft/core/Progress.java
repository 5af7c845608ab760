package io.multiraft.node.raft.core;

/**
 * What a leader knows of one follower, as in etcd. It probes with one request at a time until it
 * knows where the logs match. Then it streams up to a window of requests. It sends no entries while
 * the follower needs a snapshot.
 */
final class Progress {
  private enum Mode {
    PROBE,
    STREAM,
    SNAPSHOT
  }

  /** An age longer than any timeout, but far from an overflow of the clock. */
  private static final long NEVER_NANOS = Long.MAX_VALUE / 4;

  private final int serverId;
  private final long firstCorrelation;

  @Prefetched private final InFlightRequests inFlight = new InFlightRequests();

  private Mode mode = Mode.PROBE;
  private long matchIndex;
  private long nextIndex;
  private long entriesSentNanos;
  private long heardNanos;
  private long presumedAliveNanos;
  private long ackedCorrelation = Long.MIN_VALUE;
  private long ackedSentNanos;
  private long matchCorrelation;

  /** Of the latest request whose entries did not arrive; counts while that is in flight. */
  private long undeliveredCorrelation = Long.MIN_VALUE;

  private long announcedCommitIndex;

  /** An early commit has overtaken this entry, and so would the next until that arrives. */
  private long overtakenIndex;

  private long overtakenNanos;

  private boolean snapshotRequested;
  private boolean demandsSnapshot;
  private int snapshotFailures;
  private long snapshotRetryNanos;
  private long pausedUntilNanos;
  private boolean awaitsCommits;
  private long lostToIndex;
  private long logLossTerm;
  private long maxBatchBytes;
  private boolean removed;
  private long removalIndex;
  private long removalCorrelation;
  private long removalNoticeDeadlineNanos;
  private LoadedEntries loaded;
  private int meanLoadedBytes;

  /** Small after a full connection, where what was read and not sent is read again. */
  private int maxLoadedRequests = Integer.MAX_VALUE;

  /**
   * @param firstCorrelation of the first request to this follower; responses to older ones come
   *     from a server that had its id before
   */
  Progress(int serverId, long nextIndex, long firstCorrelation, long nowNanos) {
    this.serverId = serverId;
    this.nextIndex = nextIndex;
    this.firstCorrelation = firstCorrelation;
    this.heardNanos = nowNanos;
    this.presumedAliveNanos = nowNanos;
    this.pausedUntilNanos = nowNanos;
    this.ackedSentNanos = nowNanos - NEVER_NANOS;
    this.entriesSentNanos = nowNanos - NEVER_NANOS;
  }

  int serverId() {
    return serverId;
  }

  long firstCorrelation() {
    return firstCorrelation;
  }

  /**
   * Returns the highest index up to which the follower's durable log is known to equal the
   * leader's.
   */
  long matchIndex() {
    return matchIndex;
  }

  /** Returns the index of the next entry to send. */
  long nextIndex() {
    return nextIndex;
  }

  /** Returns when the last request with entries, or probe, was sent. */
  long entriesSentNanos() {
    return entriesSentNanos;
  }

  /** Returns when the follower last answered. */
  long heardNanos() {
    return heardNanos;
  }

  boolean hasAnswered() {
    return ackedCorrelation != Long.MIN_VALUE;
  }

  /** Returns the highest correlation that the follower answered in the leader's term. */
  long ackedCorrelation() {
    return ackedCorrelation;
  }

  /**
   * Returns when the request of {@link #ackedCorrelation} was sent; very long ago if there is none.
   */
  long ackedSentNanos() {
    return ackedSentNanos;
  }

  /** Whether it is not known yet where the follower's log matches the leader's. */
  boolean isMatchUnknown() {
    return mode == Mode.PROBE && nextIndex > matchIndex + 1;
  }

  /** Whether requests are pipelined. */
  boolean isStreaming() {
    return mode == Mode.STREAM;
  }

  /** Whether a request with entries, or a probe, is unanswered. */
  boolean hasEntriesInFlight() {
    return inFlight.appends() > 0;
  }

  /** Returns how many more full requests fit into the window. */
  long freeRequests(RaftLimits limits) {
    return Math.min(
        limits.maxInFlightMessages() - inFlight.appends(),
        (limits.maxInFlightBytes() - inFlight.bytes()) / batchBytes(limits.maxAppendBytes()));
  }

  /** Returns the payload bytes of the unanswered requests that begin at or before this entry. */
  long inFlightBytesUpTo(long index) {
    return inFlight.bytesUpTo(index);
  }

  void loaded(LoadedEntries entries) {
    loaded = entries;
    meanLoadedBytes = entries.meanBytes();
    maxLoadedRequests = (int) Math.min(Integer.MAX_VALUE, 2L * maxLoadedRequests);
  }

  /** Returns for how many requests entries may be read from disk at once. */
  int maxLoadedRequests() {
    return maxLoadedRequests;
  }

  /** Returns the mean size of the entries last read from disk for this follower; 0 if unknown. */
  int meanLoadedBytes() {
    return meanLoadedBytes;
  }

  /** Returns what was read from disk for this follower since the last call; null if nothing. */
  LoadedEntries takeLoaded() {
    LoadedEntries taken = loaded;
    loaded = null;
    return taken;
  }

  /** Whether one more request with entries may be sent. */
  boolean canSendEntries(RaftConfig config, long now) {
    if (maxBatchBytes < 0 || now - pausedUntilNanos < 0) {
      return false;
    }
    if (mode != Mode.STREAM) {
      return mode == Mode.PROBE && inFlight.appends() == 0;
    }
    return inFlight.appends() < config.limits().maxInFlightMessages()
        && inFlight.bytes() < config.limits().maxInFlightBytes();
  }

  /**
   * Sets how many payload bytes a NuRaft server accepts in a request: 0 for no limit, negative for
   * no entries.
   */
  void limitBatchBytes(long bytes) {
    maxBatchBytes = bytes;
  }

  boolean limitsBatchBytes() {
    return maxBatchBytes != 0;
  }

  /** Sets whether the follower wants new commit indices at once. */
  void awaitsCommits(boolean awaits) {
    awaitsCommits = awaits;
  }

  boolean awaitsCommits() {
    return awaitsCommits;
  }

  /**
   * The follower lost committed entries that it had acknowledged.
   *
   * @param commitIndex up to which it must get them again
   * @param term the follower's
   */
  void markLogLost(long commitIndex, long term) {
    lostToIndex = commitIndex;
    logLossTerm = term;
  }

  /** Whether the follower still lacks lost entries. */
  boolean hasLostLog() {
    return matchIndex < lostToIndex;
  }

  /** Returns the follower's term when the loss was found. */
  long logLossTerm() {
    return logLossTerm;
  }

  /** Returns the correlation of the first request sent after {@link #matchIndex} was known. */
  long matchCorrelation() {
    return matchCorrelation;
  }

  /** {@link #matchIndex} is known to all requests from this one on. */
  void matchAdvanced(long nextCorrelation) {
    matchCorrelation = nextCorrelation;
  }

  /** Returns how many payload bytes a request may have. */
  long batchBytes(long maxBytes) {
    return maxBatchBytes > 0 ? Math.min(maxBatchBytes, maxBytes) : maxBytes;
  }

  /** Whether the follower lacks the commit index of entries that it has. */
  boolean lacksCommit(long commitIndex) {
    return Math.min(commitIndex, matchIndex) > announcedCommitIndex;
  }

  /**
   * Whether the follower waits for the commit index of entries that it has not acknowledged. It
   * holds the responses until they are durable, so the window limits these heartbeats too. An entry
   * that was overtaken may have arrived long before a slow disk lets the follower say so.
   */
  boolean awaitsEarlyCommit(long commitIndex, RaftConfig config, long now) {
    return awaitsCommits
        && inFlight.size() < config.limits().maxInFlightMessages()
        && mode == Mode.STREAM
        && !removed
        && (matchIndex >= overtakenIndex || now - overtakenNanos >= config.heartbeatNanos())
        && Math.min(commitIndex, nextIndex - 1) > Math.max(announcedCommitIndex, matchIndex);
  }

  /** Whether the follower has the whole log and the commit index, and no request is pending. */
  boolean isUpToDateWith(long lastIndex, long commitIndex) {
    return mode == Mode.STREAM
        && matchIndex == lastIndex
        && inFlight.appends() == 0
        && announcedCommitIndex >= Math.min(commitIndex, matchIndex);
  }

  /** The follower sent a response other than to an append. */
  void heard(long now) {
    heardNanos = now;
  }

  /** The group was quiescent and the follower's node has answered meanwhile. */
  void presumedAlive(long now) {
    presumedAliveNanos = now;
  }

  /** Returns when the follower last answered, or its node did while the group was quiescent. */
  long aliveNanos() {
    return heardNanos - presumedAliveNanos > 0 ? heardNanos : presumedAliveNanos;
  }

  /** A request with entries was sent. */
  void sentEntries(
      long correlation, long prevIndex, long lastIndex, long bytes, long commitIndex, long now) {
    inFlight.addAppend(correlation, prevIndex, lastIndex, bytes, now);
    entriesSentNanos = now;
    announcedCommitIndex = Math.max(announcedCommitIndex, Math.min(commitIndex, lastIndex));
    if (mode == Mode.STREAM) {
      nextIndex = lastIndex + 1;
    }
  }

  void sentHeartbeat(long correlation, long index, long commitIndex, long now, int maxHeartbeats) {
    inFlight.addHeartbeat(correlation, index, now, maxHeartbeats);
    announcedCommitIndex = Math.max(announcedCommitIndex, Math.min(commitIndex, index));
  }

  /**
   * The follower accepted a request of this term. This also counts for the log if the request had
   * expired, but not as a sign of life.
   */
  void accepted(long correlation, long newMatchIndex, long now) {
    int answered = inFlight.find(correlation);
    if (answered >= 0) {
      answered(answered, now);
    }
    demandsSnapshot = false;
    matchIndex = Math.max(matchIndex, newMatchIndex);
    nextIndex = Math.max(nextIndex, matchIndex + 1);
    if (mode == Mode.PROBE && nextIndex == matchIndex + 1) {
      mode = Mode.STREAM;
    }
    inFlight.removeCovered(correlation, matchIndex);
  }

  /**
   * The follower's log does not have the entry before the request's.
   *
   * @param hint next index to try according to the follower, 0 if unknown
   */
  void rejected(long correlation, long hint, long now) {
    int sent = inFlight.find(correlation);
    if (sent < 0) {
      return;
    }
    boolean heartbeat = inFlight.isHeartbeat(sent);
    long prevIndex = inFlight.previousIndex(sent);
    answered(sent, now);
    if (heartbeat && prevIndex > matchIndex) {
      // It overtook its entries, so the follower did not take even the acknowledged ones for
      // committed.
      announcedCommitIndex = 0;
      overtakenIndex = Math.max(overtakenIndex, prevIndex);
      overtakenNanos = now;
    }
    if (heartbeat || mode == Mode.SNAPSHOT) {
      return;
    }
    // Use the hint if it is lower, otherwise go back by one entry (wire protocol, section 8.1).
    long lower = hint > 0 && hint <= prevIndex ? hint : prevIndex;
    probeFrom(Math.max(lower, matchIndex + 1));
  }

  /**
   * A NuRaft server refused the entries for a reason other than its log: sends them again after a
   * pause.
   */
  void refused(long correlation, long now, long pauseNanos) {
    int sent = inFlight.find(correlation);
    if (sent >= 0) {
      boolean heartbeat = inFlight.isHeartbeat(sent);
      answered(sent, now);
      if (!heartbeat && mode != Mode.SNAPSHOT) {
        probeFrom(matchIndex > 0 ? matchIndex + 1 : nextIndex);
        pausedUntilNanos = now + pauseNanos;
      }
    }
  }

  /** The entries of this request did not reach the follower. */
  void undelivered(long correlation) {
    undeliveredCorrelation = Math.max(undeliveredCorrelation, correlation);
  }

  /**
   * This request and the later ones with entries were not sent. They are made again after {@link
   * #resume}, or at the given time. Earlier ones stay in flight.
   */
  void postponed(long correlation, long untilNanos) {
    int unsent = inFlight.firstAppendFrom(correlation);
    if (unsent >= 0) {
      nextIndex = Math.max(inFlight.previousIndex(unsent), matchIndex) + 1;
      inFlight.removeAppendsFrom(unsent);
      announcedCommitIndex = 0;
      pausedUntilNanos = untilNanos;
      maxLoadedRequests = 1;
    }
  }

  void resume(long now) {
    pausedUntilNanos = now;
  }

  /** Requests may be lost: probes the follower's log again. */
  void probeAgain() {
    announcedCommitIndex = 0;
    if (mode != Mode.SNAPSHOT) {
      probeFrom(mode == Mode.PROBE ? nextIndex : matchIndex + 1);
    }
  }

  /** The follower needs a snapshot because its next entries are compacted. */
  void needsSnapshot(long now) {
    probeFrom(nextIndex);
    mode = Mode.SNAPSHOT;
    snapshotRequested = false;
    snapshotRetryNanos = now;
  }

  /** A NuRaft server that has begun to receive a snapshot takes no entries until it has one. */
  void demandsSnapshot(long now) {
    demandsSnapshot = true;
    if (mode != Mode.SNAPSHOT) {
      needsSnapshot(now);
    }
  }

  /** Whether the follower waits for a snapshot although a log with this first index would do. */
  boolean canSkipSnapshot(long firstIndex) {
    return mode == Mode.SNAPSHOT && !demandsSnapshot && matchIndex >= firstIndex - 1;
  }

  boolean isInSnapshot() {
    return mode == Mode.SNAPSHOT;
  }

  /** Whether to request a snapshot for the follower now. */
  boolean wantsSnapshot(long now) {
    return mode == Mode.SNAPSHOT && !snapshotRequested && now - snapshotRetryNanos >= 0;
  }

  /** Whether its snapshot is being sent, or waits for its turn. */
  boolean isSnapshotRequested() {
    return mode == Mode.SNAPSHOT && snapshotRequested;
  }

  void snapshotRequested() {
    snapshotRequested = true;
  }

  /** The follower has a snapshot that ends at {@code index}. Probes its log after that. */
  void snapshotSent(long index) {
    if (mode == Mode.SNAPSHOT) {
      snapshotFailures = 0;
      demandsSnapshot = false;
      probeFrom(Math.max(index, matchIndex) + 1);
    }
  }

  /** The follower did not get its snapshot. It is requested again with a growing delay. */
  void snapshotFailed(long now, long firstBackOffNanos, long maxBackOffNanos) {
    if (mode == Mode.SNAPSHOT) {
      snapshotRequested = false;
      long backOff = firstBackOffNanos << Math.min(snapshotFailures, 10);
      snapshotRetryNanos = now + Math.min(backOff, maxBackOffNanos);
      snapshotFailures++;
    }
  }

  /**
   * The follower was removed by a configuration change.
   *
   * @param index up to which the log is committed, including that change
   * @param nextCorrelation of the first request that covers the change
   * @param untilNanos when to stop sending
   */
  void removed(long index, long nextCorrelation, long untilNanos) {
    if (!removed) {
      removed = true;
      removalIndex = index;
      removalCorrelation = nextCorrelation;
      removalNoticeDeadlineNanos = untilNanos;
    }
  }

  boolean isRemoved() {
    return removed;
  }

  /** Returns when to stop sending to the removed member. */
  long removalNoticeDeadlineNanos() {
    return removalNoticeDeadlineNanos;
  }

  /** Whether a removed member that took this request has committed its removal. */
  boolean knowsOfRemoval(long correlation, long coveredIndex) {
    return removed && correlation >= removalCorrelation && coveredIndex >= removalIndex;
  }

  /**
   * Whether to probe again, because the follower has answered a request that was sent at least
   * {@code gapNanos} after the oldest unanswered append. That alone shows no loss: heartbeats
   * overtake entries that wait for a slow link or disk. So some entries must be undelivered, or the
   * append is a probe without any.
   */
  boolean hasSkippedEntries(long gapNanos) {
    int oldest = inFlight.oldestAppend();
    return oldest >= 0
        && ackedSentNanos - inFlight.sentNanos(oldest) >= gapNanos
        && (inFlight.find(undeliveredCorrelation) >= 0 || !inFlight.hasEntries(oldest));
  }

  /** Whether a heartbeat that needs no sync and was sent after this time is unanswered. */
  boolean hasHeartbeatInFlight(long afterNanos) {
    return inFlight.hasHeartbeatAfter(afterNanos, matchIndex);
  }

  /** Expires requests older than {@code maxAgeNanos}. */
  void expire(long now, long maxAgeNanos) {
    if (inFlight.expire(now, maxAgeNanos)) {
      probeAgain();
    }
  }

  private void probeFrom(long index) {
    mode = Mode.PROBE;
    nextIndex = index;
    inFlight.removeAppendsFrom(0);
  }

  /** The follower has answered a request, which is not in flight any more. */
  private void answered(int sent, long now) {
    heardNanos = now;
    if (inFlight.correlation(sent) > ackedCorrelation) {
      ackedCorrelation = inFlight.correlation(sent);
      ackedSentNanos = inFlight.sentNanos(sent);
    }
    inFlight.remove(sent);
  }
}
