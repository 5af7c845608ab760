package io.multiraft.operator.status;

import io.multiraft.crds.Condition;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns findings into the condition list of a status. Pure. */
public final class Conditions {
  /** As in the CustomResourceDefinitions. */
  private static final int MAX_MESSAGE_CHARACTERS = 32_768;

  private Conditions() {}

  /**
   * The new list. A condition keeps its transition time while its status (True or False) is the
   * same; a type that was not found, or that is shown only while true and is not, is left out.
   *
   * @param before the list in the resource, or null
   * @param generation of the spec that the findings are about
   */
  public static List<Condition> merge(
      List<Condition> before, List<Finding> findings, long generation, Instant now) {
    String time =
        DateTimeFormatter.ISO_INSTANT.format(
            now.atOffset(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS));
    List<Condition> after = new ArrayList<>();
    findings.stream()
        .filter(finding -> finding.holds() || !finding.type().isPresentOnlyWhenTrue())
        .sorted(Comparator.comparing(Finding::type))
        .forEach(
            finding -> {
              Condition.Status status =
                  finding.holds() ? Condition.Status.True : Condition.Status.False;
              String since =
                  find(before, finding.type())
                      .filter(old -> old.status() == status)
                      .map(Condition::lastTransitionTime)
                      .orElse(time);
              after.add(
                  new Condition(
                      finding.type().text(),
                      status,
                      finding.reason().text(),
                      shortened(finding.message()),
                      since,
                      generation));
            });
    return after;
  }

  /** The API server would refuse the whole status for one that quotes a hundred refusals. */
  private static String shortened(String message) {
    return message.codePointCount(0, message.length()) <= MAX_MESSAGE_CHARACTERS
        ? message
        : message.substring(0, message.offsetByCodePoints(0, MAX_MESSAGE_CHARACTERS - 3)) + "...";
  }

  /**
   * Of a resource that asks for something that only a later version knows, and is left alone:
   * whether it serves and what problem it has, as was said before, and that nothing is done.
   *
   * @param fields whose values are not known
   */
  public static List<Condition> unrecognized(
      List<Condition> before, List<String> fields, long generation, Instant now) {
    Object[] named = {String.join(", ", fields)};
    List<Condition> after =
        merge(
            before,
            List.of(
                Finding.no(ConditionType.UP_TO_DATE, Reason.UNRECOGNIZED_VALUE, named),
                Finding.no(ConditionType.HEALTHY, Reason.UNRECOGNIZED_VALUE, named),
                Finding.yes(ConditionType.STALLED, Reason.UNRECOGNIZED_VALUE, named)),
            generation,
            now);
    // Alerts on it must not end, such as that for a full group.
    find(before, ConditionType.HEALTHY)
        .filter(known -> known.status() == Condition.Status.False)
        .filter(known -> !known.reason().equals(Reason.UNRECOGNIZED_VALUE.text()))
        .ifPresent(
            problem -> after.replaceAll(one -> one.type().equals(problem.type()) ? problem : one));
    Stream.of(ConditionType.AVAILABLE, ConditionType.READY)
        .forEach(type -> find(before, type).ifPresent(known -> after.add(0, known)));
    return after;
  }

  /** The condition of a type, if it is in the list. */
  public static Optional<Condition> find(List<Condition> conditions, ConditionType type) {
    return conditions == null
        ? Optional.empty()
        : conditions.stream().filter(one -> type.text().equals(one.type())).findFirst();
  }

  /** Whether the list says True for a type. */
  public static boolean isTrue(List<Condition> conditions, ConditionType type) {
    return find(conditions, type).filter(one -> one.status() == Condition.Status.True).isPresent();
  }
}
