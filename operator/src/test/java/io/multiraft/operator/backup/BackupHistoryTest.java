package io.multiraft.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.backup.storage.BackupName;
import io.multiraft.operator.backup.storage.BackupStorage;
import io.multiraft.operator.backup.storage.VolumeStorage;
import io.multiraft.operator.fake.FakeFleet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups of one name that come one after the other, and are backed up to one place. */
class BackupHistoryTest {
  private static final int KEEP = 2;

  @TempDir Path volume;
  private BackupStorage storage;
  private long revision = 4;
  private Instant now = Instant.parse("2026-12-01T03:00:00Z");

  @BeforeEach
  void open() {
    storage = new VolumeStorage(volume, "default", "nightly");
  }

  /** The next night's backup. Uids have two letters, as in the backup that a node once sent. */
  private StorageListing backUp(String uid, boolean continues) throws IOException {
    return BackupRun.add(storage, uid, continues, KEEP, name -> false, () -> put(uid));
  }

  private void put(String uid) throws IOException {
    now = now.plus(Duration.ofDays(1));
    byte[] content = FakeFleet.backup();
    System.arraycopy(uid.getBytes(StandardCharsets.US_ASCII), 0, content, 48, 2);
    storage.put(
        new BackupName(now, revision).toString(),
        new ByteArrayInputStream(content),
        content.length);
  }

  private static String newest(StorageListing listing) {
    return listing.backups().get(0).name();
  }

  @Test
  void backupsOfAnEmptySuccessorAreNotTakenForTheDataBefore() throws IOException {
    assertThat(backUp("u1", false).former()).isEmpty();
    String last = newest(backUp("u1", false));
    for (int night = 0; night < 5; night++) {
      StorageListing after = backUp("u2", false);
      assertThat(after.former()).containsExactly(last);
      assertThat(after.backups()).extracting(StoredBackup::name).contains(last);
    }
    String lastOfSecond = newest(backUp("u2", false));
    assertThat(backUp("u3", false).former()).containsExactly(lastOfSecond, last);
  }

  @Test
  void aRestoredGroupContinuesWhatWasThere() throws IOException {
    backUp("u1", false);
    backUp("u2", false);
    assertThat(backUp("u3", true).former()).as("somebody has chosen").isEmpty();
    assertThat(backUp("u3", true).former()).isEmpty();
  }

  /** Until its first backup is stored, the newest is still that of the empty group. */
  @Test
  void aRestoredGroupContinuesNothingBeforeItsFirstBackup() throws IOException {
    String last = newest(backUp("u1", false));
    backUp("u2", false);
    assertThatThrownBy(
            () ->
                BackupRun.add(
                    storage,
                    "u3",
                    true,
                    KEEP,
                    name -> false,
                    () -> {
                      throw new IOException("killed");
                    }))
        .hasMessage("killed");
    assertThat(backUp("u2", false).former()).containsExactly(last);
  }

  /** The group was recovered from a member that lagged: only that backup has the lost writes. */
  @Test
  void theLastBackupBeforeTheRevisionWentBackStays() throws IOException {
    List<StoredBackup> kept = List.of();
    for (long next : new long[] {80, 90, 100, 50, 60, 70}) {
      revision = next;
      kept = backUp("u1", false).backups();
    }
    assertThat(kept).extracting(StoredBackup::revision).containsExactly(70L, 60L, 100L);

    revision = 110;
    assertThat(backUp("u1", false).backups())
        .extracting(StoredBackup::revision)
        .containsExactly(110L, 70L, 100L);
    revision = 120;
    backUp("u1", false);
    revision = 130;
    assertThat(backUp("u1", false).backups())
        .extracting(StoredBackup::revision)
        .containsExactly(130L, 120L);
  }

  /** By an operator that wrote no history. */
  @Test
  void findsFormerGroupsInWhatIsThere() throws IOException {
    put("u1");
    put("u1");
    String last = storage.list().get(0).name();
    put("u2");
    assertThat(backUp("u2", false).former()).containsExactly(last);
  }

  @Test
  void anUnreadableHistoryIsReported() throws IOException {
    backUp("u1", false);
    Files.writeString(volume.resolve("default/nightly/history.json"), "{");
    assertThatThrownBy(() -> backUp("u1", false)).hasMessageContaining("history.json");
  }
}
