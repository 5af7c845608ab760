package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.process.Main;
import io.multiraft.node.single.SingleCommand;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Options, admin API and metrics of each release still exist. */
@Execution(ExecutionMode.CONCURRENT)
class ReleasedInterfacesIT {
  /** An option at the beginning of a line, marked if it takes a value; an environment variable. */
  private static final Pattern OPTION =
      Pattern.compile("(?m)(?:^ {0,8}(?:-\\w, )?|\\b)(--[a-z-]+=?|MULTIRAFT_[A-Z_]+)");

  static List<Path> releases() throws Exception {
    return Releases.all();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void keepsReleasedOptions(Path release) throws Exception {
    assertOptions(release.resolve("multiraft-node.help"), Main.command().getCommandSpec());
    assertOptions(release.resolve("multiraft-node-single.help"), new SingleCommand());
  }

  private static void assertOptions(Path recorded, Object command) throws Exception {
    assertThat(options(new CommandLine(command).getUsageMessage()))
        .containsAll(options(Files.readString(recorded)));
  }

  private static List<String> options(String help) {
    return OPTION.matcher(help).results().map(match -> match.group(1)).distinct().toList();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void keepsReleasedRoutesFieldsAndMetrics(Path release, @TempDir Path directory) throws Exception {
    try (RealCluster node =
        new RealCluster(
            directory,
            RealCluster.onLoopback(1),
            Duration.ofSeconds(1),
            NodeCommand.javaOptions())) {
      node.addGroups(1);
      GroupContents.awaitLeader(node.channel(0, 1));
      assertThat(NodeInterfaces.of(node))
          .containsAll(Files.readAllLines(release.resolve("node.interfaces")));
      for (String route : Files.readAllLines(release.resolve("admin.routes"))) {
        assertThat(call(node, route).body()).as(route).doesNotContain("no-such-call");
      }
    }
  }

  private static HttpResponse<String> call(RealCluster node, String route) throws Exception {
    String[] methodAndPath = route.replaceAll("\\{[a-zA-Z]+}", "1").split(" ");
    return HttpClient.newHttpClient()
        .send(
            node.request(0, methodAndPath[1])
                .method(methodAndPath[0], BodyPublishers.ofString("{}"))
                .build(),
            BodyHandlers.ofString());
  }
}
