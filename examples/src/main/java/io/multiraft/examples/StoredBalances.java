package io.multiraft.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.Codec;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.OnDiskStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/**
 * The same as {@link Balances}, but in an embedded database: for more accounts than fit into
 * memory, and without a replay of the whole log after a restart.
 */
public final class StoredBalances implements OnDiskStateMachine {
  private static final int FORMAT = 2;
  private static final String LAST_INDEX = "last index";
  private static final int MAX_UNSAVED_BYTES = 16 << 20;

  private MVStore store;
  private MVMap<String, Long> balances;
  private MVMap<String, Long> progress;
  private boolean hasPartOfBatch;

  @Override
  public long open(Path directory) {
    store =
        new MVStore.Builder()
            .fileName(directory.resolve("balances").toString())
            .autoCommitDisabled() // it might store half a batch
            .autoCommitBufferSize(0) // also when many changes wait
            .open();
    balances = store.openMap("balances");
    progress = store.openMap("progress");
    return progress.getOrDefault(LAST_INDEX, 0L);
  }

  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    List<byte[]> results = new ArrayList<>(batch.size());
    hasPartOfBatch = true;
    for (CommittedEntry entry : batch) {
      results.add(apply(new String(entry.payload(), UTF_8)).getBytes(UTF_8));
    }
    progress.put(LAST_INDEX, batch.get(batch.size() - 1).index());
    hasPartOfBatch = false;
    limitMemory();
    return results;
  }

  private void limitMemory() {
    if (store.getUnsavedMemory() > MAX_UNSAVED_BYTES) {
      store.commit();
    }
  }

  private String apply(String command) {
    String[] words = command.split(" ");
    if (words.length != 2 || !words[1].matches("-?[0-9]{1,9}")) {
      return "not a command: " + command;
    }
    return Long.toString(balances.merge(words[0], Long.parseLong(words[1]), Long::sum));
  }

  /** What is on an account; called beside {@link #apply}, on other threads. */
  public long balance(String name) {
    return balances.getOrDefault(name, 0L);
  }

  @Override
  public byte[] query(byte[] name) {
    return Long.toString(balance(new String(name, UTF_8))).getBytes(UTF_8);
  }

  /** Stores all batches since the last time, with their last index. */
  @Override
  public void sync() {
    store.commit();
    store.sync();
  }

  /** An old version of the database, which it keeps for as long as the snapshot is open. */
  @Override
  public Snapshot snapshot() {
    MVStore.TxCounter version = store.registerVersionUsage();
    MVMap<String, Long> kept = balances.openVersion(version.version);
    return new Snapshot() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(FORMAT);
        data.writeInt(kept.size());
        for (Map.Entry<String, Long> account : kept.entrySet()) {
          Codec.STRING.write(account.getKey(), data); // writeUTF ends at 64 KiB
          data.writeLong(account.getValue());
        }
        data.flush();
      }

      @Override
      public void close() {
        store.deregisterVersionUsage(version);
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    if (format != 1 && format != FORMAT) {
      throw new IOException("balances in format " + format);
    }
    for (int left = data.readInt(); left > 0; left--) {
      balances.put(format == 1 ? data.readUTF() : Codec.STRING.read(data), data.readLong());
      limitMemory();
    }
  }

  @Override
  public void close() {
    if (hasPartOfBatch) { // apply has thrown
      store.closeImmediately(); // stores nothing
    } else {
      store.close();
    }
  }
}
