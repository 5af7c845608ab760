package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.port.shared.ClientRules.KnownGroup;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClientAccessTest {
  @Test
  void followsOwnerAndStateMachine() {
    ServerConfig member = ServerConfig.voter(1, "a:1", new NodeRef(1, new UUID(0, 1)).toAux());
    GroupSpec spec =
        new GroupSpec(7, "old", "g", "ns", "Delete", GroupSpec.Mode.BOOTSTRAP, 0, List.of(member));
    ClientAccess access = new ClientAccess();
    assertThat(access.get(spec, true)).contains(new KnownGroup("g.ns", "old", true));
    assertThat(access.get(spec, false)).contains(new KnownGroup("g.ns", "old", false));
    assertThat(access.get(spec.ownedBy("new"), false))
        .contains(new KnownGroup("g.ns", "new", false));
  }
}
