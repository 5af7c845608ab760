package io.multiraft.operator.group.membership;

import static io.multiraft.operator.status.ConditionType.HEALTHY;
import static io.multiraft.operator.status.ConditionType.RECONCILING;
import static io.multiraft.operator.status.ConditionType.STALLED;
import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.placement.TopologyKeys;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a group's conditions say of its members. Pure. */
final class MembershipFindings {
  private MembershipFindings() {}

  /** Empty when the members are as they should be. */
  static List<Finding> of(Step step, DesiredMembership who, Situation now) {
    List<Finding> findings = ofStep(step, who.cluster(), now);
    if (!findings.isEmpty()) {
      return findings;
    }
    List<String> ignored = ignoredKeys(who.topologyKeys(), now);
    return ignored.isEmpty()
        ? declaredLost(who, now)
        : List.of(Finding.no(UP_TO_DATE, Reason.ZONES_IGNORED, String.join(", ", ignored)));
  }

  private static List<Finding> ofStep(Step step, ClusterKey key, Situation now) {
    if (step instanceof Step.NoSpare noSpare) {
      return noSpare(noSpare, key, now);
    }
    String words = step.describe(nodeId -> Names.podName(key, nodeId));
    if (words.isEmpty()) {
      return List.of();
    }
    String gone =
        pods(now.seats().stream().filter(seat -> !seat.isUsable()).map(Seat::nodeId), key);
    List<Finding> findings = new ArrayList<>();
    if (!gone.isEmpty()) {
      findings.add(Finding.no(HEALTHY, Reason.REPLACING_MEMBER, gone, words));
    }
    findings.addAll(changing(words));
    return findings;
  }

  static List<Finding> changing(String words) {
    return List.of(
        Finding.no(UP_TO_DATE, Reason.CHANGING_MEMBERS, words),
        Finding.yes(RECONCILING, Reason.CHANGING_MEMBERS, words));
  }

  /** Without a node for one more member: somebody has to add one. */
  private static List<Finding> noSpare(Step.NoSpare step, ClusterKey key, Situation now) {
    String gone = pods(step.goneNodeIds().stream(), key);
    String leaving = pods(step.leavingNodeIds().stream(), key);
    Finding why;
    if (!gone.isEmpty()) {
      why = Finding.no(HEALTHY, Reason.NO_SPARE_NODE, gone, key.name());
    } else if (!leaving.isEmpty()) {
      why = Finding.no(UP_TO_DATE, Reason.NODE_LEAVING, leaving);
    } else {
      why =
          Finding.no(
              UP_TO_DATE,
              Reason.TOO_FEW_NODES,
              now.wantedVoters(),
              now.wantedLearners(),
              now.seats().size());
    }
    return List.of(why, new Finding(STALLED, true, why.reason(), why.message()));
  }

  private static String pods(Stream<Integer> nodeIds, ClusterKey key) {
    return nodeIds
        .map(nodeId -> Names.podName(key, nodeId))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** A declaration that was not needed would take effect when these members are next away. */
  private static List<Finding> declaredLost(DesiredMembership who, Situation now) {
    return now.seats().stream()
        .filter(seat -> seat.health() == Health.HERE && who.lost().own().contains(seat.serverId()))
        .limit(1)
        .map(
            seat ->
                Finding.no(
                    UP_TO_DATE,
                    Reason.LOST_MEMBER_RUNS,
                    seat.serverId(),
                    Names.podName(who.cluster(), seat.nodeId())))
        .toList();
  }

  /** Labels that are asked for and not known of a single member. */
  private static List<String> ignoredKeys(TopologyKeys keys, Situation now) {
    return keys.areAskedFor()
        ? keys.unknownAt(now.seats().stream().map(Seat::location).toList())
        : List.of();
  }
}
