package io.multiraft.operator.kubernetes;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The hash with which the operator recognizes content. */
public final class Sha256 {
  private Sha256() {}

  public static MessageDigest create() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
