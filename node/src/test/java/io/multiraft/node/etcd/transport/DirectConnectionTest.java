package io.multiraft.node.etcd.transport;

import static io.multiraft.node.etcd.transport.DirectConnection.MAX_WRITES_PER_FLUSH;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectConnectionTest {
  @Test
  void otherTasksRunBetweenManyWrites() {
    Http2ConnectionHandler http2 =
        new Http2ConnectionHandlerBuilder().frameListener(new Http2FrameAdapter()).build();
    EmbeddedChannel channel = new EmbeddedChannel(http2);
    DirectConnection connection =
        new DirectConnection(channel.pipeline().context(http2), Attributes.EMPTY);
    List<String> done = new ArrayList<>();

    for (int i = 0; i <= MAX_WRITES_PER_FLUSH; i++) {
      connection.write(() -> done.add("write"));
    }
    channel.eventLoop().execute(() -> done.add("other"));
    channel.runPendingTasks();

    assertThat(done).hasSize(MAX_WRITES_PER_FLUSH + 2).endsWith("write", "other", "write");
    channel.finishAndReleaseAll();
  }
}
