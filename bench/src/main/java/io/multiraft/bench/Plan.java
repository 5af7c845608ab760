package io.multiraft.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a run does.
 *
 * @param largeStores how often each system does the work with a large store
 * @param rollouts restarts of all servers with a large store
 * @param failovers failures of the server that leads
 * @param rounds of each system and sheet
 * @param millis of a round
 * @param warmUpMillis at most, for one kind of request to a system with one group; unmeasured
 */
record Plan(
    List<Sheet> sheets,
    NewServers newServers,
    int largeStores,
    Turns rollouts,
    Turns failovers,
    List<SystemKind> systems,
    int rounds,
    int millis,
    int warmUpMillis,
    ServerOptions serverOptions) {
  private static final int COMPARED_SECONDS = 20;
  private static final int MINUTE_SECONDS = 60;

  /** A system with so many groups, and what it does in each of its turns. */
  record Setup(SystemKind system, int groups, List<Sheet> sheets) {
    /** More than a pair of neighbours. */
    boolean hasManyGroups() {
      return groups > 2;
    }

    /** Such as {@code 100 groups}. */
    String work() {
      return groups == 1 ? "1 group" : groups + " groups";
    }
  }

  /** Setups that take turns: all of them are in memory until the last is done. */
  record Section(List<Setup> setups) {}

  /**
   * What is measured on servers that have just started.
   *
   * @param starts of each system, for each sheet; 0 for none
   */
  record NewServers(List<Sheet> sheets, int starts) {}

  /**
   * Work for which servers are started anew each time.
   *
   * @param count for each system; 0 for none
   */
  record Turns(int count, int groups) {}

  /** New servers, their load, and for how long it lasts. */
  record Start(SystemKind system, Sheet sheet, int seconds) {}

  /**
   * With one group or two, servers for etcd's clients take turns. Then libraries do, Multiraft's
   * also with many groups, since that is compared with one. Other systems with many groups can take
   * gigabytes, so each is alone.
   */
  List<Section> sections() {
    List<Setup> servers = new ArrayList<>();
    List<Setup> libraries = new ArrayList<>();
    List<List<Setup>> sections = new ArrayList<>(List.of(servers, libraries));
    for (Setup setup : setups()) {
      if (setup.hasManyGroups() && setup.system() != SystemKind.LIBRARY) {
        sections.add(List.of(setup));
      } else if (Sheet.ETCD_API.contains(setup.system())) {
        servers.add(setup);
      } else {
        libraries.add(setup);
      }
    }
    return sections.stream().filter(setups -> !setups.isEmpty()).map(Section::new).toList();
  }

  private List<Setup> setups() {
    List<Setup> setups = new ArrayList<>();
    for (SystemKind system : systems) {
      sheets.stream()
          .filter(sheet -> sheet.systems().contains(system))
          .collect(Collectors.groupingBy(Sheet::groups, TreeMap::new, Collectors.toList()))
          .forEach((groups, work) -> setups.add(new Setup(system, groups, work)));
    }
    return setups;
  }

  /**
   * A library with many groups needs longest: it has no AOT cache, and the compiler shares the
   * processors with more work.
   */
  long maxWarmUpMillis(Setup setup) {
    long kinds = setup.sheets().stream().map(Sheet::request).distinct().count();
    long millis = warmUpMillis * (kinds + 1) / 2; // they share much of their code
    return setup.hasManyGroups() && setup.system() != SystemKind.MULTIRAFT ? 2 * millis : millis;
  }

  /**
   * The starts take turns. New servers cannot pause, since Java would compile meanwhile, so each
   * turn is short. With a single sheet, Multiraft's last is followed for a minute; etcd does not
   * change that long.
   */
  List<Start> coldStarts() {
    List<Start> all = new ArrayList<>();
    List<Sheet> loads = newServers.sheets();
    for (int left = newServers.starts(); left > 0; left--) {
      for (Sheet sheet : loads) {
        for (SystemKind system : serverTurns(left)) {
          boolean isFollowed = left == 1 && loads.size() == 1 && system == SystemKind.MULTIRAFT;
          all.add(new Start(system, sheet, isFollowed ? MINUTE_SECONDS : COMPARED_SECONDS));
        }
      }
    }
    return all;
  }

  /** The systems that work with a large store, one after the other. */
  List<SystemKind> largeStoreTurns() {
    return allServerTurns(largeStores);
  }

  /** The systems whose servers are restarted, one after the other. */
  List<SystemKind> rolloutTurns() {
    return allServerTurns(rollouts.count());
  }

  /** The systems whose leaders fail. The load needs endpoints besides that of the leader. */
  List<SystemKind> failoverTurns() {
    return allServerTurns(failovers.count()).stream()
        .filter(system -> system != SystemKind.FORWARDED)
        .toList();
  }

  private List<SystemKind> allServerTurns(int count) {
    return IntStream.range(0, count).mapToObj(this::serverTurns).flatMap(List::stream).toList();
  }

  /** The servers for etcd's clients. Each round another one begins. */
  private List<SystemKind> serverTurns(int round) {
    List<SystemKind> turns = new ArrayList<>(systems);
    turns.retainAll(Sheet.ETCD_API);
    Collections.rotate(turns, round);
    return turns;
  }
}
