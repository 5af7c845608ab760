package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class BenchCommandTest {
  @Test
  void refusesChoicesThatMeasureNothing(@TempDir Path work) {
    StringWriter errors = new StringWriter();

    int exitCode =
        new CommandLine(BenchCommand.class)
            .setErr(new PrintWriter(errors))
            .execute("--systems=ratis", "--only=gets-1", "--work=" + work);

    assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains("none of --systems ratis does any of --only gets-1");
    assertThat(work).isEmptyDirectory();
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
