package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.shared.PeerRequest;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentAppendTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void isTheSameRequestAsItsFrame(int count) {
    List<LogEntry> entries =
        IntStream.range(0, count)
            .mapToObj(i -> LogEntry.of(4, EntryType.APP_LOG, new byte[10 * i]))
            .toList();
    AppendRequest append = new AppendRequest(99, 5, 4, 42, 40, entries);
    PeerRequest framed = PeerRequest.of(MessageFrames.toFrame(1, 2, append));
    PeerRequest sent = new SentAppend(null, null, 1, 2, append);
    assertThat(sent.extended(7, 8)).isEqualTo(framed.extended(7, 8));
    assertThat(sent.legacy()).isEqualTo(framed.legacy());
    assertThat(sent.bytes()).isEqualTo(framed.bytes());
    assertThat(sent.hasBody()).isEqualTo(framed.hasBody());
  }
}
