package io.multiraft.bench;

import io.multiraft.bench.load.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * What a run does.
 *
 * @param coldStart whether the first minute after a start is measured, too
 * @param rounds of each system and sheet
 * @param millis of a round
 * @param warmUpMillis of a Java system with one group, for each kind of request; unmeasured
 * @param serverJavaOptions for every server, such as those that record a profile; mostly empty
 */
record Plan(
    List<Sheet> sheets,
    boolean coldStart,
    List<SystemKind> systems,
    int rounds,
    int millis,
    int warmUpMillis,
    String serverJavaOptions) {
  /** Systems that take turns: all of them are in memory until the last is done. */
  record Section(int groups, List<SystemKind> systems, List<Sheet> sheets) {
    List<Sheet> sheets(SystemKind system) {
      return sheets.stream().filter(sheet -> sheet.systems().contains(system)).toList();
    }

    List<Request> requests(SystemKind system) {
      return sheets(system).stream().map(Sheet::request).distinct().toList();
    }
  }

  /**
   * With one group, servers for etcd's clients take turns, then libraries do. With many groups a
   * server can take gigabytes, so each system is alone.
   */
  List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    for (int groups : sheets.stream().map(Sheet::groups).distinct().toList()) {
      List<Sheet> with = sheets.stream().filter(sheet -> sheet.groups() == groups).toList();
      List<SystemKind> doing =
          systems.stream()
              .filter(system -> with.stream().anyMatch(sheet -> sheet.systems().contains(system)))
              .toList();
      if (groups == 1) {
        sections.add(
            new Section(1, doing.stream().filter(Sheet.ETCD_API::contains).toList(), with));
        sections.add(
            new Section(
                1,
                doing.stream().filter(system -> !Sheet.ETCD_API.contains(system)).toList(),
                with));
      } else {
        doing.forEach(system -> sections.add(new Section(groups, List.of(system), with)));
      }
    }
    return sections.stream().filter(section -> !section.systems().isEmpty()).toList();
  }

  /**
   * Java compiles what runs often, and etcd has nothing to compile. A library with many groups
   * needs longest: it has no AOT cache, and the compiler shares the processors with more work.
   */
  long warmUpMillis(SystemKind system, Section section) {
    long millis = (long) warmUpMillis * section.requests(system).size();
    if (system == SystemKind.ETCD) {
      return millis / 10;
    }
    return section.groups() > 1 && system != SystemKind.MULTIRAFT ? 2 * millis : millis;
  }

  /** The systems whose first minute is measured. */
  List<SystemKind> coldStarts() {
    return coldStart ? systems.stream().filter(Sheet.ETCD_API::contains).toList() : List.of();
  }
}
