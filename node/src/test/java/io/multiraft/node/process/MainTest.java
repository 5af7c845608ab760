package io.multiraft.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.NodeVersion;
import io.multiraft.node.SnapshotConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Parsing of the command line. */
class MainTest {
  /** A flag must not negate its environment variable. */
  @ParameterizedTest
  @ValueSource(strings = {"--open-metrics", "--lease-reads", "--plaintext-peers"})
  void flagWithoutValueMeansTrue(String flag) {
    for (String environment : new String[] {"false", "true"}) {
      CommandLine command = Main.command();
      command.setDefaultValueProvider(
          argument ->
              argument instanceof CommandLine.Model.OptionSpec option
                      && option.longestName().equals(flag)
                  ? environment
                  : null);
      assertThat(valueOf(command, flag, "--data=d", flag)).isEqualTo(true);
      assertThat(valueOf(command, flag, "--data=d", flag + "=false")).isEqualTo(false);
      assertThat(valueOf(command, flag, "--data=d")).isEqualTo(Boolean.valueOf(environment));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--listen=localhost, the port is missing",
    "--listen=nowhere.invalid:1, cannot be resolved",
    "--listen=https://localhost:1, --tls-cert",
    "--advertise=:2379, the host is missing",
    "--default-group=Team A, <group>.<namespace>",
    "--event-loops=0, at least one event loop",
    "--compiler-nice=-1, from 0 to 19",
    "--compiler-nice=20, from 0 to 19",
    "--max-log-bytes=4, at least 67108864 bytes",
    "--group-metrics=Team A, <group>.<namespace>",
  })
  void whatIsWrongIsNamed(String option, String cause) {
    StringWriter errors = new StringWriter();
    int exitCode =
        Main.command().setErr(new PrintWriter(errors)).execute("--data=d", "--node-id=1", option);
    assertThat(exitCode).isEqualTo(2);
    assertThat(errors.toString()).contains(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "'', --version",
    "single, --version",
    "dev, --version",
    "dev, add --version",
    "train, -V"
  })
  void commandsPrintTheVersion(String name, String arguments) {
    StringWriter out = new StringWriter();
    CommandLine command =
        Main.subcommand(name).orElseGet(Main::command).setOut(new PrintWriter(out));
    assertThat(command.execute(arguments.split(" "))).isZero();
    assertThat(out.toString().strip()).isEqualTo("multiraft-node " + NodeVersion.CURRENT);
  }

  @ParameterizedTest
  @CsvSource({
    "--lease-reads, 20000, 67108864, true",
    "--snapshot-distance-entries=20000, 20000, 67108864, false",
    "--snapshot-distance-bytes=1000, 20000, 1000, false",
  })
  void snapshotDistanceGrowsUnlessItIsGiven(String option, int entries, long bytes, boolean grows) {
    SnapshotConfig config = configWith(option).snapshots();

    assertThat(config.distanceEntries()).isEqualTo(entries);
    assertThat(config.distanceBytes()).isEqualTo(bytes);
    assertThat(config.distanceGrows()).isEqualTo(grows);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 11})
  void nodeHasTheEventLoopsThatAreGiven(int loops) {
    assertThat(configWith("--event-loops=" + loops).loopThreads()).isEqualTo(loops);
  }

  @ParameterizedTest
  @CsvSource({"--lease-reads, 1073741824", "--max-log-bytes=8000000000, 8000000000"})
  void logHasTheBoundThatIsGiven(String option, long bytes) {
    assertThat(configWith(option).maxLogBytes()).isEqualTo(bytes);
  }

  @ParameterizedTest
  @CsvSource({"--data=, 1", "--data=d, 0"})
  void emptyDataDirectoryIsWarnedOf(String option, int warnings) {
    Logger log = (Logger) LoggerFactory.getLogger(NodeOptions.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.addAppender(lines);
    try {
      config(option, "--node-id=1");
    } finally {
      log.detachAppender(lines);
    }

    assertThat(lines.list)
        .filteredOn(line -> line.getMessage().contains("using the working directory"))
        .hasSize(warnings);
  }

  private static NodeConfig configWith(String option) {
    return config("--data=d", "--node-id=1", option);
  }

  private static NodeConfig config(String... arguments) {
    CommandSpec spec = CommandSpec.create();
    NodeOptions options = new NodeOptions(new OptionSet(spec));
    new CommandLine(spec).parseArgs(arguments);
    return options.config();
  }

  private static Object valueOf(CommandLine command, String option, String... arguments) {
    command.parseArgs(arguments);
    return command.getCommandSpec().findOption(option).getValue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity", "wal/0000000000000001.seg"})
  void unusableDataDirectoryIsNoCrash(String file, @TempDir Path data) throws IOException {
    Files.createDirectories(data.resolve(file).getParent());
    Files.writeString(data.resolve(file), "damaged");
    StringWriter errors = new StringWriter();

    int exitCode =
        Main.command()
            .setErr(new PrintWriter(errors))
            .execute("--data=" + data, "--node-id=1", "--listen=127.0.0.1:0");

    assertThat(exitCode).isEqualTo(1);
    assertThat(errors.toString()).as("stack trace").isEmpty();
  }
}
