package io.multiraft.operator.cluster.rollout;

import io.multiraft.crds.Disruption;
import io.multiraft.operator.cluster.model.GroupLists;
import io.multiraft.operator.cluster.model.Quorums;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Which pod is replaced next by one of the current template, and what has to happen first. Pure.
 *
 * <p>One pod at a time: it is named in the cluster's status, its node is told to hand its leaders
 * over and to take none, it is deleted, its successor gets ready and catches up, and only then its
 * name is taken out of the status. A pod that does not work goes first, then those that lead least.
 */
final class RolloutPlanner {
  /** Leaders that do not move in this time are handed over by the node when it is told to end. */
  static final Duration LEADERS_MOVE_WITHIN = Duration.ofSeconds(60);

  private RolloutPlanner() {}

  /** One pod as it is. */
  record PodFact(String name, String uid, boolean ready, boolean outdated, boolean terminating) {}

  /**
   * What a plan is made from.
   *
   * @param pods those that there are
   * @param expected names of those that there should be
   * @param disruption what the status says is under way
   * @param drained the node of that pod has confirmed that it takes no leaders
   * @param blocked quorums have forbidden to go on for longer than members need to catch up
   */
  record Situation(
      List<PodFact> pods,
      List<String> expected,
      Optional<Disruption> disruption,
      boolean drained,
      boolean blocked,
      Quorums quorums,
      Instant now) {}

  /** What to do now. */
  sealed interface Step {
    /** The step in words that follow "3 of 5 nodes run the current template; ". */
    String describe();

    /** Every pod is of the current template. */
    record Done() implements Step {
      @Override
      public String describe() {
        return "done";
      }
    }

    /** Write into the status that this pod has to go; nothing else yet. */
    record Begin(String pod, String uid) implements Step {
      @Override
      public String describe() {
        return pod + " is next";
      }
    }

    /** Tell the node of the pod to hand its leaders over and to take none. */
    record MoveLeaders(String pod) implements Step {
      @Override
      public String describe() {
        return "moving leaders away from " + pod;
      }
    }

    /** Delete the pod if it still has this uid. */
    record Delete(String pod, String uid) implements Step {
      @Override
      public String describe() {
        return pod + " is being replaced";
      }
    }

    /** The pod stays for now: tell its node that it may lead again, then finish. */
    record Release(String pod) implements Step {
      @Override
      public String describe() {
        return pod + " stays for now";
      }
    }

    /** The pod's successor serves: take the disruption out of the status. */
    record Finish(String pod) implements Step {
      @Override
      public String describe() {
        return pod + " was replaced";
      }
    }

    /** The pod's successor is ready, but its members of these groups are behind. */
    record CatchUp(String pod, List<String> groups) implements Step {
      @Override
      public String describe() {
        return "waiting for %s to catch up in %s".formatted(pod, GroupLists.abbreviate(groups));
      }
    }

    /**
     * Nothing can be done until something else happens.
     *
     * @param atRisk it is the quorum of groups that forbids to go on
     */
    record Await(String why, boolean atRisk) implements Step {
      Await(String why) {
        this(why, false);
      }

      @Override
      public String describe() {
        return why;
      }
    }
  }

  static Step plan(Situation now) {
    return now.disruption().isPresent() ? continueWith(now, now.disruption().get()) : begin(now);
  }

  private static Step begin(Situation now) {
    Optional<PodFact> next = now.pods().stream().filter(PodFact::outdated).min(firstToGo(now));
    if (next.isEmpty()) {
      return new Step.Done();
    }
    PodFact pod = laggingInstead(now, next.get()).orElse(next.get());
    return awaitOthers(now, pod.ready()).orElseGet(() -> beginIfAllowed(now, pod));
  }

  /**
   * Returns an outdated pod that may go and is behind, if this one may not go. Only the restart may
   * let it catch up, as when its volume is full and grows with the next pod.
   */
  private static Optional<PodFact> laggingInstead(Situation now, PodFact pod) {
    if (!now.blocked() || !pod.ready() || allowed(now, pod).isEmpty()) {
      return Optional.empty();
    }
    return now.pods().stream()
        .filter(one -> one.outdated() && !now.quorums().laggingOn(one.name()).isEmpty())
        .filter(one -> allowed(now, one).isEmpty())
        .min(firstToGo(now));
  }

  /**
   * Waits until all pods exist and none is terminating.
   *
   * @param mustBeReady whether they must be ready too, as when the pod that is to go works
   */
  private static Optional<Step> awaitOthers(Situation now, boolean mustBeReady) {
    List<String> missing = new ArrayList<>(now.expected());
    now.pods().stream()
        .filter(one -> !one.terminating() && (one.ready() || !mustBeReady))
        .forEach(one -> missing.remove(one.name()));
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(new Step.Await("waiting for " + String.join(", ", missing) + " to be ready"));
  }

  private static Step beginIfAllowed(Situation now, PodFact pod) {
    return allowed(now, pod).orElseGet(() -> new Step.Begin(pod.name(), pod.uid()));
  }

  /** What does not work goes first, then what leads least, then the highest ordinal. */
  private static Comparator<PodFact> firstToGo(Situation now) {
    return Comparator.comparing(PodFact::ready)
        .thenComparing(pod -> now.quorums().ledBy(pod.name()).size())
        .thenComparing(Comparator.comparing(PodFact::name).reversed());
  }

  /** Why the pod must not go now. */
  private static Optional<Step> allowed(Situation now, PodFact pod) {
    // The members of a node that has just gone silent still count as serving.
    boolean otherIsSilent =
        now.expected().stream()
            .anyMatch(one -> !one.equals(pod.name()) && now.quorums().isReconnecting(one));
    if (!now.quorums().isComplete() || otherIsSilent) {
      return Optional.of(new Step.Await("waiting for all nodes to respond"));
    }
    // A ready pod that the operator cannot reach may still vote.
    List<String> atRisk =
        pod.ready() && !now.quorums().isPresent(pod.name())
            ? now.quorums().needingUnreachableNodes()
            : now.quorums().lostWithout(pod.name());
    return atRisk.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Step.Await(
                "%s is needed for the quorum of %s"
                    .formatted(pod.name(), GroupLists.abbreviate(atRisk)),
                true));
  }

  private static Step continueWith(Situation now, Disruption disruption) {
    Optional<PodFact> found =
        now.pods().stream().filter(pod -> pod.name().equals(disruption.pod())).findFirst();
    if (found.isEmpty() && !now.expected().contains(disruption.pod())) {
      return new Step.Finish(disruption.pod()); // there is no pod of this name any more
    }
    if (found.isEmpty() || found.get().terminating()) {
      return new Step.Await(disruption.pod() + " is being replaced");
    }
    PodFact pod = found.get();
    return pod.uid().equals(disruption.podUid())
        ? takeDown(now, disruption, pod)
        : lookAfterSuccessor(now, pod);
  }

  private static Step takeDown(Situation now, Disruption disruption, PodFact pod) {
    boolean serves = pod.ready() && now.quorums().isPresent(pod.name());
    if (!pod.outdated()
        || (serves && (hasBrokenOutdatedPod(now) || laggingInstead(now, pod).isPresent()))) {
      return new Step.Release(pod.name());
    }
    // An eviction may have begun since this pod was chosen.
    Optional<Step> forbidden =
        allowed(now, pod).or(() -> pod.ready() ? awaitOthers(now, serves) : Optional.empty());
    if (forbidden.isPresent()) {
      return forbidden.get();
    }
    boolean mayWait = !isOverdue(now, disruption);
    boolean leads = !now.quorums().ledBy(pod.name()).isEmpty();
    if (now.quorums().isPresent(pod.name()) && mayWait && (leads || !now.drained())) {
      return new Step.MoveLeaders(pod.name());
    }
    return new Step.Delete(pod.name(), pod.uid());
  }

  private static boolean isOverdue(Situation now, Disruption disruption) {
    // Another operator may have written that, by a clock that is far from this one.
    Duration since = Duration.between(Instant.parse(disruption.since()), now.now()).abs();
    return since.compareTo(LEADERS_MOVE_WITHIN) >= 0;
  }

  /**
   * Returns the step, or a release if the chosen pod should have gone by now and still has to wait.
   * A drained node takes no new members, which may be just what the wait is for.
   */
  static Step releaseIfHeldUp(Situation now, Step step) {
    if (!(step instanceof Step.Await) || now.disruption().isEmpty()) {
      return step;
    }
    Disruption disruption = now.disruption().get();
    boolean stillServes =
        now.quorums().isSynced(disruption.pod())
            && now.pods().stream()
                .anyMatch(
                    pod ->
                        pod.uid().equals(disruption.podUid()) && pod.ready() && !pod.terminating());
    return stillServes && isOverdue(now, disruption) ? new Step.Release(disruption.pod()) : step;
  }

  /** It goes first: the new template may cure it, and the others would wait for it for ever. */
  private static boolean hasBrokenOutdatedPod(Situation now) {
    return now.pods().stream()
        .anyMatch(one -> one.outdated() && !one.ready() && !one.terminating());
  }

  private static Step lookAfterSuccessor(Situation now, PodFact pod) {
    if (!pod.ready()) {
      return pod.outdated()
          ? new Step.Begin(pod.name(), pod.uid()) // the template changed again: it may be the cure
          : new Step.Await("waiting for " + pod.name() + " to be ready");
    }
    if (!now.quorums().isSynced(pod.name())) {
      // Only the other nodes can show which groups need this one.
      boolean othersRespond =
          now.expected().stream()
              .allMatch(one -> one.equals(pod.name()) || now.quorums().isSynced(one));
      return pod.outdated() && othersRespond
          ? beginIfAllowed(now, pod)
          : new Step.Await("waiting for " + pod.name() + " to respond");
    }
    List<String> behind = now.quorums().laggingOn(pod.name());
    if (behind.isEmpty()) {
      return new Step.Finish(pod.name());
    }
    return pod.outdated() ? beginIfAllowed(now, pod) : new Step.CatchUp(pod.name(), behind);
  }
}
