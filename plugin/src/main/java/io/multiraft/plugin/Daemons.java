package io.multiraft.plugin;

/** Threads that do not keep the program from ending. */
final class Daemons {
  private Daemons() {}

  static void start(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }
}
