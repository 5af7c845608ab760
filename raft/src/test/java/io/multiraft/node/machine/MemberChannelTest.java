package io.multiraft.node.machine;

import static io.multiraft.Codec.INT;
import static io.multiraft.Codec.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.Command;
import io.multiraft.RaftGroup;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.client.typed.TypedGroup;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A typed group above a member that has no room, or another state machine. */
class MemberChannelTest {
  private static final Command<Integer, Integer> PUT = Command.of(1, INT, INT);

  private final VirtualTime time = new VirtualTime();
  private StateMachine machine =
      StateMachineBuilder.of(HashMap<Integer, Integer>::new)
          .snapshot(map(INT, INT), Map::copyOf, Map::putAll)
          .build()
          .create(1);
  private boolean hasRoom = true;
  private boolean closed;

  private final RaftServer member =
      (RaftServer)
          Proxy.newProxyInstance(
              RaftServer.class.getClassLoader(),
              new Class<?>[] {RaftServer.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "stateMachine" -> machine;
                    case "hasRoom" -> hasRoom;
                    case "append" ->
                        CompletableFuture.failedFuture(
                            new RaftException(Reason.OVERLOADED, "the leader has no room"));
                    default -> throw new UnsupportedOperationException(method.getName());
                  });

  private final RaftGroup group =
      new TypedGroup(new MemberChannel(1, () -> member, () -> closed), time);

  private Kind failureOf(CompletableFuture<?> future) {
    while (!future.isDone()) {
      assertThat(time.step()).isTrue();
    }
    return ((RaftClientException) future.handle((done, failure) -> failure).join()).kind();
  }

  @Test
  void readyWaitsForRoom() {
    hasRoom = false;
    CompletableFuture<Void> ready = group.ready();
    for (int i = 0; i < 100; i++) {
      time.step();
      assertThat(ready).isNotDone();
    }
    hasRoom = true;
    time.step();
    assertThat(ready).isCompleted();
    assertThat(group.ready()).isCompleted();
  }

  /** The log of a node that has failed stays full. */
  @Test
  void readyEndsWithTheNode() {
    hasRoom = false;
    CompletableFuture<Void> ready = group.ready();
    closed = true;
    time.step();
    assertThat(ready).isCompleted();
  }

  @Test
  void raisingTheLevelEndsWithTheNode() {
    long began = time.nanoTime();
    assertThat(failureOf(LevelRaise.start(new MemberChannel(1, () -> member, () -> true), time, 2)))
        .isEqualTo(Kind.PASSING);
    assertThat(time.nanoTime()).isEqualTo(began);
  }

  /** The queues of a leader elsewhere cannot be seen here. */
  @Test
  void readyPausesAfterARefusal() {
    assertThat(failureOf(group.write(PUT, 1))).isEqualTo(Kind.PASSING);
    CompletableFuture<Void> ready = group.ready();
    assertThat(ready).isNotDone();
    while (time.step()) {}
    assertThat(ready).isCompleted();
  }

  @Test
  void sendsNothingToOtherStateMachines() {
    machine =
        (StateMachine)
            Proxy.newProxyInstance(
                StateMachine.class.getClassLoader(),
                new Class<?>[] {StateMachine.class},
                (proxy, method, arguments) -> null);
    assertThat(failureOf(group.write(PUT, 1))).isEqualTo(Kind.PERMANENT);
    assertThat(
            failureOf(LevelRaise.start(new MemberChannel(1, () -> member, () -> false), time, 2)))
        .isEqualTo(Kind.PERMANENT);
  }
}
