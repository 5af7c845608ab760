package io.multiraft.node.simulation;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.MembershipException;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipChange.AddLearner;
import io.multiraft.node.raft.MembershipChange.Demote;
import io.multiraft.node.raft.MembershipChange.Promote;
import io.multiraft.node.raft.MembershipChange.Remove;
import io.multiraft.node.raft.MembershipChange.SetPriority;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionException;

/**
 * Replaces members that have lost their data, one step at a time as an operator does, and makes
 * random membership changes.
 */
final class Members {
  private static final long EVERY_NANOS = 120 * World.MILLI;
  private static final int MIN_SIZE = 3;

  private final World world;
  private final Counts counts;
  private final Map<Integer, SimulatedNode> nodes;
  private final Set<Integer> underWay = new HashSet<>();
  private boolean over;

  Members(World world, Counts counts, Map<Integer, SimulatedNode> nodes) {
    this.world = world;
    this.counts = counts;
    this.nodes = nodes;
  }

  /** Nothing is changed any more. */
  void stop() {
    over = true;
  }

  /** Begins to look after a group, until it is removed. */
  void manage(SimulatedGroup group) {
    world.after(
        EVERY_NANOS / 2 + world.random().nextLong(EVERY_NANOS),
        () -> {
          if (!over && !group.isRemoving()) {
            if (!underWay.contains(group.id())) {
              leader(group).ifPresent(leader -> step(group, leader));
            }
            manage(group);
          }
        });
  }

  /** Some node on which a member thinks that it leads and is still a member. */
  private Optional<SimulatedNode> leader(SimulatedGroup group) {
    return nodes.values().stream()
        .filter(node -> node.isUp() && node.isTrusted())
        .filter(
            node ->
                node.groups()
                    .byId(group.id())
                    .map(RaftServer::status)
                    .filter(status -> status.role() == Role.LEADER)
                    .filter(status -> contains(status.members(), status.serverId()))
                    .isPresent())
        .findFirst();
  }

  private static boolean contains(List<ServerConfig> members, int serverId) {
    return members.stream().anyMatch(server -> server.serverId() == serverId);
  }

  private void step(SimulatedGroup group, SimulatedNode leader) {
    GroupStatus status = leader.groups().byId(group.id()).orElseThrow().status();
    removeFormerMembers(group, status);
    chooseChange(group, status).ifPresent(change -> requestChange(group, leader, status, change));
  }

  /** A leader that is a member says that these are none any more. */
  private void removeFormerMembers(SimulatedGroup group, GroupStatus status) {
    for (SimulatedNode node : nodes.values()) {
      int serverId = node.isUp() ? memberHere(group, node) : 0;
      if (serverId != 0
          && serverId <= status.highestServerId()
          && !contains(status.members(), serverId)) {
        world.trace(node.id(), () -> "member %d of group %d goes".formatted(serverId, group.id()));
        node.groups()
            .remove(group.id(), group.uidOn(node), OptionalInt.of(serverId))
            .thenRun(() -> counts.add(Rule.REMOVED_MEMBERS_DATA_DELETED));
      }
    }
  }

  /** The server id of the group's member on a node, also of one that has failed; 0 for none. */
  private static int memberHere(SimulatedGroup group, SimulatedNode node) {
    return node.groups().statuses().stream()
        .filter(status -> status.groupId() == group.id())
        .mapToInt(GroupStatus::serverId)
        .findFirst()
        .orElse(0);
  }

  private Optional<MembershipChange> chooseChange(SimulatedGroup group, GroupStatus status) {
    List<ServerConfig> members = status.members();
    for (ServerConfig server : members) {
      if (mustBeRemoved(group, server) && members.size() > 1) {
        return Optional.of(new Remove(server.serverId()));
      }
    }
    if (members.size() < group.size() && group.size() >= MIN_SIZE) {
      return addition(group, status);
    }
    ServerConfig some = members.get(world.random().nextInt(members.size()));
    if (!some.isVoter()) {
      return Optional.of(new Promote(some.serverId()));
    }
    boolean canSpare = members.stream().filter(ServerConfig::isVoter).count() >= MIN_SIZE;
    return switch (world.random().nextInt(40)) {
      case 0, 1 -> Optional.of(new SetPriority(some.serverId(), 1 + world.random().nextInt(3)));
      case 2 ->
          canSpare && group.canSpareVoteOf(some.serverId())
              ? Optional.of(new Demote(some.serverId()))
              : Optional.empty();
      case 3, 4 ->
          canSpare && allAreThere(group)
              ? Optional.of(new Remove(some.serverId()))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  /** Its disk is another one, or it says itself that it has failed. */
  private boolean mustBeRemoved(SimulatedGroup group, ServerConfig server) {
    SimulatedNode node = nodes.get(SimulatedGroup.nodeOf(server).nodeId());
    return !SimulatedGroup.isIntact(SimulatedGroup.nodeOf(server), nodes)
        || (node.isUp()
            && node.groups().statuses().stream()
                .anyMatch(
                    status ->
                        status.groupId() == group.id()
                            && status.serverId() == server.serverId()
                            && status.state() == GroupStatus.State.FAILED));
  }

  /** As an operator should see it before it takes something away that works. */
  private boolean allAreThere(SimulatedGroup group) {
    return group.config().servers().stream()
        .allMatch(
            server ->
                group.isIntact(server, nodes)
                    && group
                        .memberOn(
                            nodes.get(SimulatedGroup.nodeOf(server).nodeId()), server.serverId())
                        .isPresent());
  }

  /** First the member is made, empty; then the group is told. */
  private Optional<MembershipChange> addition(SimulatedGroup group, GroupStatus status) {
    List<SimulatedNode> free = new ArrayList<>();
    for (SimulatedNode node : nodes.values()) {
      boolean taken =
          status.members().stream()
              .anyMatch(server -> SimulatedGroup.nodeOf(server).nodeId() == node.id());
      if (taken || !node.isUp() || !node.isTrusted()) {
        continue;
      }
      int serverId = memberHere(group, node);
      if (serverId > status.highestServerId()) {
        ServerConfig added =
            ServerConfig.voter(serverId, node.endpoint(), node.ref().toAux()).asLearner();
        return Optional.of(new AddLearner(added));
      }
      if (serverId == 0) {
        free.add(node);
      }
    }
    if (!free.isEmpty()) {
      int serverId = group.nextServerId(status.highestServerId());
      SimulatedNode chosen = free.get(world.random().nextInt(free.size()));
      boolean again = group.nodes().contains(chosen.id());
      group.addNode(chosen.id());
      world.trace(chosen.id(), () -> "member %d of group %d".formatted(serverId, group.id()));
      chosen
          .groups()
          .add(List.of(Operator.spec(group, GroupSpec.Mode.JOIN, serverId, status.members())))
          .thenRun(() -> counts.add(again ? Rule.MEMBER_MADE_AGAIN_ON_ITS_NODE : Rule.MEMBER_MADE));
    }
    return Optional.empty();
  }

  private void requestChange(
      SimulatedGroup group, SimulatedNode leader, GroupStatus status, MembershipChange change) {
    world.trace(leader.id(), () -> "group %d is asked for %s".formatted(group.id(), change));
    group.markChanged();
    underWay.add(group.id());
    Call call = new Call(group, leader, status, change);
    leader.await(call);
    leader
        .groups()
        .byId(group.id())
        .orElseThrow()
        .changeMembership(status.configurationIndex(), change)
        .whenComplete(call::done);
  }

  /** A change that was asked for. */
  private final class Call implements SimulatedNode.Waiter {
    private final SimulatedGroup group;
    private final SimulatedNode leader;
    private final GroupStatus status;
    private final MembershipChange change;
    private boolean settled;

    Call(SimulatedGroup group, SimulatedNode leader, GroupStatus status, MembershipChange change) {
      this.group = group;
      this.leader = leader;
      this.status = status;
      this.change = change;
    }

    private boolean settle() {
      if (settled) {
        return false;
      }
      settled = true;
      leader.stopWaiting(this);
      underWay.remove(group.id());
      return true;
    }

    @Override
    public void processGone() {
      if (settle()) {
        counts.add(Rule.CHANGE_UNKNOWN);
      }
    }

    void done(Long index, Throwable failure) {
      if (!settle()) {
        return;
      }
      world.trace(
          leader.id(),
          () ->
              "group %d: %s %s"
                  .formatted(group.id(), change, failure == null ? "is done" : failure));
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      if (cause instanceof MembershipException) {
        counts.add(Rule.CHANGE_REFUSED);
      } else if (cause instanceof RaftException) {
        counts.add(Rule.CHANGE_UNKNOWN);
      } else if (cause != null) {
        world.fail(new Violation("a change fails with what is no answer: " + cause, cause));
      } else {
        changed(index);
      }
    }

    private void mustBeCommitted(long index) {
      Violation.require(
          group.configAt(index).filter(this::hasChange).isPresent(),
          "%s of group %s is said to be done at %s, but committed is %s",
          change,
          group.id(),
          index,
          group.config().servers());
    }

    private boolean hasChange(ClusterConfig config) {
      Optional<ServerConfig> server = config.server(change.serverId());
      if (change instanceof SetPriority set) {
        return server.filter(one -> one.priority() == set.priority()).isPresent();
      } else if (change instanceof Promote) {
        return server.filter(ServerConfig::isVoter).isPresent();
      } else if (change instanceof AddLearner || change instanceof Demote) {
        return server.filter(one -> !one.isVoter()).isPresent();
      }
      return server.isEmpty();
    }

    private void changed(long index) {
      world.after(World.MILLI, () -> mustBeCommitted(index)); // once the turn was looked at
      if (change instanceof AddLearner) {
        counts.add(Rule.LEARNER_ADDED);
      } else if (change instanceof Promote) {
        counts.add(Rule.LEARNER_PROMOTED);
      } else if (change instanceof Demote) {
        counts.add(Rule.VOTER_DEMOTED);
      } else if (change instanceof SetPriority) {
        counts.add(Rule.PRIORITY_SET);
      } else {
        counts.add(Rule.MEMBER_REMOVED);
        if (change.serverId() == status.serverId()) {
          counts.add(Rule.LEADER_REMOVED);
        }
        if (status.members().stream()
            .filter(server -> server.serverId() == change.serverId())
            .anyMatch(server -> !group.isIntact(server, nodes))) {
          counts.add(Rule.LOST_MEMBER_REMOVED);
        }
      }
    }
  }
}
