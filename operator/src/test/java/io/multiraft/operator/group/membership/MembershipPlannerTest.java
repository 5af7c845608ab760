package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Replica;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Spare;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.placement.Location;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MembershipPlannerTest {
  private static final Location NOWHERE = at("");

  private static Location at(String... domains) {
    return new Location(List.of(domains));
  }

  private static Seat voter(int id, Health health) {
    return new Seat(id, id, true, health, health == Health.HERE, id == 1, false, NOWHERE);
  }

  private static Seat learner(int id, int nodeId, boolean caughtUp) {
    return new Seat(id, nodeId, false, Health.HERE, caughtUp, false, false, NOWHERE);
  }

  private static final Seat LEADER = voter(1, Health.HERE);
  private static final Seat SECOND = voter(2, Health.HERE);

  private static Step plan(
      int wanted, int highest, List<Seat> seats, List<Replica> replicas, Spare... spares) {
    return MembershipPlanner.plan(
        new Situation(7, wanted, 0, false, highest, seats, replicas, List.of(spares), Set.of()));
  }

  @Test
  void doesNothingWhenMembersMatchTheSpec() {
    assertThat(
            plan(
                3,
                3,
                List.of(LEADER, SECOND, voter(3, Health.HERE)),
                List.of(),
                new Spare(4, 0, NOWHERE)))
        .isEqualTo(new Step.Done());
  }

  /** An operator that has just started took a new voter out instead of the one it had replaced. */
  @Test
  void doesNothingWhileItIsNotKnownHowEveryMemberIs() {
    assertThat(
            plan(
                3,
                4,
                List.of(LEADER, SECOND, voter(3, Health.UNKNOWN), voter(4, Health.UNKNOWN)),
                List.of()))
        .isEqualTo(new Step.Wait());
  }

  @Test
  void waitsForANodeThatIsAway() {
    assertThat(
            plan(
                3,
                3,
                List.of(LEADER, SECOND, voter(3, Health.AWAY)),
                List.of(),
                new Spare(4, 0, NOWHERE)))
        .isEqualTo(new Step.Done());
  }

  @Test
  void replacesAMemberThatIsGoneLearnerFirstAndTheOldOneLast() {
    Seat gone = voter(3, Health.GONE);
    assertThat(
            plan(
                3,
                3,
                List.of(LEADER, SECOND, gone),
                List.of(),
                new Spare(5, 9, NOWHERE),
                new Spare(4, 2, NOWHERE)))
        .as("on the node with the fewest members")
        .isEqualTo(new Step.Join(4, 4));
    assertThat(
            plan(3, 3, List.of(LEADER, SECOND, gone), List.of(new Replica(4, 4, false, NOWHERE))))
        .isEqualTo(new Step.Add(4, 4));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, gone, learner(4, 4, false)), List.of()))
        .isEqualTo(new Step.CatchUp(4));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, gone, learner(4, 4, true)), List.of()))
        .isEqualTo(new Step.Promote(4, 4));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, gone, voter(4, Health.HERE)), List.of()))
        .isEqualTo(new Step.Remove(3, 3));
  }

  @Test
  void theNodeOfALostDiskTakesItsOwnReplacement() {
    assertThat(
            plan(
                3,
                7,
                List.of(LEADER, SECOND, voter(3, Health.GONE)),
                List.of(),
                new Spare(3, 0, NOWHERE)))
        .isEqualTo(new Step.Join(3, 8));
  }

  /** An operator that did not reach the node took the new member out instead of the old one. */
  @Test
  void ofTwoMembersOnANodeThatIsAwayTheEarlierOneIsGone() {
    Seat old = voter(3, Health.AWAY);
    Seat behind = new Seat(4, 3, false, Health.AWAY, false, false, false, NOWHERE);
    Seat caughtUp = new Seat(4, 3, false, Health.AWAY, true, false, false, NOWHERE);
    Seat promoted = new Seat(4, 3, true, Health.AWAY, true, false, false, NOWHERE);
    assertThat(plan(3, 4, List.of(LEADER, SECOND, old, behind), List.of()))
        .isEqualTo(new Step.CatchUp(3));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, old, caughtUp), List.of()))
        .isEqualTo(new Step.Promote(4, 3));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, old, promoted), List.of()))
        .isEqualTo(new Step.Remove(3, 3));
  }

  @Test
  void aNodeWithAMemberThatServesTakesNoSecondOne() {
    assertThat(
            plan(
                3,
                3,
                List.of(LEADER, SECOND, voter(3, Health.GONE)),
                List.of(),
                new Spare(2, 0, NOWHERE)))
        .isEqualTo(new Step.NoSpare(List.of(3), List.of()));
  }

  @Test
  void aFailedMemberMakesWayOnItsOwnNodeOnlyWhenNoOtherIsFree() {
    List<Seat> seats = List.of(LEADER, SECOND, voter(3, Health.FAILED));
    assertThat(plan(3, 3, seats, List.of(), new Spare(4, 0, NOWHERE)))
        .isEqualTo(new Step.Join(4, 4));
    assertThat(plan(3, 3, seats, List.of())).isEqualTo(new Step.Clean(3, 3));
  }

  @Test
  void deletesWhatIsLeftOfRemovedMembersFirst() {
    assertThat(
            plan(
                3,
                5,
                List.of(LEADER, SECOND, voter(3, Health.HERE)),
                List.of(new Replica(4, 4, false, NOWHERE))))
        .isEqualTo(new Step.Clean(4, 4));
  }

  @Test
  void removesLostLearners() {
    Seat gone = new Seat(4, 4, false, Health.GONE, false, false, false, NOWHERE);
    assertThat(plan(3, 4, List.of(LEADER, SECOND, voter(3, Health.GONE), gone), List.of()))
        .isEqualTo(new Step.Remove(4, 4));
  }

  @Test
  void cancelsTheReplacementWhenTheOldMemberReturns() {
    List<Seat> all = List.of(LEADER, SECOND, voter(3, Health.HERE));
    assertThat(plan(3, 3, all, List.of(new Replica(4, 4, false, NOWHERE))))
        .isEqualTo(new Step.Clean(4, 4));
    List<Seat> more = new ArrayList<>(all);
    more.add(learner(4, 4, true));
    assertThat(plan(3, 4, more, List.of())).isEqualTo(new Step.Remove(4, 4));
  }

  @Test
  void growsAndShrinksByOneAtATimeAndSparesTheLeader() {
    List<Seat> three = List.of(LEADER, SECOND, voter(3, Health.HERE));
    assertThat(plan(5, 3, three, List.of(), new Spare(4, 0, NOWHERE), new Spare(5, 0, NOWHERE)))
        .isEqualTo(new Step.Join(4, 4));
    assertThat(plan(1, 3, three, List.of())).isEqualTo(new Step.Remove(3, 3));
    assertThat(plan(1, 3, List.of(LEADER, SECOND), List.of())).isEqualTo(new Step.Remove(2, 2));
    assertThat(plan(1, 3, List.of(LEADER, voter(2, Health.AWAY), voter(3, Health.HERE)), List.of()))
        .isEqualTo(new Step.Remove(2, 2));
    Seat behind = new Seat(2, 2, true, Health.HERE, false, false, false, NOWHERE);
    assertThat(plan(1, 3, List.of(LEADER, behind, voter(3, Health.HERE)), List.of()))
        .isEqualTo(new Step.Remove(2, 2));
    assertThat(plan(5, 3, three, List.of())).isEqualTo(new Step.NoSpare(List.of(), List.of()));
  }

  private static Seat leaving(Seat seat) {
    return new Seat(
        seat.serverId(),
        seat.nodeId(),
        seat.voter(),
        seat.health(),
        seat.caughtUp(),
        seat.leader(),
        true,
        seat.location());
  }

  @Test
  void addsTheNewMemberBeforeRemovingTheLeavingOne() {
    Seat third = leaving(voter(3, Health.HERE));
    List<Seat> seats = List.of(LEADER, SECOND, third);
    assertThat(plan(3, 3, seats, List.of(), new Spare(4, 0, NOWHERE)))
        .isEqualTo(new Step.Join(4, 4));
    assertThat(plan(3, 3, seats, List.of(new Replica(4, 4, false, NOWHERE))))
        .isEqualTo(new Step.Add(4, 4));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, third, learner(4, 4, true)), List.of()))
        .isEqualTo(new Step.Promote(4, 4));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, third, voter(4, Health.HERE)), List.of()))
        .isEqualTo(new Step.Remove(3, 3));
    assertThat(plan(3, 3, seats, List.of())).isEqualTo(new Step.NoSpare(List.of(), List.of(3)));
  }

  /** A kept group takes two voters more for the number that it should have. */
  @Test
  void removesAReplacedVoterBeforeAddingTheNext() {
    Spare spare = new Spare(9, 0, NOWHERE);
    Seat second = leaving(SECOND);
    Seat third = leaving(voter(3, Health.HERE));
    Seat fourth = voter(4, Health.HERE);
    assertThat(plan(3, 4, List.of(LEADER, second, third, fourth), List.of(), spare))
        .isEqualTo(new Step.Remove(2, 2));
    assertThat(plan(3, 4, List.of(LEADER, third, fourth), List.of(), spare))
        .isEqualTo(new Step.Join(9, 5));
    for (Seat silent : List.of(voter(3, Health.GONE), leaving(voter(3, Health.AWAY)))) {
      assertThat(plan(3, 4, List.of(LEADER, second, silent, fourth), List.of(), spare))
          .as("one that does not serve goes first")
          .isEqualTo(new Step.Remove(3, 3));
    }
    List<Seat> twoLost =
        List.of(
            LEADER,
            SECOND,
            voter(3, Health.GONE),
            fourth,
            voter(5, Health.GONE),
            voter(6, Health.HERE));
    assertThat(plan(5, 6, twoLost, List.of(), spare)).isEqualTo(new Step.Remove(3, 3));
  }

  @Test
  void keepsLeavingVotersThatTheQuorumNeeds() {
    List<Seat> seats =
        List.of(
            LEADER,
            leaving(SECOND),
            leaving(voter(3, Health.HERE)),
            leaving(voter(4, Health.HERE)),
            voter(5, Health.AWAY));
    assertThat(plan(3, 5, seats, List.of(), new Spare(9, 0, NOWHERE)))
        .isEqualTo(new Step.Join(9, 6));
  }

  @Test
  void transfersLeadershipBeforeLeavingANode() {
    Seat leader = leaving(LEADER);
    List<Seat> seats = List.of(leader, SECOND, voter(3, Health.HERE));
    assertThat(plan(3, 3, seats, List.of(), new Spare(4, 0, NOWHERE)))
        .isEqualTo(new Step.Transfer(3, 3));
    Seat slow = new Seat(2, 2, true, Health.HERE, false, false, false, NOWHERE);
    Seat slowToo = new Seat(3, 3, true, Health.HERE, false, false, false, NOWHERE);
    Seat away = voter(4, Health.AWAY);
    assertThat(plan(3, 3, List.of(leader, slow, slowToo), List.of(), new Spare(4, 0, NOWHERE)))
        .as("nobody could take over: its place is taken first")
        .isEqualTo(new Step.Join(4, 4));
    assertThat(plan(3, 4, List.of(leader, slow, slowToo, away), List.of()))
        .isEqualTo(new Step.CatchUp(2));
    assertThat(plan(1, 1, List.of(leader), List.of(), new Spare(2, 0, NOWHERE)))
        .as("the only voter")
        .isEqualTo(new Step.Join(2, 2));
    assertThat(plan(1, 2, List.of(leader, SECOND), List.of())).isEqualTo(new Step.Transfer(2, 2));
  }

  private static Step drained(Set<Integer> nodeIds, List<Seat> seats, Spare... spares) {
    return MembershipPlanner.plan(
        new Situation(7, 3, 0, true, 3, seats, List.of(), List.of(spares), nodeIds));
  }

  /** A drained node keeps the leaderships that it is given by name. */
  @Test
  void transfersLeadershipToADrainedNodeOnlyAsLastResort() {
    List<Seat> seats = List.of(leaving(LEADER), SECOND, voter(3, Health.HERE));
    assertThat(drained(Set.of(3), seats)).isEqualTo(new Step.Transfer(2, 2));
    assertThat(drained(Set.of(2), seats)).isEqualTo(new Step.Transfer(3, 3));
    assertThat(drained(Set.of(2, 3), seats)).isEqualTo(new Step.Transfer(3, 3));
  }

  @Test
  void restartsAJoinElsewhereWhenItsNodeLeaves() {
    Seat gone = voter(3, Health.GONE);
    assertThat(
            plan(
                3,
                3,
                List.of(LEADER, SECOND, gone),
                List.of(new Replica(4, 4, true, NOWHERE)),
                new Spare(5, 0, NOWHERE)))
        .isEqualTo(new Step.Clean(4, 4));
    assertThat(plan(3, 4, List.of(LEADER, SECOND, gone, leaving(learner(4, 4, true))), List.of()))
        .isEqualTo(new Step.Remove(4, 4));
  }

  @Test
  void learnersAreAddedWhenTheVotersAreThereAndGoWhenTheyAreTooMany() {
    List<Seat> three = List.of(LEADER, SECOND, voter(3, Health.HERE));
    assertThat(learning(1, three, new Spare(4, 0, NOWHERE))).isEqualTo(new Step.Join(4, 4));
    assertThat(learning(1, three)).isEqualTo(new Step.NoSpare(List.of(), List.of()));
    List<Seat> four = List.of(LEADER, SECOND, voter(3, Health.HERE), learner(4, 4, false));
    assertThat(learning(1, four)).isEqualTo(new Step.Done());
    assertThat(learning(0, four)).isEqualTo(new Step.Remove(4, 4));
    assertThat(learning(1, List.of(LEADER, SECOND, voter(3, Health.GONE), learner(4, 4, true))))
        .as("a learner takes the place of a voter that is gone")
        .isEqualTo(new Step.Promote(4, 4));
  }

  private static Step learning(int learners, List<Seat> seats, Spare... spares) {
    return MembershipPlanner.plan(
        new Situation(
            7, 3, learners, false, seats.size(), seats, List.of(), List.of(spares), Set.of()));
  }

  private static Seat in(String zone, Seat seat) {
    return seatAt(at(zone), seat);
  }

  private static Seat seatAt(Location location, Seat seat) {
    return new Seat(
        seat.serverId(),
        seat.nodeId(),
        seat.voter(),
        seat.health(),
        seat.caughtUp(),
        seat.leader(),
        seat.leaving(),
        location);
  }

  private static Step spread(List<Seat> seats, List<Replica> replicas, Spare... spares) {
    return MembershipPlanner.plan(
        new Situation(7, 3, 0, true, 3, seats, replicas, List.of(spares), Set.of()));
  }

  @Test
  void movesVotersToSpreadThemOnRequest() {
    Seat third = in("a", voter(3, Health.HERE));
    List<Seat> crowded = List.of(in("a", LEADER), in("b", SECOND), third);
    Spare sameZone = new Spare(4, 0, at("a"));
    Spare otherZone = new Spare(5, 9, at("c"));
    assertThat(spread(crowded, List.of(), sameZone, otherZone)).isEqualTo(new Step.Join(5, 4));
    assertThat(spread(crowded, List.of(new Replica(4, 5, false, at("c"))), sameZone))
        .isEqualTo(new Step.Add(5, 4));
    assertThat(spread(crowded, List.of(), sameZone)).isEqualTo(new Step.Done());
    assertThat(plan(3, 3, crowded, List.of(), otherZone))
        .as("not asked for")
        .isEqualTo(new Step.Done());
    assertThat(spread(crowded, List.of(), new Spare(5, 0, NOWHERE))).isEqualTo(new Step.Done());
    List<Seat> more =
        List.of(in("a", LEADER), in("b", SECOND), third, in("c", voter(4, Health.HERE)));
    assertThat(spread(more, List.of())).as("of the crowded zone").isEqualTo(new Step.Remove(3, 3));
    assertThat(
            spread(
                List.of(in("a", LEADER), in("b", SECOND), in("a", voter(3, Health.AWAY))),
                List.of(),
                otherZone))
        .as("not while one is away")
        .isEqualTo(new Step.Done());
  }

  @Test
  void spreadsNoVoterToADrainedNode() {
    List<Seat> crowded = List.of(in("a", LEADER), in("b", SECOND), in("a", voter(3, Health.HERE)));
    assertThat(drained(Set.of(4), crowded, new Spare(4, 0, at("c")))).isEqualTo(new Step.Done());
  }

  @Test
  void keepsTheVoterThatWasAddedForTheSpreadWhileItIsBehind() {
    Seat added = new Seat(4, 4, true, Health.HERE, false, false, false, at("c"));
    Seat crowded = in("a", voter(3, Health.HERE));
    assertThat(spread(List.of(in("a", LEADER), in("b", SECOND), crowded, added), List.of()))
        .isEqualTo(new Step.Remove(3, 3));
    Seat behind = new Seat(2, 2, true, Health.HERE, false, false, false, at("b"));
    assertThat(spread(List.of(in("a", LEADER), behind, crowded, added), List.of()))
        .as("nothing would be committed without the crowded one")
        .isEqualTo(new Step.Remove(4, 4));
  }

  /** Two levels: a zone, and a host within it. */
  @Test
  void votersSpreadByTheNextLevelWhereTheFirstLeavesAChoice() {
    List<Seat> seats =
        List.of(
            seatAt(at("a", "1"), LEADER),
            seatAt(at("b", "1"), SECOND),
            seatAt(at("b", "1"), voter(3, Health.HERE)));
    Spare sameHost = new Spare(4, 0, at("b", "1"));
    Spare otherHost = new Spare(5, 9, at("b", "2"));
    Spare hostOfLeader = new Spare(6, 9, at("a", "1"));
    assertThat(spread(seats, List.of(), sameHost, otherHost, hostOfLeader))
        .isEqualTo(new Step.Join(5, 4));
    assertThat(spread(seats, List.of(), sameHost, hostOfLeader)).isEqualTo(new Step.Done());
    assertThat(spread(seats, List.of(), otherHost, new Spare(7, 9, at("c", "1"))))
        .as("a third zone counts more than another host")
        .isEqualTo(new Step.Join(7, 4));
    List<Seat> more = new ArrayList<>(seats);
    more.add(seatAt(at("b", "2"), voter(4, Health.HERE)));
    assertThat(spread(more, List.of())).as("of the crowded host").isEqualTo(new Step.Remove(3, 3));
  }

  @Test
  void skipsUnknownTopologyLevels() {
    List<Seat> seats =
        List.of(
            seatAt(at("", "1"), LEADER),
            seatAt(at("", "2"), SECOND),
            seatAt(at("", "2"), voter(3, Health.HERE)));
    Spare third = new Spare(4, 0, at("", "3"));
    assertThat(spread(seats, List.of(), third)).isEqualTo(new Step.Join(4, 4));
    List<Seat> partly = new ArrayList<>(seats);
    partly.set(0, seatAt(at("a", "1"), LEADER));
    assertThat(spread(partly, List.of(), third))
        .as("it may be known of the others in a moment")
        .isEqualTo(new Step.Done());
  }

  /** Only pods that were created since Kubernetes 1.35 have their zone as a label. */
  @Test
  void keepsTheNewVoterThoughOnlyItsZoneIsKnown() {
    List<Seat> seats =
        new ArrayList<>(
            List.of(
                seatAt(at("", "1"), LEADER),
                seatAt(at("", "2"), SECOND),
                seatAt(at("", "2"), voter(3, Health.HERE))));
    assertThat(spread(seats, List.of(), new Spare(4, 0, at("a", "3"))))
        .isEqualTo(new Step.Join(4, 4));
    seats.add(seatAt(at("a", "3"), voter(4, Health.HERE)));
    assertThat(spread(seats, List.of())).isEqualTo(new Step.Remove(3, 3));
  }

  /** The learner was promoted, taken out again for the same reason, and made anew, for ever. */
  @Test
  void aLearnerInTheWrongPlaceIsNoPartOfAMove() {
    List<Seat> seats =
        List.of(
            seatAt(at("a", "1"), LEADER),
            seatAt(at("b", "1"), SECOND),
            seatAt(at("b", "1"), voter(3, Health.HERE)),
            seatAt(at("a", "1"), learner(4, 4, true)));
    Situation now =
        new Situation(
            7, 3, 1, true, 4, seats, List.of(), List.of(new Spare(5, 0, at("b", "2"))), Set.of());
    assertThat(MembershipPlanner.plan(now)).isEqualTo(new Step.Join(5, 5));
    List<Seat> more = new ArrayList<>(seats);
    more.add(seatAt(at("b", "2"), learner(5, 5, false)));
    assertThat(MembershipPlanner.plan(now.withSeats(more))).isEqualTo(new Step.CatchUp(5));
    more.set(4, seatAt(at("b", "2"), learner(5, 5, true)));
    assertThat(MembershipPlanner.plan(now.withSeats(more))).isEqualTo(new Step.Promote(5, 5));
  }

  @Test
  void replacesALeavingVoterInItsZoneRatherThanByALearnerInAnother() {
    List<Seat> seats =
        new ArrayList<>(
            List.of(
                in("c", LEADER),
                in("b", SECOND),
                in("a", leaving(voter(3, Health.HERE))),
                in("b", learner(4, 4, true))));
    Spare spare = new Spare(5, 0, at("a"));
    assertThat(learning(1, seats, spare)).isEqualTo(new Step.Join(5, 5));
    assertThat(learning(1, seats, new Spare(5, 0, at("c"))))
        .as("no node is better")
        .isEqualTo(new Step.Promote(4, 4));
    List<Seat> lost = new ArrayList<>(seats);
    lost.set(2, in("a", voter(3, Health.GONE)));
    assertThat(learning(1, lost, spare))
        .as("a lost voter is replaced at once")
        .isEqualTo(new Step.Promote(4, 4));

    List<Replica> joiner = List.of(new Replica(5, 5, false, at("a")));
    assertThat(
            MembershipPlanner.plan(
                new Situation(7, 3, 1, false, 4, seats, joiner, List.of(), Set.of())))
        .isEqualTo(new Step.Add(5, 5));
    seats.add(in("a", learner(5, 5, false)));
    assertThat(learning(1, seats)).isEqualTo(new Step.CatchUp(5));
    seats.set(4, in("a", learner(5, 5, true)));
    assertThat(learning(1, seats)).isEqualTo(new Step.Promote(5, 5));
    seats.set(4, in("a", voter(5, Health.HERE)));
    assertThat(learning(1, seats)).isEqualTo(new Step.Remove(3, 3));
  }

  @Test
  void placesNewMembersInTheLeastCrowdedZone() {
    List<Seat> seats = List.of(in("a", LEADER), in("b", SECOND), in("c", voter(3, Health.GONE)));
    assertThat(plan(3, 3, seats, List.of(), new Spare(4, 0, at("a")), new Spare(5, 9, at("c"))))
        .isEqualTo(new Step.Join(5, 4));
  }

  /**
   * Nodes lose disks, members fail and nodes are to be left at random; it always ends, and always
   * with a majority.
   */
  @Test
  void everyWalkEndsAndNeverLosesAMajority() {
    long only = Long.getLong("multiraft.seed", -1);
    for (long seed = only < 0 ? 0 : only; seed < (only < 0 ? 500 : only + 1); seed++) {
      try {
        new Walk(seed).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", replay with -Dmultiraft.seed=" + seed, e);
      }
    }
  }

  /** A group on nodes, and what each step does to it. */
  private static final class Walk {
    private final Random random;
    private final int nodeCount;
    private int wanted;
    private int highest;

    /** Nodes above this are to be left. */
    private int stay;

    private int learners;
    private final boolean spread;
    private final int zones;
    private final int hosts;

    private final Map<Integer, Seat> seats = new TreeMap<>();

    /** By node: the server id of the replica there. */
    private final Map<Integer, Integer> disks = new TreeMap<>();

    Walk(long seed) {
      random = new Random(seed);
      nodeCount = 3 + random.nextInt(5);
      spread = random.nextBoolean();
      zones = random.nextInt(4);
      hosts = 1 + random.nextInt(nodeCount);
      wanted = 3;
      stay = nodeCount;
      for (highest = 1; highest <= 3; highest++) {
        seats.put(highest, voter(highest, Health.HERE));
        disks.put(highest, highest);
      }
      highest = 3;
    }

    /** Zones are empty for all where they are not known. */
    private Location location(int node) {
      return at(zones == 0 ? "" : "z" + node % zones, "h" + node % hosts);
    }

    /** No voter could go to a free node and leave them better spread. */
    private void assertIsSpread() {
      List<Location> voters =
          seats.values().stream().filter(Seat::voter).map(seat -> location(seat.nodeId())).toList();
      for (int node = 1; node <= stay; node++) {
        for (int i = 0; spread && !disks.containsKey(node) && i < voters.size(); i++) {
          List<Location> moved = new ArrayList<>(voters);
          moved.set(i, location(node));
          assertThat(crowding(moved))
              .as("%s, of whom %s could go to %s", voters, voters.get(i), location(node))
              .isGreaterThanOrEqualTo(crowding(voters));
        }
      }
    }

    /** How many pairs share a zone, which counts more, and how many share a host. */
    private static int crowding(List<Location> voters) {
      int pairs = 0;
      for (Location one : voters) {
        for (Location other : voters) {
          pairs += one.domains().get(0).equals(other.domains().get(0)) ? 1000 : 0;
          pairs += one.equals(other) ? 1 : 0;
        }
      }
      return pairs;
    }

    void run() {
      int faults = 4;
      for (int round = 0; round < 200; round++) {
        Step step = MembershipPlanner.plan(situation());
        boolean settled = step instanceof Step.Done;
        if (faults > 0 && (settled || random.nextInt(4) == 0)) {
          faults -= fault() ? 1 : 0;
        } else if (settled) {
          assertThat(seats)
              .hasSize(wanted + learners)
              .allSatisfy((id, seat) -> assertThat(seat.isUsable()).isTrue())
              .allSatisfy((id, seat) -> assertThat(seat.nodeId()).isLessThanOrEqualTo(stay));
          assertThat(disks.keySet())
              .as("nothing is left on nodes that leave")
              .allSatisfy(node -> assertThat(node).isLessThanOrEqualTo(stay));
          assertThat(disks.values()).as("nothing is left behind").hasSize(wanted + learners);
          assertThat(seats.values().stream().filter(Seat::voter)).hasSize(wanted);
          assertIsSpread();
          return;
        }
        take(MembershipPlanner.plan(situation()));
        long voters = seats.values().stream().filter(Seat::voter).count();
        long serving = seats.values().stream().filter(s -> s.voter() && s.isUsable()).count();
        assertThat(serving).as("voters that serve of %s", seats).isGreaterThan(voters / 2);
      }
      throw new AssertionError("it does not end: " + situation());
    }

    /** One more member is lost, if the group can bear it. */
    private boolean fault() {
      if (random.nextInt(3) == 0) {
        learners = random.nextInt(Math.min(3, nodeCount - wanted + 1));
        stay = wanted + learners + random.nextInt(nodeCount - wanted - learners + 1);
        return true;
      }
      List<Seat> usable = seats.values().stream().filter(Seat::isUsable).toList();
      long voters = seats.values().stream().filter(Seat::voter).count();
      long serving = usable.stream().filter(Seat::voter).count();
      Seat victim = usable.get(random.nextInt(usable.size()));
      if (victim.leader() || (victim.voter() && (serving - 1) * 2 <= voters)) {
        if (nodeCount >= 5) {
          wanted = random.nextBoolean() && stay - learners >= 5 ? 5 : 3;
        }
        return true;
      }
      boolean disk = random.nextBoolean();
      if (disk) {
        disks.remove(victim.nodeId());
      }
      seats.put(
          victim.serverId(),
          new Seat(
              victim.serverId(),
              victim.nodeId(),
              victim.voter(),
              disk ? Health.GONE : Health.FAILED,
              false,
              false,
              false,
              NOWHERE));
      return true;
    }

    private Situation situation() {
      List<Replica> replicas = new ArrayList<>();
      List<Spare> spares = new ArrayList<>();
      for (int node = 1; node <= nodeCount; node++) {
        Integer serverId = disks.get(node);
        if (serverId == null && node > stay) {
          continue;
        }
        if (serverId == null) {
          spares.add(new Spare(node, random.nextInt(5), location(node)));
        } else if (!seats.containsKey(serverId)) {
          replicas.add(new Replica(serverId, node, node > stay, location(node)));
        }
      }
      List<Seat> shown =
          seats.values().stream()
              .map(
                  seat ->
                      new Seat(
                          seat.serverId(),
                          seat.nodeId(),
                          seat.voter(),
                          seat.health(),
                          seat.caughtUp(),
                          seat.leader(),
                          seat.nodeId() > stay,
                          location(seat.nodeId())))
              .toList();
      return new Situation(7, wanted, learners, spread, highest, shown, replicas, spares, Set.of());
    }

    private void take(Step step) {
      if (step instanceof Step.Join join) {
        assertThat(disks).doesNotContainKey(join.nodeId());
        disks.put(join.nodeId(), join.serverId());
      } else if (step instanceof Step.Add add) {
        assertThat(add.serverId()).as("ids are not reused").isGreaterThan(highest);
        highest = add.serverId();
        seats.put(add.serverId(), learner(add.serverId(), add.nodeId(), random.nextBoolean()));
      } else if (step instanceof Step.CatchUp catchUp) {
        seats.replaceAll(
            (id, seat) ->
                seat.nodeId() == catchUp.nodeId()
                    ? new Seat(
                        id,
                        seat.nodeId(),
                        seat.voter(),
                        seat.health(),
                        true,
                        seat.leader(),
                        false,
                        NOWHERE)
                    : seat);
      } else if (step instanceof Step.Promote promote) {
        seats.computeIfPresent(
            promote.serverId(),
            (id, seat) -> {
              assertThat(seat.caughtUp()).isTrue();
              return new Seat(id, seat.nodeId(), true, Health.HERE, true, false, false, NOWHERE);
            });
      } else if (step instanceof Step.Transfer transfer) {
        assertThat(seats.get(transfer.serverId()).caughtUp()).isTrue();
        seats.replaceAll(
            (id, seat) ->
                new Seat(
                    id,
                    seat.nodeId(),
                    seat.voter(),
                    seat.health(),
                    true,
                    id == transfer.serverId(),
                    false,
                    NOWHERE));
      } else if (step instanceof Step.Remove remove) {
        assertThat(seats.remove(remove.serverId()).leader()).isFalse();
      } else if (step instanceof Step.Clean clean) {
        assertThat(disks.remove(clean.nodeId())).isEqualTo(clean.serverId());
        seats.computeIfPresent(
            clean.serverId(),
            (id, seat) -> {
              assertThat(seat.health()).isEqualTo(Health.FAILED);
              return new Seat(
                  id, seat.nodeId(), seat.voter(), Health.GONE, false, false, false, NOWHERE);
            });
      } else if (step instanceof Step.NoSpare) {
        wanted = 3; // somebody takes the wishes back
        learners = 0;
        stay = nodeCount;
      }
    }
  }
}
