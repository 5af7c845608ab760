package io.multiraft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A group whose state machine was made with {@code StateMachineBuilder}, as its users see it: from
 * one of its members, or from a client.
 *
 * <pre>{@code
 * group.write(ADD, "apples").thenAccept(count -> ...);
 * long apples = group.read(COUNT, "apples").join();
 * }</pre>
 *
 * <p>Thread-safe; no method blocks. Futures complete on the program's executor, by default on
 * threads of the node or client, so continuations may block. They fail with {@link
 * io.multiraft.node.client.RaftClientException}, whose {@code kind()} tells whether a write may
 * have been applied, or with the {@link CommandRejectedException} of the handler. Cancelling a
 * future does not cancel the request.
 */
public interface RaftGroup {
  /** Returns the group's id. */
  int groupId();

  /**
   * Sends a command once, and completes with its result when it is committed and applied. Commands
   * that one thread writes are applied in that order, unless the leader changes or tries to hand
   * over, or the connection to it is lost.
   */
  <A, R> CompletableFuture<R> write(Command<A, R> command, A argument);

  /** Sends a command without an argument. */
  default <R> CompletableFuture<R> write(Command<Void, R> command) {
    return write(command, null);
  }

  /**
   * Asks the state machine. The read is linearizable: it sees all writes that were completed before
   * this call.
   */
  <A, R> CompletableFuture<R> read(Query<A, R> query, A argument);

  /** Asks a question without an argument. */
  default <R> CompletableFuture<R> read(Query<Void, R> query) {
    return read(query, null);
  }

  /**
   * Completes when there is room for another write, at once in most cases. When too many writes are
   * pending, the next one fails with kind {@code PASSING}; a program that writes as fast as the
   * group can take it waits for this first.
   */
  CompletableFuture<Void> ready();

  /**
   * Returns the same group, whose writes are repeated after failures, yet applied at most once: the
   * group remembers them in a session. A future fails with kind {@code UNKNOWN_OUTCOME} if the
   * outcome is still unknown after {@code patience}, or cannot be learnt: the group has forgotten
   * the session, refuses a repetition for good, or the result is unreadable. The write is then
   * applied at once or never. A write that is repeated may be applied after later ones. Patience
   * ends early when the node or client is closed, or the node has failed.
   *
   * <p>Keep the returned object: each has a session of its own, and a group remembers a limited
   * number of them, those used last.
   *
   * @param patience how long to repeat each write or read. It is no timeout: the last attempt is
   *     awaited, for up to one request timeout, or two if it opens the session
   */
  RaftGroup exactlyOnce(Duration patience);
}
