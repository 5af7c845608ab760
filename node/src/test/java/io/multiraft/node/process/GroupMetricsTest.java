package io.multiraft.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.manager.GroupUsage;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.raft.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which groups have series, and that there are never many. */
class GroupMetricsTest {
  private static final int GROUPS = 1_000;
  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final long[] writes = new long[GROUPS];
  private final long[] lags = new long[GROUPS];
  private final KeyValueStateMachine store = new KeyValueStateMachine();
  private long now = 1;

  /** A field, since the registry refers to the values weakly. */
  private GroupMetrics meters = new GroupMetrics(registry, this::usage, Set.of());

  private List<GroupUsage> usage() {
    List<GroupUsage> all = new ArrayList<>();
    for (int id = 0; id < GROUPS; id++) {
      all.add(
          new GroupUsage(
              status(id), Optional.of(store), writes[id], 8 * writes[id], id, 0, lags[id]));
    }
    return all;
  }

  private static GroupStatus status(int id) {
    return new GroupStatus(
        id,
        "uid",
        "g" + id,
        "default",
        "Delete",
        GroupStatus.State.RUNNING,
        1,
        Role.LEADER,
        1,
        OptionalInt.of(1),
        OptionalInt.of(1),
        true,
        0,
        1,
        List.of(),
        0,
        0,
        0,
        0,
        0,
        List.of(),
        Optional.empty(),
        Map.of());
  }

  private void refresh() {
    now += MINUTE;
    meters.refresh(now);
  }

  private Set<String> groupsOf(String metric) {
    return registry.find(metric).meters().stream()
        .map(meter -> meter.getId().getTag("group"))
        .collect(Collectors.toSet());
  }

  @Test
  void showsTenBusiestGroups() {
    for (int id = 500; id < 510; id++) {
      writes[id] = id;
    }
    refresh();
    assertThat(groupsOf("multiraft.top.groups.writes"))
        .hasSize(10)
        .contains("g500.default", "g509.default");
    FunctionCounter counter =
        registry.get("multiraft.top.groups.writes").tag("group_id", "503").functionCounter();
    assertThat(counter.count()).isEqualTo(503);
  }

  @Test
  void groupThatBecomesBusyReplacesOneThatWasBusyOnce() {
    for (int id = 0; id < 10; id++) {
      writes[id] = 10_000;
    }
    refresh();
    writes[77] = 9_000;
    refresh();
    assertThat(groupsOf("multiraft.top.groups.writes"))
        .as("fewer than the others, which were busy a minute ago")
        .doesNotContain("g77.default");
    writes[77] = 20_000;
    refresh();
    assertThat(groupsOf("multiraft.top.groups.writes")).hasSize(10).contains("g77.default");
  }

  /** Each series that ever existed stays in Prometheus for hours. */
  @Test
  void equallyBusyGroupsKeepTheirPlaces() {
    Set<String> ever = new HashSet<>();
    for (int minute = 0; minute < 60; minute++) {
      for (int id = 0; id < GROUPS; id++) {
        writes[id] += 600 + (id * 31 + minute * 17) % 60;
      }
      refresh();
      ever.addAll(groupsOf("multiraft.top.groups.writes"));
    }
    assertThat(ever).hasSize(10);
  }

  @Test
  void momentaryLagIsNoReason() {
    lags[99] = 50;
    refresh();
    assertThat(groupsOf("multiraft.top.groups.lag")).doesNotContain("g99.default");
    refresh();
    assertThat(groupsOf("multiraft.top.groups.lag")).contains("g99.default");
    Gauge lag = registry.get("multiraft.top.groups.lag").tag("group_id", "99").gauge();
    assertThat(lag.value()).isEqualTo(50);
  }

  @Test
  void seriesAreLimited() {
    for (int minute = 0; minute < 100; minute++) {
      writes[minute * 7] += 1_000_000L * minute;
      lags[minute * 9] = minute * 1_000L;
      refresh();
      assertThat(registry.getMeters()).hasSize(40);
    }
  }

  @Test
  void chosenGroupHasMetricsOfItsOwn() {
    writes[4] = 3;
    meters = new GroupMetrics(registry, this::usage, Set.of("g4.default", "absent.default"));
    refresh();
    List<String> own =
        registry.getMeters().stream()
            .map(Meter::getId)
            .filter(id -> id.getName().startsWith("multiraft.group."))
            .map(id -> id.getName() + " " + id.getTag("group"))
            .toList();
    assertThat(own)
        .containsExactlyInAnyOrder(
            "multiraft.group.writes g4.default",
            "multiraft.group.written.bytes g4.default",
            "multiraft.group.reads g4.default",
            "multiraft.group.lag g4.default",
            "multiraft.group.watches g4.default",
            "multiraft.group.size g4.default",
            "multiraft.group.quota g4.default");
    assertThat(registry.get("multiraft.group.written.bytes").functionCounter().count())
        .isEqualTo(24);
    assertThat(registry.get("multiraft.group.quota").gauge().value()).isEqualTo(2L << 30);
  }
}
