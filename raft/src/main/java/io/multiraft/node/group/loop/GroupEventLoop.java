package io.multiraft.node.group.loop;

import io.multiraft.node.log.Batch;
import io.multiraft.node.log.NodeLog;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Drives all groups that are pinned to one event loop. Each turn visits the groups with pending
 * actions: it runs these, and collects at once what the group wants to persist, while the group is
 * in the processor's caches. All of that goes to the log as one batch. A group with more work than
 * a slice continues after the others. Actions may be added from any thread; everything else runs on
 * the loop.
 */
public final class GroupEventLoop implements DurableCallback.Loop {
  private static final int MAX_ACTIONS_PER_SLICE = 1_024;
  private static final long MAX_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long MAX_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
  private static final int MIN_GROUPS_PER_TURN = 64;
  private static final int MAX_PER_VISIT = 256;
  private static final int TIMER_STEPS_PER_HEARTBEAT = 10;
  private static final int MAX_ELECTIONS = 64;
  private static final int ELECTION_HEARTBEATS = 5;
  private static final int MAX_WAKES = 128;

  /** A node that has just started answers slowly, and more groups would slow it further. */
  private static final int WAKE_HEARTBEATS = 20;

  /** Only a compaction was written. */
  private static void ignore() {}

  private final EventLoop loop;
  private final LongSupplier clock;
  private final NodeLog log;
  private final Consumer<Throwable> onFatal;
  private final TimerQueue timers;
  private final GroupLimiter electionLimiter;
  private final GroupLimiter wakeLimiter;
  private final RunQueue queued = new RunQueue();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Set<LoopMember> groups = new LinkedHashSet<>();
  private final Queue<LoopMember> dirty = new ArrayDeque<>();
  private final Queue<LoopMember> waiting = new ArrayDeque<>();
  private final LongAdder longSlices = new LongAdder();
  private final Prefetcher prefetcher = new Prefetcher();
  private final Runnable afterSync = this::beginStep;

  /** Gets what the groups persist in the current turn, or the next. */
  private Batch batch;

  private boolean inTurn;
  private long turns;

  /** A turn has failed, and what its groups had staged is lost. */
  private boolean writesLost;

  /** See {@link #stepNanos()}. */
  private long stepNanos;

  private long sliceStartNanos;

  /** Duration of the turns since the loop last handled its sockets and timers. */
  private long busyNanos;

  private volatile long lastTurnNanos;

  /** The loop's thread has ended, and actions are refused. */
  private volatile boolean ended;

  /**
   * @param clock the node's clock
   * @param onFatal receives errors that no single group caused. They lose what other groups staged
   *     in the same turn, so the process must end
   */
  public GroupEventLoop(
      EventLoop loop,
      LongSupplier clock,
      NodeLog log,
      long heartbeatNanos,
      Consumer<Throwable> onFatal) {
    this.loop = loop;
    this.log = log;
    this.batch = new Batch(loop).onDurable(afterSync);
    this.onFatal = onFatal;
    this.clock = clock;
    this.lastTurnNanos = clock.getAsLong();
    this.timers =
        new TimerQueue(loop, clock, Math.max(1, heartbeatNanos / TIMER_STEPS_PER_HEARTBEAT));
    this.electionLimiter =
        new GroupLimiter(this, MAX_ELECTIONS, ELECTION_HEARTBEATS * heartbeatNanos);
    this.wakeLimiter = new GroupLimiter(this, MAX_WAKES, WAKE_HEARTBEATS * heartbeatNanos);
    scheduleWithFixedDelay(heartbeatNanos, this::sweep);
  }

  /** Runs a check periodically on this loop; an exception ends the process. */
  public ScheduledFuture<?> scheduleWithFixedDelay(long nanos, Runnable check) {
    return loop.scheduleWithFixedDelay(() -> runOrFail(check), nanos, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public EventLoop eventLoop() {
    return loop;
  }

  public TimerQueue timers() {
    return timers;
  }

  /**
   * Limits concurrent elections. When thousands of groups lose their leader at once, their vote
   * requests would occupy the loops of all nodes for longer than an election timeout: votes would
   * arrive after the next campaign has begun, and nobody would win.
   */
  public GroupLimiter electionLimiter() {
    return electionLimiter;
  }

  /** Limits the quiescent leaders that are awake because a node has returned. */
  public GroupLimiter wakeLimiter() {
    return wakeLimiter;
  }

  /** The node's clock. Any thread. */
  public long nanoTime() {
    return clock.getAsLong();
  }

  /**
   * The node's clock when the current action began, without the cost of reading it again. Leases
   * rely on this time not being before the action was added. In {@link LoopMember#collect} that
   * holds for all actions that have run, and in {@link LoopMember#durable} for the end of the sync.
   * Anywhere else it may be of any age.
   */
  public long stepNanos() {
    return stepNanos;
  }

  /** When the loop last made progress, by the node's clock; now, if called on the loop. */
  public long lastTurnNanos() {
    return loop.inEventLoop() ? clock.getAsLong() : lastTurnNanos;
  }

  /** The node's clock as of the last heartbeat interval; cheaper than reading it. Any thread. */
  public long coarseNanoTime() {
    return lastTurnNanos;
  }

  /** Number of times a group exceeded its time slice. Any thread. */
  public long longSlices() {
    return longSlices.sum();
  }

  /** Adds a group to this loop. Any thread. */
  public void add(LoopMember group) {
    execute(group, () -> groups.add(group));
  }

  /** Removes a stopped group. On the loop. */
  public void remove(LoopMember group) {
    groups.remove(group);
  }

  /**
   * Visits every group of the given type, spread over several turns. Any thread.
   *
   * @param after runs after the last one
   */
  public <T> void forEachGroup(Class<T> type, Consumer<? super T> action, Runnable after) {
    loop.execute(
        () ->
            visit(
                List.copyOf(groups).iterator(),
                group -> {
                  if (type.isInstance(group)) {
                    runGuarded(group, () -> action.accept(type.cast(group)));
                  }
                },
                after));
  }

  /**
   * Visits some elements, then lets the loop handle sockets and timers before the next ones. On the
   * loop.
   */
  public <T> void visit(Iterator<T> rest, Consumer<? super T> action, Runnable after) {
    long endNanos = clock.getAsLong() + MAX_TURN_NANOS;
    for (int i = 0; i < MAX_PER_VISIT && rest.hasNext() && clock.getAsLong() - endNanos < 0; i++) {
      action.accept(rest.next());
    }
    if (rest.hasNext()) {
      loop.schedule(() -> visit(rest, action, after), 0, TimeUnit.NANOSECONDS);
    } else {
      after.run();
    }
  }

  /** Runs an action of a group in one of the next turns; an exception stops only that group. */
  @Override
  public void execute(LoopMember group, Runnable action) {
    execute(group.inbox(), GroupAction.of(action));
  }

  /** Like {@link #execute(LoopMember, Runnable)}, without an object of its own. */
  public void execute(Inbox inbox, GroupAction action) {
    if (inbox.add(action)) {
      if (loop.inEventLoop()) {
        queued.add(inbox);
      } else {
        queued.addFromAnyThread(inbox);
      }
      if (ended) {
        refuseQueued();
      } else {
        schedule();
      }
    }
  }

  /** Once the loop's thread has ended, refuses the actions that are left and all later ones. */
  public void refuseActionsWhenEnded() {
    loop.terminationFuture()
        .addListener(
            terminated -> {
              ended = true;
              refuseQueued();
            });
  }

  private void refuseQueued() {
    List<GroupAction> left = new ArrayList<>();
    synchronized (queued) { // in place of the loop's thread
      for (Inbox inbox = queued.poll(); inbox != null; inbox = queued.poll()) {
        do {
          for (GroupAction action = inbox.poll(); action != null; action = inbox.poll()) {
            left.add(action);
          }
        } while (inbox.endSlice());
      }
    }
    left.forEach(GroupAction::refuse); // without the lock: it runs the callers' continuations
  }

  private void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      try {
        loop.execute(this::turn);
      } catch (RejectedExecutionException e) {
        // The node is stopping; what is queued is refused when the loop has ended.
        return;
      }
    }
  }

  /** Schedules {@link LoopMember#collect} for this turn. */
  public void markDirty(LoopMember group) {
    if (group.inbox().markDirty()) {
      dirty.add(group);
      if (!inTurn) {
        schedule(); // the current turn collects it
      }
    }
  }

  /** Schedules {@link LoopMember#expire} for a group with calls that may time out. */
  public void markWaiting(LoopMember group) {
    if (group.inbox().markWaiting()) {
      waiting.add(group);
    }
  }

  /**
   * Netty may run tasks for a second before it handles sockets and timers again, and each turn may
   * schedule the next. Without this pause a busy node would neither receive nor send heartbeats for
   * an election timeout.
   */
  private void turn() {
    if (busyNanos >= MAX_TURN_NANOS) {
      busyNanos = 0;
      loop.schedule(this::turn, 0, TimeUnit.NANOSECONDS); // runs after sockets and timers
      return;
    }
    scheduled.set(false);
    inTurn = true;
    turns++;
    long startNanos = beginStep();
    long endNanos = startNanos + MAX_TURN_NANOS;
    sliceStartNanos = startNanos;
    try {
      serve(endNanos);
      collect(endNanos);
      nextSlice();
      if (!batch.isEmpty()) {
        Batch filled = batch;
        batch = filled.next().onDurable(afterSync);
        prefetcher.batchSubmitted();
        if (!writesLost) { // else the log would have a gap
          log.submit(filled);
        }
      }
    } catch (Throwable t) {
      writesLost = true;
      onFatal.accept(t);
    } finally {
      inTurn = false;
      busyNanos += stepNanos - startNanos;
    }
    if (queued.peek() != null || !dirty.isEmpty()) {
      schedule();
    }
  }

  /**
   * Gives each queued group one slice. None gets a second one in the same turn: an action may
   * submit to the log by itself, and what the group staged before is in the log only after the
   * turn.
   */
  private void serve(long endNanos) {
    int served = 0;
    do {
      Inbox inbox = queued.peek();
      if (inbox == null || !inbox.beginSlice(turns)) {
        return;
      }
      queued.poll();
      prefetcher.beforeSlice(inbox, queued);
      try {
        serve(inbox);
      } finally {
        if (inbox.endSlice()) {
          queued.add(inbox);
        }
      }
      if (inbox.isDirty()) {
        collect(inbox.group());
      }
    } while (!isTurnOver(++served, endNanos));
  }

  /** Checked after each group; a minimum of groups per turn guarantees progress after a pause. */
  private boolean isTurnOver(int groupsDone, long endNanos) {
    return groupsDone >= MIN_GROUPS_PER_TURN && stepNanos - endNanos >= 0;
  }

  private void serve(Inbox inbox) {
    boolean more = inbox.hasAction(); // always before the clock is read
    nextSlice();
    for (int actions = 1; more; actions++) {
      try {
        inbox.poll().run();
      } catch (Throwable t) { // stops only this group
        inbox.group().crashed(FatalErrors.rethrowIfFatal(t));
      }
      more =
          actions < MAX_ACTIONS_PER_SLICE
              && inbox.hasAction()
              && beginStep() - sliceStartNanos < MAX_SLICE_NANOS;
    }
  }

  private long beginStep() {
    stepNanos = clock.getAsLong();
    return stepNanos;
  }

  /** One reading of the clock ends a group's slice and begins that of the next. */
  private void nextSlice() {
    if (beginStep() - sliceStartNanos >= MAX_SLICE_NANOS) {
      longSlices.increment();
    }
    sliceStartNanos = stepNanos;
  }

  /** Collects the groups that were marked outside of their own actions. */
  private void collect(long endNanos) {
    // The rest follows in the next turn, after what has arrived meanwhile.
    for (int collected = 0; !dirty.isEmpty() && !isTurnOver(collected, endNanos); ) {
      LoopMember group = dirty.remove();
      if (group.inbox().isDirty()) { // else it was collected after its actions
        nextSlice();
        collect(group);
        collected++;
      }
    }
  }

  private void collect(LoopMember group) {
    group.inbox().clearDirty();
    try {
      long sequence = group.collect();
      if (sequence != LoopMember.ENDED) { // else its tombstone may be in the log already
        persist(group, sequence);
      }
    } catch (Throwable t) {
      group.crashed(FatalErrors.rethrowIfFatal(t));
    }
  }

  private void persist(LoopMember group, long sequence) {
    if (sequence > 0) {
      Runnable durable = group.inbox().durableCallback(this).forReady(sequence);
      if (group.log().persistStaged(batch, durable)) {
        Optional<Runnable> prefetch = prefetcher.afterSync(group.inbox());
        if (prefetch.isPresent()) {
          batch.onDurable(prefetch.get());
        }
        batch.onDurable(durable);
      }
    } else if (group.log().hasStaged()) {
      group.log().persistStaged(batch, GroupEventLoop::ignore);
    }
  }

  private void runOrFail(Runnable step) {
    try {
      step.run();
    } catch (Throwable t) {
      onFatal.accept(t);
    }
  }

  /** Stops a group that throws, and keeps the others of the loop running. */
  private static void runGuarded(LoopMember group, Runnable action) {
    try {
      action.run();
    } catch (Throwable t) {
      group.crashed(FatalErrors.rethrowIfFatal(t));
    }
  }

  private void sweep() {
    lastTurnNanos = clock.getAsLong();
    electionLimiter.expire();
    wakeLimiter.expire();
    for (int left = waiting.size(); left > 0; left--) {
      LoopMember group = waiting.remove();
      group.inbox().clearWaiting();
      try {
        if (group.expire(lastTurnNanos)) {
          markWaiting(group);
        }
      } catch (Throwable t) {
        group.crashed(FatalErrors.rethrowIfFatal(t));
      }
    }
  }
}
