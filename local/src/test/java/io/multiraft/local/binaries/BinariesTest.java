package io.multiraft.local.binaries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Downloads releases from a local web server. */
class BinariesTest {
  private static final String API_SERVER = "/k8s/v1.36.3/bin/linux/amd64/kube-apiserver";
  private static final String CONTROLLER_MANAGER =
      "/k8s/v1.36.3/bin/linux/amd64/kube-controller-manager";
  private static final String KUBECTL = "/k8s/v1.36.3/bin/linux/amd64/kubectl";
  private static final String ETCD = "/etcd/v3.6.8/etcd-v3.6.8-linux-amd64.tar.gz";
  private static final String ETCD_SUMS = "/etcd/v3.6.8/SHA256SUMS";

  @TempDir Path directory;

  private final Map<String, byte[]> files = new HashMap<>();
  private final List<String> said = new ArrayList<>();
  private final List<Progress> reports = new ArrayList<>();
  private final ProgressListener progress =
      new ProgressListener() {
        @Override
        public void message(String text) {
          said.add(text);
        }

        @Override
        public void progress(Progress progress) {
          reports.add(progress);
        }
      };
  private String cutOff = "";
  private HttpServer server;

  @BeforeEach
  void serve() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    byte[] apiServer = "#!/bin/sh\necho api\n".getBytes(StandardCharsets.UTF_8);
    byte[] controllerManager = "#!/bin/sh\necho cm\n".getBytes(StandardCharsets.UTF_8);
    String folder = "etcd-v3.6.8-linux-amd64/";
    byte[] etcd =
        tarGz(
            Map.of(
                folder + "etcd", "#!/bin/sh\necho etcd \"$@\"\n",
                folder + "etcdctl", "#!/bin/sh\n"));
    byte[] kubectl = "#!/bin/sh\n".getBytes(StandardCharsets.UTF_8);
    put(KUBECTL, kubectl);
    put(KUBECTL + ".sha256", sha256(kubectl));
    put(API_SERVER, apiServer);
    put(API_SERVER + ".sha256", sha256(apiServer));
    put(CONTROLLER_MANAGER, controllerManager);
    put(CONTROLLER_MANAGER + ".sha256", sha256(controllerManager));
    put(ETCD, etcd);
    put(ETCD_SUMS, "00  other.tar.gz\n" + sha256(etcd) + "  etcd-v3.6.8-linux-amd64.tar.gz\n");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void downloadsAndVerifiesMissingProgramsOnce() throws Exception {
    Map<Program, Path> programs = binaries().obtain();
    assertThat(programs).hasSize(3);
    for (Path file : programs.values()) {
      assertThat(file).isExecutable();
    }
    assertThat(run(programs.get(Program.ETCD))).isEqualTo("etcd\n");
    assertThat(run(programs.get(Program.KUBE_API_SERVER))).isEqualTo("api\n");
    assertThat(said).anyMatch(line -> line.startsWith("SHA-256 verified"));
    said.clear();
    files.clear();
    assertThat(binaries().obtain()).isEqualTo(programs);
    assertThat(said).isEmpty();
  }

  @Test
  void installsClientsToo() throws Exception {
    binaries().obtain();
    assertThat(binaries().findOptional("kubectl")).isPresent();
    assertThat(binaries().findOptional("etcdctl")).isPresent();
  }

  @Test
  void continuesWithoutKubectl() throws Exception {
    files.remove(KUBECTL);
    assertThat(binaries().obtain()).hasSize(3);
    assertThat(said).anyMatch(line -> line.startsWith("continuing without kubectl: "));
  }

  @Test
  void linksCachedProgramsForTests() throws Exception {
    binaries().obtain();
    Path caches = directory.resolve("multiraft");
    assertThat(caches.resolve("assets/kube-apiserver")).isExecutable();
    Path layout = caches.resolve("kube-api-test/k8s/1.36.3-linux-amd64");
    assertThat(layout.resolve("kubectl")).isExecutable();
    assertThat(run(layout.resolve("kube-apiserver"))).isEqualTo("api\n");
    assertThat(run(layout.resolve("etcd"), "--listen-client-urls", "http://0.0.0.0:1"))
        .isEqualTo("etcd --listen-client-urls http://127.0.0.1:1\n");
    binaries().obtain(); // replaces the links
    assertThat(layout.resolve("etcd")).isExecutable();
  }

  @Test
  void reportsProgressUntilTheLastByte() throws Exception {
    byte[] large = new byte[5 << 20];
    put(API_SERVER, large);
    put(API_SERVER + ".sha256", sha256(large));
    binaries().obtain();
    List<Progress> ofApiServer =
        reports.stream().filter(report -> report.task().contains("kube-apiserver")).toList();
    assertThat(ofApiServer).hasSizeBetween(5, 10);
    assertThat(ofApiServer).allMatch(report -> report.total() == large.length);
    assertThat(ofApiServer).isSortedAccordingTo(Comparator.comparingLong(Progress::done));
    assertThat(ofApiServer.get(ofApiServer.size() - 1).done()).isEqualTo(large.length);
  }

  @Test
  void rejectsAndDeletesDownloadsWithWrongChecksum() throws IOException {
    put(API_SERVER, "something else".getBytes(StandardCharsets.UTF_8));
    assertRefused("checksum mismatch");
  }

  @Test
  void rejectsAndDeletesIncompleteDownloads() throws IOException {
    cutOff = API_SERVER;
    assertRefused("download failed");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void givesUpAndDeletesDownloadsThatStall() {
    server.createContext(
        "/stalls",
        exchange -> {
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write('x');
          exchange.getResponseBody().flush();
        });
    URI source = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/stalls");
    Download download = new Download(progress, Duration.ofSeconds(1));

    assertThatThrownBy(() -> download.file(source, "", directory.resolve("file")))
        .hasMessage(source + " sent nothing for 1 s");
    assertThat(directory).isEmptyDirectory();
    assertThatThrownBy(() -> download.text(source)).hasMessage(source + " sent nothing for 1 s");
  }

  @Test
  void rejectsReleasesWithoutChecksum() throws IOException {
    put(API_SERVER + ".sha256", "<html>not found</html>");
    assertRefused("publishes no SHA-256");
  }

  @Test
  void reportsMissingReleases() throws IOException {
    files.remove(ETCD_SUMS);
    assertRefused("HTTP status 404");
  }

  @Test
  void rejectsIncompleteArchives() throws Exception {
    Path archive = directory.resolve("short.tar.gz");
    byte[] whole = tarGz(Map.of("etcd", "x".repeat(100_000)));
    Files.write(archive, Arrays.copyOf(whole, whole.length / 2));
    assertThatThrownBy(() -> TarGz.extract(archive, "etcd", directory.resolve("etcd")))
        .isInstanceOf(IOException.class);
  }

  private void assertRefused(String words) throws IOException {
    assertThatThrownBy(() -> binaries().obtain())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(words)
        .hasMessageContaining("Go is not installed")
        .hasMessageContaining("KUBEBUILDER_ASSETS");
    try (Stream<Path> all = Files.walk(directory)) {
      assertThat(all.filter(Files::isRegularFile).map(file -> file.getFileName().toString()))
          .noneMatch(name -> name.contains("kube-apiserver") || name.endsWith(".part"));
    }
  }

  private Binaries binaries() {
    Platform platform = new Platform("linux", "amd64");
    URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    Releases releases =
        new Releases(base.resolve("k8s/"), base.resolve("etcd/"), platform, new Download(progress));
    return new Binaries(
        Map.of("XDG_CACHE_HOME", directory.toString()),
        platform,
        directory.resolve("no-module"),
        releases,
        progress);
  }

  private void put(String path, byte[] content) {
    files.put(path, content);
  }

  private void put(String path, String content) {
    files.put(path, content.getBytes(StandardCharsets.UTF_8));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    byte[] content = files.get(path);
    if (content == null) {
      exchange.sendResponseHeaders(404, -1);
    } else if (path.equals(cutOff)) {
      exchange.sendResponseHeaders(200, content.length * 2L);
      exchange.getResponseBody().write(content);
      exchange.getResponseBody().flush();
    } else {
      exchange.sendResponseHeaders(200, content.length);
      exchange.getResponseBody().write(content);
    }
    exchange.close();
  }

  private static String run(Path program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(arguments));
    return new String(
        new ProcessBuilder(command).start().getInputStream().readAllBytes(),
        StandardCharsets.UTF_8);
  }

  private static String sha256(byte[] content) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
  }

  /** A tar archive that begins with another file. */
  private static byte[] tarGz(Map<String, String> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(entry("README", "r".repeat(700)));
      for (Map.Entry<String, String> file : files.entrySet()) {
        out.write(entry(file.getKey(), file.getValue()));
      }
      out.write(new byte[1024]);
    }
    return bytes.toByteArray();
  }

  private static byte[] entry(String name, String content) {
    int blocks = (content.length() + 511) / 512;
    byte[] entry = new byte[512 + blocks * 512];
    copy(name, entry, 0);
    copy("%011o".formatted(content.length()), entry, 124);
    copy(content, entry, 512);
    return entry;
  }

  private static void copy(String text, byte[] target, int offset) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(bytes, 0, target, offset, bytes.length);
  }
}
