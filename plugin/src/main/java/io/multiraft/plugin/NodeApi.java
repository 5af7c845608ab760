package io.multiraft.plugin;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.plugin.NodeDocuments.Groups;
import io.multiraft.plugin.NodeDocuments.Node;
import io.multiraft.plugin.NodeDocuments.Problem;
import io.multiraft.plugin.NodeDocuments.Replica;
import io.multiraft.plugin.NodeDocuments.Usage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** A blocking client of one node's admin API (docs/admin-api.md). */
final class NodeApi implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  /** Longer than a node waits for a leadership transfer. */
  private static final int READ_TIMEOUT_MILLIS = 30_000;

  /** A node writes a whole snapshot before it answers a request for a backup or a restore. */
  private static final int SNAPSHOT_TIMEOUT_MILLIS = 30 * 60_000;

  private static final int BUFFER_BYTES = 1 << 16;

  /** The node has answered with a problem document. */
  private static final class Refused extends CommandFailure {
    private static final long serialVersionUID = 1;
    private final String reason;

    Refused(String pod, Problem problem) {
      super(pod + " refused the request: " + problem.sentence());
      this.reason = String.valueOf(problem.type()).replaceFirst("^urn:multiraft:", "");
    }

    String reason() {
      return reason;
    }
  }

  private final Resources.Pod pod;
  private final Credentials credentials;
  private final Tunnel tunnel;
  private final ObjectMapper json = new ObjectMapper();

  private NodeApi(Resources.Pod pod, Credentials credentials, Tunnel tunnel) {
    this.pod = pod;
    this.credentials = credentials;
    this.tunnel = tunnel;
  }

  /**
   * Opens a tunnel to a node.
   *
   * @throws CommandFailure if that fails
   */
  static NodeApi open(Kubectl kubectl, Resources.Pod pod, Credentials credentials) {
    return new NodeApi(pod, credentials, Tunnel.open(kubectl, pod));
  }

  Node node() {
    return read(call("GET", "/v1/node", null), Node.class);
  }

  /** The groups that have a member on the node. */
  List<Replica> groups() {
    return read(call("GET", "/v1/groups", null), Groups.class).groups();
  }

  /** All groups on the node with their owners, including those without a RaftGroup. */
  List<RetainedGroups.RetainedGroup> retainedGroups() {
    return read(call("GET", "/v1/groups", null), RetainedGroups.GroupList.class).groups();
  }

  /** Whether the node still has data of the group. */
  boolean hasGroup(int groupId) {
    return getIfPresent("/v1/groups/" + groupId).isPresent();
  }

  /** What the node has done since it started; empty for nodes of 0.1.0. */
  Optional<Usage> usage() {
    return getIfPresent("/v1/usage").map(answer -> read(answer, Usage.class));
  }

  private Optional<byte[]> getIfPresent(String path) {
    try {
      HttpURLConnection connection = request("GET", path);
      if (connection.getResponseCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        connection.disconnect();
        return Optional.empty();
      }
      return Optional.of(answer(connection));
    } catch (IOException e) {
      throw new CommandFailure(pod.name() + " does not answer: " + CommandFailure.describe(e), e);
    }
  }

  /** Starts or ends a drain: a drained node transfers its leaderships and takes no new ones. */
  Node drain(boolean on) {
    return read(call(on ? "PUT" : "DELETE", "/v1/drain", null), Node.class);
  }

  /** Asks the leader to transfer its leadership; returns when that is done. */
  Replica transferLeader(int groupId, String uid, Integer serverId) {
    Map<String, Object> body =
        serverId == null ? Map.of("uid", uid) : Map.of("uid", uid, "serverId", serverId);
    return read(call("POST", "/v1/groups/" + groupId + "/leader", body), Replica.class);
  }

  /** Returns the body of a response as it is. */
  byte[] get(String path) {
    return call("GET", path, null);
  }

  /**
   * Copies a backup of a group to a stream.
   *
   * @throws CommandFailure if the backup is incomplete
   * @throws IOException if the stream cannot be written
   */
  void backup(int groupId, String uid, OutputStream out) throws IOException {
    String path =
        "/v1/groups/%d/backup?uid=%s"
            .formatted(groupId, URLEncoder.encode(uid, StandardCharsets.UTF_8));
    try {
      HttpURLConnection connection = request("GET", path);
      connection.setReadTimeout(SNAPSHOT_TIMEOUT_MILLIS);
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
        answer(connection);
      }
      long announced = connection.getContentLengthLong();
      try (InputStream in = connection.getInputStream()) {
        long written = copy(in, out);
        if (written != announced) {
          throw new IOException(
              "connection closed after %,d of %,d bytes".formatted(written, announced));
        }
      }
    } catch (IOException e) {
      throw new CommandFailure(
          "Backup from " + pod.name() + " failed: " + CommandFailure.describe(e), e);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** A failure to write is unchecked, to tell it from one of the node. */
  private static long copy(InputStream in, OutputStream out) throws IOException {
    long written = 0;
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      try {
        out.write(buffer, 0, read);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      written += read;
    }
    return written;
  }

  /**
   * Creates a group with the data of a file.
   *
   * @param progress gets how many bytes were sent
   * @return false if an earlier call has created it, whose answer may have been lost
   * @throws CommandFailure if nothing was created, or that is not known
   * @throws IOException if the file cannot be read
   */
  boolean restore(UploadTarget group, InputStream file, long bytes, LongConsumer progress)
      throws IOException {
    long sent = 0;
    try {
      HttpURLConnection connection =
          request("PUT", "/v1/groups/%d/backup".formatted(group.groupId()));
      connection.setReadTimeout(SNAPSHOT_TIMEOUT_MILLIS);
      connection.setRequestProperty("Multiraft-Group", json.writeValueAsString(group.request()));
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(bytes);
      try (OutputStream out = connection.getOutputStream()) {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int read = readFile(file, buffer); read >= 0; read = readFile(file, buffer)) {
          out.write(buffer, 0, read);
          sent += read;
          progress.accept(sent);
        }
      }
      answer(connection);
      return true;
    } catch (Refused e) {
      if (!e.reason().equals("group-exists")) {
        throw e;
      }
      return false;
    } catch (IOException e) {
      throw new CommandFailure(
          "The connection to %s ended after %,d of %,d bytes: %s. Run the command again"
              .formatted(pod.name(), sent, bytes, CommandFailure.describe(e)),
          e);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** A failure is unchecked, to tell it from one of the node. */
  private static int readFile(InputStream file, byte[] buffer) {
    try {
      return file.read(buffer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] call(String method, String path, Object body) {
    try {
      HttpURLConnection connection = request(method, path);
      if (body != null) {
        byte[] bytes = json.writeValueAsBytes(body);
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setFixedLengthStreamingMode(bytes.length);
        try (OutputStream out = connection.getOutputStream()) {
          out.write(bytes);
        }
      }
      return answer(connection);
    } catch (IOException e) {
      throw new CommandFailure(pod.name() + " does not answer: " + CommandFailure.describe(e), e);
    }
  }

  private HttpURLConnection request(String method, String path) throws IOException {
    HttpURLConnection connection =
        open(tunnel, credentials.tls().map(tls -> tls.factoryFor(pod.host())), path);
    connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
    connection.setReadTimeout(READ_TIMEOUT_MILLIS);
    connection.setRequestMethod(method);
    if (!credentials.token().isEmpty()) {
      connection.setRequestProperty("Authorization", "Bearer " + credentials.token());
    }
    return connection;
  }

  /**
   * Prepares a request through a tunnel.
   *
   * @param tls makes encrypted connections; empty for plain text
   */
  static HttpURLConnection open(Tunnel tunnel, Optional<SSLSocketFactory> tls, String path)
      throws IOException {
    URI uri =
        URI.create(
            "%s://%s:%d%s"
                .formatted(
                    tls.isPresent() ? "https" : "http",
                    tunnel.address().getHostString(),
                    tunnel.address().getPort(),
                    path));
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    if (connection instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(tls.orElseThrow());
    }
    return connection;
  }

  private byte[] answer(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    if (status / 100 == 2) {
      try (InputStream in = connection.getInputStream()) {
        return in.readAllBytes();
      }
    }
    try (InputStream in = connection.getErrorStream()) {
      Problem problem = json.readValue(in == null ? new byte[0] : in.readAllBytes(), Problem.class);
      throw new Refused(pod.name(), problem);
    } catch (JacksonException e) {
      throw new CommandFailure(pod.name() + " returned HTTP status " + status, e);
    }
  }

  private <T> T read(byte[] answer, Class<T> type) {
    try {
      return json.readValue(answer, type);
    } catch (IOException e) {
      throw new CommandFailure(pod.name() + " returned an invalid response: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    tunnel.close();
  }
}
