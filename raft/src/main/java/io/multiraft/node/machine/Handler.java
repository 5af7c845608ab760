package io.multiraft.node.machine;

import io.multiraft.Codec;
import io.multiraft.CommandRejectedException;
import io.multiraft.node.client.typed.PayloadReader;
import io.multiraft.node.client.typed.PayloadWriter;
import io.multiraft.node.client.typed.Result;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a program does for a command or query.
 *
 * @param name for messages
 * @param warned whether an unreadable argument was logged
 */
record Handler<M, A, R>(
    String name,
    Codec<A> argument,
    Codec<R> result,
    BiFunction<? super M, ? super A, ? extends R> function,
    AtomicBoolean warned) {
  private static final Logger LOG = LoggerFactory.getLogger(Handler.class);

  boolean hasCodecsOf(Handler<?, ?, ?> other) {
    return argument == other.argument && result == other.result;
  }

  /**
   * Calls the function, unless the argument cannot be read.
   *
   * @param from where the argument begins
   * @return a {@link Result}
   * @throws RuntimeException if the function throws it; the state may then be half changed
   */
  byte[] call(M state, byte[] payload, int from) {
    A value;
    try {
      value = PayloadReader.read(payload, from, argument);
    } catch (IOException | RuntimeException e) {
      if (!warned.getAndSet(true)) {
        LOG.warn(
            "Refusing {}: its argument cannot be read. If its codec was changed, what an earlier"
                + " release did with it may be missing from the state. This is logged once",
            name,
            e);
      }
      // without the exception's message, which other Java releases may word differently
      return Result.notUnderstood("the argument of " + name + " cannot be read");
    }
    R returned;
    try {
      returned = function.apply(state, value);
    } catch (CommandRejectedException e) {
      return Result.rejected(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "the handler of "
              + name
              + " threw "
              + e
              + "; to refuse a request, it must throw CommandRejectedException",
          e);
    }
    PayloadWriter writer = PayloadWriter.begin();
    try {
      writer.out().writeByte(Result.DONE);
      result.write(returned, writer.out());
    } catch (IOException | RuntimeException e) {
      throw new IllegalStateException("cannot write the result of " + name, e);
    }
    return writer.finish();
  }
}
