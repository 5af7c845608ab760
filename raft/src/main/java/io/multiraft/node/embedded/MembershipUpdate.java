package io.multiraft.node.embedded;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.MembershipException;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftMember;
import io.multiraft.node.RaftServer;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.client.typed.Scheduler;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes a group's members one by one until they are the wanted ones. Each step names the
 * configuration that the last one made, so it fails if somebody else has changed the members, and
 * nothing is undone. The leader keeps no trace of the plan: after a failure, a new update continues
 * from the members that the group has.
 */
final class MembershipUpdate {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipUpdate.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A new member may need a large snapshot first. */
  private static final long CATCH_UP_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** For a new leader that has not heard from all members yet. */
  private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long UNKNOWN = -1;

  private final RaftServer server;
  private final List<RaftMember> wanted;
  private final Function<String, CompletableFuture<GroupReport>> ask;
  private final Scheduler scheduler;
  private final CompletableFuture<Void> result = new CompletableFuture<>();
  private List<ServerConfig> target = List.of();
  private long configurationIndex = UNKNOWN;

  /** Those of the configuration at {@link #configurationIndex}. */
  private ExpectedMembers expected = ExpectedMembers.of(List.of());

  private long stepStartNanos;

  /** When the leader last committed a step, or had only a catch-up to wait for. */
  private long leaderReadyNanos;

  /**
   * @param ask asks the node at an endpoint for its report on the group
   */
  MembershipUpdate(
      RaftServer server,
      List<RaftMember> wanted,
      Function<String, CompletableFuture<GroupReport>> ask,
      Scheduler scheduler) {
    this.server = server;
    this.wanted = List.copyOf(wanted);
    this.ask = ask;
    this.scheduler = scheduler;
    startStep();
  }

  private void startStep() {
    stepStartNanos = scheduler.nanoTime();
    leaderReadyNanos = stepStartNanos;
  }

  /** Completes when the group has the wanted members; cancelling it stops the update. */
  CompletableFuture<Void> result() {
    return result;
  }

  boolean isUnderWayTo(List<RaftMember> members) {
    return !result.isDone() && wanted.equals(members);
  }

  void start() {
    if (isStillLeader(server.status())) {
      new WantedMembers(server.groupId(), server.status().members(), ask)
          .locate(wanted)
          .thenAccept(
              located -> {
                target = located;
                next();
              })
          .exceptionally(this::fail);
    }
  }

  private boolean isStillLeader(GroupStatus status) {
    if (status.role() == Role.LEADER) {
      return true;
    }
    int leader = status.leaderServerId().orElse(Role.NO_LEADER);
    fail(new MembershipException(new MembershipResult.NotLeader(leader)));
    return false;
  }

  private void next() {
    GroupStatus status = server.status();
    if (result.isDone() || !isStillLeader(status)) {
      return;
    }
    long current = status.configurationIndex();
    if (configurationIndex == current) {
      expected = ExpectedMembers.of(status.members());
    } else if (configurationIndex != UNKNOWN && !expected.matches(status.members())) {
      // The index alone does not tell: a leader also appends configurations on its own.
      fail(new MembershipException(new MembershipResult.StaleIndex(current)));
      return;
    }
    MembershipPlan.Step step = new MembershipPlan(status, target).next();
    if (step instanceof MembershipPlan.Step.Change change) {
      change(status, change.change());
    } else if (step instanceof MembershipPlan.Step.CatchUp catchUp) {
      long behind = entriesBehind(status, catchUp.serverId());
      confirm(status, () -> retry(new MembershipResult.NotCaughtUp(behind)));
    } else if (configurationIndex == UNKNOWN) {
      confirm(status, () -> result.complete(null));
    } else {
      result.complete(null);
    }
  }

  /**
   * A status shows neither an uncommitted change nor that the member has stopped. In both cases the
   * leader refuses its own promotion, which otherwise changes nothing.
   */
  private void confirm(GroupStatus status, Runnable then) {
    server
        .promoteMember(status.configurationIndex(), status.serverId())
        .thenRun(then)
        .exceptionally(this::retryIfRefused);
  }

  private static long entriesBehind(GroupStatus status, int serverId) {
    return status.progress().stream()
        .filter(progress -> progress.serverId() == serverId)
        .mapToLong(progress -> Math.max(0, status.commitIndex() - progress.matchIndex()))
        .findFirst()
        .orElse(status.commitIndex());
  }

  private void change(GroupStatus status, MembershipChange change) {
    server
        .changeMembership(status.configurationIndex(), change)
        .thenAccept(
            index -> {
              LOG.info("{}: {} committed at index {}", server, change, index);
              configurationIndex = index;
              expected = ExpectedMembers.of(status.members()).after(change);
              startStep();
              boolean removedItself =
                  change instanceof MembershipChange.Remove
                      && change.serverId() == status.serverId();
              if (removedItself) {
                awaitNextLeader(status.serverId());
              } else {
                next();
              }
            })
        .exceptionally(this::retryIfRefused);
  }

  private Void retryIfRefused(Throwable failure) {
    if (cause(failure) instanceof MembershipException refused) {
      retry(refused.why());
      return null;
    }
    return fail(failure);
  }

  /** Tries again if the reason may pass. */
  private void retry(MembershipResult why) {
    long now = scheduler.nanoTime();
    boolean catchesUp = why instanceof MembershipResult.NotCaughtUp;
    if (catchesUp) {
      leaderReadyNanos = now;
    }
    boolean mayPass =
        catchesUp
            || why instanceof MembershipResult.NotReady
            || why instanceof MembershipResult.ChangeOpen
            || why instanceof MembershipResult.WouldLoseQuorum
            || why instanceof MembershipResult.StaleIndex;
    boolean inTime =
        catchesUp ? now - stepStartNanos < CATCH_UP_NANOS : now - leaderReadyNanos < STEP_NANOS;
    if (mayPass && inTime) {
      later(this::next);
    } else {
      fail(new MembershipException(why));
    }
  }

  /**
   * Completes once a remaining member leads and knows of the removal. Before that, the others may
   * still need the vote of this one, so its data must not be deleted.
   */
  private void awaitNextLeader(int removedServerId) {
    if (scheduler.nanoTime() - stepStartNanos > STEP_NANOS) {
      fail(
          new RaftException(
              Reason.NO_LEADER, "this member was removed, but no other one leads the group yet"));
      return;
    }
    CompletableFuture<?>[] asked =
        target.stream()
            .map(member -> ask.apply(member.endpoint()))
            .map(report -> report.thenAccept(said -> checkLeader(said, removedServerId)))
            .map(checked -> checked.exceptionally(noAnswer -> null))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(asked).thenRun(() -> later(() -> awaitNextLeader(removedServerId)));
  }

  private void checkLeader(GroupReport report, int removedServerId) {
    boolean knowsRemoval =
        report
            .group()
            .filter(group -> group.config().server(removedServerId).isEmpty())
            .isPresent();
    if (report.leads() && knowsRemoval) {
      result.complete(null);
    }
  }

  private void later(Runnable action) {
    scheduler.schedule(
        () -> {
          if (!result.isDone()) {
            action.run();
          }
        },
        RETRY_NANOS);
  }

  private Void fail(Throwable failure) {
    result.completeExceptionally(cause(failure));
    return null;
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }
}
