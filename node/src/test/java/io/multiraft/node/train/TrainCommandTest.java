package io.multiraft.node.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
