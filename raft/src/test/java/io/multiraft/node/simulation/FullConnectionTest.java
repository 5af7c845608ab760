package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The groups of one leader have many times as much to send as a connection's queue takes. */
@ExtendWith(SilentLog.class)
class FullConnectionTest {
  private static final int GROUPS = 12;
  private static final int WRITES_PER_GROUP = 7;
  private static final int COMMAND_BYTES = 64 << 10;

  /** An append of its own, which would find room although those before it did not. */
  private static final int LAST_COMMAND_BYTES = 12 << 10;

  private final ThreeNodes nodes = ThreeNodes.forLargeWrites(2 * COMMAND_BYTES);
  private final List<CompletableFuture<byte[]>> writes = new ArrayList<>();
  private long sentCommands;

  FullConnectionTest() throws IOException {
    nodes.leadGroupsOnFirstNode(GROUPS);
    nodes.dropped =
        frame -> {
          if (frame instanceof RequestFrame request) {
            sentCommands += request.entries().size();
          }
          return false;
        };
    for (int group = 1; group <= GROUPS; group++) {
      for (int i = 1; i <= WRITES_PER_GROUP; i++) {
        int bytes = i < WRITES_PER_GROUP ? COMMAND_BYTES : LAST_COMMAND_BYTES;
        byte[] command = new Command(0, -1 - writes.size()).encode(bytes);
        writes.add(nodes.nodes.get(1).groups().byId(group).orElseThrow().append(command));
      }
    }
  }

  /** Leaders that were not told of room would try again after that. */
  private void passLessThanAnElectionTimeout() {
    nodes.idle(9);
  }

  @Test
  void removedGroupsPassTheirRoomOn() {
    while (sentCommands == 0) {
      nodes.world.step(Long.MAX_VALUE);
    }
    for (int group = 1; group < GROUPS; group++) {
      nodes.nodes.get(1).groups().remove(group, "uid-" + group, OptionalInt.empty());
    }

    passLessThanAnElectionTimeout();

    assertThat(writes.get(writes.size() - 1)).isCompleted();
  }

  @Test
  void entriesAreSentOnceAndWithoutPause() {
    passLessThanAnElectionTimeout();

    assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
    assertThat(sentCommands).isEqualTo(2L * GROUPS * WRITES_PER_GROUP);
  }
}
