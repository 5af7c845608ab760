package io.multiraft.operator.group.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.AdminException;
import io.multiraft.operator.group.FirstMembersStep;
import io.multiraft.operator.group.model.BackupSource;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.MemberState;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestoreCallsTest {
  private static final RaftGroup GROUP =
      Serialization.unmarshal(
          """
          metadata: {namespace: ns, name: copy, uid: u}
          spec: {clusterRef: {name: demo}}
          status:
            groupId: 7
            restoredFrom: newest
            bootstrapMembers: [{serverId: 1, nodeId: 1, incarnation: i1, address: a1, node: demo-0}]
          """,
          RaftGroup.class);
  private static final NodeView NODE = Views.synced(1, List.of());

  /** What the storage and then the node do; each is waited for. */
  private final BlockingQueue<Callable<InputStream>> storage = new LinkedBlockingQueue<>();

  private final BlockingQueue<CompletableFuture<Void>> answers = new LinkedBlockingQueue<>();
  private final BlockingQueue<GroupName> ended = new LinkedBlockingQueue<>();
  private final AtomicInteger opened = new AtomicInteger();
  private volatile boolean endsTheCallFirst;
  private final AdminApi api =
      (AdminApi)
          Proxy.newProxyInstance(
              AdminApi.class.getClassLoader(),
              new Class<?>[] {AdminApi.class},
              (proxy, method, arguments) -> send((InputStream) arguments[3]));
  private final BackupSource backups =
      new BackupSource() {
        @Override
        public Choice choose(RaftGroup group) {
          throw new AssertionError("it is chosen");
        }

        @Override
        public InputStream open(RaftGroup group, String name) throws IOException {
          opened.incrementAndGet();
          try {
            return storage.take().call();
          } catch (IOException e) {
            throw e;
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        }

        @Override
        public void forget(RaftGroup group) {
          throw new AssertionError("it is there");
        }
      };
  private final AtomicLong nanos = new AtomicLong();
  private final RestoreCalls calls =
      new RestoreCalls(api, cluster -> "", backups, ended::add, nanos::get);

  @AfterEach
  void close() {
    calls.close();
  }

  private CompletableFuture<Void> send(InputStream backup) throws InterruptedException {
    try {
      if (endsTheCallFirst) {
        backup.close();
      }
      backup.readAllBytes();
      return answers.take();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(new AdminException.Passing(e.toString(), e, false));
    }
  }

  private void restore() {
    calls.restore(GROUP, GroupPlan.of(GROUP).orElseThrow(), () -> NODE);
  }

  /** Of the group, whose first member is in this state. */
  private List<Finding> findings(MemberState first) {
    GroupAssessment.Member member =
        new GroupAssessment.Member(
            GroupPlan.of(GROUP).orElseThrow().members().get(0), "demo-0", first);
    return new FirstMembersStep(null, null, calls).originFindings(GROUP, List.of(member));
  }

  private String said(MemberState first) {
    return findings(first).get(0).message();
  }

  private void awaitEnd() {
    await().atMost(Duration.ofSeconds(30)).until(() -> ended.poll() != null);
  }

  /** The try after the next is made two seconds later. */
  private void restoreAgain(int tries) {
    nanos.addAndGet(RestoreCalls.RETRY_INTERVAL.toNanos());
    restore();
    await().atMost(Duration.ofSeconds(30)).until(() -> opened.get() == tries);
  }

  /** Only the log of the operator said so, while the group waited for ever. */
  @Test
  void keepsTheLastFailureUntilASuccess() {
    restoreAgain(1);
    assertThat(calls.failure("u")).isEmpty();
    storage.add(
        () -> {
          throw new IOException("no such key");
        });
    awaitEnd();
    assertThat(calls.failure("u")).contains("it cannot be read: no such key");
    assertThat(said(new MemberState.Absent()))
        .contains("newest")
        .endsWith("will be retried: it cannot be read: no such key.");
    assertThat(said(new MemberState.Unreachable())).doesNotContain("no such key");

    restoreAgain(2);
    assertThat(calls.failure("u")).as("it is not known to be better").isPresent();
    storage.add(InputStream::nullInputStream);
    answers.add(
        CompletableFuture.failedFuture(
            new AdminException.Passing("the disk is full", null, false)));
    awaitEnd();
    assertThat(calls.failure("u")).contains("demo-0: the disk is full");

    restoreAgain(3);
    storage.add(InputStream::nullInputStream);
    answers.add(CompletableFuture.completedFuture(null));
    awaitEnd();
    assertThat(calls.failure("u")).isEmpty();
    assertThat(calls.refusal("u", NODE.boot())).isEmpty();
  }

  @Test
  void aGroupIsNotHealthyWhileItsRestoreFails() {
    restoreAgain(1);
    assertThat(findings(new MemberState.Absent()))
        .noneMatch(one -> one.type() == ConditionType.HEALTHY);
    storage.add(
        () -> {
          throw new IOException("no such key");
        });
    awaitEnd();
    assertThat(findings(new MemberState.Absent()))
        .filteredOn(one -> one.type() == ConditionType.HEALTHY && !one.holds())
        .extracting(Finding::message)
        .containsExactly(said(new MemberState.Absent()));
  }

  @Test
  void saysThatAFileIsMissing() {
    restoreAgain(1);
    storage.add(
        () -> {
          throw new NoSuchFileException("/backups/ns/old/etcd.db");
        });
    awaitEnd();
    assertThat(calls.failure("u"))
        .contains("it cannot be read: /backups/ns/old/etcd.db: no such file");
  }

  @Test
  void doesNotBlameTheNodeWhenTheStorageFailsMidway() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    restoreAgain(1);
    storage.add(() -> closed);
    awaitEnd();
    assertThat(calls.failure("u")).contains("it cannot be read: Stream closed");
  }

  /** The HTTP client closes the backup when its call fails, which ends a read that is under way. */
  @Test
  void doesNotBlameTheStorageForAReadAfterTheCallHasFailed() {
    endsTheCallFirst = true;
    restoreAgain(1);
    storage.add(InputStream::nullInputStream);
    awaitEnd();
    assertThat(calls.failure("u").orElseThrow()).startsWith("demo-0: ");
  }

  @Test
  void waitingCallsOfDeletedGroupsAndForLostNodesAreSkipped() {
    AtomicReference<NodeView> node = new AtomicReference<>(NODE);
    for (String uid : List.of("runs", "runs too", "deleted", "on a lost node")) {
      RaftGroup group = Serialization.clone(GROUP);
      group.getMetadata().setUid(uid);
      calls.restore(
          group, GroupPlan.of(group).orElseThrow(), uid.contains("lost") ? node::get : () -> NODE);
    }
    await().atMost(Duration.ofSeconds(30)).until(() -> opened.get() == 2);
    calls.forget("deleted");
    node.set(Views.lost(1, List.of()));

    for (int i = 0; i < 2; i++) {
      storage.add(InputStream::nullInputStream);
      answers.add(CompletableFuture.completedFuture(null));
    }

    await().atMost(Duration.ofSeconds(30)).until(() -> ended.size() == 4);
    assertThat(opened).hasValue(2);
    assertThat(calls.failure("on a lost node")).contains("demo-0 does not answer");
  }

  @Test
  void pausesLongerAfterALongCallThatTheNodeFailed() {
    restoreAgain(1);
    nanos.addAndGet(Duration.ofSeconds(10).toNanos());
    storage.add(InputStream::nullInputStream);
    answers.add(
        CompletableFuture.failedFuture(
            new AdminException.Passing("the disk is full", null, false)));
    awaitEnd();
    nanos.addAndGet(Duration.ofSeconds(99).toNanos());
    restore();
    assertThat(calls.isUnderWay("u")).isFalse();
    restoreAgain(2);
  }

  @Test
  void callsThatHangDoNotHoldUpAnotherCluster() {
    for (String uid : List.of("hangs", "hangs too", "waits")) {
      RaftGroup group = Serialization.clone(GROUP);
      group.getMetadata().setUid(uid);
      group.getMetadata().setNamespace("other");
      calls.restore(group, GroupPlan.of(group).orElseThrow(), () -> NODE);
    }
    await().atMost(Duration.ofSeconds(30)).until(() -> opened.get() == 2);
    restoreAgain(3);
  }

  @Test
  void limitsTheCallsOfAllClustersTogether() {
    Set<Thread> callers = ConcurrentHashMap.newKeySet();
    for (int cluster = 0; cluster < 20; cluster++) {
      RaftGroup group = Serialization.clone(GROUP);
      group.getMetadata().setUid("u" + cluster);
      group.getMetadata().setNamespace("ns" + cluster);
      calls.restore(
          group,
          GroupPlan.of(group).orElseThrow(),
          () -> {
            callers.add(Thread.currentThread());
            return NODE;
          });
    }
    for (int i = 0; i < 20; i++) {
      storage.add(InputStream::nullInputStream);
      answers.add(CompletableFuture.completedFuture(null));
    }
    await().atMost(Duration.ofSeconds(30)).until(() -> ended.size() == 20);
    callers.remove(Thread.currentThread());
    assertThat(callers).hasSize(16);
  }
}
