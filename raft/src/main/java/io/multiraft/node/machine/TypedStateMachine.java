package io.multiraft.node.machine;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.DescribedState;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.client.typed.Request;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * A state machine whose state is an object of the program. Commands run alone; queries run beside
 * each other, but never beside a command.
 *
 * @param <M> the program's class for the state
 */
public final class TypedStateMachine<M> implements StateMachine, DescribedState {
  private static final int COMPARISON_FORMAT = 1;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int MAX_QUICK_BYTES = 64 << 10;

  private final Program<M> program;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private Replica<M> replica;

  /** Whether a command threw, so that the state may be half changed. Guarded by the lock. */
  private boolean damaged;

  private volatile int level;
  private volatile Map<String, Object> description = Map.of();
  private volatile Supplier<Optional<RaftServer>> member = Optional::empty;

  public TypedStateMachine(Program<M> program) {
    this.program = program;
    replace(Replica.empty(program));
  }

  private void replace(Replica<M> other) {
    replica = other;
    damaged = false;
    describe();
  }

  private void describe() {
    if (replica.level() != level) {
      level = replica.level();
      description = Map.of("level", level);
    }
  }

  /** The level of the group, as far as this replica knows. Any thread. */
  int level() {
    return level;
  }

  /**
   * Sets how to find the member to which this state machine belongs. It answers in the group's log
   * which levels this release of the program knows.
   */
  public void setMember(Supplier<Optional<RaftServer>> running) {
    member = running;
  }

  /** Not during a query. The event loop still waits for one that begins right after this check. */
  @Override
  public boolean isQuick(List<CommittedEntry> batch) {
    if (!program.isQuick()) {
      return false;
    }
    long bytes = 0;
    for (int i = 0; i < batch.size(); i++) {
      bytes += batch.get(i).payload().length;
    }
    return bytes <= MAX_QUICK_BYTES && lock.getReadLockCount() == 0;
  }

  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    List<byte[]> results = new ArrayList<>(batch.size());
    long question = 0;
    lock.writeLock().lock();
    try {
      for (CommittedEntry entry : batch) {
        byte[] request = entry.payload();
        results.add(replica.apply(entry.index(), request));
        if (request.length == 1 && request[0] == Request.ASK_LEVELS) {
          question = entry.index();
        }
      }
      describe();
    } catch (RuntimeException | Error e) {
      damaged = true;
      throw e;
    } finally {
      lock.writeLock().unlock();
    }
    if (question > 0) {
      answer(question);
    }
    return results;
  }

  private void answer(long question) {
    Optional<RaftServer> running = member.get();
    if (running.isPresent() && isCurrent(running.get())) {
      int serverId = running.get().outline().serverId();
      running.get().append(Request.knownLevel(question, serverId, program.knownLevel()));
    }
  }

  /** While the log is replayed after a start, its questions are old. */
  private static boolean isCurrent(RaftServer running) {
    try {
      running.restoredStateMachine();
      return true;
    } catch (RaftException e) {
      return false;
    }
  }

  @Override
  public byte[] query(byte[] question) {
    lock.readLock().lock();
    try {
      if (damaged) {
        throw new RaftException(
            RaftException.Reason.STOPPED, "a command failed; the state machine must be restored");
      }
      return replica.query(question);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public Snapshot snapshot() {
    SnapshotFormat.Saved saved = replica.save();
    return new Snapshot() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
        saved.writeTo(data);
        data.flush();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    Replica<M> restored =
        Replica.read(program, new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES)));
    lock.writeLock().lock();
    try {
      replace(restored);
    } finally {
      lock.writeLock().unlock();
    }
  }

  @Override
  public int comparisonFormat() {
    return COMPARISON_FORMAT;
  }

  @Override
  public Map<String, Object> describe(long appliedIndex) {
    return description;
  }

  @Override
  public Map<String, Object> standing() {
    return description;
  }

  @Override
  public void close() {}
}
