package io.multiraft.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.multiraft.crds.RaftCluster;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ResourceLifecycleTest {

  private final RaftCluster first = cluster("first");
  private final RaftCluster second = cluster("second");
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<RaftCluster> shown = new CopyOnWriteArrayList<>();
  private volatile RaftCluster cached = first;
  private final ResourceLifecycle<RaftCluster> lifecycle =
      new ResourceLifecycle<>(
          id -> Optional.ofNullable(cached),
          shown::add,
          gone -> calls.add("deleted " + gone.getMetadata().getUid()));

  private static RaftCluster cluster(String uid) {
    RaftCluster cluster = new RaftCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withName("demo").withUid(uid).build());
    return cluster;
  }

  private UpdateControl<RaftCluster> reconcile(RaftCluster cluster, Runnable meanwhile)
      throws InterruptedException {
    return lifecycle.reconcile(
        cluster,
        current -> {
          meanwhile.run();
          calls.add("reconciled " + current.getMetadata().getUid());
          return UpdateControl.noUpdate();
        });
  }

  private void deleteFirst() {
    cached = null;
    lifecycle.onResourceDeleted(first);
  }

  @Test
  void reportsNewVersionsOnlyBetweenReconciles() throws Exception {
    RaftCluster written = cluster("first");
    reconcile(
        first,
        () -> {
          cached = written;
          lifecycle.onResourceUpdated(written, first);
          assertThat(shown).as("the reconcile still has the old one").isEmpty();
        });
    assertThat(shown).singleElement().isSameAs(written);

    cached = cluster("first");
    lifecycle.onResourceUpdated(cached, written);
    assertThat(shown).last().isSameAs(cached);
  }

  @Test
  void reportsADeletionOnce() throws Exception {
    reconcile(first, () -> {});

    deleteFirst();
    assertThat(calls).containsExactly("reconciled first", "deleted first");

    reconcile(first, () -> {}); // it was queued
    assertThat(calls).hasSize(2);
  }

  @Test
  void aResourceMarkedForDeletionCountsAsDeleted() throws Exception {
    reconcile(first, () -> {});
    cached = cluster("first");
    cached.getMetadata().setDeletionTimestamp("2026-12-17T03:00:00Z");

    lifecycle.onResourceUpdated(cached, first);

    assertThat(calls).containsExactly("reconciled first", "deleted first");
  }

  @Test
  void reportsADeletionAfterAReconcileThatFails() {
    assertThatThrownBy(
            () ->
                reconcile(
                    first,
                    () -> {
                      deleteFirst();
                      throw new IllegalStateException("refused");
                    }))
        .hasMessage("refused");

    assertThat(calls).containsExactly("deleted first");
  }

  @Test
  void aNewResourceWaitsForTheReconcileOfTheDeletedOne() throws Exception {
    FutureTask<?> next = new FutureTask<>(() -> reconcile(second, () -> {}));
    Thread thread = new Thread(next);

    reconcile(
        first,
        () -> {
          deleteFirst();
          cached = second;
          thread.start();
          await().until(() -> next.isDone() || thread.getState() == Thread.State.WAITING);
        });
    next.get();

    assertThat(calls).containsExactly("reconciled first", "deleted first", "reconciled second");
  }

  @Test
  void aDeletedResourceLeavesNoLongTimerToItsSuccessor() throws Exception {
    assertThat(reconcile(first, () -> {}).getScheduleDelay()).isEmpty();

    assertThat(reconcile(first, () -> cached = second).getScheduleDelay()).contains(1_000L);
  }

  /** The cache is ahead of its events. */
  @Test
  void aLateEventDoesNotDeleteTheNewResource() throws Exception {
    reconcile(first, () -> {});
    cached = second;
    reconcile(second, () -> {});

    lifecycle.onResourceDeleted(first);

    assertThat(calls).containsExactly("reconciled first", "deleted first", "reconciled second");
  }

  @Test
  void onlyAnUpdateOfTheUidTriggersAReconcile() throws Exception {
    lifecycle.setEventHandler(
        event -> calls.add("triggered " + event.getRelatedCustomResourceID().getName()));
    lifecycle.start();
    reconcile(first, () -> {});

    lifecycle.onResourceUpdated(first, first);
    cached = second;
    lifecycle.onResourceUpdated(second, first);

    assertThat(calls).containsExactly("reconciled first", "deleted first", "triggered demo");
  }
}
