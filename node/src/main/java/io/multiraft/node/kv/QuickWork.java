package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.multiraft.node.CommittedEntry;
import java.util.Collection;
import java.util.List;

/**
 * Decides whether a batch of commands or a read is quick enough for an event loop: it touches few
 * keys with small values. A write hashes the value that it replaces, and a command may return it.
 */
final class QuickWork {
  private static final int MAX_COMMAND_BYTES = 16 << 10;

  /** Of the keys and values that a batch reads or replaces. */
  private static final int MAX_BATCH_BYTES = 256 << 10;

  /** The same for a read, of which a turn may have many. */
  private static final int MAX_READ_BYTES = 16 << 10;

  /** They are decoded again to be applied, which for more costs as much as waking a worker. */
  private static final int MAX_DECODED_COMMANDS = 8;

  private static final int MAX_KEYS_AND_LEASES = 32;

  /** In the tree of keys, for reads: they skip whole nodes that are deleted or only counted. */
  private static final int MAX_STEPS = 256;

  private final RevisionStore store;
  private final boolean writes;
  private long bytesLeft;
  private int keysAndLeases;
  private long stepsLeft = MAX_STEPS;

  private QuickWork(RevisionStore store, boolean writes) {
    this.store = store;
    this.writes = writes;
    this.bytesLeft = writes ? MAX_BATCH_BYTES : MAX_READ_BYTES;
  }

  /** Any thread. */
  static boolean isQuickRead(RevisionStore store, RangeRequest read) {
    return new QuickWork(store, false).fits(read);
  }

  /** Any thread. */
  static boolean isQuickRead(RevisionStore store, TxnRequest read) {
    return new QuickWork(store, false).fits(read);
  }

  /** Writer only. */
  static boolean isQuick(RevisionStore store, List<CommittedEntry> batch) {
    boolean onlyPuts = true;
    for (CommittedEntry entry : batch) {
      if (entry.payload().length > MAX_COMMAND_BYTES) {
        return false;
      }
      onlyPuts &= CommandCodec.isOfKind(entry.payload(), KvCommand.Kind.PUT);
    }
    if (onlyPuts && batch.size() * store.largestVersionBytes() <= MAX_BATCH_BYTES) {
      return true;
    }
    return batch.size() <= MAX_DECODED_COMMANDS && new QuickWork(store, true).fit(batch);
  }

  private boolean fit(List<CommittedEntry> batch) {
    for (CommittedEntry entry : batch) {
      if (!KvCommand.decode(entry.payload()).map(this::fits).orElse(false)) {
        return false;
      }
    }
    return true;
  }

  private boolean fits(KvCommand command) {
    return switch (command.kind()) {
      case PUT -> fits(((KvCommand.Put) command).request());
      case DELETE_RANGE -> {
        var delete = ((KvCommand.DeleteRange) command).request();
        yield fits(delete.getKey(), delete.getRangeEnd());
      }
      case TXN -> fits(((KvCommand.Txn) command).request());
      case LEASE_GRANT -> count(1);
      case LEASE_REVOKE ->
          keysOfLease(((KvCommand.LeaseRevoke) command).request().getID()).stream()
              .allMatch(key -> fits(key, ByteString.EMPTY));
      case LEASE_KEEP_ALIVE -> count(((KvCommand.LeaseKeepAlive) command).leaseIds().size());
      case AS_USER -> fits(((KvCommand.AsUser) command).command());
      case AS_CLIENT -> fits(((KvCommand.AsClient) command).command());
      case COMPACT, LEASE_EXPIRE, LEASE_EXTEND, SET_QUOTA, SPACE_ALARM, AUTH, SET_CLIENTS -> false;
    };
  }

  /** Permission may be checked for each key of the lease. */
  private boolean fits(PutRequest put) {
    return count(keysOfLease(put.getLease()).size()) && fits(put.getKey(), ByteString.EMPTY);
  }

  private Collection<ByteString> keysOfLease(long id) {
    return store.leases().find(id).map(Lease::keys).orElse(List.of());
  }

  private boolean fits(RangeRequest read) {
    if (read.getRangeEnd().isEmpty()) {
      long revision = read.getRevision() > 0 ? read.getRevision() : store.revision();
      return fits(read.getKey(), ByteString.EMPTY, revision);
    }
    if (read.getRevision() != 0) {
      return false; // the tree's counts are those of the newest revision
    }
    if (!count(1) || !countBytes((long) read.getKey().size() + read.getRangeEnd().size())) {
      return false;
    }
    // after a delete, other keys than now are within the limit
    RangeRequest visited = writes ? read.toBuilder().clearLimit().build() : read;
    KeySelection found = new RangeReader(store).select(visited, store.revision(), stepsLeft);
    stepsLeft = found.stepsLeft();
    if (stepsLeft < 0 || !count(found.first().size())) {
      return false;
    }
    found.first().forEach(version -> countBytes(KeyHistory.bytes(version)));
    return bytesLeft >= 0;
  }

  private boolean fits(TxnRequest txn) {
    for (Compare compare : txn.getCompareList()) {
      if (!fits(compare.getKey(), compare.getRangeEnd())) {
        return false;
      }
    }
    return txn.getSuccessList().stream().allMatch(this::fits)
        && txn.getFailureList().stream().allMatch(this::fits);
  }

  private boolean fits(RequestOp op) {
    return switch (op.getRequestCase()) {
      case REQUEST_PUT -> fits(op.getRequestPut().getKey(), ByteString.EMPTY);
      case REQUEST_DELETE_RANGE ->
          fits(op.getRequestDeleteRange().getKey(), op.getRequestDeleteRange().getRangeEnd());
      case REQUEST_RANGE -> fits(op.getRequestRange());
      case REQUEST_TXN, REQUEST_NOT_SET -> false;
    };
  }

  private boolean fits(ByteString key, ByteString rangeEnd) {
    return fits(key, rangeEnd, store.revision());
  }

  private boolean fits(ByteString key, ByteString rangeEnd, long revision) {
    if (!count(1) || !countBytes((long) key.size() + rangeEnd.size())) {
      return false;
    }
    for (KeyHistory history : store.histories(key, rangeEnd)) {
      KeyValue current = history.at(revision);
      // a deleted key is visited, too
      long bytes = current == null ? history.key().size() : KeyHistory.bytes(current);
      if (!count(rangeEnd.isEmpty() ? 0 : 1) || !countBytes(bytes)) {
        return false;
      }
    }
    return true;
  }

  private boolean countBytes(long more) {
    bytesLeft -= more;
    return bytesLeft >= 0;
  }

  private boolean count(int more) {
    keysAndLeases += more;
    return keysAndLeases <= MAX_KEYS_AND_LEASES;
  }
}
