package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The leases of a store. Changed by one thread, read by any.
 *
 * <p>A lease does not expire by itself, but through a command of the leader. The command contains
 * the log index of the renewal that has expired, so it has no effect if another renewal is
 * committed before it.
 */
final class LeaseTable {
  /** Minimum time to live: two thirds of it must be longer than an election. */
  static final long MIN_TTL_SECONDS = 2;

  /** etcd's maximum. */
  static final long MAX_TTL_SECONDS = 9_000_000_000L;

  /** Approximate size of a lease without its keys. */
  static final int LEASE_BYTES = 256;

  /** A search of all leases keeps those that expire within this time. */
  private static final long LOOK_AHEAD_NANOS = TimeUnit.SECONDS.toNanos(30);

  private record Due(long leaseId, long nanos) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return Long.signum(nanos - other.nanos);
    }
  }

  private final ConcurrentNavigableMap<Long, Lease> leases = new ConcurrentSkipListMap<>();
  private volatile long bytes;

  /** Only the {@link #due} leases can expire before this time, so most checks look at no others. */
  private final AtomicLong nextCheckNanos = new AtomicLong();

  /** As the last search found them; since then they may have been renewed or removed. */
  private Queue<Due> due = new PriorityQueue<>(1);

  /** The size of the leases, as it counts against the quota. */
  long bytes() {
    return bytes;
  }

  Optional<Lease> find(long id) {
    return Optional.ofNullable(leases.get(id));
  }

  boolean contains(long id) {
    return leases.containsKey(id);
  }

  boolean isEmpty() {
    return leases.isEmpty();
  }

  /** All leases, by ascending id. */
  Collection<Lease> all() {
    return Collections.unmodifiableCollection(leases.values());
  }

  /** All leases, in the order of their expiry by the local clock. */
  List<Lease> byExpiry() {
    record Expiring(Lease lease, Lease.Expiry end) {}

    return leases.values().stream()
        .map(
            lease ->
                new Expiring(
                    lease,
                    lease.expiry())) // read once, since the lease may be renewed concurrently
        .sorted(Comparator.comparing(Expiring::end))
        .map(Expiring::lease)
        .toList();
  }

  /**
   * Up to {@code max} leases that have expired by the local clock. The writer does not wait for
   * this.
   */
  synchronized List<KvCommand.ExpiredLease> expired(long nowNanos, int max) {
    if (nowNanos - nextCheckNanos.get() >= 0) {
      searchAll(nowNanos);
    }
    List<KvCommand.ExpiredLease> expired = new ArrayList<>();
    List<Due> untilRemoved = new ArrayList<>();
    while (expired.size() < max && !due.isEmpty() && nowNanos - due.peek().nanos() >= 0) {
      Due next = due.remove();
      Lease lease = leases.get(next.leaseId());
      if (lease != null) {
        lease
            .expired(nowNanos)
            .ifPresentOrElse(
                found -> {
                  expired.add(found);
                  untilRemoved.add(next);
                },
                () -> checkBy(lease.checkNanos()));
      }
    }
    due.addAll(untilRemoved);
    return expired;
  }

  private void searchAll(long nowNanos) {
    nextCheckNanos.set(nowNanos + Lease.HORIZON_NANOS); // first: leases change during the search
    due = new PriorityQueue<>(1);
    for (Lease lease : leases.values()) {
      long nanos = lease.checkNanos();
      if (nanos - nowNanos < LOOK_AHEAD_NANOS) {
        due.add(new Due(lease.id(), nanos));
      } else {
        checkBy(nanos);
      }
    }
  }

  private void checkBy(long nanos) {
    if (nanos - nextCheckNanos.get() < 0) {
      nextCheckNanos.accumulateAndGet(nanos, (one, other) -> one - other < 0 ? one : other);
    }
  }

  Lease grant(long id, long ttlSeconds, long index, long nowNanos) throws KvException {
    if (ttlSeconds > MAX_TTL_SECONDS) {
      throw new KvException(KvError.LEASE_TTL_TOO_LARGE);
    }
    Lease lease = new Lease(id, Math.max(MIN_TTL_SECONDS, ttlSeconds), index, nowNanos);
    if (leases.isEmpty()) {
      nextCheckNanos.set(nowNanos); // the clock's origin is arbitrary
    }
    if (leases.putIfAbsent(id, lease) != null) {
      throw new KvException(KvError.LEASE_EXISTS);
    }
    checkBy(lease.checkNanos());
    addBytes(LEASE_BYTES);
    return lease;
  }

  void remove(long id) {
    if (leases.remove(id) != null) {
      addBytes(-LEASE_BYTES);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes it
  private void addBytes(long more) {
    bytes = bytes + more;
  }

  /** Renews all leases as if at a later time. */
  void extendAll(long extensionMillis, long index, long nowNanos) {
    long from = nowNanos + TimeUnit.MILLISECONDS.toNanos(extensionMillis);
    leases.values().forEach(lease -> renew(lease, index, from));
  }

  void renew(Lease lease, long index, long nowNanos) {
    lease.renew(index, nowNanos);
    checkBy(lease.checkNanos()); // earlier than before, if the lease was extended
  }

  /** Attaches a key to another lease than before; 0 means none. */
  void moveKey(ByteString key, long from, long to) {
    if (from != to) {
      find(from).ifPresent(lease -> lease.detach(key));
      find(to).ifPresent(lease -> lease.attach(key));
    }
  }
}
