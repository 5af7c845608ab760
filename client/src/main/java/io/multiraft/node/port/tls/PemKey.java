package io.multiraft.node.port.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads unencrypted private keys in PEM: PKCS #8, PKCS #1 ({@code RSA PRIVATE KEY}) and SEC 1
 * ({@code EC PRIVATE KEY}). Needs no other class, since {@code kubectl raft} ships only this one.
 */
public final class PemKey {
  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN ((?:[A-Z0-9]+ )?)PRIVATE KEY-----(.*?)-----END \\1PRIVATE KEY-----",
          Pattern.DOTALL);
  private static final String MARKED_BEGIN = "\357\273\277-----BEGIN";
  private static final String ENCRYPTED_HEADER = "Proc-Type: 4,ENCRYPTED";

  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  private PemKey() {}

  /**
   * Reads the private key of a certificate.
   *
   * @param publicKey of the certificate, with the same algorithm
   * @throws IOException with a message for the user
   */
  public static PrivateKey read(String file, byte[] pem, PublicKey publicKey) throws IOException {
    Matcher block = BLOCK.matcher(new String(pem, StandardCharsets.ISO_8859_1));
    if (!block.find()) {
      throw new IOException(file + " contains no private key in PEM (-----BEGIN PRIVATE KEY-----)");
    }
    String format = block.group(1).strip();
    if (format.equals("ENCRYPTED") || block.group(2).contains(ENCRYPTED_HEADER)) {
      throw new IOException(
          file
              + " is encrypted with a password; write the key without one, as 'openssl pkey -in"
              + " encrypted.key -out tls.key' does");
    }
    try {
      byte[] encoded = Base64.getMimeDecoder().decode(block.group(2));
      byte[] pkcs8 =
          switch (format) {
            case "" -> encoded;
            case "RSA", "EC" -> toPkcs8(encoded, publicKey);
            default ->
                throw new IOException(
                    file
                        + " contains a key in the format "
                        + format
                        + "; PKCS #8, PKCS #1 and SEC 1 are taken");
          };
      return KeyFactory.getInstance(publicKey.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          file + " contains no " + publicKey.getAlgorithm() + " key, as the certificate needs", e);
    }
  }

  /** Removes what Java's parser of certificates refuses: private keys and byte-order marks. */
  public static byte[] strip(byte[] pem) {
    String text = new String(pem, StandardCharsets.ISO_8859_1).replace(MARKED_BEGIN, "-----BEGIN");
    return BLOCK.matcher(text).replaceAll("").getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * PKCS #8 is a version, the algorithm with its parameters, and the older format's bytes (RFC
   * 5958). The certificate's public key names the same algorithm and parameters.
   */
  private static byte[] toPkcs8(byte[] key, PublicKey publicKey) {
    byte[] version = element(INTEGER, new byte[] {0});
    return element(
        SEQUENCE, concat(version, algorithm(publicKey.getEncoded()), element(OCTET_STRING, key)));
  }

  /** The first element of a SubjectPublicKeyInfo (RFC 5280), as it stands there. */
  private static byte[] algorithm(byte[] publicKey) {
    int start = contentStart(publicKey, 0);
    int end = contentStart(publicKey, start) + contentLength(publicKey, start);
    return Arrays.copyOfRange(publicKey, start, end);
  }

  private static int contentStart(byte[] der, int element) {
    int length = der[element + 1] & 0xff;
    return element + 2 + (length < 0x80 ? 0 : length - 0x80);
  }

  private static int contentLength(byte[] der, int element) {
    int length = der[element + 1] & 0xff;
    if (length < 0x80) {
      return length;
    }
    int value = 0;
    for (int i = element + 2; i < contentStart(der, element); i++) {
      value = (value << 8) | (der[i] & 0xff);
    }
    return value;
  }

  private static byte[] element(int tag, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int lengthBytes = (Integer.SIZE - Integer.numberOfLeadingZeros(content.length) + 7) / 8;
    if (content.length >= 0x80) { // DER wants the shortest form
      out.write(0x80 + lengthBytes);
    }
    for (int i = Math.max(1, lengthBytes) - 1; i >= 0; i--) {
      out.write(content.length >>> (8 * i));
    }
    out.writeBytes(content);
    return out.toByteArray();
  }

  private static byte[] concat(byte[]... parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }
}
