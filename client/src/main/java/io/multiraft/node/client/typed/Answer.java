package io.multiraft.node.client.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.Codec;
import io.multiraft.CommandRejectedException;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import java.util.concurrent.CompletableFuture;

/**
 * The program's future for a request. It is also the task that completes it, to save an object for
 * each.
 */
final class Answer<R> extends CompletableFuture<R> implements Runnable {
  private final Codec<R> codec;
  private final Scheduler scheduler;
  private byte[] result;
  private RuntimeException failure;

  Answer(Codec<R> codec, Scheduler scheduler) {
    this.codec = codec;
    this.scheduler = scheduler;
  }

  void succeed(byte[] encoded) {
    result = encoded;
    scheduler.execute(this);
  }

  void fail(RuntimeException why) {
    failure = why;
    scheduler.execute(this);
  }

  /** On the program's executor, since the codec and continuations are the program's. */
  @Override
  public void run() {
    if (failure != null) {
      completeExceptionally(failure);
      return;
    }
    switch (result.length == 0 ? -1 : result[0]) {
      case Result.DONE -> completeDone();
      case Result.REJECTED -> completeExceptionally(new CommandRejectedException(reason()));
      case Result.NOT_UNDERSTOOD ->
          completeExceptionally(new RaftClientException(Kind.PERMANENT, reason()));
      default ->
          completeExceptionally(
              new RaftClientException(
                  Kind.UNKNOWN_OUTCOME,
                  "the group's state machine was not made with StateMachineBuilder"));
    }
  }

  private String reason() {
    return new String(result, 1, result.length - 1, UTF_8);
  }

  private void completeDone() {
    R value;
    try {
      value = PayloadReader.read(result, 1, codec);
    } catch (Throwable e) { // also Errors of the program's codec: nothing else would end the call
      RaftClientException unreadable =
          new RaftClientException(Kind.UNKNOWN_OUTCOME, "executed, but the result is unreadable");
      unreadable.initCause(e);
      completeExceptionally(unreadable);
      return;
    }
    complete(value);
  }
}
