package io.multiraft.node.port.shared.tls;

import io.multiraft.node.port.tls.CertificateRoles;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.TlsContents;
import io.multiraft.node.port.tls.TlsFiles;
import io.multiraft.node.port.tls.TlsMaterial;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Additional certificates of a node for the host names of its groups' Services, which may be
 * thousands. The files are next to the node's certificate, named {@code host_names_<anything>.crt}
 * and {@code .key}. A client gets the one with the server name that it requests (SNI), or {@code
 * host_names.crt} if it requests none.
 */
final class HostCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(HostCertificates.class);
  private static final String CERTIFICATES = "host_names*.crt";
  private static final String WITHOUT_NAME = "host_names.crt";
  private static final int MAX_FILES = 256;
  private static final int DNS_NAME = 2;

  static final HostCertificates NONE = new HostCertificates(Map.of(), Map.of(), Map.of());

  private record Contents(byte[] chain, byte[] key) {
    boolean isSameAs(Contents other) {
      return other != null && Arrays.equals(chain, other.chain) && Arrays.equals(key, other.key);
    }
  }

  private final Map<Path, Contents> contents;
  private final Map<String, TlsMaterial> byFile;

  /** Why each invalid file is not used. */
  private final Map<String, String> problems;

  private HostCertificates(
      Map<Path, Contents> contents, Map<String, TlsMaterial> byFile, Map<String, String> problems) {
    this.contents = contents;
    this.byFile = byFile;
    this.problems = problems;
  }

  /**
   * Returns this, or the new certificates if there is a change. An invalid file keeps the
   * certificate that it had, and is tried again next time: its authority or its start date may be
   * yet to come.
   */
  HostCertificates read(TlsFiles files, CertificateRoles roles, Identity.Node self)
      throws IOException {
    Map<Path, Contents> now = contents(files.certificateChain().toAbsolutePath().getParent());
    boolean unchanged =
        now.size() == contents.size()
            && now.entrySet().stream()
                .allMatch(one -> one.getValue().isSameAs(contents.get(one.getKey())));
    if (unchanged && problems.isEmpty()) {
      return this;
    }
    byte[] trustedCas = TlsContents.read(files.trustedCas());
    Map<String, TlsMaterial> usable = new TreeMap<>();
    Map<String, String> invalid = new TreeMap<>();
    now.forEach(
        (file, content) -> {
          String name = file.getFileName().toString();
          TlsMaterial material = byFile.get(name);
          try {
            if (!unchanged || problems.containsKey(name)) {
              material =
                  TlsMaterial.parse(
                      new TlsFiles(file, keyOf(file), files.trustedCas()),
                      new TlsContents(content.chain(), content.key(), trustedCas),
                      roles,
                      self);
            }
          } catch (IOException e) {
            invalid.put(name, String.valueOf(e.getMessage()));
          }
          if (material != null) {
            usable.put(name, material);
          }
        });
    return unchanged && invalid.size() == problems.size()
        ? this
        : new HostCertificates(now, usable, invalid);
  }

  private Map<String, String> fileByHost() {
    Map<String, String> byHost = new HashMap<>();
    byFile.forEach(
        (name, material) -> {
          if (!name.equals(WITHOUT_NAME)) {
            hosts(material.chain().get(0)).forEach(host -> byHost.put(host, name));
          }
        });
    return byHost;
  }

  /** Why the first invalid file is not used. */
  Optional<String> problem() {
    return problems.values().stream().findFirst();
  }

  private static Map<Path, Contents> contents(Path directory) {
    Map<Path, Contents> contents = new TreeMap<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, CERTIFICATES)) {
      for (Path file : found) {
        if (contents.size() == MAX_FILES) {
          LOG.warn("{} has more than {} files {}", directory, MAX_FILES, CERTIFICATES);
          break;
        }
        contents.put(file, new Contents(readable(file), readable(keyOf(file))));
      }
    } catch (IOException | DirectoryIteratorException e) {
      // such as /etc/ssl/private, where files may be readable but not listed
      LOG.debug("Cannot list {}; ignoring additional certificates", directory, e);
    }
    return contents;
  }

  /** Returns nothing for an unreadable file, which is then skipped as invalid. */
  private static byte[] readable(Path file) {
    try {
      return TlsContents.read(file);
    } catch (IOException e) {
      LOG.debug("Cannot read {}", file, e);
      return new byte[0];
    }
  }

  private static Path keyOf(Path certificate) {
    return certificate.resolveSibling(
        certificate.getFileName().toString().replaceAll("\\.crt$", ".key"));
  }

  private static List<String> hosts(X509Certificate certificate) {
    try {
      return certificate.getSubjectAlternativeNames().stream()
          .filter(name -> name.get(0).equals(DNS_NAME))
          .map(name -> ((String) name.get(1)).toLowerCase(Locale.ROOT))
          .toList();
    } catch (CertificateParsingException e) {
      throw new IllegalStateException("its role was read from these names", e);
    }
  }

  /** Finds a host by its name, or else by a wildcard for its first label. */
  static Optional<String> find(Map<String, String> byHost, String host) {
    String name = host.toLowerCase(Locale.ROOT);
    String wildcard = "*" + name.substring(Math.max(0, name.indexOf('.')));
    return Optional.ofNullable(byHost.getOrDefault(name, byHost.get(wildcard)));
  }

  boolean isEmpty() {
    return byFile.isEmpty();
  }

  /**
   * Returns key managers that choose between these and the node's own certificate for each
   * handshake.
   */
  KeyManagerFactory with(TlsMaterial own) {
    return new KeyManagerFactoryWrapper(new Chooser(own));
  }

  private final class Chooser extends X509ExtendedKeyManager {
    private static final String OWN = "own";

    private final TlsMaterial own;
    private final Map<String, String> byHost = fileByHost();

    Chooser(TlsMaterial own) {
      this.own = own;
      // so that no wildcard takes the names of the node itself
      hosts(own.chain().get(0)).forEach(host -> byHost.putIfAbsent(host, OWN));
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
      Optional<String> host =
          engine.getHandshakeSession() instanceof ExtendedSSLSession session
              ? NodeTls.serverNameOf(session)
              : Optional.empty();
      String file = host.map(name -> find(byHost, name).orElse(OWN)).orElse(WITHOUT_NAME);
      TlsMaterial chosen = byFile.get(file);
      if (chosen != null && fits(chosen, keyType)) {
        return file;
      }
      return fits(own, keyType) ? OWN : null;
    }

    /** Key types are named as {@code EC}, {@code EC_EC} or {@code RSASSA-PSS}. */
    private boolean fits(TlsMaterial material, String keyType) {
      return keyType.startsWith(material.key().getAlgorithm());
    }

    private TlsMaterial material(String alias) {
      return byFile.getOrDefault(alias, own);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return material(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return material(alias).key();
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, java.net.Socket socket) {
      return fits(own, keyType) ? OWN : null;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      return new String[] {OWN};
    }

    @Override
    public String chooseClientAlias(
        String[] keyTypes, Principal[] issuers, java.net.Socket socket) {
      return null; // only used by servers
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      return new String[0];
    }
  }
}
