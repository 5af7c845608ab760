package io.multiraft.plugin;

import io.multiraft.plugin.PodLog.Line;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Member;
import io.multiraft.plugin.Resources.Pod;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Prints what the nodes of a cluster have logged about one group. */
@Command(
    name = "logs",
    description = "Shows the log lines of all nodes about one group, in the order of their times.")
final class LogsCommand implements Runnable {
  /** Each needs a process of kubectl. */
  private static final int MAX_FOLLOWED_PODS = 16;

  /** Lines of several nodes that arrive within this time are sorted. */
  private static final long SORTED_MILLIS = 200;

  private static final int MAX_WAITING_LINES = 10_000;
  private static final Pattern DURATION = Pattern.compile("([0-9.]+(ms|s|m|h))+");

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;
  @Mixin private DocumentOption document;

  @Parameters(paramLabel = "GROUP", description = "Name of a RaftGroup.")
  private String name;

  @Option(
      names = {"-f", "--follow"},
      description = "Continue with new lines until Ctrl-C.")
  private boolean follow;

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      description = "Only lines that are not older, such as 5m or 2h.")
  private String since;

  @Option(
      names = "--tail",
      paramLabel = "LINES",
      description = "Only so many lines, the last ones. Default: all.")
  private int tail = -1;

  @Option(
      names = {"-p", "--previous"},
      description = "Show the logs from before the last restart of each node.")
  private boolean previous;

  @Option(names = "--operator", description = "Include the lines of the operator.")
  private boolean operator;

  @Override
  public void run() {
    check();
    Kubectl kubectl = raft.kubectl();
    Resources here = Resources.read(kubectl, raft.scope());
    Group group = Selection.group(here, name);
    if (group.groupId() == 0) {
      throw new CommandFailure(
          "%1$s is not created yet; see kubectl describe rg %1$s".formatted(group.name()));
    }
    Resources resources = here.withClusterOf(group, kubectl);
    Cluster cluster = resources.clusterOf(group);
    List<Pod> nodes = resources.podsOf(cluster);
    List<Pod> operators = operator ? Resources.operatorPods(kubectl) : List.of();
    List<PodLog> logs =
        Stream.concat(
                nodes.stream().map(pod -> new PodLog(kubectl, pod, pod.name(), inNodes(group))),
                operators.stream()
                    .map(pod -> new PodLog(kubectl, pod, "operator", inOperator(group))))
            .toList();
    int width = logs.stream().mapToInt(log -> log.source().length()).max().orElse(0);
    List<Line> lines = linesUntilNow(logs);
    print(lines, width);
    if (lines.isEmpty() && !follow) {
      spec.commandLine().getErr().println("No such lines about " + group.name());
    }
    if (follow) {
      try {
        Runtime.getRuntime().addShutdownHook(new Thread(kubectl::end));
        follow(mostImportant(logs, group), width);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void check() {
    if (since != null && !DURATION.matcher(since).matches()) {
      throw new ParameterException(
          spec.commandLine(), "--since needs a duration such as 30s, 5m or 2h, not " + since);
    }
    if (follow && previous) {
      throw new ParameterException(
          spec.commandLine(),
          "--follow and --previous exclude each other: a previous log has ended");
    }
  }

  /**
   * Nodes write {@code group 7 (default/team-a)}, or only the id, which no other group of the
   * cluster ever has. A node without a member knows only the name, as in {@code group
   * team-a.default}.
   */
  static Pattern inNodes(Group group) {
    return Pattern.compile(
        "\\b([Gg]roup |groups/)(%d(?![0-9])|%s)"
            .formatted(group.groupId(), exactly(group.name() + "." + group.namespace())));
  }

  /** The operator may have several clusters, so an id counts only together with the cluster. */
  static Pattern inOperator(Group group) {
    return Pattern.compile(
        "%s|%s: .*\\bgroup %d(?![0-9])"
            .formatted(
                exactly(group.namespace() + "/" + group.name()),
                exactly(group.clusterPath()),
                group.groupId()));
  }

  /** The name, but no longer one. It may end a sentence. */
  private static String exactly(String name) {
    return "(?<![-a-z0-9./])" + Pattern.quote(name) + "(?![-a-z0-9/]|\\.[a-z0-9])";
  }

  private List<Line> linesUntilNow(List<PodLog> logs) {
    List<String> options = new ArrayList<>();
    if (since != null) {
      options.add("--since=" + since);
    }
    if (previous) {
      options.add("--previous");
    }
    Answers<List<Line>> answers = Answers.ask(logs, PodLog::podName, log -> log.read(options));
    if (answers.byPod().isEmpty() && !follow) {
      throw new CommandFailure(String.join("\n", answers.failures()));
    }
    if (!previous) { // few nodes have restarted
      answers.failures().forEach(spec.commandLine().getErr()::println);
    }
    List<Line> lines =
        answers.byPod().values().stream().flatMap(List::stream).sorted(Line.BY_TIME).toList();
    return tail < 0 ? lines : lines.subList(Math.max(0, lines.size() - tail), lines.size());
  }

  /** Of a large cluster, the nodes that have a member now. */
  private List<PodLog> mostImportant(List<PodLog> logs, Group group) {
    if (logs.size() <= MAX_FOLLOWED_PODS) {
      return logs;
    }
    spec.commandLine()
        .getErr()
        .printf(
            "Following %d of %d pods, first those with a member of %s%n",
            MAX_FOLLOWED_PODS, logs.size(), group.name());
    List<String> members = group.members().stream().map(Member::node).toList();
    return logs.stream()
        .sorted(Comparator.comparing((PodLog log) -> !members.contains(log.podName())))
        .limit(MAX_FOLLOWED_PODS)
        .toList();
  }

  private void follow(List<PodLog> logs, int width) throws InterruptedException {
    BlockingQueue<Line> arrived = new LinkedBlockingQueue<>(MAX_WAITING_LINES);
    for (PodLog log : logs) {
      Daemons.start("log of " + log.podName(), () -> follow(log, arrived));
    }
    while (!System.out.checkError()) { // until nobody reads it any more
      List<Line> lines = new ArrayList<>(List.of(arrived.take()));
      Thread.sleep(SORTED_MILLIS);
      arrived.drainTo(lines);
      lines.sort(Line.BY_TIME);
      print(lines, width);
    }
  }

  private void follow(PodLog log, BlockingQueue<Line> arrived) {
    try {
      log.follow(
          line -> {
            try {
              arrived.put(line);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          },
          spec.commandLine().getErr()::println);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(List<Line> lines, int width) {
    PrintWriter out = spec.commandLine().getOut();
    for (Line line : lines) {
      if (document.isPresent()) {
        document.printNext(
            new OutputDocuments.LogLine(line.time().toString(), line.source(), line.text()), out);
      } else {
        out.println(TextStyle.NAME.on(line.source(), width) + "  " + line.text());
      }
    }
    out.flush();
  }
}
