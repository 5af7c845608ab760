package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class GroupNameTest {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final Pattern NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")?");

  /** Valid ones, and less often their neighbours in ASCII and some others. */
  private static final String CHARACTERS = "az09-.".repeat(3) + "`{/:A_ä \n";

  @Test
  void acceptsExactlyOneOrTwoDnsLabels() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(i % 8, 0, CHARACTERS.length()).forEach(at -> text.append(CHARACTERS.charAt(at)));

      assertThat(GroupName.of(text.toString()).map(GroupName::toString))
          .isEqualTo(Optional.of(text.toString()).filter(NAME.asMatchPredicate()));
    }
  }
}
