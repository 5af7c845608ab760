package io.multiraft.local;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The table of options in docs/commands.md, written from what the program says itself. */
final class CommandsPage {
  /** What a RaftCluster may set. The operator sets the other options. */
  private static final Set<String> FOR_RAFT_CLUSTERS =
      Set.of(
          "--default-group",
          "--tls-provider",
          "--client-cert-auth",
          "--group-metrics",
          "--request-timeout-millis",
          "--watch-progress-millis",
          "--snapshot-distance-entries",
          "--snapshot-distance-bytes",
          "--max-log-bytes",
          "--lease-reads",
          "--event-loops",
          "--compiler-nice");

  /** Help texts end with the environment variable that does the same. */
  private static final Pattern VARIABLE = Pattern.compile("(.*?) [\\[(]([A-Z0-9_]+)[\\])]\\.?");

  private CommandsPage() {}

  /** A row for each option that a RaftCluster may set. */
  static String options(CommandSpec command) {
    StringBuilder table = new StringBuilder("| option | meaning |\n| --- | --- |\n");
    command.options().stream()
        .filter(option -> FOR_RAFT_CLUSTERS.contains(option.longestName()))
        .forEach(option -> table.append(row(option)));
    return table.toString();
  }

  private static String row(OptionSpec option) {
    boolean labelled = option.arity().max() > 0 && !option.paramLabel().startsWith("<");
    String name = option.longestName() + (labelled ? " " + option.paramLabel() : "");
    String meaning = meaning(option);
    return "| `%s` | %s |\n".formatted(name, cell(meaning.endsWith(".") ? meaning : meaning + "."));
  }

  /** Without the environment variable, unless its name does not follow from the option's. */
  private static String meaning(OptionSpec option) {
    String text = String.join(" ", option.description()).replace("%%", "%");
    Matcher matcher = VARIABLE.matcher(text);
    if (!matcher.matches()) {
      return text;
    }
    String name = option.longestName().substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
    return matcher.group(2).equals("MULTIRAFT_" + name) ? matcher.group(1) : text;
  }

  private static String cell(String text) {
    return text.replace("|", "\\|").replace("<", "\\<").replace("*", "\\*");
  }
}
