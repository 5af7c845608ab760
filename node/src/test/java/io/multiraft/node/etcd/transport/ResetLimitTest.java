package io.multiraft.node.etcd.transport;

import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.multiraft.node.etcd.EtcdPort;
import io.multiraft.node.etcd.InMemoryGroup;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResetLimitTest {
  private static final int CANCEL = (int) Http2Error.CANCEL.code();
  private static final int STREAMS_AT_ONCE = 200;

  private final Http2Connection connection = new DefaultHttp2Connection(true);
  private long nanos = -5;
  private int exceeded;
  private int streamId = -1;

  @BeforeEach
  void install() {
    connection.addListener(new ResetLimit(() -> nanos, () -> exceeded++));
  }

  private void reset(int calls, boolean answered) throws Http2Exception {
    for (int i = 0; i < calls; i++) {
      streamId += 2;
      Http2Stream stream = connection.remote().createStream(streamId, false);
      if (answered) {
        stream.headersSent(false);
      }
      stream.close();
    }
  }

  @Test
  void countsOnlyCallsWithoutAResponse() throws Exception {
    reset(ResetLimit.MAX_PER_WINDOW, true);
    reset(ResetLimit.MAX_PER_WINDOW, false);
    assertThat(exceeded).isZero();
    reset(2, false);
    assertThat(exceeded).isOne();
  }

  @Test
  void countsAnewInEachWindow() throws Exception {
    reset(ResetLimit.MAX_PER_WINDOW, false);
    nanos += ResetLimit.WINDOW_NANOS;
    reset(ResetLimit.MAX_PER_WINDOW, false);
    assertThat(exceeded).isZero();
    nanos += ResetLimit.WINDOW_NANOS - 1;
    reset(1, false);
    assertThat(exceeded).isOne();
  }

  private static EtcdPort port() throws Exception {
    return new EtcdPort(Optional.of("team-a.default"), 60_000, new InMemoryGroup(7, "team-a"));
  }

  /** As etcd's Go client ends its watches. */
  @Test
  void serverKeepsAConnectionWhoseAnsweredStreamsAreReset() throws Exception {
    Http2Headers watch = Http2Client.request("").path("/etcdserverpb.Watch/Watch");
    byte[] create =
        Http2Client.framed(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                .build()
                .toByteArray());
    try (EtcdPort port = port();
        Http2Client client = new Http2Client(port.port())) {
      client.frame(Http2FrameTypes.WINDOW_UPDATE, 0, 1 << 30);
      while (streamId / 2 < ResetLimit.MAX_PER_WINDOW + 2 * STREAMS_AT_ONCE) {
        for (int i = 0; i < STREAMS_AT_ONCE; i++) {
          streamId += 2;
          client.headers(streamId, watch, false).data(streamId, create, false);
        }
        resetOnceAnswered(client.flush());
      }
    }
  }

  private static void resetOnceAnswered(Http2Client client) throws IOException {
    int open = STREAMS_AT_ONCE;
    while (open > 0) {
      Http2Client.Frame frame = client.read();
      assertThat(frame.type()).isNotEqualTo(Http2FrameTypes.GO_AWAY);
      if (frame.type() == Http2FrameTypes.DATA) {
        client.frame(RST_STREAM, frame.streamId(), CANCEL);
        open--;
      }
    }
  }

  /** An overflow of its window makes the server reset a stream. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serverClosesAConnectionWithRapidResets(boolean byClient) throws Exception {
    try (EtcdPort port = port();
        Http2Client client = new Http2Client(port.port())) {
      assertThatIOException()
          .isThrownBy(
              () -> {
                for (int call = 0; call < 20 * ResetLimit.MAX_PER_WINDOW; call++) {
                  streamId += 2;
                  client.headers(streamId, Http2Client.request("Put"), false);
                  client.frame(
                      byClient ? RST_STREAM : Http2FrameTypes.WINDOW_UPDATE,
                      streamId,
                      byClient ? CANCEL : Integer.MAX_VALUE);
                  if (call % 500 == 0) {
                    client.exchangeSettings();
                  }
                }
              })
          .isNotInstanceOf(SocketTimeoutException.class);
      assertThat(streamId / 2).isGreaterThanOrEqualTo(ResetLimit.MAX_PER_WINDOW);
    }
  }
}
