package io.multiraft.operator;

import io.javaoperatorsdk.operator.health.EventSourceHealthIndicator;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import io.javaoperatorsdk.operator.health.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tells a watch that has failed from one that is being renewed. Each watch ends every five to ten
 * minutes, and is down for a second then. With many namespaces, one of them is down most of the
 * time.
 */
final class WatchHealth {
  static final Duration LONGEST_RENEWAL = Duration.ofSeconds(5);

  private final LongSupplier nanoClock;
  private Map<EventSourceHealthIndicator, Long> downSinceNanos = Map.of();

  WatchHealth(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Whether a watch of these sources has been down at each call for longer than a renewal. */
  synchronized boolean hasFailed(Stream<EventSourceHealthIndicator> sources) {
    long now = nanoClock.getAsLong();
    Map<EventSourceHealthIndicator, Long> down = new HashMap<>();
    sources
        .flatMap(WatchHealth::watches)
        .filter(watch -> watch.getStatus() == Status.UNHEALTHY)
        .forEach(watch -> down.put(watch, downSinceNanos.getOrDefault(watch, now)));
    downSinceNanos = down;
    return down.values().stream().anyMatch(since -> now - since > LONGEST_RENEWAL.toNanos());
  }

  /** A source of resources has one watch for each namespace. */
  private static Stream<? extends EventSourceHealthIndicator> watches(
      EventSourceHealthIndicator source) {
    return source instanceof InformerWrappingEventSourceHealthIndicator<?> informers
        ? informers.informerHealthIndicators().values().stream()
        : Stream.of(source);
  }
}
