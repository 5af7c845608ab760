package io.multiraft.operator.backup;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** When backups are due, written as in a CronJob. Pure. */
final class Schedule {
  private static final Map<String, String> SHORT =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  private static final String EVERY = "@every";
  private static final Duration SHORTEST = Duration.ofMinutes(1);

  /** The longest duration that Go can write. */
  private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

  /** Clocks differ; a backup that is dated further ahead comes from one that was wrong. */
  private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(5);

  private Schedule() {}

  /**
   * When the next one is due: for a schedule, its first time behind the newest backup, so that what
   * was missed is made up for once; without one, at once if there is none yet since the resource
   * was made.
   *
   * @param backups those that are stored
   * @throws IllegalArgumentException if the schedule means nothing; the message says why
   */
  static Optional<Instant> next(RaftBackup backup, List<StoredBackup> backups, Instant now) {
    Instant created = Instant.parse(backup.getMetadata().getCreationTimestamp());
    Optional<Instant> taken =
        backups.stream()
            .map(one -> Instant.parse(one.time()))
            .filter(time -> !time.isBefore(created) && !time.isAfter(now.plus(CLOCKS_DIFFER)))
            .max(Instant::compareTo);
    String schedule = backup.getSpec().schedule();
    if (schedule == null) {
      return taken.isPresent() ? Optional.empty() : Optional.of(created);
    }
    return Optional.of(next(schedule.strip(), taken.orElse(created)));
  }

  /**
   * The time of a backup that begins now: the last second that is over. Resources are dated in
   * whole seconds, too, so a backup that counts for one has all writes from before its creation.
   */
  static Instant timeOfBackup(Instant now) {
    return now.truncatedTo(ChronoUnit.SECONDS).minusSeconds(1);
  }

  /** How long a backup that is due must wait, so that its time is not before the due one. */
  static Duration delay(Instant due, Instant now) {
    return timeOfBackup(now).isBefore(due)
        ? Duration.between(now, due.plusSeconds(1))
        : Duration.ZERO;
  }

  private static Instant next(String schedule, Instant last) {
    if (schedule.startsWith(EVERY)) {
      return last.plus(interval(schedule.substring(EVERY.length()).strip()));
    }
    String fields = forParser(SHORT.getOrDefault(schedule, schedule));
    CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    return ExecutionTime.forCron(parser.parse(fields))
        .nextExecution(last.atZone(ZoneOffset.UTC))
        .map(ZonedDateTime::toInstant)
        .orElseThrow(() -> new IllegalArgumentException("no date matches it"));
  }

  /** Rewrites what the parser would refuse, or read differently than a CronJob. */
  private static String forParser(String fields) {
    return fields
        .replace('?', '*')
        .replaceFirst("^\\*/60(?=\\s)", "0") // minutes
        .replaceFirst("^(?<minutes>\\S+\\s+)\\*/24(?=\\s)", "${minutes}0") // hours
        // Its week ends with Sunday as day 7, not with Saturday. A range takes no step of 7.
        .replaceAll("(?<=[\\s,])([0-6]|\\p{Alpha}+)/(?!0*7)(?=\\S+$)", "$1-6/")
        .replaceAll("(?i)sun-(?!sun|7)", "0-");
  }

  /** As Go writes it, such as {@code 1h30m}. */
  private static Duration interval(String text) {
    try {
      Duration interval = Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
      if (interval.compareTo(SHORTEST) >= 0 && interval.compareTo(LONGEST) <= 0) {
        return interval;
      }
    } catch (DateTimeParseException e) {
      // The sentence below says all that there is to say.
    }
    throw new IllegalArgumentException(
        "%s needs a duration in hours and minutes, such as 1h30m, of at least 1m".formatted(EVERY));
  }
}
