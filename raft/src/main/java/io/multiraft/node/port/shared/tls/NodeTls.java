package io.multiraft.node.port.shared.tls;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.multiraft.node.port.shared.PeriodicChecks;
import io.multiraft.node.port.tls.CertificateRoles;
import io.multiraft.node.port.tls.GroupCertificate;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.port.tls.TlsContents;
import io.multiraft.node.port.tls.TlsMaterial;
import io.multiraft.node.port.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS for a node's incoming and outgoing connections. Polls the files and uses new certificates for
 * new connections. If the new files are invalid, logs this and keeps the old certificates.
 * Thread-safe.
 *
 * <p>Client certificates are optional, but must be valid if present.
 */
public final class NodeTls implements AutoCloseable, PeerTls {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

  /**
   * In order of preference: a client that offers both HTTP versions is a browser or curl, not gRPC.
   */
  private static final String[] SERVER_PROTOCOLS = {TlsSettings.RAFT_PROTOCOL, "http/1.1", "h2"};

  private static final int HANDSHAKE_THREADS = 2;
  private static final int MAX_WAITING_HANDSHAKES = 1_024;

  /** Two minutes by default; by then, mounted Secrets are updated on all nodes. */
  private static final int POLLS_UNTIL_FILES_ARE_EVERYWHERE = 24;

  private static final int POLLS_WHILE_CONNECTIONS_CLOSE = 12;

  /** Used by new connections. */
  private record Contexts(TlsMaterial material, SslContext server, SslContext client) {
    void release() {
      ReferenceCountUtil.release(server);
      ReferenceCountUtil.release(client);
    }
  }

  private final TlsConfig config;
  private final Identity.Node self;
  private final CertificateRoles roles;
  private final SslProvider provider;
  private final PeriodicChecks poller;
  // Signing and verifying take about a millisecond, too long for an event loop.
  private final ThreadPoolExecutor handshakes;
  private final Counter reloads;
  private final Counter failedReloads;
  private final CertifiedConnections connections;
  private Contexts current;
  private boolean closed;
  private volatile ClientCertificates clients = ClientCertificates.NONE;
  private volatile long notAfterMillis;

  /** The files in use. Used by the poller only. */
  private TlsContents seen;

  /** Why the node's own latest files are invalid. Used by the poller only. */
  private Optional<String> ownProblem = Optional.empty();

  /** Used by the poller only. */
  private HostCertificates hosts;

  /** Why the files are invalid; null if they are valid. */
  private volatile String problem;

  private NodeTls(
      TlsConfig config,
      int nodeId,
      MeterRegistry registry,
      Function<String, ThreadFactory> threads,
      Consumer<Throwable> onFatal)
      throws IOException {
    this.config = config;
    this.self = new Identity.Node(nodeId);
    this.roles = new CertificateRoles(config.clusterName());
    this.provider = TlsSettings.provider(config.provider());
    this.reloads = reloadCounter(registry, "taken");
    this.failedReloads = reloadCounter(registry, "refused");
    handshakes =
        new ThreadPoolExecutor(
            HANDSHAKE_THREADS,
            HANDSHAKE_THREADS,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING_HANDSHAKES),
            threads.apply("tls-handshake"));
    handshakes.allowCoreThreadTimeOut(true);
    poller = new PeriodicChecks(threads.apply("tls-files"), onFatal);
    connections =
        new CertifiedConnections(
            (long) POLLS_UNTIL_FILES_ARE_EVERYWHERE * config.pollMillis(),
            (long) POLLS_WHILE_CONNECTIONS_CLOSE * config.pollMillis(),
            InstantSource.system(),
            RandomGenerator.getDefault());
    seen = TlsContents.of(config.files());
    hosts = HostCertificates.NONE.read(config.files(), roles, self);
    use(TlsMaterial.parse(config.files(), seen, roles, self), hosts);
    clients = clients.read(config.files());
    // The first name is kept for compatibility; it sounds like a duration.
    for (String name : List.of("expiry", "expiry.timestamp")) {
      TimeGauge.builder(
              "multiraft.tls.certificate." + name,
              this,
              TimeUnit.MILLISECONDS,
              tls -> tls.notAfterMillis)
          .description("When the certificate in use expires, in seconds since 1970")
          .register(registry);
    }
    Gauge.builder("multiraft.tls.files.refused", this, tls -> tls.problem == null ? 0 : 1)
        .description("1 while the certificate files are invalid and older ones are in use")
        .register(registry);
  }

  /**
   * Reads the files and starts polling them.
   *
   * @param nodeId the role that the certificate must have
   * @param threads returns what creates threads for a use with this name
   * @param onFatal called with a {@link VirtualMachineError}
   * @throws IOException if the files are invalid, with a message for the user
   */
  public static NodeTls start(
      TlsConfig config,
      int nodeId,
      MeterRegistry registry,
      Function<String, ThreadFactory> threads,
      Consumer<Throwable> onFatal)
      throws IOException {
    NodeTls tls = new NodeTls(config, nodeId, registry, threads, onFatal);
    LOG.info(
        "TLS enabled with {}; certificate of cluster {} expires {}",
        tls.provider == SslProvider.JDK ? "the JDK" : OpenSsl.versionString(),
        config.clusterName(),
        java.time.Instant.ofEpochMilli(tls.notAfterMillis));
    tls.poller.every(config.pollMillis(), tls::poll);
    tls.poller.every(config.pollMillis(), tls.connections::check);
    return tls;
  }

  private static Counter reloadCounter(MeterRegistry registry, String outcome) {
    return Counter.builder("multiraft.tls.reloads")
        .description("Changes of the certificate files by outcome")
        .tag("outcome", outcome)
        .register(registry);
  }

  /** A mistake in another file does not keep the node's own certificate from being renewed. */
  private void poll() {
    Optional<String> ofClients = reloadClients();
    reloadCertificates();
    String why = ownProblem.or(() -> ofClients).or(hosts::problem).orElse(null);
    if (why != null && !why.equals(problem)) {
      failedReloads.increment();
      LOG.error(
          "Cannot use a new certificate file; the node's certificate in use expires {}: {}",
          java.time.Instant.ofEpochMilli(notAfterMillis),
          why);
    }
    problem = why; // last, so that observers also see the counters
  }

  /** Returns why the file is invalid, if it is. */
  private Optional<String> reloadClients() {
    try {
      clients = clients.read(config.files());
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void reloadCertificates() {
    try {
      TlsContents now = TlsContents.of(config.files());
      HostCertificates hostsNow = hosts.read(config.files(), roles, self);
      boolean isNew = ownProblem.isPresent() || !now.isSameAs(seen) || hostsNow != hosts;
      if (!isNew || !now.isSameAs(TlsContents.of(config.files()))) {
        return; // unchanged, or still being written
      }
      use(TlsMaterial.parse(config.files(), now, roles, self), hostsNow);
      seen = now;
      hosts = hostsNow;
      ownProblem = Optional.empty();
      reloads.increment();
      LOG.info(
          "Reloaded certificates; they expire {}", java.time.Instant.ofEpochMilli(notAfterMillis));
    } catch (IOException | RuntimeException e) {
      ownProblem = Optional.of(String.valueOf(e.getMessage())); // they may become valid later
    }
  }

  /** Without additional certificates, no key manager is needed. */
  private SslContextBuilder serverBuilder(TlsMaterial material, HostCertificates others) {
    if (others.isEmpty()) {
      return SslContextBuilder.forServer(material.key(), material.chain());
    }
    KeyManagerFactory all = others.with(material);
    return SslContextBuilder.forServer(
        provider == SslProvider.JDK ? all : new OpenSslCachingX509KeyManagerFactory(all));
  }

  private void use(TlsMaterial material, HostCertificates others) throws IOException {
    Predicate<X509Certificate[]> trust = material.trust();
    Contexts made =
        new Contexts(
            material,
            TlsSettings.apply(serverBuilder(material, others), provider, material)
                .clientAuth(ClientAuth.OPTIONAL)
                .applicationProtocolConfig(TlsSettings.protocols(SERVER_PROTOCOLS))
                .build(),
            TlsSettings.apply(
                    SslContextBuilder.forClient().keyManager(material.key(), material.chain()),
                    provider,
                    material)
                .endpointIdentificationAlgorithm("HTTPS")
                .applicationProtocolConfig(TlsSettings.protocols(TlsSettings.RAFT_PROTOCOL))
                .build());
    boolean trustsOthers;
    synchronized (this) {
      if (closed) {
        made.release();
        return;
      }
      trustsOthers =
          current != null && !current.material().trustedCas().equals(material.trustedCas());
      if (current != null) {
        current.release();
      }
      current = made;
    }
    if (trustsOthers) {
      connections.authoritiesChanged(trust);
    }
    notAfterMillis = material.notAfter().toEpochMilli();
  }

  /** Returns a handler for an incoming connection. */
  public synchronized SslHandler accept(ByteBufAllocator allocator) {
    return current.server().newHandler(allocator, handshakes);
  }

  /** Returns a handler for a connection to a peer, whose certificate must be valid for the host. */
  @Override
  public synchronized SslHandler connect(ByteBufAllocator allocator, String host, int port) {
    return current.client().newHandler(allocator, host, port, handshakes);
  }

  @Override
  public void established(Channel channel, SslHandler handler) {
    try {
      X509Certificate[] chain =
          Arrays.stream(handler.engine().getSession().getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
      connections.add(channel, handler, chain);
    } catch (SSLPeerUnverifiedException e) {
      // Without a certificate, nothing can expire.
    }
  }

  @Override
  public boolean opens(GroupCertificate certificate, String groupUid) {
    return clients.open(certificate, groupUid);
  }

  /** Returns the identity of the remote end after the handshake. */
  @Override
  public Identity identityOf(SSLSession session) {
    return roles.of(session);
  }

  /** Returns the server name that the client requested (SNI), if any. */
  public static Optional<String> serverNameOf(SSLSession session) {
    if (!(session instanceof ExtendedSSLSession extended)) {
      return Optional.empty();
    }
    return extended.getRequestedServerNames().stream()
        .filter(SNIHostName.class::isInstance)
        .map(name -> ((SNIHostName) name).getAsciiName())
        .findFirst();
  }

  @Override
  public void close() {
    poller.close();
    synchronized (this) {
      closed = true;
      current.release();
    }
    handshakes.shutdown();
  }
}
