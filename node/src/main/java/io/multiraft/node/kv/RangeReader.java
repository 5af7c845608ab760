package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Executes range requests on a store. */
final class RangeReader {
  private final RevisionStore store;

  RangeReader(RevisionStore store) {
    this.store = store;
  }

  /**
   * @param currentRevision the revision to use as the newest one
   * @throws KvException if the request's revision is compacted or in the future
   */
  RangeResponse read(RangeRequest request, long currentRevision) throws KvException {
    if (request.getRevision() > currentRevision) {
      throw new KvException(KvError.FUTURE_REVISION);
    }
    long readRevision = request.getRevision() <= 0 ? currentRevision : request.getRevision();
    store.checkReadable(readRevision);
    KeySelection found = select(request, readRevision, Long.MAX_VALUE);
    store.checkReadable(readRevision);
    RangeResponse.Builder response =
        RangeResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder().setRevision(currentRevision))
            .setCount(found.count());
    List<KeyValue> kvs = found.first();
    kvs.removeIf(revisionFilter(request).negate());
    int count =
        (int) (request.getLimit() > 0 ? Math.min(request.getLimit(), kvs.size()) : kvs.size());
    response.setMore(count < kvs.size());
    for (KeyValue kv : first(kvs, count, sorter(request))) {
      response.addKvs(request.getKeysOnly() ? kv.toBuilder().clearValue().build() : kv);
    }
    return response.build();
  }

  /** Finds the keys that decide the response. */
  KeySelection select(RangeRequest request, long revision, long maxSteps) {
    boolean descending =
        request.getSortTarget() == SortTarget.KEY && request.getSortOrder() == SortOrder.DESCEND;
    KeySelection found = new KeySelection(revision, neededKeys(request), descending, maxSteps);
    store.select(request.getKey(), request.getRangeEnd(), found);
    return found;
  }

  /**
   * Equal ones stay in the order of their keys. Locks and queues ask for one, which needs no sort.
   */
  private static List<KeyValue> first(
      List<KeyValue> kvs, int count, Optional<Comparator<KeyValue>> order) {
    if (count == 1 && order.isPresent()) {
      return List.of(kvs.stream().reduce(BinaryOperator.minBy(order.get())).orElseThrow());
    }
    order.ifPresent(kvs::sort);
    return kvs.subList(0, count);
  }

  /** Returns how many of the first keys decide what the response contains. */
  private static long neededKeys(RangeRequest request) {
    if (request.getCountOnly()) {
      return 0;
    }
    boolean sortsAll = request.getSortOrder() != SortOrder.NONE && sorter(request).isPresent();
    boolean hasLimit = request.getLimit() > 0 && request.getLimit() < Long.MAX_VALUE;
    return hasLimit && !sortsAll && !hasRevisionFilter(request)
        ? request.getLimit() + 1 // one more, to set the flag "more"
        : Long.MAX_VALUE;
  }

  private static boolean hasRevisionFilter(RangeRequest request) {
    return request.getMinModRevision() != 0
        || request.getMaxModRevision() != 0
        || request.getMinCreateRevision() != 0
        || request.getMaxCreateRevision() != 0;
  }

  private static Predicate<KeyValue> revisionFilter(RangeRequest request) {
    long minMod = request.getMinModRevision();
    long maxMod = request.getMaxModRevision();
    long minCreate = request.getMinCreateRevision();
    long maxCreate = request.getMaxCreateRevision();
    return kv ->
        (minMod == 0 || kv.getModRevision() >= minMod)
            && (maxMod == 0 || kv.getModRevision() <= maxMod)
            && (minCreate == 0 || kv.getCreateRevision() >= minCreate)
            && (maxCreate == 0 || kv.getCreateRevision() <= maxCreate);
  }

  /** The requested order; empty if it is by key, as that of the selection. */
  private static Optional<Comparator<KeyValue>> sorter(RangeRequest request) {
    if (request.getSortTarget() == SortTarget.KEY) {
      return Optional.empty();
    }
    Comparator<KeyValue> ascending =
        switch (request.getSortTarget()) {
          case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
          case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
          case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
          case VALUE ->
              Comparator.<KeyValue, ByteString>comparing(KeyValue::getValue, KeyRange.ORDER);
          default -> Comparator.<KeyValue, ByteString>comparing(KeyValue::getKey, KeyRange.ORDER);
        };
    // as in etcd, a target other than the key is sorted even without an order
    boolean descending = request.getSortOrder() == SortOrder.DESCEND;
    return Optional.of(descending ? ascending.reversed() : ascending);
  }
}
