package io.multiraft.operator.fake;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One bucket of S3-compatible storage: put, in parts, too, get, delete and list, for whoever has
 * the key id. It locks what is put there, and so takes nothing without a checksum.
 */
public final class FakeS3 implements AutoCloseable {
  public static final String BUCKET = "backups";
  public static final String KEY_ID = "key-of-the-test";

  static {
    // Else each answer waits 40 ms for the acknowledgement of its head.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  /** What was begun and neither completed nor aborted. */
  public record Upload(String key, Instant initiated, Map<Integer, byte[]> parts) {}

  private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final Map<String, Upload> uploads = new ConcurrentSkipListMap<>();
  private final AtomicInteger tooBusy = new AtomicInteger();
  private final HttpServer server;
  private volatile boolean cutsDownloads;

  public FakeS3() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
    server.createContext("/", this::handle);
    server.start();
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  public Map<String, byte[]> objects() {
    return objects;
  }

  /** By their ids. */
  public Map<String, Upload> uploads() {
    return uploads;
  }

  /** It is too busy for so many of the next parts. */
  public void refuseParts(int count) {
    tooBusy.set(count);
  }

  /** From now on it closes the connection in the middle of each object. */
  public void cutDownloads() {
    cutsDownloads = true;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String authorization = exchange.getRequestHeaders().getFirst("Authorization");
      String path = exchange.getRequestURI().getPath();
      if (authorization == null || !authorization.contains("Credential=" + KEY_ID + "/")) {
        answer(exchange, 403, "<Error><Code>AccessDenied</Code></Error>");
      } else if (path.equals("/" + BUCKET)) {
        answer(exchange, 200, list(exchange.getRequestURI()));
      } else if (String.valueOf(exchange.getRequestURI().getQuery())
          .matches("upload(s|Id).*|.*uploadId=.*")) {
        upload(exchange, path.substring(BUCKET.length() + 2));
      } else {
        object(exchange, path.substring(BUCKET.length() + 2));
      }
    }
  }

  private void object(HttpExchange exchange, String key) throws IOException {
    switch (exchange.getRequestMethod()) {
      case "PUT" -> {
        byte[] content = body(exchange);
        if (hasChecksum(exchange, content)) {
          objects.put(key, content);
          answer(exchange, 200, "");
        }
      }
      case "DELETE" -> {
        objects.remove(key);
        answer(exchange, 204, "");
      }
      default -> {
        byte[] found = objects.get(key);
        String range = exchange.getRequestHeaders().getFirst("Range");
        if (found == null) {
          answer(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else if (range != null && found.length == 0) {
          answer(exchange, 416, "<Error><Code>InvalidRange</Code></Error>");
        } else {
          byte[] asked =
              range == null
                  ? found
                  : Arrays.copyOf(
                      found,
                      Math.min(
                          found.length, Integer.parseInt(range.replaceAll("bytes=0-", "")) + 1));
          exchange.sendResponseHeaders(range == null ? 200 : 206, asked.length);
          exchange
              .getResponseBody()
              .write(asked, 0, cutsDownloads ? asked.length / 2 : asked.length);
          exchange.getResponseBody().flush();
        }
      }
    }
  }

  private void upload(HttpExchange exchange, String key) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    String id = query.replaceAll(".*uploadId=([^&]*).*", "$1");
    if (query.startsWith("uploads")) {
      String begun = "upload-" + uploads.size();
      uploads.put(begun, new Upload(key, Instant.now(), new ConcurrentSkipListMap<>()));
      answer(exchange, 200, "<R><UploadId>%s</UploadId></R>".formatted(begun));
    } else if (!uploads.containsKey(id)) {
      answer(exchange, 404, "<Error><Code>NoSuchUpload</Code></Error>");
    } else if (exchange.getRequestMethod().equals("DELETE")) {
      uploads.remove(id);
      answer(exchange, 204, "");
    } else if (exchange.getRequestMethod().equals("PUT")) {
      byte[] part = body(exchange);
      if (tooBusy.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        answer(exchange, 503, "<Error><Code>SlowDown</Code></Error>");
      } else if (hasChecksum(exchange, part)) {
        int number = Integer.parseInt(query.replaceAll(".*partNumber=(\\d+).*", "$1"));
        uploads.get(id).parts().put(number, part);
        exchange.getResponseHeaders().set("ETag", tag(part));
        answer(exchange, 200, "");
      }
    } else {
      complete(exchange, id);
    }
  }

  private static boolean hasChecksum(HttpExchange exchange, byte[] content) throws IOException {
    String sent = exchange.getRequestHeaders().getFirst("Content-MD5");
    try {
      byte[] right = MessageDigest.getInstance("MD5").digest(content);
      if (Base64.getEncoder().encodeToString(right).equals(sent)) {
        return true;
      }
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
    answer(
        exchange,
        400,
        "<Error><Code>InvalidRequest</Code><Message>Content-MD5 OR x-amz-checksum- HTTP header is"
            + " required for Put Object requests with Object Lock parameters</Message></Error>");
    return false;
  }

  private static String tag(byte[] part) {
    return "\"%08x\"".formatted(Arrays.hashCode(part));
  }

  /** Only if it names all parts that came, in order. */
  private void complete(HttpExchange exchange, String id) throws IOException {
    String asked = new String(body(exchange), StandardCharsets.UTF_8).replace("&quot;", "\"");
    Upload upload = uploads.get(id);
    StringBuilder expected = new StringBuilder();
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    upload
        .parts()
        .forEach(
            (number, part) -> {
              expected.append(tag(part)).append(number);
              whole.writeBytes(part);
            });
    if (asked.replaceAll("<[^>]*>", "").equals(expected.toString())) {
      uploads.remove(id);
      objects.put(upload.key(), whole.toByteArray());
      answer(exchange, 200, "<CompleteMultipartUploadResult/>");
    } else {
      answer(exchange, 400, "<Error><Code>InvalidPart</Code></Error>");
    }
  }

  /** Without TLS a body comes in signed chunks: {@code size;chunk-signature=…}, data, newline. */
  private static byte[] body(HttpExchange exchange) throws IOException {
    InputStream in = exchange.getRequestBody();
    String hash = exchange.getRequestHeaders().getFirst("x-amz-content-sha256");
    if (hash == null || !hash.startsWith("STREAMING-")) {
      return in.readAllBytes();
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    while (true) {
      int size = Integer.parseInt(line(in).split(";")[0], 16);
      if (size == 0) {
        in.readAllBytes();
        return out.toByteArray();
      }
      out.write(in.readNBytes(size));
      line(in);
    }
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  private String list(URI request) {
    String prefix = request.getQuery().replaceAll(".*prefix=([^&]*).*", "$1");
    if (request.getQuery().startsWith("uploads")) {
      return listUploads(prefix);
    }
    StringBuilder xml = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
    objects.forEach(
        (key, bytes) -> {
          if (key.startsWith(prefix)) {
            xml.append(
                "<Contents><Key>%s</Key><Size>%d</Size></Contents>".formatted(key, bytes.length));
          }
        });
    return xml.append("</ListBucketResult>").toString();
  }

  private String listUploads(String prefix) {
    StringBuilder xml = new StringBuilder("<R><IsTruncated>false</IsTruncated>");
    uploads.forEach(
        (id, upload) -> {
          if (upload.key().startsWith(prefix)) {
            xml.append(
                "<Upload><Key>%s</Key><UploadId>%s</UploadId><Initiated>%s</Initiated></Upload>"
                    .formatted(upload.key(), id, upload.initiated()));
          }
        });
    return xml.append("</R>").toString();
  }

  private static void answer(HttpExchange exchange, int status, String xml) throws IOException {
    byte[] body = xml.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
