package io.multiraft.bench.cost;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.multiraft.bench.Endpoints;
import io.multiraft.bench.Metrics;
import io.multiraft.bench.etcd.EtcdClient;
import io.multiraft.bench.library.LibraryClient;
import io.multiraft.bench.library.LibraryServer;
import io.multiraft.bench.load.Client;
import io.multiraft.bench.load.Request;
import io.multiraft.node.LauncherConfig;
import io.multiraft.node.PortService;
import io.multiraft.node.RaftLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/** Three nodes and their client, all in this process. */
final class LocalCluster implements AutoCloseable {
  private static final int NODES = 3;
  private static final int VALUE_BYTES = 256;

  /** How the client speaks with the nodes. */
  enum Api {
    LIBRARY,
    TYPED,
    TYPED_QUICK,
    ETCD
  }

  private final int groups;
  private final List<String> addresses = Endpoints.free(NODES).clients();
  private final List<RaftLauncher> nodes = new ArrayList<>();
  private final Client client;
  private final Metrics metrics = new Metrics();

  /** Returns when every group takes requests. */
  LocalCluster(Path directory, Api api, int groups) throws Exception {
    this.groups = groups;
    client =
        switch (api) {
          case TYPED, TYPED_QUICK ->
              new TypedProgram(directory, addresses, groups, api == Api.TYPED_QUICK);
          case LIBRARY, ETCD -> startNodes(directory, api);
        };
    for (int group = 0; group < groups; group++) {
      client.awaitLeader(group);
    }
  }

  /** Returns their client. */
  private Client startNodes(Path directory, Api api) throws Exception {
    List<CompletableFuture<Void>> added = new ArrayList<>();
    for (int id = 1; id <= NODES; id++) {
      LauncherConfig config = LibraryServer.config(directory.resolve("data-" + id), id, addresses);
      if (api == Api.ETCD) {
        RaftLauncher node =
            RaftLauncher.initSharedPort(config.withServices(PortService.ETCD, PortService.METRICS));
        nodes.add(node);
        added.add(LibraryServer.addGroups(node, node.keyValueStores(), groups, addresses));
      } else {
        RaftLauncher node = RaftLauncher.initSharedPort(config);
        nodes.add(node);
        added.add(LibraryServer.addGroups(node, groups, addresses));
      }
    }
    CompletableFuture.allOf(added.toArray(CompletableFuture[]::new)).get();
    return api == Api.ETCD ? new EtcdClient(addresses, groups) : new LibraryClient(addresses);
  }

  /**
   * Sends requests with so many outstanding, spread evenly over the groups.
   *
   * @return how many of them failed
   */
  long run(Request request, int outstanding, long count) throws InterruptedException {
    Requests all = new Requests(request, outstanding, count);
    for (int slot = 0; slot < outstanding; slot++) {
      new Slot(all, slot).next();
    }
    all.running.await();
    return all.failures.get();
  }

  /** How often the nodes have synced their logs. */
  long syncs() throws IOException, InterruptedException {
    long syncs = 0;
    for (String address : addresses) {
      syncs += metrics.read(address, "multiraft_log_syncs_total");
    }
    return syncs;
  }

  private static final class Requests {
    final Request request;
    final CountDownLatch running;
    final AtomicLong left;
    final AtomicLong failures = new AtomicLong();

    Requests(Request request, int outstanding, long count) {
      this.request = request;
      running = new CountDownLatch(outstanding);
      left = new AtomicLong(count);
    }
  }

  /** Has one request under way at a time, and allocates nothing for it. */
  private final class Slot implements Client.Outcome {
    private final Requests all;
    private final int group;
    private final byte[] key;
    private final byte[] value = new byte[VALUE_BYTES];

    Slot(Requests all, int number) {
      this.all = all;
      group = number % groups;
      key = ("slot-" + number).getBytes(US_ASCII);
    }

    void next() {
      if (all.left.decrementAndGet() < 0) {
        all.running.countDown();
      } else if (all.request == Request.PUT) {
        client.put(group, key, value, this);
      } else {
        client.get(group, key).whenComplete((found, failure) -> done(failure));
      }
    }

    @Override
    public void done(Throwable failure) {
      if (failure != null) {
        all.failures.incrementAndGet();
      }
      next();
    }
  }

  @Override
  public void close() {
    client.close();
    nodes.forEach(RaftLauncher::close);
  }
}
