package io.multiraft.node.admin;

import io.multiraft.node.port.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster's token; reloaded when the file changes. Thread-safe. */
public final class TokenFile {
  private static final Logger LOG = LoggerFactory.getLogger(TokenFile.class);
  private static final int MAX_TOKEN_BYTES = 4_096;
  private static final long RECHECK_NANOS = 1_000_000_000L;

  private final Optional<Path> path;
  private FileTime readAt = FileTime.fromMillis(0);
  private long checkedNanos;
  private byte[] token = new byte[0];

  /**
   * Reads the token. Without a file, no token matches.
   *
   * @throws IOException if the file cannot be read or contains no valid token
   */
  public TokenFile(Optional<Path> path) throws IOException {
    this.path = path;
    if (path.isPresent()) {
      read(path.get());
    }
  }

  /** Compares {@code candidate} with the token, in constant time. */
  synchronized boolean matches(String candidate) {
    path.ifPresent(this::reloadIfChanged);
    return token.length > 0
        && MessageDigest.isEqual(token, candidate.getBytes(StandardCharsets.UTF_8));
  }

  private void reloadIfChanged(Path file) {
    long now = System.nanoTime();
    if (now - checkedNanos < RECHECK_NANOS) {
      return;
    }
    checkedNanos = now;
    try {
      if (!Files.getLastModifiedTime(file).equals(readAt)) {
        read(file);
        LOG.info("Reloaded token from {}", file);
      }
    } catch (IOException e) {
      LOG.warn("Cannot reload token file {}; keeping the previous token: {}", file, e.toString());
    }
  }

  private void read(Path file) throws IOException {
    FileTime modified = Files.getLastModifiedTime(file);
    if (Files.isDirectory(file)) {
      throw new IOException("token file " + file + " is a directory");
    }
    if (Files.size(file) > MAX_TOKEN_BYTES) {
      throw new IOException("token file " + file + " is larger than " + MAX_TOKEN_BYTES + " bytes");
    }
    String text = TextFiles.decode("token file " + file, Files.readAllBytes(file)).trim();
    if (text.isEmpty()) {
      throw new IOException("token file " + file + " is empty");
    }
    if (text.lines().count() > 1) {
      throw new IOException(
          "token file " + file + " has several lines; it must hold the token and nothing else");
    }
    if (!text.chars().allMatch(character -> character >= ' ' && character <= '~')) {
      throw new IOException(
          "token file " + file + " has characters that HTTP cannot carry; use ASCII only");
    }
    token = text.getBytes(StandardCharsets.UTF_8);
    readAt = modified;
  }
}
