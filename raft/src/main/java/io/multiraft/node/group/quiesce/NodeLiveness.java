package io.multiraft.node.group.quiesce;

import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.NodeHeartbeat;
import io.multiraft.node.wire.QuiescenceCheck;
import io.multiraft.node.wire.QuiescenceCheck.Resting;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the liveness of all nodes that share groups with this one, with one heartbeat per node
 * instead of one per group, and notifies quiescent groups (wire protocol, section 12.4).
 * Thread-safe.
 */
public final class NodeLiveness implements RaftGroupDispatcher.Handler {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLiveness.class);
  private static final int MAX_CHECK_ELECTION_TIMEOUTS = 64;

  /** How many heartbeats of a node with a closed port may be missing. */
  private static final int MAX_MISSING_HEARTBEATS = 3;

  private final NodeRef self;
  private final long bootNumber;
  private final RaftConfig config;
  private final PeerConnections peers;
  private final NodeHealth health;
  private final StaleDiskGuard staleDiskGuard;
  private final LongSupplier durableLogOffset;
  private final Predicate<Resting> isLedHere;
  private final List<GroupEventLoop> loops;
  private final Map<NodeRef, PeerLiveness> nodes = new ConcurrentHashMap<>();
  private final Map<NodeRef, DigestCheck> checks = new HashMap<>();
  private final ScheduledFuture<?> timer;
  private long lastTickNanos;
  private boolean paused;

  /**
   * Starts to send and to check heartbeats.
   *
   * @param staleDiskGuard records the durable log offsets of other nodes
   * @param durableLogOffset durable offset of this node's log
   * @param isLedHere whether this node leads a group with this server id and term
   */
  public NodeLiveness(
      NodeIdentity identity,
      RaftConfig config,
      PeerConnections peers,
      NodeHealth health,
      StaleDiskGuard staleDiskGuard,
      LongSupplier durableLogOffset,
      Predicate<Resting> isLedHere,
      List<GroupEventLoop> loops) {
    this.self = new NodeRef(identity.nodeId(), identity.incarnation());
    this.bootNumber = identity.bootNumber();
    this.config = config;
    this.peers = peers;
    this.health = health;
    this.staleDiskGuard = staleDiskGuard;
    this.durableLogOffset = durableLogOffset;
    this.isLedHere = isLedHere;
    this.loops = loops;
    lastTickNanos = now();
    timer = loops.get(0).scheduleWithFixedDelay(config.heartbeatNanos(), this::tick);
  }

  private long now() {
    return loops.get(0).nanoTime();
  }

  /** Registers a group with a member on the node, until {@link #release}. */
  PeerLiveness retain(NodeRef ref, String endpoint) {
    return nodes.compute(
        ref,
        (same, known) -> {
          PeerLiveness node = known == null ? new PeerLiveness(ref, endpoint, now()) : known;
          node.retain(endpoint);
          return node;
        });
  }

  /** Unregisters a group. */
  void release(PeerLiveness node, String endpoint) {
    nodes.computeIfPresent(node.ref(), (ref, known) -> node.release(endpoint) ? null : known);
  }

  /** Nodes refused because their disk was rolled back. */
  public List<RefusedNode> refusedNodes() {
    return staleDiskGuard.refusedNodes();
  }

  /** A node counts as alive if it was heard after this time. */
  long aliveSinceNanos() {
    return now() - config.electionTimeoutNanos();
  }

  private void tick() {
    long now = now();
    boolean stoodStill = now - lastTickNanos > config.electionTimeoutNanos() / 2;
    lastTickNanos = now;
    staleDiskGuard.tick();
    Optional<String> trouble = health.problem();
    boolean isWell = trouble.isEmpty();
    if (isWell == paused) {
      paused = !isWell;
      trouble.ifPresent(why -> LOG.info("Pausing liveness heartbeats to other nodes: {}", why));
    }
    for (PeerLiveness node : nodes.values()) {
      try {
        checkNode(node, now, stoodStill, isWell);
      } catch (Throwable t) {
        LOG.error(
            "Failed to check the liveness of node {}",
            node.ref().nodeId(),
            FatalErrors.rethrowIfFatal(t));
      }
    }
  }

  private void checkNode(PeerLiveness node, long now, boolean stoodStill, boolean isWell) {
    if (stoodStill) {
      node.resetTimeouts(now);
    }
    if (isWell) {
      node.heartbeatEndpoints().forEach(endpoint -> sendHeartbeat(node, endpoint));
    }
    if (!config.leaseReads() && peers.isRefused(node.endpoint())) { // a firewall may refuse, too
      node.onClosedPort(
          now - MAX_MISSING_HEARTBEATS * config.heartbeatNanos(), aliveSinceNanos() - 1);
    }
    boolean stops = node.checkResponses(aliveSinceNanos());
    if (stops) {
      LOG.info("Node {} does not respond to heartbeats", node.ref().nodeId());
    }
    if (node.checkHeartbeats(aliveSinceNanos()) || stops) {
      changed(node);
    }
  }

  private void sendHeartbeat(PeerLiveness node, String endpoint) {
    PeerLiveness.Digest led = node.led();
    NodeHeartbeat heartbeat =
        new NodeHeartbeat(bootNumber, led.sum(), led.groups(), durableLogOffset.getAsLong());
    send(
        node,
        endpoint,
        heartbeat.toFrame(self.nodeId(), node.ref().nodeId()),
        answer -> {
          node.respondedAt(endpoint);
          if (node.onResponse(NodeHeartbeat.bootNumber(answer), now())) {
            restarted(node);
          }
        });
  }

  private void send(
      PeerLiveness node, String endpoint, RequestFrame request, Consumer<ResponseFrame> then) {
    peers.send(
        endpoint,
        Optional.of(node.ref()),
        0,
        request,
        new PeerResponse() {
          @Override
          public void onResponse(ResponseFrame response) {
            if (!response.isRefusal() && response.accepted()) {
              then.accept(response);
            }
          }

          @Override
          public void onFailure(boolean surelyNotSent) {
            // The next heartbeat follows soon; a node that never responds times out.
          }
        });
  }

  /** Records the boot number from a node's handshake. Any thread. */
  public void observeBoot(NodeRef ref, long boot) {
    PeerLiveness node = nodes.get(ref);
    if (node != null && node.observeBoot(boot)) {
      LOG.debug("Node {} has started boot {}", ref.nodeId(), boot);
      changed(node);
    }
  }

  private void changed(PeerLiveness node) {
    notifyGroups(node, false);
  }

  private void restarted(PeerLiveness node) {
    notifyGroups(node, true);
  }

  private void notifyGroups(PeerLiveness node, boolean restarted) {
    for (GroupEventLoop each : loops) {
      each.forEachGroup(
          LivenessListener.class, group -> group.nodeChanged(node, restarted), () -> {});
    }
  }

  @Override
  public void onRequest(RequestFrame request, RaftCaller caller, Responder responder) {
    boolean known =
        caller.node().filter(node -> node.nodeId() == request.sourceId()).isPresent()
            && request.destinationId() == self.nodeId();
    if (!known) {
      responder.drop();
    } else if (request.type() == MessageType.NODE_HEARTBEAT_REQUEST) {
      onHeartbeat(NodeHeartbeat.from(request), caller.node().get());
      responder.respond(NodeHeartbeat.answer(request, bootNumber));
    } else {
      List<Integer> notLed =
          QuiescenceCheck.groups(request).stream()
              .filter(isLedHere.negate())
              .map(Resting::groupId)
              .toList();
      responder.respond(QuiescenceCheck.answer(request, notLed));
    }
  }

  private void onHeartbeat(NodeHeartbeat heartbeat, NodeRef ref) {
    staleDiskGuard.observeDurableLog(ref, heartbeat.bootNumber(), heartbeat.durableLogOffset());
    PeerLiveness node = nodes.get(ref);
    if (node == null) {
      return; // it no longer shares a group, and will notice soon
    }
    long now = now();
    observeBoot(ref, heartbeat.bootNumber());
    node.onHeartbeat(heartbeat.bootNumber(), now);
    peers.connectNow(node.endpoint());
    PeerLiveness.Digest claimed =
        new PeerLiveness.Digest(heartbeat.restingSum(), heartbeat.restingGroups());
    boolean checkIsDue;
    synchronized (checks) {
      checkIsDue =
          checks
              .computeIfAbsent(ref, same -> new DigestCheck())
              .isDue(claimed.equals(node.followed()), now, config.electionTimeoutNanos());
    }
    if (checkIsDue) {
      check(node);
    }
  }

  /** Asks the node whether it still leads the groups that are quiescent under it. */
  private void check(PeerLiveness node) {
    for (GroupEventLoop each : loops) {
      List<Resting> found = new ArrayList<>();
      each.forEachGroup(
          LivenessListener.class,
          group -> group.quiescentUnder(node).ifPresent(found::add),
          () -> {
            for (int from = 0; from < found.size(); from += QuiescenceCheck.MAX_GROUPS) {
              int to = Math.min(found.size(), from + QuiescenceCheck.MAX_GROUPS);
              ask(node, each, List.copyOf(found.subList(from, to)));
            }
          });
    }
  }

  private void ask(PeerLiveness node, GroupEventLoop of, List<Resting> resting) {
    send(
        node,
        node.endpoint(),
        QuiescenceCheck.question(self.nodeId(), node.ref().nodeId(), resting),
        answer -> {
          List<Integer> notLed = QuiescenceCheck.notLed(answer);
          if (!notLed.isEmpty()) {
            LOG.info(
                "Node {} no longer leads {} quiescent groups; waking them",
                node.ref().nodeId(),
                notLed.size());
            Map<Integer, Long> terms = new HashMap<>();
            resting.forEach(each -> terms.put(each.groupId(), each.term()));
            terms.keySet().retainAll(new HashSet<>(notLed));
            of.forEachGroup(
                LivenessListener.class, group -> group.onLeadershipsLost(node, terms), () -> {});
          }
        });
  }

  public void close() {
    timer.cancel(false);
  }

  /** Decides when a difference of digests has lasted long enough to check the groups. */
  private static final class DigestCheck {
    private long differsSinceNanos;
    private boolean differs;
    private int electionTimeouts = 1;

    boolean isDue(boolean equal, long now, long electionTimeoutNanos) {
      if (equal) {
        differs = false;
        electionTimeouts = 1;
        return false;
      }
      if (!differs) {
        differs = true;
        differsSinceNanos = now;
      }
      if (now - differsSinceNanos < electionTimeouts * electionTimeoutNanos) {
        return false;
      }
      differsSinceNanos = now;
      electionTimeouts = Math.min(MAX_CHECK_ELECTION_TIMEOUTS, 2 * electionTimeouts);
      return true;
    }
  }
}
