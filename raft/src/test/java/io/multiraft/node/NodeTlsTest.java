package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.cumulative.CumulativeCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.port.shared.tls.NodeTls;
import io.multiraft.node.port.tls.TlsConfig;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid certificate files are refused at the start, and ignored with a warning later. */
@Execution(ExecutionMode.CONCURRENT)
class NodeTlsTest {
  private static final int POLL_MILLIS = 20;

  @TempDir Path directory;
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private TestPki pki;

  @BeforeEach
  void issue() throws Exception {
    pki = new TestPki("ca");
  }

  /** Kinds of invalid files, with the expected error. */
  private enum Mistake {
    NO_CERTIFICATE("tls.crt contains no certificate") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        TestPki.mount(directory, "", pki.node(1).getPrivateKeyPEM(), ca(pki));
      }
    },
    NO_PEM("tls.crt contains no certificates in PEM") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        TestPki.mount(directory, "garbage", pki.node(1).getPrivateKeyPEM(), ca(pki));
      }
    },
    NO_KEY("tls.key contains no private key in PEM") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        String chain = pki.node(1).getCertificatePathPEM();
        TestPki.mount(directory, chain, "-----BEGIN EC PRIVATE KEY-----", ca(pki));
      }
    },
    OTHER_KEY("tls.key is not the certificate's key") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        String chain = pki.node(1).getCertificatePathPEM();
        TestPki.mount(directory, chain, pki.node(1).getPrivateKeyPEM(), ca(pki));
      }
    },
    OTHER_KIND_OF_KEY("tls.key contains no EC key, as the certificate needs") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        String chain = pki.node(1).getCertificatePathPEM();
        String key =
            new CertificateBuilder()
                .rsa2048()
                .subject("CN=x")
                .setIsCertificateAuthority(true)
                .buildSelfSigned()
                .getPrivateKeyPEM();
        TestPki.mount(directory, chain, key, ca(pki));
      }
    },
    NO_AUTHORITY("ca.crt contains no certificate") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        X509Bundle own = pki.node(1);
        TestPki.mount(directory, own.getCertificatePathPEM(), own.getPrivateKeyPEM(), "");
      }
    },
    OTHER_AUTHORITY("would be refused by peers that trust") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        X509Bundle own = pki.node(1);
        TestPki.mount(
            directory,
            own.getCertificatePathPEM(),
            own.getPrivateKeyPEM(),
            ca(new TestPki("elsewhere")));
      }
    },
    OTHER_NODE(
        "is not this node's certificate, which has the URI name multiraft://demo.default/node/1") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        pki.mount(directory, pki.node(2));
      }
    },
    NO_ROLE("must have exactly one role in this cluster") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        pki.mount(directory, pki.client());
      }
    },
    EXPIRED("would be refused by peers") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        pki.mount(directory, pki.expiredClient(TestPki.uri("node/1")));
      }
    },
    NOT_FOR_SERVERS("would be refused by peers") {
      @Override
      void mount(Path directory, TestPki pki) throws Exception {
        pki.mount(directory, pki.client(TestPki.uri("node/1")));
      }
    };

    final String said;

    Mistake(String said) {
      this.said = said;
    }

    abstract void mount(Path directory, TestPki pki) throws Exception;

    private static String ca(TestPki pki) {
      return pki.authority.getRootCertificatePEM();
    }
  }

  private NodeTls start() throws IOException {
    return start(registry);
  }

  private NodeTls start(MeterRegistry registry) throws IOException {
    return NodeTls.start(
        new TlsConfig(
            TestPki.files(directory), TestPki.CLUSTER, TlsConfig.Provider.JDK, POLL_MILLIS),
        1,
        registry,
        use -> Thread::new,
        fatal -> {});
  }

  /** As cert-manager's tls-combined.pem. */
  @Test
  void startsWithKeyAndCertificatesInOneFile() throws Exception {
    X509Bundle own = pki.node(1);
    String both = own.getPrivateKeyPEM() + "\uFEFF" + own.getCertificatePathPEM();
    TestPki.mount(directory, both, both, Mistake.ca(pki));
    try (NodeTls tls = start()) {
      assertThat(tls.accept(io.netty.buffer.ByteBufAllocator.DEFAULT)).isNotNull();
    }
  }

  @ParameterizedTest
  @EnumSource(Mistake.class)
  void doesNotStartWithInvalidFiles(Mistake mistake) throws Exception {
    mistake.mount(directory, pki);
    assertThatThrownBy(this::start)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(mistake.said);
  }

  @ParameterizedTest
  @EnumSource(Mistake.class)
  void keepsPreviousCertificateIfNewFilesAreInvalid(Mistake mistake) throws Exception {
    pki.mount(directory, pki.node(1));
    try (NodeTls tls = start()) {
      double expiry = expirySeconds();
      mistake.mount(directory, pki);
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 1);
      assertThat(reloads("refused")).isEqualTo(1);
      assertThat(reloads("taken")).isZero();
      assertThat(expirySeconds()).isEqualTo(expiry);
      assertThat(tls.accept(io.netty.buffer.ByteBufAllocator.DEFAULT)).isNotNull();

      X509Bundle longer =
          new CertificateBuilder()
              .ecp256()
              .subject("CN=node-1")
              .addSanUriName(TestPki.uri("node/1"))
              .notAfter(Instant.now().plus(Duration.ofDays(4_000)))
              .buildIssuedBy(pki.authority);
      pki.mount(directory, longer);
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 0);
      assertThat(reloads("taken")).isEqualTo(1);
      assertThat(expirySeconds()).isGreaterThan(expiry);
    }
  }

  @Test
  void keepsCertificateWhileFilesAreMissing() throws Exception {
    X509Bundle own = pki.node(1);
    pki.mount(directory, own);
    try (NodeTls tls = start()) {
      Files.delete(directory.resolve("tls.key"));
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 1);
      assertThat(tls.accept(io.netty.buffer.ByteBufAllocator.DEFAULT)).isNotNull();
      pki.mount(directory, own);
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"client-certificates", "host_names_a.crt"})
  void reportsAnotherInvalidFileAndStillRenews(String name) throws Exception {
    pki.mount(directory, pki.node(1));
    try (NodeTls tls = start()) {
      Files.writeString(directory.resolve(name), "garbage");
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 1);
      double before = reloads("taken");
      pki.mount(directory, pki.node(1));
      await(() -> reloads("taken") > before);
      Files.delete(directory.resolve(name));
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 0);
      assertThat(tls).isNotNull();
    }
  }

  @Test
  void acceptsRestoredFiles() throws Exception {
    X509Bundle own = pki.node(1);
    pki.mount(directory, own);
    try (NodeTls tls = start()) {
      pki.mount(directory, pki.node(2));
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 1);
      pki.mount(directory, own);
      await(() -> registry.get("multiraft.tls.files.refused").gauge().value() == 0);
      assertThat(tls).isNotNull();
    }
  }

  @Test
  void keepsPollingFilesAfterException() throws Exception {
    pki.mount(directory, pki.node(1));
    AtomicInteger counted = new AtomicInteger();
    MeterRegistry throwing =
        new SimpleMeterRegistry() {
          @Override
          protected Counter newCounter(Meter.Id id) {
            return new CumulativeCounter(id) {
              @Override
              public void increment(double amount) {
                if (counted.incrementAndGet() == 1) {
                  throw new NoClassDefFoundError("asked to throw");
                }
              }
            };
          }
        };
    try (NodeTls tls = start(throwing)) {
      pki.mount(directory, pki.node(1));
      await(() -> counted.get() == 1);
      pki.mount(directory, pki.node(1));
      await(() -> counted.get() == 2);
      assertThat(tls).isNotNull();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Demo", "a/b", "a..b", "-a"})
  void refusesInvalidClusterName(String name) {
    assertThatThrownBy(
            () ->
                new TlsConfig(
                    TestPki.files(directory),
                    name,
                    TlsConfig.Provider.JDK,
                    TlsConfig.DEFAULT_POLL_MILLIS))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private double expirySeconds() {
    return registry.get("multiraft.tls.certificate.expiry").timeGauge().value(TimeUnit.SECONDS);
  }

  private double reloads(String outcome) {
    return registry.get("multiraft.tls.reloads").tag("outcome", outcome).counter().count();
  }

  private static void await(java.util.concurrent.Callable<Boolean> condition) {
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(condition);
  }
}
