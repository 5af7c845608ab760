package io.multiraft.node.machine;

import io.multiraft.Codec;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** How a program's state is saved: as a value that its codec writes. */
record SnapshotFormat<M, S>(
    Codec<S> codec,
    Function<? super M, ? extends S> take,
    BiConsumer<? super M, ? super S> restore) {

  /** Writes a state that was taken. */
  @FunctionalInterface
  interface Saved {
    void writeTo(DataOutput out) throws IOException;
  }

  Saved save(M state) {
    S saved = take.apply(state);
    return out -> codec.write(saved, out);
  }

  void restore(M empty, DataInput in) throws IOException {
    try {
      restore.accept(empty, codec.read(in));
    } catch (IOException | RuntimeException e) {
      throw new IOException("the program cannot restore its snapshot: " + e, e);
    }
  }
}
