package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTest {
  @Test
  void setupsThatAreComparedTakeTurns() {
    Plan plan = new Plan(Sheet.ALL, false, List.of(SystemKind.values()), 1, 1, 1, "");

    assertThat(plan.sections())
        .map(
            section ->
                section.setups().stream().map(each -> each.system() + " " + each.groups()).toList())
        .containsExactly(
            List.of("MULTIRAFT 1", "ETCD 1"),
            List.of("LIBRARY 1", "LIBRARY 100", "LIBRARY 1000", "SINGLE 1", "JRAFT 1", "RATIS 1"),
            List.of("MULTIRAFT 1000"),
            List.of("JRAFT 100"));
  }
}
