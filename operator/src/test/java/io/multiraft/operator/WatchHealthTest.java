package io.multiraft.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import io.javaoperatorsdk.operator.health.Status;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WatchHealthTest {
  private final AtomicLong nanos = new AtomicLong();
  private final WatchHealth health = new WatchHealth(nanos::get);
  private final Map<String, InformerHealthIndicator> watches =
      Map.of("a", watch("a"), "b", watch("b"));
  private String down;

  private InformerHealthIndicator watch(String namespace) {
    return (InformerHealthIndicator)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {InformerHealthIndicator.class},
            (proxy, method, arguments) ->
                method.getName().equals("hashCode")
                    ? namespace.hashCode()
                    : namespace.equals(down) ? Status.UNHEALTHY : Status.HEALTHY);
  }

  private boolean failsLaterWithWatchDownIn(String namespace) {
    nanos.addAndGet(WatchHealth.LONGEST_RENEWAL.toNanos() * 2 / 3);
    down = namespace;
    InformerWrappingEventSourceHealthIndicator<Pod> pods = () -> watches;
    return health.hasFailed(Stream.of(pods));
  }

  @Test
  void renewalsInOneNamespaceAfterAnotherAreNoFailure() {
    for (String namespace : new String[] {"a", "b", "a", "b"}) {
      assertThat(failsLaterWithWatchDownIn(namespace)).isFalse();
    }
  }

  @Test
  void aWatchThatStaysDownHasFailedUntilItIsBack() {
    assertThat(failsLaterWithWatchDownIn("a")).isFalse();
    assertThat(failsLaterWithWatchDownIn("a")).isFalse();
    assertThat(failsLaterWithWatchDownIn("a")).isTrue();
    assertThat(failsLaterWithWatchDownIn("none")).isFalse();
  }
}
