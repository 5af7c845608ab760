package io.multiraft.node.runtime;

import io.multiraft.node.client.GroupReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other nodes about groups until they answer. A node that is away gets one probe at a time,
 * however many groups wait for it. Thread-safe.
 */
public final class PeerQueries {
  private static final Logger LOG = LoggerFactory.getLogger(PeerQueries.class);
  private static final int RETRY_MILLIS = 200;

  /** Any group will do, since a refusal is an answer, too. */
  private static final int PROBED_GROUP = 0;

  private record Query(int groupId, long deadlineNanos, CompletableFuture<GroupReport> answer) {}

  private final BiFunction<String, Integer, CompletableFuture<GroupReport>> askOnce;
  private final Executor later;
  private final LongSupplier nanoTime;

  /** By endpoint. Has an entry as long as a probe is planned or under way. Guards itself. */
  private final Map<String, List<Query>> waiting = new HashMap<>();

  /** The endpoint of each query that has not ended, whether it is under way or waiting. */
  private final Map<Query, String> open = new ConcurrentHashMap<>();

  /**
   * @param askOnce asks the node at an endpoint for its report on a group
   */
  public PeerQueries(BiFunction<String, Integer, CompletableFuture<GroupReport>> askOnce) {
    this(
        askOnce,
        CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS),
        System::nanoTime);
  }

  PeerQueries(
      BiFunction<String, Integer, CompletableFuture<GroupReport>> askOnce,
      Executor later,
      LongSupplier nanoTime) {
    this.askOnce = askOnce;
    this.later = later;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the node's report, or the failure of the first attempt that ends after the timeout.
   * Cancelling the future ends the attempts.
   */
  CompletableFuture<GroupReport> ask(String endpoint, int groupId, long timeoutMillis) {
    long deadlineNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    Query query = new Query(groupId, deadlineNanos, new CompletableFuture<>());
    open.put(query, endpoint);
    query.answer().whenComplete((report, failure) -> open.remove(query));
    send(endpoint, query);
    return query.answer();
  }

  /** Returns the endpoints whose answers are still awaited, sorted. */
  public List<String> unanswered() {
    return open.values().stream().distinct().sorted().toList();
  }

  private void send(String endpoint, Query query) {
    askOnce
        .apply(endpoint, query.groupId())
        .whenComplete(
            (report, failure) -> {
              if (failure == null) {
                query.answer().complete(report);
              } else if (!query.answer().isDone() && postpone(endpoint, query, failure)) {
                LOG.info("New groups wait for the node at {} ({})", endpoint, failure.getMessage());
              }
            });
  }

  /** Returns whether it is the first query that waits for this node. */
  private boolean postpone(String endpoint, Query query, Throwable failure) {
    if (nanoTime.getAsLong() - query.deadlineNanos() >= 0) {
      query.answer().completeExceptionally(failure);
      return false;
    }
    synchronized (waiting) {
      List<Query> queries = waiting.computeIfAbsent(endpoint, any -> new ArrayList<>());
      queries.add(query);
      if (queries.size() == 1) {
        later.execute(() -> probe(endpoint));
      }
      return queries.size() == 1;
    }
  }

  private void probe(String endpoint) {
    askOnce
        .apply(endpoint, PROBED_GROUP)
        .whenComplete(
            (report, failure) -> {
              for (Query query : takeOpen(endpoint)) {
                if (failure == null) {
                  send(endpoint, query);
                } else {
                  postpone(endpoint, query, failure);
                }
              }
            });
  }

  private List<Query> takeOpen(String endpoint) {
    synchronized (waiting) {
      return waiting.remove(endpoint).stream().filter(one -> !one.answer().isDone()).toList();
    }
  }
}
