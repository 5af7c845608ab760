package io.multiraft.operator.backup.storage;

import io.multiraft.crds.StoredBackup;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a backup is called in its storage: the second after which it began and the store's revision,
 * so that a list of names tells all that there is to know. Names sort by age.
 */
public record BackupName(Instant time, long revision) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}Z)-r(\\d{1,18})\\.backup");

  /** An etcd snapshot that somebody has put beside the backups. */
  private static final Pattern ETCD_SNAPSHOT = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9._]*\\.db");

  public BackupName {
    time = time.truncatedTo(ChronoUnit.SECONDS);
  }

  @Override
  public String toString() {
    return TIME.format(time) + "-r" + revision + ".backup";
  }

  /** A name may come out of a status, which others than the operator may be allowed to write. */
  static void check(String name) throws BackupStorage.Unusable {
    if (stored(name, 0).isEmpty() && !isEtcdSnapshot(name)) {
      throw new BackupStorage.Unusable("'%s' is not the name of a backup".formatted(name));
    }
  }

  /** Whether this is the name of a file that somebody has put there, which no list shows. */
  public static boolean isEtcdSnapshot(String name) {
    return ETCD_SNAPSHOT.matcher(name).matches();
  }

  /** What is stored under a name; empty if that is none of a backup. */
  static Optional<StoredBackup> stored(String name, long sizeBytes) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      String time = TIME.parse(parts.group(1), Instant::from).toString();
      return Optional.of(new StoredBackup(name, time, Long.parseLong(parts.group(2)), sizeBytes));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
