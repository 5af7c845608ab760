package io.multiraft.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftBackupStatus;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperatorMetricsTest {
  private static RaftGroupStatus status(Integer quotaUsedPercent, Reason unhealthy) {
    List<Finding> health = List.of(Finding.no(ConditionType.HEALTHY, unhealthy, "demo-1"));
    return new RaftGroupStatus(
        1L,
        7,
        null,
        null,
        "demo-0",
        1L,
        null,
        "3/3",
        quotaUsedPercent,
        null,
        null,
        Conditions.merge(null, health, 1, Instant.EPOCH),
        null,
        null,
        null);
  }

  @Test
  void groupsCountAsShortOfSpaceWhateverElseIsWrong() {
    assertThat(OperatorMetrics.space(status(75, Reason.MEMBER_UNREACHABLE))).isEmpty();
    assertThat(OperatorMetrics.space(status(80, Reason.MEMBER_UNREACHABLE))).contains("low");
    assertThat(OperatorMetrics.space(status(null, Reason.NO_SPACE))).contains("full");
    assertThat(OperatorMetrics.space(status(null, Reason.MEMBER_UNREACHABLE))).isEmpty();
    assertThat(OperatorMetrics.space(null)).isEmpty();
  }

  @Test
  void fullGroupStaysFullWhileItsClusterHasAnUnknownValue() {
    RaftGroupStatus full = status(100, Reason.NO_SPACE);
    List<String> fields = List.of("spec.storage.lostVolumePolicy of RaftCluster a/demo");
    RaftGroupStatus leftAlone =
        full.withConditions(
            1L, Conditions.unrecognized(full.conditions(), fields, 1, Instant.EPOCH));
    assertThat(OperatorMetrics.space(leftAlone)).contains("full");
  }

  @Test
  void tellsGroupsThatWereNeverCreatedFromOutages() {
    assertThat(OperatorMetrics.isNotCreated(List.of())).isTrue();
    assertThat(OperatorMetrics.isNotCreated(unavailable(Reason.NOT_BOOTSTRAPPED))).isTrue();
    assertThat(OperatorMetrics.isNotCreated(unavailable(Reason.NO_LEADER))).isFalse();
  }

  @Test
  void refusedSecretCountsAsBlockedAndAnOutageDoesNot() {
    Finding refused = Finding.no(ConditionType.UP_TO_DATE, Reason.OBJECT_REFUSED, "Secret a", "no");
    assertThat(
            OperatorMetrics.isBlocked(Conditions.merge(null, List.of(refused), 1, Instant.EPOCH)))
        .isTrue();
    assertThat(OperatorMetrics.isBlocked(unavailable(Reason.NO_LEADER))).isFalse();
  }

  @Test
  void onlyBackupsThatWaitForTheirTurnAreDelayed() {
    Instant now = Instant.EPOCH.plusSeconds(90);
    Finding healthy = Finding.yes(ConditionType.HEALTHY, Reason.NO_PROBLEMS);
    Finding failed = Finding.no(ConditionType.HEALTHY, Reason.BACKUP_FAILED, "no");
    String due = Instant.EPOCH.toString();
    assertThat(OperatorMetrics.secondsDue(backup(due, healthy), now)).isEqualTo(90);
    assertThat(OperatorMetrics.secondsDue(backup(due, failed), now)).isZero();
    assertThat(OperatorMetrics.secondsDue(backup(null, healthy), now)).as("paused").isZero();
    assertThat(OperatorMetrics.secondsDue(null, now)).isZero();
  }

  @Test
  void changeOfMembersLastsFromItsFirstStep() {
    Instant now = Instant.EPOCH.plusSeconds(90);
    Finding adding = Finding.yes(ConditionType.RECONCILING, Reason.CHANGING_MEMBERS, "adding");
    Finding waiting = Finding.yes(ConditionType.RECONCILING, Reason.CHANGING_MEMBERS, "waiting");
    Finding other = Finding.yes(ConditionType.RECONCILING, Reason.BOOTSTRAPPING, "demo-0");
    List<Condition> begun = Conditions.merge(null, List.of(adding), 1, Instant.EPOCH);

    assertThat(List.of(List.of(waiting), List.of(other), List.<Finding>of()))
        .map(found -> Conditions.merge(begun, found, 1, now))
        .map(conditions -> OperatorMetrics.secondsChangingMembers(conditions, now))
        .containsExactly(90L, 0L, 0L);
  }

  private static RaftBackupStatus backup(String nextTime, Finding health) {
    return new RaftBackupStatus(
        1L, null, nextTime, null, Conditions.merge(null, List.of(health), 1, Instant.EPOCH));
  }

  private static List<Condition> unavailable(Reason reason) {
    List<Finding> findings = List.of(Finding.no(ConditionType.AVAILABLE, reason));
    return Conditions.merge(null, findings, 1, Instant.EPOCH);
  }
}
