package io.multiraft.node.client.typed;

import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import java.util.concurrent.TimeUnit;

/**
 * A request that is sent again after passing failures, until the caller's patience ends. Its
 * attempts follow one another, so it needs no lock.
 */
abstract class RepeatedCall implements Runnable {
  private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final int MAX_DOUBLINGS = 6;

  private final GroupChannel channel;
  private final Scheduler scheduler;
  private final Answer<?> answer;
  private final long deadlineNanos;
  private int failures;

  /** The failure of the last attempt that may have been executed; null if there is none. */
  private RuntimeException uncertain;

  RepeatedCall(GroupChannel channel, Scheduler scheduler, Answer<?> answer, long patienceNanos) {
    this.channel = channel;
    this.scheduler = scheduler;
    this.answer = answer;
    this.deadlineNanos = scheduler.nanoTime() + patienceNanos;
  }

  /** Makes an attempt, whose outcome goes to {@link #onOutcome}. */
  @Override
  public abstract void run();

  /** The call is over, and the caller learns its outcome next. */
  abstract void over();

  /** The call is repeated for the first time. */
  void onRepeated() {}

  final boolean wasRepeated() {
    return failures > 0;
  }

  final boolean isUncertain() {
    return uncertain != null;
  }

  void onOutcome(byte[] result, Throwable failure) {
    if (failure == null) {
      over();
      answer.succeed(result);
      return;
    }
    RuntimeException known = channel.toClientException(failure);
    boolean mayBeExecuted =
        known instanceof RaftClientException client && client.kind() == Kind.UNKNOWN_OUTCOME;
    if (mayBeExecuted) {
      uncertain = known;
    }
    if (mayBeExecuted || TypedGroup.isPassing(known)) {
      repeat(known);
    } else {
      fail(known);
    }
  }

  /** Tries again after a while, at the deadline at the latest. */
  final void repeat(RuntimeException failure) {
    long leftNanos = deadlineNanos - scheduler.nanoTime();
    if (channel.isClosed() || leftNanos <= 0) {
      fail(failure);
    } else {
      if (!wasRepeated()) {
        onRepeated();
      }
      long backoffNanos = MIN_BACKOFF_NANOS << Math.min(failures++, MAX_DOUBLINGS);
      scheduler.schedule(this, Math.min(backoffNanos, leftNanos));
    }
  }

  /** Fails the call for good. An earlier attempt may have been executed all the same. */
  final void fail(RuntimeException failure) {
    over();
    boolean says =
        failure instanceof RaftClientException known && known.kind() == Kind.UNKNOWN_OUTCOME;
    answer.fail(
        isUncertain() && !says
            ? new RaftClientException(
                Kind.UNKNOWN_OUTCOME,
                failure.getMessage() + "; earlier attempt: " + uncertain.getMessage())
            : failure);
  }
}
