package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.RequestMemoryLimit;
import io.multiraft.node.etcd.transport.StreamLimit;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Streams skip the revisions that do not concern them. Each watch must still get exactly its
 * events, whenever workers run, and whatever is applied while they do.
 */
class RandomWatchesTest {
  private static final int KEYS = 26;

  private final List<Runnable> tasks = new ArrayList<>();
  private final InMemoryGroup group = new InMemoryGroup(tasks::add);
  private final NavigableMap<Long, ByteString> written = new TreeMap<>();
  private final ReadBudget budget = new ReadBudget(100_000);
  private ByteString value = ByteString.EMPTY;
  private Random random;
  private boolean writesWhileSending = true;

  private static final class Watched {
    private final KeyRange range;
    private final List<Long> revisions = new ArrayList<>();
    private long start;
    private boolean cancelled;

    Watched(KeyRange range, long start) {
      this.range = range;
      this.start = start;
    }
  }

  private final class Client {
    private final List<Watched> watches = new ArrayList<>();
    private final TestObserver<WatchResponse> observer = new TestObserver<>(this::receive);
    private final WatchStream stream =
        new WatchStream(
            group.endpoint(),
            observer,
            tasks::add,
            new RequestMemoryLimit(new StreamLimit(Runnable::run, limit -> {})),
            budget,
            () -> {});
    private int sent;

    void receive(WatchResponse response) {
      Watched watch = watches.get((int) response.getWatchId());
      assertThat(response.getCompactRevision()).isZero();
      if (response.getCreated() && watch.start == 0) {
        watch.start = response.getHeader().getRevision() + 1;
      }
      watch.cancelled |= response.getCanceled();
      if (!value.isEmpty() && writesWhileSending && random.nextInt(4) == 0) {
        observer.setReady(false);
      }
      response
          .getEventsList()
          .forEach(event -> watch.revisions.add(event.getKv().getModRevision()));
      if (writesWhileSending && random.nextInt(4) == 0) {
        write(false);
      }
    }

    void request(boolean inPast) {
      if (observer.requested == sent) {
        return;
      }
      sent++;
      WatchRequest.Builder request = WatchRequest.newBuilder();
      if (random.nextInt(4) < watches.stream().filter(watch -> !watch.cancelled).count()) {
        request.setCancelRequest(
            WatchCancelRequest.newBuilder().setWatchId(random.nextInt(watches.size())));
      } else {
        int first = random.nextInt(KEYS);
        ByteString end = random.nextBoolean() ? ByteString.EMPTY : key(first + 2);
        long start = inPast ? Math.max(1, group.store.revision() - random.nextInt(30)) : 0;
        watches.add(new Watched(KeyRange.of(key(first), end), start));
        request.setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(key(first))
                .setRangeEnd(end)
                .setStartRevision(start));
      }
      stream.onNext(request.build());
    }
  }

  private static ByteString key(int number) {
    return ByteString.copyFrom(new byte[] {(byte) ('a' + number)});
  }

  /** Applies a batch, now and then a large one. */
  private void write(boolean compacts) {
    List<CommittedEntry> batch = new ArrayList<>();
    long revision = group.store.revision();
    for (int left = 1 + random.nextInt(random.nextInt(20) == 0 ? 60 : 2); left > 0; left--) {
      ByteString key = key(random.nextInt(KEYS));
      written.put(++revision, key);
      batch.add(
          entry(new KvCommand.Put(PutRequest.newBuilder().setKey(key).setValue(value).build())));
    }
    if (compacts) {
      batch.add(
          entry(
              new KvCommand.Compact(CompactionRequest.newBuilder().setRevision(revision).build())));
    }
    group.store.apply(batch);
  }

  private static CommittedEntry entry(KvCommand command) {
    return new CommittedEntry(1, 1, command.encode());
  }

  private void runWorker() {
    if (!tasks.isEmpty()) {
      tasks.remove(random.nextInt(tasks.size())).run();
    }
  }

  static LongStream seeds() {
    return LongStream.range(0, 20);
  }

  /** A compaction may cancel watches that begin in the past or are slow, so these take turns. */
  @ParameterizedTest
  @MethodSource("seeds")
  void eachWatchGetsItsEvents(long seed) {
    random = new Random(seed);
    boolean compacts = seed % 2 == 0;
    if (seed % 4 == 1) {
      value = ByteString.copyFrom(new byte[40_000]); // streams wait for the budget
    }
    List<Client> clients = List.of(new Client(), new Client(), new Client());
    clients.forEach(client -> client.stream.open());
    for (int step = 0; step < 1_000; step++) {
      Client client = clients.get(random.nextInt(clients.size()));
      switch (random.nextInt(8)) {
        case 0 -> client.request(!compacts && random.nextBoolean());
        case 1 -> client.observer.setReady(compacts || random.nextInt(3) > 0);
        case 2, 3 -> write(compacts && random.nextBoolean());
        default -> runWorker();
      }
    }
    writesWhileSending = false;
    clients.stream()
        .filter(client -> !client.observer.isReady())
        .forEach(client -> client.observer.setReady(true));
    while (!tasks.isEmpty()) {
      runWorker();
    }

    for (Watched watch : clients.stream().flatMap(client -> client.watches.stream()).toList()) {
      List<Long> expected =
          written.tailMap(watch.start).keySet().stream()
              .filter(revision -> watch.range.contains(written.get(revision)))
              .limit(watch.cancelled ? watch.revisions.size() : Long.MAX_VALUE)
              .toList();
      assertThat(watch.revisions).isEqualTo(expected);
    }
  }
}
