package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.CatchUpLimit;
import io.multiraft.node.raft.core.Outgoing;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.wire.RequestFrame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Sends Raft messages to the other members and passes their responses to the core. Holds back
 * messages that depend on log writes until those are durable. Used on the group's event loop.
 */
final class MessageSender {
  private static final int MAX_KNOWN_SERVERS = 64;

  /** Four times the appends that a leader sends before it waits for responses. */
  private static final int MAX_HELD = 256;

  /**
   * Messages and an action or null, which wait until the Ready {@code afterSequence} is durable.
   */
  private record Held(long afterSequence, List<Outgoing> messages, Runnable action) {}

  private final int serverId;
  private final RaftCore core;
  private final Peers nodes;
  @Prefetched private final NuRaftLink link;

  @Prefetched(afterSync = true)
  private final UnansweredRequests incoming;

  private final ReplicaExecutor executor;

  /**
   * The oldest messages that are held, without an action; null if there are none. Mostly they are
   * the only ones.
   */
  private List<Outgoing> firstHeld;

  private long firstHeldSequence;

  /** What is held besides, and after them; null, as nearly always, if there is nothing. */
  private Queue<Held> held;

  /** Of this turn; null, as nearly always, if there are none. */
  private List<Runnable> respondWhenDurable;

  private ClusterConfig config;

  /** The other members in that configuration. */
  @Prefetched private ServerConfig[] others;

  /** Current and recently removed members, by server id. */
  private final Map<Integer, ServerConfig> knownServers = new HashMap<>();

  private long lastPersistSequence;
  private long durableSequence;

  MessageSender(
      int serverId,
      RaftCore core,
      Peers nodes,
      NuRaftLink link,
      UnansweredRequests incoming,
      ReplicaExecutor executor) {
    this.serverId = serverId;
    this.core = core;
    this.nodes = nodes;
    this.link = link;
    this.incoming = incoming;
    this.executor = executor;
  }

  /** Records that the Ready with this sequence has something to persist. */
  void persisting(long sequence) {
    lastPersistSequence = sequence;
  }

  /** Sends without waiting for the disk. */
  void send(List<Outgoing> messages) {
    List<ServerConfig> full = null; // peers without room for entries; nearly always none
    for (int i = 0; i < messages.size(); i++) {
      Outgoing outgoing = messages.get(i);
      if (outgoing.message() instanceof RaftMessage.Response response) {
        incoming.answer(response);
        continue;
      }
      ServerConfig peer = peer(outgoing.toServerId());
      RaftMessage.Request request = (RaftMessage.Request) outgoing.message();
      if (peer == null || (full != null && full.contains(peer) && request.hasEntries())) {
        continue;
      }
      if (!send(peer, request)) {
        full = full == null ? new ArrayList<>(2) : full;
        full.add(peer);
      }
    }
  }

  /**
   * Returns a member, null if it is unknown. Also finds recently removed members: the leader
   * notifies them of their removal.
   */
  private ServerConfig peer(int id) {
    ClusterConfig now = core.config();
    if (!now.equals(config)) {
      if (knownServers.size() > MAX_KNOWN_SERVERS) {
        knownServers.clear();
      }
      now.servers().forEach(server -> knownServers.put(server.serverId(), server));
      others =
          now.servers().stream()
              .filter(server -> server.serverId() != serverId)
              .toArray(ServerConfig[]::new);
      config = now;
    }
    for (ServerConfig other : others) {
      if (other.serverId() == id) {
        return other;
      }
    }
    return knownServers.get(id);
  }

  /** Returns false if the peer's entries are postponed. */
  private boolean send(ServerConfig peer, RaftMessage.Request message) {
    if (message instanceof RaftMessage.AppendRequest && !nodes.health().isDiskResponsive()) {
      // A node with a hung disk must lose its leaderships.
      new SentMessage<>(executor, core, peer.serverId(), message).onFailure(true);
      return true;
    }
    if (message instanceof RaftMessage.QuiesceRequest && !nodes.health().isHealthy()) {
      return true; // an unhealthy node sends no heartbeats for quiescent groups
    }
    if (message instanceof RaftMessage.AppendRequest append && link.flags().isEmpty()) {
      return sendAppend(peer, append);
    }
    link.send(
        nodes.connections(),
        peer,
        MessageFrames.toFrame(serverId, peer.serverId(), message),
        new SentMessage<>(executor, core, peer.serverId(), message));
    return true;
  }

  private boolean sendAppend(ServerConfig peer, RaftMessage.AppendRequest append) {
    SentAppend sent = new SentAppend(executor, core, serverId, peer.serverId(), append);
    long bytes = CatchUpLimit.bytesOf(append);
    CatchUpWindows.CountedResponse counted =
        bytes == 0 ? null : nodes.catchUp().count(peer.endpoint(), bytes, sent);
    PeerConnections connections = nodes.connections();
    if (connections.send(
        peer.endpoint(),
        NodeRef.fromAux(peer.aux()),
        link.groupId(),
        sent,
        counted == null ? sent : counted)) {
      return true;
    }
    if (counted != null) {
      counted.release().run();
    }
    new PostponedAppends(executor, core, connections, link.groupId(), peer).await(sent);
    return false;
  }

  /** Sends once everything submitted to the log so far is durable. */
  void sendWhenDurable(List<Outgoing> messages) {
    if (!messages.isEmpty()) {
      whenDurable(messages, null);
    }
  }

  /** Runs once everything submitted to the log so far is durable. */
  void whenDurable(Runnable action) {
    whenDurable(List.of(), action);
  }

  private void whenDurable(List<Outgoing> messages, Runnable action) {
    if (lastPersistSequence <= durableSequence) {
      release(messages, action);
    } else if (firstHeld == null && held == null && action == null) {
      firstHeld = messages;
      firstHeldSequence = lastPersistSequence;
    } else {
      held = held == null ? new ArrayDeque<>(2) : held;
      held.add(new Held(lastPersistSequence, messages, action));
    }
  }

  /**
   * Responds to a request once everything the core persists in this turn is durable. If the replica
   * stops before that, the request is refused like all other pending ones.
   */
  void respondWhenDurable(RequestFrame request, Responder responder, Runnable answer) {
    Runnable forget = incoming.track(request, responder);
    respondWhenDurable = respondWhenDurable == null ? new ArrayList<>(1) : respondWhenDurable;
    respondWhenDurable.add(
        () -> {
          forget.run();
          answer.run();
        });
  }

  /** Whether the messages of so many turns are held that the disk seems to hang. */
  boolean isFull() {
    return held != null && held.size() >= MAX_HELD;
  }

  /** The last Ready of this turn has been handled. */
  void endOfTurn() {
    if (respondWhenDurable != null) {
      List<Runnable> responses = respondWhenDurable;
      respondWhenDurable = null;
      responses.forEach(this::whenDurable);
    }
  }

  /** Runs the actions that waited for the Readys up to this one. */
  void durable(long sequence) {
    durableSequence = sequence;
    if (firstHeld != null && firstHeldSequence <= sequence) {
      List<Outgoing> messages = firstHeld;
      firstHeld = null;
      send(messages);
    }
    while (held != null && held.peek().afterSequence() <= sequence) {
      Held next = held.remove();
      held = held.isEmpty() ? null : held;
      release(next.messages(), next.action());
    }
  }

  private void release(List<Outgoing> messages, Runnable action) {
    send(messages);
    if (action != null) {
      action.run();
    }
  }

  /**
   * Wakes followers of a quiescent group: its leader stops although the node stays up, so they
   * would not notice.
   */
  void wakeFollowers() {
    for (ServerConfig peer : core.config().servers()) {
      if (peer.serverId() != serverId) {
        send(peer, new RaftMessage.WakeRequest(0, core.term()));
      }
    }
  }

  /**
   * Wakes the leader of a quiescent group: this follower stops although the node stays up, so it
   * would count as live. NuRaft leaders do not quiesce.
   */
  void wakeLeader() {
    core.config()
        .server(core.leaderServerId())
        .filter(leader -> NodeRef.fromAux(leader.aux()).isPresent())
        .ifPresent(leader -> send(leader, new RaftMessage.WakeRequest(0, core.term())));
  }

  /** Discards everything held back. */
  void stop() {
    firstHeld = null;
    held = null;
  }
}
