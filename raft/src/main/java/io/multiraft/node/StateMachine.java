package io.multiraft.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The replicated state machine of a group. Applies committed commands and returns their results.
 *
 * <p>It must be deterministic: all members apply the same entries in the same order and must get
 * the same state and results. It must not depend on clocks, random numbers or the order of
 * unordered collections.
 *
 * <p><b>Threads.</b> {@link #apply}, {@link #snapshot}, {@link #restore} and {@link #close} are
 * called on worker threads, one call at a time, with a happens-before edge between calls. Only the
 * methods of a {@link Snapshot} run concurrently with them. The state machine must synchronize
 * other readers itself. A state machine may have {@link #isQuick quick} batches applied on an event
 * loop instead.
 *
 * <p><b>Failure.</b> If any of them throws, the state machine is closed. The group creates a new
 * one, restores the latest snapshot and applies the log after it. If this fails repeatedly, the
 * member fails and reports the reason.
 */
public interface StateMachine extends AutoCloseable {
  /**
   * An immutable view of the state, valid until it is closed. Used by one thread at a time, while
   * the state machine may apply batches, take other snapshots, be restored or be closed.
   */
  interface Snapshot extends AutoCloseable {
    /**
     * Writes the whole state. Start with a format number, so that the format can change. Equal
     * states must produce equal bytes, so that members can be compared. May be called several
     * times; must not close the stream.
     *
     * @throws IOException if the stream throws it
     */
    void writeTo(OutputStream out) throws IOException;

    /** Releases the snapshot's resources; called exactly once. */
    @Override
    void close();
  }

  /**
   * Applies entries in the order of their indices.
   *
   * @param batch committed entries with ascending indexes, never empty
   * @return the results in the order of the entries; neither the list nor a result may be null
   */
  List<byte[]> apply(List<CommittedEntry> batch);

  /**
   * Whether {@link #apply} takes only some microseconds for this batch and never blocks, not even
   * on a lock that a reader may hold for long. The group's event loop then applies the batch
   * itself, which saves waking another thread and coming back. Everything else on that loop waits
   * meanwhile, so batches that take a millisecond or more can return the group to worker threads
   * for a while. Called on the event loop; must be very cheap.
   *
   * @param batch as for {@link #apply}
   */
  default boolean isQuick(List<CommittedEntry> batch) {
    return false;
  }

  /**
   * Answers a read of {@code RaftClient}. Called concurrently with all other methods, on several
   * threads, so it may only read what is safe to read while entries are applied. Everything that
   * was committed before the client's request has been applied.
   *
   * @param question the request; must not be modified
   * @throws RuntimeException with a message for the client if the request is invalid; has no other
   *     effect
   */
  default byte[] query(byte[] question) {
    throw new UnsupportedOperationException("this state machine does not support queries");
  }

  /**
   * Whether {@code RaftClient} may use the group. False if the state machine's clients have another
   * protocol, which decides what each of them may do.
   */
  default boolean acceptsRaftClients() {
    return true;
  }

  /**
   * Returns a view of the state after the last batch. Nothing is applied until this returns, so it
   * must be quick: use copy-on-write or references, do not serialize.
   */
  Snapshot snapshot();

  /**
   * Replaces the whole state with one that {@link Snapshot#writeTo} wrote on any member. Concurrent
   * readers must see either the old or the new state.
   *
   * @param in the written bytes, with checksums already verified; must not be closed
   * @throws IOException if the input is invalid or cannot be read
   */
  void restore(InputStream in) throws IOException;

  /**
   * Returns a hash of the state after the last batch, equal for equal states on all members, for
   * detecting divergence. Called between batches, so it must be very cheap: maintain it
   * incrementally. Without it, only results are compared.
   */
  default long stateHash() {
    return 0;
  }

  /**
   * Returns a version number of the results and of {@link #stateHash}. Change it when either
   * changes, so that different releases are not compared. If it is not 0, members whose results or
   * state differ from the majority's are stopped; 0 disables the comparison.
   */
  default int comparisonFormat() {
    return 0;
  }

  /**
   * Whether clients of this member wait for committed changes, as watchers do. The leader then
   * notifies this follower of commits at once; otherwise with the next command or heartbeat. Called
   * for each message on any thread, so it must be very cheap.
   */
  default boolean isWatched() {
    return false;
  }

  /** Releases all resources; no other call follows. */
  @Override
  void close();
}
