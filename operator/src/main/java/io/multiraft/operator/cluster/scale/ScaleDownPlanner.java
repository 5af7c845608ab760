package io.multiraft.operator.cluster.scale;

import io.multiraft.operator.cluster.model.GroupLists;
import io.multiraft.operator.observe.NodeView.Contact;
import java.util.ArrayList;
import java.util.List;

/**
 * How a cluster gets fewer nodes. Pure.
 *
 * <p>The nodes that are too many, those with the highest ordinals, are named in the cluster's
 * status; from then on nothing is placed on them and their groups move away. Each is told to take
 * nothing new, and the StatefulSet gives a pod up only once its node has confirmed that it has
 * nothing and gets nothing. A wish that is taken back lets the nodes that are still there stay.
 */
final class ScaleDownPlanner {
  /** Groups move by themselves, or cannot; only their own status tells which and why. */
  private static final String WHAT_HELPS = " (if this takes long, see 'kubectl describe rg')";

  private ScaleDownPlanner() {}

  /**
   * A node that is too many, or that was until spec.replicas was raised again.
   *
   * @param contact whether it answers
   * @param confirmed what it has said since it started
   * @param holding groups that it shows, for people
   * @param leads it leads groups that others could lead
   * @param making groups whose first members are on it and which are not made yet, for people
   * @param named groups that would have a member on it as far as anything else shows; asked when it
   *     is not reached
   * @param disrupted a rolling change replaces its pod
   */
  record Node(
      String pod,
      Contact contact,
      Confirmed confirmed,
      List<String> holding,
      boolean leads,
      List<String> making,
      List<String> named,
      boolean disrupted) {

    private boolean isReached() {
      return contact == Contact.SYNCED;
    }

    private boolean isReleased() {
      return confirmed == Confirmed.RELEASED;
    }

    private boolean isDrained() {
      return confirmed == Confirmed.DRAINED || confirmed == Confirmed.EMPTY;
    }
  }

  /** What a node has confirmed since it started. */
  enum Confirmed {
    NOTHING,
    /** It takes members and leads. */
    RELEASED,
    /** It takes nothing new. */
    DRAINED,
    /** It takes nothing new and has nothing. */
    EMPTY
  }

  /**
   * What a plan is made from.
   *
   * @param wanted nodes, as the spec says
   * @param running nodes, as the StatefulSet says
   * @param leaving pods, as the status says
   * @param surplus nodes beyond those wanted, in the order of their ordinals
   * @param returning nodes that the status says are leaving and that are wanted
   * @param tooLarge groups that need more nodes than are wanted
   * @param mayLoseUnreached what nothing shows any more may be lost with a node out of reach: all
   *     other nodes are in sight, and volumes outlive their nodes
   * @param failingTemplate pods that do not work with a new template which no wanted pod has yet;
   *     without them, the rolling change would try it on the next
   */
  record Situation(
      int wanted,
      int running,
      List<String> leaving,
      List<Node> surplus,
      List<Node> returning,
      List<String> tooLarge,
      boolean mayLoseUnreached,
      List<String> failingTemplate) {}

  /** How far it is, for people. */
  sealed interface State {
    record Rest() implements State {}

    /** Nothing is begun: these groups need more nodes than are wanted. */
    record Blocked(List<String> groups) implements State {}

    /**
     * Nodes are on their way out.
     *
     * @param pods that leave
     * @param waitingFor why the last of them stays
     * @param tooLarge groups that cannot leave it
     */
    record Leaving(List<String> pods, String waitingFor, List<String> tooLarge) implements State {}
  }

  /**
   * What to do now; each may be repeated.
   *
   * @param replicas of the StatefulSet
   * @param leaving pods to name in the status
   * @param drain pods whose nodes are told to hand leaders over and take nothing
   * @param release pods whose nodes are told to take members and lead again
   */
  record Plan(
      int replicas, List<String> leaving, List<String> drain, List<String> release, State state) {}

  static Plan plan(Situation now) {
    List<String> leaving = new ArrayList<>();
    List<String> drain = new ArrayList<>();
    List<String> release = new ArrayList<>();
    for (Node node : now.returning()) {
      if (node.disrupted() || !node.isReleased()) {
        leaving.add(node.pod());
      }
      if (node.isReached() && !node.disrupted() && !node.isReleased()) {
        release.add(node.pod());
      }
    }
    if (now.surplus().isEmpty()) {
      return new Plan(
          Math.max(now.wanted(), now.running()), leaving, drain, release, new State.Rest());
    }
    boolean begun = now.surplus().stream().anyMatch(node -> now.leaving().contains(node.pod()));
    if (!begun && !now.tooLarge().isEmpty()) {
      return new Plan(
          now.running(), leaving, drain, release, new State.Blocked(List.copyOf(now.tooLarge())));
    }
    for (Node node : now.surplus()) {
      leaving.add(node.pod());
      if (!now.leaving().contains(node.pod()) || !node.isReached()) {
        continue; // it is in the status first
      }
      if (!node.making().isEmpty()) {
        if (!node.isReleased()) {
          release.add(node.pod()); // a group's first members are never chosen again
        }
      } else if (!node.isDrained() || node.leads() || node.holding().isEmpty()) {
        drain.add(node.pod());
      }
    }
    return shrink(now, leaving, drain, release);
  }

  /** As many of the last nodes as have nothing go. */
  private static Plan shrink(
      Situation now, List<String> leaving, List<String> drain, List<String> release) {
    int replicas = now.running();
    for (int at = now.surplus().size() - 1; at >= 0 && mayGo(now, now.surplus().get(at)); at--) {
      replicas--;
    }
    List<String> pods = now.surplus().stream().map(Node::pod).toList();
    String waitingFor =
        replicas == now.wanted()
            ? "all members have moved"
            : why(now, now.surplus().get(replicas - now.wanted() - 1));
    return new Plan(
        replicas,
        leaving,
        drain,
        release,
        new State.Leaving(pods, waitingFor, List.copyOf(now.tooLarge())));
  }

  private static boolean mayGo(Situation now, Node node) {
    if (!now.leaving().contains(node.pod())
        || now.failingTemplate().contains(node.pod())
        || !node.making().isEmpty()) {
      return false;
    }
    return node.isReached()
        ? node.confirmed() == Confirmed.EMPTY && node.holding().isEmpty()
        : node.contact() == Contact.LOST && node.named().isEmpty() && now.mayLoseUnreached();
  }

  private static String why(Situation now, Node node) {
    if (!now.leaving().contains(node.pod())) {
      return node.pod() + " is about to be drained";
    } else if (now.failingTemplate().contains(node.pod())) {
      return node.pod()
          + " stays until it is ready with the new pod template, or that is corrected or taken back";
    } else if (!node.making().isEmpty()) {
      return "waiting for %s to be created on %s%s"
          .formatted(GroupLists.abbreviate(node.making()), node.pod(), WHAT_HELPS);
    } else if (!node.holding().isEmpty()) {
      return "%s still has a member of %s%s"
          .formatted(node.pod(), GroupLists.abbreviate(node.holding()), WHAT_HELPS);
    } else if (node.isReached() || node.contact() != Contact.LOST) {
      return node.pod() + " has not confirmed yet that it is empty";
    } else if (!node.named().isEmpty()) {
      return "%s is unreachable and has a member of %s%s"
          .formatted(node.pod(), GroupLists.abbreviate(node.named()), WHAT_HELPS);
    }
    return node.pod()
        + " is unreachable; it can be removed once all other nodes respond and"
        + " spec.storage.retention.whenScaled is Retain";
  }
}
