package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A request with several commands has one response (wire protocol, section 8.4). */
@ExtendWith(SilentLog.class)
class ClientRequestTest {
  private ThreeNodes nodes;
  private RaftServer leader;
  private long lastIndex;

  @BeforeEach
  void elect() throws IOException {
    nodes = new ThreeNodes();
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of());
    leader = nodes.leader();
    lastIndex = ReplicaInspector.log(leader).lastIndex();
  }

  private ResponseFrame send(byte[]... commands) {
    List<LogEntry> entries =
        Stream.of(commands).map(command -> LogEntry.checked(EntryType.APP_LOG, command)).toList();
    Responses responses = new Responses();
    ReplicaInspector.request(
        leader,
        RequestFrame.ofClient(MessageType.CLIENT_REQUEST, 1, 42, entries),
        new RaftCaller(Optional.empty(), "a client"),
        responses);
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of());
    assertThat(responses.given).hasSize(1);
    return responses.given.get(0);
  }

  @Test
  void respondsWithTheResultOfTheLastCommand() {
    ResponseFrame response = send(new Command(0, -1).encode(), new Command(0, -2).encode());

    assertThat(response.resultCode()).isEqualTo(ResultCode.OK);
    assertThat(ByteBuffer.wrap(response.context()).getLong()).isEqualTo(lastIndex + 2);
    assertThat(response.nextIndex()).isEqualTo(lastIndex + 3);
  }

  @Test
  void appendsNoCommandIfOneIsRefused() {
    ResponseFrame response =
        send(new Command(0, -1).encode(), new byte[PortLimits.DEFAULT.maxFrameBytes()]);

    assertThat(response.resultCode()).isEqualTo(ResultCode.BAD_REQUEST);
    assertThat(ReplicaInspector.log(leader).lastIndex()).isEqualTo(lastIndex);
  }
}
