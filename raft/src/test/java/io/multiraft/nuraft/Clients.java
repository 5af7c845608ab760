package io.multiraft.nuraft;

import io.multiraft.nuraft.Core.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes of clients, here or at the leader they are forwarded to (8.4), and the hand-over that
 * pauses them (9.4).
 */
final class Clients {
  private static final int MAX_FORWARDING_LINKS = 10;
  private static final byte[] NOTHING = {};

  private final Core core;
  private final Map<Long, CompletableFuture<Outcome>> waiting = new TreeMap<>();
  private final Map<String, Deque<Link>> idle = new TreeMap<>();
  private final List<Link> links = new ArrayList<>();
  private final Deque<Runnable> forLinks = new ArrayDeque<>();
  private boolean paused;
  private int successor = -1;

  /** How a write went. */
  public record Outcome(boolean accepted, int code, byte[] context, long nextIndex) {
    static Outcome refused(int code) {
      return new Outcome(false, code, NOTHING, 0);
    }
  }

  Clients(Core core) {
    this.core = core;
  }

  /** A client's request from another server, or from anybody who speaks the protocol. */
  CompletableFuture<Response> answer(Request request) {
    boolean strange = request.entries().stream().anyMatch(entry -> entry.type() != Types.APP_LOG);
    if (request.entries().isEmpty() || strange) {
      // The stock server answers this never (8.4); so that no thread waits forever, it drops here.
      return core.options.asyncHandler ? new CompletableFuture<>() : null;
    }
    List<byte[]> payloads = request.entries().stream().map(Entry::payload).toList();
    // Leader and term are those of the time when the request was taken.
    int leader = core.leader;
    long term = core.store.term;
    return appendHere(payloads)
        .thenApply(
            outcome ->
                Response.of(
                        Types.APPEND_RESPONSE,
                        core.id,
                        leader,
                        term,
                        outcome.nextIndex(),
                        outcome.accepted())
                    .withContext(outcome.context())
                    .withResult(outcome.code()));
  }

  CompletableFuture<Outcome> appendHere(List<byte[]> payloads) {
    if (core.role != Role.LEADER || paused || core.isDead()) {
      return CompletableFuture.completedFuture(Outcome.refused(Types.NOT_LEADER));
    }
    long last = 0;
    for (byte[] payload : payloads) {
      last = core.append(Entry.of(core.store.term, Types.APP_LOG, payload));
    }
    long index = last;
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    waiting.put(index, outcome);
    if (!core.options.asyncHandler) {
      core.timers.schedule(
          () -> core.locked(() -> timeout(index, outcome)),
          core.options.clientTimeoutMillis,
          TimeUnit.MILLISECONDS);
    }
    core.leading.broadcast();
    core.leading.advanceCommit();
    return outcome;
  }

  private void timeout(long index, CompletableFuture<Outcome> outcome) {
    waiting.remove(index, outcome);
    outcome.complete(new Outcome(true, Types.TIMEOUT, NOTHING, index + 1));
  }

  void committed(long index, AppendLog.State state) {
    CompletableFuture<Outcome> outcome = waiting.remove(index);
    if (outcome != null) {
      outcome.complete(new Outcome(true, Types.OK, state.toBytes(), index + 1));
    }
  }

  /** With the asynchronous handler the stock server says OK here, though it does not know (8.4). */
  void leaderIsLost() {
    paused = false;
    successor = -1;
    waiting.forEach(
        (index, outcome) ->
            outcome.complete(
                core.options.asyncHandler
                    ? new Outcome(true, Types.OK, NOTHING, index + 1)
                    : new Outcome(false, Types.CANCELLED, NOTHING, 0)));
    waiting.clear();
  }

  /** Appends here or, where that is set, at the leader. */
  CompletableFuture<Outcome> append(List<byte[]> payloads) {
    if (core.role == Role.LEADER || !core.options.forwards) {
      return appendHere(payloads);
    }
    List<Entry> entries = payloads.stream().map(one -> Entry.of(0, Types.APP_LOG, one)).toList();
    return forward(Request.ofClient(Types.CLIENT, entries));
  }

  CompletableFuture<Outcome> forward(Request request) {
    ServerConfig leader = core.config().server(core.leader);
    if (leader == null || leader.id() == core.id || core.isDead()) {
      return CompletableFuture.completedFuture(Outcome.refused(Types.NOT_LEADER));
    }
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    forward(leader.endpoint(), request, outcome);
    return outcome;
  }

  private void forward(String endpoint, Request request, CompletableFuture<Outcome> outcome) {
    Link link = idle.computeIfAbsent(endpoint, at -> new ArrayDeque<>()).poll();
    if (link == null && links.size() < MAX_FORWARDING_LINKS) {
      link = new Link(endpoint, core.options, core.observer, "old-" + core.id + "-forward");
      links.add(link);
    }
    if (link == null) {
      forLinks.add(() -> forward(endpoint, request, outcome));
      return;
    }
    Link taken = link;
    taken.send(
        request,
        new Link.Handler() {
          @Override
          public void answered(Response response) {
            outcome.complete(
                new Outcome(
                    response.accepted(),
                    response.resultCode(),
                    response.context(),
                    response.nextIndex()));
            core.locked(() -> idle.get(endpoint).add(taken));
            core.locked(Clients.this::nextForward);
          }

          @Override
          public void failed() {
            outcome.complete(Outcome.refused(Types.CANCELLED));
            taken.close();
            core.locked(() -> links.remove(taken));
            core.locked(Clients.this::nextForward);
          }
        });
  }

  private void nextForward() {
    Runnable next = forLinks.poll();
    if (next != null) {
      next.run();
    }
  }

  /** Hands leadership to a follower as soon as it has everything (9.4). */
  void yieldTo(int id) {
    Peer peer = core.peers.get(id);
    if (core.role != Role.LEADER || peer == null) {
      return;
    }
    paused = true;
    successor = id;
    long term = core.store.term;
    core.timers.schedule(
        () ->
            core.locked(
                () -> {
                  if (core.role == Role.LEADER && core.store.term == term && paused) {
                    resign();
                  }
                }),
        core.options.electionUpperMillis,
        TimeUnit.MILLISECONDS);
    core.leading.send(peer);
    peerAnswered(peer);
  }

  void peerAnswered(Peer peer) {
    boolean hasAll = peer.match == core.store.lastIndex();
    if (core.role != Role.LEADER || !paused || peer.config.id() != successor || !hasAll) {
      return;
    }
    resign();
    Request takeover =
        core.requestWithOwnLast(Types.NOTIFICATION, peer)
            .with(Entry.of(0, Types.CUSTOM, Notification.of(Notification.TAKEOVER, NOTHING)));
    peer.link.send(takeover, ignored());
  }

  void resign() {
    core.becomeFollower(core.store.term);
    core.elections.resigned();
  }

  void requestLeadership() {
    Peer leader = core.peers.get(core.leader);
    if (leader != null) {
      Request request =
          core.requestWithOwnLast(Types.NOTIFICATION, leader)
              .with(Entry.of(0, Types.CUSTOM, Notification.of(Notification.RESIGN, NOTHING)));
      leader.link.send(request, ignored());
    }
  }

  /** Tells all of a priority without an entry (9.6). */
  void tellPriority(int id, int priority) {
    core.setPriorityInMemory(id, priority);
    byte[] change = new Fields.Out().i32(id).i32(priority).toBytes();
    for (Peer peer : core.peers.values()) {
      Request request =
          core.requestWithOwnLast(Types.PRIORITY_CHANGE, peer)
              .with(Entry.of(core.store.term, Types.CUSTOM, change));
      peer.link.send(request, ignored());
    }
  }

  /** A follower asks the leader for a new connection (9.5). */
  void requestReconnect() {
    Peer leader = core.peers.get(core.leader);
    if (leader != null) {
      leader.link.send(core.request(Types.RECONNECT, leader, 0, 0), ignored());
    }
  }

  static Link.Handler ignored() {
    return new Link.Handler() {
      @Override
      public void answered(Response response) {
        // Nothing depends on it.
      }

      @Override
      public void failed() {
        // Nothing depends on it.
      }
    };
  }

  void close() {
    leaderIsLost();
    links.forEach(Link::close);
    forLinks.clear();
  }
}
