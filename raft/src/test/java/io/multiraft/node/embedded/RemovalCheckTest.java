package io.multiraft.node.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.client.GroupReport;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RemovalCheckTest {
  private static final NodeRef NODE = new NodeRef(1, UUID.randomUUID());
  private static final ClusterConfig BEFORE =
      ClusterConfig.initial(List.of(ServerConfig.voter(1, "node-1:1", NODE.toAux())));
  private static final ClusterConfig ADDED =
      BEFORE.withServer(ServerConfig.voter(2, "node-2:1", NODE.toAux()), true);
  private static final ClusterConfig REMOVED = ADDED.withoutServer(2, true);

  private final RemovalCheck check = new RemovalCheck(7, 2, Optional::empty);

  private static CompletableFuture<GroupReport> report(
      int serverId, boolean leads, ClusterConfig config) {
    GroupInfo group = new GroupInfo(OptionalInt.empty(), config, BEFORE);
    return CompletableFuture.completedFuture(
        new GroupReport(NODE, ResultCode.OK, leads, Optional.of(group), OptionalInt.of(serverId)));
  }

  @Test
  void needsOnlyTheLeadersAnswer() {
    assertThat(check.confirmedBy(List.of(new CompletableFuture<>(), report(1, true, REMOVED))))
        .isCompletedWithValue(null);
  }

  @Test
  void refusesUnlessAnotherMemberLeadsAndKnowsOfTheRemoval() {
    assertThat(
            List.of(
                report(1, true, ADDED),
                report(1, true, BEFORE),
                report(1, false, REMOVED),
                report(2, true, REMOVED),
                CompletableFuture.<GroupReport>failedFuture(new IOException("refused"))))
        .allMatch(report -> check.confirmedBy(List.of(report)).isCompletedExceptionally());
    assertThat(check.confirmedBy(List.of())).isCompletedExceptionally();
  }

  @Test
  void refusesMemberWhoseServerIdIsLost() {
    RemovalCheck damaged = new RemovalCheck(7, 0, Optional::empty);
    assertThat(damaged.confirmedBy(List.of(report(1, true, ADDED)))).isCompletedExceptionally();
  }
}
