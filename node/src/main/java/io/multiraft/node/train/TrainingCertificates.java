package io.multiraft.node.train;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** An authority with certificates for nodes and clients, made by Java's keytool. */
public final class TrainingCertificates {
  private static final String CLUSTER = "training";
  private static final String AUTHORITY = "authority";
  private static final int KEYTOOL_SECONDS = 120;

  /** By the names of their files. */
  private static final Map<String, String> ROLES =
      Map.of(
          "node",
          "node",
          "client",
          "client",
          "group",
          "group/default/" + TrainingLoad.GROUPS.get(0));

  private final Path directory;
  private final Path store;
  private final String password = UUID.randomUUID().toString();

  private TrainingCertificates(Path directory) {
    this.directory = directory;
    this.store = directory.resolve("keys.p12");
  }

  /**
   * Writes {@code ca.crt}, and a {@code .crt} and a {@code .key} for each of {@code node}, {@code
   * client} (of all groups) and {@code group} (a client of {@code group-1.default}). Replaces
   * earlier ones.
   */
  public static void write(Path directory) throws IOException, InterruptedException {
    TrainingCertificates made = new TrainingCertificates(directory);
    Files.deleteIfExists(made.store);
    made.issue(AUTHORITY, "-ext", "bc:c");
    for (Map.Entry<String, String> role : ROLES.entrySet()) {
      made.issueSigned(role.getKey(), role.getValue());
    }
    try {
      made.export();
    } catch (GeneralSecurityException e) {
      throw new IOException("keytool's certificates cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns the command line options of a node that uses the files in this directory. */
  public static List<String> nodeOptions(Path directory) {
    return List.of(
        "--tls-cert=" + directory.resolve("node.crt"),
        "--tls-key=" + directory.resolve("node.key"),
        "--tls-ca=" + directory.resolve("ca.crt"),
        "--cluster-name=" + CLUSTER);
  }

  private void issueSigned(String name, String role) throws IOException, InterruptedException {
    String names = "san=uri:multiraft://" + CLUSTER + "/" + role + ",ip:127.0.0.1";
    issue(name, "-signer", AUTHORITY, "-ext", names, "-ext", "eku=serverAuth,clientAuth");
  }

  private void issue(String name, String... options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("-genkeypair", "-alias", name, "-dname", "CN=" + name));
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-validity", "2"));
    command.addAll(List.of("-storetype", "PKCS12", "-keystore", store.toString()));
    command.addAll(List.of("-storepass:env", "STOREPASS"));
    command.addAll(List.of(options));
    ProcessBuilder builder = JdkTools.command("keytool", command);
    builder.environment().put("STOREPASS", password);
    JdkTools.run("keytool", builder, directory.resolve("keytool.log"), KEYTOOL_SECONDS);
  }

  private void export() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream input = Files.newInputStream(store)) {
      keys.load(input, password.toCharArray());
    }
    pem("ca.crt", "CERTIFICATE", keys.getCertificate(AUTHORITY).getEncoded());
    for (String name : ROLES.keySet()) {
      Certificate certificate = keys.getCertificate(name);
      pem(name + ".crt", "CERTIFICATE", certificate.getEncoded());
      pem(name + ".key", "PRIVATE KEY", keys.getKey(name, password.toCharArray()).getEncoded());
    }
  }

  private void pem(String file, String type, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(content);
    Files.writeString(
        directory.resolve(file),
        "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n".formatted(type, text));
  }
}
