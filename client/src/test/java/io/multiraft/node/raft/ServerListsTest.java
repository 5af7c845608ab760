package io.multiraft.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // all configurations of a process share the lists
class ServerListsTest {
  private static List<ServerConfig> members(String endpoint) {
    return new ArrayList<>(List.of(ServerConfig.voter(1, endpoint, "")));
  }

  @Test
  void configurationsWithEqualMembersShareTheirList() {
    ClusterConfig first = ClusterConfig.initial(members("a:1"));
    assertThat(ClusterConfig.initial(members("a:1")).servers()).isSameAs(first.servers());
  }

  @Test
  void keepsListsWithEqualHashCodesApart() {
    List<ServerConfig> first = ServerLists.intern(members("Aa:1"));
    assertThat(ServerLists.intern(members("BB:1")))
        .isEqualTo(members("BB:1"))
        .hasSameHashCodeAs(first);
  }

  @Test
  void doesNotShareTheCallersList() {
    List<ServerConfig> mutable = members("c:1");
    List<ServerConfig> shared = ServerLists.intern(mutable);
    mutable.clear();
    assertThat(shared).isEqualTo(members("c:1"));
  }
}
