package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Spare;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.placement.Location;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The voter in zone a leaves. The learner in that zone is away, the one in zone b is caught up. */
class VoterSpreadTest {
  private static final List<Seat> SEATS =
      List.of(
          new Seat(1, 1, true, Health.HERE, true, true, false, in("c")),
          new Seat(2, 2, true, Health.HERE, true, false, false, in("b")),
          new Seat(3, 3, true, Health.HERE, true, false, true, in("a")),
          new Seat(4, 4, false, Health.HERE, true, false, false, in("b")),
          new Seat(5, 5, false, Health.AWAY, false, false, false, in("a")));

  private static Location in(String zone) {
    return new Location(List.of(zone));
  }

  private static Step plan(Spare... spares) {
    return MembershipPlanner.plan(
        new Situation(7, 3, 2, false, 5, SEATS, List.of(), List.of(spares), Set.of()));
  }

  @Test
  void promotesCaughtUpLearnerRatherThanWaitForOneThatIsAway() {
    assertThat(plan()).isEqualTo(new Step.Promote(4, 4));
  }

  @Test
  void usesSpareInBetterZoneRatherThanWaitForLearnerThatIsAway() {
    assertThat(plan(new Spare(6, 0, in("a")))).isEqualTo(new Step.Join(6, 6));
  }
}
