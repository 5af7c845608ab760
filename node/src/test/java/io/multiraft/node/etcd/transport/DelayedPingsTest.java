package io.multiraft.node.etcd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DelayedPingsTest {
  private static final String PING_ACK = "000008" + "06" + "01" + "00000000" + "02041010090e0707";
  private static final String KEEPALIVE_ACK =
      "000008" + "06" + "01" + "00000000" + "0000000000000000";
  private static final String SETTINGS_ACK = "000000" + "04" + "01" + "00000000";

  private final EmbeddedChannel channel = new EmbeddedChannel(new DelayedPings());

  @BeforeEach
  void stopClock() {
    channel.freezeTime();
  }

  @AfterEach
  void close() {
    assertThat(channel.finishAndReleaseAll()).as("nothing is left").isFalse();
  }

  private static ByteBuf bytes(String hex) {
    return Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex));
  }

  /** Writes each part, flushes, and returns what was sent. */
  private String send(String... parts) {
    for (String part : parts) {
      channel.write(bytes(part));
    }
    channel.flush();
    return sent();
  }

  private String sent() {
    StringBuilder sent = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      sent.append(ByteBufUtil.hexDump(part));
      part.release();
    }
    return sent.toString();
  }

  private String sentAfterDelay() {
    channel.advanceTimeBy(DelayedPings.MAX_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();
    return sent();
  }

  private static String dataHeader(int length) {
    return "%06x".formatted(length) + "00" + "00" + "00000001";
  }

  private static String data(int length) {
    return dataHeader(length) + "00".repeat(length);
  }

  @Test
  void otherFramesPassTheAcknowledgement() {
    for (int i = 0; i < 2; i++) {
      assertThat(send(PING_ACK)).isEmpty();
      assertThat(send(SETTINGS_ACK)).isEqualTo(SETTINGS_ACK);
      assertThat(sentAfterDelay()).isEqualTo(PING_ACK);
    }
  }

  /** Clients close a connection whose keepalive ping is answered too late. */
  @Test
  void otherPingsAreAcknowledgedAtOnce() {
    assertThat(send(KEEPALIVE_ACK)).isEqualTo(KEEPALIVE_ACK);
    assertThat(send(PING_ACK, KEEPALIVE_ACK)).isEqualTo(KEEPALIVE_ACK);
    assertThat(sentAfterDelay()).isEqualTo(PING_ACK);
  }

  @Test
  void onlyOneAcknowledgementWaits() {
    assertThat(send(PING_ACK, PING_ACK)).isEqualTo(PING_ACK + PING_ACK);
    assertThat(sentAfterDelay()).isEmpty();
  }

  /** Otherwise the client would believe that the connection is slow. */
  @Test
  void acknowledgesPingAtOnceAfterManyBytes() {
    send(data(DelayedPings.MANY_BYTES / 2), data(DelayedPings.MANY_BYTES / 2));
    assertThat(send(PING_ACK)).isEqualTo(PING_ACK);
    assertThat(send(PING_ACK)).isEmpty();
    assertThat(sentAfterDelay()).isEqualTo(PING_ACK);
  }

  /** Until then, the client cannot enlarge its window. */
  @Test
  void manyBytesEndTheDelay() {
    String half = data(DelayedPings.MANY_BYTES / 2);
    for (int i = 0; i < 2; i++) {
      assertThat(send(PING_ACK, half)).isEqualTo(half);
      assertThat(send(half)).isEqualTo(half + PING_ACK);
    }
    assertThat(sentAfterDelay()).isEmpty();
  }

  /** No frame may come between those of one block of headers. */
  @Test
  void acknowledgementFollowsAllThatIsWrittenTogether() {
    String headers = "008000" + "01" + "00" + "00000001" + "00".repeat(0x8000);
    String continuation = "000001" + "09" + "04" + "00000001" + "00";
    send(PING_ACK);
    channel.writeOutbound(bytes(headers), bytes(continuation));
    assertThat(sent()).isEqualTo(headers + continuation + PING_ACK);
  }

  @Test
  void valueThatLooksLikeAnAcknowledgementStaysInItsFrame() {
    String before = SETTINGS_ACK + dataHeader(18) + "00";
    assertThat(send(before, PING_ACK, PING_ACK)).isEqualTo(before + PING_ACK);
    assertThat(sentAfterDelay()).isEqualTo(PING_ACK);
  }

  @Test
  void closedConnectionKeepsNoAcknowledgement() {
    ByteBuf frame = bytes(PING_ACK);
    ChannelFuture written = channel.writeAndFlush(frame);
    channel.close();
    assertThat(frame.refCnt()).isZero();
    assertThat(written.cause()).isNotNull();
  }
}
