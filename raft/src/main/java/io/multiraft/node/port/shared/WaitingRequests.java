package io.multiraft.node.port.shared;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Requests that wait for one connection. Those without a body, such as heartbeats and votes,
 * overtake entries (wire protocol, section 12.4). Filled by any thread, emptied on the connection's
 * event loop.
 */
final class WaitingRequests {
  private final MpscQueue<Outbound> bodiless = new MpscQueue<>();
  private final MpscQueue<Outbound> others = new MpscQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private final long maxBytes;

  WaitingRequests(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Adds a request. Returns false if the limit is reached; below it, a request of any size fits.
   */
  boolean offer(Outbound outbound) {
    long more = outbound.bytes();
    if (bytes.getAndAdd(more) >= maxBytes) {
      bytes.addAndGet(-more);
      return false;
    }
    (outbound.request().hasBody() ? others : bodiless).add(outbound);
    return true;
  }

  boolean isEmpty() {
    return bodiless.isEmpty() && others.isEmpty();
  }

  /** Returns the next request without a body, null if there is none. */
  Outbound pollBodiless() {
    return taken(bodiless.poll());
  }

  /** Returns the next request, null if there is none. Those without a body come first. */
  Outbound poll() {
    Outbound first = pollBodiless();
    return first != null ? first : taken(others.poll());
  }

  private Outbound taken(Outbound outbound) {
    if (outbound != null) {
      bytes.addAndGet(-outbound.bytes());
    }
    return outbound;
  }

  /** Fails all requests; none of them was sent. */
  void fail() {
    for (Outbound outbound = poll(); outbound != null; outbound = poll()) {
      outbound.response().onFailure(true);
    }
  }
}
