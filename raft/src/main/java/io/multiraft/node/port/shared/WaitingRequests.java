package io.multiraft.node.port.shared;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Requests that wait for one connection. Those without a body, such as heartbeats and votes,
 * overtake entries (wire protocol, section 12.4) and have room of their own. Forwarded commands and
 * entries take turns. Filled by any thread, emptied on the connection's event loop.
 */
final class WaitingRequests {
  /** Small requests have this part for themselves, since a refusal makes their group pause. */
  private static final int RESERVE_DIVISOR = 16;

  private final Lane bodiless;
  private final Lane entries;

  /** Their groups limit them. One that was refused and sent again would follow later ones. */
  private final FairQueue commands = new FairQueue();

  /** How many more bytes of commands than of entries were taken in their turns. */
  private long commandsAheadBytes;

  WaitingRequests(long maxBytes) {
    bodiless = new Lane(maxBytes);
    entries = new Lane(maxBytes);
  }

  /**
   * Adds a request. Returns false if the limit is reached; below it, a request of any size fits.
   */
  boolean offer(Outbound outbound) {
    if (outbound.request().isCommand()) {
      commands.add(outbound);
      return true;
    }
    return (outbound.request().hasBody() ? entries : bodiless).offer(outbound);
  }

  boolean isEmpty() {
    return bodiless.isEmpty() && entries.isEmpty() && commands.isEmpty();
  }

  /** The connection is saturated, so groups take turns until nothing waits any more. */
  void saturated() {
    entries.requests.takeTurns();
    commands.takeTurns();
  }

  /** Returns the next request without a body, null if there is none. */
  Outbound pollBodiless() {
    return bodiless.poll();
  }

  /** Returns the next request, null if there is none. Those without a body come first. */
  Outbound poll() {
    Outbound first = bodiless.poll();
    if (first != null) {
      return first;
    }
    Outbound inTurn = commandsAheadBytes < 0 ? commands.poll() : entries.poll();
    if (inTurn == null) {
      return commandsAheadBytes < 0 ? entries.poll() : commands.poll();
    }
    commandsAheadBytes += commandsAheadBytes < 0 ? inTurn.bytes() : -inTurn.bytes();
    return inTurn;
  }

  /** Fails all requests; none of them was sent. */
  void fail() {
    for (Outbound outbound = poll(); outbound != null; outbound = poll()) {
      outbound.response().onFailure(true);
    }
  }

  private static final class Lane {
    private final FairQueue requests = new FairQueue();
    private final AtomicLong bytes = new AtomicLong();
    private final long maxBytes;

    Lane(long maxBytes) {
      this.maxBytes = maxBytes;
    }

    boolean offer(Outbound outbound) {
      long more = outbound.bytes();
      long reservedBytes = FairQueue.isSmall(outbound) ? 0 : maxBytes / RESERVE_DIVISOR;
      if (bytes.getAndAdd(more) >= maxBytes - reservedBytes) {
        bytes.addAndGet(-more);
        return false;
      }
      requests.add(outbound);
      return true;
    }

    boolean isEmpty() {
      return requests.isEmpty();
    }

    Outbound poll() {
      Outbound outbound = requests.poll();
      if (outbound != null) {
        bytes.addAndGet(-outbound.bytes());
      }
      return outbound;
    }
  }
}
