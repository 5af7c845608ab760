package io.multiraft.local.forward;

import java.io.IOException;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of the forwarders. It remembers which are held, because a bind that fails takes time
 * from the event loop that relays all connections. Not thread-safe.
 */
final class PortRange {
  private static final Logger LOG = LoggerFactory.getLogger(PortRange.class);

  interface Binder<T> {
    T bind(int port) throws IOException;
  }

  private final int first;
  private final int last;
  private final Consumer<String> messages;
  private final BitSet held = new BitSet();
  private boolean warned;

  /**
   * @param messages told the first time that no port is free
   */
  PortRange(int first, int last, Consumer<String> messages) {
    this.first = first;
    this.last = last;
    this.messages = messages;
  }

  /** Binds the lowest free port and holds it until {@link #release}; empty if none is free. */
  <T> Optional<T> bind(Binder<T> binder) {
    for (int port = held.nextClearBit(first); port <= last; port = held.nextClearBit(port + 1)) {
      try {
        T bound = binder.bind(port);
        held.set(port);
        return Optional.of(bound);
      } catch (IOException e) {
        LOG.debug("Port {} is in use", port);
      }
    }
    if (!warned) {
      warned = true;
      messages.accept(
          "no free port between %d and %d; further groups get no local port"
              .formatted(first, last));
    }
    return Optional.empty();
  }

  void release(int port) {
    held.clear(port);
  }
}
