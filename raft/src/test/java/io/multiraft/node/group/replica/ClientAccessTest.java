package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.UnusedMachine;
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
    Machine machine = new Machine();
    ClientAccess access = new ClientAccess(spec, machine);
    assertThat(access.get()).contains(new KnownGroup("g.ns", "old", true));
    machine.accepts = false;
    assertThat(access.get()).contains(new KnownGroup("g.ns", "old", false));
    access.setSpec(spec.ownedBy("new"));
    assertThat(access.get()).contains(new KnownGroup("g.ns", "new", false));
    access.setMachine(new Machine());
    assertThat(access.get()).contains(new KnownGroup("g.ns", "new", true));
    access.setMachine(
        new UnusedMachine() {
          @Override
          public boolean acceptsRaftClients() {
            throw new IllegalStateException("asked to throw");
          }
        });
    assertThat(access.get()).contains(new KnownGroup("g.ns", "new", false));
  }

  private static final class Machine extends UnusedMachine {
    boolean accepts = true;

    @Override
    public boolean acceptsRaftClients() {
      return accepts;
    }
  }
}
