package io.multiraft.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.TestCluster;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.raft.NodeRef;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupWatchTest {
  private static final int GROUPS = 2_000;

  /** A group that changes moves to the end of the list, behind where that ended at first. */
  @Test
  void listIsCompleteThoughGroupsChangeMeanwhile(@TempDir Path directory) throws Exception {
    GroupManager groups;
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      groups = cluster.node(1).groups();
    }
    // The node has stopped, so that only this thread changes the feed and uses the channel.
    IntStream.rangeClosed(1, GROUPS).forEach(groups.feed()::changed);
    NodeInfo node = new NodeInfo(new NodeRef(1, UUID.randomUUID()), 1, "one", "localhost:1", "1");
    GroupWatch watch = new GroupWatch(node, groups, -1);
    EmbeddedChannel channel = new EmbeddedChannel(watch);

    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false); // as if it was full
    watch.begin();
    IntStream.rangeClosed(1, GROUPS).forEach(groups.feed()::changed);
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    channel.runPendingTasks();
    assertThat(lines(channel)).as("other work comes between").hasSizeLessThan(GROUPS);
    for (int turn = 0; turn < GROUPS; turn++) {
      channel.runPendingTasks();
    }

    List<String> lines = lines(channel);
    assertThat(lines).hasSize(1 + GROUPS + 1).last().asString().contains("\"synced\"");
    channel.finishAndReleaseAll();
  }

  private static List<String> lines(EmbeddedChannel channel) {
    List<String> lines = new ArrayList<>();
    for (Object written : channel.outboundMessages()) {
      if (written instanceof HttpContent content) {
        content.content().toString(UTF_8).lines().forEach(lines::add);
      }
    }
    return lines;
  }
}
