package io.multiraft.node.etcd;

import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.RangeIndex;
import io.multiraft.node.kv.StoreListeners;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Checks a condition on a store whenever some of its keys change, until it is met. Checks run on a
 * worker, one at a time; changes during a check cause one more.
 */
final class StoreCondition implements KeyValueStateMachine.Listener {
  /** The condition to wait for. */
  interface Condition {
    /** Whether the condition is met; then it is not checked again. */
    boolean isMet() throws KvException;
  }

  private final StoreListeners.Subscription subscription;
  private final KeyRange firstKeys;
  private final Executor workers;
  private final Condition condition;
  private final Consumer<Throwable> onFailure;
  private final AtomicInteger pendingChecks = new AtomicInteger();

  /** Null before {@link #open}. */
  private volatile RangeIndex.Entry<StoreListeners.Subscription> subscribed;

  private volatile boolean done;

  /**
   * @param onFailure called if a check fails or the store is closed
   */
  StoreCondition(
      KeyValueStateMachine store,
      KeyRange keys,
      Executor workers,
      Condition condition,
      Consumer<Throwable> onFailure) {
    this.subscription = store.subscription(this);
    this.firstKeys = keys;
    this.workers = workers;
    this.condition = condition;
    this.onFailure = onFailure;
  }

  /** Checks the condition now and after each change, unless this is already closed. */
  void open() {
    subscription.open();
    listenTo(firstKeys);
  }

  /**
   * Replaces the keys, and checks again since they may just have changed. After {@link #open}, only
   * the check itself may call this.
   */
  void listenTo(KeyRange keys) {
    RangeIndex.Entry<StoreListeners.Subscription> before = subscribed;
    subscribed = subscription.add(keys); // first, or it would skip changes of keys that are in both
    if (before != null) {
      subscription.remove(before);
    }
    if (done) {
      subscription.close();
    }
    advanced();
  }

  /** Returns the first revision from this one on in which the keys may have changed. */
  long nextRevision(long unread) {
    return subscription.nextRevision(unread);
  }

  /** Schedules a check. Ignored before {@link #open}, when the store may be too old. */
  @Override
  public void advanced() {
    if (subscribed != null && pendingChecks.getAndIncrement() == 0) {
      execute();
    }
  }

  private void execute() {
    workers.execute(this::runCheck);
  }

  private void runCheck() {
    int seen = pendingChecks.get();
    try {
      if (!done && condition.isMet()) {
        close();
      }
    } catch (KvException | RuntimeException e) {
      close();
      onFailure.accept(e);
    }
    if (pendingChecks.addAndGet(-seen) > 0) {
      execute();
    }
  }

  @Override
  public void closed() {
    if (!done) {
      close();
      onFailure.accept(GrpcStatus.STOPPED.asRuntimeException());
    }
  }

  /** Stops checking. */
  void close() {
    done = true;
    subscription.close();
  }
}
