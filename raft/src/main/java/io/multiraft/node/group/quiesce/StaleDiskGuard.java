package io.multiraft.node.group.quiesce;

import io.multiraft.node.log.Batch;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.record.LifecycleRecord.PeerSeen;
import io.multiraft.node.port.shared.PeerAdmission;
import io.multiraft.node.raft.Boot;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.Hello;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses nodes whose disk was restored from an old copy or has lost data: they would have
 * forgotten votes and acknowledgements. To detect them, it remembers the latest boot of each peer
 * and how much of its log was durable (wire protocol, section 12.3). Thread-safe.
 */
public final class StaleDiskGuard implements PeerAdmission {
  private static final Logger LOG = LoggerFactory.getLogger(StaleDiskGuard.class);

  /** Growth of a peer's log after which its offset is persisted again. */
  private static final long MAX_FORGOTTEN_LOG_BYTES = 4 << 10;

  /**
   * With many peers, the growth must be more than their records, of 88 bytes each. Otherwise nodes
   * would keep each other writing: each record lets this log grow, which all of them record.
   */
  private static final long FORGOTTEN_BYTES_PER_PEER = 256;

  private final NodeRef self;
  private final NodeLog log;
  private final Executor executor;
  private final Map<NodeRef, PeerSeen> seen = new HashMap<>();

  /** Log offset of each peer in its last persisted record. */
  private final Map<NodeRef, Long> submittedLogOffset = new HashMap<>();

  /** By node id. Contains only nodes that were admitted before, which bounds it. */
  private final Map<Integer, RefusedNode> refusedNodes = new TreeMap<>();

  private volatile ObjLongConsumer<NodeRef> listener = (peer, boot) -> {};

  public StaleDiskGuard(NodeRef self, NodeLog log, Collection<PeerSeen> known, Executor executor) {
    this.self = self;
    this.log = log;
    this.executor = executor;
    for (PeerSeen peer : known) {
      NodeRef ref = new NodeRef(peer.nodeId(), peer.incarnation());
      seen.put(ref, peer);
      submittedLogOffset.put(ref, peer.logOffset());
    }
  }

  /** Sets the listener for new boot numbers. */
  public void addListener(ObjLongConsumer<NodeRef> told) {
    listener = told;
  }

  @Override
  public CompletionStage<Void> admit(Hello hello) {
    NodeRef peer = new NodeRef(hello.nodeId(), hello.incarnation());
    if (peer.nodeId() == self.nodeId() && !peer.equals(self)) {
      return refused(
          "node id " + peer.nodeId() + " is used by this node, with another incarnation");
    }
    CompletableFuture<Void> durable = new CompletableFuture<>();
    synchronized (this) {
      PeerSeen known = seen.get(peer);
      Optional<String> contradiction =
          known == null ? Optional.empty() : contradiction(known, hello);
      if (contradiction.isPresent()) {
        remember(new RefusedNode(peer, contradiction.get()));
        return refused("node %d %s".formatted(peer.nodeId(), contradiction.get()));
      }
      refusedNodes.remove(peer.nodeId());
      if (known != null && known.bootNumber() == hello.bootNumber()) {
        // The record of this boot may not be durable yet. That is safe: the log is written in
        // order, so a crash that loses the record also loses everything that depends on it.
        return CompletableFuture.completedFuture(null);
      }
      log.submit(toPersist(peer, record(hello)).onDurable(() -> durable.complete(null)));
    }
    listener.accept(peer, hello.bootNumber());
    return durable;
  }

  private void remember(RefusedNode refused) {
    RefusedNode before = refusedNodes.put(refused.node().nodeId(), refused);
    if (!refused.equals(before)) {
      LOG.warn(
          "Refusing node {}, which {}. Give it an empty disk or its newest one; until then its"
              + " members cannot take part in their groups",
          refused.node().nodeId(),
          refused.why());
    }
  }

  /** Nodes refused because their disk was rolled back. */
  synchronized List<RefusedNode> refusedNodes() {
    return List.copyOf(refusedNodes.values());
  }

  private static PeerSeen record(Hello hello) {
    Optional<Boot> boot = hello.boots().stream().findFirst();
    return new PeerSeen(
        hello.nodeId(),
        hello.incarnation(),
        hello.bootNumber(),
        boot.map(Boot::nonce).orElse(Boot.UNKNOWN_NONCE),
        boot.map(Boot::logOffset).orElse(0L));
  }

  /** Why the disk of the node cannot be the one seen before; empty if it can. */
  private static Optional<String> contradiction(PeerSeen known, Hello hello) {
    if (hello.bootNumber() < known.bootNumber()) {
      return Optional.of(
          "has boot number %d, but %d was seen before: its disk is an old copy"
              .formatted(hello.bootNumber(), known.bootNumber()));
    }
    if (known.bootNonce() == Boot.UNKNOWN_NONCE || hello.boots().isEmpty()) {
      return Optional.empty(); // an older release, which sends only the boot number
    }
    Boot next = null;
    for (Boot boot : hello.boots()) {
      if (boot.number() <= known.bootNumber()) {
        return contradiction(known, boot, next);
      }
      next = boot;
    }
    return Optional.of(
        "has no record of boot %d, in which it was last seen".formatted(known.bootNumber()));
  }

  /**
   * @param last the node's latest boot up to the one last seen
   * @param next the boot after that, null if there is none
   */
  private static Optional<String> contradiction(PeerSeen known, Boot last, Boot next) {
    if (last.number() != known.bootNumber() || last.nonce() != known.bootNonce()) {
      return Optional.of(
          "has a different boot %d than the one last seen: its disk is an old copy"
              .formatted(known.bootNumber()));
    }
    if (next != null && next.logOffset() < known.logOffset()) {
      return Optional.of(
          "started boot %d with %d bytes of log, but had %d: its disk is an old copy or lost data"
              .formatted(next.number(), next.logOffset(), known.logOffset()));
    }
    return Optional.empty();
  }

  /** Records the durable log offset from a peer's heartbeat. Any thread. */
  void observeDurableLog(NodeRef peer, long bootNumber, long logOffset) {
    synchronized (this) {
      PeerSeen known = seen.get(peer);
      if (known == null
          || known.bootNumber() != bootNumber
          || known.bootNonce() == Boot.UNKNOWN_NONCE
          || logOffset <= known.logOffset()) {
        return;
      }
      PeerSeen grown =
          new PeerSeen(peer.nodeId(), peer.incarnation(), bootNumber, known.bootNonce(), logOffset);
      long growth = logOffset - submittedLogOffset.getOrDefault(peer, 0L);
      if (growth >= Math.max(MAX_FORGOTTEN_LOG_BYTES, FORGOTTEN_BYTES_PER_PEER * seen.size())) {
        log.defer(peer, toPersist(peer, grown)); // the log keeps the newest record, in any order
      } else {
        seen.put(peer, grown);
      }
    }
  }

  /** Persists the offsets that no other write has taken along. Called each heartbeat interval. */
  void tick() {
    log.syncDeferred();
  }

  private Batch toPersist(NodeRef peer, PeerSeen now) {
    seen.put(peer, now);
    submittedLogOffset.put(peer, now.logOffset());
    return new Batch(executor).add(now);
  }

  private static CompletionStage<Void> refused(String why) {
    return CompletableFuture.failedFuture(new IllegalStateException(why));
  }
}
