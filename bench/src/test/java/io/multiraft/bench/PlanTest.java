package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanTest {
  @Test
  void setupsThatAreComparedTakeTurns() {
    Plan plan = plan(0);

    assertThat(plan.sections())
        .map(
            section ->
                section.setups().stream().map(each -> each.system() + " " + each.groups()).toList())
        .containsExactly(
            List.of("MULTIRAFT 1", "MULTIRAFT 2", "ETCD 1", "ETCD 2"),
            List.of("LIBRARY 1", "LIBRARY 100", "LIBRARY 1000", "SINGLE 1", "JRAFT 1", "RATIS 1"),
            List.of("MULTIRAFT 1000"),
            List.of("ETCD 1000"),
            List.of("JRAFT 100"));
    assertThat(plan.coldStarts()).isEmpty();
  }

  @Test
  void wholeRunLeavesOutLargeValuesAndSystemsThatStartSlowlyWithManyGroups() {
    List<Sheet> whole = Sheet.chosen(List.of());

    assertThat(whole)
        .filteredOn(sheet -> !Sheet.ALL.contains(sheet))
        .map(sheet -> sheet.name() + " " + sheet.systems())
        .containsExactly("hundred-512 [LIBRARY]", "thousand-1024 [LIBRARY]");
    assertThat(whole).map(Sheet::valueBytes).containsOnly(256);
    assertThat(Sheet.chosen(List.of("thousand-1024"))).hasSize(1).isSubsetOf(Sheet.ALL);
  }

  @Test
  void startsTakeTurnsAndTheLongOneIsLast() {
    assertThat(plan(3).coldStarts())
        .map(start -> start.system() + " " + start.seconds())
        .containsExactly(
            "ETCD 20", "MULTIRAFT 20", "MULTIRAFT 20", "ETCD 20", "ETCD 20", "MULTIRAFT 60");
  }

  @Test
  void eachColdLoadGetsItsOwnShortStarts() {
    Plan plan = plan(1, List.of(SystemKind.MULTIRAFT, SystemKind.ETCD), List.of("one-1", "gets-1"));

    assertThat(plan.coldStarts())
        .map(start -> start.sheet().name() + " " + start.system() + " " + start.seconds())
        .containsExactly(
            "one-1 ETCD 20", "one-1 MULTIRAFT 20", "gets-1 ETCD 20", "gets-1 MULTIRAFT 20");
  }

  @Test
  void largeStoresTakeTurns() {
    assertThat(plan(2).largeStoreTurns())
        .map(Enum::name)
        .containsExactly("MULTIRAFT", "ETCD", "ETCD", "MULTIRAFT");
  }

  @Test
  void forwardingNodeTakesTurnsWithTheOtherServers() {
    Plan plan = plan(3, List.of(SystemKind.MULTIRAFT, SystemKind.FORWARDED, SystemKind.ETCD));

    assertThat(plan.sections().get(0).setups())
        .map(setup -> setup.system().name())
        .containsExactly("MULTIRAFT", "MULTIRAFT", "FORWARDED", "FORWARDED", "ETCD", "ETCD");
    assertThat(plan.failoverTurns()).hasSize(6).doesNotContain(SystemKind.FORWARDED);
    assertThat(plan.rolloutTurns())
        .map(Enum::name)
        .containsExactly(
            "MULTIRAFT",
            "FORWARDED",
            "ETCD",
            "ETCD",
            "MULTIRAFT",
            "FORWARDED",
            "FORWARDED",
            "ETCD",
            "MULTIRAFT");
  }

  private static Plan plan(int starts) {
    return plan(starts, List.copyOf(EnumSet.complementOf(EnumSet.of(SystemKind.FORWARDED))));
  }

  private static Plan plan(int starts, List<SystemKind> systems) {
    return plan(starts, systems, List.of("one-64"));
  }

  private static Plan plan(int starts, List<SystemKind> systems, List<String> coldLoad) {
    return new Plan(
        Sheet.ALL,
        new Plan.NewServers(Sheet.chosen(coldLoad), starts),
        starts,
        new Plan.Turns(starts, 1),
        new Plan.Turns(starts, 1),
        systems,
        1,
        1,
        1,
        new ServerOptions("", 0, Optional.empty()));
  }
}
