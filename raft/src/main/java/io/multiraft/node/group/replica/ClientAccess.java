package io.multiraft.node.group.replica;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.port.shared.ClientRules;
import java.util.Optional;

/**
 * What the authorization of clients needs to know about a group. It asks several times for each
 * request, so the answer is kept until it changes. Any thread.
 */
public final class ClientAccess {
  private record Known(GroupSpec spec, boolean accepts, Optional<ClientRules.KnownGroup> group) {}

  private volatile Known last;

  ClientAccess() {}

  /**
   * Describes a group.
   *
   * @param accepts whether its state machine accepts clients
   */
  public static ClientRules.KnownGroup describe(GroupSpec spec, boolean accepts) {
    return new ClientRules.KnownGroup(
        spec.name() + "." + spec.namespace(),
        spec.uid(),
        accepts && !GroupSpec.isClosed(spec.uid()));
  }

  /** As {@link #describe}, but makes a new description only after a change. */
  @SuppressWarnings("ReferenceEquality") // the spec itself is rarely in the processor's caches
  Optional<ClientRules.KnownGroup> get(GroupSpec spec, boolean accepts) {
    Known known = last;
    if (known == null || known.spec() != spec || known.accepts() != accepts) {
      known = new Known(spec, accepts, Optional.of(describe(spec, accepts)));
      last = known;
    }
    return known.group();
  }
}
