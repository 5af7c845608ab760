package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Context;
import io.grpc.Status;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.RequestMemoryLimit;
import io.multiraft.node.etcd.transport.StreamLimit;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.raft.Role;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WatchStreamTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final ByteString OTHER = ByteString.copyFromUtf8("other");

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final InMemoryGroup group = new InMemoryGroup(tasks::add);
  private final List<WatchResponse> answers = new ArrayList<>();
  private final ReadBudget budget = new ReadBudget(4 << 20);

  /** Is not ready after each response other than "created". */
  private final TestObserver<WatchResponse> slowClient =
      new TestObserver<>(
          answer -> {
            if (!answer.getCreated()) {
              answers.add(answer);
              this.slowClient.setReady(false);
            }
          });

  private void readSlowly(int times) {
    for (int i = 0; i < times; i++) {
      slowClient.setReady(true);
      take(10);
    }
  }

  private void put() {
    put(0);
  }

  private void put(int bytes) {
    put(KEY, bytes);
  }

  private void put(ByteString key, int bytes) {
    PutRequest put =
        PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(new byte[bytes])).build();
    group.append(new KvCommand.Put(put).encode()).join();
  }

  private WatchStream open(TestObserver<WatchResponse> client, ByteString key) {
    WatchStream stream =
        new WatchStream(
            group.endpoint(),
            client,
            tasks::add,
            new RequestMemoryLimit(new StreamLimit(Runnable::run, limit -> {})),
            budget,
            () -> {});
    stream.open();
    create(stream, watchOf(key));
    return stream;
  }

  private static WatchCreateRequest.Builder watchOf(ByteString key) {
    return WatchCreateRequest.newBuilder().setKey(key);
  }

  private void create(WatchStream stream, WatchCreateRequest.Builder watch) {
    stream.onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
    take(10);
  }

  private WatchResponse progress() {
    return answers.stream().filter(answer -> answer.getWatchId() == -1).findFirst().orElseThrow();
  }

  private static WatchRequest progressRequest() {
    return WatchRequest.newBuilder()
        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
        .build();
  }

  private void take(int count) {
    for (int i = 0; i < count && !tasks.isEmpty(); i++) {
      tasks.remove().run();
    }
  }

  @Test
  void userWithAllKeysMayWatchFromEmptyKey() throws Exception {
    GroupUsers users = new GroupUsers(group);
    users.enable();
    users.add("ann");
    users.permit("ann", "\0", "\0");
    WatchStream stream =
        Context.current()
            .withValue(CallContext.CALLER, users.logIn("ann"))
            .call(() -> open(new TestObserver<>(answers::add), KEY));

    create(stream, watchOf(ByteString.EMPTY).setRangeEnd(ByteString.copyFromUtf8("\0")));

    assertThat(answers).extracting(WatchResponse::getCancelReason).containsExactly("", "");
  }

  /** As after a restart, when the member has yet to learn that authentication is enabled. */
  @ParameterizedTest
  @CsvSource({"false, 100", "false, 1", "false, 2", "true, 100"})
  void watchOfALaggingMemberIsCheckedAgain(boolean hasLeader, int runsForOldEvents)
      throws Exception {
    group.role = Role.FOLLOWER;
    group.leaderServerId = hasLeader ? OptionalInt.of(2) : OptionalInt.empty();
    List<Status> ends = new ArrayList<>();
    TestObserver<WatchResponse> client =
        new TestObserver<>(answers::add) {
          @Override
          public void onError(Throwable failure) {
            ends.add(Status.fromThrowable(failure));
          }
        };
    for (int i = 0; i < 5; i++) {
      put(WatchSender.RESPONSE_BYTES);
    }
    WatchStream stream =
        Context.current()
            .withValue(CallContext.CALLER, Caller.UNKNOWN)
            .call(() -> open(client, OTHER));
    stream.onNext(
        WatchRequest.newBuilder().setCreateRequest(watchOf(KEY).setStartRevision(1)).build());
    take(runsForOldEvents);
    answers.clear();
    GroupUsers users = new GroupUsers(group);
    users.enable();
    PutRequest secret = PutRequest.newBuilder().setKey(KEY).build();
    users.logIn("root").append(group.endpoint(), new KvCommand.Put(secret)).join();
    take(10);
    assertThat(answers)
        .as("as in etcd, a watch that was allowed goes on")
        .hasSize(hasLeader ? 1 : 0);
    assertThat(ends)
        .extracting(Status::getCode)
        .isEqualTo(hasLeader ? List.of() : List.of(Status.Code.UNAVAILABLE));
  }

  @Test
  void sendsProgressUnderConstantWrites() {
    TestObserver<WatchResponse> client =
        new TestObserver<>(
            answer -> {
              answers.add(answer);
              if (answer.getEventsCount() > 0) {
                put(); // before the run ends
              }
            });
    WatchStream stream = open(client, KEY);
    put();
    stream.onNext(progressRequest());
    take(10);
    WatchResponse progress = progress();
    long seen = answers.get(answers.indexOf(progress) - 1).getEvents(0).getKv().getModRevision();
    assertThat(progress.getHeader().getRevision()).isEqualTo(seen);
  }

  /** Otherwise a client that waits for its own write would wait forever. */
  @Test
  void progressCoversRevisionAtRequest() {
    WatchStream stream = open(new TestObserver<>(answers::add), KEY);
    for (int i = 0; i < 5; i++) {
      put(WatchSender.RESPONSE_BYTES);
    }
    stream.onNext(progressRequest());
    take(20);
    assertThat(progress().getHeader().getRevision()).isEqualTo(group.store.revision());
  }

  private static CommittedEntry entry(long index, KvCommand command) {
    return new CommittedEntry(index, 1, command.encode());
  }

  private static KvCommand compaction(long revision) {
    return new KvCommand.Compact(CompactionRequest.newBuilder().setRevision(revision).build());
  }

  private void applyTogetherWithItsCompaction() {
    PutRequest put = PutRequest.newBuilder().setKey(KEY).build();
    group.store.apply(
        List.of(
            entry(1, new KvCommand.Put(put)),
            entry(2, new KvCommand.Put(put)),
            entry(3, compaction(3))));
  }

  @Test
  void compactionDoesNotCancelSyncedWatch() {
    open(new TestObserver<>(answers::add), KEY);
    applyTogetherWithItsCompaction();
    take(10);
    assertThat(answers).hasSize(2).noneMatch(WatchResponse::getCanceled);
    assertThat(answers.get(1).getEventsList())
        .extracting(event -> event.getKv().getModRevision())
        .containsExactly(2L, 3L);
  }

  @Test
  void writesToOtherKeysDoNotWakeStream() {
    WatchStream stream = open(new TestObserver<>(answers::add), OTHER);
    stream.onNext(progressRequest());
    take(10);
    applyTogetherWithItsCompaction();
    assertThat(tasks).isEmpty();
    assertThatThrownBy(() -> group.store.nextChanges(KeyRange.ALL, 2, 100))
        .hasMessageContaining("compacted");

    answers.clear();
    stream.onNext(progressRequest());
    take(10);
    assertThat(answers).hasSize(1);
    assertThat(progress().getHeader().getRevision()).isEqualTo(3);
  }

  @Test
  void longKeysAreIndexedByTheirBeginningAndMatchedExactly() {
    String beginning = "k".repeat(1_000);
    ByteString watched = ByteString.copyFromUtf8(beginning + "a");
    open(new TestObserver<>(answers::add), watched);
    put(ByteString.copyFromUtf8(beginning + "b"), 0);
    assertThat(tasks).hasSize(1);
    take(10);
    put(watched, 0);
    take(10);
    assertThat(answers)
        .flatMap(WatchResponse::getEventsList)
        .map(event -> event.getKv().getKey())
        .containsExactly(watched);
  }

  /** Otherwise each of many streams would read all changes, and fall further behind. */
  @Test
  void streamThatFellBehindReadsOnlyItsKeys() {
    WatchStream stream = open(new TestObserver<>(answers::add), KEY);
    ByteString second = ByteString.copyFromUtf8("second");
    create(stream, watchOf(second));
    put();
    for (int i = 0; i < 3_000; i++) {
      put(OTHER, 1_000);
    }
    put(second, 0);
    put();

    take(1);

    assertThat(answers)
        .flatMap(WatchResponse::getEventsList)
        .map(event -> event.getKv().getKey())
        .containsExactly(KEY, KEY, second);
    assertThat(tasks).isEmpty();
  }

  @Test
  void cancelledWatchDoesNotWakeStream() {
    WatchStream stream = open(new TestObserver<>(answers::add), KEY);
    stream.onNext(
        WatchRequest.newBuilder().setCancelRequest(WatchCancelRequest.newBuilder()).build());
    take(10);
    put();
    assertThat(tasks).isEmpty();
  }

  /** A follower has answered a forwarded write to another key, which it applies later. */
  @Test
  void progressWaitsForWriteToOtherKey() {
    WatchStream stream = open(new TestObserver<>(answers::add), OTHER);
    group.store.noteSeenByClient(2);
    stream.onNext(progressRequest());
    take(10);
    assertThat(answers).hasSize(1);
    put();
    take(10);
    assertThat(progress().getHeader().getRevision()).isEqualTo(2);
  }

  @Test
  void compactionOfOtherKeysDuringRunCancelsNothing() {
    TestObserver<WatchResponse> client =
        new TestObserver<>(
            answer -> {
              answers.add(answer);
              applyTogetherWithItsCompaction();
            });
    open(client, OTHER);
    assertThat(answers).hasSize(1).noneMatch(WatchResponse::getCanceled);
  }

  @Test
  void sendsChangesOfRestoredSnapshot() throws Exception {
    group.lag();
    open(new TestObserver<>(answers::add), KEY);
    put();
    group.catchUp();
    take(10);
    assertThat(answers.get(1).getEvents(0).getKv().getModRevision()).isEqualTo(2);
  }

  @Test
  void refusesWatchAtCompactedRevision() {
    WatchStream stream = open(new TestObserver<>(answers::add), KEY);
    applyTogetherWithItsCompaction();
    create(stream, watchOf(KEY).setStartRevision(2));
    assertThat(answers)
        .filteredOn(answer -> answer.getWatchId() == 1)
        .extracting(WatchResponse::getCompactRevision)
        .containsExactly(0L, 3L);
  }

  @Test
  void slowClientDoesNotBlockCompaction() {
    open(slowClient, KEY);
    put(WatchSender.RESPONSE_BYTES);
    take(10);
    put();
    put();
    take(10);

    group.append(compaction(4).encode()).join();
    take(10);

    awaitFreed(3);
    readSlowly(1);
    assertThat(answers).map(WatchResponse::getCompactRevision).containsExactly(0L, 4L);
  }

  @Test
  void endedStreamDoesNotBlockCompaction() {
    open(slowClient, KEY);
    applyTogetherWithItsCompaction();
    slowClient.cancel();
    take(10);
    awaitFreed(2);
  }

  private void awaitFreed(long revision) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> group.store.nextChanges(KeyRange.ALL, revision, 100))
                    .hasMessageContaining("compacted"));
  }

  @Test
  void clientThatIsALittleBehindGetsCompactedEvents() {
    open(slowClient, KEY);
    slowClient.setReady(false);
    applyTogetherWithItsCompaction();
    take(10);
    assertThat(answers).map(WatchResponse::getEventsCount).containsExactly(2);
  }

  @Test
  void requestedProgressFollowsEventsThatLeaveNoRoom() {
    WatchStream stream = open(slowClient, KEY);
    put(WatchSender.RESPONSE_BYTES);
    stream.onNext(progressRequest());
    take(10);
    assertThat(progress().getHeader().getRevision()).isEqualTo(2);
  }

  @Test
  void compactionCancelsOnlyTheWatchesThatLostEvents() {
    WatchStream stream = open(slowClient, KEY);
    create(stream, watchOf(OTHER));
    create(stream, watchOf(ByteString.copyFromUtf8("quiet")));
    put(WatchSender.RESPONSE_BYTES);
    take(10);
    answers.clear();
    put();
    put(OTHER, 0);
    take(10);

    group.append(compaction(4).encode()).join();
    take(10);
    assertThat(tasks).isEmpty();
    assertThat(answers).isEmpty();
    readSlowly(5);

    assertThat(answers)
        .map(WatchResponse::getWatchId, WatchResponse::getCanceled, WatchResponse::getEventsCount)
        .containsExactly(tuple(0L, true, 0), tuple(1L, false, 1));
  }

  @Test
  void resumedAndLiveWatchesTakeTurns() {
    for (int i = 0; i < 6; i++) {
      put(OTHER, WatchSender.RESPONSE_BYTES);
    }
    create(open(slowClient, KEY), watchOf(OTHER).setStartRevision(1));
    answers.clear();

    for (int i = 0; i < 4; i++) {
      put();
      readSlowly(1);
    }

    assertThat(answers).map(WatchResponse::getWatchId).containsExactlyInAnyOrder(0L, 0L, 1L, 1L);
  }

  @Test
  void manyWatchesShareTheRoomOfOneLargeResponse() {
    WatchStream stream = open(slowClient, KEY);
    for (int i = 1; i < 12; i++) {
      create(stream, watchOf(KEY));
    }

    put(WatchSender.RESPONSE_BYTES / 10);
    take(10);

    assertThat(answers).hasSize(10);
    readSlowly(5);
    assertThat(answers).hasSize(12);

    put();
    take(10);
    assertThat(answers).as("what was read takes no room").hasSize(24);
  }

  @Test
  void periodicProgressWaitsForTheClientButNotForAResumedWatch() {
    for (int i = 0; i < 20; i++) {
      put(OTHER, WatchSender.RESPONSE_BYTES);
    }
    WatchStream stream = open(slowClient, KEY);
    create(stream, watchOf(KEY).setProgressNotify(true));
    create(stream, watchOf(KEY).setProgressNotify(true));
    create(stream, watchOf(OTHER).setProgressNotify(true).setStartRevision(1));

    stream.sendProgress();
    readSlowly(8);

    assertThat(answers)
        .filteredOn(answer -> answer.getEventsCount() == 0)
        .map(WatchResponse::getWatchId)
        .containsExactly(1L, 2L);
  }

  @Test
  void watchWithUnsentEventsGetsNoProgress() {
    WatchStream stream = open(slowClient, OTHER);
    for (int i = 0; i < 6; i++) {
      create(stream, watchOf(KEY).setProgressNotify(true));
    }
    put(WatchSender.RESPONSE_BYTES);
    take(10);

    stream.sendProgress();
    readSlowly(20);

    for (long id = 1; id <= 6; id++) {
      assertThat(answers)
          .filteredOn(WatchResponse::getWatchId, id)
          .first()
          .returns(1, WatchResponse::getEventsCount);
    }
  }

  @Test
  void failedSendEndsTheStream() {
    List<Throwable> errors = new ArrayList<>();
    open(
        new TestObserver<>(
            answer -> {
              throw new IllegalStateException("on purpose");
            }) {
          @Override
          public void onError(Throwable failure) {
            errors.add(failure);
          }
        },
        KEY);

    assertThat(errors).hasSize(1);
    assertThat(group.store.isWatched()).isFalse();
  }

  @Test
  void valuesOfOtherKeysDoNotSlowAResumedWatch() {
    for (int i = 0; i < 100; i++) {
      put(OTHER, WatchSender.RESPONSE_BYTES / 20);
    }
    put();
    WatchStream stream = open(new TestObserver<>(answers::add), KEY);

    stream.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(1))
            .build());
    take(1);

    assertThat(answers).flatMap(WatchResponse::getEventsList).hasSize(1);
  }

  /** Four clients take the whole budget with an event of {@link #KEY} that they do not read. */
  private List<TestObserver<WatchResponse>> useUpBudget() {
    List<TestObserver<WatchResponse>> stalled = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      int own = i;
      stalled.add(new TestObserver<>(answer -> stalled.get(own).setReady(answer.getCreated())));
      open(stalled.get(i), KEY);
    }
    put(1 << 20);
    take(100);
    return stalled;
  }

  private List<Integer> eventCounts() {
    return answers.stream().map(WatchResponse::getEventsCount).filter(count -> count > 0).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void largeEventsWaitUntilAnotherClientReadsOrLeaves(boolean leaves) {
    open(new TestObserver<>(answers::add), OTHER);
    List<TestObserver<WatchResponse>> stalled = useUpBudget();
    for (int bytes : List.of(10, 100_000, 100_000, 100_000)) {
      put(OTHER, bytes);
      take(100);
    }
    assertThat(eventCounts()).as("the small one").containsExactly(1);
    assertThat(tasks).isEmpty();

    if (leaves) {
      stalled.get(0).cancel();
    } else {
      stalled.get(0).setReady(true);
    }
    take(100);

    assertThat(eventCounts()).as("first only what it has waited for").containsExactly(1, 1, 2);
  }

  @Test
  void roomForCancelledWatchGoesToNextStream() {
    WatchStream first = open(new TestObserver<>(answer -> {}), OTHER);
    List<TestObserver<WatchResponse>> stalled = useUpBudget();
    put(OTHER, 1 << 20);
    take(100);
    create(open(new TestObserver<>(answers::add), KEY), watchOf(OTHER).setStartRevision(1));
    first.onNext(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.getDefaultInstance())
            .build());

    stalled.get(0).setReady(true);
    take(100);

    assertThat(eventCounts()).containsExactly(1);
  }

  @Test
  void watchThatWaitsForRoomGetsItAndHoldsUpNoSmallEvents() {
    ByteString third = ByteString.copyFromUtf8("third");
    WatchStream stream = open(new TestObserver<>(answers::add), OTHER);
    List<TestObserver<WatchResponse>> stalled = useUpBudget();
    put(OTHER, 100_000);
    take(100);
    create(stream, watchOf(third));
    put(third, 10);
    take(100);
    assertThat(eventCounts()).hasSize(1);
    answers.clear();

    put(third, 100_000);
    stalled.get(0).setReady(true);
    take(100);

    assertThat(answers).map(WatchResponse::getWatchId).containsExactly(0L, 1L);
  }
}
