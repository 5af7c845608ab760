package io.multiraft.node.group.replica;

import io.multiraft.node.StateMachine;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.port.shared.ClientRules;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the authorization of clients needs to know about a group. It asks several times for each
 * request, mostly while the group is not in the processor's caches, so all of it is kept here. Any
 * thread.
 */
public final class ClientAccess {
  private static final Logger LOG = LoggerFactory.getLogger(ClientAccess.class);

  private volatile StateMachine machine;
  private volatile boolean warned;

  /** The answer while the state machine accepts clients. */
  private volatile Optional<ClientRules.KnownGroup> accepting;

  ClientAccess(GroupSpec spec, StateMachine machine) {
    setSpec(spec);
    setMachine(machine);
  }

  void setSpec(GroupSpec spec) {
    accepting = Optional.of(describe(spec, true));
  }

  void setMachine(StateMachine current) {
    machine = current;
  }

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

  /** Describes the group as it is now; never empty. */
  public Optional<ClientRules.KnownGroup> get() {
    return acceptsClients()
        ? accepting
        : accepting.map(group -> new ClientRules.KnownGroup(group.name(), group.uid(), false));
  }

  /** An exception would close the client's connection, which its other groups share. */
  private boolean acceptsClients() {
    try {
      return machine.acceptsRaftClients();
    } catch (Throwable t) {
      Throwable why = FatalErrors.rethrowIfFatal(t);
      if (!warned) {
        warned = true;
        LOG.warn("Refusing clients of {}: acceptsRaftClients threw", accepting.get().name(), why);
      }
      return false;
    }
  }
}
