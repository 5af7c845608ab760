package io.multiraft.node.machine;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.client.typed.GroupChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One group, through its member in this process.
 *
 * @param member the running member; throws {@link RaftException} if there is none
 * @param nodeEnded whether the node is closed or has failed
 */
public record MemberChannel(int groupId, Supplier<RaftServer> member, BooleanSupplier nodeEnded)
    implements GroupChannel {
  @Override
  public CompletableFuture<byte[]> append(byte[] command) {
    try {
      return typedMember().append(command);
    } catch (RaftException | RaftClientException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<byte[]> query(byte[] question) {
    try {
      return typedMember().read(machine -> machine.query(question));
    } catch (RaftException | RaftClientException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Another state machine would take a typed command for one of its own, or fail. */
  private RaftServer typedMember() {
    RaftServer running = member.get();
    if (!(running.stateMachine() instanceof TypedStateMachine<?>)) {
      throw new RaftClientException(
          Kind.PERMANENT,
          "the state machine of group " + groupId + " was not made with StateMachineBuilder");
    }
    return running;
  }

  @Override
  public boolean hasRoom() {
    try {
      return isClosed() || member.get().hasRoom();
    } catch (RaftException e) {
      return true; // the next write says why it fails
    }
  }

  @Override
  public boolean isClosed() {
    return nodeEnded.getAsBoolean();
  }

  @Override
  public RuntimeException toClientException(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RaftClientException known) {
      return known;
    }
    if (!(cause instanceof RaftException raft)) {
      return clientException(Kind.PERMANENT, cause.toString(), cause); // a query handler threw
    }
    return memberFailure(raft)
        .map(why -> clientException(Kind.PERMANENT, why, raft))
        .orElseGet(() -> clientException(kind(raft.reason()), raft.getMessage(), raft));
  }

  private static RaftClientException clientException(Kind kind, String message, Throwable cause) {
    RaftClientException known = new RaftClientException(kind, message);
    known.initCause(cause);
    return known;
  }

  /** Why the member has stopped for good, so that it is useless to ask it again. */
  private Optional<String> memberFailure(RaftException failure) {
    if (failure.reason() != RaftException.Reason.STOPPED) {
      return Optional.empty();
    }
    try {
      return member.get().outline().failure();
    } catch (RaftException e) {
      return Optional.empty();
    }
  }

  private static Kind kind(RaftException.Reason reason) {
    return switch (reason) {
      case NOT_LEADER, NO_LEADER, OVERLOADED, NO_SPACE, STOPPED -> Kind.PASSING;
      case TOO_LARGE -> Kind.PERMANENT;
      case UNKNOWN_OUTCOME -> Kind.UNKNOWN_OUTCOME;
    };
  }
}
