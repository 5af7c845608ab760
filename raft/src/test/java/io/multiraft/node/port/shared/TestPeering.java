package io.multiraft.node.port.shared;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Hello;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The peering of node 1, which talks plain text and believes every hello. */
final class TestPeering {
  private TestPeering() {}

  static RaftPeering of(RaftGroupDispatcher dispatcher, boolean plaintextPeers) {
    return of(dispatcher, plaintextPeers, ClientRules.NONE);
  }

  static RaftPeering withClients(RaftGroupDispatcher dispatcher) {
    return of(dispatcher, true, new ClientRules(true, group -> Optional.empty(), Optional.empty()));
  }

  private static RaftPeering of(
      RaftGroupDispatcher dispatcher, boolean plaintextPeers, ClientRules clients) {
    return new RaftPeering(
        dispatcher,
        Hello.of(1, new UUID(0, 1), 1, FrameLimits.DEFAULT),
        hello -> CompletableFuture.completedFuture(null),
        plaintextPeers,
        Optional.empty(),
        PortLimits.DEFAULT,
        new IncompleteMessages("frame", PortLimits.DEFAULT),
        new PortMetrics(new SimpleMeterRegistry()),
        clients,
        PeerMeta.NONE);
  }
}
