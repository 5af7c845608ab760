package io.multiraft.bench;

import io.multiraft.node.train.TrainingCertificates;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Mutual TLS between all processes, which is the operator's default.
 *
 * @param directory has the certificates
 */
record Tls(Path directory) {
  /** Replaces the certificates of an earlier run. */
  void writeCertificates() throws IOException, InterruptedException {
    TrainingCertificates.write(Files.createDirectories(directory));
  }

  List<String> nodeOptions() {
    return TrainingCertificates.nodeOptions(directory);
  }

  List<String> etcdOptions() {
    List<String> options = new ArrayList<>();
    for (String prefix : List.of("--", "--peer-")) {
      options.add(prefix + "cert-file=" + directory.resolve("node.crt"));
      options.add(prefix + "key-file=" + directory.resolve("node.key"));
      options.add(prefix + "trusted-ca-file=" + directory.resolve("ca.crt"));
      options.add(prefix + "client-cert-auth");
    }
    return options;
  }

  /** The load of one group has that group's certificate, as in its client Secret. */
  List<String> loadOptions(int groups) {
    Path name = directory.resolve(groups == 1 ? "group" : "client");
    return List.of(
        "-cert=" + name + ".crt",
        "-key=" + name + ".key",
        "-cacert=" + directory.resolve("ca.crt"));
  }

  /** For the admin API and metrics. */
  SSLContext clientContext() throws IOException {
    SslContextBuilder builder =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .trustManager(directory.resolve("ca.crt").toFile())
            .keyManager(
                directory.resolve("client.crt").toFile(), directory.resolve("client.key").toFile());
    return ((JdkSslContext) builder.build()).context();
  }
}
