package io.multiraft.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.multiraft.crds.GroupRef;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.RaftBackupSpec;
import io.multiraft.crds.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
  private static final String CREATED = "2026-12-17T06:00:00Z";
  private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

  private static Optional<Instant> next(String schedule, String... taken) {
    RaftBackup backup = new RaftBackup();
    backup.setMetadata(new ObjectMetaBuilder().withCreationTimestamp(CREATED).build());
    backup.setSpec(new RaftBackupSpec(new GroupRef("team-a"), schedule, null, null, null));
    List<StoredBackup> backups =
        List.of(taken).stream().map(time -> new StoredBackup("any", time, 4L, 496L)).toList();
    return Schedule.next(backup, backups, NOW);
  }

  /** One that was applied again, next month say, is to take another one. */
  @Test
  void withoutAScheduleOneIsTakenSinceTheResourceWasMade() {
    assertThat(next(null)).contains(Instant.parse(CREATED));
    assertThat(next(null, "2026-12-01T00:00:00Z")).contains(Instant.parse(CREATED));
    assertThat(next(null, CREATED)).isEmpty();
    assertThat(next(null, "2026-12-18T00:00:00Z", "2026-12-01T00:00:00Z")).isEmpty();
  }

  /** It may have begun before the resource was created, and before a write. */
  @Test
  void aBackupBegunInTheSecondOfCreationDoesNotCount() {
    Instant begun = Instant.parse(CREATED).plusMillis(999);

    assertThat(next(null, Schedule.timeOfBackup(begun).toString())).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"0, 1000", "999, 1", "1000, 0", "60000, 0"})
  void aDueBackupWaitsUntilItCounts(long lateMillis, long delayMillis) {
    Instant due = next(null).orElseThrow();
    Instant now = due.plusMillis(lateMillis);

    Duration delay = Schedule.delay(due, now);

    assertThat(delay).hasMillis(delayMillis);
    assertThat(next(null, Schedule.timeOfBackup(now.plus(delay)).toString())).isEmpty();
  }

  @Test
  void nextBackupIsDueAtTheFirstScheduledTimeAfterTheNewest() {
    Instant first = Instant.parse("2026-12-18T03:00:00Z");
    assertThat(next("0 3 * * *")).contains(first);
    assertThat(next("0 3 * * *", "2026-12-18T03:00:00Z")).contains(first.plusSeconds(86_400));
    assertThat(next("0 3 * * *", "2026-12-01T03:00:00Z"))
        .as("found in the storage by a new resource")
        .contains(first);
  }

  /** The clock was a year ahead when it was taken. */
  @Test
  void backupDatedInTheFutureDoesNotDelayTheNext() {
    assertThat(next("0 3 * * *", "2027-12-18T03:00:00Z", "2026-12-19T03:00:00Z"))
        .contains(Instant.parse("2026-12-20T03:00:00Z"));
    assertThat(next(null, "2027-12-18T03:00:00Z")).isPresent();
    String aMomentAhead = NOW.plus(Duration.ofSeconds(30)).toString();
    assertThat(next(null, aMomentAhead)).as("clocks differ a little").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'0  3 * * *', 2026-12-18T03:00:00Z",
    "' 0 3 * * * ', 2026-12-18T03:00:00Z",
    "0 3 * * mon-FRI, 2026-12-18T03:00:00Z",
    "0 3 * jan SUN, 2027-01-03T03:00:00Z",
    "0 3 * * sun-thu, 2026-12-20T03:00:00Z",
    "0 3 * * SUN-SAT, 2026-12-18T03:00:00Z",
    "0 3 * * sun-sun, 2026-12-20T03:00:00Z",
    "0 3 * * mon/6, 2026-12-21T03:00:00Z",
    "0 3 * * 1/3, 2026-12-21T03:00:00Z",
    "0 3 * * 1/7, 2026-12-21T03:00:00Z",
    "*/60 * * * *, 2026-12-17T07:00:00Z",
    "0 */24 * * *, 2026-12-18T00:00:00Z",
    "*/24 * * * *, 2026-12-17T06:24:00Z",
    "0 3 ? * 1, 2026-12-21T03:00:00Z",
    "0 0 1 * 1, 2026-12-21T00:00:00Z",
    "0 0 29 2 *, 2028-02-29T00:00:00Z",
    "@hourly, 2026-12-17T07:00:00Z",
    "@daily, 2026-12-18T00:00:00Z",
    "@midnight, 2026-12-18T00:00:00Z",
    "@weekly, 2026-12-20T00:00:00Z",
    "@monthly, 2027-01-01T00:00:00Z",
    "@yearly, 2027-01-01T00:00:00Z",
    "@annually, 2027-01-01T00:00:00Z",
    "@every 1h30m, 2026-12-17T07:30:00Z"
  })
  void isWrittenAsInACronJob(String schedule, Instant first) {
    assertThat(next(schedule)).contains(first);
  }

  @ParameterizedTest
  @CsvSource({
    "0 25 * * *, 25",
    "0 0 31 2 *, no date matches",
    "@every 10s, at least 1m",
    "@every day, such as 1h30m",
    "@every 99999999999999h, such as 1h30m",
    "@every -2h, such as 1h30m"
  })
  void rejectsInvalidAndImpossibleSchedules(String schedule, String why) {
    assertThatThrownBy(() -> next(schedule))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }
}
