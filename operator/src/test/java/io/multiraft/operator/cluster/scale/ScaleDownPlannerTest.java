package io.multiraft.operator.cluster.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Confirmed;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Node;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Plan;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Situation;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.State;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.NodeView.Contact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ScaleDownPlannerTest {
  private static final String WHAT_HELPS = " (if this takes long, see 'kubectl describe rg')";

  /** A node as the planner sees it, changed step by step. */
  private record Draft(Node node) {
    static Draft of(String pod) {
      return new Draft(
          new Node(
              pod,
              Contact.SYNCED,
              Confirmed.NOTHING,
              List.of("ns/a"),
              false,
              List.of(),
              List.of(),
              false));
    }

    private Draft reached(
        Confirmed confirmed,
        List<String> holding,
        boolean leads,
        List<String> making,
        boolean disrupted) {
      return new Draft(
          new Node(
              node.pod(), Contact.SYNCED, confirmed, holding, leads, making, List.of(), disrupted));
    }

    Draft drained(boolean empty) {
      return empty
          ? reached(Confirmed.EMPTY, List.of(), false, node.making(), false)
          : reached(Confirmed.DRAINED, node.holding(), false, node.making(), false);
    }

    Draft making(String... groups) {
      return reached(node.confirmed(), node.holding(), node.leads(), List.of(groups), false);
    }

    Draft leads() {
      return reached(Confirmed.DRAINED, node.holding(), true, List.of(), false);
    }

    Draft silent(boolean lost, String... named) {
      return new Draft(
          new Node(
              node.pod(),
              lost ? Contact.LOST : Contact.RECONNECTING,
              Confirmed.NOTHING,
              List.of(),
              false,
              List.of(),
              List.of(named),
              false));
    }

    Draft released() {
      return reached(Confirmed.RELEASED, node.holding(), false, node.making(), false);
    }

    Draft disrupted() {
      return reached(Confirmed.RELEASED, node.holding(), false, List.of(), true);
    }
  }

  private static final Draft THIRD = Draft.of("demo-3");
  private static final Draft FOURTH = Draft.of("demo-4");
  private static final List<String> BOTH = List.of("demo-3", "demo-4");

  private static Plan plan(List<String> leaving, Draft... surplus) {
    return plan(leaving, true, List.of(), surplus);
  }

  private static Plan plan(
      List<String> leaving, boolean mayLose, List<String> tooLarge, Draft... surplus) {
    List<Node> nodes = List.of(surplus).stream().map(Draft::node).toList();
    return ScaleDownPlanner.plan(
        new Situation(
            3, 3 + nodes.size(), leaving, nodes, List.of(), tooLarge, mayLose, List.of()));
  }

  @Test
  void namesThemInTheStatusBeforeAnythingElse() {
    Plan plan = plan(List.of(), THIRD, FOURTH);
    assertThat(plan.leaving()).isEqualTo(BOTH);
    assertThat(plan.drain()).isEmpty();
    assertThat(plan.replicas()).isEqualTo(5);
    assertThat(plan(List.of(), THIRD.drained(true)).replicas())
        .as("empty by chance, but not named yet")
        .isEqualTo(4);
  }

  @Test
  void tellsThemToTakeNothingUntilTheyConfirmItAndLeadNothing() {
    assertThat(plan(BOTH, THIRD, FOURTH).drain()).isEqualTo(BOTH);
    assertThat(plan(BOTH, THIRD.drained(false), FOURTH).drain()).containsExactly("demo-4");
    assertThat(plan(BOTH, THIRD.leads(), FOURTH.drained(false)).drain())
        .as("still leads")
        .containsExactly("demo-3");
    assertThat(plan(BOTH, THIRD.silent(false), FOURTH.drained(false)).drain()).isEmpty();
  }

  @Test
  void thePodsGoOnceTheirNodesHaveSaidThatTheyHaveNothing() {
    assertThat(plan(BOTH, THIRD.drained(false), FOURTH.drained(false)).replicas()).isEqualTo(5);
    assertThat(plan(BOTH, THIRD.drained(true), FOURTH.drained(false)).replicas())
        .as("a StatefulSet shrinks from its end")
        .isEqualTo(5);
    assertThat(plan(BOTH, THIRD.drained(false), FOURTH.drained(true)).replicas()).isEqualTo(4);
    assertThat(plan(BOTH, THIRD.drained(true), FOURTH.drained(true)).replicas()).isEqualTo(3);
    assertThat(plan(BOTH, THIRD, FOURTH.silent(false)).replicas())
        .as("out of touch for a moment")
        .isEqualTo(5);
  }

  @Test
  void aGroupThatIsBeingMadeThereIsLetThrough() {
    Plan plan = plan(BOTH, THIRD.drained(false), FOURTH.drained(true).making("ns/new"));
    assertThat(plan.release()).containsExactly("demo-4");
    assertThat(plan.drain()).isEmpty();
    assertThat(plan.replicas()).isEqualTo(5);
    assertThat(plan.state())
        .isEqualTo(
            new State.Leaving(
                BOTH, "waiting for ns/new to be created on demo-4" + WHAT_HELPS, List.of()));
    assertThat(plan(BOTH, THIRD, FOURTH.released().making("ns/new")).release()).isEmpty();
  }

  @Test
  void aNodeThatIsLostGoesOnlyWhenNothingIsLostWithIt() {
    Draft[] nodes = {THIRD.drained(true), FOURTH.silent(true)};
    assertThat(plan(BOTH, true, List.of(), nodes).replicas()).isEqualTo(3);
    assertThat(plan(BOTH, false, List.of(), nodes).replicas()).isEqualTo(5);
    assertThat(plan(BOTH, THIRD.drained(true), FOURTH.silent(true, "ns/b")).replicas())
        .isEqualTo(5);
    assertThat(plan(BOTH, THIRD.drained(true), FOURTH.silent(true, "ns/b")).state())
        .isEqualTo(
            new State.Leaving(
                BOTH, "demo-4 is unreachable and has a member of ns/b" + WHAT_HELPS, List.of()));
  }

  @Test
  void beginsNothingWhileAGroupNeedsTheNodesAndSaysWhich() {
    Plan plan = plan(List.of(), true, List.of("ns/five"), THIRD, FOURTH);
    assertThat(plan.state()).isEqualTo(new State.Blocked(List.of("ns/five")));
    assertThat(plan.leaving()).isEmpty();
    assertThat(plan.replicas()).isEqualTo(5);
    Plan begun = plan(BOTH, true, List.of("ns/five"), THIRD.drained(false), FOURTH.drained(true));
    assertThat(begun.replicas()).as("what was begun goes on").isEqualTo(4);
    assertThat(((State.Leaving) begun.state()).tooLarge()).containsExactly("ns/five");
  }

  private static Plan back(Draft returning) {
    return ScaleDownPlanner.plan(
        new Situation(
            5,
            5,
            List.of("demo-3"),
            List.of(),
            List.of(returning.node()),
            List.of(),
            true,
            List.of()));
  }

  @Test
  void cancelledScaleDownReleasesRemainingNodes() {
    assertThat(back(THIRD.drained(true)).release()).containsExactly("demo-3");
    assertThat(back(THIRD.drained(true)).leaving()).containsExactly("demo-3");
    assertThat(back(THIRD).release()).as("an operator before may have drained it").hasSize(1);
    assertThat(back(THIRD.released()).leaving()).isEmpty();
    assertThat(back(THIRD.released()).release()).isEmpty();
    assertThat(back(THIRD.silent(true)).leaving()).as("it may be drained").hasSize(1);
    assertThat(back(THIRD.disrupted()).leaving()).as("a rolling change drains it").hasSize(1);
    assertThat(back(THIRD.released()).state()).isEqualTo(new State.Rest());
  }

  /** Nodes restart, groups arrive late and wishes change; no node goes with a group on it. */
  @Test
  void everyWalkEndsAndNoNodeGoesWithAGroup() {
    long only = Long.getLong("multiraft.seed", -1);
    for (long seed = only < 0 ? 0 : only; seed < (only < 0 ? 500 : only + 1); seed++) {
      try {
        new Walk(seed).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", replay with -Dmultiraft.seed=" + seed, e);
      }
    }
  }

  /** A cluster with nodes that really hold something, and an operator that knows part of it. */
  private static final class Walk {
    private final Random random;
    private final List<Set<String>> disks = new ArrayList<>();
    private final Set<Integer> drained = new HashSet<>();
    private final Set<Integer> said = new HashSet<>();
    private final Set<Integer> saidEmpty = new HashSet<>();
    private List<String> leaving = List.of();
    private int wanted;
    private int trouble = 10;

    Walk(long seed) {
      random = new Random(seed);
      int nodes = 3 + random.nextInt(5);
      for (int node = 0; node < nodes; node++) {
        disks.add(new TreeSet<>(Set.of("g" + random.nextInt(9))));
      }
      wanted = 1 + random.nextInt(nodes);
    }

    void run() {
      for (int round = 0; round < 300; round++) {
        if (trouble > 0 && random.nextInt(3) == 0) {
          trouble--;
          disturb();
        }
        Plan plan = ScaleDownPlanner.plan(situation());
        for (int node = disks.size() - 1; node >= plan.replicas(); node--) {
          assertThat(disks.get(node)).as("what goes with node %d", node).isEmpty();
          assertThat(leaving).contains("demo-" + node);
          forget(node);
          disks.remove(node);
        }
        while (disks.size() < plan.replicas()) {
          disks.add(new TreeSet<>());
        }
        plan.drain().forEach(pod -> order(pod, true));
        plan.release().forEach(pod -> order(pod, false));
        leaving = plan.leaving();
        if (random.nextBoolean()) {
          leaving.forEach(this::moveOneAway);
        }
        if (trouble == 0 && plan.state() instanceof State.Rest && plan.leaving().isEmpty()) {
          assertThat(disks).hasSize(wanted);
          assertThat(drained).isEmpty();
          return;
        }
      }
      throw new AssertionError("it does not end: " + situation());
    }

    private void disturb() {
      int node = random.nextInt(disks.size());
      switch (random.nextInt(4)) {
        case 0 -> wanted = 1 + random.nextInt(7);
        case 1 -> forget(node); // it restarts
        case 2 -> {
          said.clear(); // the operator restarts
          saidEmpty.clear();
        }
        default -> {
          if (!drained.contains(node)) {
            disks.get(node).add("late" + trouble); // a call that was on its way
          }
        }
      }
    }

    private void forget(int node) {
      drained.remove(node);
      said.remove(node);
      saidEmpty.remove(node);
    }

    private void order(String pod, boolean on) {
      int node = ordinal(pod);
      if (node >= disks.size() || random.nextInt(4) == 0) {
        return; // the call is lost
      }
      said.add(node);
      saidEmpty.remove(node);
      if (on) {
        drained.add(node);
        if (disks.get(node).isEmpty()) {
          saidEmpty.add(node);
        }
      } else {
        drained.remove(node);
      }
    }

    private void moveOneAway(String pod) {
      Set<String> disk = ordinal(pod) < disks.size() ? disks.get(ordinal(pod)) : Set.of();
      if (ordinal(pod) >= wanted && !disk.isEmpty()) {
        disk.remove(disk.iterator().next());
      }
    }

    private static int ordinal(String pod) {
      return Names.ordinal("demo", pod);
    }

    private Confirmed confirmed(int node) {
      if (!said.contains(node)) {
        return Confirmed.NOTHING;
      } else if (!drained.contains(node)) {
        return Confirmed.RELEASED;
      }
      return saidEmpty.contains(node) ? Confirmed.EMPTY : Confirmed.DRAINED;
    }

    private Situation situation() {
      List<Node> surplus = new ArrayList<>();
      List<Node> returning = new ArrayList<>();
      for (int node = 0; node < disks.size(); node++) {
        String pod = "demo-" + node;
        Node shown =
            new Node(
                pod,
                Contact.SYNCED,
                confirmed(node),
                List.copyOf(disks.get(node)),
                false,
                List.of(),
                List.of(),
                false);
        if (node >= wanted) {
          surplus.add(shown);
        } else if (leaving.contains(pod)) {
          returning.add(shown);
        }
      }
      return new Situation(
          wanted, disks.size(), leaving, surplus, returning, List.of(), true, List.of());
    }
  }
}
