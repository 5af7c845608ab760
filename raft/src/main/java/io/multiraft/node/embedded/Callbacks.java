package io.multiraft.node.embedded;

import io.multiraft.node.client.typed.CallbackThreads;
import io.multiraft.node.group.loop.BatchingExecutor;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs what belongs to the embedding program on its executor, so that a continuation that blocks
 * delays no group. Thread-safe.
 */
public final class Callbacks implements Executor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);

  private final Executor executor;

  /** The threads to end with the node; empty if the executor is the program's. */
  private final Optional<CallbackThreads> ownThreads;

  private Callbacks(Executor executor, Optional<CallbackThreads> ownThreads) {
    this.executor = executor;
    this.ownThreads = ownThreads;
  }

  /** Uses an executor of the program, which is never shut down here. */
  public static Callbacks on(Executor executor) {
    return new Callbacks(executor, Optional.empty());
  }

  /**
   * Uses threads of its own.
   *
   * @param name prefix of the thread names
   */
  public static Callbacks onOwnThreads(String name) {
    CallbackThreads threads = new CallbackThreads(name);
    return new Callbacks(threads, Optional.of(threads));
  }

  /** Replaces own threads that are all blocked, for as long as this event loop runs. */
  public void watchFrom(EventLoop loop) {
    ownThreads.ifPresent(threads -> threads.watchFrom(loop));
  }

  /**
   * Returns a view for the results of requests, which these event loops pass on in batches. An
   * executor of the program still gets each task by itself.
   */
  public Callbacks batching(List<EventLoop> loops) {
    return ownThreads.isEmpty()
        ? this
        : on(new BatchingExecutor(loops, tasks -> SharedTasks.execute(tasks, this)));
  }

  /** Runs a task, elsewhere if the executor refuses it: nobody may wait for it in vain. */
  @Override
  public void execute(Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("The executor for callbacks refuses tasks; using the JVM's", e);
      CompletableFuture.runAsync(task);
    }
  }

  /**
   * Returns a future with the same outcome, completed on the executor. Cancelling it has no effect
   * on the given one.
   */
  public <T> CompletableFuture<T> completing(CompletableFuture<T> future) {
    CompletableFuture<T> result = new CompletableFuture<>();
    future.whenComplete((value, failure) -> execute(() -> complete(result, value, failure)));
    return result;
  }

  private static <T> void complete(CompletableFuture<T> result, T value, Throwable failure) {
    if (failure == null) {
      result.complete(value);
    } else {
      result.completeExceptionally(cause(failure));
    }
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Ends the threads, if they are not the program's, after the tasks that are waiting. */
  @Override
  public void close() {
    ownThreads.ifPresent(CallbackThreads::shutdown);
  }
}
