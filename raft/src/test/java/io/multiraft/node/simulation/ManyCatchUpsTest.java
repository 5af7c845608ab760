package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.raft.core.CatchUpLimit;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node lacks entries of more groups than may be on their way to it at a time. */
@ExtendWith(SilentLog.class)
class ManyCatchUpsTest {
  private static final int GROUPS = 80;

  /** More than a follower gets at once, fewer than make a snapshot due. */
  private static final int COMMANDS = 20;

  /** More than a read expects, which must not overrun the window. */
  private static final int FIRST_COMMAND_BYTES = 160 << 10;

  private static final int MAX_APPEND_BYTES = 200 << 10;
  private static final int MAX_IN_FLIGHT_BYTES = 8 << 20;

  private ThreeNodes nodes;

  private void writeWithoutThirdNode(int queueBytes) throws IOException {
    nodes =
        new ThreeNodes(false, Long.MAX_VALUE) {
          @Override
          public int maxPendingBytesPerPeer() {
            return queueBytes;
          }
        };
    nodes.leadGroupsOnFirstNode(GROUPS);
    nodes.nodes.get(3).kill();
    nodes.idle(10);
    for (int id = 1; id <= GROUPS; id++) {
      for (int i = 0; i < COMMANDS; i++) {
        byte[] command = new Command(0, 1_000_000L * id + i).encode();
        member(1, id).append(i == 0 ? Arrays.copyOf(command, FIRST_COMMAND_BYTES) : command);
      }
    }
    nodes.idle(10);
  }

  @Test
  void appendsThatWaitForTheConnectionTakeNoneOfTheWindow() throws IOException {
    writeWithoutThirdNode(FIRST_COMMAND_BYTES);

    nodes.nodes.get(3).start();
    nodes.idle(70); // less than requests count in the window

    assertThat(IntStream.rangeClosed(1, GROUPS)).allMatch(this::hasCaughtUp);
  }

  @Test
  void groupsShareOneWindowAndAllCatchUp() throws IOException {
    writeWithoutThirdNode(PortLimits.DEFAULT.maxPendingBytesPerPeer());

    Set<Integer> unanswered = new HashSet<>();
    AtomicInteger bytes = new AtomicInteger();
    nodes.dropped =
        frame -> {
          if (frame instanceof RequestFrame request
              && request.destinationId() == 3
              && request.type() == MessageType.APPEND_ENTRIES_REQUEST
              && request.hasBody()) {
            request
                .entries()
                .forEach(
                    entry ->
                        bytes.addAndGet(
                            entry.payload().length + CatchUpLimit.ENTRY_OVERHEAD_BYTES));
            unanswered.add(request.groupId());
            return true;
          }
          return false;
        };
    nodes.nodes.get(3).start();
    nodes.idle(10);
    assertThat(bytes).hasValueBetween(MAX_IN_FLIGHT_BYTES, MAX_IN_FLIGHT_BYTES + MAX_APPEND_BYTES);

    nodes.dropped = frame -> false;
    nodes.idle(100); // unanswered requests give up their room
    assertThat(IntStream.rangeClosed(1, GROUPS).filter(id -> !unanswered.contains(id)))
        .isNotEmpty()
        .allMatch(this::hasCaughtUp);

    nodes.idle(70); // and are sent again after 16 election timeouts
    assertThat(unanswered).allMatch(this::hasCaughtUp);
  }

  private boolean hasCaughtUp(int groupId) {
    return member(3, groupId).status().lastIndex() == member(1, groupId).status().lastIndex();
  }

  private RaftServer member(int node, int groupId) {
    return nodes.nodes.get(node).groups().byId(groupId).orElseThrow();
  }
}
