package io.multiraft.bench;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Reads what servers say of themselves to Prometheus. */
public final class Metrics {
  private final Http http;

  /** For servers without TLS. */
  public Metrics() {
    this(Http.plainText());
  }

  Metrics(Http http) {
    this.http = http;
  }

  /** The value of a series without labels. */
  public long read(String address, String series) throws IOException, InterruptedException {
    HttpRequest request = http.request(address, "/metrics").build();
    return http.client()
        .send(request, HttpResponse.BodyHandlers.ofLines())
        .body()
        .filter(line -> line.startsWith(series + " "))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow(() -> new IOException("no " + series + " at " + address));
  }
}
