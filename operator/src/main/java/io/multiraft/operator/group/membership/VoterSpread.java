package io.multiraft.operator.group.membership;

import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Replica;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.placement.DomainCounts;
import io.multiraft.operator.group.placement.Location;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a group's voters are spread over topology domains. Pure.
 *
 * <p>A voter moves only when that evens out the first level at which it changes anything: levels
 * before it stay as they are, later ones may suffer. So every move makes the spread better and they
 * come to an end.
 */
final class VoterSpread {
  private VoterSpread() {}

  /**
   * What could take the place of a voter.
   *
   * @param step what is to be done next for that
   * @param away it is a learner whose node is not reached
   */
  private record Newcomer(Location location, Step step, boolean away) {}

  /** Of the voters that stay. */
  static DomainCounts counts(Situation now) {
    return DomainCounts.of(
        now.seats().stream()
            .filter(seat -> seat.voter() && seat.stays())
            .map(Seat::location)
            .toList());
  }

  /**
   * Whether a voter that leaves is better replaced in a less crowded place than by this learner.
   * Never while a voter is lost: then the fastest replacement is the best.
   */
  static boolean hasBetterChoice(Situation now, Seat learner) {
    List<Seat> voters = now.seats().stream().filter(Seat::voter).toList();
    if (voters.stream().noneMatch(Seat::leaving) || !voters.stream().allMatch(Seat::isUsable)) {
      return false;
    }
    DomainCounts counts = counts(now);
    int[] crowding = counts.around(learner.location());
    return newcomers(now).stream()
        .filter(one -> !one.away())
        .anyMatch(one -> Arrays.compare(counts.around(one.location()), crowding) < 0);
  }

  /**
   * The next step to one more voter where that lets another one go and spreads them better. Which
   * one goes is seen when the new one votes: it is in the fullest domain then.
   */
  static Optional<Step> improve(Situation now) {
    List<Seat> voters = now.seats().stream().filter(Seat::voter).toList();
    boolean calm =
        voters.size() == now.wantedVoters()
            && voters.stream().allMatch(seat -> seat.stays() && seat.health() == Health.HERE);
    if (!now.spread() || !calm) {
      return Optional.empty();
    }
    List<Integer> levels = levelsKnownOf(voters);
    List<Location> places =
        voters.stream()
            .filter(seat -> !seat.leader())
            .map(seat -> at(levels, seat.location()))
            .toList();
    DomainCounts counts =
        DomainCounts.of(voters.stream().map(seat -> at(levels, seat.location())).toList());
    List<Location> crowded =
        places.stream()
            .distinct()
            .filter(place -> Arrays.stream(counts.around(place)).anyMatch(count -> count > 1))
            .toList();
    if (crowded.isEmpty()) {
      return Optional.empty();
    }
    int[] best = new int[levels.size()];
    Optional<Step> step = Optional.empty();
    for (Newcomer newcomer : newcomers(now)) {
      Location to = at(levels, newcomer.location());
      if (to.domains().contains("")) {
        continue;
      }
      int[] there = counts.around(to);
      for (Location from : crowded) {
        int[] change = change(counts.around(from), there, from.levelsSharedWith(to));
        if (Arrays.compare(change, best) < 0) {
          best = change;
          step = Optional.of(newcomer.step());
        }
      }
    }
    return step;
  }

  /**
   * By how many more members the new domain would have than the old one has now, at each level.
   *
   * @param shared at how many levels both are the same domain
   */
  private static int[] change(int[] from, int[] to, int shared) {
    int[] change = new int[from.length];
    for (int level = shared; level < change.length; level++) {
      change[level] = to[level] + 1 - from[level];
    }
    return change;
  }

  /**
   * Without levels that nobody can tell, and up to the first that is known of some voters only: it
   * may be a moment until it is known of all.
   */
  private static List<Integer> levelsKnownOf(List<Seat> voters) {
    List<Integer> levels = new ArrayList<>();
    for (int level = 0; level < voters.get(0).location().domains().size(); level++) {
      int at = level;
      long known =
          voters.stream().filter(seat -> !seat.location().domains().get(at).isEmpty()).count();
      if (known == voters.size()) {
        levels.add(level);
      } else if (known > 0) {
        break;
      }
    }
    return levels;
  }

  private static Location at(List<Integer> levels, Location location) {
    return new Location(levels.stream().map(location.domains()::get).toList());
  }

  /** What could become a voter, the nearest to it first; what was begun is ended first. */
  private static List<Newcomer> newcomers(Situation now) {
    List<Newcomer> begun = new ArrayList<>();
    now.seats().stream()
        .filter(seat -> !seat.voter() && seat.stays())
        .sorted(Comparator.comparing((Seat seat) -> !seat.caughtUp()))
        .map(
            seat ->
                new Newcomer(
                    seat.location(), MembershipPlanner.promote(seat), seat.health() == Health.AWAY))
        .forEach(begun::add);
    boolean isMoving = begun.size() > now.wantedLearners();
    Optional<Replica> joiner = MembershipPlanner.joiner(now);
    joiner
        .filter(one -> !one.leaving())
        .map(one -> new Newcomer(one.location(), new Step.Add(one.nodeId(), one.serverId()), false))
        .ifPresent(begun::add);
    if (isMoving || joiner.isPresent()) {
      return begun;
    }
    Stream<Newcomer> spares =
        MembershipPlanner.spares(now)
            .filter(one -> !now.lastResorts().contains(one.nodeId()))
            .map(one -> new Newcomer(one.location(), MembershipPlanner.join(now, one), false));
    return Stream.concat(begun.stream(), spares).toList();
  }
}
