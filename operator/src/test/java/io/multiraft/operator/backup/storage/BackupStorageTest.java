package io.multiraft.operator.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.multiraft.crds.S3Target;
import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.admin.AdminApi.OpenBackup;
import io.multiraft.operator.backup.BackupRun;
import io.multiraft.operator.fake.FakeFleet;
import io.multiraft.operator.fake.FakeS3;
import io.multiraft.operator.fake.FakeS3.Upload;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** Backups as a real node sent them, in both kinds of storage. */
class BackupStorageTest {
  private static final Instant FIRST = Instant.parse("2026-12-17T03:00:00Z");

  private static final BackupOwner OWNER = new BackupOwner("k1", "default/nightly", "uid-1");

  @TempDir Path volume;
  private FakeS3 s3;

  @BeforeEach
  void start() throws IOException {
    s3 = new FakeS3();
  }

  @AfterEach
  void stop() {
    s3.close();
  }

  /** In object storage the backup is one object that was sent at once, or in five parts. */
  private List<BackupStorage> all() {
    return List.of(
        new VolumeStorage(volume, "default", "nightly"),
        s3(FakeS3.KEY_ID, "default/nightly", S3Storage.PART_BYTES),
        s3(FakeS3.KEY_ID, "default/large", 100));
  }

  private BackupStorage s3(String keyId, String prefix, int partBytes) {
    return s3(keyId, prefix, partBytes, OWNER);
  }

  private BackupStorage s3(String keyId, String prefix, int partBytes, BackupOwner owner) {
    return s3(keyId, prefix, partBytes, owner, S3Storage.TIMEOUT);
  }

  private BackupStorage s3(
      String keyId, String prefix, int partBytes, BackupOwner owner, Duration timeout) {
    return new S3Storage(
        new S3Target(s3.endpoint().toString(), FakeS3.BUCKET, prefix, null, "keys"),
        prefix,
        StaticCredentialsProvider.create(AwsBasicCredentials.create(keyId, "secret")),
        owner,
        other -> false,
        partBytes,
        timeout);
  }

  private static BackupStorage anonymous(S3Target target, Duration timeout) {
    return new S3Storage(
        target, "a", AnonymousCredentialsProvider.create(), OWNER, other -> false, 100, timeout);
  }

  private static OpenBackup sent(byte[] backup) {
    return new OpenBackup(backup.length, new ByteArrayInputStream(backup));
  }

  @Test
  void listsBackupsByAgeAndReadsThem() throws IOException {
    for (BackupStorage storage : all()) {
      assertThat(storage.list()).isEmpty();
      for (int day = 0; day < 4; day++) {
        BackupRun.store(storage, FIRST.plusSeconds(86_400L * day), sent(FakeFleet.backup()));
      }
      assertThat(BackupRun.deleteOld(storage, 2, "u1", name -> false))
          .containsExactly(
              new StoredBackup("20261220T030000Z-r4.backup", "2026-12-20T03:00:00Z", 4L, 496L),
              new StoredBackup("20261219T030000Z-r4.backup", "2026-12-19T03:00:00Z", 4L, 496L))
          .isEqualTo(storage.list());
      try (InputStream in = storage.open("20261219T030000Z-r4.backup")) {
        assertThat(in.readAllBytes()).isEqualTo(FakeFleet.backup());
      }
      storage.close();
    }
  }

  /** Whoever may write the status of a RaftGroup could name any file there. */
  @Test
  void backupsOfOthersAreNotRead() throws IOException {
    BackupStorage others = new VolumeStorage(volume, "other", "nightly");
    BackupRun.store(others, FIRST, sent(FakeFleet.backup()));
    BackupStorage own = new VolumeStorage(volume, "default", "nightly");
    BackupRun.store(own, FIRST, sent(FakeFleet.backup()));
    String name = own.list().get(0).name();
    own.open(name).close();
    assertThatThrownBy(() -> own.open("../../other/nightly/" + name))
        .isInstanceOf(BackupStorage.Unusable.class);
  }

  @Test
  void noDamagedByteIsStored() throws IOException {
    byte[] backup = FakeFleet.backup();
    for (BackupStorage storage : all()) {
      for (int at = 0; at < backup.length; at += 31) {
        byte[] damaged = backup.clone();
        damaged[at] ^= 4;
        assertThatThrownBy(() -> BackupRun.store(storage, FIRST, sent(damaged)))
            .as("damaged at %d", at)
            .isInstanceOf(IOException.class);
      }
      byte[] cut = Arrays.copyOf(backup, backup.length - 16);
      assertThatThrownBy(() -> BackupRun.store(storage, FIRST, sent(cut)))
          .isInstanceOf(IOException.class);
      assertThat(storage.list()).isEmpty();
      storage.close();
    }
    assertThat(s3.uploads()).as("parts that nobody needs").isEmpty();
    try (Stream<Path> left = Files.list(volume.resolve("default/nightly"))) {
      assertThat(left).isEmpty();
    }
  }

  /** Deleted and applied again: the new group is empty, and has the name of the old one. */
  @Test
  void theLastBackupOfAFormerGroupIsNeverDeleted() throws IOException {
    byte[] ofFormer = FakeFleet.backup();
    byte[] ofNew = ofFormer.clone();
    ofNew[49]++; // the uid's second letter
    for (BackupStorage storage : all()) {
      List<String> names = new ArrayList<>();
      for (int day = 0; day < 6; day++) {
        String name = new BackupName(FIRST.minusSeconds(86_400L * (5 - day)), 4).toString();
        byte[] content = day < 3 ? ofFormer : ofNew;
        storage.put(name, new ByteArrayInputStream(content), content.length);
        names.add(name);
        if (day >= 3) {
          BackupRun.deleteOld(storage, 2, "u2", any -> false);
        }
      }
      assertThat(storage.list())
          .extracting(StoredBackup::name)
          .containsExactly(names.get(5), names.get(4), names.get(2));
      storage.close();
    }
  }

  /** Somebody has copied half of it, or a disk has lost its beginning. */
  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void damagedBackupDoesNotBlockDeletionOfOldOnes(int bytes) throws IOException {
    for (BackupStorage storage : all()) {
      List<String> names = new ArrayList<>();
      for (int day = 0; day < 5; day++) {
        String name = new BackupName(FIRST.plusSeconds(86_400L * day), 4).toString();
        byte[] content = day == 3 ? new byte[bytes] : FakeFleet.backup();
        storage.put(name, new ByteArrayInputStream(content), content.length);
        names.add(name);
      }
      assertThat(BackupRun.deleteOld(storage, 2, "u1", name -> false))
          .isEqualTo(storage.list())
          .extracting(StoredBackup::name)
          .containsExactly(names.get(4), names.get(3), names.get(2));
      storage.close();
    }
  }

  /** Each further request would delay the report by a minute. */
  @Test
  void asksAFrozenStorageOnceAndSaysThatItDoesNotAnswer() throws IOException {
    try (ServerSocketChannel frozen = ServerSocketChannel.open()) {
      frozen.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
      String endpoint = "http://127.0.0.1:" + frozen.socket().getLocalPort();
      S3Target target = new S3Target(endpoint, FakeS3.BUCKET, "a", null, "keys");
      try (BackupStorage storage = anonymous(target, Duration.ofMillis(100))) {
        assertThatThrownBy(storage::list).hasMessageStartingWith("the storage does not answer");
      }
      frozen.accept().close();
      assertThat(frozen.accept()).as("a second connection").isNull();
    }
  }

  /** With a timeout of zero, sockets wait for ever, and each request but the first is late. */
  @Test
  void usesAStorageThatHasAnsweredForLongerThanTheTimeout() throws IOException {
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "a", 100, OWNER, Duration.ZERO)) {
      BackupRun.store(storage, FIRST, sent(FakeFleet.backup()));
      assertThat(storage.list()).hasSize(1);
    }
  }

  @Test
  void aBrokenDownloadNamesTheStorage() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    assertThatThrownBy(new LengthCheck(closed, 496)::readAllBytes)
        .hasMessage("the storage stopped sending after 0 bytes");
  }

  /** A node refuses a truncated backup for good, and a truncated note is called damaged. */
  @Test
  void anInterruptedDownloadIsNotTakenForTheWholeObject() throws IOException {
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "default/nightly", 100)) {
      storage.claim();
      BackupRun.store(storage, FIRST, sent(FakeFleet.backup()));
      String name = storage.list().get(0).name();
      s3.cutDownloads();

      String cut = "the storage closed the connection after 248 of 496 bytes";
      try (InputStream in = storage.open(name)) {
        assertThatThrownBy(in::readAllBytes).hasMessage(cut);
      }
      assertThatThrownBy(() -> storage.head(name, VerifiedBackup.HEAD_BYTES)).hasMessage(cut);
      assertThatThrownBy(storage::isInUse).hasMessageContaining("closed the connection");
      assertThatThrownBy(() -> BackupRun.store(storage, FIRST, sent(FakeFleet.backup())))
          .hasMessage("the stored backup cannot be read back: " + cut);
    }
  }

  /** Both have a namespace 'default' and a RaftBackup 'nightly' in it. */
  @Test
  void anotherKubernetesClusterMayReadAndNotWriteUnderAPrefix() throws IOException {
    try (BackupStorage first = s3(FakeS3.KEY_ID, "default/nightly", 100);
        BackupStorage other =
            s3(
                FakeS3.KEY_ID,
                "default/nightly",
                100,
                new BackupOwner("k2", "default/nightly", "u"));
        BackupStorage drill =
            s3(FakeS3.KEY_ID, "default/nightly", 100, new BackupOwner("k1", "staging/drill", "w"));
        BackupStorage madeAgain =
            s3(
                FakeS3.KEY_ID,
                "default/nightly",
                100,
                new BackupOwner("k1", "default/nightly", "v"));
        BackupStorage authorityChanged =
            s3(
                FakeS3.KEY_ID,
                "default/nightly",
                100,
                new BackupOwner("k3", "default/nightly", "v"))) {
      assertThat(other.isInUse()).as("nobody's yet").isFalse();
      first.claim();
      BackupRun.store(first, FIRST, sent(FakeFleet.backup()));
      assertThat(first.isInUse()).isFalse();
      assertThat(other.isInUse()).isTrue();
      assertThat(drill.isInUse()).as("another RaftBackup of the same cluster").isTrue();
      assertThat(other.list()).hasSize(1);
      assertThat(authorityChanged.isInUse()).isTrue();
      assertThat(madeAgain.isInUse()).isFalse();
      madeAgain.claim();
      assertThat(authorityChanged.isInUse()).isFalse();

      s3.objects().remove("default/nightly/owner.json"); // the remedy when a cluster is gone
      assertThat(other.isInUse()).isFalse();
    }
  }

  @Test
  void refusesAPrefixWithAnUnreadableOwner() {
    s3.objects().put("default/nightly/owner.json", "{}".getBytes(UTF_8));
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "default/nightly", 100)) {
      assertThatThrownBy(storage::isInUse)
          .isInstanceOf(BackupStorage.Unusable.class)
          .hasMessageContaining("default/nightly/owner.json");
    }
  }

  /** In its own words whoever names an address could read what only the operator reaches. */
  @Test
  void aRefusalOfTheStorageIsSaidByItsKind() {
    try (BackupStorage storage = s3("somebody-else", "default/nightly", 100)) {
      assertThatThrownBy(storage::list)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("denies access")
          .hasMessageNotContaining("AccessDenied")
          .hasNoCause();
    }
  }

  /** Else a new group would start empty although it has backups. */
  @Test
  void onlyAListWithoutBackupsMeansThatThereAreNone() throws IOException {
    HttpServer website =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    website.createContext(
        "/",
        exchange -> {
          byte[] page = "<html><body>Welcome</body></html>".getBytes(UTF_8);
          exchange.sendResponseHeaders(200, page.length);
          exchange.getResponseBody().write(page);
          exchange.close();
        });
    website.start();
    S3Target target =
        new S3Target(
            "http://127.0.0.1:" + website.getAddress().getPort(), "any", null, null, "keys");
    try (BackupStorage storage = anonymous(target, S3Storage.TIMEOUT)) {
      assertThatThrownBy(storage::list).hasMessageContaining("not S3-compatible storage");
    } finally {
      website.stop(0);
    }
    BackupStorage unmounted = new VolumeStorage(volume.resolve("not-there"), "default", "nightly");
    assertThatThrownBy(unmounted::list).hasMessageContaining("does not exist");
  }

  @Test
  void etcdSnapshotsBesideTheBackupsCanBeRead() throws IOException {
    for (BackupStorage storage : all()) {
      storage.put("etcd-2026.db", new ByteArrayInputStream(new byte[] {1, 2, 3}), 3);
      try (InputStream in = storage.open("etcd-2026.db")) {
        assertThat(in.readAllBytes()).containsExactly(1, 2, 3);
      }
      assertThat(storage.list()).isEmpty();
      assertThatThrownBy(() -> storage.open("../etcd.db"))
          .isInstanceOf(BackupStorage.Unusable.class);
      storage.close();
    }
  }

  @Test
  void rejectsOversizedAnswers() throws IOException {
    HttpServer stranger =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    AtomicLong sent = new AtomicLong();
    stranger.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("<a>".getBytes(UTF_8));
          byte[] piece = "text".repeat(1 << 16).getBytes(UTF_8);
          while (sent.get() < 100L << 20) {
            exchange.getResponseBody().write(piece);
            sent.addAndGet(piece.length);
          }
          exchange.close();
        });
    stranger.start();
    S3Target target =
        new S3Target(
            "http://127.0.0.1:" + stranger.getAddress().getPort(), "any", null, null, "keys");
    try (BackupStorage storage = anonymous(target, S3Storage.TIMEOUT)) {
      assertThatThrownBy(storage::list).isInstanceOf(IOException.class);
      assertThat(sent.get()).isLessThan(100L << 20);
    } finally {
      stranger.stop(0);
    }
  }

  @Test
  void theBucketIsInThePathOrInTheHostsName() {
    for (Boolean inPath : new Boolean[] {null, true, false}) {
      S3Target target =
          new S3Target("https://storage.example.org", "backups", null, null, "keys", inPath);
      try (BackupStorage storage = anonymous(target, S3Storage.TIMEOUT)) {
        assertThat(storage)
            .hasToString(
                Boolean.FALSE.equals(inPath)
                    ? "https://backups.storage.example.org/a/"
                    : "https://storage.example.org/backups/a/");
      }
    }
  }

  @Test
  void resendsAPartWhenTheStorageIsBusy() throws IOException {
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "default/large", 100)) {
      s3.refuseParts(1);
      BackupRun.store(storage, FIRST, sent(FakeFleet.backup()));
      assertThat(storage.list()).hasSize(1);
    }
  }

  @Test
  void anOperatorThatEndsDeletesWhatItHasHalfStored() {
    InputStream content =
        new ByteArrayInputStream(new byte[300]) {
          @Override
          public int readNBytes(byte[] into, int offset, int length) {
            if (available() <= 200) {
              assertThat(s3.uploads()).hasSize(1);
              Thread.currentThread().interrupt();
            }
            return super.readNBytes(into, offset, length);
          }
        };
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "default/large", 100)) {
      assertThatThrownBy(() -> storage.put("name", content, 300)).isInstanceOf(IOException.class);
      assertThat(Thread.interrupted()).as("the thread knows that it is to end").isTrue();
    }
    assertThat(s3.uploads()).isEmpty();
  }

  @Test
  void whatAKilledOperatorHadHalfStoredIsDeletedADayLater() throws IOException {
    String name = "default/large/20261216T030000Z-r4.backup";
    Instant now = Instant.now();
    s3.uploads().put("killed", new Upload(name, now.minus(Duration.ofHours(25)), Map.of()));
    s3.uploads().put("under-way", new Upload(name, now.minus(Duration.ofHours(1)), Map.of()));
    s3.uploads()
        .put("other", new Upload("default/large/film", now.minus(Duration.ofDays(9)), Map.of()));
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "default/large", 100)) {
      BackupRun.store(storage, FIRST, sent(FakeFleet.backup()));
    }
    assertThat(s3.uploads()).containsOnlyKeys("under-way", "other");
  }

  @Test
  void rejectsBackupsWithTooManyPartsBeforeReading() {
    try (BackupStorage storage = s3(FakeS3.KEY_ID, "default/large", 100)) {
      assertThatThrownBy(() -> storage.put("name", InputStream.nullInputStream(), 1_000_001))
          .hasMessage("the backup has 1000001 bytes, but the storage accepts at most 1000000");
    }
  }
}
