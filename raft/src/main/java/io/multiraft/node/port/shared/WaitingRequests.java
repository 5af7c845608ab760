package io.multiraft.node.port.shared;

/**
 * Requests that wait for one connection. Those without a body, such as heartbeats and votes,
 * overtake entries (wire protocol, section 12.4) and have room of their own. Forwarded commands and
 * entries take turns. Filled by any thread, emptied on the connection's event loop.
 */
final class WaitingRequests {
  private static final int MAX_SMALL_BYTES = 16 << 10;

  private final MpscQueue<Outbound> bodiless = new MpscQueue<>();
  private final FairQueue entries = new FairQueue();

  /** Their groups limit them. One that was refused and sent again would follow later ones. */
  private final FairQueue commands = new FairQueue();

  /** How many more bytes of commands than of entries were taken in their turns. */
  private long commandsAheadBytes;

  private final QueueRoom bodilessRoom;

  /** The half that large appends leave to small ones and to requests that cannot wait for room. */
  private final QueueRoom headroom;

  /** The other half, for which appends wait. */
  private final QueueRoom appendRoom;

  WaitingRequests(long maxBytes) {
    bodilessRoom = new QueueRoom(maxBytes);
    headroom = new QueueRoom(maxBytes / 2);
    appendRoom = new QueueRoom(maxBytes - maxBytes / 2);
  }

  /** Adds a request. Returns false if there is no room for it. */
  boolean offer(Outbound outbound) {
    if (outbound.request().isCommand()) {
      commands.add(outbound);
      return true;
    }
    QueueRoom room = takeRoom(outbound);
    if (room == null) {
      return false;
    }
    outbound.occupy(room);
    if (room == bodilessRoom) {
      bodiless.add(outbound);
    } else {
      entries.add(outbound);
    }
    return true;
  }

  /** Returns where the request has found room, null if nowhere. */
  private QueueRoom takeRoom(Outbound outbound) {
    long bytes = outbound.bytes();
    if (!outbound.request().hasBody()) {
      return bodilessRoom.take(bytes) ? bodilessRoom : null;
    }
    boolean canWait = outbound.request().canWaitForRoom();
    if (canWait && appendRoom.takeReserved(outbound.groupId(), bytes)) {
      return appendRoom;
    }
    if ((!canWait || isSmall(bytes)) && headroom.take(bytes)) {
      return headroom;
    }
    return appendRoom.take(bytes) ? appendRoom : null;
  }

  /** A dynamic threshold: the fuller the headroom, the smaller the appends that it is kept for. */
  private boolean isSmall(long bytes) {
    return bytes <= MAX_SMALL_BYTES * headroom.freeShare();
  }

  /** Returns the room for which groups wait when their appends are not taken. */
  QueueRoom appendRoom() {
    return appendRoom;
  }

  boolean isEmpty() {
    return bodiless.isEmpty() && entries.isEmpty() && commands.isEmpty();
  }

  /** The connection is saturated, so groups take turns until nothing waits any more. */
  void saturated() {
    entries.takeTurns();
    commands.takeTurns();
  }

  /** Returns the next request without a body, null if there is none. */
  Outbound pollBodiless() {
    return leave(bodiless.poll());
  }

  /** Returns the next request, null if there is none. Those without a body come first. */
  Outbound poll() {
    return leave(next());
  }

  private static Outbound leave(Outbound outbound) {
    if (outbound != null) {
      outbound.releaseRoom();
    }
    return outbound;
  }

  private Outbound next() {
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
    appendRoom.dismissWaiters();
    for (Outbound outbound = poll(); outbound != null; outbound = poll()) {
      outbound.response().onFailure(true);
    }
  }
}
