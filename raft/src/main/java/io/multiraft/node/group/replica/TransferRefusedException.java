package io.multiraft.node.group.replica;

/** The cause of a failed leadership transfer if the members that were asked have refused it. */
public final class TransferRefusedException extends Exception {
  private static final long serialVersionUID = 1;

  TransferRefusedException() {
    super("leadership was refused; the other members may be stopping");
  }
}
