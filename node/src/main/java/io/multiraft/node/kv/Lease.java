package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/**
 * A lease and its keys. The id, the time to live and the log index of the last renewal are the same
 * on every member; the local time of the renewal is not replicated.
 */
public final class Lease {
  private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  /** How far {@link #checkNanos} looks ahead, so that times can be compared by their difference. */
  static final long HORIZON_NANOS = TimeUnit.DAYS.toNanos(365);

  private final long id;
  private final long ttlSeconds;
  private final NavigableSet<ByteString> keys = new ConcurrentSkipListSet<>(KeyRange.ORDER);

  /** One object, so that readers see the index and the time of the same renewal. */
  private volatile Renewal renewal;

  private record Renewal(long index, long nanos) {}

  /** A point in time; may be centuries from now, which nanoseconds alone cannot represent. */
  record Expiry(long seconds, long nanos) implements Comparable<Expiry> {
    @Override
    public int compareTo(Expiry other) {
      return seconds != other.seconds
          ? Long.compare(seconds, other.seconds)
          : Long.compare(nanos, other.nanos);
    }
  }

  Lease(long id, long ttlSeconds, long renewedIndex, long renewedNanos) {
    this.id = id;
    this.ttlSeconds = ttlSeconds;
    this.renewal = new Renewal(renewedIndex, renewedNanos);
  }

  public long id() {
    return id;
  }

  /** The granted time to live. */
  public long ttlSeconds() {
    return ttlSeconds;
  }

  /** Log index of the command that granted or last renewed the lease. */
  public long renewedIndex() {
    return renewal.index;
  }

  /** The attached keys, sorted. */
  public Collection<ByteString> keys() {
    return Collections.unmodifiableSet(keys);
  }

  /** The smallest range with all its keys, of which it must have some. Writer only. */
  KeyRange span() {
    return new KeyRange(keys.first(), KeyRange.of(keys.last(), ByteString.EMPTY).to());
  }

  /** The remaining time by this member's clock, in whole seconds; never negative. */
  public long remainingSeconds(long nowNanos) {
    // in seconds, since a time to live of centuries would overflow in nanoseconds
    long passedNanos = Math.max(0, nowNanos - renewal.nanos);
    long passedSeconds = TimeUnit.NANOSECONDS.toSeconds(passedNanos + NANOS_PER_SECOND - 1);
    return Math.max(0, ttlSeconds - passedSeconds);
  }

  /** The time of expiry by this member's clock. */
  Expiry expiry() {
    long since = renewal.nanos;
    return new Expiry(
        Math.floorDiv(since, NANOS_PER_SECOND) + ttlSeconds,
        Math.floorMod(since, NANOS_PER_SECOND));
  }

  /** The time of expiry, or an earlier one if that is beyond the horizon. */
  long checkNanos() {
    return renewal.nanos + Math.min(TimeUnit.SECONDS.toNanos(ttlSeconds), HORIZON_NANOS);
  }

  /** Returns the lease as expired if it is, by this member's clock. */
  Optional<KvCommand.ExpiredLease> expired(long nowNanos) {
    Renewal last = renewal;
    long passedSeconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - last.nanos);
    return passedSeconds < ttlSeconds
        ? Optional.empty()
        : Optional.of(new KvCommand.ExpiredLease(id, last.index));
  }

  void renew(long index, long nanos) {
    renewal = new Renewal(index, nanos);
  }

  void attach(ByteString key) {
    keys.add(key);
  }

  void detach(ByteString key) {
    keys.remove(key);
  }
}
