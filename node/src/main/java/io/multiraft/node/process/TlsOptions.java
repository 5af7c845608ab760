package io.multiraft.node.process;

import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.port.tls.TlsFiles;
import io.multiraft.node.process.OptionSet.Value;
import java.nio.file.Path;
import java.util.Optional;

/** The options for TLS: the node's certificate, and what certificates of others are good for. */
final class TlsOptions {
  private final Value<Path> certificate;
  private final Value<Path> key;
  private final Value<Path> authorities;
  private final Value<TlsConfig.Provider> provider;
  private final Value<String> clusterName;
  private final Value<Boolean> clientCertAuth;
  private final Value<Boolean> openMetrics;

  TlsOptions(OptionSet options) {
    certificate =
        options.optional(
            "--tls-cert",
            "FILE",
            Path.class,
            "The node's certificate in PEM, followed by intermediate ones. Changed files"
                + " are loaded without a restart.");
    key =
        options.optional(
            "--tls-key", "FILE", Path.class, "Its private key in PEM, without a password.");
    authorities =
        options.optional(
            "--tls-ca", "FILE", Path.class, "Authorities of nodes and clients, in PEM.");
    provider =
        options.withDefault(
            "--tls-provider",
            "NAME",
            TlsConfig.Provider.AUTO,
            "JDK, OPENSSL (BoringSSL, built in) or AUTO: OPENSSL if it can be loaded;"
                + " default AUTO.");
    clusterName =
        options.optional(
            "--cluster-name",
            "NAME",
            String.class,
            "Name of the cluster in the roles of certificates, such as demo.default;"
                + " required with TLS.");
    clientCertAuth =
        options.flag(
            "--client-cert-auth",
            "With TLS: a client certificate without a role opens groups that have users, as"
                + " the user in its common name.");
    openMetrics =
        options.flag(
            "--open-metrics", "With TLS: serve /metrics to everyone, over plain HTTP too.");
  }

  /**
   * Returns the node's TLS; empty without certificates.
   *
   * @throws IllegalArgumentException if options are missing or invalid
   */
  Optional<TlsConfig> config() {
    boolean any = certificate.get() != null || key.get() != null || authorities.get() != null;
    if (!any) {
      return Optional.empty();
    }
    if (certificate.get() == null
        || key.get() == null
        || authorities.get() == null
        || clusterName.get() == null) {
      throw new IllegalArgumentException(
          "TLS needs all of --tls-cert, --tls-key, --tls-ca and --cluster-name");
    }
    return Optional.of(
        new TlsConfig(
            new TlsFiles(certificate.get(), key.get(), authorities.get()),
            clusterName.get(),
            provider.get(),
            TlsConfig.DEFAULT_POLL_MILLIS,
            openMetrics.get()));
  }

  /** Returns whether the names in certificates without a role are those of groups' users. */
  boolean clientCertAuth() {
    return clientCertAuth.get();
  }

  /** Returns whether an address begins with the scheme that the node does not speak. */
  boolean contradicts(String address) {
    boolean tls = certificate.get() != null;
    return (address.startsWith("https://") && !tls) || (address.startsWith("http://") && tls);
  }
}
