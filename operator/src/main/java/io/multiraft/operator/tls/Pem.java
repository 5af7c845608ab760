package io.multiraft.operator.tls;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.util.encoders.DecoderException;

/** Certificates and keys as text, the way Secrets and files hold them. */
public final class Pem {
  /** Its label and its content, wherever it is in a text: as nodes look for a key. */
  private static final Pattern KEY =
      Pattern.compile(
          "-----BEGIN ((?:[A-Z0-9]+ )?PRIVATE KEY)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  private Pem() {}

  static String of(X509Certificate certificate) {
    return write(certificate);
  }

  /** PKCS #8, which every program reads. */
  static String of(PrivateKey key) {
    try {
      return write(new JcaPKCS8Generator(key, null));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String write(Object object) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(object);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // a writer into memory does not fail
    }
    return text.toString();
  }

  /**
   * The first certificate of a text.
   *
   * @throws GeneralSecurityException if it begins with something else
   */
  static X509Certificate certificate(String text) throws GeneralSecurityException {
    if (read(text) instanceof X509CertificateHolder holder) {
      return new JcaX509CertificateConverter().getCertificate(holder);
    }
    throw new GeneralSecurityException("no certificate in PEM");
  }

  /**
   * The key of a text: in PKCS #8, PKCS #1 or SEC 1, as OpenSSL and cert-manager write them.
   *
   * @throws GeneralSecurityException saying what the text holds in its place
   */
  public static PrivateKey key(String text) throws GeneralSecurityException {
    Matcher block = KEY.matcher(text);
    if (!block.find()) {
      throw new GeneralSecurityException("no private key in PEM");
    }
    String label = block.group(1);
    String content = block.group(2).strip();
    String alone = "-----BEGIN " + label + "-----\n" + content + "\n-----END " + label + "-----";
    JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
    try (PEMParser parser = new PEMParser(new StringReader(alone))) {
      Object found = parser.readObject();
      if (found instanceof PrivateKeyInfo info) {
        return converter.getPrivateKey(info);
      }
      if (found instanceof PEMKeyPair pair) {
        return converter.getPrivateKey(pair.getPrivateKeyInfo());
      }
      if (found instanceof PEMEncryptedKeyPair || found instanceof PKCS8EncryptedPrivateKeyInfo) {
        throw new GeneralSecurityException("a key that is encrypted with a password");
      }
    } catch (PEMException e) {
      throw new GeneralSecurityException("a key of an unknown kind", e);
    } catch (IOException | DecoderException e) {
      throw new GeneralSecurityException("something that is not in PEM: " + e.getMessage(), e);
    }
    throw new GeneralSecurityException("no private key in PEM");
  }

  /** Removes what Java's parser of certificates refuses: private keys and byte-order marks. */
  public static String strip(String text) {
    return KEY.matcher(text).replaceAll("").replace("\uFEFF", "");
  }

  private static Object read(String text) throws GeneralSecurityException {
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      return parser.readObject();
    } catch (IOException | DecoderException e) {
      throw new GeneralSecurityException("not in PEM: " + e.getMessage(), e);
    }
  }
}
