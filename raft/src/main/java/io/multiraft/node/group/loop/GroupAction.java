package io.multiraft.node.group.loop;

/**
 * An action of a group that is its own place in the group's {@link Inbox}. For those of every
 * write, where a {@link Runnable} would be two more objects to allocate and to fetch from memory.
 * It must not be added again before it has run.
 */
public abstract class GroupAction {
  /** The action after this one in the inbox. */
  GroupAction next;

  /** Runs on the group's event loop. */
  protected abstract void run();

  /** Called instead of {@link #run} if the event loop has ended. Any thread. */
  void refuse() {}

  static GroupAction of(Runnable action) {
    return new GroupAction() {
      @Override
      protected void run() {
        action.run();
      }
    };
  }
}
