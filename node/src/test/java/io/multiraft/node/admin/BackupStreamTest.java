package io.multiraft.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.manager.Backup;
import io.multiraft.node.group.manager.Backups;
import io.multiraft.node.log.Workload;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.SnapshotWriter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupStreamTest {
  @Test
  void staysOpenUntilTheLastPieceIsSent(@TempDir Path directory) throws Exception {
    SnapshotStore store = SnapshotStore.open(new NioFileLayer(), directory, 0);
    Backup backup;
    try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(1, 1))) {
      backup = Backups.open(writer.commit());
    }
    ChannelOutboundHandlerAdapter slowClient =
        new ChannelOutboundHandlerAdapter() {
          @Override
          public void flush(ChannelHandlerContext context) {}
        };
    BackupStream stream = new BackupStream(backup);
    EmbeddedChannel channel = new EmbeddedChannel(slowClient, new HttpResponseEncoder(), stream);
    stream.begin();
    channel.runPendingTasks();

    channel.pipeline().fireChannelWritabilityChanged(); // the client has read a part
    channel.runPendingTasks();
    assertThat(channel.isOpen()).isTrue();

    channel.pipeline().remove(slowClient);
    channel.flush();
    assertThat(channel.isOpen()).isFalse();
    channel.finishAndReleaseAll();
  }
}
