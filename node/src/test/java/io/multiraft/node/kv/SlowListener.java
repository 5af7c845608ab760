package io.multiraft.node.kv;

import java.util.function.LongSupplier;

/** A listener that never reads the changes from a revision on. */
record SlowListener(LongSupplier next) implements KeyValueStateMachine.Listener {
  void listenTo(KeyValueStateMachine machine) {
    StoreListeners.Subscription subscription = machine.subscription(this);
    subscription.open();
    subscription.add(KeyRange.ALL);
  }

  @Override
  public void advanced() {
    // never reads
  }

  @Override
  public void closed() {
    // nothing to release
  }

  @Override
  public long nextRevision() {
    return next.getAsLong();
  }
}
