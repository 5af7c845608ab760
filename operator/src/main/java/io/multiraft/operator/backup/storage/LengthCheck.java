package io.multiraft.operator.backup.storage;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Fails when a download ends before its Content-Length, which Java's HttpURLConnection reports as
 * an ordinary end. Names the storage when a download stalls or breaks.
 */
final class LengthCheck extends FilterInputStream {
  private final long expected;
  private long received;

  LengthCheck(InputStream in, long expected) {
    super(in);
    this.expected = expected;
  }

  private int count(int read) throws EOFException {
    if (read < 0 && received < expected) {
      throw new EOFException(
          "the storage closed the connection after %d of %d bytes".formatted(received, expected));
    }
    received += Math.max(0, read);
    return read;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read;
    try {
      read = super.read(into, offset, length);
    } catch (IOException e) {
      throw new IOException("the storage stopped sending after %d bytes".formatted(received), e);
    }
    return count(read);
  }
}
