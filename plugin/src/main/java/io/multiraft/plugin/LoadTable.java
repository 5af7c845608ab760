package io.multiraft.plugin;

import io.multiraft.plugin.OutputDocuments.GroupLoad;
import io.multiraft.plugin.OutputDocuments.NodeLoad;
import io.multiraft.plugin.Table.Cell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The tables of {@code top}. */
final class LoadTable {
  /** From there on, alerts report a group (docs/runbooks.md). */
  private static final int BUSY_PERCENT = 80;

  private static final int KIBI = 1_024;

  private LoadTable() {}

  static Table groups(List<GroupLoad> groups) {
    boolean namespaces = differ(groups.stream().map(group -> group.ref().namespace()).toList());
    boolean clusters = differ(groups.stream().map(group -> group.cluster().toString()).toList());
    Table table = new Table().text("GROUP");
    if (namespaces) {
      table.text("NAMESPACE");
    }
    table.text("LEADER").number("WRITES/S").number("READS/S").number("WRITTEN/S");
    table.number("SIZE").number("QUOTA").number("LAG").number("WATCHERS");
    if (clusters) {
      table.text("CLUSTER");
    }
    for (GroupLoad group : groups) {
      List<Cell> row = new ArrayList<>();
      String mark = RetainedGroups.isKept(group.ref().uid()) ? " (retained)" : "";
      row.add(new Cell(group.ref().name() + mark, TextStyle.NAME));
      if (namespaces) {
        row.add(Cell.of(group.ref().namespace()));
      }
      row.add(group.leader() == null ? new Cell("none", TextStyle.BAD) : Cell.of(group.leader()));
      row.add(Cell.of(rate(group.rates().writesPerSecond())));
      row.add(Cell.of(rate(group.rates().readsPerSecond())));
      row.add(Cell.of(bytes(group.rates().writtenBytesPerSecond())));
      row.add(Cell.of(group.sizeBytes() == null ? "-" : bytes(group.sizeBytes())));
      row.add(quota(group));
      row.add(Cell.of("%,d".formatted(group.lag())));
      row.add(Cell.of("%,d".formatted(group.watchers())));
      if (clusters) {
        row.add(Cell.of(group.cluster().name()));
      }
      table.row(row.toArray(Cell[]::new));
    }
    return table;
  }

  static Table nodes(List<NodeLoad> nodes) {
    boolean clusters = differ(nodes.stream().map(node -> node.cluster().toString()).toList());
    Table table = new Table().text("NODE").number("WRITES/S").number("READS/S");
    table.number("WRITTEN/S").number("MEMBERS").number("LEADERS").number("LAG").number("UPTIME");
    if (clusters) {
      table.text("NAMESPACE");
    }
    for (NodeLoad node : nodes) {
      List<Cell> row = new ArrayList<>();
      row.add(new Cell(node.name(), TextStyle.NAME));
      row.add(Cell.of(rate(node.rates().writesPerSecond())));
      row.add(Cell.of(rate(node.rates().readsPerSecond())));
      row.add(Cell.of(bytes(node.rates().writtenBytesPerSecond())));
      row.add(Cell.of("%,d".formatted(node.members())));
      row.add(Cell.of("%,d".formatted(node.leaders())));
      row.add(Cell.of("%,d".formatted(node.lag())));
      row.add(Cell.of(age(node.uptimeSeconds())));
      if (clusters) {
        row.add(Cell.of(node.cluster().namespace()));
      }
      table.row(row.toArray(Cell[]::new));
    }
    return table;
  }

  private static boolean differ(List<String> values) {
    return values.stream().distinct().limit(2).count() > 1;
  }

  private static Cell quota(GroupLoad group) {
    if (group.quotaBytes() == null || group.sizeBytes() == null) {
      return Cell.of("-");
    }
    long percent = (long) (LoadOrder.usedQuota(group) * 100);
    return new Cell(percent + "%", percent >= BUSY_PERCENT ? TextStyle.BAD : null);
  }

  /** One decimal for small numbers. */
  static String rate(double perSecond) {
    return perSecond < 10 && perSecond != Math.rint(perSecond)
        ? "%.1f".formatted(perSecond)
        : "%,d".formatted(Math.round(perSecond));
  }

  /** As kubectl shows memory, such as 12Mi. */
  static String bytes(double bytes) {
    double value = bytes;
    String unit = "";
    for (String next : List.of("Ki", "Mi", "Gi", "Ti")) {
      if (value < KIBI) {
        break;
      }
      value /= KIBI;
      unit = next;
    }
    return (value < 10 && !unit.isEmpty()
            ? String.format(Locale.ROOT, "%.1f", value)
            : String.valueOf(Math.round(value)))
        + unit;
  }

  /** As kubectl shows ages, such as 3d or 5h. */
  static String age(long seconds) {
    Duration age = Duration.ofSeconds(seconds);
    if (age.toDays() > 1) {
      return age.toDays() + "d";
    }
    if (age.toHours() > 1) {
      return age.toHours() + "h";
    }
    return age.toMinutes() > 1 ? age.toMinutes() + "m" : seconds + "s";
  }
}
