package io.multiraft.node.simulation;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import io.multiraft.node.UrgentCommands;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** A group's state: registers, and every command that was ever applied, so that it can be asked. */
class Registers implements StateMachine, UrgentCommands {
  /** Value of a register that was never written. */
  static final long NOTHING = 0;

  static final int URGENT_KEY = 1;

  /** Sees what is applied. */
  interface Witness {
    void applied(long index, long term, Command command);
  }

  private final Witness witness;
  private final TreeMap<Integer, Long> values = new TreeMap<>();
  private final List<Long> applied = new ArrayList<>();
  private Boolean watched;
  private long hidden;
  private int paddingBytes;
  private long lastIndex;
  private LongConsumer onThrow;

  /** Null unless it is slow. */
  private Runnable slowWork;

  Registers(Witness witness) {
    this.witness = witness;
  }

  long value(int key) {
    return values.getOrDefault(key, NOTHING);
  }

  /** Every write applied, in order. */
  List<Long> applied() {
    return applied;
  }

  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    if (slowWork != null) {
      slowWork.run();
    }
    List<byte[]> results = new ArrayList<>();
    for (CommittedEntry entry : batch) {
      Command command = Command.decode(entry.payload());
      witness.applied(entry.index(), entry.term(), command);
      put(entry.index(), command);
      results.add(ByteBuffer.allocate(8).putLong(entry.index()).array());
      if (onThrow != null) {
        onThrow.accept(batch.get(batch.size() - 1).index());
        throw new IllegalStateException("asked to throw");
      }
    }
    return results;
  }

  /** Now and then, so that batches are applied on event loops and by workers. */
  @Override
  public boolean isQuick(List<CommittedEntry> batch) {
    return slowWork == null && applied.size() / 8 % 2 == 0;
  }

  /** From now on, workers apply each batch and run this. */
  void slowDown(Runnable work) {
    slowWork = work;
  }

  @Override
  public boolean isUrgent(byte[] command) {
    return command.length >= Integer.BYTES && ByteBuffer.wrap(command).getInt() == URGENT_KEY;
  }

  void put(long index, Command command) {
    values.put(command.key(), command.value());
    applied.add(command.value());
    lastIndex = index;
  }

  /** The last command that was applied since the machine was made. */
  long lastIndex() {
    return lastIndex;
  }

  /**
   * The next batch ends with a throw behind its first command.
   *
   * @param told the index of its last one then
   */
  void throwNext(LongConsumer told) {
    onThrow = told;
  }

  /** Tells one that is to throw from the one that replaces it. */
  @Override
  public boolean acceptsRaftClients() {
    return onThrow == null;
  }

  /** Makes its snapshots so much larger. */
  void padSnapshots(int bytes) {
    paddingBytes = bytes;
  }

  /** What nobody can read changes. */
  void spoil() {
    hidden++;
  }

  @Override
  public long stateHash() {
    return values.hashCode() + hidden;
  }

  /** Now and then, so that leaders tell some followers at once and others later. */
  @Override
  public boolean isWatched() {
    return watched != null ? watched : applied.size() / 16 % 2 == 0;
  }

  /** Replaces "now and then" by a fixed answer. */
  void setWatched(boolean isWatched) {
    watched = isWatched;
  }

  @Override
  public int comparisonFormat() {
    return 1;
  }

  @Override
  public Snapshot snapshot() {
    TreeMap<Integer, Long> keptValues = new TreeMap<>(values);
    List<Long> keptApplied = List.copyOf(applied);
    return new Snapshot() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(keptValues.size());
        for (var entry : keptValues.entrySet()) {
          data.writeInt(entry.getKey());
          data.writeLong(entry.getValue());
        }
        data.writeInt(keptApplied.size());
        for (long value : keptApplied) {
          data.writeLong(value);
        }
        data.write(new byte[paddingBytes]);
        data.flush();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    values.clear();
    applied.clear();
    for (int left = data.readInt(); left > 0; left--) {
      values.put(data.readInt(), data.readLong());
    }
    for (int left = data.readInt(); left > 0; left--) {
      applied.add(data.readLong());
    }
    data.readAllBytes(); // the padding
  }

  @Override
  public void close() {}
}
