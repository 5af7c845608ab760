package io.multiraft.node.machine;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.client.typed.Request;
import io.multiraft.node.client.typed.Scheduler;
import io.multiraft.node.raft.ServerConfig;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Raises the level of a group through one of its members, in the steps that {@link Levels}
 * describes. After a failure it asks the members again, until it times out.
 */
public final class LevelRaise {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long FIRST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** How often to look for answers, with doubled pauses, before the members are asked again. */
  private static final int LOOKS = 6;

  private final MemberChannel channel;
  private final Scheduler scheduler;
  private final int level;
  private final long deadlineNanos;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  private LevelRaise(MemberChannel channel, Scheduler scheduler, int level) {
    this.channel = channel;
    this.scheduler = scheduler;
    this.level = level;
    this.deadlineNanos = scheduler.nanoTime() + TIMEOUT_NANOS;
  }

  /**
   * Starts.
   *
   * @param scheduler completes the future
   * @return completes when the group has the level, and fails with {@link RaftClientException}
   */
  public static CompletableFuture<Void> start(
      MemberChannel channel, Scheduler scheduler, int level) {
    LevelRaise raise = new LevelRaise(channel, scheduler, level);
    scheduler.execute(raise::ask);
    return raise.done;
  }

  private void ask() {
    try {
      RaftServer member = channel.member().get();
      if (member.stateMachine() instanceof TypedStateMachine<?> typed && typed.level() >= level) {
        done.complete(null);
      } else {
        append(Request.askLevels(), result -> asked(member, ByteBuffer.wrap(result).getLong(1)));
      }
    } catch (RaftException e) {
      failed(channel.toClientException(e));
    }
  }

  private void asked(RaftServer member, long question) {
    then(
        member.readBarrier(), // afterwards the status has all members that were added before
        current -> {
          int[] serverIds =
              member.status().members().stream().mapToInt(ServerConfig::serverId).toArray();
          raise(question, serverIds, 0);
        });
  }

  private void raise(long question, int[] serverIds, int looks) {
    append(
        Request.raiseLevel(question, level, serverIds),
        result -> {
          Levels.Raise outcome = Levels.Raise.of(result);
          if (outcome.isDone()) {
            done.complete(null);
          } else if (outcome.isRefused()) {
            fail(
                Kind.PERMANENT,
                "member %d of group %d runs a release that knows levels up to %d, not %d"
                    .formatted(
                        outcome.missingServerId(), channel.groupId(), outcome.knownLevel(), level));
          } else if (looks < LOOKS) {
            scheduler.schedule(
                () -> raise(question, serverIds, looks + 1), FIRST_WAIT_NANOS << looks);
          } else {
            failed(
                new RaftClientException(
                    Kind.PASSING,
                    "member %d of group %d has not answered whether it knows level %d"
                        .formatted(outcome.missingServerId(), channel.groupId(), level)));
          }
        });
  }

  private void append(byte[] request, Consumer<byte[]> next) {
    then(channel.append(request), next);
  }

  private <T> void then(CompletableFuture<T> step, Consumer<T> next) {
    step.whenComplete(
        (result, failure) ->
            scheduler.execute(
                () -> {
                  if (failure == null) {
                    next.accept(result);
                  } else {
                    failed(channel.toClientException(failure));
                  }
                }));
  }

  /** Asks again unless that cannot help. */
  private void failed(RuntimeException failure) {
    boolean permanent =
        failure instanceof RaftClientException known && known.kind() == Kind.PERMANENT;
    if (permanent || channel.isClosed() || scheduler.nanoTime() - deadlineNanos >= 0) {
      done.completeExceptionally(failure);
    } else {
      scheduler.schedule(this::ask, FIRST_WAIT_NANOS);
    }
  }

  private void fail(Kind kind, String message) {
    done.completeExceptionally(new RaftClientException(kind, message));
  }
}
