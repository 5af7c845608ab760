package io.multiraft.node.log;

import java.util.concurrent.ThreadFactory;

/** The thread that writes a node's log, and another while there is work in the background. */
final class LogThread implements LogDriver {
  private final ThreadFactory factory;
  private Thread thread;
  private volatile Thread background;

  LogThread(ThreadFactory factory) {
    this.factory = factory;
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
    Thread next = factory.newThread(task);
    next.setName(next.getName() + "-background");
    next.start();
    background = next;
  }

  @Override
  public void awaitBackground() {
    if (background != null) {
      join(background);
    }
  }

  @Override
  public void awaitStopped() {
    join(thread);
    awaitBackground();
  }

  private static void join(Thread other) {
    boolean interrupted = false;
    while (other.isAlive() && Thread.currentThread() != other) {
      try {
        other.join();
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
