package io.multiraft.node.etcd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectionGateTest {
  private final ConnectionGate gate = new ConnectionGate();
  private final EmbeddedChannel timer = new EmbeddedChannel();
  private final List<Channel> served = new ArrayList<>();
  private boolean isBehind = true;

  @BeforeEach
  void freezeTime() {
    timer.freezeTime();
  }

  @Test
  void staysOpenOnNodeThatIsNotBehind() {
    gate.shutWhile(() -> false, timer.eventLoop());

    Channel client = connect();

    assertThat(served).containsExactly(client);
  }

  @Test
  void opensForGoodWhenNodeHasCaughtUp() {
    gate.shutWhile(() -> isBehind, timer.eventLoop());
    Channel first = connect();
    Channel second = connect();
    advance(ConnectionGate.CHECK_MILLIS);
    assertThat(served).isEmpty();

    isBehind = false;
    advance(ConnectionGate.CHECK_MILLIS);
    assertThat(served).containsExactly(first, second);

    isBehind = true;
    advance(ConnectionGate.MAX_WAIT_SECONDS * 1_000);
    Channel third = connect();
    assertThat(served).containsExactly(first, second, third);
  }

  @Test
  void opensAfterItsLimitAndStopsChecking() {
    gate.shutWhile(() -> true, timer.eventLoop());
    Channel client = connect();
    advance(ConnectionGate.MAX_WAIT_SECONDS * 1_000 - 1);
    assertThat(served).isEmpty();

    advance(ConnectionGate.CHECK_MILLIS);

    assertThat(served).containsExactly(client);
    assertThat(timer.runScheduledPendingTasks()).as("time until the next task").isNegative();
  }

  @Test
  void forgetsClientsThatLeave() {
    gate.shutWhile(() -> isBehind, timer.eventLoop());
    connect().close();
    Channel staying = connect();

    isBehind = false;
    advance(ConnectionGate.CHECK_MILLIS);

    assertThat(served).containsExactly(staying);
  }

  private Channel connect() {
    Channel client = new EmbeddedChannel();
    gate.pass(client, () -> served.add(client));
    return client;
  }

  private void advance(long millis) {
    timer.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    timer.runScheduledPendingTasks();
  }
}
