package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Names of resources, for the completion of a command line. Reads the tables that people see, since
 * whole resources are much longer.
 */
final class ClusterNames {
  /** A person waits for it. */
  private static final int TIMEOUT_SECONDS = 10;

  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final String ALL_NAMESPACES = "--all-namespaces";
  private static final Set<String> OF_KUBECTL =
      Set.of("--context", "--kubeconfig", "--namespace", ALL_NAMESPACES);

  private final String kubectl;
  private final List<String> options = new ArrayList<>();

  /**
   * @param kubectl the program to run
   */
  ClusterNames(String kubectl) {
    this.kubectl = kubectl;
  }

  /** Takes note of an option on the command line, which may select another cluster. */
  void use(OptionSpec option, String value) {
    String name = option.longestName();
    if (OF_KUBECTL.contains(name)) {
      options.add(option.arity().min() > 0 ? name + "=" + value : name);
    }
  }

  /** What an option or a parameter can be; empty if that is not a name or cannot be read. */
  List<String> of(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      return switch (option.longestName()) {
        case "--namespace", "--of-namespace" -> column(0, "get", "namespaces", "--no-headers");
        case "--context" -> column(0, "config", "get-contexts", "--output=name");
        default -> List.of();
      };
    }
    int column = options.contains(ALL_NAMESPACES) ? 1 : 0;
    return switch (argument.paramLabel()) {
      case "CLUSTER" -> column(column, "get", "raftclusters", "--no-headers");
      case "GROUP" -> column(column, "get", "raftgroups", "--no-headers");
      case "NODE" -> column(column, "get", "pods", "--no-headers", "-l", Resources.CLUSTER_LABEL);
      default -> List.of();
    };
  }

  private List<String> column(int column, String... call) {
    List<String> arguments = new ArrayList<>(List.of(call));
    boolean isGet = call[0].equals("get") && !call[1].equals("namespaces");
    options.stream()
        .filter(option -> isGet || !option.contains("namespace"))
        .forEach(arguments::add);
    try {
      Kubectl.Output output = new Kubectl(kubectl, List.of()).run(arguments, TIMEOUT_SECONDS);
      return new String(output.out(), UTF_8)
          .lines()
          .map(line -> SPACES.split(line, -1))
          .filter(cells -> cells.length > column)
          .map(cells -> cells[column])
          .distinct()
          .toList();
    } catch (CommandFailure e) {
      return List.of(); // a message would disturb the command line
    }
  }
}
