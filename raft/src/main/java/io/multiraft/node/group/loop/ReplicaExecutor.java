package io.multiraft.node.group.loop;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs actions of a replica on its event loop until the replica stops. Any thread. */
public final class ReplicaExecutor {
  private final LoopMember group;
  private final Inbox inbox;
  private final GroupEventLoop loop;
  private boolean stopped;
  private boolean gathered;

  public ReplicaExecutor(LoopMember group, GroupEventLoop loop) {
    this.group = group;
    this.inbox = group.inbox();
    this.loop = loop;
  }

  /** There are commands or reads for the core, to be handed over at the end of the turn. */
  public void gathered() {
    gathered = true;
  }

  /** Whether {@link #gathered} was called since the last call. On the loop, like it. */
  public boolean takeGathered() {
    boolean was = gathered;
    gathered = false;
    return was;
  }

  /** Schedules handling of the core's next Ready. On the loop. */
  public void markDirty() {
    loop.markDirty(group);
  }

  public long nanoTime() {
    return loop.nanoTime();
  }

  /** See {@link GroupEventLoop#stepNanos}. Only in an action. */
  public long stepNanos() {
    return loop.stepNanos();
  }

  /** Runs an action and then handles the core's Readys, unless the replica has stopped. */
  public void execute(Runnable action) {
    execute(action, stoppedAlready -> {});
  }

  /**
   * Like {@link #execute(Runnable)}; {@code refused} receives an exception if the replica has
   * stopped.
   */
  public void execute(Runnable action, Consumer<RaftException> refused) {
    submit(new Call(action, refused, false));
  }

  /** Like {@link #execute(Runnable, Consumer)} for a call that may time out. */
  public void call(Runnable action, Consumer<RaftException> refused) {
    submit(new Call(action, refused, true));
  }

  private final class Call extends GroupAction {
    private final Runnable action;
    private final Consumer<RaftException> refused;
    private final boolean mayTimeOut;

    Call(Runnable action, Consumer<RaftException> refused, boolean mayTimeOut) {
      this.action = action;
      this.refused = refused;
      this.mayTimeOut = mayTimeOut;
    }

    @Override
    protected void run() {
      if (stopped) {
        refuse();
        return;
      }
      action.run();
      loop.markDirty(group);
      if (mayTimeOut) {
        loop.markWaiting(group);
      }
    }

    @Override
    void refuse() {
      refused.accept(new RaftException(Reason.STOPPED, group + " has stopped"));
    }
  }

  /**
   * Passes a response of another member to the core, unless this replica has stopped.
   *
   * @param taking handles the response; returns whether the core may have a new Ready
   */
  public void handleResponse(BooleanSupplier taking) {
    loop.execute(
        group,
        () -> {
          if (!stopped && taking.getAsBoolean()) {
            loop.markDirty(group);
          }
        });
  }

  /** Runs an action, also if the replica has stopped. It asks for Readys by itself. */
  public void submit(GroupAction action) {
    loop.execute(inbox, action);
  }

  /** On the loop, like {@link #stop}. */
  public boolean isStopped() {
    return stopped;
  }

  public void stop() {
    stopped = true;
  }

  @Override
  public String toString() {
    return group.toString();
  }
}
