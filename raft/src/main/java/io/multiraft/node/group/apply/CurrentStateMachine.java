package io.multiraft.node.group.apply;

import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.raft.core.Prefetched;
import io.netty.util.IllegalReferenceCountException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine that a group uses now. A new one refuses reads until it has everything that
 * clients may have read from the previous one. Used on the group's event loop, except for reads.
 */
final class CurrentStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(CurrentStateMachine.class);
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final String name;
  private final Supplier<StateMachine> factory;
  private final StateSource saved;
  private final WorkerPools pools;

  @Prefetched private volatile StateMachineRef ref;

  /** Whether reads are refused. Set before a new state machine is published. */
  private volatile boolean restoring = true;

  /** The index that the state machine must reach before it serves reads. */
  private long readableFrom = UNKNOWN;

  /**
   * @param name of the group, for messages
   * @param pools close the state machines
   */
  CurrentStateMachine(
      String name, Supplier<StateMachine> factory, StateSource saved, WorkerPools pools) {
    this.name = name;
    this.factory = factory;
    this.saved = saved;
    this.pools = pools;
    create();
  }

  private void create() {
    StateMachine machine = factory.get();
    Optional<DiskState> disk =
        machine instanceof OnDiskStateMachine onDisk
            ? Optional.of(new DiskState(onDisk, saved.directory()))
            : Optional.empty();
    // A state on disk needs no reservation: a node that stops waits for its directory.
    Executor closer = disk.isPresent() ? pools.stateLifecycle() : pools.closers().get();
    ref = new StateMachineRef(machine, disk, ended -> closer.execute(() -> close(ended)));
  }

  /**
   * Creates the next state machine, after {@link #close}.
   *
   * @param reachedIndex what the previous one had applied
   */
  void replace(long reachedIndex) {
    if (!restoring) {
      readableFrom = reachedIndex;
      restoring = true;
    }
    create();
  }

  /** Closes the state machine after its last reader. Also on the worker of its last task. */
  void close() {
    ref.release();
  }

  private void close(StateMachineRef ended) {
    try {
      if (ended.disk().isPresent()) {
        ended.disk().get().close();
      } else {
        ended.machine().close();
      }
    } catch (Throwable t) {
      LOG.warn("Failed to close the state machine of {}", name, FatalErrors.rethrowIfFatal(t));
    }
  }

  StateMachineRef ref() {
    return ref;
  }

  /** Any thread. */
  StateMachine machine() {
    return ref.machine();
  }

  /** The state on disk, if the state machine keeps it there. */
  Optional<DiskState> disk() {
    return ref.disk();
  }

  /** Serves reads once this index is applied; only the first call has an effect. */
  void readableFrom(long index) {
    if (readableFrom == UNKNOWN) {
      readableFrom = index;
    }
  }

  /** The state machine has applied everything up to this index. */
  void reached(long index) {
    if (restoring && index >= readableFrom) {
      restoring = false;
    }
  }

  /**
   * The state machine, if it may serve reads. Any thread.
   *
   * @throws RaftException while a new state machine catches up with the previous one
   */
  StateMachineRef readable() {
    StateMachineRef now = ref; // read first, so that a new one is seen as restoring
    if (restoring) {
      throw new RaftException(
          Reason.STOPPED, "the state machine of " + name + " is being restored");
    }
    return now;
  }

  /** Runs a query, and keeps the state machine open until it returns. Any thread. */
  <T> T read(Function<? super StateMachine, ? extends T> query) {
    StateMachineRef asked = readable();
    try {
      asked.retain();
    } catch (IllegalReferenceCountException e) {
      throw new RaftException(Reason.STOPPED, "the state machine of " + name + " is closed", e);
    }
    try {
      return query.apply(asked.machine());
    } finally {
      asked.release();
    }
  }
}
