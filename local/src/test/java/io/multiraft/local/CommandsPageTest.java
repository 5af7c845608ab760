package io.multiraft.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.process.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** docs/commands.md explains options of a node as the program does. */
class CommandsPageTest {
  private static final String REFRESH =
      "mvn -pl local -am test -Dtest=CommandsPageTest -Dsurefire.failIfNoSpecifiedTests=false"
          + " -Dcommands.refresh=true";
  private static final Path PAGE = Path.of("../docs/commands.md");
  private static final String BEGIN = "<!-- from multiraft-node -->\n";
  private static final String END = "<!-- end of multiraft-node -->\n";

  @Test
  void explainsOptions() throws IOException {
    String page = Files.readString(PAGE);
    String table = CommandsPage.options(Main.command().getCommandSpec());
    int begin = page.indexOf(BEGIN) + BEGIN.length();
    assertThat(page).contains(BEGIN).contains(END);
    String expected = page.substring(0, begin) + table + page.substring(page.indexOf(END));
    if (Boolean.getBoolean("commands.refresh")) {
      Files.writeString(PAGE, expected);
    } else {
      assertThat(page).as("stale. Refresh it with: %s", REFRESH).isEqualTo(expected);
    }
  }
}
