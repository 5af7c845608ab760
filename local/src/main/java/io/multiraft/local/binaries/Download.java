package io.multiraft.local.binaries;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Downloads files and verifies their SHA-256. A file gets its name only after verification;
 * incomplete or wrong ones are deleted.
 */
final class Download {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
  private static final int BUFFER_BYTES = 1 << 16;
  private static final long MAX_FILE_BYTES = 512L << 20;
  private static final int MAX_TEXT_CHARACTERS = 1 << 20;
  private static final long PROGRESS_STEP_BYTES = 1L << 20;

  private final ProgressListener progress;
  private final Duration readTimeout;

  Download(ProgressListener progress) {
    this(progress, READ_TIMEOUT);
  }

  /**
   * @param readTimeout how long a server may be silent
   */
  Download(ProgressListener progress, Duration readTimeout) {
    this.progress = progress;
    this.readTimeout = readTimeout;
  }

  /** Downloads a small text, such as a file with checksums. */
  String text(URI source) throws IOException {
    HttpURLConnection connection = connect(source);
    try (InputStream in = body(source, connection)) {
      return new String(in.readNBytes(MAX_TEXT_CHARACTERS), StandardCharsets.UTF_8);
    } catch (SocketTimeoutException e) {
      throw stalled(source, e);
    }
  }

  /**
   * Downloads a file.
   *
   * @param sha256 the expected hash, as 64 hexadecimal digits
   * @throws IOException if the download fails, is incomplete, or has another hash
   */
  void file(URI source, String sha256, Path target) throws IOException, InterruptedException {
    progress.message("downloading " + source);
    Files.createDirectories(target.getParent());
    Path part = Files.createTempFile(target.getParent(), target.getFileName().toString(), ".part");
    part.toFile().deleteOnExit(); // after Ctrl-C
    try {
      String found = receive(source, part);
      if (!found.equals(sha256.toLowerCase(Locale.ROOT))) {
        throw new IOException(
            "checksum mismatch for %s: SHA-256 is %s, expected %s"
                .formatted(source, found, sha256));
      }
      progress.message("SHA-256 verified: " + found);
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private String receive(URI source, Path target) throws IOException, InterruptedException {
    HttpURLConnection connection = connect(source);
    long expectedBytes;
    MessageDigest digest = sha256();
    long bytes = 0;
    long nextProgress = 0;
    String path = source.getPath();
    String task = "Downloading " + path.substring(path.lastIndexOf('/') + 1);
    try (InputStream in = body(source, connection);
        OutputStream out = Files.newOutputStream(target)) {
      expectedBytes = connection.getContentLengthLong();
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        out.write(buffer, 0, read);
        digest.update(buffer, 0, read);
        bytes += read;
        if (bytes > MAX_FILE_BYTES) {
          throw new IOException(source + " is larger than " + (MAX_FILE_BYTES >> 20) + " MB");
        }
        if (bytes >= nextProgress || bytes == expectedBytes) {
          progress.progress(
              new Progress(task, bytes, Math.max(0, expectedBytes), Progress.Unit.BYTES));
          nextProgress += PROGRESS_STEP_BYTES;
        }
      }
    } catch (SocketTimeoutException e) {
      throw stalled(source, e);
    }
    if (expectedBytes >= 0 && bytes != expectedBytes) {
      throw new IOException(
          "%s was cut off after %d of %d bytes".formatted(source, bytes, expectedBytes));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Not with HttpClient, whose timeout ends when the headers have arrived. */
  private HttpURLConnection connect(URI source) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) source.toURL().openConnection();
    connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
    connection.setReadTimeout((int) readTimeout.toMillis());
    connection.setRequestProperty("Accept", "*/*");
    try {
      connection.connect();
    } catch (UnknownHostException e) { // whose message is only the name
      throw new IOException("cannot resolve " + e.getMessage(), e);
    }
    return connection;
  }

  private static InputStream body(URI source, HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    if (status != 200) {
      connection.disconnect();
      throw new IOException(source + " returned HTTP status " + status);
    }
    return connection.getInputStream();
  }

  private IOException stalled(URI source, SocketTimeoutException e) {
    return new IOException(
        "%s sent nothing for %d s".formatted(source, readTimeout.toSeconds()), e);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
