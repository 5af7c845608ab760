package io.multiraft.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/** A member that joins asks some nodes for the members of its group. */
class MemberDiscoveryTest {
  private static final NodeRef NODE = new NodeRef(1, UUID.randomUUID());
  private static final List<ServerConfig> MEMBERS =
      List.of(ServerConfig.voter(1, "node-1:1", NODE.toAux()));

  private final CompletableFuture<GroupReport> report = new CompletableFuture<>();

  private static GroupReport withGroup() {
    ClusterConfig config = ClusterConfig.initial(MEMBERS);
    GroupInfo group = new GroupInfo(OptionalInt.of(1), config, config);
    return new GroupReport(NODE, ResultCode.OK, true, Optional.of(group));
  }

  @Test
  void findsGroupOnTheOnlyNode() {
    CompletableFuture<List<ServerConfig>> found = MemberDiscovery.members(7, List.of(report));
    report.complete(withGroup());
    assertThat(found).isCompletedWithValue(MEMBERS);
  }

  @Test
  void findsGroupOnTheNodeThatAnswersLast() {
    CompletableFuture<GroupReport> down = CompletableFuture.failedFuture(new IOException("down"));
    CompletableFuture<List<ServerConfig>> found = MemberDiscovery.members(7, List.of(down, report));
    report.complete(withGroup());
    assertThat(found).isCompletedWithValue(MEMBERS);
  }

  @Test
  void namesTheFailureOfANodeThatDoesNotAnswer() {
    CompletableFuture<List<ServerConfig>> found = MemberDiscovery.members(7, List.of(report));
    report.completeExceptionally(new IOException("node-1:1: connection refused"));
    assertThatThrownBy(() -> found.getNow(null))
        .hasMessageContaining("no node that answered has group 7")
        .hasMessageContaining("node-1:1: connection refused");
  }

  @Test
  void saysThatNuRaftServersMustBeReplacedFirst() {
    ClusterConfig mixed = ClusterConfig.initial(List.of(ServerConfig.voter(1, "node-1:1", "")));
    GroupInfo group = new GroupInfo(OptionalInt.of(1), mixed, mixed);
    report.complete(new GroupReport(NODE, ResultCode.OK, true, Optional.of(group)));
    assertThatThrownBy(() -> MemberDiscovery.members(7, List.of(report)).getNow(null))
        .hasMessageContaining("group 7 still has NuRaft servers");
  }

  @Test
  void failsIfNoNodeHasTheGroup() {
    CompletableFuture<List<ServerConfig>> found = MemberDiscovery.members(7, List.of(report));
    report.complete(new GroupReport(NODE, ResultCode.UNKNOWN_GROUP, false, Optional.empty()));
    assertThatThrownBy(() -> found.getNow(null))
        .hasMessageContaining("none of the given nodes has group 7");
  }
}
