package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class BenchCommandTest {
  @ParameterizedTest
  @CsvSource({
    "--only=gets-1, none of --systems ratis does any of --only gets-1",
    "--tls, --tls with --systems ratis: choose from multiraft",
    "--cold-load=watches-64, --cold-load watches-64: choose from one-1",
    "--cold-load=one-1 --only=one-1, --cold-load needs cold-start in --only",
    "--failover-groups=10 --only=rollout, --failover-groups needs failover in --only",
    "--rollout-groups=10, --rollout-groups needs rollout in --only",
    "--rollout-groups=0 --only=rollout, --rollout-groups 0: must be 1 or more"
  })
  void refusesChoicesThatMeasureNothing(String options, String reason, @TempDir Path work) {
    StringWriter errors = new StringWriter();

    int exitCode =
        new CommandLine(BenchCommand.class)
            .setErr(new PrintWriter(errors))
            .execute(
                Stream.concat(
                        Stream.of("--systems=ratis", "--work=" + work),
                        Stream.of(options.split(" ")))
                    .toArray(String[]::new));

    assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains(reason);
    assertThat(work).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "0.25, --quick, with --server-cpus 0.25",
    "0.25, --server-cpus=0.5, with --server-cpus 0.25",
    "0, --server-cpus=0.5, without --server-cpus",
    "0, --tls, without --tls"
  })
  void refusesToAppendWithOtherOptions(
      double earlierCpus, String option, String reason, @TempDir Path work) throws IOException {
    Path file = work.resolve("results.json");
    Results.create(file)
        .add(new Finding.Machine("", "25", 2, new Floor(1, 1, 1, 1, 1), earlierCpus, false));
    String before = Files.readString(file);
    StringWriter errors = new StringWriter();

    int exitCode =
        new CommandLine(BenchCommand.class)
            .setErr(new PrintWriter(errors))
            .execute("--append", option, "--work=" + work);

    assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains("the earlier results were measured " + reason);
    assertThat(file).hasContent(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "0.001", "NaN", "Infinity"})
  void refusesImpossibleCpuLimit(String cpus, @TempDir Path work) {
    StringWriter errors = new StringWriter();

    int exitCode =
        new CommandLine(BenchCommand.class)
            .setErr(new PrintWriter(errors))
            .execute("--server-cpus=" + cpus, "--work=" + work);

    assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains("must be 0.01 or more");
  }
}
