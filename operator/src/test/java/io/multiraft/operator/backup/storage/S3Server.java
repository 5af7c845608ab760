package io.multiraft.operator.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/** A real S3-compatible server with one bucket. Skips the test if its program is not in PATH. */
record S3Server(Process process, String endpoint) implements AutoCloseable {
  static final String BUCKET = "backups";
  static final String KEY_ID = "key-of-the-test";
  static final String SECRET = "secret-of-the-test";

  private static final String ANY_PORT = "127.0.0.1:0";
  private static final Pattern ENDPOINT = Pattern.compile("(http://127\\.0\\.0\\.1:[1-9]\\d*)\\D");

  static S3Server minio(Path directory) throws IOException {
    ProcessBuilder minio = new ProcessBuilder(find("minio"), "server", "--address", ANY_PORT, "s3");
    minio
        .environment()
        .putAll(
            Map.of(
                "MINIO_ROOT_USER",
                KEY_ID,
                "MINIO_ROOT_PASSWORD",
                SECRET,
                "MINIO_BROWSER",
                "off",
                "MINIO_UPDATE",
                "off"));
    return start(minio, directory);
  }

  static S3Server rclone(Path directory) throws IOException {
    String keys = KEY_ID + "," + SECRET;
    return start(
        new ProcessBuilder(
            find("rclone"), "serve", "s3", "--addr", ANY_PORT, "--auth-key", keys, "s3"),
        directory);
  }

  private static String find(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst()
        .orElseGet(
            () -> {
              System.err.println("SKIPPED: no " + program + " in PATH");
              return Assumptions.abort("no " + program + " in PATH");
            });
  }

  private static S3Server start(ProcessBuilder command, Path directory) throws IOException {
    Files.createDirectories(directory.resolve("s3").resolve(BUCKET));
    Path log = directory.resolve("log");
    command.environment().put("HOME", directory.toString());
    Process process =
        command
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Awaitility.await("the server's address")
          .atMost(Duration.ofMinutes(2))
          .until(() -> !process.isAlive() || ENDPOINT.matcher(Files.readString(log)).find());
      Matcher endpoint = ENDPOINT.matcher(Files.readString(log));
      assertThat(endpoint.find()).as("an address in: %s", Files.readString(log)).isTrue();
      return new S3Server(process, endpoint.group(1));
    } catch (Throwable t) {
      process.destroyForcibly();
      throw t;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
