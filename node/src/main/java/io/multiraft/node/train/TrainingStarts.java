package io.multiraft.node.train;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.node.dev.DevCommand.NodeStarter;
import io.multiraft.node.dev.DevCommand.RunningNode;
import io.multiraft.node.raft.NodeRef;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A node that starts again with the data of its group, and is asked over HTTP as by the operator,
 * Prometheus and Kubernetes' probes.
 */
final class TrainingStarts {
  private static final String TOKEN = "training";
  private static final int STARTS = 3;
  private static final int READY_SECONDS = 60;
  private static final int POLL_MILLIS = 20;
  private static final int MAX_WATCH_LINES = 10;

  private static final String GROUPS =
      """
      {"groups": [
        {"groupId": 1, "uid": "training", "name": "training", "namespace": "default",
         "mode": "bootstrap", "deletionPolicy": "Delete",
         "members": [{"serverId": 1, "nodeId": 1, "incarnation": "%s", "address": "127.0.0.1:%d"}]}]}
      """;

  private static final Map<String, String> ETCD_CALLS =
      Map.of(
          "/v3/kv/put", "{\"key\": \"Zm9v\", \"value\": \"YmFy\"}",
          "/v3/kv/range", "{\"key\": \"Zm9v\"}");

  private final NodeStarter starter;
  private final Path directory;
  private final int port;

  TrainingStarts(NodeStarter starter, Path directory, int port) {
    this.starter = starter;
    this.directory = directory;
    this.port = port;
  }

  void run() throws IOException, InterruptedException {
    Path token = Files.writeString(directory.resolve("token"), TOKEN);
    List<String> options =
        List.of(
            "--data=" + directory.resolve("data-restarted"),
            "--node-id=1",
            "--listen=127.0.0.1:" + port,
            "--default-group=training",
            "--token-file=" + token,
            "--plaintext-peers",
            "--shutdown-timeout-millis=2000");
    for (int start = 0; start < STARTS; start++) {
      RunningNode node = starter.start(options);
      try {
        use(node.node().self());
      } finally {
        node.stop().run();
      }
    }
  }

  private void use(NodeRef self) throws IOException, InterruptedException {
    require("PUT", "/v1/groups", GROUPS.formatted(self.incarnation(), port));
    require("GET", "/v1/groups/1", ""); // the call before succeeds even if it creates no group
    watchGroups();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
    while (call("GET", "/readyz", "") != HttpURLConnection.HTTP_OK) {
      if (System.nanoTime() > end) {
        throw new IOException("a node has not been ready for " + READY_SECONDS + " s");
      }
      Thread.sleep(POLL_MILLIS);
    }
    for (String path : List.of("/livez", "/metrics", "/v1/node", "/v1/groups", "/v1/usage")) {
      require("GET", path, "");
    }
    for (Map.Entry<String, String> call : ETCD_CALLS.entrySet()) {
      require("POST", call.getKey(), call.getValue());
    }
  }

  private void require(String method, String path, String body) throws IOException {
    int status = call(method, path, body);
    if (status / 100 != 2) {
      throw new IOException("%s %s was answered with %d".formatted(method, path, status));
    }
  }

  /** Reads the stream of changes until it has listed all groups. */
  private void watchGroups() throws IOException {
    HttpURLConnection watch = open("GET", "/v1/groups?watch=true");
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(watch.getInputStream(), UTF_8))) {
      if (lines.lines().limit(MAX_WATCH_LINES).noneMatch(line -> line.contains("\"synced\""))) {
        throw new IOException("a watch has not listed the groups");
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      watch.disconnect();
    }
  }

  private HttpURLConnection open(String method, String path) throws IOException {
    HttpURLConnection call =
        (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
    call.setRequestMethod(method);
    call.setRequestProperty("Authorization", "Bearer " + TOKEN);
    call.setReadTimeout((int) TimeUnit.SECONDS.toMillis(READY_SECONDS));
    return call;
  }

  private int call(String method, String path, String body) throws IOException {
    HttpURLConnection call = open(method, path);
    try {
      if (!body.isEmpty()) {
        call.setDoOutput(true);
        call.getOutputStream().write(body.getBytes(UTF_8));
      }
      int status = call.getResponseCode();
      if (status == HttpURLConnection.HTTP_OK) {
        call.getInputStream().readAllBytes();
      }
      return status;
    } finally {
      call.disconnect();
    }
  }
}
