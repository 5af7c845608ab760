package io.multiraft.node.group;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.InputStream;
import java.util.List;

/** A state machine for tests that apply nothing. */
public class UnusedMachine implements StateMachine {
  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Snapshot snapshot() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void restore(InputStream in) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
