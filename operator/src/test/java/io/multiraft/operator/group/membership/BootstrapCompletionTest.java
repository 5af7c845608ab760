package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.GroupAssessmentTest;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The letters are those of {@link GroupAssessmentTest}; ~ is unreachable for long, and ! refused by
 * others for long.
 */
class BootstrapCompletionTest {
  @ParameterizedTest
  @CsvSource({
    // members, a new group goes on without those that are missing, an adopted one does
    "LFF, false, false",
    "LFl, true, true",
    "LFr, true, true",
    "LFx, true, true",
    "LF~, true, true",
    "LF!, true, false",
    "LF-, false, true",
    "LF., false, true",
    "LFu, false, false",
    "LFFl., false, true",
    "LFFl~, true, true",
    "LFcFl, true, true",
    "cll, false, true",
    "lll, false, false",
  })
  void waitsForMembersThatMayStillBeMade(String letters, boolean newGoesOn, boolean adoptedGoesOn) {
    var members = GroupAssessmentTest.members(letters.replace('~', '-').replace('!', 'c'));
    boolean isAvailable =
        GroupAssessment.of(
                members, java.util.List.of(), false, new GroupAssessment.Wanted(members.size(), 0))
            .isAvailable();
    Set<String> givenUp = Set.of("demo-" + letters.replace('!', '~').indexOf('~'));
    assertThat(BootstrapCompletion.mayComplete(members, isAvailable, givenUp)).isEqualTo(newGoesOn);
    assertThat(BootstrapCompletion.mayCompleteAdopted(members)).isEqualTo(adoptedGoesOn);
  }
}
