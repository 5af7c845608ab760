package io.multiraft.operator.cluster.node;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.multiraft.operator.kubernetes.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Why a pod does not run, in Kubernetes' own words. They are the same for as long as the cause is,
 * though the kubelet goes to and fro between an error and the wait for the next try.
 *
 * @param reason one word, such as {@code ErrImagePull}
 * @param details what is known beside it, as the end of a sentence
 * @param needsSomebody it does not mend itself, or has not for long
 */
public record PodTrouble(String pod, String reason, String details, boolean needsSomebody) {
  /** A claim may be bound, and a Kubernetes node may come, moments after the pod. */
  private static final Duration TIME_TO_SCHEDULE = Duration.ofSeconds(10);

  /** Registries come back, and autoscalers add Kubernetes nodes, sooner than this. */
  private static final Duration TIME_TO_MEND = Duration.ofMinutes(5);

  /** Who runs for longer begins anew with the kubelet's waits, too. */
  private static final Duration SHORT_RUN = Duration.ofMinutes(10);

  private static final int MOST_CHARACTERS = 300;

  private static final Set<String> PULLS = Set.of("ErrImagePull", "ImagePullBackOff");

  private static final Set<String> NEVER_MEND =
      Set.of("InvalidImageName", "ErrImageNeverPull", "CreateContainerConfigError");

  private static final Set<String> OTHER_ERRORS =
      Set.of("CreateContainerError", "RunContainerError", "ImageInspectError");

  /** Why the pod does not run; empty while it does, ends, or simply starts. */
  public static Optional<PodTrouble> of(Pod pod, Instant now) {
    if (PodReadiness.isReady(pod)
        || pod.getMetadata().getDeletionTimestamp() != null
        || pod.getStatus() == null) {
      return Optional.empty();
    }
    boolean lasts = conditionHasLasted(pod, "Ready", TIME_TO_MEND, now);
    return containers(pod)
        .flatMap(container -> ofContainer(pod, container, lasts).stream())
        .findFirst()
        .or(() -> unscheduled(pod, now));
  }

  /** As the end of a sentence about the pod. */
  public String description() {
    return details.isEmpty() ? reason : reason + " (" + details + ")";
  }

  private static Stream<ContainerStatus> containers(Pod pod) {
    return Stream.of(
            pod.getStatus().getInitContainerStatuses(), pod.getStatus().getContainerStatuses())
        .filter(Objects::nonNull)
        .flatMap(List::stream);
  }

  private static Optional<PodTrouble> ofContainer(
      Pod pod, ContainerStatus container, boolean lasts) {
    String name = pod.getMetadata().getName();
    Optional<ContainerStateWaiting> waiting =
        Optional.ofNullable(container.getState()).map(ContainerState::getWaiting);
    String why = waiting.map(ContainerStateWaiting::getReason).orElse("");
    if (PULLS.contains(why)) {
      return Optional.of(
          new PodTrouble(
              name, "ErrImagePull", "image " + container.getImage() + " cannot be pulled", lasts));
    }
    if (NEVER_MEND.contains(why) || OTHER_ERRORS.contains(why)) {
      String message = Objects.requireNonNullElse(waiting.get().getMessage(), "");
      return Optional.of(
          new PodTrouble(name, why, shortened(message), lasts || NEVER_MEND.contains(why)));
    }
    return lastEnd(container)
        .flatMap(
            end -> {
              if ("OOMKilled".equals(end.getReason())) {
                String limit = "the container exceeded its memory limit; see spec.resources";
                return Optional.of(new PodTrouble(name, "OOMKilled", limit, lasts));
              }
              String code = "the container exited with code " + end.getExitCode();
              return "CrashLoopBackOff".equals(why) || endsAgainAndAgain(container, end)
                  ? Optional.of(new PodTrouble(name, "CrashLoopBackOff", code, lasts))
                  : Optional.empty();
            });
  }

  private static Optional<ContainerStateTerminated> lastEnd(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState())
        .filter(Objects::nonNull)
        .map(ContainerState::getTerminated)
        .filter(Objects::nonNull)
        .filter(end -> !Objects.equals(end.getExitCode(), 0))
        .findFirst();
  }

  private static boolean endsAgainAndAgain(
      ContainerStatus container, ContainerStateTerminated end) {
    return Objects.requireNonNullElse(container.getRestartCount(), 0) > 1
        && end.getStartedAt() != null
        && end.getFinishedAt() != null
        && Duration.between(Instant.parse(end.getStartedAt()), Instant.parse(end.getFinishedAt()))
                .compareTo(SHORT_RUN)
            < 0;
  }

  private static Optional<PodTrouble> unscheduled(Pod pod, Instant now) {
    boolean lasts = conditionHasLasted(pod, "PodScheduled", TIME_TO_MEND, now);
    return condition(pod, "PodScheduled")
        .filter(one -> "False".equals(one.getStatus()) && one.getMessage() != null)
        .filter(one -> conditionHasLasted(pod, "PodScheduled", TIME_TO_SCHEDULE, now))
        .map(
            one -> {
              String words =
                  shortened(one.getMessage().replaceFirst("[.] (no new claims|preemption).*", ""));
              String claim =
                  words.contains("PersistentVolumeClaim") || words.contains("storageclass")
                      ? "; see 'kubectl describe pvc %s'"
                          .formatted(Names.claimName(pod.getMetadata().getName()))
                      : "";
              return new PodTrouble(
                  pod.getMetadata().getName(), "Unschedulable", words + claim, lasts);
            });
  }

  private static boolean conditionHasLasted(Pod pod, String type, Duration time, Instant now) {
    return condition(pod, type)
        .map(PodCondition::getLastTransitionTime)
        .filter(since -> !Instant.parse(since).isAfter(now.minus(time)))
        .isPresent();
  }

  private static Optional<PodCondition> condition(Pod pod, String type) {
    return Optional.ofNullable(pod.getStatus().getConditions()).stream()
        .flatMap(List::stream)
        .filter(one -> type.equals(one.getType()))
        .findFirst();
  }

  private static String shortened(String message) {
    return message.length() <= MOST_CHARACTERS
        ? message
        : message.substring(0, MOST_CHARACTERS) + "…";
  }
}
