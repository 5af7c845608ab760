package io.multiraft.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.admin.NodeDocument;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a view says after each line of the node demo-0. */
class PodStreamTest {
  private static final ClusterKey CLUSTER = new ClusterKey("default", "demo");
  private static final NodeDocument NODE =
      new NodeDocument(1, "demo-0", "i", 1, "test", "demo-0:2379", 7, 1, false, false, null, null);

  private final BlockingQueue<Watch> watches = new LinkedBlockingQueue<>();
  private final NodeObserver observer = Views.observer(api(), "secret");

  private record Watch(OptionalLong since, Consumer<String> lines, CompletableFuture<Void> ended)
      implements AdminApi.WatchCall {
    void send(String type, long sequence, String fields) {
      lines.accept(
          "{'type':'%s','sequence':%d%s}".formatted(type, sequence, fields).replace('\'', '"'));
    }

    @Override
    public void close() {
      ended.complete(null);
    }
  }

  @SuppressWarnings("unchecked")
  private AdminApi api() {
    return (AdminApi)
        Proxy.newProxyInstance(
            AdminApi.class.getClassLoader(),
            new Class<?>[] {AdminApi.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("node")) {
                return CompletableFuture.completedFuture(NODE);
              }
              Watch watch =
                  new Watch(
                      (OptionalLong) arguments[2],
                      (Consumer<String>) arguments[3],
                      new CompletableFuture<>());
              watches.add(watch);
              return watch;
            });
  }

  @AfterEach
  void stop() {
    observer.close();
  }

  private static PodTarget target(String pod) {
    return new PodTarget(pod, new NodeAddress("127.0.0.1", 2379));
  }

  private NodeView follow(String pod) {
    observer.track(CLUSTER, List.of(target(pod)));
    return observer.view(CLUSTER, pod);
  }

  private Watch startNext(long sequence) throws InterruptedException {
    Watch watch = watches.poll(1, TimeUnit.MINUTES);
    watch.send("start", sequence, ",'incarnation':'i','bootNumber':1");
    return watch;
  }

  @Test
  void aResumedStreamIsSyncedOnlyAfterTheChangesThatItMissed() throws Exception {
    NodeView view = follow("demo-0");
    Watch first = startNext(1);
    first.send("group", 1, ",'group':{'groupId':7,'uid':'u','namespace':'default','name':'a'}");
    first.send("synced", 1, "");
    assertThat(view.group(7)).isPresent();
    first.close();

    Watch second = startNext(2);
    assertThat(second.since()).hasValue(1);
    assertThat(view.isSynced()).isFalse();
    second.send("removed", 2, ",'groupId':7,'uid':null");
    second.send("synced", 2, "");
    assertThat(view.isSynced()).isTrue();
    assertThat(view.groups()).isEmpty();
  }

  /** Any silence that counts is too long here, and the test runs the watchdog. */
  @Test
  void silenceCountsOnlyOnceAnotherNodeHasAnswered() throws Exception {
    Duration day = Duration.ofDays(1);
    List<Runnable> watchdogs = new ArrayList<>();
    ScheduledExecutorService timer =
        (ScheduledExecutorService)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ScheduledExecutorService.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("scheduleWithFixedDelay")) {
                    watchdogs.add((Runnable) arguments[0]);
                  }
                  return null;
                });
    WarmUp warmUp = new WarmUp(day);
    Supplier<NodeView> start =
        () -> {
          PodStream stream =
              new PodStream(
                  CLUSTER,
                  target("demo-0"),
                  NodeObserver.Tokens.of(cluster -> "secret"),
                  api(),
                  new ObjectMapper(),
                  new ObserveTimings(day, day, day, day, Duration.ZERO),
                  warmUp,
                  timer,
                  Views.NO_LISTENER);
          stream.start();
          return stream.view();
        };
    NodeView answering = start.get();
    NodeView silent = start.get();
    Watch other = startNext(1);

    watchdogs.forEach(Runnable::run);
    assertThat(silent.contact()).isEqualTo(NodeView.Contact.CONNECTING);

    other.send("synced", 1, "");
    assertThat(answering.contact()).isEqualTo(NodeView.Contact.SYNCED);
    watchdogs.forEach(Runnable::run);
    assertThat(silent.contact()).isEqualTo(NodeView.Contact.LOST);
  }

  /** A pod on a lost machine keeps its address in its status, and another pod may get it. */
  @Test
  void doesNotTakeAnotherNodeForThatOfThePod() {
    NodeView view = follow("demo-1");
    assertThat(view.identity()).isEmpty();
    assertThat(view.lastFailure()).contains("demo-0");
  }
}
