package io.multiraft.node.group.apply;

import io.multiraft.node.StateMachine;
import io.multiraft.node.raft.core.Prefetched;
import io.netty.util.AbstractReferenceCounted;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A reference-counted state machine, closed after the last reader has released it: a read must not
 * touch freed memory. Thread-safe.
 */
final class StateMachineRef extends AbstractReferenceCounted {
  @Prefetched private final StateMachine machine;
  private final Optional<DiskState> disk;
  private final Consumer<StateMachineRef> close;

  /**
   * @param disk the state machine's state, if it is on disk
   * @param close called once, on the thread that releases the last reference
   */
  StateMachineRef(StateMachine machine, Optional<DiskState> disk, Consumer<StateMachineRef> close) {
    this.machine = machine;
    this.disk = disk;
    this.close = close;
  }

  StateMachine machine() {
    return machine;
  }

  Optional<DiskState> disk() {
    return disk;
  }

  /** Returns a view of the state. One of a state on disk keeps the state machine open. */
  StateMachine.Snapshot snapshot() {
    StateMachine.Snapshot taken = machine.snapshot();
    if (disk.isEmpty()) {
      return taken;
    }
    retain();
    return new StateMachine.Snapshot() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        taken.writeTo(out);
      }

      @Override
      public void close() {
        try {
          taken.close();
        } finally {
          release();
        }
      }
    };
  }

  @Override
  protected void deallocate() {
    close.accept(this);
  }

  @Override
  public ReferenceCounted touch(Object hint) {
    return this;
  }
}
