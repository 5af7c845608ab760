package io.multiraft.node.port.shared;

import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.FrameBatch;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.channel.Channel;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import io.netty.util.collection.LongObjectMap.PrimitiveEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes requests in the form that the peer understands, batches those without a body, and tracks
 * those without a response. Used on the connection's event loop.
 */
final class SentRequests {
  /** Netty's map looks at all neighbours of a key that it removes, so ids leave gaps. */
  static final int ID_STEP = 2;

  private final LongObjectMap<Outbound> byRequestId = new LongObjectHashMap<>();
  private final Queue<Outbound> inOrder = new ArrayDeque<>();
  private final List<Frame> gathered = new ArrayList<>();
  private long lastRequestId;

  /**
   * Writes a request, or gathers it for {@link #writeGathered}. {@code hello} is null for a NuRaft
   * server.
   */
  void write(Channel channel, Hello hello, Outbound outbound, long nowNanos) {
    long requestId = lastRequestId + ID_STEP;
    RequestFrame frame =
        hello == null
            ? outbound.request().legacy()
            : outbound.request().extended(outbound.groupId(), requestId);
    if (hello == null ? frame.type().isMultiraftOnly() : !hello.can(requiredCapability(frame))) {
      outbound.response().onFailure(true);
      return;
    }
    outbound.sentAt(nowNanos);
    if (hello == null) {
      inOrder.add(outbound);
      channel.write(frame, channel.voidPromise());
      return;
    }
    lastRequestId = requestId;
    byRequestId.put(requestId, outbound);
    if (!hello.can(Hello.CAPABILITY_BATCHES) || !FrameBatch.fits(frame)) {
      writeGathered(channel); // they must not wait behind entries
      channel.write(frame, channel.voidPromise());
      return;
    }
    gathered.add(frame);
    if (gathered.size() == FrameBatch.MAX_FRAMES) {
      writeGathered(channel);
    }
  }

  /** Writes the gathered requests as one frame. */
  void writeGathered(Channel channel) {
    if (!gathered.isEmpty()) {
      channel.write(batch(MessageType.BATCH_REQUEST, gathered), channel.voidPromise());
      gathered.clear();
    }
  }

  /** Returns one frame for all of these. */
  static Frame batch(MessageType type, List<Frame> frames) {
    return frames.size() == 1 ? frames.get(0) : new FrameBatch(type, frames);
  }

  private static long requiredCapability(RequestFrame frame) {
    return switch (frame.type()) {
      case CLIENT_REQUEST -> frame.term() == 0 ? 0 : Hello.CAPABILITY_COMMAND_TERMS;
      case READ_INDEX_REQUEST -> Hello.CAPABILITY_READ_INDEX;
      case NODE_HEARTBEAT_REQUEST, QUIESCE_REQUEST, WAKE_REQUEST, QUIET_CHECK_REQUEST ->
          Hello.CAPABILITY_QUIESCENCE;
      case STATE_HASH_REQUEST, STATE_DIFFERS_REQUEST -> Hello.CAPABILITY_STATE_HASHES;
      default -> 0;
    };
  }

  boolean isEmpty() {
    return byRequestId.isEmpty() && inOrder.isEmpty();
  }

  /** The size of the largest request without a response. */
  int largestBytes() {
    return Stream.concat(byRequestId.values().stream(), inOrder.stream())
        .mapToInt(Outbound::sentBytes)
        .max()
        .orElse(0);
  }

  /** Passes a response to its request. */
  void answered(ResponseFrame response) {
    Outbound pending =
        response.hasRequestId() ? byRequestId.remove(response.requestId()) : inOrder.poll();
    if (pending != null) {
      pending.response().onResponse(response);
    }
  }

  /** Offers the response to an append to its request; returns false if that wants the frame. */
  boolean appendAnswered(long requestId, long term, long nextIndex, boolean accepted) {
    Outbound pending = byRequestId.get(requestId);
    if (pending == null || !pending.response().onAppendResponse(term, nextIndex, accepted)) {
      return false;
    }
    byRequestId.remove(requestId);
    return true;
  }

  /** Fails requests that are older than the timeout, unless their senders wait longer. */
  void expire(long nowNanos, long timeoutNanos) {
    List<Long> old = new ArrayList<>(0);
    for (PrimitiveEntry<Outbound> sent : byRequestId.entries()) {
      Outbound request = sent.value();
      if (nowNanos - request.sentNanos() >= timeoutNanos
          && !request.response().isAwaited(nowNanos)) {
        old.add(sent.key());
      }
    }
    Collections.sort(old);
    old.forEach(requestId -> byRequestId.remove(requestId).response().onFailure(false));
  }

  /** Fails the requests with higher ids, which the peer has not handled. */
  void failAfter(long lastHandledId) {
    new TreeMap<>(byRequestId)
        .tailMap(lastHandledId, false)
        .keySet()
        .forEach(requestId -> byRequestId.remove(requestId).response().onFailure(true));
  }

  /** Fails all requests because the connection closed. */
  void fail() {
    List<Outbound> lost = new ArrayList<>(new TreeMap<>(byRequestId).values());
    lost.addAll(inOrder);
    byRequestId.clear();
    inOrder.clear();
    gathered.clear();
    lost.forEach(pending -> pending.response().onFailure(false));
  }
}
