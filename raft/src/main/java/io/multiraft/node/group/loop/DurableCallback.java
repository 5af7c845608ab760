package io.multiraft.node.group.loop;

import io.netty.channel.EventLoop;

/** Tells a group that one of its Readys is durable. Can be used again after it has run. */
final class DurableCallback implements Runnable {
  /** Where the group runs. */
  interface Loop {
    EventLoop eventLoop();

    void execute(LoopMember group, Runnable action);
  }

  private final Loop loop;
  private final LoopMember group;

  /** Of the Ready that is being persisted; 0 if there is none. */
  private long sequence;

  DurableCallback(Loop loop, LoopMember group) {
    this.loop = loop;
    this.group = group;
  }

  /** Returns a callback for this Ready: this one, unless it is still waiting. On the loop. */
  DurableCallback forReady(long readySequence) {
    DurableCallback free = sequence == 0 ? this : new DurableCallback(loop, group);
    free.sequence = readySequence;
    return free;
  }

  /** A log outside of the turn's batch calls this on a thread of its own. */
  @Override
  public void run() {
    if (!loop.eventLoop().inEventLoop()) {
      loop.execute(group, this);
      return;
    }
    long durable = sequence;
    sequence = 0;
    try {
      group.durable(durable);
    } catch (Throwable t) {
      group.crashed(FatalErrors.rethrowIfFatal(t));
    }
  }
}
