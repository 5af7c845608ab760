package io.multiraft.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.TestCluster;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.manager.GroupManager;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddRoutesTest {
  /** An exception would fail the other groups of a call, and leave a restore without an answer. */
  @Test
  void repliesForGroupThatWasRemovedRightAfterItsCreation(@TempDir Path directory)
      throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      GroupManager groups = cluster.node(1).groups();
      AddResult created = groups.add(List.of(cluster.spec(1))).get(60, TimeUnit.SECONDS).get(0);
      groups.remove(1, cluster.spec(1).uid(), OptionalInt.empty()).get(60, TimeUnit.SECONDS);

      Reply reply = new AddRoutes(groups, new GroupLookup(groups)).added(created);

      assertThat(reply.status()).isEqualTo(404);
      assertThat(((Problem) reply.body()).type()).isEqualTo("urn:multiraft:removed-group");
    }
  }
}
