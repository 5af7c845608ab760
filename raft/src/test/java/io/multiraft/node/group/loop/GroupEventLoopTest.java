package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.RaftException;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.FakeMemberLog;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.port.EventLoopGroups;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

public class GroupEventLoopTest {
  private final EventLoop netty = new DefaultEventLoop();
  private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
  private final GroupEventLoop loop =
      new GroupEventLoop(
          netty, System::nanoTime, null, TimeUnit.MILLISECONDS.toNanos(100), fatal::add);

  @AfterEach
  void stop() {
    netty.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  /** A member that persists nothing. */
  public static class Member implements LoopMember {
    @SuppressWarnings("this-escape") // the inbox only keeps the reference
    final Inbox inbox = new Inbox(this);

    final AtomicInteger collected = new AtomicInteger();
    volatile Throwable crash;

    @Override
    public Inbox inbox() {
      return inbox;
    }

    @Override
    public long collect() {
      collected.incrementAndGet();
      return 0;
    }

    @Override
    public MemberLog log() {
      throw new AssertionError("nothing is made durable here");
    }

    @Override
    public void durable(long sequence) {
      throw new AssertionError("nothing is made durable here");
    }

    @Override
    public boolean expire(long nowNanos) {
      return false;
    }

    @Override
    public void crashed(Throwable cause) {
      crash = cause;
    }
  }

  @Test
  void busyGroupDoesNotStarveOthers() throws Exception {
    CountDownLatch others = new CountDownLatch(1_000);
    Member busy = new Member();
    loop.execute(busy, () -> again(busy, others));
    for (int i = 0; i < 1_000; i++) {
      Member other = new Member();
      loop.execute(other, others::countDown);
    }
    assertThat(others.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void refusesCallsThatTheEndedLoopCannotRun() throws Exception {
    ReplicaExecutor executor = new ReplicaExecutor(new Member(), loop);
    stop();
    CompletableFuture<RaftException> queued = new CompletableFuture<>();
    executor.call(() -> {}, queued::complete);
    loop.refuseActionsWhenEnded();
    assertThat(queued.get(60, TimeUnit.SECONDS).reason()).isEqualTo(RaftException.Reason.STOPPED);

    CompletableFuture<RaftException> later = new CompletableFuture<>();
    executor.execute(() -> {}, later::complete);
    assertThat(later).isCompleted();
  }

  /** Keeps its inbox filled until all others have run. */
  private void again(Member busy, CountDownLatch until) {
    if (until.getCount() > 0) {
      loop.execute(busy, () -> again(busy, until));
    }
  }

  /** Otherwise a busy node misses heartbeats, and the others consider it dead. */
  @Test
  void servesTimersAndSocketsUnderLoad() throws Exception {
    EventLoopGroup group = EventLoopGroups.start(1, new DefaultThreadFactory("test"));
    try {
      GroupEventLoop busyLoop =
          new GroupEventLoop(
              group.next(), System::nanoTime, null, TimeUnit.HOURS.toNanos(1), fatal::add);
      CountDownLatch timer = new CountDownLatch(1);
      AtomicInteger actions = new AtomicInteger();
      Member busy = new Member();
      group
          .next()
          .submit(
              () -> {
                group.next().schedule(timer::countDown, 1, TimeUnit.MILLISECONDS);
                busyLoop.execute(busy, () -> work(busyLoop, busy, actions, timer));
              })
          .sync();
      assertThat(timer.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(actions.get()).as("actions of a millisecond before a timer").isLessThan(100);
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  /** Otherwise a node would consider its leaders dead after a short pause. */
  @Test
  void readsSocketsBeforeTimersAfterPause() throws Exception {
    EventLoopGroup group = EventLoopGroups.start(1, new DefaultThreadFactory("test"));
    TimerQueue timers =
        new TimerQueue(group.next(), System::nanoTime, TimeUnit.MILLISECONDS.toNanos(1));
    List<String> order = new CopyOnWriteArrayList<>();
    CountDownLatch fired = new CountDownLatch(1);
    DeadlineTimer timer =
        new DeadlineTimer(
            timers,
            at -> {
              order.add("timer");
              fired.countDown();
            });
    CountDownLatch connected = new CountDownLatch(2);
    Channel listener = listen(group, connected);
    InetSocketAddress address = (InetSocketAddress) listener.localAddress();
    try (Socket one = new Socket(address.getAddress(), address.getPort());
        Socket other = new Socket(address.getAddress(), address.getPort())) {
      assertThat(connected.await(60, TimeUnit.SECONDS)).isTrue();
      onRead =
          first -> {
            order.add(first ? "one" : "other");
            if (first) {
              timer.set(timers.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1));
              other.getOutputStream().write(2);
              spend(50);
            }
          };
      one.getOutputStream().write(1);
      assertThat(fired.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(order).containsExactly("one", "other", "timer");
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  /**
   * What a group stages is in the log only after the turn. A second action could write there itself
   * before that, for example the group's tombstone.
   */
  @Test
  void servesGroupOnceInTurn() throws Exception {
    List<String> order = new CopyOnWriteArrayList<>();
    CountDownLatch done = new CountDownLatch(1);
    Member member =
        new Member() {
          @Override
          public long collect() {
            order.add("collected");
            loop.execute(
                this,
                () -> {
                  order.add("second action");
                  done.countDown();
                });
            return ENDED;
          }
        };
    loop.execute(
        member,
        () -> {
          order.add("first action");
          netty.execute(() -> order.add("end of turn"));
          loop.markDirty(member);
        });
    assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(order).containsExactly("first action", "collected", "end of turn", "second action");
  }

  /** Nothing may follow the member's tombstone in the log. */
  @Test
  void discardsStagedWritesOfStoppedMember() throws Exception {
    AtomicInteger looked = new AtomicInteger();
    Member ended =
        new Member() {
          @Override
          public long collect() {
            looked.incrementAndGet();
            return ENDED;
          }
        };
    loop.execute(ended, () -> loop.markDirty(ended));
    netty.submit(() -> {}).sync();
    netty.submit(() -> {}).sync();
    assertThat(looked.get()).isEqualTo(1);
    assertThat(ended.crash).as("its log was asked for").isNull();
  }

  /** Otherwise a member with a custom log would report writes as durable too early. */
  @Test
  void compactionAloneIsNotReportedAsDurable() throws Exception {
    CountDownLatch written = new CountDownLatch(1);
    MemberLog own =
        FakeMemberLog.of(
            (proxy, method, arguments) -> {
              if (method.getName().equals("persistStaged")) {
                ((Runnable) arguments[1]).run();
                written.countDown();
                return false;
              }
              return true; // something is staged
            });
    Member compacted =
        new Member() {
          @Override
          public MemberLog log() {
            return own;
          }
        };
    loop.execute(compacted, () -> loop.markDirty(compacted));
    assertThat(written.await(60, TimeUnit.SECONDS)).isTrue();
    netty.submit(() -> {}).sync();
    netty.submit(() -> {}).sync();
    assertThat(compacted.crash).as("it was told that something is durable").isNull();
  }

  private interface OnRead {
    void read(boolean first) throws IOException;
  }

  private volatile OnRead onRead;

  private Channel listen(EventLoopGroup group, CountDownLatch connected) throws Exception {
    return new ServerBootstrap()
        .group(group)
        .channel(EventLoopGroups.serverChannelType(group))
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                connected.countDown();
                channel
                    .pipeline()
                    .addLast(
                        new SimpleChannelInboundHandler<ByteBuf>() {
                          @Override
                          protected void channelRead0(
                              ChannelHandlerContext context, ByteBuf message) throws IOException {
                            onRead.read(message.readByte() == 1);
                          }
                        });
              }
            })
        .bind(InetAddress.getLoopbackAddress(), 0)
        .sync()
        .channel();
  }

  /** Not by parking, which may end at once. */
  private static void spend(int millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
  }

  private static void work(
      GroupEventLoop on, Member busy, AtomicInteger actions, CountDownLatch until) {
    actions.incrementAndGet();
    spend(1);
    if (until.getCount() > 0) {
      on.execute(busy, () -> work(on, busy, actions, until));
    }
  }

  @Test
  void slicesSlowGroupAndCountsLongSlices() throws Exception {
    List<String> order = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(4);
    Member slow = new Member();
    Member quick = new Member();
    netty
        .submit(
            () -> {
              for (int i = 0; i < 3; i++) {
                loop.execute(
                    slow,
                    () -> {
                      spend(5);
                      order.add("slow");
                      done.countDown();
                    });
              }
              loop.execute(
                  quick,
                  () -> {
                    order.add("quick");
                    done.countDown();
                  });
            })
        .sync();
    assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(order).containsExactly("slow", "quick", "slow", "slow");
    netty.submit(() -> {}).sync();
    assertThat(loop.longSlices()).isGreaterThanOrEqualTo(3);
  }

  @Test
  void keepsOrderOfActionsFromManyThreads() throws Exception {
    Member member = new Member();
    int threads = 4;
    int each = 5_000;
    ConcurrentLinkedQueue<int[]> seen = new ConcurrentLinkedQueue<>();
    CountDownLatch done = new CountDownLatch(threads * each);
    List<Thread> all = new ArrayList<>();
    for (int t = 0; t < threads; t++) {
      int thread = t;
      all.add(
          new Thread(
              () -> {
                for (int i = 0; i < each; i++) {
                  int number = i;
                  loop.execute(
                      member,
                      () -> {
                        seen.add(new int[] {thread, number});
                        done.countDown();
                      });
                }
              }));
    }
    all.forEach(Thread::start);
    assertThat(done.await(60, TimeUnit.SECONDS)).as("no action is left behind").isTrue();
    int[] next = new int[threads];
    for (int[] one : seen) {
      assertThat(one[1]).isEqualTo(next[one[0]]++);
    }
  }

  @Test
  void exceptionStopsOnlyItsGroup() throws Exception {
    Member broken = new Member();
    Member well = new Member();
    CountDownLatch done = new CountDownLatch(1);
    loop.execute(
        broken,
        () -> {
          throw new IllegalStateException("asked to throw");
        });
    loop.execute(well, done::countDown);
    assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(broken.crash).hasMessage("asked to throw");
    assertThat(well.crash).isNull();
  }

  /** Otherwise the others would consider their writes of the same turn durable. */
  @Test
  void virtualMachineErrorIsFatal() throws Exception {
    OutOfMemoryError error = new OutOfMemoryError("asked to throw");
    Member one =
        new Member() {
          @Override
          public long collect() {
            throw error;
          }

          @Override
          public boolean expire(long nowNanos) {
            throw error;
          }
        };
    loop.execute(one, () -> loop.markDirty(one));
    netty.submit(() -> {}).sync();
    netty.submit(() -> {}).sync();
    assertThat(fatal).containsExactly(error);
    assertThat(one.crash).isNull();
    netty.submit(() -> loop.markWaiting(one)).sync();
    await().atMost(60, TimeUnit.SECONDS).until(() -> fatal.size() > 1);
  }

  /** What a failed turn has lost would be missing between earlier and later entries in the log. */
  @Test
  void writesNothingAfterFatalError() throws Exception {
    OutOfMemoryError error = new OutOfMemoryError("asked to throw");
    CountDownLatch submitted = new CountDownLatch(2);
    MemberLog staged =
        FakeMemberLog.of(
            (proxy, method, arguments) -> {
              if (method.getName().equals("persistStaged")) {
                ((Batch) arguments[0]).add(new LifecycleRecord.GroupRemoved(1, "uid"));
                submitted.countDown();
              }
              return true;
            });
    Member writer =
        new Member() {
          @Override
          public MemberLog log() {
            return staged;
          }
        };
    Member broken = new Member();
    CountDownLatch later = new CountDownLatch(1);
    netty
        .submit(
            () -> {
              loop.execute(writer, () -> loop.markDirty(writer));
              loop.execute(
                  broken,
                  () -> {
                    throw error;
                  });
              loop.execute(broken, later::countDown);
            })
        .sync();
    assertThat(later.await(60, TimeUnit.SECONDS)).as("it can still be stopped").isTrue();
    loop.execute(writer, () -> loop.markDirty(writer));
    assertThat(submitted.await(60, TimeUnit.SECONDS)).isTrue();
    netty.submit(() -> {}).sync();
    assertThat(fatal).as("there is no log to write to").containsExactly(error);
  }

  /** Otherwise the check would silently never run again. */
  @Test
  void exceptionInPeriodicCheckIsFatal() {
    OutOfMemoryError error = new OutOfMemoryError("unable to create native thread");
    loop.scheduleWithFixedDelay(
        1,
        () -> {
          throw error;
        });
    await().atMost(60, TimeUnit.SECONDS).until(() -> fatal.contains(error));
  }

  /** Otherwise a node would stay silent for another heartbeat interval after a pause. */
  @Test
  void lastTurnIsNowWhenCalledOnLoop() throws Exception {
    GroupEventLoop seldom =
        new GroupEventLoop(netty, System::nanoTime, null, TimeUnit.HOURS.toNanos(1), fatal::add);
    long made = seldom.lastTurnNanos();
    LockSupport.parkNanos(1);
    assertThat(seldom.lastTurnNanos()).as("nobody knows whether it turns").isEqualTo(made);
    assertThat(netty.submit(seldom::lastTurnNanos).get()).isGreaterThan(made);
  }

  @Test
  void exceptionInTimerDoesNotStopOthers() throws Exception {
    CountDownLatch done = new CountDownLatch(1);
    netty
        .submit(
            () -> {
              long now = loop.nanoTime();
              DeadlineTimer broken =
                  new DeadlineTimer(
                      loop.timers(),
                      at -> {
                        throw new IllegalStateException("asked to throw");
                      });
              broken.set(now);
              new DeadlineTimer(loop.timers(), at -> done.countDown())
                  .set(now + TimeUnit.MILLISECONDS.toNanos(1));
            })
        .sync();
    assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void exceptionInExpireStopsOnlyItsGroup() throws Exception {
    CountDownLatch looked = new CountDownLatch(3);
    Member broken =
        new Member() {
          @Override
          public boolean expire(long nowNanos) {
            throw new IllegalStateException("asked to throw");
          }
        };
    Member well =
        new Member() {
          @Override
          public boolean expire(long nowNanos) {
            looked.countDown();
            return true;
          }
        };
    netty
        .submit(
            () -> {
              loop.markWaiting(broken);
              loop.markWaiting(well);
            })
        .sync();
    assertThat(looked.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(broken.crash).hasMessage("asked to throw");
  }

  @Test
  void firesTimersOnceAtLatestSetting() throws Exception {
    List<Long> fired = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(3);
    netty
        .submit(
            () -> {
              long now = loop.nanoTime();
              for (int i = 1; i <= 3; i++) {
                DeadlineTimer timer =
                    new DeadlineTimer(
                        loop.timers(),
                        at -> {
                          fired.add(at);
                          done.countDown();
                        });
                timer.set(now + TimeUnit.HOURS.toNanos(1));
                timer.set(now + TimeUnit.MILLISECONDS.toNanos(10L * i));
              }
              DeadlineTimer stopped =
                  new DeadlineTimer(loop.timers(), at -> fired.add(Long.MIN_VALUE));
              stopped.set(now + TimeUnit.MILLISECONDS.toNanos(10));
              stopped.stop();
            })
        .sync();
    assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    netty.submit(() -> {}).sync();
    assertThat(fired).hasSize(3).isSorted();
  }
}
