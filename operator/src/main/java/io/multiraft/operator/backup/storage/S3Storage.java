package io.multiraft.operator.backup.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.crds.S3Target;
import io.multiraft.crds.StoredBackup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Objects under one prefix of a bucket in S3-compatible storage. What is longer than a part is sent
 * in parts. One part is held in memory, so that it can be sent again when the storage was too busy.
 */
final class S3Storage implements BackupStorage {
  private static final Logger log = LoggerFactory.getLogger(S3Storage.class);

  /** Of an answer that is written to the log: whoever gave it may be a stranger. */
  private static final int MAX_LOGGED = 500;

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");

  private static final int TEMPORARY_REDIRECT = 307;
  private static final int RANGE_NOT_SATISFIABLE = 416;

  /** Shorter than a node waits for the next bytes of a restore. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Until a backup's first byte comes; after that {@link MinimumThroughput} is the bound. */
  private static final Duration LONGEST_CALL = Duration.ofMinutes(10);

  /** The storage wants at least 5 MiB. */
  static final int PART_BYTES = 8 << 20;

  /** The storage takes no more of one object. */
  private static final int MAX_PARTS = 10_000;

  /** No upload takes so long: whoever began it was killed. */
  private static final Duration FORGOTTEN = Duration.ofDays(1);

  /** Says whose backups the others are; no name of a backup. */
  private static final String OWNER = "owner.json";

  private static final int MAX_OWNER_BYTES = 4 << 10;

  /** Nobody keeps so many: more objects under a prefix are not its backups, or an endless list. */
  private static final int MAX_LISTED = 100_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final S3Client client;
  private final BackupOwner self;
  private final Predicate<BackupOwner> hasLeft;
  private final int partBytes;
  private final String bucket;
  private final String prefix;

  /**
   * Opens it; nothing is called yet.
   *
   * @param prefix without a slash at its end
   * @param hasLeft whether another owner of this Kubernetes cluster has given the prefix up
   * @param partBytes how much is sent, and held in memory, at once
   * @param timeout for a connection, and for the next bytes of an answer
   */
  S3Storage(
      S3Target target,
      String prefix,
      AwsCredentialsProvider credentials,
      BackupOwner self,
      Predicate<BackupOwner> hasLeft,
      int partBytes,
      Duration timeout) {
    this.self = self;
    this.hasLeft = hasLeft;
    this.partBytes = partBytes;
    this.bucket = target.bucket();
    this.prefix = prefix + "/";
    this.client =
        S3Client.builder()
            .endpointOverride(URI.create(target.endpoint()))
            .region(Region.of(target.region()))
            .forcePathStyle(!Boolean.FALSE.equals(target.forcePathStyle()))
            .credentialsProvider(credentials)
            // Storage that is not Amazon's knows no checksums in trailers; what is sent has an MD5.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .overrideConfiguration(
                all ->
                    all.addExecutionInterceptor(new ResponseSizeLimit())
                        .addExecutionInterceptor(new FirstAnswerDeadline(timeout))
                        .apiCallTimeout(LONGEST_CALL))
            .httpClient(
                UrlConnectionHttpClient.builder()
                    .connectionTimeout(timeout)
                    .socketTimeout(timeout)
                    .build())
            .build();
  }

  /** Where it is, for people. */
  @Override
  public String toString() {
    return client.utilities().getUrl(place -> place.bucket(bucket).key(prefix)).toString();
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  /**
   * What went wrong is said by its kind. In the words of the answer, whoever may write a RaftBackup
   * could read what only the operator reaches.
   */
  private <T> T call(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (SdkException e) {
      String details = CONTROL.matcher(String.valueOf(e.getMessage())).replaceAll(" ");
      log.warn("{}: {}", this, details.substring(0, Math.min(details.length(), MAX_LOGGED)));
      throw new IOException("the storage " + kind(e) + " (the operator's log has the details)");
    }
  }

  private static String kind(SdkException failure) {
    if (failure instanceof S3Exception answer) {
      return kind(answer.statusCode());
    }
    boolean isSilent =
        failure instanceof NonRetryableException // of FirstAnswerDeadline
            || failure.getCause() instanceof SocketTimeoutException;
    return isSilent
        ? "does not answer in time; check it, and spec.s3.endpoint"
        : "cannot be reached; check spec.s3.endpoint";
  }

  private static String kind(int status) {
    return switch (status) {
      case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
          "denies access; check the keys and their permissions to list, read, write and delete";
      case HttpURLConnection.HTTP_NOT_FOUND -> "has no such bucket or backup";
      case HttpURLConnection.HTTP_MOVED_PERM,
          TEMPORARY_REDIRECT,
          HttpURLConnection.HTTP_BAD_REQUEST ->
          "rejects the request; check that spec.s3.region is the bucket's";
      default ->
          status >= HttpURLConnection.HTTP_INTERNAL_ERROR
              ? "is overloaded or failing"
              : "rejects the request";
    };
  }

  @Override
  public List<StoredBackup> list() throws IOException {
    // Some storage merges slashes, and then lists objects under other names or not at all.
    boolean expectsOwner = prefix.contains("//") && note(OWNER, MAX_OWNER_BYTES).isPresent();
    Map<String, Long> sizes = call(this::sizesByName);
    if (expectsOwner && !sizes.containsKey(OWNER)) {
      throw new Unusable("the storage does not list objects under a prefix with '//'; use another");
    }
    List<StoredBackup> found = new ArrayList<>();
    sizes.forEach((name, size) -> BackupName.stored(name, size).ifPresent(found::add));
    return BackupOrder.newestFirst(found, Instant.now());
  }

  /** Of the backups and {@link #OWNER}. */
  private Map<String, Long> sizesByName() throws Unusable {
    Map<String, Long> sizes = new LinkedHashMap<>();
    ListObjectsV2Request all = ListObjectsV2Request.builder().bucket(bucket).prefix(prefix).build();
    int listed = 0;
    for (ListObjectsV2Response page : client.listObjectsV2Paginator(all)) {
      if (page.isTruncated() == null) { // a web page, say, would be an empty list
        throw new Unusable("the server is not S3-compatible storage; check spec.s3.endpoint");
      }
      listed += Math.max(1, page.contents().size());
      if (listed > MAX_LISTED) {
        throw new Unusable(
            "the storage has more than %d objects under the prefix; use a prefix for backups only"
                .formatted(MAX_LISTED));
      }
      for (S3Object object : page.contents()) {
        String name = object.key().substring(prefix.length());
        if (name.equals(OWNER) || BackupName.stored(name, 0).isPresent()) {
          sizes.put(name, object.size());
        }
      }
    }
    return sizes;
  }

  @Override
  public boolean isInUse() throws IOException {
    return owner()
        .filter(owner -> !self.isSameAs(owner))
        .filter(owner -> !self.sharesKubernetesWith(owner) || !hasLeft.test(owner))
        .isPresent();
  }

  @Override
  public void claim() throws IOException {
    if (owner().filter(self::equals).isEmpty()) {
      byte[] content = JSON.writeValueAsBytes(self);
      put(OWNER, Part.read(new ByteArrayInputStream(content), new byte[content.length]));
    }
  }

  @Override
  public Optional<byte[]> note(String name, int maxBytes) throws IOException {
    return call(
        () -> {
          try {
            return Optional.of(read(name, maxBytes));
          } catch (S3Exception e) {
            if (e.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
              return Optional.empty();
            }
            throw e;
          }
        });
  }

  private Optional<BackupOwner> owner() throws IOException {
    Optional<byte[]> content = note(OWNER, MAX_OWNER_BYTES);
    if (content.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(JSON.readValue(content.get(), BackupOwner.class));
    } catch (JsonProcessingException e) {
      throw new Unusable("the object %s%s is damaged; delete it".formatted(prefix, OWNER));
    }
  }

  @Override
  public void put(String name, InputStream content, long bytes) throws IOException {
    if (bytes > (long) partBytes * MAX_PARTS) {
      throw new Unusable(
          "the backup has %d bytes, but the storage accepts at most %d"
              .formatted(bytes, (long) partBytes * MAX_PARTS));
    }
    String key = prefix + name;
    byte[] part = new byte[(int) Math.min(bytes, partBytes)];
    if (bytes > partBytes) {
      endForgotten();
      call(() -> putParts(key, content, bytes, part));
    } else {
      put(name, Part.read(content, part));
    }
  }

  private void put(String name, Part whole) throws IOException {
    call(
        () ->
            client.putObject(
                request -> request.bucket(bucket).key(prefix + name).contentMD5(whole.md5()),
                whole.body()));
  }

  /**
   * What is sent at once, and may be sent again.
   *
   * @param md5 without which a bucket that locks its objects takes none
   */
  private record Part(RequestBody body, String md5) {
    /** As much as there is room for. */
    static Part read(InputStream content, byte[] room) throws IOException {
      int length = content.readNBytes(room, 0, room.length);
      RequestBody body =
          RequestBody.fromContentProvider(
              () -> new ByteArrayInputStream(room, 0, length), length, "application/octet-stream");
      try {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        md5.update(room, 0, length);
        return new Part(body, Base64.getEncoder().encodeToString(md5.digest()));
      } catch (NoSuchAlgorithmException e) {
        throw new IOException("this Java has no MD5, which S3-compatible storage asks for", e);
      }
    }
  }

  private Void putParts(String key, InputStream content, long bytes, byte[] part)
      throws IOException {
    String upload =
        client.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
    try {
      List<CompletedPart> sent = new ArrayList<>();
      for (long left = bytes; left > 0; left -= part.length) {
        int number = sent.size() + 1;
        Part next = Part.read(content, part);
        String tag =
            client
                .uploadPart(
                    request ->
                        request
                            .bucket(bucket)
                            .key(key)
                            .uploadId(upload)
                            .partNumber(number)
                            .contentMD5(next.md5()),
                    next.body())
                .eTag();
        sent.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
      }
      client.completeMultipartUpload(
          request ->
              request
                  .bucket(bucket)
                  .key(key)
                  .uploadId(upload)
                  .multipartUpload(all -> all.parts(sent)));
      return null;
    } catch (IOException | RuntimeException e) {
      boolean interrupted = Thread.interrupted(); // else this call would not leave
      end(key, upload);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  /** Parts of what never became an object are listed nowhere, and are paid for. */
  private void end(String key, String upload) {
    try {
      client.abortMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(upload));
    } catch (SdkException e) {
      log.warn(
          "Failed to abort upload of {} to bucket {}, whose parts stay there: {}",
          key,
          bucket,
          e.getMessage());
    }
  }

  /** Not every storage lists them, and not every key may: then they stay, and nothing else does. */
  private void endForgotten() {
    Instant latest = Instant.now().minus(FORGOTTEN);
    ListMultipartUploadsRequest all =
        ListMultipartUploadsRequest.builder().bucket(bucket).prefix(prefix).build();
    try {
      for (MultipartUpload one : client.listMultipartUploadsPaginator(all).uploads()) {
        boolean isBackup = BackupName.stored(one.key().substring(prefix.length()), 0).isPresent();
        if (isBackup && one.initiated().isBefore(latest)) {
          end(one.key(), one.uploadId());
        }
      }
    } catch (SdkException e) {
      log.debug("Cannot list unfinished uploads to bucket {}: {}", bucket, e.getMessage());
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    BackupName.check(name);
    return new MinimumThroughput(
        content(call(() -> client.getObject(request -> request.bucket(bucket).key(prefix + name)))),
        System::nanoTime);
  }

  /** A chunked answer has no length, and fails by itself when it is cut off. */
  private static InputStream content(ResponseInputStream<GetObjectResponse> answer) {
    Long length = answer.response().contentLength();
    return new LengthCheck(answer, length == null ? 0 : length);
  }

  @Override
  public byte[] head(String name, int bytes) throws IOException {
    return call(() -> read(name, bytes));
  }

  /** Some storage knows no ranges and sends all: then the rest is not waited for. */
  private byte[] read(String name, int bytes) throws IOException {
    ResponseInputStream<GetObjectResponse> in;
    try {
      in =
          client.getObject(
              request -> request.bucket(bucket).key(prefix + name).range("bytes=0-" + (bytes - 1)));
    } catch (S3Exception e) {
      if (e.statusCode() == RANGE_NOT_SATISFIABLE) {
        return new byte[0]; // an empty object has no first byte
      }
      throw e;
    }
    try {
      return content(in).readNBytes(bytes);
    } finally {
      in.abort();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    call(() -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
  }

  @Override
  public void close() {
    client.close();
  }
}
