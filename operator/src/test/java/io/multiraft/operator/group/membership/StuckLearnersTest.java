package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Spare;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.placement.Location;
import io.multiraft.operator.observe.Views;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Of five nodes, the first three have a voter. Server n is on node n. */
class StuckLearnersTest {
  private static final Location NOWHERE = new Location(List.of(""));
  private static final Seat GONE = voter(3, Health.GONE, false);

  private final StuckLearners stuck = new StuckLearners();
  private final Set<Integer> drained = new HashSet<>();
  private int wantedLearners;

  private static Seat voter(int id, Health health, boolean leaving) {
    return new Seat(id, id, true, health, health == Health.HERE, id == 1, leaving, NOWHERE);
  }

  private static Seat learner(int id, boolean caughtUp) {
    return new Seat(id, id, false, Health.HERE, caughtUp, false, false, NOWHERE);
  }

  private Step plan(Set<Integer> full, Seat... others) {
    List<Seat> seats = new ArrayList<>();
    seats.add(voter(1, Health.HERE, false));
    seats.add(voter(2, Health.HERE, false));
    seats.addAll(List.of(others));
    Set<Integer> lastResorts = new HashSet<>(full);
    lastResorts.addAll(drained);
    List<ObservedReplica> nodes =
        ObservedReplica.of(List.of(Views.synced(4, List.of()), Views.synced(5, List.of())), 7);
    stuck.avoidTriedNodes("u", nodes).stream()
        .filter(ObservedReplica::lastResort)
        .forEach(seen -> lastResorts.add(seen.identity().orElseThrow().nodeId()));
    List<Spare> spares = IntStream.of(4, 5).mapToObj(id -> new Spare(id, 0, NOWHERE)).toList();
    Situation now =
        new Situation(7, 3, wantedLearners, false, 5, seats, List.of(), spares, lastResorts);
    return stuck.removeIfStuck("u", now, MembershipPlanner.plan(now), full::contains);
  }

  @Test
  void removesALearnerOnlyWhileItIsBehindOnAFullDisk() {
    assertThat(plan(Set.of(), GONE, learner(4, false))).isEqualTo(new Step.CatchUp(4));
    assertThat(plan(Set.of(4), GONE, learner(4, true))).isEqualTo(new Step.Promote(4, 4));
    assertThat(plan(Set.of(4), GONE, learner(4, false))).isEqualTo(new Step.Remove(4, 4));
  }

  @Test
  void keepsALearnerThatMayHaveBeenOneForLong() {
    wantedLearners = 1;
    assertThat(plan(Set.of(4), GONE, learner(4, false))).isEqualTo(new Step.CatchUp(4));
  }

  @Test
  void keepsALearnerOnADrainedNode() {
    drained.add(4);
    assertThat(plan(Set.of(), GONE, learner(4, false))).isEqualTo(new Step.CatchUp(4));
  }

  @Test
  void keepsTheLearnerIfNoOtherNodeIsBetter() {
    assertThat(plan(Set.of(4, 5), GONE, learner(4, false))).isEqualTo(new Step.CatchUp(4));
    drained.add(5);
    assertThat(plan(Set.of(4), GONE, learner(4, false))).isEqualTo(new Step.CatchUp(4));
  }

  @Test
  void keepsTheLearnerIfAnotherOneHasRoom() {
    assertThat(plan(Set.of(4), GONE, learner(4, false), learner(6, false)))
        .isEqualTo(new Step.CatchUp(4));
  }

  @Test
  void keepsTheLearnerOfAVoterThatOnlyMoves() {
    assertThat(plan(Set.of(4), voter(3, Health.HERE, true), learner(4, false)))
        .isEqualTo(new Step.CatchUp(4));
  }

  /** A node has room again once the learner is gone. */
  @Test
  void aGroupThatFitsNowhereTriesEachNodeOnceUntilItIsComplete() {
    assertThat(plan(Set.of(4), GONE, learner(4, false))).isEqualTo(new Step.Remove(4, 4));
    assertThat(plan(Set.of(5), GONE, learner(5, false))).isEqualTo(new Step.CatchUp(5));
    assertThat(plan(Set.of(), voter(3, Health.HERE, false))).isEqualTo(new Step.Done());
    assertThat(plan(Set.of(5), GONE, learner(5, false))).isEqualTo(new Step.Remove(5, 5));
  }
}
