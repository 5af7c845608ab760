package io.multiraft.operator.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.crds.S3Target;
import io.multiraft.crds.StoredBackup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** What the fake does not show: signatures, encoded names, sizes of parts, and pages of lists. */
class S3StorageIT {
  private static final int KEYS_PER_PAGE = 1_000;

  @TempDir Path directory;

  private static BackupStorage open(S3Server server, String prefix, String secret) {
    return new S3Storage(
        new S3Target(server.endpoint(), S3Server.BUCKET, prefix, null, "keys"),
        prefix,
        StaticCredentialsProvider.create(AwsBasicCredentials.create(S3Server.KEY_ID, secret)),
        new BackupOwner("k1", "default/nightly", "uid-1"),
        other -> false,
        S3Storage.PART_BYTES,
        S3Storage.TIMEOUT);
  }

  private static String name(long revision) {
    return new BackupName(Instant.parse("2026-12-17T03:00:00Z"), revision).toString();
  }

  @Test
  void storesBackupsInMinio() throws IOException {
    try (S3Server server = S3Server.minio(directory)) {
      storesBackups(server);
    }
  }

  @Test
  void storesBackupsInRclone() throws IOException {
    try (S3Server server = S3Server.rclone(directory)) {
      storesBackups(server);
    }
  }

  private static void storesBackups(S3Server server) throws IOException {
    try (BackupStorage storage = open(server, "team a+b%20/x&y=?#", S3Server.SECRET)) {
      storage.claim();
      for (int bytes : new int[] {0, 10, 2 * S3Storage.PART_BYTES + 1}) {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        storage.put(name(4), new ByteArrayInputStream(content), bytes);

        assertThat(storage.list()).extracting(StoredBackup::name).containsExactly(name(4));
        assertThat(storage.head(name(4), 64))
            .isEqualTo(Arrays.copyOf(content, Math.min(bytes, 64)));
        try (InputStream in = storage.open(name(4))) {
          assertThat(in).hasBinaryContent(content);
        }
        storage.delete(name(4));
        assertThat(storage.list()).isEmpty();
      }
    }
    try (BackupStorage storage = open(server, "default/nightly", "wrong")) {
      assertThatThrownBy(storage::list).hasMessageContaining("denies access");
    }
  }

  @Test
  void listsMoreThanAPage() throws IOException {
    try (S3Server server = S3Server.rclone(directory);
        BackupStorage storage = open(server, "default/nightly", S3Server.SECRET)) {
      for (int revision = 0; revision <= KEYS_PER_PAGE; revision++) {
        storage.put(name(revision), InputStream.nullInputStream(), 0);
      }
      assertThat(storage.list()).hasSize(KEYS_PER_PAGE + 1);
    }
  }

  /** Else a group would start empty although it has backups. */
  @Test
  void refusesPrefixThatTheStorageDoesNotList() throws IOException {
    try (S3Server server = S3Server.rclone(directory);
        BackupStorage storage = open(server, "default//nightly", S3Server.SECRET)) {
      storage.claim();
      assertThatThrownBy(storage::list)
          .isInstanceOf(BackupStorage.Unusable.class)
          .hasMessageContaining("'//'");
    }
  }
}
