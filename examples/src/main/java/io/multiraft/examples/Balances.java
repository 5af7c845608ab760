package io.multiraft.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.Codec;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Accounts and what is on them. A command is {@code name amount}; its result the new balance. */
public final class Balances implements StateMachine {
  private static final int FORMAT = 2;

  private final SortedMap<String, Long> balances = new TreeMap<>();

  @Override
  public synchronized List<byte[]> apply(List<CommittedEntry> batch) {
    List<byte[]> results = new ArrayList<>(batch.size());
    for (CommittedEntry entry : batch) {
      results.add(apply(new String(entry.payload(), UTF_8)).getBytes(UTF_8));
    }
    return results;
  }

  /** Never throws for what a client may send: every member would, and the group would fail. */
  private String apply(String command) {
    String[] words = command.split(" ");
    if (words.length != 2 || !words[1].matches("-?[0-9]{1,9}")) {
      return "not a command: " + command;
    }
    return Long.toString(balances.merge(words[0], Long.parseLong(words[1]), Long::sum));
  }

  /** What is on an account; for clients that are no members. */
  @Override
  public byte[] query(byte[] name) {
    return Long.toString(balance(new String(name, UTF_8))).getBytes(UTF_8);
  }

  /** What is on an account; called beside {@link #apply}, on other threads. */
  public synchronized long balance(String name) {
    return balances.getOrDefault(name, 0L);
  }

  @Override
  public synchronized Snapshot snapshot() {
    SortedMap<String, Long> kept = new TreeMap<>(balances);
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
      public void close() {}
    };
  }

  @Override
  public synchronized void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    if (format != 1 && format != FORMAT) {
      throw new IOException("balances in format " + format);
    }
    balances.clear();
    for (int left = data.readInt(); left > 0; left--) {
      balances.put(format == 1 ? data.readUTF() : Codec.STRING.read(data), data.readLong());
    }
  }

  @Override
  public void close() {}
}
