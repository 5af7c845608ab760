package io.multiraft.node.port.tls;

import io.multiraft.node.port.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;

/** Contents of {@link TlsFiles} at one time. */
public record TlsContents(byte[] certificateChain, byte[] privateKey, byte[] trustedCas) {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /**
   * Reads the files.
   *
   * @throws IOException if a file cannot be read or is too large
   */
  public static TlsContents of(TlsFiles files) throws IOException {
    return new TlsContents(
        readNeeded(files.certificateChain()),
        readNeeded(files.privateKey()),
        readNeeded(files.trustedCas()));
  }

  private static byte[] readNeeded(Path file) throws IOException {
    try {
      return read(file);
    } catch (NoSuchFileException e) {
      throw new IOException(file + " does not exist", e);
    }
  }

  /** Reads a file of limited size. */
  public static byte[] read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
      if (bytes.length > MAX_FILE_BYTES) {
        throw new IOException(file + " is larger than " + MAX_FILE_BYTES + " bytes");
      }
      return TextFiles.isMarkedOrUtf16(bytes)
          ? TextFiles.decode(file.toString(), bytes).getBytes(StandardCharsets.UTF_8)
          : bytes;
    }
  }

  /** Compares the contents, the key in constant time. */
  public boolean isSameAs(TlsContents other) {
    return Arrays.equals(certificateChain, other.certificateChain)
        && MessageDigest.isEqual(privateKey, other.privateKey)
        && Arrays.equals(trustedCas, other.trustedCas);
  }
}
