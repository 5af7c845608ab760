package io.multiraft.node.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Ports and messages of a development cluster. */
class DevClusterTest {
  @Test
  void groupsHaveConsecutivePorts() {
    DevCluster three = new DevCluster(3, 2379);
    assertThat(three.endpoints(1))
        .containsExactly("127.0.0.1:2379", "127.0.0.1:2380", "127.0.0.1:2381");
    assertThat(three.endpoints(2))
        .containsExactly("127.0.0.1:2389", "127.0.0.1:2390", "127.0.0.1:2391");
    assertThat(three.endpoints(101)).as("beyond those that have ports").isEmpty();
    assertThat(new DevCluster(1, 65_530).endpoints(2)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 2379, --nodes", "10, 2379, --nodes", "1, 0, --port", "3, 65534, --port"})
  void errorsNameInvalidOption(int nodes, int port, String option) {
    assertThatThrownBy(() -> new DevCluster(nodes, port))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(option);
  }

  @ParameterizedTest
  @CsvSource({"add a, multiraft-dev", "add a --data=other, other", "--data=other add a, other"})
  void addsToTheClusterThatIsNamed(String arguments, Path root) {
    CommandLine dev = new CommandLine(new DevCommand(options -> null));
    dev.parseArgs(arguments.split(" "));
    AddCommand add = dev.getSubcommands().get("add").getCommand();
    assertThat(add.directory()).isEqualTo(new DevDirectory(root));
  }

  @Test
  void printsWorkingCommands() {
    DevDirectory directory = new DevDirectory(Path.of("multiraft-dev"));
    URI page = URI.create("http://127.0.0.1:2388/secret/");
    assertThat(new DevOutput(directory, new DevCluster(1, 2379)).ready(2, page))
        .isEqualTo(
            """
            Ready at 127.0.0.1:2379:

              etcdctl put greeting hello

            Another group, its address, its members:

              multiraft-node dev add team-a
              etcdctl --endpoints=127.0.0.1:2389 put greeting hello
              etcdctl --endpoints=127.0.0.1:2389 member list

            Nodes, groups and keys in your browser:

              http://127.0.0.1:2388/secret/

            Press Ctrl-C to stop it; the next start continues with its data.
            """);
    DevDirectory other = new DevDirectory(Path.of("/data"));
    assertThat(new DevOutput(other, new DevCluster(1, 5000)).ready(2, page))
        .contains("etcdctl --endpoints=127.0.0.1:5000 put", "dev add team-a --data /data");
  }
}
