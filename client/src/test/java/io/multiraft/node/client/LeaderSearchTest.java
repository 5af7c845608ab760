package io.multiraft.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which node is asked for a leader, and when. */
class LeaderSearchTest {
  private final Endpoints endpoints = new Endpoints(List.of("a:1", "b:1", "c:1"));
  private final Route route = new Route(7);

  @Test
  void avoidsNodeThatFailedForAnotherGroupForAWhile() {
    endpoints.failed("a:1", 0);
    assertThat(endpoints.next(new Route(1), Endpoints.AVOID_NANOS - 1)).isEqualTo("b:1");
    assertThat(endpoints.next(new Route(2), Endpoints.AVOID_NANOS)).isEqualTo("a:1");
  }

  @Test
  void goesOnWithAllNodes() {
    endpoints.failed("a:1", 0);
    assertThat(endpoints.next(route, 0)).isEqualTo("b:1");
    route.failedLookups++;
    assertThat(List.of(endpoints.next(route, 0), endpoints.next(route, 0)))
        .containsExactly("c:1", "a:1");
  }

  @Test
  void asksInTurnIfAllHaveFailed() {
    List.of("a:1", "b:1", "c:1").forEach(endpoint -> endpoints.failed(endpoint, 0));
    assertThat(List.of(endpoints.next(route, 0), endpoints.next(route, 0)))
        .containsExactly("a:1", "b:1");
  }

  @Test
  void retryIsRepeatedOnlySoonAfterAnother() {
    assertThat(route.isRepeatedRetry(0)).isFalse();
    assertThat(route.isRepeatedRetry(1)).isTrue();
    assertThat(route.isRepeatedRetry(1 + Route.REPEAT_NANOS)).isFalse();
  }
}
