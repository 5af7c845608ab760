package io.multiraft.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;

/** How the servers are asked over HTTP. */
record Http(HttpClient client, String scheme) {
  static Http plainText() {
    return new Http(builder().build(), "http");
  }

  static Http over(Tls tls) throws IOException {
    return new Http(builder().sslContext(tls.clientContext()).build(), "https");
  }

  private static HttpClient.Builder builder() {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
  }

  HttpRequest.Builder request(String address, String path) {
    return HttpRequest.newBuilder(URI.create(scheme + "://" + address + path));
  }
}
