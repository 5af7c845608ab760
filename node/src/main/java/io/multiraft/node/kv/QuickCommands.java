package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.multiraft.node.CommittedEntry;
import java.util.List;

/**
 * Decides whether a batch is quick enough for an event loop: it has small commands for single keys
 * with small values. A write hashes the value that it replaces, and a command may return it. Used
 * by the writer.
 */
final class QuickCommands {
  private static final int MAX_COMMAND_BYTES = 16 << 10;

  /** Of the values that a batch reads or replaces. */
  private static final int MAX_VALUE_BYTES = 256 << 10;

  /** They are decoded again to be applied, which for more costs as much as waking a worker. */
  private static final int MAX_DECODED_COMMANDS = 8;

  private static final int MAX_KEYS_AND_LEASES = 32;

  private final RevisionStore store;
  private long valueBytes;
  private int keysAndLeases;

  private QuickCommands(RevisionStore store) {
    this.store = store;
  }

  static boolean isQuick(RevisionStore store, List<CommittedEntry> batch) {
    boolean onlyPuts = true;
    for (CommittedEntry entry : batch) {
      if (entry.payload().length > MAX_COMMAND_BYTES) {
        return false;
      }
      onlyPuts &= KvCommand.isPut(entry.payload());
    }
    if (onlyPuts && batch.size() * store.largestVersionBytes() <= MAX_VALUE_BYTES) {
      return true;
    }
    return batch.size() <= MAX_DECODED_COMMANDS && new QuickCommands(store).fit(batch);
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
      case LEASE_KEEP_ALIVE -> count(((KvCommand.LeaseKeepAlive) command).leaseIds().size());
      case AS_USER -> fits(((KvCommand.AsUser) command).command());
      case AS_CLIENT -> fits(((KvCommand.AsClient) command).command());
      case COMPACT,
          LEASE_REVOKE,
          LEASE_EXPIRE,
          LEASE_EXTEND,
          SET_QUOTA,
          SPACE_ALARM,
          AUTH,
          SET_CLIENTS ->
          false;
    };
  }

  /** Permission may be checked for each key of the lease. */
  private boolean fits(PutRequest put) {
    return count(store.leases().find(put.getLease()).map(lease -> lease.keys().size()).orElse(0))
        && fits(put.getKey(), ByteString.EMPTY);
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
      case REQUEST_RANGE ->
          op.getRequestRange().getRevision() == 0 // an older value may be larger
              && fits(op.getRequestRange().getKey(), op.getRequestRange().getRangeEnd());
      case REQUEST_TXN, REQUEST_NOT_SET -> false;
    };
  }

  private boolean fits(ByteString key, ByteString rangeEnd) {
    if (!rangeEnd.isEmpty() || !count(1)) {
      return false;
    }
    KeyValue current = store.get(key, store.revision());
    valueBytes += current == null ? 0 : KeyHistory.bytes(current);
    return valueBytes <= MAX_VALUE_BYTES;
  }

  private boolean count(int more) {
    keysAndLeases += more;
    return keysAndLeases <= MAX_KEYS_AND_LEASES;
  }
}
