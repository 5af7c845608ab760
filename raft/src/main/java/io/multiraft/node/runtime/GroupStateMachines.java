package io.multiraft.node.runtime;

import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.machine.TypedStateMachine;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** The state machine factories of individual groups, with an optional default. Thread-safe. */
public final class GroupStateMachines implements StateMachineFactory {
  private final Optional<StateMachineFactory> defaultFactory;
  private final Map<Integer, StateMachineFactory> factories = new ConcurrentHashMap<>();
  private volatile IntFunction<Optional<RaftServer>> members = groupId -> Optional.empty();

  public GroupStateMachines(Optional<StateMachineFactory> common) {
    this.defaultFactory = common;
  }

  public void register(int groupId, StateMachineFactory factory) {
    factories.put(groupId, factory);
  }

  /** Whether the group has a factory of its own. */
  public boolean isRegistered(int groupId) {
    return factories.containsKey(groupId);
  }

  public void unregister(int groupId) {
    factories.remove(groupId);
  }

  @Override
  public boolean knows(int groupId) {
    return factories.containsKey(groupId) || defaultFactory.isPresent();
  }

  /** Sets how to find the running members, once the node has started. */
  public void setMembers(IntFunction<Optional<RaftServer>> running) {
    members = running;
  }

  @Override
  public StateMachine create(int groupId) {
    StateMachineFactory factory = factories.get(groupId);
    StateMachine machine =
        (factory == null ? defaultFactory.orElseThrow() : factory).create(groupId);
    if (machine instanceof TypedStateMachine<?> typed) {
      typed.setMember(() -> members.apply(groupId));
    }
    return machine;
  }
}
