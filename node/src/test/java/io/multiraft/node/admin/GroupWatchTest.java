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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupWatchTest {
  private static final int GROUPS = 2_000;

  private GroupManager groups;

  /** The node stops, so that only this thread changes the feed and uses the channel. */
  @BeforeEach
  void startAndStopNode(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      groups = cluster.node(1).groups();
    }
  }

  private EmbeddedChannel watchWithoutReading() {
    NodeInfo node = new NodeInfo(new NodeRef(1, UUID.randomUUID()), 1, "one", "localhost:1", "1");
    GroupWatch watch = new GroupWatch(node, groups, -1);
    EmbeddedChannel channel = new EmbeddedChannel(watch);
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false); // as if it was full
    watch.begin();
    return channel;
  }

  private static void read(EmbeddedChannel channel) {
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    for (int turn = 0; turn < GROUPS; turn++) {
      channel.runPendingTasks();
    }
  }

  private void removeUntilTheFeedForgets() {
    long before = groups.feed().sequence();
    for (int id = 1; groups.feed().knows(before); id++) {
      groups.feed().removed(id, "uid");
    }
  }

  @Test
  void endsIfTheClientHasMissedRemovals() {
    EmbeddedChannel channel = watchWithoutReading();
    read(channel);
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    removeUntilTheFeedForgets();
    read(channel);

    assertThat(channel.isOpen()).isFalse();
    channel.finishAndReleaseAll();
  }

  @Test
  void listNeedsNoRemovalsFromBeforeIt() {
    removeUntilTheFeedForgets();
    EmbeddedChannel channel = watchWithoutReading();
    read(channel);

    assertThat(lines(channel)).hasSize(2).last().asString().contains("\"synced\"");
    channel.finishAndReleaseAll();
  }

  /** A group that changes moves to the end of the list, behind where that ended at first. */
  @Test
  void listIsCompleteThoughGroupsChangeMeanwhile() {
    IntStream.rangeClosed(1, GROUPS).forEach(groups.feed()::changed);
    EmbeddedChannel channel = watchWithoutReading();
    IntStream.rangeClosed(1, GROUPS).forEach(groups.feed()::changed);
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    channel.runPendingTasks();
    assertThat(lines(channel)).as("other work comes between").hasSizeLessThan(GROUPS);
    read(channel);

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
