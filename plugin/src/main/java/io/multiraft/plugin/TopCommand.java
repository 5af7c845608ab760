package io.multiraft.plugin;

import io.multiraft.plugin.OutputDocuments.NodeLoad;
import io.multiraft.plugin.OutputDocuments.Top;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Group;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Shows which groups or nodes have the most to do. */
@Command(
    name = "top",
    description = {
      "Shows the load of groups, the busiest first, as measured for a second.",
      "A terminal shows those that fit; a file or a pipe gets all."
    })
final class TopCommand implements Runnable {
  private static final long SAMPLE_MILLIS = 1_000;
  private static final long REFRESH_MILLIS = 2_000;

  /** Lines of a terminal that are no groups: the title, the number of others, the prompt. */
  private static final int OTHER_LINES = 3;

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Option(names = "--nodes", description = "Show nodes instead of groups.")
  private boolean nodes;

  @Option(
      names = "--sort-by",
      paramLabel = "COLUMN",
      description = "Sort groups by ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
  private LoadOrder order = LoadOrder.REQUESTS;

  @Option(
      names = {"-w", "--watch"},
      description = "Measure and show the load again and again, until Ctrl-C.")
  private boolean watch;

  @Mixin private DocumentOption document;

  @Override
  public void run() {
    Kubectl kubectl = raft.kubectl();
    // The groups of a namespace may be on clusters of others.
    Resources here =
        choice.isAllNamespaces()
            ? Resources.readWithoutGroups(kubectl, choice.scope(raft))
            : Resources.read(kubectl, choice.scope(raft));
    Resources resources = here.withClustersElsewhere(kubectl);
    List<Cluster> clusters = choice.require(resources);
    Set<String> groupsHere = here.groups().stream().map(Group::uid).collect(Collectors.toSet());
    List<UsageReader> readers = new ArrayList<>();
    for (Cluster cluster : clusters) {
      // Of a cluster in another namespace, only the groups of this one are of interest.
      boolean isElsewhere = !here.clusters().contains(cluster);
      readers.add(
          new UsageReader(
              kubectl,
              cluster,
              resources.podsOf(cluster),
              uid -> !isElsewhere || groupsHere.contains(uid)));
    }
    try {
      measure(readers);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure("Interrupted", e);
    } finally {
      readers.forEach(UsageReader::close);
    }
  }

  private void measure(List<UsageReader> readers) throws InterruptedException {
    read(readers);
    Thread.sleep(SAMPLE_MILLIS);
    if (!watch) {
      print(read(readers));
      return;
    }
    Optional<Screen> screen =
        raft.terminal().filter(found -> !document.isPresent()).map(found -> openScreen());
    while (true) {
      Top load = read(readers);
      if (screen.isPresent()) {
        screen.get().show(screenful(load, raft.terminal().orElse(Terminal.USUAL)));
      } else {
        print(load);
        if (System.out.checkError()) {
          return; // nobody reads it any more
        }
      }
      if (!load.errors().isEmpty()
          || load.groups().stream().anyMatch(one -> one.leader() == null)) {
        readers.forEach(UsageReader::refresh);
      }
      Thread.sleep(REFRESH_MILLIS);
    }
  }

  private Screen openScreen() {
    Screen screen = new Screen(spec.commandLine().getOut());
    Runtime.getRuntime().addShutdownHook(new Thread(screen::leave));
    return screen;
  }

  private Top read(List<UsageReader> readers) {
    List<Top> loads = readers.stream().map(UsageReader::read).toList();
    return new Top(
        join(loads, Top::groups).stream().sorted(order.comparator()).toList(),
        join(loads, Top::nodes),
        join(loads, Top::errors));
  }

  private static <T> List<T> join(List<Top> loads, Function<Top, List<T>> part) {
    return loads.stream().flatMap(load -> part.apply(load).stream()).toList();
  }

  private void print(Top load) {
    PrintWriter out = spec.commandLine().getOut();
    if (load.nodes().isEmpty() && !watch) {
      throw new CommandFailure(String.join("\n", load.errors()));
    }
    if (document.isPresent() && watch) {
      document.printSample(load, out);
    } else if (document.isPresent()) {
      document.print(load, out);
    } else {
      table(load, raft.terminal()).forEach(out::println);
      out.flush();
    }
    load.errors().forEach(spec.commandLine().getErr()::println);
  }

  /** The totals, the table and the errors, as far as they fit. */
  private List<String> screenful(Top load, Terminal terminal) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s on %s: %s writes/s, %s reads/s"
            .formatted(
                Selection.count(load.groups().size(), "group", "groups"),
                Selection.count(load.nodes().size(), "node", "nodes"),
                total(load, one -> one.rates().writesPerSecond()),
                total(load, one -> one.rates().readsPerSecond())));
    load.errors().stream().flatMap(String::lines).forEach(lines::add);
    int left = Math.max(OTHER_LINES + 1, terminal.rows() - lines.size());
    lines.addAll(table(load, Optional.of(new Terminal(left, terminal.columns()))));
    return lines.stream().limit(terminal.rows()).toList();
  }

  private static String total(Top load, ToDoubleFunction<NodeLoad> rate) {
    return LoadTable.rate(load.nodes().stream().mapToDouble(rate).sum());
  }

  private List<String> table(Top load, Optional<Terminal> terminal) {
    int all = nodes ? load.nodes().size() : load.groups().size();
    int shown = terminal.map(size -> Math.max(1, size.rows() - OTHER_LINES)).orElse(all);
    Table table =
        nodes
            ? LoadTable.nodes(load.nodes().stream().limit(shown).toList())
            : LoadTable.groups(load.groups().stream().limit(shown).toList());
    List<String> lines =
        new ArrayList<>(table.lines(terminal.map(Terminal::columns).orElse(Integer.MAX_VALUE)));
    if (shown < all) {
      lines.add(
          TextStyle.FAINT.on(
              "and %,d more of %,d %s".formatted(all - shown, all, nodes ? "nodes" : "groups")));
    }
    return lines;
  }
}
