package io.multiraft.node.etcd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.etcd.EtcdServer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WriteCoalescerTest {
  private static final String SETTINGS_ACK = "000000" + "04" + "01" + "00000000";

  private final EmbeddedChannel channel = new EmbeddedChannel(new WriteCoalescer());

  @AfterEach
  void close() {
    assertThat(channel.finishAndReleaseAll()).as("nothing is left").isFalse();
  }

  private void write(String hex) {
    channel.write(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex)));
  }

  private String sent() {
    ByteBuf message = channel.readOutbound();
    if (message == null) {
      return "";
    }
    try {
      return ByteBufUtil.hexDump(message);
    } finally {
      message.release();
    }
  }

  @Test
  void combinesWritesUntilFlush() {
    write(SETTINGS_ACK);
    write(SETTINGS_ACK);
    assertThat(sent()).isEmpty();
    channel.flush();
    assertThat(sent()).isEqualTo(SETTINGS_ACK + SETTINGS_ACK);
  }

  @Test
  void largeWriteKeepsItsPlace() {
    String large = "00".repeat(3_000);
    write(SETTINGS_ACK);
    write(large);
    channel.flush();
    assertThat(sent()).isEqualTo(SETTINGS_ACK);
    assertThat(sent()).isEqualTo(large);
  }

  @Test
  void closedConnectionKeepsNoWrites() {
    UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(true);
    channel.config().setAllocator(memory);
    write(SETTINGS_ACK);
    assertThat(memory.metric().usedDirectMemory()).isPositive();
    EtcdServer.closeNow(channel);
    channel.runPendingTasks();
    assertThat(memory.metric().usedDirectMemory()).isZero();
  }
}
