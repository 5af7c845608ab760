package io.multiraft.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The command line of {@code kubectl raft}: its commands and their common options. */
@Command(
    name = "kubectl raft",
    synopsisSubcommandLabel = "COMMAND",
    description = "Shows and manages Raft groups and their nodes.",
    versionProvider = KubectlRaft.Version.class,
    subcommands = {
      StatusCommand.class,
      TopCommand.class,
      LogsCommand.class,
      ConsoleCommand.class,
      MoveLeaderCommand.class,
      DrainCommand.class,
      UndrainCommand.class,
      ConnectCommand.class,
      BackupCommand.class,
      ImportCommand.class,
      DiscardCommand.class,
      BundleCommand.class
    })
public final class KubectlRaft implements Runnable {
  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "Namespace. Default: that of the kubectl context.")
  private String namespace;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      scope = ScopeType.INHERIT,
      description = "Context in the kubeconfig. Default: the current one.")
  private String context;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "Kubeconfig file. Default: the one that kubectl uses.")
  private String kubeconfig;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help and exit.")
  @SuppressWarnings("unused") // picocli looks at it
  private boolean help;

  @Option(names = "--version", versionHelp = true, description = "Show the version and exit.")
  @SuppressWarnings("unused") // picocli looks at it
  private boolean version;

  @Spec private CommandSpec spec;

  private final String kubectl;
  private final Supplier<Optional<Terminal>> terminal;

  private KubectlRaft(String kubectl, Supplier<Optional<Terminal>> terminal) {
    this.kubectl = kubectl;
    this.terminal = terminal;
  }

  /** Exits with 0, with 1 if the command fails, or with 2 if the arguments are wrong. */
  public static void main(String[] arguments) {
    // TLS keys pass through key stores in memory, whose passwords protect nothing.
    System.getProperties().putIfAbsent("keystore.pkcs12.keyPbeIterationCount", "1");
    boolean completes = arguments.length > 0 && arguments[0].equals(Completion.COMMAND);
    System.exit(
        completes
            ? Completion.print(commandLine(), List.of(arguments).subList(1, arguments.length))
            : commandLine().execute(arguments));
  }

  /** Reads no {@code @FILE} if that would change an argument for another program. */
  private static final class PassingCommandLine extends CommandLine {
    PassingCommandLine(KubectlRaft command) {
      super(command);
    }

    @Override
    public ParseResult parseArgs(String... arguments) {
      List<String> all = List.of(arguments);
      int end = all.indexOf("--");
      setExpandAtFiles(
          end < 0 || all.stream().skip(end).noneMatch(argument -> argument.startsWith("@")));
      return super.parseArgs(arguments);
    }
  }

  static CommandLine commandLine() {
    return commandLine("kubectl", Terminal::find);
  }

  /**
   * @param kubectl the program to run
   * @param terminal where the output goes, if that is a terminal
   */
  static CommandLine commandLine(String kubectl, Supplier<Optional<Terminal>> terminal) {
    return new PassingCommandLine(new KubectlRaft(kubectl, terminal))
        .setUsageHelpAutoWidth(true)
        .registerConverter(
            DocumentOption.Format.class, word -> choice(word, DocumentOption.Format.values()))
        .registerConverter(LoadOrder.class, word -> choice(word, LoadOrder.values()))
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              if (!(failure instanceof CommandFailure)) {
                throw failure;
              }
              command.getErr().println(failure.getMessage());
              return CommandLine.ExitCode.SOFTWARE;
            });
  }

  /** Finds the value that users type so. */
  private static <T> T choice(String word, T[] values) {
    return Stream.of(values)
        .filter(value -> value.toString().equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new TypeConversionException(
                    "expected one of %s but was '%s'".formatted(List.of(values), word)));
  }

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "Missing command");
  }

  /**
   * Runs kubectl with the context and kubeconfig that the user chose. Keeps the context that is
   * current now, since the user may switch to another cluster while a command runs.
   */
  Kubectl kubectl() {
    List<String> options = chosenOptions();
    if (context == null) {
      new Kubectl(kubectl, options)
          .currentContext()
          .ifPresent(current -> options.add("--context=" + current));
    }
    return new Kubectl(kubectl, options);
  }

  private List<String> chosenOptions() {
    List<String> options = new ArrayList<>();
    if (context != null) {
      options.add("--context=" + context);
    }
    if (kubeconfig != null) {
      options.add("--kubeconfig=" + kubeconfig);
    }
    return options;
  }

  /** Options for a printed kubectl command, so that it reaches this namespace of this cluster. */
  String shellOptions(String inNamespace) {
    return Stream.concat(Stream.of("--namespace=" + inNamespace), chosenOptions().stream())
        .map(word -> word.matches("[-\\w=:/.@]+") ? word : "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /** Empty if the output goes to a file or a pipe. */
  Optional<Terminal> terminal() {
    return terminal.get();
  }

  /** Options for kubectl that select the namespace. */
  List<String> scope() {
    return namespace == null ? List.of() : List.of("--namespace=" + namespace);
  }

  /** The version that is built into the jar. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = KubectlRaft.class.getPackage().getImplementationVersion();
      return new String[] {"kubectl-raft " + (version == null ? "(not packaged)" : version)};
    }
  }
}
