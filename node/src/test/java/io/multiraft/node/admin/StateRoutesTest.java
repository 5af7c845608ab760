package io.multiraft.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.TestCluster;
import io.multiraft.node.group.manager.GroupManager;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateRoutesTest {
  @Test
  void ownerChangeDuringRemovalFindsNoGroup(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      GroupManager groups = cluster.node(1).groups();
      groups.add(List.of(cluster.spec(1))).get(60, TimeUnit.SECONDS);
      String uid = cluster.spec(1).uid();
      byte[] body = "{\"expectedUid\":\"%s\",\"uid\":\"next\"}".formatted(uid).getBytes(UTF_8);
      AdminRequest request =
          new AdminRequest(
              "POST", List.of("v1", "groups", "1", "owner"), Map.of(), null, null, true, body);
      StateRoutes routes = new StateRoutes(groups, new GroupLookup(groups));

      CompletableFuture<Void> mayStop = new CompletableFuture<>();
      CompletableFuture<Void> removed;
      CompletableFuture<Reply> replied;
      try {
        holdLoops(groups, mayStop); // the removal begins, but the member is still found
        removed = groups.remove(1, uid, OptionalInt.empty());
        replied = routes.owner(request).toCompletableFuture();
      } finally {
        mayStop.complete(null);
      }

      removed.get(60, TimeUnit.SECONDS);
      Reply reply =
          replied
              .exceptionally(failure -> AdminHandler.replyTo(failure, request))
              .get(60, TimeUnit.SECONDS);
      assertThat(reply.status()).as("%s", reply.body()).isEqualTo(404);
    }
  }

  private static void holdLoops(GroupManager groups, CompletableFuture<Void> until)
      throws Exception {
    for (Executor loop : groups.eventLoops()) {
      CompletableFuture<Void> held = new CompletableFuture<>();
      loop.execute(
          () -> {
            held.complete(null);
            until.join();
          });
      held.get(60, TimeUnit.SECONDS);
    }
  }
}
