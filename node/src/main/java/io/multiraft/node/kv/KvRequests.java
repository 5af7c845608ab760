package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates requests as far as possible without the store, before they are proposed. */
public final class KvRequests {
  /** etcd's default of {@code --max-request-bytes}. */
  public static final int MAX_REQUEST_BYTES = 1_572_864;

  /** etcd's default of {@code --max-txn-ops}. */
  public static final int MAX_TXN_OPS = 128;

  private KvRequests() {}

  public static void check(RangeRequest request) throws KvException {
    requireKey(request.getKey());
    if (request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
        || request.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
      throw new KvException(KvError.INVALID_SORT_OPTION);
    }
  }

  public static void check(PutRequest request) throws KvException {
    requireKey(request.getKey());
    if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
      throw new KvException(KvError.VALUE_PROVIDED);
    }
    if (request.getIgnoreLease() && request.getLease() != 0) {
      throw new KvException(KvError.LEASE_PROVIDED);
    }
  }

  public static void check(DeleteRangeRequest request) throws KvException {
    requireKey(request.getKey());
  }

  public static void check(TxnRequest request) throws KvException {
    check(request, MAX_TXN_OPS);
    checkOverlaps(request.getSuccessList());
    checkOverlaps(request.getFailureList());
  }

  /** Throws if the request is too large for a command. */
  public static void checkSize(MessageLite request) throws KvException {
    if (request.getSerializedSize() > MAX_REQUEST_BYTES) {
      throw new KvException(KvError.REQUEST_TOO_LARGE);
    }
  }

  /** Whether neither branch of the transaction writes. */
  public static boolean isReadOnly(TxnRequest request) {
    return isReadOnly(request.getSuccessList()) && isReadOnly(request.getFailureList());
  }

  private static boolean isReadOnly(List<RequestOp> ops) {
    return ops.stream()
        .allMatch(
            op -> op.hasRequestRange() || (op.hasRequestTxn() && isReadOnly(op.getRequestTxn())));
  }

  /**
   * Whether all reads of a read-only transaction are serializable. A transaction with only compares
   * is linearizable, unlike in etcd 3.6.
   */
  public static boolean isSerializable(TxnRequest request) {
    return request.getSuccessCount() + request.getFailureCount() > 0
        && isSerializable(request.getSuccessList())
        && isSerializable(request.getFailureList());
  }

  private static boolean isSerializable(List<RequestOp> ops) {
    return ops.stream()
        .allMatch(
            op ->
                op.hasRequestRange()
                    ? op.getRequestRange().getSerializable()
                    : op.hasRequestTxn() && isSerializable(op.getRequestTxn()));
  }

  /** The newest revision at which a transaction may read; 0 if it names none. */
  public static long newestRevision(TxnRequest request) {
    return Math.max(
        newestRevision(request.getSuccessList()), newestRevision(request.getFailureList()));
  }

  private static long newestRevision(List<RequestOp> ops) {
    long newest = 0;
    for (RequestOp op : ops) {
      long revision =
          op.hasRequestTxn()
              ? newestRevision(op.getRequestTxn())
              : op.getRequestRange().getRevision();
      newest = Math.max(newest, revision);
    }
    return newest;
  }

  private static void check(TxnRequest request, int maxOps) throws KvException {
    int largest =
        Math.max(
            request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
    if (largest > maxOps) {
      throw new KvException(KvError.TOO_MANY_OPS);
    }
    for (Compare compare : request.getCompareList()) {
      requireKey(compare.getKey());
    }
    for (RequestOp op : request.getSuccessList()) {
      check(op, maxOps - largest);
    }
    for (RequestOp op : request.getFailureList()) {
      check(op, maxOps - largest);
    }
  }

  private static void check(RequestOp op, int maxOps) throws KvException {
    switch (op.getRequestCase()) {
      case REQUEST_RANGE -> check(op.getRequestRange());
      case REQUEST_PUT -> check(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> check(op.getRequestDeleteRange());
      case REQUEST_TXN -> check(op.getRequestTxn(), maxOps);
      case REQUEST_NOT_SET -> throw new KvException(KvError.KEY_NOT_FOUND);
    }
  }

  /** The keys that a branch may write. */
  private record Writes(Set<ByteString> puts, KeyRanges deletes) {}

  /** Rejects a branch that may put a key twice, or put and delete it, in the same order as etcd. */
  private static Writes checkOverlaps(List<RequestOp> ops) throws KvException {
    Writes writes = new Writes(new HashSet<>(), new KeyRanges(KeyRange.ORDER));
    for (RequestOp op : ops) {
      if (op.hasRequestDeleteRange()) {
        DeleteRangeRequest delete = op.getRequestDeleteRange();
        // etcd does not check the range end "\0" here, although its documentation forbids such a
        // transaction: with ignore_value it crashes every member.
        writes.deletes.add(KeyRange.of(delete.getKey(), delete.getRangeEnd()));
      }
    }
    for (RequestOp op : ops) {
      if (op.hasRequestTxn()) {
        Writes then = checkOverlaps(op.getRequestTxn().getSuccessList());
        Writes otherwise = checkOverlaps(op.getRequestTxn().getFailureList());
        // only one branch runs, so both may put the same key
        Set<ByteString> either = new HashSet<>(then.puts);
        either.addAll(otherwise.puts);
        for (ByteString key : either) {
          addPut(writes, key);
        }
        writes.deletes.addAll(then.deletes);
        writes.deletes.addAll(otherwise.deletes);
      }
    }
    for (RequestOp op : ops) {
      if (op.hasRequestPut()) {
        addPut(writes, op.getRequestPut().getKey());
      }
    }
    return writes;
  }

  private static void addPut(Writes writes, ByteString key) throws KvException {
    if (writes.deletes.contains(key) || !writes.puts.add(key)) {
      throw new KvException(KvError.DUPLICATE_KEY);
    }
  }

  private static void requireKey(ByteString key) throws KvException {
    if (key.isEmpty()) {
      throw new KvException(KvError.EMPTY_KEY);
    }
  }
}
