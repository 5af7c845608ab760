package io.multiraft.node.simulation;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.RaftServer;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.port.shared.PortMetrics;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Simulates whole nodes under faults, determined by a seed. After enough writes and faults the
 * faults end, and every group with a quorum must work again. The nodes run the real code from the
 * log to the frames; disk, network, clock and threads are simulated.
 */
final class NodeSimulation
    implements SimulatedNode.Environment, Faults.Repair, Invariants.Listener {
  private static final long MIN_CHAOS_NANOS = 3_000 * World.MILLI;
  private static final long MAX_CHAOS_NANOS = 80_000 * World.MILLI;
  private static final long PEACE_NANOS = 30_000 * World.MILLI;
  private static final long CALM_NANOS = 30_000 * World.MILLI;
  private static final long CHECK_NANOS = 100 * World.MILLI;
  private static final int MIN_WRITES = 200;
  private static final int MIN_FAULTS = 20;
  private static final int MIN_LEADER_CHANGES = 2;
  private static final int WRITES_IN_PEACE = 3;

  /** The result of a run. */
  record Result(Counts counts, long hash, long simulatedNanos, int faults) {}

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final PortMetrics metrics = new PortMetrics(meters);
  private final World world;
  private final Counts counts = new Counts();
  private final Invariants invariants;
  private final Promises promises = new Promises();
  private final SimulatedNetwork network;
  private final Map<Integer, SimulatedNode> nodes = new TreeMap<>();
  private final Map<Integer, SimulatedGroup> groups = new TreeMap<>();
  private final Clients clients;
  private final Operator operator;
  private final Members members;
  private final OldCopies oldCopies;
  private final Faults faults;
  private boolean faultsEnded;

  private NodeSimulation(long seed, Consumer<String> trace) {
    world = new World(seed, trace);
    invariants = new Invariants(world, counts, this);
    network = new SimulatedNetwork(world, counts);
    clients = new Clients(world, counts, nodes, invariants);
    operator = new Operator(world, counts, nodes, groups, this::onGroupCreated);
    members = new Members(world, counts, nodes);
    oldCopies = new OldCopies(world, counts, nodes);
    faults = new Faults(world, counts, network, nodes, groups, this);
  }

  /**
   * Runs a seed.
   *
   * @param trace takes a line for each thing that happens, null for none
   * @throws Violation if something happened that must not
   */
  static Result run(long seed, Consumer<String> trace) {
    NodeSimulation simulation = new NodeSimulation(seed, trace);
    try {
      simulation.run();
    } catch (Violation e) {
      simulation.world.trace(0, () -> "VIOLATION: " + e.getMessage());
      throw e;
    } catch (RuntimeException | Error e) {
      simulation.world.trace(0, () -> "THROWN: " + e);
      throw new Violation("thrown: " + e, e);
    }
    return new Result(
        simulation.counts,
        simulation.world.hash(),
        simulation.world.nowNanos(),
        simulation.faults.faultCount());
  }

  private void run() {
    int size = 3 + 2 * world.random().nextInt(2);
    for (int id = 1; id <= size; id++) {
      nodes.put(id, new SimulatedNode(id, this));
      start(nodes.get(id));
    }
    for (int left = 1 + world.random().nextInt(3); left > 0; left--) {
      operator.createGroup();
    }
    for (SimulatedNode node : nodes.values()) {
      copyDisk(node);
    }
    faults.start();
    runUntil("chaos", MAX_CHAOS_NANOS, this::enoughHappened);
    endFaults();
    Map<Integer, Integer> before = new TreeMap<>();
    groups.forEach((id, group) -> before.put(id, group.acknowledged().size()));
    runUntil(
        "peace",
        PEACE_NANOS,
        () ->
            groups.values().stream()
                .filter(this::mustWork)
                .allMatch(g -> g.acknowledged().size() >= before.get(g.id()) + WRITES_IN_PEACE));
    clients.stop();
    runUntil(
        "calm",
        CALM_NANOS,
        () -> groups.values().stream().filter(this::mustWork).allMatch(this::agrees));
    runUntil(
        "waiting for answers",
        CALM_NANOS,
        () -> nodes.values().stream().noneMatch(SimulatedNode::hasUnansweredCalls));
    runUntil(
        "holding back writes",
        CALM_NANOS,
        () -> nodes.values().stream().noneMatch(SimulatedNode::countsHeldBackBytes));
    groups.values().forEach(this::checkHistories);
    countRefusals();
  }

  private void countRefusals() {
    var refused = meters.find("multiraft.port.refused").tag("reason", "peer-refused").counter();
    if (refused != null && counts.get(Rule.OLD_DISK_COPY_RESTORED) > 0) {
      counts.add(Rule.OLD_DISK_COPY_REFUSED);
    }
  }

  private interface Condition {
    boolean holds();
  }

  private void runUntil(String what, long atMostNanos, Condition condition) {
    long endNanos = world.nowNanos() + atMostNanos;
    long checkNanos = world.nowNanos() + CHECK_NANOS;
    while (true) {
      while (world.step(checkNanos)) {
        // one event after the other
      }
      if (condition.holds()) {
        return;
      }
      checkNanos += CHECK_NANOS;
      if (checkNanos > endNanos) {
        throw new Violation(what + " does not come to its end: " + state());
      }
    }
  }

  private String state() {
    StringBuilder text = new StringBuilder();
    text.append(counts).append(", faults ").append(faults.faultCount());
    for (SimulatedGroup group : groups.values()) {
      text.append("; group ").append(group.id()).append(mustWork(group) ? " must work" : "");
      text.append(", ").append(group.acknowledged().size()).append(" writes, members ");
      group.config().servers().forEach(server -> text.append(describe(group, server)));
      for (int id : group.nodes()) {
        text.append(", node ").append(id).append(" ");
        text.append(nodes.get(id).isUp() ? member(nodes.get(id), group) : "down");
      }
    }
    return text.toString();
  }

  private String describe(SimulatedGroup group, ServerConfig server) {
    return "%d%s on %d%s "
        .formatted(
            server.serverId(),
            server.isVoter() ? "" : " (learner)",
            SimulatedGroup.nodeOf(server).nodeId(),
            group.isIntact(server, nodes) ? "" : " (lost)");
  }

  private static String member(SimulatedNode node, SimulatedGroup group) {
    return node.groups()
        .byId(group.id())
        .map(RaftServer::status)
        .map(
            status ->
                "%s %d of term %d, leader %s, last %d, committed %d, applied %d"
                    .formatted(
                        status.role(),
                        status.serverId(),
                        status.term(),
                        status.leaderServerId(),
                        status.lastIndex(),
                        status.commitIndex(),
                        status.appliedIndex()))
        .orElse("without it");
  }

  private boolean enoughHappened() {
    return world.nowNanos() >= MIN_CHAOS_NANOS
        && counts.get(Rule.WRITE_COMMITTED) >= MIN_WRITES
        && faults.faultCount() >= MIN_FAULTS
        && counts.get(Rule.LEADER_CHANGED) >= MIN_LEADER_CHANGES;
  }

  private void endFaults() {
    world.trace(0, () -> "peace");
    faultsEnded = true;
    faults.stop();
    operator.stop();
    members.stop();
    network.mendAll();
    network.weather(0, 200 * World.MICRO);
    for (SimulatedNode node : nodes.values()) {
      node.heal();
      if (node.isUp() && node.disk().isBroken()) {
        node.kill();
      }
      if (!node.isUp()) {
        start(node);
      }
    }
  }

  private boolean mustWork(SimulatedGroup group) {
    return !group.isRemoving() && group.hasQuorum(nodes);
  }

  /** All members that are intact have applied the same, and with it all that was promised. */
  private boolean agrees(SimulatedGroup group) {
    Registers first = null;
    for (ServerConfig server : group.config().servers()) {
      SimulatedNode node = nodes.get(SimulatedGroup.nodeOf(server).nodeId());
      if (!group.isIntact(server, nodes)) {
        continue;
      }
      Optional<RaftServer> member = group.memberOn(node, server.serverId());
      if (member.isEmpty()) {
        return false;
      }
      Registers machine = (Registers) member.get().stateMachine();
      first = first == null ? machine : first;
      if (!machine.applied().equals(first.applied())
          || !machine.applied().containsAll(group.acknowledged())) {
        return false;
      }
    }
    return true;
  }

  private void checkHistories(SimulatedGroup group) {
    for (int key = 0; key < SimulatedGroup.KEYS; key++) {
      int of = key;
      group
          .history(key)
          .violation()
          .ifPresent(
              why -> {
                throw new Violation(
                    "not linearizable: key %d of group %d: %s".formatted(of, group.id(), why));
              });
    }
    for (long value : group.surelyFailed()) {
      Violation.require(
          !invariants.wasApplied(group.id(), value),
          "write %s of group %s was refused as surely not written, but was",
          value,
          group.id());
    }
  }

  private void onGroupCreated(SimulatedGroup group) {
    for (int client = 1 + world.random().nextInt(3); client > 0; client--) {
      clients.start(group);
    }
    members.manage(group);
  }

  private void start(SimulatedNode node) {
    try {
      if (node.start()) {
        counts.add(Rule.RESTARTED);
        operator.verifyLostMemberIsRefused(node);
      } else {
        restartLater(node);
      }
    } catch (LogDamagedException e) {
      Violation.require(node.isDamaged(), "node %s finds damage where none is: %s", node.id(), e);
      counts.add(Rule.CORRUPTION_NOTICED);
      world.trace(node.id(), () -> "does not start: " + e.getMessage());
      node.replaceDisk();
      start(node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void restartLater(SimulatedNode node) {
    int life = node.life();
    long delay = world.skewed(1_000 * World.MILLI);
    world.after(
        faultsEnded ? 0 : delay,
        () -> {
          if (!node.isUp() && node.life() == life) {
            start(node);
          }
        });
  }

  @Override
  public boolean mayLoseDisk(SimulatedNode node) {
    // Who has forgotten what it saw of a node cannot tell that this one has an old copy now.
    if (nodes.values().stream().anyMatch(other -> other != node && !other.isTrusted())) {
      return false;
    }
    for (SimulatedGroup group : groups.values()) {
      if (!group.isRemoving() && !group.hasQuorumWithout(node, nodes)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void committed(int groupId, ClusterConfig config) {
    groups.get(groupId).committed(config);
  }

  @Override
  public void onLeaderElected(int node) {
    faults.onLeaderElected(nodes.get(node));
  }

  @Override
  public boolean mayCorruptState(SimulatedGroup group, SimulatedNode node) {
    return !group.isRemoving() && group.hasQuorumWithout(node, nodes);
  }

  @Override
  public void changeGroups() {
    operator.change();
  }

  private void copyDisk(SimulatedNode node) {
    try {
      oldCopies.copy(node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean copyOrRestoreDisk(SimulatedNode node) {
    copyDisk(node);
    try {
      return mayLoseDisk(node) && oldCopies.restore(node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public World world() {
    return world;
  }

  @Override
  public Counts counts() {
    return counts;
  }

  @Override
  public SimulatedNetwork network() {
    return network;
  }

  @Override
  public Invariants invariants() {
    return invariants;
  }

  @Override
  public Promises promises() {
    return promises;
  }

  @Override
  public boolean mayTalk(SimulatedNode from, int to) {
    // With itself a node may talk: its group may still list the member that it had before this one.
    return from.id() == to || (from.isTrusted() && nodes.get(to).isTrusted());
  }

  @Override
  public Iterable<Integer> groupIds() {
    return groups.keySet();
  }

  @Override
  public PortMetrics metrics() {
    return metrics;
  }

  @Override
  public void stateLost(int groupId, int serverId) {
    if (!groups.get(groupId).isSpoiled(serverId)) {
      counts.add(Rule.STATE_NOT_RECOVERED);
      groups.get(groupId).spoil(serverId); // so that it is replaced
    }
  }

  @Override
  public void died(SimulatedNode node) {
    restartLater(node);
  }
}
