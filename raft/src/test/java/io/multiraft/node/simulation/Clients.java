package io.multiraft.node.simulation;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.raft.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Clients that read and write registers, mostly one operation at a time, and record the results.
 */
final class Clients {
  private static final long THINK_NANOS = 60 * World.MILLI;
  private static final double READS = 0.35;

  /** Long enough for a group to become quiescent when all its clients pause. */
  private static final long REST_NANOS = 1_500 * World.MILLI;

  private static final double RESTS = 0.02;

  private static final double BURSTS = 0.03;
  private static final int BURST_WRITES = 12;
  private static final int BURST_COMMAND_BYTES = 64 << 10;

  private final World world;
  private final Counts counts;
  private final Map<Integer, SimulatedNode> nodes;
  private final Invariants invariants;
  private long lastValue;
  private boolean over;

  Clients(World world, Counts counts, Map<Integer, SimulatedNode> nodes, Invariants invariants) {
    this.world = world;
    this.counts = counts;
    this.nodes = nodes;
    this.invariants = invariants;
  }

  /** Starts a client that uses the group until it is removed. */
  void start(SimulatedGroup group) {
    long nanos = world.chance(RESTS) ? REST_NANOS : THINK_NANOS;
    world.after(world.random().nextLong(nanos), () -> next(group));
  }

  /** Stops all clients. */
  void stop() {
    over = true;
  }

  private void next(SimulatedGroup group) {
    if (over || group.isRemoving()) {
      return;
    }
    Optional<SimulatedNode> node = choose(group);
    if (node.isEmpty()) {
      start(group);
    } else if (world.chance(READS)) {
      new Read(group, node.get(), () -> start(group)).begin();
    } else if (world.hasBursts() && world.chance(BURSTS)) {
      burst(group, node.get());
    } else {
      new Write(group, node.get(), Command.BYTES, () -> start(group)).begin();
    }
  }

  /** The client goes on after the last of these writes. */
  private void burst(SimulatedGroup group, SimulatedNode node) {
    for (int i = 1; i < BURST_WRITES; i++) {
      new Write(group, node, BURST_COMMAND_BYTES, () -> {}).begin();
    }
    new Write(group, node, BURST_COMMAND_BYTES, () -> start(group)).begin();
  }

  /** Prefers the node of the leader. */
  private Optional<SimulatedNode> choose(SimulatedGroup group) {
    List<SimulatedNode> up =
        group.nodes().stream()
            .map(nodes::get)
            .filter(node -> node.isUp() && node.groups().byId(group.id()).isPresent())
            .toList();
    if (up.isEmpty()) {
      return Optional.empty();
    }
    if (world.chance(0.5)) {
      for (SimulatedNode node : up) {
        if (member(node, group).status().role() == Role.LEADER) {
          return Optional.of(node);
        }
      }
    }
    return Optional.of(up.get(world.random().nextInt(up.size())));
  }

  private static RaftServer member(SimulatedNode node, SimulatedGroup group) {
    return node.groups().byId(group.id()).orElseThrow();
  }

  /** One operation of a client. */
  private abstract class Operation implements SimulatedNode.Waiter {
    final SimulatedGroup group;
    final SimulatedNode node;
    final int key = world.random().nextInt(SimulatedGroup.KEYS);
    private final Runnable then;
    long beginNanos;
    private boolean over;

    Operation(SimulatedGroup group, SimulatedNode node, Runnable then) {
      this.group = group;
      this.node = node;
      this.then = then;
    }

    void begin() {
      beginNanos = world.nowNanos();
      node.await(this);
      ask(member(node, group));
    }

    abstract void ask(RaftServer member);

    /** Returns true once, when the outcome is known or will never be. */
    boolean settle() {
      if (over) {
        return false;
      }
      over = true;
      node.stopWaiting(this);
      world.after(1, then);
      return true;
    }

    long now() {
      return world.nowNanos();
    }
  }

  private final class Write extends Operation {
    private final Command command = new Command(key, ++lastValue);
    private final int bytes;

    Write(SimulatedGroup group, SimulatedNode node, int bytes, Runnable then) {
      super(group, node, then);
      this.bytes = bytes;
    }

    @Override
    void ask(RaftServer member) {
      world.trace(node.id(), () -> "group " + group.id() + " is asked for " + command);
      CompletableFuture<byte[]> result = member.append(command.encode(bytes));
      result.whenComplete(
          (index, failure) -> {
            if (settle()) {
              settled(failure);
            }
          });
    }

    private void settled(Throwable failure) {
      world.addToHash(command.value() * 4 + (failure == null ? 0 : 1));
      world.trace(
          node.id(),
          () ->
              "group %d: %s %s"
                  .formatted(group.id(), command, failure == null ? "is done" : failure));
      if (failure == null) {
        counts.add(Rule.WRITE_COMMITTED);
        group.acknowledged().add(command.value());
        group.history(key).wrote(command.value(), beginNanos, now());
        world.require(
            invariants.wasApplied(group.id(), command.value()),
            "write %s is acknowledged but not applied",
            command);
      } else if (reason(failure) == Reason.UNKNOWN_OUTCOME) {
        unknown();
      } else {
        counts.add(
            reason(failure) == Reason.NO_SPACE
                ? Rule.WRITE_REFUSED_FOR_SPACE
                : Rule.WRITE_FAILED_SURELY);
        group.surelyFailed().add(command.value());
      }
    }

    private void unknown() {
      counts.add(Rule.WRITE_UNKNOWN);
      group.history(key).wrote(command.value(), beginNanos, RegisterHistory.OPEN);
    }

    @Override
    public void processGone() {
      if (settle()) {
        unknown();
      }
    }
  }

  private final class Read extends Operation {
    Read(SimulatedGroup group, SimulatedNode node, Runnable then) {
      super(group, node, then);
    }

    @Override
    void ask(RaftServer member) {
      member
          .read(machine -> ((Registers) machine).value(key))
          .whenComplete(
              (value, failure) -> {
                if (settle() && failure == null) {
                  counts.add(
                      member.status().role() == Role.LEADER
                          ? Rule.READ_DONE
                          : Rule.READ_BY_FOLLOWER);
                  world.addToHash(value);
                  world.trace(
                      node.id(), () -> "group %d: key %d is %d".formatted(group.id(), key, value));
                  group.history(key).read(value, beginNanos, now());
                }
              });
    }

    @Override
    public void processGone() {
      settle();
    }
  }

  private Reason reason(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RaftException raft) {
      return raft.reason();
    }
    world.fail(new Violation("a write fails with what is no answer: " + cause, cause));
    return Reason.UNKNOWN_OUTCOME;
  }
}
