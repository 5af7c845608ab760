package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.multiraft.node.kv.Changes;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.RangeIndex;
import io.multiraft.node.kv.StoreListeners;

/** A watch: its filters and its position in the store's history. */
final class Watch {
  // not in the generated classes
  static final int WATCH_ID_FIELD = 7;
  private static final int FRAGMENT_FIELD = 8;

  /** Approximate memory of a watch without its keys. */
  private static final int WATCH_BYTES = 512;

  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  final long id;
  final long bytes;
  final ByteString key;
  final ByteString rangeEnd;
  final KeyRange range;
  final boolean fragments;
  final boolean notifiesProgress;
  private final boolean withPrevious;
  private final boolean puts;
  private final boolean deletes;

  /** Events before this revision were sent or are not wanted. */
  long nextRevision;

  /** Whether events were sent since the last progress notification. */
  boolean sentSinceProgress;

  /** Its range in the stream's subscription. */
  RangeIndex.Entry<StoreListeners.Subscription> subscribed;

  Watch(long id, WatchCreateRequest request) {
    this.id = id;
    this.bytes = bytes(request);
    this.key = key(request);
    this.rangeEnd = request.getRangeEnd();
    this.range = KeyRange.of(key, rangeEnd);
    this.fragments = hasFlag(request, FRAGMENT_FIELD);
    this.notifiesProgress = request.getProgressNotify();
    this.withPrevious = request.getPrevKv();
    this.puts = !request.getFiltersList().contains(FilterType.NOPUT);
    this.deletes = !request.getFiltersList().contains(FilterType.NODELETE);
  }

  /** Unlike in reads, an empty key means the first possible key. */
  static ByteString key(WatchCreateRequest request) {
    return request.getKey().isEmpty() ? ZERO : request.getKey();
  }

  private static boolean hasFlag(WatchCreateRequest request, int field) {
    return request.getUnknownFields().getField(field).getVarintList().stream()
        .reduce((first, last) -> last)
        .orElse(0L)
        .equals(1L);
  }

  /** Returns the requested watch id, 0 for any. */
  static long requestedId(WatchCreateRequest request) {
    return request.getUnknownFields().getField(WATCH_ID_FIELD).getVarintList().stream()
        .reduce((first, last) -> last)
        .orElse(0L);
  }

  /** Returns the approximate memory of the watch. */
  static long bytes(WatchCreateRequest request) {
    return (long) WATCH_BYTES + request.getKey().size() + request.getRangeEnd().size();
  }

  /** Whether a change in its range must be sent. */
  boolean wants(KeyValue change) {
    return change.getModRevision() >= nextRevision && (Changes.isDeletion(change) ? deletes : puts);
  }

  Event event(KeyValue change, KeyValueStateMachine store) {
    Event.Builder event =
        Event.newBuilder()
            .setType(Changes.isDeletion(change) ? Event.EventType.DELETE : Event.EventType.PUT)
            .setKv(change);
    if (withPrevious) {
      store.previous(change).ifPresent(event::setPrevKv);
    }
    return event.build();
  }
}
