package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.Batch;
import io.multiraft.node.log.FakeMemberLog;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.LifecycleRecord;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event loop reads its clock rarely, but never before the event that a group handles. */
class StepClockTest {
  private final EventLoop netty = new DefaultEventLoop();
  private final BlockingQueue<Long> seenNanos = new LinkedBlockingQueue<>();
  private final List<Throwable> fatal = new ArrayList<>();

  /** Each reading takes a nanosecond. */
  private final AtomicLong nanos = new AtomicLong();

  private Runnable afterReading = () -> {};

  @AfterEach
  void stop() {
    netty.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    assertThat(fatal).isEmpty();
  }

  private GroupEventLoop loop(NodeLog log) {
    return new GroupEventLoop(netty, this::readClock, log, TimeUnit.HOURS.toNanos(1), fatal::add);
  }

  private long readClock() {
    long now = nanos.getAndIncrement();
    afterReading.run();
    return now;
  }

  private Long seen() throws InterruptedException {
    return seenNanos.poll(60, TimeUnit.SECONDS);
  }

  /** Else a follower's promise not to vote could end before its leader's lease. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void actionThatArrivesJustAfterReadingSeesLaterOne(int reading) throws Exception {
    GroupEventLoop loop = loop(null);
    LoopMember member = new GroupEventLoopTest.Member();
    long addedNanos = nanos.get() + reading;
    afterReading =
        () -> {
          if (nanos.get() == addedNanos) {
            loop.execute(member, () -> seenNanos.add(loop.stepNanos()));
          }
        };

    loop.execute(member, () -> loop.execute(member, () -> {}));

    assertThat(seen()).isGreaterThanOrEqualTo(addedNanos);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readsClockOnceForEachGroup(boolean hasAction) throws Exception {
    GroupEventLoop loop = loop(null);
    netty.execute(
        () -> {
          for (int i = 0; i < 2; i++) {
            LoopMember member =
                new GroupEventLoopTest.Member() {
                  @Override
                  public long collect() {
                    seenNanos.add(loop.stepNanos());
                    return ENDED;
                  }
                };
            if (hasAction) {
              loop.execute(member, () -> loop.markDirty(member));
            } else {
              loop.markDirty(member);
            }
          }
        });

    long first = seen();
    assertThat(seen()).isEqualTo(first + 1);
  }

  /** Else a candidate whose vote took long to sync would lead with timers that have run out. */
  @Test
  void groupLearnsOfSyncWithTimeAfterIt(@TempDir Path directory) throws Exception {
    FileLayer files = new NioFileLayer();
    long syncNanos = TimeUnit.SECONDS.toNanos(1);
    try (NodeIdentity identity = NodeIdentity.open(files, directory, 1);
        NodeLog log = NodeLog.open(files, directory, NodeLogConfig.of(identity), fatal::add)) {
      log.onSyncNanos(measured -> nanos.addAndGet(syncNanos));
      GroupEventLoop loop = loop(log);
      LoopMember member = new Writer(loop);

      for (int syncs = 1; syncs <= 3; syncs++) { // the third batch is the first one again
        loop.execute(member, () -> loop.markDirty(member));
        assertThat(seen()).isGreaterThan(syncs * syncNanos);
      }
    }
  }

  /** Writes some record in each turn. */
  private final class Writer extends GroupEventLoopTest.Member {
    private final GroupEventLoop loop;

    Writer(GroupEventLoop loop) {
      this.loop = loop;
    }

    @Override
    public long collect() {
      return 1;
    }

    @Override
    public MemberLog log() {
      return FakeMemberLog.of(
          (proxy, persistStaged, arguments) -> {
            ((Batch) arguments[0]).add(new LifecycleRecord.GroupRemoved(7, "uid"));
            return true;
          });
    }

    @Override
    public void durable(long sequence) {
      seenNanos.add(loop.stepNanos());
    }
  }
}
