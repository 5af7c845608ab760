package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.AsyncSemaphore;
import java.util.concurrent.Executor;

/** Shared by the {@link TailRewriter}s of a node. Thread-safe. */
public final class TailReads {
  private final AsyncSemaphore memory = new AsyncSemaphore(1);
  private final AsyncSemaphore thread = new AsyncSemaphore(1);
  private final Executor logReads;

  public TailReads(Executor logReads) {
    this.logReads = logReads;
  }

  /** Limits the tails that are being read and not staged yet. */
  AsyncSemaphore memory() {
    return memory;
  }

  /** Runs one read at a time, which leaves a thread for followers: a quorum may wait for them. */
  void execute(Runnable read) {
    thread.acquire(
        () ->
            logReads.execute(
                () -> {
                  read.run();
                  thread.release();
                }));
  }
}
