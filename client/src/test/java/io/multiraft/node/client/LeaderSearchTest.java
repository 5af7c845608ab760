package io.multiraft.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.stream.IntStream;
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

  private static ClusterConfig config(long logIndex, String... members) {
    List<ServerConfig> servers =
        IntStream.range(0, members.length)
            .mapToObj(i -> ServerConfig.voter(i + 1, members[i], ""))
            .toList();
    return new ClusterConfig(logIndex, 0, false, new byte[0], servers);
  }

  @Test
  void probesOnlyLearntNodesThatNoGroupInUseHas() {
    endpoints.learn(7, config(1, "a:1", "d:1", "e:1"), true);
    endpoints.learn(7, config(2, "f:1"), false);
    endpoints.learn(7, config(1, "a:1", "d:1", "e:1"), false); // from a removed member
    endpoints.learn(8, config(1, "e:1"), true);
    assertThat(endpoints.formerMembers(List.of(route, new Route(8)))).containsExactly("d:1");
  }

  @Test
  void forgetsSilentNodeUntilItsGroupIsUsedAgain() {
    endpoints.learn(7, config(1, "d:1"), true);
    endpoints.probeFailed("d:1", 0);
    endpoints.answered("d:1");
    endpoints.probeFailed("d:1", Endpoints.FORGET_NANOS);
    assertThat(endpoints.contains("d:1")).isTrue();
    endpoints.probeFailed("d:1", 2 * Endpoints.FORGET_NANOS);
    assertThat(endpoints.contains("d:1")).isFalse();
    endpoints.recall(7);
    assertThat(endpoints.contains("d:1")).isTrue();
  }

  @Test
  void retryIsRepeatedOnlySoonAfterAnother() {
    assertThat(route.isRepeatedRetry(0)).isFalse();
    assertThat(route.isRepeatedRetry(1)).isTrue();
    assertThat(route.isRepeatedRetry(1 + Route.REPEAT_NANOS)).isFalse();
  }
}
