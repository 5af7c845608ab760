package io.multiraft.node.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.core.PeerStatus;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Server 2 receives the snapshot at index 100; at most 800 entries are kept for it. */
class LogCompactorTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger(LogCompactor.class);
  private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
  private PeerStatus follower = new PeerStatus(2, 0, 1, 0);
  private long firstIndex = 1;
  private LogCompactor compactor;

  @BeforeEach
  void start() {
    appender.start();
    logger.addAppender(appender);
    logger.setLevel(Level.WARN);
    MemberLog log =
        fake(
            MemberLog.class,
            (proxy, method, arguments) -> {
              if (method.getName().equals("compact")) {
                firstIndex = (long) arguments[0];
              }
              return firstIndex;
            });
    ReplicaHandle group =
        fake(
            ReplicaHandle.class,
            (proxy, method, arguments) -> method.getName().equals("log") ? log : "group 7");
    LaggingFollowers lagging = new LaggingFollowers(() -> List.of(follower), 1);
    lagging.track(2, 100);
    compactor =
        new LogCompactor(
            group,
            lagging,
            SnapshotConfig.DEFAULT.withDistance(100, 1 << 20).withGrowingDistance());
  }

  @AfterEach
  void release() {
    logger.detachAppender(appender);
    logger.setLevel(null);
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static SnapshotMeta at(long index) {
    return new SnapshotMeta(index, 1, ClusterConfig.initial(List.of()));
  }

  private List<String> warnings() {
    return appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void warnsOnceWhenTransferIsOvertaken() {
    compactor.compact(at(900), 100, 100, 0);
    assertThat(warnings()).isEmpty();

    compactor.compact(at(1_000), 100, 100, 0);
    compactor.compact(at(1_100), 100, 100, 0);
    assertThat(warnings()).singleElement().asString().contains("server 2", "snapshot distance");
  }

  @Test
  void warnsOnceWhenLogOfNodeIsFull() {
    compactor.require(300);
    compactor.compactRequired(at(100), 100);
    assertThat(warnings()).isEmpty();

    compactor.compactRequired(at(200), 200);
    compactor.compact(at(300), 100, 100, 0);
    assertThat(warnings()).singleElement().asString().contains("server 2", "maxLogBytes");
  }

  @Test
  void doesNotWarnAboutFollowerThatCaughtUp() {
    follower = new PeerStatus(2, 1_000, 1_001, 0);
    compactor.compact(at(1_000), 100, 100, 0);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void doesNotWarnAboutSilentFollower() {
    follower = new PeerStatus(2, 0, 1, 1_000);
    compactor.compact(at(1_000), 100, 100, 0);
    assertThat(warnings()).isEmpty();
  }

  /** The snapshot is as large as 1,000 entries, and the last 100 are kept in any case. */
  @ParameterizedTest
  @CsvSource({
    "5000, 5001, 4901",
    "4500, 4700, 4501",
    "4000, 4001, 4001",
    "3999, 4700, 4901",
    "0, 4500, 4400",
    "0, 4050, 4001",
    "0, 4000, 4901"
  })
  void keepsLogForSilentFollowerIfThatIsSmallerThanTheSnapshot(long match, long next, long kept) {
    follower = new PeerStatus(3, match, next, 1_000);

    compactor.compact(at(5_000), 100, 100, 257_000);

    assertThat(firstIndex).isEqualTo(kept);
  }
}
