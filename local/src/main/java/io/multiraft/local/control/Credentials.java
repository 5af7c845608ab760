package io.multiraft.local.control;

import io.multiraft.local.files.LocalFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Credentials of a control plane: bearer tokens, and the key that signs service account tokens. The
 * API server creates its own serving certificate.
 */
record Credentials(
    String adminToken,
    String controllerManagerToken,
    Path tokenFile,
    Path serviceAccountKey,
    Path serviceAccountPublicKey) {
  private static final int TOKEN_BYTES = 32;
  private static final int CURVE_BITS = 256;
  private static final int PEM_LINE = 64;

  /** Creates new tokens, and the key unless it exists. */
  static Credentials in(Path directory) throws IOException {
    Files.createDirectories(directory);
    Path privateKey = directory.resolve("service-account.key");
    Path publicKey = directory.resolve("service-account.pub");
    if (!Files.exists(publicKey)) {
      KeyPair pair = newKeyPair();
      LocalFiles.writePrivate(privateKey, pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
      LocalFiles.writePrivate(publicKey, pem("PUBLIC KEY", pair.getPublic().getEncoded()));
    }
    String admin = token();
    String controllerManager = token();
    Path tokens = directory.resolve("tokens.csv");
    LocalFiles.writePrivate(
        tokens,
        admin
            + ",admin,admin,\"system:masters\"\n"
            + controllerManager
            + ",system:kube-controller-manager,kcm\n");
    return new Credentials(admin, controllerManager, tokens, privateKey, publicKey);
  }

  private static String token() {
    byte[] bytes = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** An RSA key would take seconds, without Java's optimizing compiler. */
  private static KeyPair newKeyPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(CURVE_BITS);
      return generator.generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java has no elliptic curves", e);
    }
  }

  private static String pem(String type, byte[] der) {
    String base64 =
        Base64.getMimeEncoder(PEM_LINE, "\n".getBytes(StandardCharsets.US_ASCII))
            .encodeToString(der);
    return "-----BEGIN " + type + "-----\n" + base64 + "\n-----END " + type + "-----\n";
  }
}
