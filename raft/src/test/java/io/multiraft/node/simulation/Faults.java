package io.multiraft.node.simulation;

import io.multiraft.node.RaftServer;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.raft.ServerConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Injects random faults at random times. */
final class Faults {
  private static final long MEAN_NANOS = 130 * World.MILLI;
  private static final long MEAN_LATER_NANOS = 500 * World.MILLI;
  private static final int SOON_ENOUGH = 25;
  private static final long CUT_NANOS = 2_500 * World.MILLI;
  private static final long YOUNG_NANOS = 60 * World.MILLI;

  /** Where every group needs both of two nodes, nothing would ever get done (seed 2023297). */
  private static final int MAX_YOUNG_FALLS = 30;

  private static final long ELECTION_NANOS = SimulatedNode.ELECTION_TIMEOUT_MILLIS * World.MILLI;

  /** The simulation's side of the faults. */
  interface Repair {
    void restartLater(SimulatedNode node);

    /** A node's disk may be lost: every group keeps its quorum. */
    boolean mayLoseDisk(SimulatedNode node);

    /** A group's member may be lost: the group keeps its quorum. */
    boolean mayCorruptState(SimulatedGroup group, SimulatedNode node);

    void changeGroups();

    /** Copies a disk, or puts an older copy back; whether it did the latter. */
    boolean copyOrRestoreDisk(SimulatedNode node);
  }

  private final World world;
  private final Counts counts;
  private final SimulatedNetwork network;
  private final Map<Integer, SimulatedNode> nodes;
  private final Map<Integer, SimulatedGroup> groups;
  private final Repair repair;
  private boolean over;
  private boolean killNewLeaders;
  private int faultCount;

  Faults(
      World world,
      Counts counts,
      SimulatedNetwork network,
      Map<Integer, SimulatedNode> nodes,
      Map<Integer, SimulatedGroup> groups,
      Repair repair) {
    this.world = world;
    this.counts = counts;
    this.network = network;
    this.nodes = nodes;
    this.groups = groups;
    this.repair = repair;
  }

  void start() {
    killNewLeaders = world.chance(0.25);
    network.weather(
        world.chance(0.7) ? world.random().nextDouble() * 0.05 : 0,
        50 * World.MICRO + world.skewed(5 * World.MILLI));
    if (world.hasBursts() && world.chance(0.7)) {
      network.limitBandwidth(world.random().nextLong(4_000_000, 40_000_000));
    }
    scheduleNext();
  }

  int faultCount() {
    return faultCount;
  }

  void stop() {
    over = true;
  }

  private void scheduleNext() {
    world.after(
        world.random().nextLong(2 * (faultCount < SOON_ENOUGH ? MEAN_NANOS : MEAN_LATER_NANOS)),
        () -> {
          if (!over) {
            injectRandomFault();
            scheduleNext();
          }
        });
  }

  private SimulatedNode anyNode() {
    return nodes.get(1 + world.random().nextInt(nodes.size()));
  }

  /** A random node, leaders more often. */
  private SimulatedNode victim() {
    SimulatedNode node = anyNode();
    for (int tries = nodes.size(); tries > 0 && !isLeader(node) && world.chance(0.4); tries--) {
      node = anyNode();
    }
    return node;
  }

  private static boolean isLeader(SimulatedNode node) {
    return node.isUp() && node.groups().countLeaders() > 0;
  }

  /** In some runs, new leaders often fail before they have committed anything. */
  void onLeaderElected(SimulatedNode node) {
    boolean mayFall = counts.get(Rule.LEADER_FALLS_YOUNG) < MAX_YOUNG_FALLS;
    if (!over && killNewLeaders && mayFall && world.chance(0.5)) {
      int life = node.life();
      world.after(
          world.skewed(YOUNG_NANOS),
          () -> {
            if (!over && node.isUp() && node.life() == life) {
              counts.add(Rule.LEADER_FALLS_YOUNG);
              fall(node);
            }
          });
    }
  }

  private void fall(SimulatedNode node) {
    faultCount++;
    switch (world.random().nextInt(4)) {
      case 0 -> cutOff(node);
      case 1 -> pause(node);
      case 2 -> losePower(node);
      default -> kill(node);
    }
  }

  private void injectRandomFault() {
    SimulatedNode node = victim();
    if (!node.isUp()) {
      return;
    }
    faultCount++;
    if (world.damagesStates() && world.chance(0.2)) {
      damageState(node);
      return;
    }
    switch (world.random().nextInt(30)) {
      case 0, 1 -> kill(node);
      case 2, 3 -> losePower(node);
      case 4, 5 -> node.losePowerAfterNextWrite();
      case 6 -> losePowerAtOperation(node);
      case 7, 9 -> cutOneWay(node);
      case 8 -> cutOff(node);
      case 10, 11, 12 -> network.breakOne();
      case 13, 14 -> drift(node);
      case 15 -> jump(node);
      case 16 -> pause(node);
      case 17 -> slow(node);
      case 18 -> badDisk(node);
      case 19, 20 -> transfer(node);
      case 21 -> stopCleanly(node);
      case 22 -> loseDisk(node);
      case 23, 24 -> copyDisks();
      case 25 -> spoil(node);
      case 26 -> shortOfSpace(node);
      case 27 -> makeStateMachineThrow(node);
      default -> repair.changeGroups();
    }
  }

  private void kill(SimulatedNode node) {
    counts.add(Rule.PROCESS_KILLED);
    node.kill();
    repair.restartLater(node);
  }

  private void losePower(SimulatedNode node) {
    counts.add(Rule.POWER_LOST);
    node.losePower();
    repair.restartLater(node);
  }

  private void losePowerAtOperation(SimulatedNode node) {
    counts.add(Rule.POWER_LOST_AT_OPERATION);
    node.disk().cutAt(1 + world.random().nextInt(20), world.random().nextBoolean());
  }

  private void cutOneWay(SimulatedNode node) {
    network.cutOneWay(node.id(), anyNode().id());
    world.after(world.skewed(CUT_NANOS), network::mendAll);
  }

  private void cutOff(SimulatedNode node) {
    counts.add(Rule.NODE_CUT_OFF);
    world.after(world.skewed(CUT_NANOS), network::mendAll);
    for (int other : nodes.keySet()) {
      network.cutOneWay(node.id(), other);
      network.cutOneWay(other, node.id());
    }
  }

  private void drift(SimulatedNode node) {
    counts.add(Rule.CLOCK_DRIFT);
    double drawn = world.random().nextDouble();
    double rate = world.trustsClocks() ? 0.96 + drawn * 0.08 : 0.8 + drawn * 0.45;
    world.trace(node.id(), () -> "its clock runs at a rate of " + rate);
    node.clock().drift(rate);
    node.clockChanged();
  }

  private void jump(SimulatedNode node) {
    if (world.trustsClocks()) {
      return;
    }
    counts.add(Rule.CLOCK_JUMP);
    long nanos = world.skewed(20 * ELECTION_NANOS);
    world.trace(node.id(), () -> "its clock jumps ahead by " + nanos / World.MILLI + " ms");
    node.clock().jumpAhead(nanos);
    node.clockChanged();
  }

  private void pause(SimulatedNode node) {
    counts.add(Rule.PROCESS_PAUSED);
    long nanos = world.skewed(6 * ELECTION_NANOS);
    world.trace(node.id(), () -> "stands still for " + nanos / World.MILLI + " ms");
    node.pause(nanos);
  }

  private void slow(SimulatedNode node) {
    if (world.random().nextBoolean()) {
      counts.add(Rule.DISK_SLOW);
      node.slowDisk(1 + world.random().nextInt(200));
      world.after(2 * ELECTION_NANOS, () -> node.slowDisk(1));
    } else {
      counts.add(Rule.SYNC_HUNG);
      long nanos = world.skewed(5 * ELECTION_NANOS);
      world.trace(node.id(), () -> "its syncs hang for " + nanos / World.MILLI + " ms");
      node.hangSyncs(nanos);
    }
  }

  private void badDisk(SimulatedNode node) {
    if (world.random().nextBoolean()) {
      counts.add(Rule.SYNC_FAILED);
      node.disk().failSyncs("Input/output error");
    } else {
      counts.add(Rule.DISK_FULL);
      node.disk().fill();
    }
  }

  private void transfer(SimulatedNode node) {
    for (SimulatedGroup group : groups.values()) {
      if (node.groups().byId(group.id()).isPresent() && world.random().nextBoolean()) {
        counts.add(Rule.TRANSFER_ASKED);
        List<ServerConfig> members = group.config().servers();
        OptionalInt target =
            world.random().nextBoolean()
                ? OptionalInt.empty()
                : OptionalInt.of(members.get(world.random().nextInt(members.size())).serverId());
        world.trace(node.id(), () -> "group " + group.id() + " is to be led by " + target);
        node.groups()
            .byId(group.id())
            .orElseThrow()
            .transferLeadership(target)
            .thenAccept(leader -> counts.add(Rule.TRANSFER_DONE));
      }
    }
  }

  private void stopCleanly(SimulatedNode node) {
    counts.add(Rule.CLEAN_STOP);
    world.trace(node.id(), () -> "is asked to stop");
    node.stopCleanly();
  }

  private void shortOfSpace(SimulatedNode node) {
    counts.add(Rule.SPACE_SHORT);
    world.trace(node.id(), () -> "is short of space");
    node.shortOfSpace(true);
    int life = node.life();
    world.after(
        ELECTION_NANOS + world.skewed(10 * ELECTION_NANOS),
        () -> {
          if (node.life() == life) {
            node.shortOfSpace(false);
          }
        });
  }

  private void spoil(SimulatedNode node) {
    for (SimulatedGroup group : groups.values()) {
      Optional<RaftServer> member = node.groups().byId(group.id());
      if (member.isPresent() && node.isTrusted() && repair.mayCorruptState(group, node)) {
        int serverId = member.get().status().serverId();
        counts.add(Rule.STATE_SPOILED);
        world.trace(
            node.id(), () -> "member " + serverId + " of group " + group.id() + " is spoiled");
        group.spoil(serverId);
        node.spoil(group.id());
        return;
      }
    }
  }

  /** Loses a member's state on disk, or changes a bit in its newest snapshot. */
  private void damageState(SimulatedNode node) {
    for (SimulatedGroup group : groups.values()) {
      if (node.groups().byId(group.id()).isPresent()
          && node.isTrusted()
          && repair.mayCorruptState(group, node)) {
        if (world.random().nextBoolean() && node.loseStateOnDisk(group.id())) {
          repair.restartLater(node);
          return;
        }
        node.damageSnapshot(group.id());
      }
    }
  }

  private void makeStateMachineThrow(SimulatedNode node) {
    for (SimulatedGroup group : groups.values()) {
      if (node.groups().byId(group.id()).isPresent()) {
        node.makeStateMachineThrow(group.id());
      }
    }
  }

  private void copyDisks() {
    for (SimulatedNode node : nodes.values()) {
      if (node.isUp() && repair.copyOrRestoreDisk(node)) {
        repair.restartLater(node);
        return;
      }
    }
  }

  private void loseDisk(SimulatedNode node) {
    if (!repair.mayLoseDisk(node)) {
      return;
    }
    node.losePower();
    if (world.random().nextBoolean()) {
      counts.add(Rule.DISK_LOST);
      world.trace(node.id(), () -> "its disk is replaced by an empty one");
      node.replaceDisk();
    } else {
      corrupt(node);
    }
    repair.restartLater(node);
  }

  /**
   * Bits change in what was durable long ago. Not in the newest segment: damage to what the very
   * last sync wrote cannot be told from a torn write (docs/storage.md).
   */
  private void corrupt(SimulatedNode node) {
    counts.add(Rule.DISK_CORRUPTED);
    SimulatedFiles disk = node.disk();
    List<Path> segments = new ArrayList<>(disk.filesIn(node.logDirectory()));
    segments.removeIf(file -> !file.toString().endsWith(".seg"));
    if (segments.size() < 2) {
      return;
    }
    Path segment = segments.get(world.random().nextInt(segments.size() - 1));
    byte[] bytes = disk.bytes(segment);
    int at = world.random().nextInt(bytes.length);
    bytes[at] ^= (byte) (1 << world.random().nextInt(8));
    disk.setBytes(segment, bytes);
    node.damage();
    world.trace(node.id(), () -> "a bit of " + segment + " changes at " + at);
  }
}
