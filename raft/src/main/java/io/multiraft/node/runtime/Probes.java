package io.multiraft.node.runtime;

import java.util.Optional;

/** The node's health. Thread-safe. */
public interface Probes {
  /** Why the node should be restarted; empty if it is alive. Checks event loops and disk only. */
  Optional<String> whyNotAlive();

  /** Why clients should not connect here; empty if ready. Does not depend on quorums. */
  Optional<String> whyNotReady();

  /** Whether the node is not ready yet because of a group that has members on other nodes. */
  default boolean isBehindOthers() {
    return false;
  }
}
