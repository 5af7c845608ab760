package io.multiraft.node.etcd;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.LeaseHolders;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A single-member group without a log, which applies commands at once. */
public final class InMemoryGroup implements RaftServer {
  final LeaseHolders leaseHolders = new LeaseHolders();
  final KeyValueStateMachine store;
  private final int groupId;
  private final String name;
  private final String uid;
  volatile long lastIndex;

  /** This member's state: {@link #store} or an older copy. */
  private volatile KeyValueStateMachine applied;

  /** If set, append and readBarrier fail with this. */
  public volatile RuntimeException failure;

  /** Whether this member has failed. */
  volatile boolean failed;

  /** Whether this member's state is being restored. */
  volatile boolean restoring;

  /** Whether append and readBarrier never complete. */
  public volatile boolean silent;

  /** Futures that append returned while silent. */
  public final List<CompletableFuture<byte[]>> unanswered = new CopyOnWriteArrayList<>();

  /** Whether commands wait in the log until {@link #resume}. */
  volatile boolean stalled;

  private final List<Runnable> unapplied = new CopyOnWriteArrayList<>();

  /** Runs in the thread that calls readBarrier. */
  volatile Runnable onReadBarrier = () -> {};

  /** Runs in the thread that is about to read the state. */
  volatile Runnable onRead = () -> {};

  /** Runs in the thread that is about to look at metadata, such as the revision. */
  public volatile Runnable onMetadata = () -> {};

  volatile boolean caughtUp = true;
  volatile long unappliedEntries;
  volatile int appends;

  volatile Role role = Role.LEADER;
  public volatile OptionalInt leaderServerId = OptionalInt.of(1);
  volatile long term = 1;
  volatile List<ServerConfig> members = List.of(ServerConfig.voter(1, "127.0.0.1:2379", ""));

  public InMemoryGroup(int groupId, String name) {
    this(groupId, name, "uid-" + groupId);
  }

  InMemoryGroup(int groupId, String name, String uid) {
    this(groupId, name, uid, System::nanoTime);
  }

  InMemoryGroup(int groupId, String name, String uid, LongSupplier nanoClock) {
    this(groupId, name, uid, leases -> new KeyValueStateMachine(groupId, leases, nanoClock));
  }

  /** For tests with one thread, which also run the store's background work. */
  InMemoryGroup(Executor background) {
    this(7, "team-a", "uid-7", leases -> new KeyValueStateMachine(7, leases, () -> 0, background));
  }

  private InMemoryGroup(
      int groupId, String name, String uid, Function<LeaseHolders, KeyValueStateMachine> newStore) {
    this.uid = uid;
    this.groupId = groupId;
    this.store = newStore.apply(leaseHolders);
    this.applied = store;
    this.name = name;
  }

  /** Makes this member lag behind the leader, whose state is {@link #store}. */
  void lag() throws IOException {
    applied = new KeyValueStateMachine();
    catchUp();
  }

  /** Copies the leader's current state to this member. */
  void catchUp() throws IOException {
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = store.snapshot()) {
      snapshot.writeTo(state);
    }
    applied.restore(new ByteArrayInputStream(state.toByteArray()));
  }

  GroupEndpoint endpoint() {
    return new GroupEndpoint(name, "default", this);
  }

  @Override
  public int groupId() {
    return groupId;
  }

  @Override
  public synchronized CompletableFuture<byte[]> append(byte[] command) {
    appends++;
    if (silent) {
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      unanswered.add(answer);
      return answer;
    } else if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    } else if (stalled) {
      CompletableFuture<byte[]> result = new CompletableFuture<>();
      unapplied.add(() -> result.complete(apply(command)));
      return result;
    }
    return CompletableFuture.completedFuture(apply(command));
  }

  private byte[] apply(byte[] command) {
    long index = lastIndex + 1;
    lastIndex = index;
    return store.apply(List.of(new CommittedEntry(index, term, command))).get(0);
  }

  /** Applies the commands that were appended while {@link #stalled}, in order. */
  synchronized void resume() {
    while (!unapplied.isEmpty()) {
      unapplied.remove(0).run();
    }
    stalled = false;
  }

  @Override
  public CompletableFuture<Void> readBarrier() {
    onReadBarrier.run();
    if (silent) {
      return new CompletableFuture<>();
    } else if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    try {
      if (applied != store) {
        catchUp();
      }
      return CompletableFuture.completedFuture(null);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Fails like append; otherwise server 1 remains the leader. */
  @Override
  public CompletableFuture<Integer> transferLeadership(OptionalInt targetServerId) {
    return failure != null
        ? CompletableFuture.failedFuture(failure)
        : CompletableFuture.completedFuture(1);
  }

  @Override
  public CompletableFuture<Long> changeMembership(long expected, MembershipChange change) {
    throw new UnsupportedOperationException("one member, for ever");
  }

  @Override
  public CompletableFuture<Long> snapshot() {
    throw new UnsupportedOperationException("keeps nothing");
  }

  @Override
  public StateMachine stateMachine() {
    onMetadata.run();
    return applied;
  }

  @Override
  public StateMachine restoredStateMachine() {
    onRead.run();
    if (restoring) {
      throw new RaftException(RaftException.Reason.STOPPED, "it is being restored");
    }
    return applied;
  }

  @Override
  public long lagEntries() {
    return unappliedEntries;
  }

  @Override
  public GroupStatus outline() {
    return status();
  }

  @Override
  public synchronized GroupStatus status() {
    return new GroupStatus(
        groupId,
        uid,
        name,
        "default",
        "Delete",
        failed ? GroupStatus.State.FAILED : GroupStatus.State.RUNNING,
        1,
        role,
        term,
        leaderServerId,
        OptionalInt.of(1),
        caughtUp,
        0,
        1,
        members,
        lastIndex,
        lastIndex,
        lastIndex,
        term,
        0,
        List.of(),
        failed ? Optional.of("a test") : Optional.empty(),
        store.standing());
  }
}
