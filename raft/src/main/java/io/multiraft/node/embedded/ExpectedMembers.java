package io.multiraft.node.embedded;

import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipChange.AddLearner;
import io.multiraft.node.raft.MembershipChange.Promote;
import io.multiraft.node.raft.MembershipChange.Remove;
import io.multiraft.node.raft.MembershipChange.SetPriority;
import io.multiraft.node.raft.ServerConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The members that a group has unless somebody else changes them. It leaves out what a leader does
 * on its own: it promotes NuRaft's new joiners, and records the members' nodes once the last NuRaft
 * server has left.
 */
final class ExpectedMembers {
  private final Map<Integer, ServerConfig> byServerId;

  private ExpectedMembers(Map<Integer, ServerConfig> byServerId) {
    this.byServerId = byServerId;
  }

  static ExpectedMembers of(List<ServerConfig> members) {
    Map<Integer, ServerConfig> byServerId = new HashMap<>();
    members.forEach(member -> byServerId.put(member.serverId(), comparable(member)));
    return new ExpectedMembers(byServerId);
  }

  private static ServerConfig comparable(ServerConfig member) {
    return (member.learner() ? member.asLearner() : member.asVoter()).withAux("");
  }

  /** Returns the members after a step of a {@link MembershipPlan}. */
  ExpectedMembers after(MembershipChange change) {
    Map<Integer, ServerConfig> changed = new HashMap<>(byServerId);
    int serverId = change.serverId();
    if (change instanceof AddLearner add) {
      changed.put(serverId, comparable(add.server()));
    } else if (change instanceof Promote) {
      changed.put(serverId, changed.get(serverId).asVoter());
    } else if (change instanceof SetPriority set) {
      changed.put(serverId, changed.get(serverId).withPriority(set.priority()));
    } else if (change instanceof Remove) {
      changed.remove(serverId);
    } else {
      throw new IllegalArgumentException("not a step: " + change);
    }
    return new ExpectedMembers(changed);
  }

  boolean matches(List<ServerConfig> members) {
    return byServerId.equals(of(members).byServerId);
  }
}
