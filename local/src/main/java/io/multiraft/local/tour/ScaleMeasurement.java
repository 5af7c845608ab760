package io.multiraft.local.tour;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.multiraft.crds.ClusterRef;
import io.multiraft.crds.Condition;
import io.multiraft.crds.GroupService;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupSpec;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/**
 * Creates many groups at once, leaves them idle, restarts the operator, deletes the groups, and
 * prints the cost of each.
 */
final class ScaleMeasurement {
  private static final String NAMESPACE = "default";
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Time for leaders to spread and JIT compilers to finish before the idle measurement. */
  private static final Duration SETTLING = Duration.ofSeconds(20);

  private static final int CREATORS = 8;
  private static final double NANOS_PER_SECOND = 1e9;

  private final LocalSystem system;
  private final KubernetesClient client;
  private final Console console;
  private final String cluster;
  private final boolean services;
  private final Waiting waiting;
  private final ResourceUsage usage;

  ScaleMeasurement(
      LocalSystem system, Children children, Console console, String cluster, boolean services)
      throws IOException {
    this.system = system;
    this.services = services;
    this.client = system.client();
    this.console = console;
    this.cluster = cluster;
    this.waiting = new Waiting(system::endedPart);
    this.usage = new ResourceUsage(children, system.operatorPort());
  }

  void measure(int count, Duration idle) throws StepFailed, IOException, InterruptedException {
    GroupTracker tracker = new GroupTracker();
    Watch watch = client.resources(RaftGroup.class).inNamespace(NAMESPACE).watch(tracker);
    try {
      console.step("Creating %,d groups at once".formatted(count));
      ResourceUsage.Reading before = usage.read();
      long begun = System.nanoTime();
      forAll(count, this::create);
      console.detail("all creates were accepted after %.1f s".formatted(secondsSince(begun)));
      await("%,d groups were not ready".formatted(count), () -> tracker.ready.size() == count);
      console.detail("all groups were ready after %.1f s".formatted(secondsSince(begun)));
      console.plain(usage.since(before, count));

      console.step("Leaving the groups idle for %d s".formatted(idle.toSeconds()));
      Thread.sleep(SETTLING.toMillis());
      ResourceUsage.Reading idleStart = usage.read();
      Thread.sleep(idle.toMillis());
      console.plain(usage.shareSince(idleStart));

      console.step("Restarting the operator, and creating one more group");
      system.stopOperator();
      before = usage.readWithoutOperator();
      begun = System.nanoTime();
      create(count + 1);
      system.startOperator();
      await("the new group was not ready", () -> tracker.ready.size() > count);
      console.detail("it was ready after %.1f s".formatted(secondsSince(begun)));
      Thread.sleep(idle.toMillis());
      console.plain(usage.since(before, count));

      console.step("Deleting %,d groups at once".formatted(count));
      before = usage.read();
      begun = System.nanoTime();
      forAll(
          count + 1,
          number ->
              client
                  .resources(RaftGroup.class)
                  .inNamespace(NAMESPACE)
                  .withName(name(number))
                  .delete());
      console.detail("all deletes were accepted after %.1f s".formatted(secondsSince(begun)));
      await("%,d groups were not deleted".formatted(count), () -> tracker.existing.isEmpty());
      console.detail("all groups were gone after %.1f s".formatted(secondsSince(begun)));
      console.plain(usage.since(before, count));
    } finally {
      watch.close();
    }
  }

  private void await(String what, java.util.function.BooleanSupplier condition)
      throws StepFailed, InterruptedException {
    waiting.until(
        what, TIMEOUT, () -> condition.getAsBoolean() ? Optional.of(what) : Optional.empty());
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / NANOS_PER_SECOND;
  }

  private static String name(int number) {
    return "tenant-%05d".formatted(number);
  }

  private void create(int number) {
    RaftGroup group = new RaftGroup();
    group.setMetadata(
        new ObjectMetaBuilder().withNamespace(NAMESPACE).withName(name(number)).build());
    group.setSpec(
        new RaftGroupSpec(
            new ClusterRef(cluster, null),
            null,
            null,
            null,
            null,
            services ? new GroupService(true, null, null) : null,
            null,
            null,
            null,
            null,
            null));
    client.resource(group).create();
  }

  private static void forAll(int count, IntConsumer task) throws StepFailed, InterruptedException {
    ExecutorService creators = Executors.newFixedThreadPool(CREATORS);
    try {
      List<Future<?>> outcomes = new ArrayList<>();
      for (int number = 1; number <= count; number++) {
        int mine = number;
        outcomes.add(creators.submit(() -> task.accept(mine)));
      }
      for (Future<?> outcome : outcomes) {
        outcome.get();
      }
    } catch (ExecutionException e) {
      throw new StepFailed(e.getCause().getMessage());
    } finally {
      creators.shutdownNow();
    }
  }

  /** Tracks which groups exist, and which of them are ready. */
  private static final class GroupTracker implements Watcher<RaftGroup> {
    private final Set<String> existing = ConcurrentHashMap.newKeySet();
    private final Set<String> ready = ConcurrentHashMap.newKeySet();

    @Override
    public void eventReceived(Action action, RaftGroup group) {
      String name = group.getMetadata().getName();
      if (action == Action.DELETED) {
        existing.remove(name);
        return;
      }
      existing.add(name);
      if (group.getStatus() != null
          && group.getStatus().conditions().stream()
              .anyMatch(c -> c.type().equals("Ready") && c.status() == Condition.Status.True)) {
        ready.add(name);
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      // The waits time out and report it.
    }
  }
}
