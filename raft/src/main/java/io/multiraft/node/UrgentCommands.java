package io.multiraft.node;

/**
 * Implemented by a {@link StateMachine} with a few small commands that must get through an
 * overload, such as lease renewals. They overtake the other commands that are not in the log yet,
 * even those of the same {@link RaftServer#appendBatch}, and have extra room in the queue. A
 * follower whose disk is nearly full still forwards them.
 */
public interface UrgentCommands {
  /**
   * Whether the command is urgent. Called on any thread; must not block or throw, whatever the
   * bytes are.
   */
  boolean isUrgent(byte[] command);
}
