package io.multiraft.operator.group.membership;

import io.multiraft.operator.group.placement.DomainCounts;
import io.multiraft.operator.group.placement.Location;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The next step from the members that a group has to those that it should have. Pure.
 *
 * <p>A member that is gone is replaced: a new, empty one is made on another node, added as a
 * learner, promoted once it has caught up, and only then the old one is removed. So a group never
 * has fewer voters that serve than before, and a leader refuses what would cost the quorum all the
 * same.
 */
final class MembershipPlanner {
  private MembershipPlanner() {}

  /** How a member is. */
  enum Health {
    /** Nothing can be said: its node has not been heard, or its stream broke a moment ago. */
    UNKNOWN,
    /** It is there. */
    HERE,
    /** Its node is not reached; it may come back. */
    AWAY,
    /** It will not come back: another disk, removed, or away for too long. */
    GONE,
    /** It is there and has failed for good. */
    FAILED
  }

  /**
   * A member in the group's configuration.
   *
   * @param leaving its node is to be left
   * @param location of its node
   */
  record Seat(
      int serverId,
      int nodeId,
      boolean voter,
      Health health,
      boolean caughtUp,
      boolean leader,
      boolean leaving,
      Location location) {
    boolean isUsable() {
      return health == Health.HERE || health == Health.AWAY;
    }

    /** Whether it counts as one of those that the spec asks for. */
    boolean stays() {
      return isUsable() && !leaving;
    }

    Seat toGone() {
      return new Seat(serverId, nodeId, voter, Health.GONE, caughtUp, leader, leaving, location);
    }
  }

  /**
   * A replica on a node that the configuration does not name.
   *
   * @param serverId above the highest that was ever used: it waits to be added; else it was removed
   * @param leaving its node is to be left
   */
  record Replica(int serverId, int nodeId, boolean leaving, Location location) {}

  /**
   * A node that could take a new member.
   *
   * @param replicas how many members of all groups it has
   */
  record Spare(int nodeId, int replicas, Location location) {}

  /**
   * What a plan is made from, as the group's leader and the nodes show it.
   *
   * @param groupId chooses among equals
   * @param wantedVoters as the spec says
   * @param wantedLearners as the spec says
   * @param spread voters move to other nodes where that spreads them better
   * @param highestServerId the highest that the group ever used
   * @param spares nodes without a replica of this group
   * @param lastResorts ids of the nodes that are drained, or whose disks are nearly full
   */
  record Situation(
      int groupId,
      int wantedVoters,
      int wantedLearners,
      boolean spread,
      int highestServerId,
      List<Seat> seats,
      List<Replica> replicas,
      List<Spare> spares,
      Set<Integer> lastResorts) {
    Situation withSeats(List<Seat> others) {
      return new Situation(
          groupId,
          wantedVoters,
          wantedLearners,
          spread,
          highestServerId,
          others,
          replicas,
          spares,
          lastResorts);
    }
  }

  /** What to do now. */
  sealed interface Step {
    /**
     * The step for a condition; empty if it needs no mention, or has a condition of its own.
     *
     * @param podName gives the pod of a node id
     */
    String describe(IntFunction<String> podName);

    /** The members are as they should be. */
    record Done() implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "";
      }
    }

    /** It is not known how every member is; of two, the wrong one could be taken out. */
    record Wait() implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "";
      }
    }

    /** Make an empty member on a node. */
    record Join(int nodeId, int serverId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "creating a new member on " + podName.apply(nodeId);
      }
    }

    /** Take a member that was made into the group, as a learner. */
    record Add(int nodeId, int serverId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "adding the new member on " + podName.apply(nodeId);
      }
    }

    /** Another member leads from now on: the leader's node is to be left. */
    record Transfer(int serverId, int nodeId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "transferring leadership to " + podName.apply(nodeId);
      }
    }

    /** A learner that has caught up becomes a voter. */
    record Promote(int serverId, int nodeId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "promoting the new member on " + podName.apply(nodeId) + " to voter";
      }
    }

    /** Take a member out of the group. */
    record Remove(int serverId, int nodeId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "removing the member on " + podName.apply(nodeId);
      }
    }

    /** Delete what a node holds of a member that is none any more, or that has failed. */
    record Clean(int nodeId, int serverId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "";
      }
    }

    /** A new member has to catch up first. */
    record CatchUp(int nodeId) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "waiting for the new member on " + podName.apply(nodeId) + " to catch up";
      }
    }

    /**
     * A member is missing and no node can take it.
     *
     * @param goneNodeIds where members are gone
     * @param leavingNodeIds where members are that have to leave
     */
    record NoSpare(List<Integer> goneNodeIds, List<Integer> leavingNodeIds) implements Step {
      @Override
      public String describe(IntFunction<String> podName) {
        return "";
      }
    }
  }

  static Step plan(Situation shown) {
    if (shown.seats().stream().anyMatch(seat -> seat.health() == Health.UNKNOWN)) {
      return new Step.Wait();
    }
    Situation now = markReplaced(shown);
    Optional<Step> leftover = leftover(now);
    if (leftover.isPresent()) {
      return leftover.get();
    }
    Optional<Step> transfer = leadFromElsewhere(now);
    if (transfer.isPresent()) {
      return transfer.get();
    }
    long voters = count(now, seat -> seat.voter() && seat.stays());
    if (voters < now.wantedVoters()) {
      return replacedVoter(now).or(() -> promotion(now)).orElseGet(() -> oneMore(now));
    }
    Optional<Step> better = VoterSpread.improve(now);
    if (better.isPresent()) {
      return better.get();
    }
    Optional<Step> fewer = fewer(now, voters);
    if (fewer.isPresent()) {
      return fewer.get();
    }
    return count(now, seat -> !seat.voter()) < now.wantedLearners() ? oneMore(now) : rest(now);
  }

  /**
   * A node has one member of a group at most: where a later one was taken in, the earlier one was
   * gone already, though that does not show while the node is not reached.
   */
  private static Situation markReplaced(Situation now) {
    return now.withSeats(
        now.seats().stream().map(seat -> isReplaced(now, seat) ? seat.toGone() : seat).toList());
  }

  private static boolean isReplaced(Situation now, Seat seat) {
    return seat.health() == Health.AWAY
        && now.seats().stream()
            .anyMatch(one -> one.nodeId() == seat.nodeId() && one.serverId() > seat.serverId());
  }

  /** Leaders go first: what is moved after that costs nobody a moment without a leader. */
  private static Optional<Step> leadFromElsewhere(Situation now) {
    if (now.seats().stream().noneMatch(seat -> seat.leader() && seat.leaving())) {
      return Optional.empty();
    }
    List<Seat> others =
        now.seats().stream()
            .filter(seat -> seat.voter() && seat.stays() && seat.caughtUp())
            .filter(seat -> seat.health() == Health.HERE)
            .sorted(Comparator.comparingInt(Seat::nodeId))
            .toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<Seat> fit =
        others.stream().filter(seat -> !now.lastResorts().contains(seat.nodeId())).toList();
    List<Seat> choice = fit.isEmpty() ? others : fit;
    // Many groups leave a node at the same time: not all of them to the same one.
    Seat next = choice.get(Math.floorMod(now.groupId(), choice.size()));
    return Optional.of(new Step.Transfer(next.serverId(), next.nodeId()));
  }

  /** A replica that was removed, or a learner that is of no use. */
  private static Optional<Step> leftover(Situation now) {
    Optional<Step> replica =
        now.replicas().stream()
            .filter(one -> one.serverId() <= now.highestServerId())
            .findFirst()
            .map(one -> new Step.Clean(one.nodeId(), one.serverId()));
    return replica.or(
        () ->
            first(now, seat -> !seat.voter() && !seat.stays())
                .map(seat -> new Step.Remove(seat.serverId(), seat.nodeId())));
  }

  /**
   * A voter whose replacement votes goes before the next is replaced: {@link
   * DesiredMembership#kept} counts on one extra voter at most. Only from an even number, where the
   * quorum shrinks too, so that the group survives as many failures as before.
   */
  private static Optional<Step> replacedVoter(Situation now) {
    long voters = count(now, Seat::voter);
    if (voters <= now.wantedVoters() || voters % 2 != 0) {
      return Optional.empty();
    }
    return now.seats().stream()
        .filter(seat -> seat.voter() && !seat.stays() && !seat.leader())
        .min(
            Comparator.comparing(Seat::isUsable)
                .thenComparing(seat -> seat.health() == Health.HERE)
                .thenComparing(Seat::serverId))
        .map(seat -> new Step.Remove(seat.serverId(), seat.nodeId()));
  }

  /**
   * One more voter is needed and there is a learner: it becomes one, once it can. A learner that is
   * away is waited for only if no other is here.
   */
  private static Optional<Step> promotion(Situation now) {
    DomainCounts counts = VoterSpread.counts(now);
    boolean noneHere = count(now, seat -> !seat.voter() && seat.health() == Health.HERE) == 0;
    return now.seats().stream()
        .filter(seat -> noneHere || seat.health() == Health.HERE)
        .filter(seat -> !seat.voter() && !VoterSpread.hasBetterChoice(now, seat))
        .min(
            Comparator.comparing((Seat seat) -> !seat.caughtUp())
                .thenComparing(seat -> counts.around(seat.location()), Arrays::compare)
                .thenComparing(Seat::serverId))
        .map(MembershipPlanner::promote);
  }

  /** What brings a learner nearer to being a voter. */
  static Step promote(Seat learner) {
    return learner.caughtUp()
        ? new Step.Promote(learner.serverId(), learner.nodeId())
        : new Step.CatchUp(learner.nodeId());
  }

  /** One more member is needed: go on with one that was begun, or begin one. */
  private static Step oneMore(Situation now) {
    Optional<Replica> joiner = joiner(now);
    if (joiner.isPresent() && joiner.get().leaving()) {
      return new Step.Clean(joiner.get().nodeId(), joiner.get().serverId());
    }
    if (joiner.isPresent()) {
      return new Step.Add(joiner.get().nodeId(), joiner.get().serverId());
    }
    DomainCounts counts = VoterSpread.counts(now);
    // The first of the least crowded: the order of the others stays.
    Optional<Spare> spare =
        spares(now)
            .min(Comparator.comparing(one -> counts.around(one.location()), Arrays::compare));
    if (spare.isPresent()) {
      return join(now, spare.get());
    }
    // A failed member's own node can take the new one, once the failed one is off it.
    return first(now, seat -> seat.health() == Health.FAILED)
        .<Step>map(seat -> new Step.Clean(seat.nodeId(), seat.serverId()))
        .orElseGet(
            () ->
                new Step.NoSpare(nodes(now, seat -> !seat.isUsable()), nodes(now, Seat::leaving)));
  }

  /** Nodes that can take a member, those with the fewest first. */
  static Stream<Spare> spares(Situation now) {
    Set<Integer> taken =
        now.seats().stream().filter(Seat::isUsable).map(Seat::nodeId).collect(Collectors.toSet());
    return now.spares().stream()
        .filter(one -> !taken.contains(one.nodeId()))
        .sorted(Comparator.comparing(Spare::replicas).thenComparing(Spare::nodeId));
  }

  static Step join(Situation now, Spare spare) {
    return new Step.Join(spare.nodeId(), now.highestServerId() + 1);
  }

  /** A member that was made and waits to be taken in. */
  static Optional<Replica> joiner(Situation now) {
    return now.replicas().stream()
        .filter(one -> one.serverId() > now.highestServerId())
        .min(Comparator.comparingInt(Replica::serverId));
  }

  /** There are enough voters: take out those that are gone or leave, and what is too much. */
  private static Optional<Step> fewer(Situation now, long voters) {
    Optional<Seat> out =
        first(now, seat -> !seat.isUsable())
            .or(() -> first(now, seat -> seat.leaving() && !seat.leader()));
    if (out.isEmpty() && now.seats().stream().anyMatch(Seat::leaving)) {
      // It leads, and nobody who stays could take over yet.
      return first(now, seat -> seat.voter() && seat.stays())
          .map(seat -> new Step.CatchUp(seat.nodeId()));
    }
    if (out.isEmpty() && count(now, seat -> !seat.voter()) > now.wantedLearners()) {
      out =
          now.seats().stream()
              .filter(seat -> !seat.voter())
              .max(
                  Comparator.comparing((Seat seat) -> !seat.caughtUp())
                      .thenComparing(Seat::serverId));
    }
    if (out.isEmpty() && voters > now.wantedVoters()) {
      out = surplusVoter(now, voters);
    }
    return out.map(seat -> new Step.Remove(seat.serverId(), seat.nodeId()));
  }

  /**
   * A voter that is behind goes before one in a crowded place only if commits would wait for it
   * otherwise: it may have just been added for a better spread.
   */
  private static Optional<Seat> surplusVoter(Situation now, long voters) {
    DomainCounts counts = VoterSpread.counts(now);
    long caughtUp = count(now, seat -> seat.voter() && (seat.leader() || seat.caughtUp()));
    boolean allAreNeeded = caughtUp - 1 <= (voters - 1) / 2;
    return now.seats().stream()
        .filter(seat -> seat.voter() && !seat.leader())
        .max(
            Comparator.comparing((Seat seat) -> seat.health() == Health.AWAY)
                .thenComparing(seat -> allAreNeeded && !seat.caughtUp())
                .thenComparing(seat -> othersAround(seat, counts), Arrays::compare)
                .thenComparing(seat -> !seat.caughtUp())
                .thenComparing(Seat::serverId));
  }

  /** A voter that is alone in its domain is no more crowded than one whose domain is not known. */
  private static int[] othersAround(Seat voter, DomainCounts counts) {
    return Arrays.stream(counts.around(voter.location()))
        .map(all -> Math.max(0, all - 1))
        .toArray();
  }

  /** All members are there; one that was begun is not needed any more. */
  private static Step rest(Situation now) {
    return joiner(now)
        .<Step>map(one -> new Step.Clean(one.nodeId(), one.serverId()))
        .orElseGet(Step.Done::new);
  }

  private static List<Integer> nodes(Situation now, Predicate<Seat> which) {
    return now.seats().stream().filter(which).map(Seat::nodeId).sorted().toList();
  }

  private static Optional<Seat> first(Situation now, Predicate<Seat> which) {
    return now.seats().stream().filter(which).min(Comparator.comparingInt(Seat::serverId));
  }

  private static long count(Situation now, Predicate<Seat> which) {
    return now.seats().stream().filter(which).count();
  }
}
