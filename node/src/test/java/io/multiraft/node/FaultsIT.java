package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.multiraft.node.linearizability.Operation;
import io.multiraft.node.linearizability.RegisterChecker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three node processes in separate network namespaces are killed, paused, partitioned in one or
 * both directions and lose packets, while clients read and write through all of them. The history
 * of each key must be linearizable, all watches must see the same events, and all members must end
 * in the same state. Clock skew is not tested, since all processes share a clock.
 */
class FaultsIT {
  private static final int NODES = 3;

  /** The only group, on all nodes. */
  static final int GROUP = 1;

  private static final int CLIENTS = 6;
  private static final long MAX_STEPS = 3_000_000;

  /** How many times as much as in each build: 5 in Maven's profile {@code long}. */
  private static final int EFFORT = Integer.getInteger("multiraft.effort", 1);

  @TempDir Path directory;

  private final long seed = Long.getLong("multiraft.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private TestNetwork network;
  private RealCluster cluster;

  private enum Fault {
    KILL,
    STOP,
    CUT_OFF,
    CANNOT_SEND,
    CANNOT_HEAR,
    ONE_LINK,
    LOSS
  }

  @BeforeEach
  void start() throws Exception {
    try {
      network = TestNetwork.create(NODES);
    } catch (Exception e) {
      System.err.println("SKIPPED: no network namespaces here: " + e.getMessage());
      assumeTrue(false, "no network namespaces here: " + e.getMessage());
    }
    cluster =
        new RealCluster(
            directory, network.seats(), Duration.ofMillis(500), NodeCommand.javaOptions());
    cluster.addGroups(GROUP);
    assertThat(network.addressesOfMachine()).as("addresses that disturb browsers").isEmpty();
  }

  @AfterEach
  void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
    if (network != null) {
      network.close();
    }
  }

  @Test
  void staysLinearizableUnderNodeAndNetworkFaults() throws Exception {
    RegisterClients clients = new RegisterClients(cluster, CLIENTS, seed);
    try (RevisionWatchers watchers = new RevisionWatchers(cluster)) {
      for (int round = 0; round < Fault.values().length * EFFORT; round++) {
        awaitProgress(clients, "before round " + round);
        inject(Fault.values()[round % Fault.values().length], random.nextInt(NODES));
        clients.newKeys();
      }
      awaitProgress(clients, "in the end");
      Map<String, List<Operation>> histories = clients.end();
      System.err.printf(
          "seed %d: %d operations done, %d without an answer, %d keys%n",
          seed, clients.done(), clients.unknown(), histories.size());
      check(histories);
      long revision = awaitSameState();
      watchers.verify(revision, "seed " + seed);
    } finally {
      clients.end();
    }
  }

  private void awaitProgress(RegisterClients clients, String when) {
    int before = clients.done();
    Awaitility.await("operations " + when + ", seed " + seed)
        .atMost(120, TimeUnit.SECONDS)
        .until(
            () -> {
              cluster.connectAtOnce();
              return clients.done() >= before + 100;
            });
  }

  private void inject(Fault fault, int victim) throws Exception {
    int other = (victim + 1) % NODES;
    int third = (victim + 2) % NODES;
    switch (fault) {
      case KILL -> {
        cluster.kill(victim);
        hold();
        cluster.launch(victim);
        cluster.awaitAlive(victim);
      }
      case STOP -> {
        cluster.signal(victim, "STOP");
        hold();
        cluster.signal(victim, "CONT");
      }
      case CUT_OFF -> {
        network.cut(victim, other);
        network.cut(victim, third);
        network.cut(other, victim);
        network.cut(third, victim);
        hold();
      }
      case CANNOT_SEND -> {
        network.cut(victim, other);
        network.cut(victim, third);
        hold();
      }
      case CANNOT_HEAR -> {
        network.cut(other, victim);
        network.cut(third, victim);
        hold();
      }
      case ONE_LINK -> {
        network.cut(victim, other);
        network.cut(other, victim);
        hold();
      }
      case LOSS -> {
        if (network.mayLose()) {
          network.lose(victim);
          hold();
        }
      }
    }
    network.heal();
  }

  /** Long enough for one or two elections. */
  private void hold() throws InterruptedException {
    Thread.sleep(800 + random.nextInt(1_500));
  }

  /** Fails if the check is inconclusive, and saves the history for a longer search. */
  private static Optional<String> verdict(List<Operation> history) {
    try {
      return RegisterChecker.check(history, MAX_STEPS);
    } catch (IllegalStateException undecided) {
      return Optional.of(undecided.getMessage());
    }
  }

  private void check(Map<String, List<Operation>> histories) throws Exception {
    for (Map.Entry<String, List<Operation>> history : new TreeMap<>(histories).entrySet()) {
      Optional<String> violation = verdict(history.getValue());
      if (violation.isPresent()) {
        Path kept = Files.createTempFile("multiraft-history-", ".txt");
        Files.write(kept, history.getValue().stream().map(Operation::toString).toList());
        throw new AssertionError(
            "seed "
                + seed
                + ", "
                + history.getKey()
                + " (all of it: "
                + kept
                + ")\n"
                + violation.get());
      }
    }
  }

  /** All members return the same hash at the same revision. */
  private long awaitSameState() {
    long revision = 0;
    for (int node = 0; node < NODES; node++) {
      revision =
          KVGrpc.newBlockingStub(cluster.channel(node, GROUP))
              .withWaitForReady()
              .withDeadlineAfter(60, TimeUnit.SECONDS)
              .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("any")).build())
              .getHeader()
              .getRevision();
    }
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
    int[] hashes = new int[NODES];
    for (int node = 0; node < NODES; node++) {
      hashes[node] =
          MaintenanceGrpc.newBlockingStub(cluster.channel(node, GROUP))
              .withWaitForReady()
              .withDeadlineAfter(60, TimeUnit.SECONDS)
              .hashKV(request)
              .getHash();
    }
    assertThat(hashes).as("seed " + seed).containsOnly(hashes[0]);
    return revision;
  }
}
