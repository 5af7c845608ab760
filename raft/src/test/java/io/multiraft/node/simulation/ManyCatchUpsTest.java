package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.raft.core.CatchUpLimit;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node lacks entries of more groups than may be on their way to it at a time. */
@ExtendWith(SilentLog.class)
class ManyCatchUpsTest {
  private static final int GROUPS = 80;

  /** More than a follower gets at once, fewer than make a snapshot due. */
  private static final int COMMANDS = 20;

  private static final int COMMAND_BYTES = 8 << 10;
  private static final int MAX_IN_FLIGHT_BYTES = 8 << 20;

  private final ThreeNodes nodes = new ThreeNodes(false, Long.MAX_VALUE);

  ManyCatchUpsTest() throws IOException {}

  @Test
  void groupsShareOneWindowAndAllCatchUp() throws IOException {
    nodes.leadGroupsOnFirstNode(GROUPS);
    nodes.nodes.get(3).kill();
    nodes.idle(10);
    for (int id = 1; id <= GROUPS; id++) {
      for (int i = 0; i < COMMANDS; i++) {
        byte[] command = new Command(0, 1_000_000L * id + i).encode();
        member(1, id).append(Arrays.copyOf(command, COMMAND_BYTES));
      }
    }
    nodes.idle(10);

    Set<Integer> unanswered = new HashSet<>();
    nodes.dropped =
        frame -> {
          if (frame instanceof RequestFrame request
              && request.destinationId() == 3
              && request.entries().stream().anyMatch(e -> e.payload().length == COMMAND_BYTES)) {
            unanswered.add(request.groupId());
            return true;
          }
          return false;
        };
    nodes.nodes.get(3).start();
    nodes.idle(10);
    int requestBytes = COMMANDS * (COMMAND_BYTES + CatchUpLimit.ENTRY_OVERHEAD_BYTES);
    assertThat(unanswered).hasSize(MAX_IN_FLIGHT_BYTES / requestBytes + 1);

    nodes.dropped = frame -> false;
    nodes.idle(100);
    assertThat(IntStream.rangeClosed(1, GROUPS))
        .allMatch(id -> member(3, id).status().lastIndex() == member(1, id).status().lastIndex());
  }

  private RaftServer member(int node, int groupId) {
    return nodes.nodes.get(node).groups().byId(groupId).orElseThrow();
  }
}
