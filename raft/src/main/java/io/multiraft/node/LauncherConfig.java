package io.multiraft.node;

import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.port.PeerMeta;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Configuration of {@link RaftLauncher}.
 *
 * @param node addresses, directory, timeouts, TLS
 * @param services what the port serves besides members and probes
 * @param stateMachines creates the state machines of groups without a factory of their own, which
 *     after a restart are all on disk: they start at once; if empty, each waits for {@link
 *     RaftLauncher#addGroup}
 * @param onFatal called when a sync of the log has failed or the JVM is broken. If it returns, the
 *     node stops serving: its members fail, and other nodes take over. Called on a thread of the
 *     node; must not block. If empty, the process is halted
 * @param oldPeerMeta metadata that the application of NuRaft servers puts into their frames
 */
public record LauncherConfig(
    NodeConfig node,
    Set<PortService> services,
    Optional<StateMachineFactory> stateMachines,
    Optional<Consumer<Throwable>> onFatal,
    PeerMeta oldPeerMeta) {

  public LauncherConfig {
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(stateMachines, "stateMachines");
    Objects.requireNonNull(onFatal, "onFatal");
    Objects.requireNonNull(oldPeerMeta, "oldPeerMeta");
    services = Set.copyOf(services);
  }

  /** Returns a configuration with the service {@link PortService#CLIENTS} only. */
  public static LauncherConfig of(NodeConfig node) {
    return new LauncherConfig(
        node, EnumSet.of(PortService.CLIENTS), Optional.empty(), Optional.empty(), PeerMeta.NONE);
  }

  /** Returns a copy with exactly these services. */
  public LauncherConfig withServices(PortService... chosen) {
    return new LauncherConfig(
        node, Set.copyOf(List.of(chosen)), stateMachines, onFatal, oldPeerMeta);
  }

  /** Returns a copy with this factory for all groups without one of their own. */
  public LauncherConfig withStateMachines(StateMachineFactory factory) {
    return new LauncherConfig(node, services, Optional.of(factory), onFatal, oldPeerMeta);
  }

  /** Returns a copy with this handler for fatal errors. */
  public LauncherConfig onFatal(Consumer<Throwable> handler) {
    return new LauncherConfig(node, services, stateMachines, Optional.of(handler), oldPeerMeta);
  }

  /** Returns a copy for clusters with NuRaft servers whose application adds metadata to frames. */
  public LauncherConfig withOldPeerMeta(PeerMeta meta) {
    return new LauncherConfig(node, services, stateMachines, onFatal, meta);
  }
}
