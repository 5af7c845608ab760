package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import io.multiraft.node.kv.KeyValueStateMachine.Listener;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The listeners of a store, indexed by the keys that concern them, so that a write wakes only
 * those. Any thread; positions and the index are guarded by this object's monitor.
 */
public final class StoreListeners {
  /**
   * Waking a listener costs about as much as this many steps in the index. If a search needs more,
   * all are woken instead, so that they do the rest of the search on their own threads.
   */
  private static final int STEPS_PER_WAKE = 8;

  /**
   * Each change gives the search one more step per this many listeners: if they were woken, each
   * would look it up. So with many listeners, even the largest batch is searched to its end.
   */
  private static final int LISTENERS_PER_STEP = 4;

  /** The group's writes wait for the search. */
  private static final int MAX_STEPS_PER_CHANGE = 16;

  /** Of a key. An event loop may wait for the monitor, so comparisons must be short. */
  private static final int MAX_INDEXED_BYTES = 256;

  static final int FEW_TO_WAKE = 64;

  /** Bounds the time that a write takes if it wakes all of them unexpectedly. */
  static final int MAX_IDLE_LISTENERS = 4_096;

  /** The keys that concern a listener, at first none, and how far it has read their changes. */
  public final class Subscription implements AutoCloseable {
    private final Listener listener;
    private final Set<RangeIndex.Entry<Subscription>> ranges = new HashSet<>();
    private long nextRevision;

    /** No later revision up to the searched one concerns the listener. */
    private long lastRevision = -1;

    /** A compaction waits until the listener has reached this revision; else 0. */
    private long awaitedRevision;

    private Subscription(Listener listener) {
      this.listener = listener;
    }

    /** Starts notifications. If the store is closed already, the listener is told immediately. */
    public void open() {
      all.add(this);
      if (closed) {
        listener.closed();
      }
    }

    /**
     * Adds keys, after {@link #open}. Their changes count from what {@link #nextRevision} returns
     * after this. The caller must then read the store: for the changes that are there already, of
     * any of its keys, it may not be woken.
     */
    public RangeIndex.Entry<Subscription> add(KeyRange keys) {
      synchronized (StoreListeners.this) {
        skipTo(searchedRevision + 1);
        lastRevision = searchEndRevision; // the unread ones were not searched for these keys
        RangeIndex.Entry<Subscription> entry = index.add(keys.widened(MAX_INDEXED_BYTES), this);
        ranges.add(entry);
        return entry;
      }
    }

    /** Removes keys that were added. */
    public void remove(RangeIndex.Entry<Subscription> keys) {
      synchronized (StoreListeners.this) {
        ranges.remove(keys);
        index.remove(keys);
      }
    }

    /**
     * Returns the first revision that the listener has to read, at most the newest one plus one.
     *
     * @param unread the listener has read everything before this revision
     */
    public long nextRevision(long unread) {
      synchronized (StoreListeners.this) {
        nextRevision = Math.max(nextRevision, unread);
        skipTo(searchedRevision + 1);
        if (awaitedRevision > 0 && nextRevision >= awaitedRevision) {
          awaitedRevision = 0;
          onReleased.run();
        }
        return nextRevision;
      }
    }

    /** Moves on, unless a change that concerns the listener is unread. */
    private void skipTo(long revision) {
      if (lastRevision < nextRevision) {
        nextRevision = Math.max(nextRevision, revision);
      }
    }

    private long neededRevision(long compactedRevision) {
      long unread = listener.nextRevision();
      synchronized (StoreListeners.this) {
        long needed = unread == Long.MAX_VALUE ? unread : nextRevision(unread);
        awaitedRevision = needed < compactedRevision ? compactedRevision : 0;
        return needed;
      }
    }

    /** The listener may still receive a concurrent notification. */
    @Override
    public void close() {
      all.remove(this);
      nextRevision(Long.MAX_VALUE); // releases what it has not read

      List<RangeIndex.Entry<Subscription>> left;
      synchronized (StoreListeners.this) {
        left = List.copyOf(ranges);
      }
      left.forEach(this::remove); // one by one, so that the writer does not wait for all
    }
  }

  /** Finds the listeners that the changes after the searched revision concern. */
  private final class Search {
    private final List<Listener> found = new ArrayList<>();
    private final int stepsPerChange =
        Math.min(MAX_STEPS_PER_CHANGE, all.size() / LISTENERS_PER_STEP);
    private long stepsLeft = (long) STEPS_PER_WAKE * all.size();

    /** Returns whether to go on with the next change. */
    boolean lookUp(KeyValue change, long newest) {
      long revision = change.getModRevision();
      stepsLeft += stepsPerChange;
      boolean goesOn =
          stepsLeft-- > 0
              && index.forEachAt(
                  change.getKey(),
                  subscription -> {
                    mark(subscription, revision, revision);
                    return stepsLeft-- > 0;
                  });
      if (!goesOn) {
        markAll(revision, newest);
      }
      return goesOn;
    }

    void markAll(long from, long to) {
      all.forEach(subscription -> mark(subscription, from, to));
    }

    private void mark(Subscription subscription, long from, long to) {
      if (subscription.lastRevision <= searchedRevision) {
        found.add(subscription.listener);
      }
      subscription.skipTo(from);
      subscription.lastRevision = to;
    }
  }

  private final Set<Subscription> all = ConcurrentHashMap.newKeySet();
  private final RangeIndex<Subscription> index = new RangeIndex<>();
  private final Runnable onReleased;

  /** Listeners were told of the changes up to here. */
  private long searchedRevision;

  /** Where the current search will end; between searches, the same as the above. */
  private long searchEndRevision;

  /** By the latest changes. Writer only. */
  private int woken;

  private volatile boolean closed;

  /**
   * @param onReleased called when a listener no longer needs compacted changes; must not block
   */
  StoreListeners(long revision, Runnable onReleased) {
    this.onReleased = onReleased;
    searchEndRevision = revision;
    searchedRevision = revision;
  }

  Subscription subscription(Listener listener) {
    return new Subscription(listener);
  }

  /**
   * Tells listeners of the changes since the last call, which the store must still have. Writer
   * only.
   */
  void changed(RevisionStore store) {
    long newest = store.revision();
    synchronized (this) {
      searchEndRevision = newest;
      if (all.isEmpty() || newest == searchedRevision) {
        searchedRevision = newest;
        return;
      }
    }
    Search search = new Search();
    store.forEachChange(
        searchedRevision + 1,
        newest,
        change -> {
          synchronized (this) { // not for the whole search: one command may delete all keys
            return search.lookUp(change, newest);
          }
        });
    synchronized (this) {
      searchedRevision = newest;
    }
    woken = search.found.size();
    search.found.forEach(Listener::advanced);
  }

  /** Whether the next changes will wake few listeners, judged by the latest ones. Writer only. */
  boolean expectsFewToWake() {
    return all.size() <= (woken <= FEW_TO_WAKE ? MAX_IDLE_LISTENERS : FEW_TO_WAKE);
  }

  /** Tells all listeners that the state was replaced by that of this revision. */
  void replaced(long revision) {
    synchronized (this) {
      new Search().markAll(searchedRevision + 1, revision);
      searchEndRevision = revision;
      searchedRevision = revision;
    }
    all.forEach(subscription -> subscription.listener.advanced());
  }

  /**
   * Wakes the listeners that need compacted changes; returns the oldest revision that any needs.
   */
  long wakeLagging(long compactedRevision) {
    long oldest = Long.MAX_VALUE;
    for (Subscription subscription : all) {
      long needed = subscription.neededRevision(compactedRevision);
      if (needed < compactedRevision) {
        subscription.listener.advanced();
      }
      oldest = Math.min(oldest, needed);
    }
    return oldest;
  }

  int size() {
    return all.size();
  }

  /** How many watches of clients the listeners serve. */
  int watches() {
    return all.stream().mapToInt(one -> one.listener.watches()).sum();
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
    all.forEach(subscription -> subscription.listener.closed());
  }
}
