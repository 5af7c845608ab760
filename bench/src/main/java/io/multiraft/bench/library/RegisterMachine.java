package io.multiraft.bench.library;

import io.multiraft.bench.load.Registers;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;

/** The map that every system of the bench replicates. */
final class RegisterMachine implements StateMachine {
  private static final int FORMAT = 1;
  private static final byte[] DONE = {};
  private static final List<byte[]> ONE_DONE = List.of(DONE);

  private final Registers registers = new Registers();

  @Override
  public synchronized List<byte[]> apply(List<CommittedEntry> batch) { // reads come on others
    for (int i = 0; i < batch.size(); i++) {
      registers.apply(batch.get(i).payload());
    }
    return batch.size() == 1 ? ONE_DONE : Collections.nCopies(batch.size(), DONE);
  }

  @Override
  public boolean isQuick(List<CommittedEntry> batch) {
    return true;
  }

  @Override
  public synchronized byte[] query(byte[] key) {
    return registers.read(key);
  }

  @Override
  public synchronized Snapshot snapshot() {
    Registers kept = registers.copy();
    return new Snapshot() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(FORMAT);
        kept.writeTo(data);
        data.flush();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public synchronized void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    if (format != FORMAT) {
      throw new IOException("format " + format + " is not known");
    }
    registers.readFrom(data);
  }

  @Override
  public void close() {}
}
