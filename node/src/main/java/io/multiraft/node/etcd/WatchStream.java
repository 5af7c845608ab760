package io.multiraft.node.etcd;

import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.RaftException;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.RequestMemoryLimit;
import io.multiraft.node.etcd.transport.UnreadEvents;
import io.multiraft.node.kv.AuthState;
import io.multiraft.node.kv.Changes;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.RangeIndex;
import io.multiraft.node.kv.StoreListeners;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's watch stream with all its watches.
 *
 * <p>Events are not queued. A watch is a position in the store's history, from which the stream
 * reads on whenever the client can receive more. So a slow client costs no memory, but a compaction
 * cancels the watches whose events it has not read. As in etcd, synced watches share one position.
 * Unsynced ones, which started in the past or fell behind, have their own positions and catch up
 * one after the other. Writes to other keys do not wake the stream: its subscription skips them.
 *
 * <p>All work is done by {@link #run}, on a worker, never concurrently for the same stream. Only it
 * accesses the watches and writes to the client. Everything else just schedules it. The next client
 * request is read after the previous one was answered.
 */
final class WatchStream implements KeyValueStateMachine.Listener, StreamObserver<WatchRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(WatchStream.class);
  private static final int MAX_MATCHES_PER_RUN = 20_000;

  /** Clients then create their watches again, and learn which are refused. */
  private static final Status ACCESS_CHANGED =
      Status.UNAVAILABLE.withDescription("etcdserver: users or roles have changed; watch again");

  private final GroupEndpoint group;
  private final KeyValueStateMachine store;
  private final StoreListeners.Subscription subscription;
  private final UnreadEvents unread;
  private final WatchSender sender;
  private final ServerCallStreamObserver<WatchResponse> client;
  private final Executor workers;
  private final Caller caller = Caller.current();
  private final RequestMemoryLimit memoryLimit;
  private final Runnable onEnd;

  private final ConcurrentLinkedQueue<WatchRequest> requests = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean runScheduled = new AtomicBoolean();
  private final AtomicBoolean progressDue = new AtomicBoolean();
  private final AtomicReference<Optional<Status>> end = new AtomicReference<>();
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile boolean halfClosed;

  /** Whether watches may have been allowed by users and roles that were out of date. */
  private volatile boolean mayHaveLagged;

  private AuthState checkedAuth;

  private final Map<Long, Watch> watches = new HashMap<>();

  /** Size of the map, for other threads. */
  private volatile int watchCount;

  private final WatchSet synced = new WatchSet();
  private final Set<Watch> unsynced = new LinkedHashSet<>();
  private volatile long syncedNextRevision;
  private long lastId = -1;

  /** All keys, while a progress request waits for revisions that may change any; else null. */
  private RangeIndex.Entry<StoreListeners.Subscription> progressKeys;

  /** The latest revision when progress was requested; the response must not report less. */
  private long progressFromRevision;

  /** Watches whose periodic notification waits until the client can receive more. */
  private final Set<Watch> awaitingProgress = new LinkedHashSet<>();

  /** The first to send in a run may leave no room for the others, so they take turns. */
  private boolean syncedFirst;

  private boolean ended;

  /**
   * @param memoryLimit bounds the memory of the client's connection
   * @param budget bounds the unread events of the node
   * @param onEnd called once when the stream is closed
   */
  WatchStream(
      GroupEndpoint group,
      ServerCallStreamObserver<WatchResponse> client,
      Executor workers,
      RequestMemoryLimit memoryLimit,
      ReadBudget budget,
      Runnable onEnd) {
    this.group = group;
    this.store = group.store();
    this.subscription = store.subscription(this);
    this.client = client;
    this.unread = new UnreadEvents(budget, client::isReady, this::scheduleRun);
    this.sender = new WatchSender(group, store, client, unread);
    this.workers = workers;
    this.memoryLimit = memoryLimit;
    this.onEnd = onEnd;
    this.syncedNextRevision = store.revision() + 1;
  }

  GroupEndpoint group() {
    return group;
  }

  /** Starts the stream. Called by the thread that started the call, before any request arrives. */
  void open() {
    client.disableAutoRequest();
    client.setOnReadyHandler(this::scheduleRun);
    client.setOnCancelHandler(() -> end(Optional.empty()));
    subscription.open();
    try {
      group.restoredStore();
    } catch (RaftException e) {
      // while the store is rebuilt, old changes would look new
      end(Optional.of(GrpcStatus.of(e).getStatus()));
    }
    // else a watch could start before its client's last write at another member, and report that
    group
        .tryCatchUp()
        .thenAccept(
            caughtUp -> {
              mayHaveLagged = !caughtUp;
              client.request(1);
            });
  }

  @Override
  public void onNext(WatchRequest request) {
    requests.add(request); // at most one, since the next is requested after this was answered
    scheduleRun();
  }

  @Override
  public void onError(Throwable failure) {
    end(Optional.empty());
  }

  /** As in etcd, existing watches continue after the client has half-closed the stream. */
  @Override
  public void onCompleted() {
    halfClosed = true;
    scheduleRun();
  }

  @Override
  public void advanced() {
    scheduleRun();
  }

  @Override
  public long nextRevision() {
    return syncedNextRevision;
  }

  @Override
  public int watches() {
    return watchCount;
  }

  @Override
  public void closed() {
    end(Optional.of(GrpcStatus.STOPPED));
  }

  /** Sends progress notifications to the watches that requested them. */
  void sendProgress() {
    progressDue.set(true);
    scheduleRun();
  }

  /** Closes the stream; without a status if the client has disconnected. */
  void end(Optional<Status> status) {
    end.compareAndSet(null, status);
    scheduleRun();
  }

  private void scheduleRun() {
    if (runScheduled.compareAndSet(false, true)) {
      workers.execute(this::run);
    }
  }

  private void run() {
    if (!running.compareAndSet(false, true)) {
      return; // the current run schedules another one
    }
    runScheduled.set(false);
    boolean more;
    try {
      more = !ended && runOnce();
    } catch (RuntimeException e) {
      LOG.error("Watch stream failed", e);
      end(Optional.of(GrpcStatus.of(e).getStatus())); // else it might silently miss events
      more = false;
    } finally {
      running.set(false);
    }
    if (runScheduled.getAndSet(false) || more) {
      scheduleRun();
    }
  }

  /** Does some work; returns whether there is more to do. */
  private boolean runOnce() {
    if (end.get() != null) {
      close(end.get());
      return false;
    }
    skipOtherKeys();
    if (!client.isReady()) {
      advanceSynced();
      return hasWork();
    }
    WatchRequest request = requests.poll();
    if (request != null) {
      answer(request);
      client.request(1);
    }
    syncedFirst = !syncedFirst;
    if (syncedFirst) {
      serveSynced();
      syncOne();
    } else {
      syncOne();
      serveSynced();
    }
    sendRequestedProgress();
    unread.releaseIfRead();
    if (halfClosed && requests.isEmpty() && watches.isEmpty()) {
      close(Optional.of(Status.OK));
    }
    return hasWork();
  }

  /** Otherwise a write, a compaction, the budget or the client schedules the next run. */
  private boolean hasWork() {
    return mayAdvanceSynced() || maySyncOne();
  }

  private boolean maySyncOne() {
    return !unsynced.isEmpty() && client.isReady() && !unread.isWaiting();
  }

  /** A client that does not read its events must not hold up compaction. */
  private boolean mayAdvanceSynced() {
    return client.isReady()
        ? syncedNextRevision <= store.revision()
        : syncedNextRevision < store.compactedRevision();
  }

  /** Returns whether there were revisions to skip. */
  private boolean skipOtherKeys() {
    long before = syncedNextRevision;
    syncedNextRevision = subscription.nextRevision(before);
    return syncedNextRevision > before;
  }

  private RangeIndex.Entry<StoreListeners.Subscription> subscribe(KeyRange keys) {
    RangeIndex.Entry<StoreListeners.Subscription> added = subscription.add(keys);
    skipOtherKeys();
    return added;
  }

  private void close(Optional<Status> status) {
    ended = true;
    subscription.close();
    unread.close();
    watches.values().forEach(watch -> memoryLimit.release(watch.bytes));
    watches.clear();
    watchCount = 0;
    unsynced.clear();
    awaitingProgress.clear();
    onEnd.run();
    if (status.isPresent() && !client.isCancelled()) {
      if (status.get().isOk()) {
        client.onCompleted();
      } else {
        client.onError(status.get().asRuntimeException());
      }
    }
  }

  private void answer(WatchRequest request) {
    switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest());
      case CANCEL_REQUEST -> {
        Watch watch = watches.get(request.getCancelRequest().getWatchId());
        if (watch != null) {
          remove(watch);
          sender.cancelled(watch.id);
        }
      }
      case PROGRESS_REQUEST -> {
        progressKeys = progressKeys == null ? subscribe(KeyRange.ALL) : progressKeys;
        progressFromRevision = store.newestClientRevision();
      }
      case REQUESTUNION_NOT_SET -> {
        // ignored, as in etcd
      }
    }
  }

  private void create(WatchCreateRequest request) {
    long wanted = Watch.requestedId(request);
    KeyRange range = KeyRange.of(request.getKey(), request.getRangeEnd());
    Optional<String> denied =
        WatchPermission.refusal(caller, store, Watch.key(request), request.getRangeEnd());
    if (!request.getRangeEnd().isEmpty() && range.isEmpty()) {
      sender.refused("mvcc: watcher range is empty");
    } else if (request.getStartRevision() < 0) {
      sender.refused(KvError.COMPACTED.text());
    } else if (watches.containsKey(wanted) && wanted != 0) {
      sender.refused("mvcc: duplicate watch ID provided on the WatchStream");
    } else if (denied.isPresent()) {
      sender.refused(denied.get());
    } else if (!memoryLimit.tryReserve(Watch.bytes(request))) {
      sender.refused(
          "etcdserver: no room for more watches: the calls and watches of this connection hold %d MiB"
              .formatted(RequestMemoryLimit.MAX_BYTES >> 20));
    } else {
      Watch watch = new Watch(wanted == 0 ? freeId() : wanted, request);
      watch.subscribed = subscribe(watch.range); // first: it may skip up to the latest revision
      // read first, so that it is never above the latest revision
      long compacted = store.compactedRevision();
      // includes the client's own writes, for which it expects no events
      long newest = store.newestClientRevision();
      long start = request.getStartRevision();
      watch.nextRevision = start == 0 ? newest + 1 : start;
      watches.put(watch.id, watch);
      watchCount = watches.size();
      sender.created(watch.id, newest);
      if (watch.nextRevision < Math.max(syncedNextRevision, compacted)) {
        unsynced.add(watch);
      } else {
        synced.add(watch);
      }
    }
  }

  private long freeId() {
    do {
      lastId++;
    } while (watches.containsKey(lastId));
    return lastId;
  }

  private void remove(Watch watch) {
    watches.remove(watch.id);
    unread.cancelReservation(watch.id);
    watchCount = watches.size();
    memoryLimit.release(watch.bytes);
    subscription.remove(watch.subscribed);
    synced.remove(watch);
    unsynced.remove(watch);
    awaitingProgress.remove(watch);
  }

  /** Advances one unsynced watch. */
  private void syncOne() {
    if (!maySyncOne()) {
      return;
    }
    Watch watch = watches.get(unread.nextWatchId().orElse(unsynced.iterator().next().id));
    unsynced.remove(watch);
    try {
      Changes read = store.changes(watch.range, watch.nextRevision, WatchSender.RESPONSE_BYTES);
      if (endIfAccessIsLost()) {
        unsynced.add(watch);
        return;
      }
      List<KeyValue> wanted = read.changes().stream().filter(watch::wants).toList();
      watch.nextRevision = sender.events(watch, wanted, read.upToRevision()) + 1;
    } catch (KvException e) {
      remove(watch);
      sender.compacted(watch.id, store.compactedRevision());
      return;
    }
    if (watch.nextRevision >= syncedNextRevision) {
      unread.cancelReservation(watch.id); // only unsynced watches wait for room
      synced.add(watch);
    } else {
      unsynced.add(watch);
    }
  }

  private void serveSynced() {
    sendPeriodicProgress(); // first, since it is rare and events may never pause
    advanceSynced();
  }

  /** Advances the synced watches. Those whose events the client cannot receive become unsynced. */
  private void advanceSynced() {
    if (!mayAdvanceSynced()) {
      return;
    }
    Changes read;
    try {
      read = store.nextChanges(synced, syncedNextRevision, WatchSender.RESPONSE_BYTES);
    } catch (KvException e) {
      if (!skipOtherKeys()) { // else only those may have been freed
        markAllUnsynced();
      }
      return;
    }
    if (endIfAccessIsLost()) {
      return;
    }
    Map<Watch, List<KeyValue>> matches = WatchSet.newMatches();
    long upTo = synced.match(read.changes(), read.upToRevision(), MAX_MATCHES_PER_RUN, matches);
    for (Map.Entry<Watch, List<KeyValue>> match : matches.entrySet()) {
      Watch watch = match.getKey();
      if (sender.hasRoom()) {
        watch.nextRevision = sender.events(watch, match.getValue(), upTo) + 1;
      } else {
        // it resumes from here when the client can receive more
        watch.nextRevision = match.getValue().get(0).getModRevision();
      }
      if (watch.nextRevision <= upTo) {
        synced.remove(watch);
        unsynced.add(watch);
      }
    }
    syncedNextRevision = subscription.nextRevision(upTo + 1);
  }

  /**
   * Checks the watches again once a lagging member has other users or roles. Called after changes
   * were read, which may be newer than those.
   */
  private boolean endIfAccessIsLost() {
    AuthState auth = store.auth();
    if (!mayHaveLagged || auth == checkedAuth) {
      return false;
    }
    for (Watch watch : watches.values()) {
      if (WatchPermission.refusal(caller, store, watch.key, watch.rangeEnd).isPresent()) {
        end(Optional.of(ACCESS_CHANGED));
        return true;
      }
    }
    checkedAuth = auth;
    return false;
  }

  /**
   * A snapshot replaced the changes at the shared position. Each watch checks on its own whether it
   * lost events.
   */
  private void markAllUnsynced() {
    for (Watch watch : watches.values()) {
      if (!unsynced.contains(watch)) {
        watch.nextRevision = Math.max(watch.nextRevision, syncedNextRevision);
        synced.remove(watch);
        unsynced.add(watch);
      }
    }
    syncedNextRevision = store.revision() + 1;
  }

  /**
   * Answers a progress request once all watches are synced. It reports the shared position, so it
   * does not have to wait for a pause in writes.
   */
  private void sendRequestedProgress() {
    if (progressKeys != null
        && unsynced.isEmpty()
        && syncedNextRevision > progressFromRevision
        && watches.values().stream().allMatch(this::hasReachedStart)) {
      subscription.remove(progressKeys);
      progressKeys = null;
      sender.progress(WatchSender.EVERY_WATCH, syncedNextRevision - 1);
    }
  }

  /** Notifies the synced watches that had no events since the last time. */
  private void sendPeriodicProgress() {
    if (progressDue.getAndSet(false)) {
      for (Watch watch : watches.values()) {
        if (watch.notifiesProgress && !watch.sentSinceProgress) {
          awaitingProgress.add(watch);
        }
        watch.sentSinceProgress = false;
      }
    }
    while (!awaitingProgress.isEmpty() && client.isReady()) {
      Watch watch = awaitingProgress.iterator().next();
      awaitingProgress.remove(watch);
      if (!unsynced.contains(watch) && hasReachedStart(watch)) {
        sender.progress(watch.id, syncedNextRevision - 1);
      }
    }
  }

  /**
   * Whether the watch has reached its start revision. Before that it must report no progress:
   * clients resume from there and would receive events from before the start.
   */
  private boolean hasReachedStart(Watch watch) {
    return watch.nextRevision <= syncedNextRevision;
  }
}
