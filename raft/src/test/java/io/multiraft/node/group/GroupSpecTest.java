package io.multiraft.node.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupSpecTest {
  @ParameterizedTest
  @CsvSource({
    ", 2, 2, name is missing",
    "'', 2, 2, name is missing",
    "' a', 2, 2, name must be plain ASCII",
    "café, 2, 2, name must be plain ASCII",
    "a, 1, 2, members name server 1 twice",
    "a, 2, 1, members name node 1 twice",
  })
  void namesWhatIsWrong(String name, int secondServerId, int secondNodeId, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> spec(name, member(secondServerId, secondNodeId)))
        .withMessage(message);
  }

  @Test
  void joinsAGroupThatIsReplacingAMemberOnItsNode() {
    List<ServerConfig> members = List.of(member(1, 1), member(2, 2), member(3, 2));
    assertThat(
            new GroupSpec(1, "uid", "a", "b", "Delete", GroupSpec.Mode.JOIN, 4, members).members())
        .containsExactly(member(1, 1), member(3, 2));
  }

  @Test
  void limitsTheLengthOfTexts() {
    assertThat(spec("~".repeat(253), member(2, 2)).name()).hasSize(253);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> spec("~".repeat(254), member(2, 2)))
        .withMessage("name is longer than 253");
  }

  private static GroupSpec spec(String name, ServerConfig second) {
    return GroupSpec.bootstrap(1, "uid", name, "default", List.of(member(1, 1), second));
  }

  private static ServerConfig member(int serverId, int nodeId) {
    return ServerConfig.voter(serverId, "node:2379", new NodeRef(nodeId, new UUID(0, 1)).toAux());
  }
}
