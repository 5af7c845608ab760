package io.multiraft.operator.backup.storage;

import java.time.Duration;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/**
 * Ends the client's retries when a storage has never answered within the timeout. No work is lost
 * then, and the operator tries again itself, after it has reported the failure. For one thread.
 */
final class FirstAnswerDeadline implements ExecutionInterceptor {
  private final Duration timeout;
  private Long firstRequestNanos;
  private boolean hasAnswered;

  FirstAnswerDeadline(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  public void beforeTransmission(Context.BeforeTransmission request, ExecutionAttributes all) {
    if (firstRequestNanos == null) {
      firstRequestNanos = System.nanoTime();
    } else if (!hasAnswered && System.nanoTime() - firstRequestNanos >= timeout.toNanos()) {
      throw NonRetryableException.create("No answer within " + timeout.toSeconds() + " s");
    }
  }

  @Override
  public void afterTransmission(Context.AfterTransmission answer, ExecutionAttributes all) {
    hasAnswered = true;
  }
}
