package io.multiraft.node.dev;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.multiraft.console.BrowserPage;
import io.multiraft.console.Chromium;
import io.multiraft.node.NodeCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of {@code multiraft-node dev} in a real browser, with real nodes. */
class ConsoleIT {
  private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/[-\\w]+/");

  @TempDir private Path directory;
  private DevCluster cluster;

  private interface Visit {
    void look(URI address, Process nodes, BrowserPage page) throws Exception;
  }

  private void visit(int count, Visit visit) throws Exception {
    Optional<Path> program = Chromium.find();
    if (program.isEmpty()) {
      System.err.println("SKIPPED: no chromium in PATH");
    }
    Assumptions.assumeTrue(program.isPresent(), "no chromium in PATH");
    cluster = new DevCluster(count, DevCommandIT.freeRange());
    Process nodes = start();
    try (Chromium browser = Chromium.start(program.get())) {
      URI address = address(nodes);
      BrowserPage page = browser.open(address, 1360, 800, true);
      page.click("#list .row");
      awaitText(page, "#group h2", "default");
      visit.look(address, nodes, page);
      assertThat(page.errors()).isEmpty();
    } finally {
      nodes.destroy();
      assertThat(nodes.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void changesKeysAndRestoresBackups() throws Exception {
    visit(
        1,
        (address, nodes, page) -> {
          usesKeys(page);
          restoresABackup(address, page);
        });
  }

  @Test
  @Tag("long")
  void seesLeadersMoveAndNodesFail() throws Exception {
    visit(
        3,
        (address, nodes, page) -> {
          awaitText(page, ".members", "entry ");
          awaitText(page, ".members", "leader ★");
          page.click("#group .actions button");
          page.click("#dialog [type=submit]");
          awaitText(page, ".history", "Leader moved from node-");
          nodes.children().findFirst().orElseThrow().destroyForcibly();
          page.await("document.querySelector('#nodes .away')");
          // the others start it again
          page.await("!document.querySelector('#nodes .away')");
          awaitHealthy(page, 1);
        });
  }

  /** A drained node would not join, and the group would be left without a quorum. */
  @Test
  @Tag("long")
  void restoresNothingWhileANodeIsDrained() throws Exception {
    visit(
        3,
        (address, nodes, page) -> {
          awaitHealthy(page, 1);
          byte[] backup = backup(address);
          assertThat(drain(address, true)).isEqualTo(200);
          assertThat(restore(address, "restored", backup)).isEqualTo(409);
          assertThat(drain(address, false)).isEqualTo(200);
          assertThat(restore(address, "restored", backup)).as("the name is free").isEqualTo(200);
          awaitHealthy(page, 2);
        });
  }

  private Process start() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(NodeCommand.javaOptions());
    command.addAll(List.of("-cp", NodeCommand.CLASS_PATH, "io.multiraft.node.process.Main", "dev"));
    command.addAll(List.of("--nodes=" + cluster.nodes(), "--port=" + cluster.port()));
    command.add("--data=" + directory.resolve("data"));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("screen").toFile())
        .start();
  }

  private URI address(Process nodes) throws Exception {
    while (true) {
      String screen = Files.readString(directory.resolve("screen"));
      Matcher printed = ADDRESS.matcher(screen);
      if (printed.find()) {
        return URI.create(printed.group());
      }
      assertThat(nodes.isAlive()).as(screen).isTrue();
      Thread.sleep(50);
    }
  }

  private static void awaitHealthy(BrowserPage page, int groups) {
    page.await(
        "document.querySelector('[data-state=healthy] b').innerText === '%d'".formatted(groups));
  }

  private static void awaitText(BrowserPage page, String selector, String text) {
    page.await("document.querySelector('%s').innerText.includes('%s')".formatted(selector, text));
  }

  private String get(int port, String key) {
    return call(
        port,
        kv -> {
          var found =
              kv.range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
          return found.getCount() == 0 ? "" : found.getKvs(0).getValue().toStringUtf8();
        });
  }

  private void put(int port, String key, String value) {
    call(
        port,
        kv ->
            kv.put(
                PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFromUtf8(value))
                    .build()));
  }

  private static <T> T call(int port, java.util.function.Function<KVGrpc.KVBlockingStub, T> work) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    try {
      return work.apply(KVGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES));
    } finally {
      channel.shutdownNow();
    }
  }

  /** What the page writes, clients read, and the page shows what they write. */
  private void usesKeys(BrowserPage page) {
    page.click("[data-tab=keys]");
    awaitText(page, ".tree", "no keys yet");
    awaitText(page, ".news", "Live");
    page.click(".tools button");
    page.eval("document.querySelector('#dialog [name=key]').value = 'config/greeting'");
    page.eval("document.querySelector('#dialog [name=value]').value = 'hello'");
    page.click("#dialog [type=submit]");
    awaitText(page, ".value pre", "hello");
    assertThat(get(cluster.port(), "config/greeting")).isEqualTo("hello");

    put(
        cluster.port(),
        "config/greeting",
        "{\"text\":\"hello again\",\"languages\":[\"en\",\"de\"],\"maxPerDay\":3,\"beta\":false}");
    awaitText(page, ".value pre", "\"text\": \"hello again\"");
    awaitText(page, ".value .facts", "JSON");
    for (String key : List.of("config/limits", "locks/nightly", "orders/1", "orders/2")) {
      put(cluster.port(), key, "an order");
    }
    awaitText(page, ".tree", "orders/");
    page.await("!document.querySelector('#said.shown')");
    page.eval(
        "[...document.querySelectorAll('.key')].find(k => k.innerText.startsWith('config/')).click()");
    awaitText(page, ".tree", "limits");
  }

  private static int restore(URI address, String name, byte[] backup) throws IOException {
    return post(
        address.resolve("api/dev/restore?name=" + name), "application/octet-stream", backup);
  }

  private static int drain(URI address, boolean on) throws IOException {
    byte[] body = "{\"drain\": %b}".formatted(on).getBytes(StandardCharsets.UTF_8);
    return post(address.resolve("api/dev/nodes/2"), "application/json", body);
  }

  private static int post(URI target, String type, byte[] body) throws IOException {
    HttpURLConnection upload = (HttpURLConnection) target.toURL().openConnection();
    upload.setRequestMethod("POST");
    upload.setRequestProperty("Content-Type", type);
    upload.setDoOutput(true);
    upload.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = upload.getOutputStream()) {
      out.write(body);
    }
    return upload.getResponseCode();
  }

  private static byte[] backup(URI address) throws IOException {
    try (InputStream in = address.resolve("api/dev/groups/1/backup").toURL().openStream()) {
      return in.readAllBytes();
    }
  }

  private void restoresABackup(URI address, BrowserPage page) throws IOException {
    byte[] backup = backup(address);
    assertThat(restore(address, "default", backup)).isEqualTo(409);
    assertThat(restore(address, "restored", backup)).isEqualTo(200);
    awaitHealthy(page, 2);
    URI keys = address.resolve("api/dev/groups/2/keys");
    try (InputStream in = keys.toURL().openStream()) {
      String orders =
          Base64.getEncoder().encodeToString("orders/".getBytes(StandardCharsets.UTF_8));
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).contains(orders);
    }
  }
}
