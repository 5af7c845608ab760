package io.multiraft.bench.load;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The state machine of the systems that bring none: keys with their last value and how often they
 * were written. It keeps the commands as they come, and allocates nothing to overwrite a key, so
 * that the cost of a write is that of the system. Not thread-safe: it is used where its system
 * applies entries.
 */
public final class Registers {
  /** The last command for a key. Those with the same key are equal. */
  private static final class Register implements Comparable<Register> {
    private byte[] command;
    private long version;

    Register(byte[] command, long version) {
      this.command = command;
      this.version = version;
    }

    int valueOffset() {
      return 1 + (command[0] & 0xff);
    }

    @Override
    public int compareTo(Register other) {
      return Arrays.compare(command, 1, valueOffset(), other.command, 1, other.valueOffset());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Register register && compareTo(register) == 0;
    }

    @Override
    public int hashCode() {
      int hash = 0;
      for (int i = 1; i < valueOffset(); i++) {
        hash = 31 * hash + command[i];
      }
      return hash;
    }
  }

  private final Map<Register, Register> stored = new HashMap<>();
  private final Register wanted = new Register(null, 0);

  /** A command: the key's length in one byte, the key, the value. */
  public static byte[] command(byte[] key, byte[] value) {
    byte[] command = new byte[1 + key.length + value.length];
    command[0] = (byte) key.length;
    System.arraycopy(key, 0, command, 1, key.length);
    System.arraycopy(value, 0, command, 1 + key.length, value.length);
    return command;
  }

  /** Applies a {@link #command}, which must not be changed afterwards. */
  public void apply(byte[] command) {
    Register register = find(command);
    if (register == null) {
      add(command, 1);
    } else {
      register.command = command;
      register.version++;
    }
  }

  private Register find(byte[] command) {
    wanted.command = command;
    return stored.get(wanted);
  }

  private void add(byte[] command, long version) {
    Register register = new Register(command, version);
    stored.put(register, register);
  }

  /** The same as it is now; commands are shared and never changed. */
  public Registers copy() {
    Registers copy = new Registers();
    copy.addAll(this);
    return copy;
  }

  /** Adds keys that this does not have yet. */
  public void addAll(Registers others) {
    others.stored.keySet().forEach(register -> add(register.command, register.version));
  }

  /** Writes everything, equal states as equal bytes. */
  public void writeTo(DataOutput out) throws IOException {
    List<Register> sorted = stored.keySet().stream().sorted().toList();
    out.writeInt(sorted.size());
    for (Register register : sorted) {
      out.writeLong(register.version);
      out.writeInt(register.command.length);
      out.write(register.command);
    }
  }

  /** Replaces everything by what {@link #writeTo} wrote. */
  public void readFrom(DataInput in) throws IOException {
    stored.clear();
    for (int left = in.readInt(); left > 0; left--) {
      long version = in.readLong();
      byte[] command = new byte[in.readInt()];
      in.readFully(command);
      add(command, version);
    }
  }

  /** What is under a key: its version in eight bytes, then the value. */
  public byte[] read(byte[] key) {
    Register found = find(command(key, new byte[0]));
    if (found == null) {
      return new byte[Long.BYTES];
    }
    int valueBytes = found.command.length - found.valueOffset();
    return ByteBuffer.allocate(Long.BYTES + valueBytes)
        .putLong(found.version)
        .put(found.command, found.valueOffset(), valueBytes)
        .array();
  }

  /** Reads what {@link #read} answered. */
  public static Client.Stored stored(byte[] answer) {
    ByteBuffer in = ByteBuffer.wrap(answer);
    long version = in.getLong();
    byte[] value = new byte[in.remaining()];
    in.get(value);
    return new Client.Stored(version, value);
  }
}
