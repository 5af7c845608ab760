package io.multiraft.node;

/**
 * Runs the command {@code multiraft-node}, for scripts that name its class of 0.1.0. It is in this
 * jar because only one module can have the package; the command is in {@code multiraft-node}.
 */
public final class Main {
  private Main() {}

  /** Runs a node and exits with it. */
  public static void main(String[] args) throws ReflectiveOperationException {
    Class.forName("io.multiraft.node.process.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) args);
  }
}
