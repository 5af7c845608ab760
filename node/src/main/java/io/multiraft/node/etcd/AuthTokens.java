package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.multiraft.node.kv.AuthState;
import io.multiraft.node.kv.AuthUser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Tokens of users who have logged in. A token contains the user's name, signed with a key that all
 * members of the group have, so no member stores tokens and each accepts those of the others. It
 * ends with the user's password, with authentication, or after a day; clients then log in again.
 */
final class AuthTokens {
  private static final long LIFETIME_SECONDS = TimeUnit.DAYS.toSeconds(1);
  private static final String ALGORITHM = "HmacSHA256";
  private static final int SIGNATURE_BYTES = 32;
  private static final int NUMBERS_BYTES = 2 * Long.BYTES;

  /** Longer ones are not looked at. */
  private static final int MAX_LENGTH = 8 << 10;

  /** Finding the algorithm takes longer than signing a token. */
  private static final ThreadLocal<Mac> MAC = ThreadLocal.withInitial(AuthTokens::newMac);

  private AuthTokens() {}

  /** The clock of tokens. */
  static long nowSeconds() {
    return TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
  }

  /** Returns a token for a user who has proven to be the one. */
  static String issue(AuthState auth, AuthUser user, long nowSeconds) {
    byte[] name = user.name().getBytes(StandardCharsets.UTF_8);
    byte[] content =
        ByteBuffer.allocate(NUMBERS_BYTES + name.length)
            .putLong(nowSeconds + LIFETIME_SECONDS)
            .putLong(user.credentialsRevision())
            .put(name)
            .array();
    byte[] signature = sign(auth.tokenKey(), content);
    byte[] token = Arrays.copyOf(signature, SIGNATURE_BYTES + content.length);
    System.arraycopy(content, 0, token, SIGNATURE_BYTES, content.length);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
  }

  /** Returns the token's user, or empty if the token is not valid or not valid any more. */
  static Optional<String> verify(AuthState auth, String token, long nowSeconds) {
    if (token.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(token);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    if (bytes.length < SIGNATURE_BYTES + NUMBERS_BYTES) {
      return Optional.empty();
    }
    byte[] signature = Arrays.copyOf(bytes, SIGNATURE_BYTES);
    byte[] content = Arrays.copyOfRange(bytes, SIGNATURE_BYTES, bytes.length);
    if (!MessageDigest.isEqual(signature, sign(auth.tokenKey(), content))) {
      return Optional.empty();
    }
    ByteBuffer fields = ByteBuffer.wrap(content);
    long expires = fields.getLong();
    long credentialsRevision = fields.getLong();
    String name = StandardCharsets.UTF_8.decode(fields).toString();
    return auth.user(name)
        .filter(user -> nowSeconds < expires && user.credentialsRevision() == credentialsRevision)
        .map(AuthUser::name);
  }

  /** Returns the HMAC of some bytes. The key must not be empty. */
  static byte[] sign(ByteString key, byte[] content) {
    Mac mac = MAC.get();
    try {
      mac.init(new SecretKeySpec(key.toByteArray(), ALGORITHM));
    } catch (InvalidKeyException e) {
      throw new IllegalStateException(e); // HMAC takes keys of any length
    }
    return mac.doFinal(content);
  }

  private static Mac newMac() {
    try {
      return Mac.getInstance(ALGORITHM);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java has the algorithm
    }
  }
}
