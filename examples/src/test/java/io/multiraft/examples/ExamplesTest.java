package io.multiraft.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.client.RaftClientException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples do what they say, three nodes of each in this process. */
class ExamplesTest {
  private static final int NODES = 3;

  @TempDir Path directory;

  private static <T> T get(Future<T> future) throws Exception {
    return future.get(120, TimeUnit.SECONDS);
  }

  /** Tries again what may be done twice, as a program does while leaders change. */
  private static <T> T eventually(Callable<CompletableFuture<T>> action) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
    while (true) {
      try {
        return get(action.call());
      } catch (ExecutionException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(50);
      }
    }
  }

  @Test
  void embeddedNodesServeMembersAndClients() throws Exception {
    List<String> endpoints = Endpoints.free(NODES);
    List<EmbeddedNode> nodes = new ArrayList<>();
    try {
      for (int id = 1; id <= NODES; id++) {
        nodes.add(new EmbeddedNode(id, directory.resolve("node-" + id), endpoints));
      }
      assertThat(eventually(() -> nodes.get(0).balance("bob"))).isZero();
      assertThat(Deposits.make(0, 40, amount -> nodes.get(1).deposit("bob", amount))).isEqualTo(40);
      assertThat(eventually(() -> nodes.get(2).balance("bob"))).isEqualTo(40);
      assertThat(ClientProgram.deposit(endpoints, EmbeddedNode.ACCOUNTS, "alice", 100))
          .isEqualTo(100);
      nodes.remove(0).stop();
      nodes.add(0, new EmbeddedNode(1, directory.resolve("node-1"), endpoints));
      assertThat(eventually(() -> nodes.get(0).balance("alice"))).isEqualTo(100);
    } finally {
      nodes.forEach(EmbeddedNode::stop);
    }
  }

  @Test
  void hundredGroupsShareOnePort() throws Exception {
    List<String> endpoints = Endpoints.free(NODES);
    List<ManyGroups> nodes = new ArrayList<>();
    try {
      for (int id = 1; id <= NODES; id++) {
        nodes.add(new ManyGroups(id, directory.resolve("node-" + id), endpoints));
      }
      List<CompletableFuture<Void>> added =
          nodes.stream().map(node -> node.addGroups(1, 100, endpoints)).toList();
      for (CompletableFuture<Void> each : added) {
        get(each);
      }
      for (int group : new int[] {1, 50, 100}) {
        int id = group;
        ManyGroups node = nodes.get(id % NODES);
        assertThat(Deposits.make(0, id, amount -> node.deposit(id, "alice", amount))).isEqualTo(id);
      }
      for (ManyGroups node : nodes) {
        get(node.removeGroup(50));
      }
      eventually(() -> nodes.get(0).deposit(51, "bob", 1));
    } finally {
      nodes.forEach(ManyGroups::stop);
    }
  }

  @Test
  void singleGroupHasItsOwnPort() throws Exception {
    List<String> endpoints = Endpoints.free(NODES);
    ExecutorService threads = Executors.newFixedThreadPool(NODES);
    List<Future<SingleGroup>> nodes = new ArrayList<>();
    try {
      for (int id = 1; id <= NODES; id++) {
        int own = id;
        nodes.add(
            threads.submit(
                () -> new SingleGroup(own, directory.resolve("node-" + own), endpoints)));
      }
      for (Future<SingleGroup> node : nodes) {
        get(node); // two nodes can write, but the third needs both of them to start
      }
      SingleGroup second = get(nodes.get(1));
      assertThat(
              Deposits.make(
                  0,
                  3,
                  amount ->
                      second
                          .deposit("alice", amount)
                          .thenApply(balance -> Long.parseLong(new String(balance, UTF_8)))))
          .isEqualTo(3);
    } finally {
      for (Future<SingleGroup> node : nodes) {
        get(node).stop();
      }
      threads.shutdown();
    }
  }

  @Test
  void everyKindOfFailureHasAdvice() {
    for (RaftClientException.Kind kind : RaftClientException.Kind.values()) {
      assertThat(ClientProgram.advice(new RaftClientException(kind, "x"))).contains("written");
    }
  }
}
