package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {
  private static final String SALT_AND_DIGEST =
      "YfD2GaFxaZfyfQ99tr4hf.8U9HjHqRizvSGvU2TBI8vb/2R9seQNi";

  private final Passwords passwords = new Passwords(Runnable::run, 1);

  @Test
  void acceptsUpTo72Bytes() {
    String longest = "x".repeat(72);
    ByteString hash = passwords.hash(longest).join();
    assertThat(passwords.matches(1, longest, hash).join()).isTrue();
    assertThat(passwords.matches(1, "x".repeat(71), hash).join()).isFalse();
    assertThatThrownBy(() -> passwords.hash(longest + "x").join())
        .hasMessageContaining("the password has more than 72 bytes");
  }

  /** Older releases of etcd accept a longer password, and hash only its start. */
  @Test
  void loginIgnoresWhatFollows72Bytes() {
    String start = "x".repeat(72);
    ByteString hash = passwords.hash(start).join();
    assertThat(passwords.matches(1, start + "more", hash).join()).isTrue();
    assertThat(passwords.matches(1, "y" + start, hash).join()).isFalse();
  }

  /** Users of an imported store keep their passwords, which etcd hashes with Go's library. */
  @Test
  void acceptsHashesOfGo() {
    Map<String, String> hashes =
        Map.of(
            "secret",
            "$2a$04$YfD2GaFxaZfyfQ99tr4hf.8U9HjHqRizvSGvU2TBI8vb/2R9seQNi",
            "",
            "$2a$04$syK6HuwiXwFAQXLPF92fqeeyD8aNreIVddkteoQF8b3qcNtjuPsmC",
            "x".repeat(72),
            "$2a$04$y/iL69dj1uD3avg3wg3AUODZaSPUnw5egsDX82PGudTCkNko8TlzC");
    hashes.forEach(
        (password, hash) -> {
          ByteString stored = ByteString.copyFromUtf8(hash);
          assertThat(passwords.matches(1, password, stored).join()).as(password).isTrue();
          assertThat(passwords.matches(1, "other", stored).join()).as(password).isFalse();
        });
  }

  /** etcd may have run with a {@code --bcrypt-cost} above what a client may set here. */
  @Test
  void checksImportedHashOfHigherCost() {
    byte[] hash = BCrypt.withDefaults().hash(13, "secret".getBytes(StandardCharsets.UTF_8));
    assertThat(passwords.matches(1, "secret", ByteString.copyFrom(hash)).join()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"$2a$17$", "$2x$20$", "$2y$31$"})
  void refusesToCheckTooCostlyHash(String prefix) {
    CompletableFuture<Boolean> login =
        passwords.matches(1, "secret", ByteString.copyFromUtf8(prefix + SALT_AND_DIGEST));
    assertThat(login).isCompletedExceptionally();
    assertThatThrownBy(login::join)
        .hasMessageContaining("FAILED_PRECONDITION")
        .hasMessageContaining("bcrypt cost " + prefix.substring(4, 6))
        .hasMessageContaining("change the password");
  }

  @Test
  void malformedHashMatchesNoPassword() {
    assertThat(passwords.matches(1, "secret", ByteString.copyFromUtf8("x")).join()).isFalse();
  }

  private static String base64(String hash) {
    return Base64.getMimeEncoder().encodeToString(hash.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"$2a$04$", "$2b$12$", "$2y$10$"})
  void changeKeepsGivenHash(String prefix) {
    String hash = prefix + SALT_AND_DIGEST;
    assertThat(passwords.hashForChange("", base64(hash)).join().toStringUtf8()).isEqualTo(hash);
  }

  @Test
  void changeWithoutPasswordAndHashMatchesNoPassword() {
    ByteString hash = passwords.hashForChange("", "").join();
    assertThat(hash.isEmpty()).as("an empty hash could never be changed again").isFalse();
    assertThat(passwords.matches(1, "", hash).join()).isFalse();
  }

  @Test
  void changeRefusesMalformedAndCostlyHashes() {
    for (String hash :
        List.of(
            "not base64",
            "\n",
            base64("x"),
            base64("$2a$03$" + SALT_AND_DIGEST),
            base64("$2a$13$" + SALT_AND_DIGEST),
            base64("$2a$04$" + SALT_AND_DIGEST + "x"))) {
      assertThatThrownBy(() -> passwords.hashForChange("", hash).join(), "%s", hash)
          .hasMessageContaining("INVALID_ARGUMENT: hashedPassword must be a bcrypt hash");
    }
  }

  @Test
  void concurrentLoginsGetTheirOwnResults() {
    ByteString secret = passwords.hash("secret").join();
    ByteString other = passwords.hash("other").join();
    CompletableFuture<Void> released = new CompletableFuture<>();
    Passwords held = new Passwords(released::thenRun, 1);
    List<CompletableFuture<Boolean>> logins =
        List.of(
            held.matches(1, "secret", secret),
            held.matches(1, "other", secret),
            held.matches(1, "secret", other));
    released.complete(null);
    assertThat(logins).extracting(CompletableFuture::join).containsExactly(true, false, false);
  }
}
