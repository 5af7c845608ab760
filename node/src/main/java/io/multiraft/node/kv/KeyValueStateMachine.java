package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.DescribedState;
import io.multiraft.node.StateImporter;
import io.multiraft.node.StateMachine;
import io.multiraft.node.UrgentCommands;
import io.multiraft.node.bolt.BoltReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A state machine with etcd's key-value model. {@link #apply} executes writes, which are {@link
 * KvCommand}s; reads run concurrently on any thread, each at one published revision.
 */
public final class KeyValueStateMachine
    implements StateMachine, DescribedState, StateImporter, UrgentCommands {
  /** Notifies a watch. Called by the thread that applies, so it must not block. */
  public interface Listener {
    /** Keys of its subscription may have changed, or the state was replaced: read the changes. */
    void advanced();

    /** No more commands are applied. May be called more than once. */
    void closed();

    /**
     * The next revision whose changes the listener will read; a compaction wakes it, and keeps them
     * until then.
     */
    default long nextRevision() {
      return Long.MAX_VALUE;
    }

    /** How many watches of clients it serves. Any thread. */
    default int watches() {
      return 0;
    }
  }

  /** Incremented when {@link StateHash} or the result of a command changes. */
  private static final int COMPARISON_FORMAT = 5;

  private final int groupId;
  private final LeaseHolders leaseHolders;
  private final RecentUse serializableReads = new RecentUse();
  private final LongSupplier nanoClock;
  private final Sweeper sweeper;
  private volatile long leasesSinceTerm;

  /** The newest revision that a client has seen, applied here or not. Not replicated. */
  private final AtomicLong revisionSeenByClients = new AtomicLong();

  /** The newest of those that another member has sent in place of this one. */
  private final AtomicLong revisionFromOthers = new AtomicLong();

  private volatile boolean hasTakenWrites;

  /** Replaced by {@link #restore}, so a read must take it only once. */
  private volatile RevisionStore store;

  private final StoreListeners listeners;

  private volatile Map<String, Object> standing = describe(Quota.DEFAULT, 0, ClientList.NONE);
  private Quota shownQuota = Quota.DEFAULT;
  private int shownPercent;
  private ClientList shownClients = ClientList.NONE;

  /** For use without a node. */
  public KeyValueStateMachine() {
    this(0, new LeaseHolders(), System::nanoTime);
  }

  /**
   * @param groupId the group of this state machine
   * @param leaseHolders contains this state machine while it has leases
   * @param nanoClock the clock for leases; not replicated
   */
  public KeyValueStateMachine(int groupId, LeaseHolders leaseHolders, LongSupplier nanoClock) {
    this(groupId, leaseHolders, nanoClock, Sweeper.SHARED_THREAD);
  }

  /**
   * @param background frees compacted versions, and wakes the listeners that still need them
   */
  public KeyValueStateMachine(
      int groupId, LeaseHolders leaseHolders, LongSupplier nanoClock, Executor background) {
    this.groupId = groupId;
    this.leaseHolders = leaseHolders;
    this.nanoClock = nanoClock;
    this.sweeper = new Sweeper(background, this::freeCompacted);
    this.store = new RevisionStore().onUnpinned(sweeper::schedule);
    this.listeners = new StoreListeners(store.revision(), sweeper::schedule);
  }

  /** The newest revision; 1 in a new store. Any thread. */
  public long revision() {
    return store.revision();
  }

  /**
   * A client is about to receive this revision. If the leader answered a forwarded write, it may
   * not be applied here yet, but later requests of the client must not see an older one. Any
   * thread.
   */
  public void noteSeenByClient(long revision) {
    if (revision > revision()) {
      revisionSeenByClients.accumulateAndGet(revision, Math::max);
    }
  }

  /** A client writes through this member, and may expect to read that here. Any thread. */
  public void noteWriteOfClient() {
    if (!hasTakenWrites) {
      hasTakenWrites = true;
    }
  }

  /** Whether any client has written through this member. Any thread. */
  public boolean hasTakenWrites() {
    return hasTakenWrites;
  }

  /** Another member has answered a client of this node with this revision. Any thread. */
  public void noteAnsweredByOthers(long revision) {
    noteSeenByClient(revision);
    revisionFromOthers.accumulateAndGet(revision, Math::max);
  }

  /** Whether such a revision is not applied here yet. Any thread. */
  public boolean lagsBehindOthers() {
    return revisionFromOthers.get() > revision();
  }

  /** The newest revision that clients have seen, applied here or not. Any thread. */
  public long newestClientRevision() {
    return Math.max(revisionSeenByClients.get(), revision());
  }

  /** Whether clients have seen a revision that is not applied here yet. Any thread. */
  public boolean lagsBehindClients() {
    return revisionSeenByClients.get() > revision();
  }

  /** Revisions below this one are compacted; -1 if there was no compaction. Any thread. */
  public long compactedRevision() {
    return store.compactedRevision();
  }

  /**
   * Checks the quota before a lease is proposed, since leases may last for centuries. Any thread.
   *
   * @throws KvException if another lease would exceed the quota, according to this member
   */
  public void checkRoomForLease() throws KvException {
    if (!store.hasRoomForLease()) {
      throw new KvException(KvError.NO_SPACE);
    }
  }

  /**
   * Approximate memory of all readable versions and leases, the same on every member. Any thread.
   */
  public long bytes() {
    return store.bytes();
  }

  /** The quota and its alarm. Any thread. */
  public Quota quota() {
    return store.quota();
  }

  /**
   * Reads keys from the applied state, at the request's revision or the newest one. Any thread.
   *
   * @throws KvException if the revision is compacted or in the future
   */
  public RangeResponse range(RangeRequest request) throws KvException {
    while (true) {
      RevisionStore seen = store;
      long revision = seen.revision();
      try {
        return new RangeReader(seen).read(request, revision);
      } catch (KvException e) {
        if (request.getRevision() > 0 || !wasCompactedMeanwhile(e, seen, revision)) {
          throw e;
        }
      }
    }
  }

  /**
   * Executes a transaction without writes ({@link KvRequests#isReadOnly}) on the applied state, at
   * one revision. Any thread.
   */
  public TxnResponse readOnlyTxn(TxnRequest request) throws KvException {
    while (true) {
      RevisionStore seen = store;
      long revision = seen.revision();
      try {
        return Transaction.read(seen, request, revision);
      } catch (KvException e) {
        if (!wasCompactedMeanwhile(e, seen, revision)) {
          throw e;
        }
      }
    }
  }

  /** Whether {@link #range} would now take only microseconds. Any thread. */
  public boolean isQuickRead(RangeRequest request) {
    return QuickWork.isQuickRead(store, request);
  }

  /** The same for {@link #readOnlyTxn}. */
  public boolean isQuickRead(TxnRequest request) {
    return QuickWork.isQuickRead(store, request);
  }

  /** Whether the revision was compacted while it was being read: the read must be repeated. */
  private static boolean wasCompactedMeanwhile(KvException e, RevisionStore seen, long revision) {
    return e.error() == KvError.COMPACTED && revision < seen.compactedRevision();
  }

  /**
   * Returns the changes of some keys from a revision on, in order and as whole revisions. May end
   * before the newest revision without having found any. Any thread.
   *
   * @param maxBytes limit for keys and values, exceeded only by a single revision
   * @throws KvException if the revision is compacted
   */
  public Changes changes(KeyRange keys, long fromRevision, long maxBytes) throws KvException {
    RevisionStore seen = store;
    seen.checkReadable(fromRevision);
    return new ChangeReader(seen, keys, maxBytes).readFrom(fromRevision);
  }

  /**
   * Like {@link #changes}, for a listener from its {@link Listener#nextRevision} on, which may be
   * compacted.
   *
   * @throws KvException if the changes were freed because the listener did not need them
   */
  public Changes nextChanges(KeySet keys, long fromRevision, long maxBytes) throws KvException {
    return new ChangeReader(store, keys, maxBytes).readFrom(fromRevision);
  }

  /** Returns the key's version before a change, unless it is compacted. Any thread. */
  public Optional<KeyValue> previous(KeyValue change) {
    RevisionStore seen = store;
    long revision = change.getModRevision() - 1;
    if (revision < seen.compactedRevision()) {
      return Optional.empty();
    }
    return Optional.ofNullable(seen.get(change.getKey(), revision));
  }

  /**
   * A hash of all versions readable up to a revision, the same on every member. Like etcd's HashKV,
   * but with other values. Any thread.
   *
   * @param revision 0 for the newest
   */
  public KvHash hash(long revision) throws KvException {
    return KvHash.of(store, revision);
  }

  @Override
  public Map<String, Object> describe(long appliedIndex) {
    Map<String, Object> all = new HashMap<>(standing);
    all.put("sizeBytes", store.bytes());
    if (!store.auth().clients().isEmpty()) {
      all.put("clients", store.auth().clients().describe());
    }
    return all;
  }

  @Override
  public Map<String, Object> standing() {
    return standing;
  }

  private static Map<String, Object> describe(Quota quota, int usedPercent, ClientList clients) {
    Map<String, Object> all = new HashMap<>();
    all.put("quotaBytes", quota.maxBytes());
    all.put("quotaUsedPercent", usedPercent);
    all.put("alarms", quota.exceeded() ? List.of("NOSPACE") : List.of());
    if (!clients.isEmpty()) {
      all.put("clientsVersion", clients.version());
    }
    return Map.copyOf(all);
  }

  private void updateStanding(RevisionStore now) {
    int percent = now.quota().usedPercent(now.bytes(), shownPercent);
    ClientList clients = now.auth().clients();
    if (!now.quota().equals(shownQuota) || percent != shownPercent || clients != shownClients) {
      shownQuota = now.quota();
      shownPercent = percent;
      shownClients = clients;
      standing = describe(shownQuota, percent, clients);
    }
  }

  /**
   * Takes a snapshot for etcd's tools. Reads all keys once. Any thread.
   *
   * @param term written into the file, as is {@code appliedIndex}
   */
  public EtcdSnapshot etcdSnapshot(long term, long appliedIndex) throws IOException {
    // between two batches, so that keys, leases and users are those of one moment
    return new EtcdSnapshot(sweeper.write(() -> StoreSnapshot.of(store)), term, appliedIndex);
  }

  /** Users and roles. Any thread. */
  public AuthState auth() {
    return store.auth();
  }

  /** Returns a lease. Any thread. */
  public Optional<Lease> lease(long id) {
    return store.leases().find(id);
  }

  /** All leases, by ascending id. Any thread. */
  public Collection<Lease> leases() {
    return store.leases().all();
  }

  /** All leases, in the order of their expiry by this member's clock. Any thread. */
  public List<Lease> leasesByExpiry() {
    return store.leases().byExpiry();
  }

  /** The term in which the store went from no lease to its first one; 0 if unknown. Any thread. */
  public long leasesSinceTerm() {
    return leasesSinceTerm;
  }

  /** Up to {@code max} leases that have expired by this member's clock. Any thread. */
  public List<KvCommand.ExpiredLease> expiredLeases(int max) {
    return store.leases().expired(nanoClock.getAsLong(), max);
  }

  /** The remaining time to live by this member's clock. Any thread. */
  public long remainingSeconds(Lease lease) {
    return lease.remainingSeconds(nanoClock.getAsLong());
  }

  /** Returns a new subscription for a listener, which has to open it. Any thread. */
  public StoreListeners.Subscription subscription(Listener listener) {
    return listeners.subscription(listener);
  }

  /** Whether the member has stopped, or has replaced this store. Any thread. */
  public boolean isClosed() {
    return listeners.isClosed();
  }

  /** How many watches clients have here. Any thread. */
  public int watches() {
    return listeners.watches();
  }

  /** Has the leader send its commits at once for a while, so that such reads are rarely stale. */
  public void noteSerializableRead() {
    serializableReads.note(nanoClock.getAsLong());
  }

  @Override
  public boolean isWatched() {
    return listeners.size() > 0 || serializableReads.isRecent(nanoClock);
  }

  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    return sweeper.write(() -> applyAll(batch));
  }

  private List<byte[]> applyAll(List<CommittedEntry> batch) {
    RevisionStore written = store;
    List<byte[]> results = new ArrayList<>(batch.size());
    for (CommittedEntry entry : batch) {
      results.add(apply(written, entry));
    }
    listeners.changed(written); // before the changes are freed
    updateStanding(written);
    return results;
  }

  private boolean freeCompacted() {
    RevisionStore written = store;
    boolean more = written.freeCompacted();
    written.freeChanges(() -> listeners.wakeLagging(written.compactedRevision()));
    return more;
  }

  /** Whether this is {@link QuickWork}, without anything to free or many to notify. */
  @Override
  public boolean isQuick(List<CommittedEntry> batch) {
    return !store.hasVersionsToFree()
        && !sweeper.isBusy()
        && listeners.expectsFewToWake()
        && QuickWork.isQuick(store, batch);
  }

  /** Under overload, live leases must not expire, and dead ones must. */
  @Override
  public boolean isUrgent(byte[] command) {
    return CommandCodec.isOfKind(command, KvCommand.Kind.LEASE_KEEP_ALIVE)
        || CommandCodec.isOfKind(command, KvCommand.Kind.LEASE_EXPIRE)
        || CommandCodec.isOfKind(command, KvCommand.Kind.LEASE_EXTEND);
  }

  private byte[] apply(RevisionStore written, CommittedEntry entry) {
    Optional<KvCommand> command = KvCommand.decode(entry.payload());
    if (command.isEmpty()) {
      return KvResult.refusal(KvError.NOT_A_COMMAND);
    }
    try {
      boolean hadLeases = !written.leases().isEmpty();
      byte[] result = CommandExecutor.execute(written, command.get(), entry.index(), nanoClock);
      boolean hasLeases = !written.leases().isEmpty();
      if (hasLeases && !hadLeases) {
        leasesSinceTerm = entry.term(); // before leaseHolders shows this machine to other threads
      }
      if (hasLeases != hadLeases) {
        updateLeaseHolders(written);
      }
      written.publish();
      return result;
    } catch (KvException e) {
      return KvResult.refusal(e.error());
    }
  }

  private void updateLeaseHolders(RevisionStore seen) {
    if (seen.leases().isEmpty()) {
      leaseHolders.remove(groupId, this);
    } else {
      leaseHolders.put(groupId, this);
    }
  }

  /** Commands say which user they are from, which only etcd's API may decide. */
  @Override
  public boolean acceptsRaftClients() {
    return false;
  }

  @Override
  public long stateHash() {
    return store.stateHash();
  }

  @Override
  public int comparisonFormat() {
    return COMPARISON_FORMAT;
  }

  @Override
  public Snapshot snapshot() {
    return StoreSnapshot.of(store);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    RevisionStore restored = StoreSnapshot.read(in, nanoClock.getAsLong());
    store = restored.onUnpinned(sweeper::schedule);
    leasesSinceTerm = 0;
    updateLeaseHolders(restored);
    updateStanding(restored);
    listeners.replaced(restored.revision());
  }

  /** A group may begin with a snapshot or database file of etcd. */
  @Override
  public boolean recognizes(SourceFile file) throws IOException {
    return BoltReader.isDatabase(file);
  }

  @Override
  public void convert(SourceFile file, OutputStream out) throws IOException {
    EtcdImport.convert(file, out);
  }

  @Override
  public void close() {
    leaseHolders.remove(groupId, this);
    listeners.close();
  }
}
