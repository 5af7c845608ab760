package io.multiraft.node.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.process.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TrainCommandTest {
  @Test
  void showsLogOfNodesWhenTrainingFails(@TempDir Path directory) {
    TrainCommand command =
        new TrainCommand(
            options -> {
              System.out.println("a line of the log");
              throw new IOException("no start");
            });
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    System.setErr(new PrintStream(errors, true, UTF_8));
    try {
      assertThatThrownBy(() -> command.trainQuietly(directory)).hasMessage("no start");
    } finally {
      System.setErr(err);
    }

    assertThat(errors.toString(UTF_8)).contains("a line of the log");
    assertThat(System.out).isSameAs(out);
  }

  @Test
  void nodesAnswerTheLoadOfAnotherProcess(@TempDir Path directory) throws Exception {
    TrainCommand command =
        CommandLine.populateCommand(new TrainCommand(Main::start), "--seconds=1");

    assertThat(command.trainQuietly(directory)).isPositive();
  }

  @Test
  void reportsWhyTheLoadFailed(@TempDir Path withoutCertificates) {
    assertThatThrownBy(() -> LoadProcess.run(withoutCertificates, List.of(1), 1))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("the load ended with exit code 1", "ca.crt");
  }
}
