package io.multiraft.node.etcd;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.IllegalBCryptFormatException;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/**
 * Hashes passwords with bcrypt, which is slow on purpose. So it has threads of its own: many logins
 * must not hold up the requests of other groups.
 */
final class Passwords {
  /** As etcd's default. */
  private static final int COST = 10;

  /** bcrypt ignores what follows, so etcd refuses to set longer ones, too. */
  private static final int MAX_BYTES = 72;

  /** A bcrypt hash of cost 4 to 12. Each step doubles the time for which a login takes a thread. */
  private static final Pattern ACCEPTED_HASH =
      Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-2])\\$[./A-Za-z0-9]{53}");

  /**
   * An imported hash may have any cost up to 31, which takes days to check. This one takes seconds.
   */
  private static final int MAX_CHECKED_COST = 16;

  private final PasswordQueue queue;

  Passwords(Executor threads, int threadCount) {
    queue = new PasswordQueue(threads, threadCount);
  }

  /** Returns the hash of a new password; fails with the status for the client. */
  CompletableFuture<ByteString> hash(String password) {
    byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_BYTES) {
      return CompletableFuture.failedFuture(
          Status.INVALID_ARGUMENT
              .withDescription("the password has more than " + MAX_BYTES + " bytes")
              .asRuntimeException());
    }
    return queue.hash(
        () -> ByteString.copyFrom(BCrypt.with(BCrypt.Version.VERSION_2A).hash(COST, bytes)));
  }

  /**
   * Returns the hash for a changed password, which is never empty; fails with the status for the
   * client. As in etcd, a password wins over a hash, and without either no password matches.
   *
   * @param base64Hash a hash that the client has made, or empty
   */
  CompletableFuture<ByteString> hashForChange(String password, String base64Hash) {
    if (!password.isEmpty()) {
      return hash(password);
    }
    if (base64Hash.isEmpty()) {
      return hash(UUID.randomUUID().toString());
    }
    ByteString given = decode(base64Hash);
    if (!ACCEPTED_HASH.matcher(given.toStringUtf8()).matches()) {
      return CompletableFuture.failedFuture(
          Status.INVALID_ARGUMENT
              .withDescription("hashedPassword must be a bcrypt hash of cost 4 to 12, in base64")
              .asRuntimeException());
    }
    return CompletableFuture.completedFuture(given);
  }

  /** Ignores line breaks, as etcd does. Returns no bytes if this is not base64. */
  private static ByteString decode(String base64) {
    try {
      return ByteString.copyFrom(
          Base64.getDecoder().decode(base64.replace("\r", "").replace("\n", "")));
    } catch (IllegalArgumentException e) {
      return ByteString.EMPTY;
    }
  }

  /**
   * Returns whether this is the password with the hash; fails with the status for the client.
   * Cancelling the future saves the check.
   */
  CompletableFuture<Boolean> matches(int groupId, String password, ByteString hash) {
    int cost = cost(hash);
    if (cost > MAX_CHECKED_COST) {
      return CompletableFuture.failedFuture(
          Status.FAILED_PRECONDITION
              .withDescription(
                  "the user's password has bcrypt cost %d, above the limit of %d; change the password"
                      .formatted(cost, MAX_CHECKED_COST))
              .asRuntimeException());
    }
    // as in etcd, whose older releases let users set longer passwords
    byte[] whole = password.getBytes(StandardCharsets.UTF_8);
    byte[] bytes = Arrays.copyOf(whole, Math.min(whole.length, MAX_BYTES));
    return queue.check(
        new PasswordQueue.Login(groupId, hash, ByteString.copyFrom(AuthTokens.sign(hash, bytes))),
        () -> BCrypt.verifyer().verify(bytes, hash.toByteArray()).verified);
  }

  /** Returns 0 if this is not a bcrypt hash, which no password matches. */
  private static int cost(ByteString hash) {
    try {
      return BCrypt.Version.VERSION_2A.parser.parse(hash.toByteArray()).cost;
    } catch (IllegalBCryptFormatException | IllegalArgumentException e) {
      return 0;
    }
  }
}
