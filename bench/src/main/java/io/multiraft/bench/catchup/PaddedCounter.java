package io.multiraft.bench.catchup;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;

/** Counts its commands. Its snapshots are padded to any size, which takes no memory. */
final class PaddedCounter implements StateMachine {
  private static final int KIB = 1 << 10;

  private final int paddingKib;
  private volatile long count;

  PaddedCounter(int paddingKib) {
    this.paddingKib = paddingKib;
  }

  long count() {
    return count;
  }

  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    long before = count;
    count = before + batch.size();
    return Collections.nCopies(batch.size(), new byte[0]);
  }

  @Override
  public Snapshot snapshot() {
    long captured = count;
    return new Snapshot() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        byte[] padding = new byte[KIB];
        for (int i = 0; i < paddingKib; i++) {
          out.write(padding);
        }
        new DataOutputStream(out).writeLong(captured);
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    in.skipNBytes((long) paddingKib * KIB);
    count = new DataInputStream(in).readLong();
  }

  @Override
  public void close() {}
}
