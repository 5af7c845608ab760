package io.multiraft.node.raft;

import java.util.Objects;

/** One change of a group's configuration; a leader accepts one at a time. */
public sealed interface MembershipChange {
  /** The member that is changed. */
  int serverId();

  /**
   * Adds a member that receives the log and does not vote.
   *
   * @param server with a higher server id than any that the group has ever had
   */
  record AddLearner(ServerConfig server) implements MembershipChange {
    public AddLearner {
      Objects.requireNonNull(server, "server");
      if (server.isVoter()) {
        throw new IllegalArgumentException("a new member must be a learner");
      }
    }

    @Override
    public int serverId() {
      return server.serverId();
    }
  }

  /**
   * Adds a member as NuRaft servers do: it has almost the whole log already, may vote at once, and
   * may reuse the id of a former member. But a member that has missed this change ignores a leader
   * whose id is not above all that it knows, and catches up only under another.
   *
   * @param server the member, voter or learner
   */
  record AddServer(ServerConfig server) implements MembershipChange {
    public AddServer {
      Objects.requireNonNull(server, "server");
    }

    @Override
    public int serverId() {
      return server.serverId();
    }
  }

  /** Makes a learner that has caught up a voter. */
  record Promote(int serverId) implements MembershipChange {}

  /** Makes a voter a learner. */
  record Demote(int serverId) implements MembershipChange {}

  /**
   * Removes a member. A leader that removes itself transfers leadership once this is committed.
   * Delete the removed member's data only once a leader that is still a member reports the new
   * configuration: until then, others may only know the old one and need its vote.
   */
  record Remove(int serverId) implements MembershipChange {}

  /** Removes a member as NuRaft servers do: its id may be reused later. */
  record RemoveServer(int serverId) implements MembershipChange {}

  /**
   * Records that a member that was added as a NuRaft server runs Multiraft.
   *
   * @param node where it runs
   */
  record Identify(int serverId, NodeRef node) implements MembershipChange {
    public Identify {
      Objects.requireNonNull(node, "node");
    }
  }

  /**
   * Changes a member's priority in elections.
   *
   * @param priority 0 and up
   */
  record SetPriority(int serverId, int priority) implements MembershipChange {
    public SetPriority {
      if (priority < 0) {
        throw new IllegalArgumentException("priority must not be negative: " + priority);
      }
    }
  }
}
