package io.multiraft.operator.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServiceNamesTest {
  private static List<String> services(int count) {
    return IntStream.range(0, count).mapToObj(i -> "team-" + i + ".default").toList();
  }

  private static List<List<String>> spread(List<String> services) {
    return ServiceNames.spread(ServiceNames.thatFit(services, 0));
  }

  @Test
  void eachServiceHasItsTwoShortNamesInOneCertificate() {
    assertThat(spread(List.of())).isEmpty();
    assertThat(spread(services(1))).containsExactly(List.of("team-0.default", "team-0"));
    List<List<String>> spread = spread(services(3_000));
    assertThat(spread.stream().flatMap(List::stream))
        .hasSize(6_000)
        .contains("team-0", "team-2999.default");
  }

  @Test
  void certificatesAreBoundedInSizeAndNumber() {
    List<List<String>> spread = spread(services(10_000));
    assertThat(spread).hasSize(64);
    assertThat(spread).allSatisfy(names -> assertThat(names).hasSizeLessThan(300));
    assertThat(ServiceNames.withoutDot(services(10_000))).hasSize(500);
  }

  @Test
  void addingAServiceChangesOneCertificate() {
    List<List<String>> before = spread(services(1_000));
    List<List<String>> after = spread(services(1_001));
    assertThat(after.stream().filter(names -> !before.contains(names))).hasSize(1);
  }

  /** The API server refuses a larger Secret, and no certificate would be renewed any more. */
  @Test
  void longNamesLeaveRoomForTheRestOfTheSecret() {
    String end = "x".repeat(58);
    List<String> services =
        IntStream.range(10_000, 14_000).mapToObj(i -> i + end + "." + i + end).toList();
    int characters = spread(services).stream().flatMap(List::stream).mapToInt(String::length).sum();
    assertThat(characters).isBetween(200_000, 240_000);
  }
}
