package io.multiraft.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the README tells people to type is what CI runs, and what CI runs is there. */
class WorkflowTest {
  private static final Path README = Path.of("../README.md");
  private static final Path WORKFLOW = Path.of("../.github/workflows/ci.yml");

  /** Of files, but for those that a build makes. */
  private static final Pattern PATH =
      Pattern.compile("(?m)(?:^| )(\\./\\w+|(?:bin|charts|examples|deploy|release)/[\\w./-]+)");

  /** The commands of the first block below a heading, without their comments. */
  private static List<String> commands(String heading) throws IOException {
    String below = Files.readString(README).split("\n## " + heading + "\n", 2)[1];
    return Stream.of(below.split("```\n", 3)[1].split("\n"))
        .map(line -> line.replaceFirst(" *#.*", ""))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  @Test
  void ciRunsTheCommandsOfTheReadme() throws IOException {
    String workflow = Files.readString(WORKFLOW);
    for (String heading : List.of("Try it on one machine", "On Kubernetes", "Tests")) {
      assertThat(commands(heading))
          .isNotEmpty()
          .allSatisfy(line -> assertThat(workflow).contains(line));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ci.yml", "release.yml"})
  void filesUsedByWorkflowsExist(String name) throws IOException {
    JsonNode workflow =
        Serialization.unmarshal(Files.readString(WORKFLOW.resolveSibling(name)), JsonNode.class);
    List<String> commands = workflow.get("jobs").findValuesAsText("run");
    assertThat(commands).isNotEmpty();
    Matcher path = PATH.matcher(String.join("\n", commands));
    Set<String> used = new TreeSet<>();
    while (path.find()) {
      used.add(path.group(1));
    }
    assertThat(used).isNotEmpty().allMatch(one -> Files.exists(Path.of("..", one)));
  }

  @Test
  void checkOfReleaseEndsAtWrongChecksum(@TempDir Path release) throws Exception {
    Path sums = Files.writeString(release.resolve("SHA256SUMS"), "0".repeat(64) + "  SHA256SUMS\n");

    Process check = new ProcessBuilder("../release/check", release.toString()).start();

    assertThat(check.waitFor()).isNotZero();
    assertThat(release.toFile().listFiles()).containsExactly(sums.toFile());
  }

  /** The release's notes are made of it. */
  @Test
  void changelogHasThisVersion() throws IOException {
    Matcher version =
        Pattern.compile("<revision>(.*)</revision>")
            .matcher(Files.readString(Path.of("../pom.xml")));
    assertThat(version.find()).isTrue();
    assertThat(Files.readAllLines(README.resolveSibling("CHANGELOG.md")))
        .contains("## " + version.group(1));
  }
}
