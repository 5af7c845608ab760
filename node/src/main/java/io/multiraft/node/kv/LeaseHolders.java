package io.multiraft.node.kv;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * The state machines of a node that have leases, so that the check for expired leases skips all
 * other groups. Thread-safe.
 */
public final class LeaseHolders {
  private final Map<Integer, KeyValueStateMachine> machines = new ConcurrentHashMap<>();

  void put(int groupId, KeyValueStateMachine machine) {
    machines.put(groupId, machine);
  }

  void remove(int groupId, KeyValueStateMachine machine) {
    machines.remove(groupId, machine);
  }

  /** Calls the visitor for each group id and its state machine. */
  public void forEach(BiConsumer<Integer, KeyValueStateMachine> visitor) {
    machines.forEach(visitor);
  }

  /** Returns the state machine of a group, if it has leases. */
  public Optional<KeyValueStateMachine> find(int groupId) {
    return Optional.ofNullable(machines.get(groupId));
  }
}
