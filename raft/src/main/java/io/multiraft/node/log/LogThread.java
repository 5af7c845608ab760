package io.multiraft.node.log;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The thread that writes a node's log, and another while there is work in the background. */
final class LogThread implements LogDriver {
  private static final int IDLE_SECONDS = 10;

  private final ThreadFactory factory;
  private final ExecutorService background;
  private Thread thread;

  LogThread(ThreadFactory factory) {
    this.factory = factory;
    background =
        new ThreadPoolExecutor(
            0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
  }

  @Override
  public void start(Steps steps) {
    thread = factory.newThread(() -> run(steps));
    thread.start();
  }

  private static void run(Steps steps) {
    while (!steps.isStopped()) {
      steps.awaitWork();
      steps.write();
      steps.sync();
    }
  }

  @Override
  public void workAvailable() {
    // awaitWork() notices by itself
  }

  @Override
  public void runInBackground(Runnable task) {
    background.execute(task);
  }

  @Override
  public void awaitStopped() {
    boolean interrupted = false;
    while (!background.isTerminated() && Thread.currentThread() != thread) {
      try {
        thread.join();
        background.shutdown();
        background.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }
}
