package io.multiraft.node.process;

import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Declares options that can also be set in the environment: {@code --node-id} by {@code
 * MULTIRAFT_NODE_ID}. Picocli's annotations would slow each start, since Java's AOT cache cannot
 * keep what reading them generates.
 */
final class OptionSet {
  private final CommandSpec command;

  /** What an option was set to, once the command line is parsed. */
  record Value<T>(OptionSpec option) {
    T get() {
      return option.getValue();
    }
  }

  OptionSet(CommandSpec command) {
    this.command = command;
  }

  <T> Value<T> required(String name, String label, Class<T> type, String description) {
    return add(option(name, "", description).paramLabel(label).type(type).required(true));
  }

  /** Null unless it is set. */
  <T> Value<T> optional(String name, String label, Class<T> type, String description) {
    return add(option(name, "", description).paramLabel(label).type(type));
  }

  <T> Value<T> withDefault(String name, String label, T unset, String description) {
    return add(
        option(name, unset.toString(), description).paramLabel(label).type(unset.getClass()));
  }

  /** Repeated, or separated by commas; null unless it is set. */
  Value<List<String>> list(String name, String label, String description) {
    return add(
        option(name, "", description)
            .paramLabel(label)
            .type(List.class)
            .auxiliaryTypes(String.class)
            .splitRegex(","));
  }

  /** Without a value it means true, whatever the environment says. */
  Value<Boolean> flag(String name, String description) {
    return add(option(name, "false", description).type(boolean.class).fallbackValue("true"));
  }

  /** Neither in the help nor in the environment. */
  Value<Boolean> hiddenFlag(String name, String description) {
    return add(OptionSpec.builder(name).description(description).initialValue(false).hidden(true));
  }

  /** In place of Picocli's standard options, which have annotations. */
  void addHelpAndVersion() {
    add(
        OptionSpec.builder("-h", "--help")
            .description("Show this help message and exit.")
            .usageHelp(true));
    add(
        OptionSpec.builder("-V", "--version")
            .description("Print version information and exit.")
            .versionHelp(true));
  }

  private static OptionSpec.Builder option(String name, String unset, String description) {
    String variable = name.replace("--", "MULTIRAFT_").replace('-', '_').toUpperCase(Locale.ROOT);
    return OptionSpec.builder(name)
        .defaultValue("${env:" + variable + (unset.isEmpty() ? "" : ":-" + unset) + "}")
        .description(description + " [" + variable + "]");
  }

  private <T> Value<T> add(OptionSpec.Builder builder) {
    OptionSpec option = builder.build();
    command.addOption(option);
    return new Value<>(option);
  }
}
