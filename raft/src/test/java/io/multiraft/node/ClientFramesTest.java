package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.PortLimits;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Frames that a node accepts from clients. */
@Execution(ExecutionMode.CONCURRENT)
class ClientFramesTest {
  @TempDir Path directory;
  private Launchers nodes;

  @AfterEach
  void stop() {
    nodes.close();
  }

  private FramePeer peer(PortService... services) throws Exception {
    return peer(new CounterMachine(), services);
  }

  private FramePeer peer(StateMachine machine, PortService... services) throws Exception {
    nodes = new Launchers(directory, 1, config -> config.withServices(services));
    nodes.addGroup(7, id -> machine);
    nodes.awaitLeader(7);
    return new FramePeer(nodes.endpoint(1));
  }

  /** Echoes commands and reads; reads only after {@code mayAnswer}. */
  private record Echo(CountDownLatch mayAnswer) implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      return batch.stream().map(CommittedEntry::payload).toList();
    }

    @Override
    public byte[] query(byte[] question) {
      try {
        mayAnswer.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      return question;
    }

    @Override
    public Snapshot snapshot() {
      throw new UnsupportedOperationException("there is no state");
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public void close() {}
  }

  private static RequestFrame request(MessageType type, String payload) {
    return RequestFrame.ofClient(
        type, 7, 42, List.of(LogEntry.checked(EntryType.APP_LOG, payload.getBytes(UTF_8))));
  }

  private static RequestFrame info() {
    return RequestFrame.ofClient(MessageType.GROUP_INFO_REQUEST, 7, 43, List.of());
  }

  @Test
  void clientWritesReadsAndQueriesGroup() throws Exception {
    try (FramePeer peer = peer(PortService.CLIENTS)) {
      assertThat(peer.helloAsClient()).isTrue();
      peer.send(request(MessageType.CLIENT_REQUEST, "a"));
      ResponseFrame written = peer.receive();
      assertThat(written.resultCode()).isEqualTo(ResultCode.OK);
      assertThat(written.requestId()).isEqualTo(42);
      peer.send(request(MessageType.READ_REQUEST, ""));
      assertThat(new String(peer.receive().context(), UTF_8)).isEqualTo("a");
      peer.send(info());
      ResponseFrame answer = peer.receive();
      GroupInfo info = GroupInfo.fromBytes(answer.context());
      assertThat(answer.accepted()).isTrue();
      assertThat(info.leaderServerId()).hasValue(1);
      assertThat(info.config().servers()).hasSize(1);
      assertThat(info.starters().servers()).isEqualTo(info.config().servers());
    }
  }

  /** Otherwise the connection would be closed, with all other requests on it. */
  @Test
  void replacesOversizedResponseWithError() throws Exception {
    try (FramePeer peer = peer(new Echo(new CountDownLatch(0)), PortService.CLIENTS)) {
      assertThat(peer.hello(Hello.ofClient(new FrameLimits(1_000, 1)))).isTrue();
      peer.send(request(MessageType.READ_REQUEST, "q".repeat(1_000)));
      ResponseFrame read = peer.receive();
      assertThat(read.accepted()).isFalse();
      assertThat(read.resultCode()).isEqualTo(ResultCode.BAD_REQUEST);
      assertThat(new String(read.context(), UTF_8)).contains("1004 bytes, but the limit is 1000");
      peer.send(request(MessageType.CLIENT_REQUEST, "c".repeat(1_000)));
      ResponseFrame written = peer.receive();
      assertThat(written.accepted()).isFalse();
      assertThat(written.resultCode()).as("it may be written").isEqualTo(ResultCode.CANCELLED);
      peer.send(request(MessageType.READ_REQUEST, "q".repeat(996)));
      assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.OK);
    }
  }

  /** As in a group without a quorum, where reads wait until they time out. */
  @Test
  void limitsBytesOfPendingReadsPerGroup() throws Exception {
    CountDownLatch mayAnswer = new CountDownLatch(1);
    try (FramePeer peer = peer(new Echo(mayAnswer), PortService.CLIENTS)) {
      assertThat(peer.helloAsClient()).isTrue();
      RequestFrame quarter = request(MessageType.READ_REQUEST, "q".repeat(16 << 20));
      for (int i = 0; i < 4; i++) {
        peer.send(quarter);
      }
      peer.send(request(MessageType.READ_REQUEST, "q"));
      assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.BUSY);
      mayAnswer.countDown();
      for (int i = 0; i < 4; i++) {
        assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.OK);
      }
      peer.send(request(MessageType.READ_REQUEST, "q"));
      assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.OK);
    } finally {
      mayAnswer.countDown();
    }
  }

  @Test
  void clientCannotUseConnectionsReservedForPeers() throws Exception {
    int limit = 50;
    PortLimits limits = new PortLimits(limit, limit, 100, 60_000, 1 << 20, 8 << 20, 60, 9, 1 << 20);
    nodes =
        new Launchers(
            directory,
            1,
            config ->
                LauncherConfig.of(
                    Launchers.node(
                            config.node().dataDirectory(), 1, config.node().listen().getPort())
                        .limits(limits)
                        .build()));
    List<FramePeer> clients = new ArrayList<>();
    try {
      for (int i = 0; i <= limit; i++) {
        clients.add(new FramePeer(nodes.endpoint(1)));
        assertThat(clients.get(i).helloAsClient()).isEqualTo(i < limit);
      }
    } finally {
      for (FramePeer client : clients) {
        client.close();
      }
    }
  }

  /** Otherwise any client could become the leader. */
  @Test
  void clientCannotActAsPeer() throws Exception {
    try (FramePeer first = peer(PortService.CLIENTS)) {
      List<RequestFrame> ofMembers =
          List.of(
              RequestFrame.legacy(MessageType.APPEND_ENTRIES_REQUEST, 1, 1, 99, 0, 0, 0, List.of())
                  .extended(7, 1),
              RequestFrame.legacy(MessageType.REQUEST_VOTE_REQUEST, 1, 1, 99, 0, 0, 0, List.of())
                  .extended(7, 1),
              RequestFrame.readIndex(1, 1, 99).extended(7, 1),
              request(MessageType.CLIENT_REQUEST, "without request id").extended(7),
              RequestFrame.legacy(MessageType.PRE_VOTE_REQUEST, 1, 1, 99, 0, 0, 0, List.of()),
              RequestFrame.hello(Hello.of(5, UUID.randomUUID(), 1, FrameLimits.DEFAULT)));
      for (RequestFrame frame : ofMembers) {
        try (FramePeer peer = new FramePeer(nodes.endpoint(1))) {
          assertThat(peer.helloAsClient()).isTrue();
          peer.send(frame);
          assertThat(peer.receive()).as(frame.toString()).isNull();
        }
      }
      assertThat(first.helloAsClient()).isTrue();
      first.send(request(MessageType.CLIENT_REQUEST, "the group has not noticed"));
      ResponseFrame written = first.receive();
      assertThat(written.resultCode()).isEqualTo(ResultCode.OK);
      assertThat(written.term()).isLessThan(99);
    }
  }

  @Test
  void nodeConnectionCannotBecomeClient() throws Exception {
    try (FramePeer peer = peer(PortService.CLIENTS)) {
      assertThat(peer.hello(Hello.of(5, UUID.randomUUID(), 1, FrameLimits.DEFAULT))).isTrue();
      assertThat(peer.helloAsClient()).isFalse();
    }
  }

  @Test
  void withoutClientServiceOnlyGroupInfoIsServed() throws Exception {
    try (FramePeer peer = peer()) {
      assertThat(peer.helloAsClient()).isTrue();
      peer.send(request(MessageType.CLIENT_REQUEST, "a"));
      assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.FORBIDDEN);
      peer.send(request(MessageType.READ_REQUEST, ""));
      assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.FORBIDDEN);
      peer.send(info());
      assertThat(peer.receive().accepted()).isTrue();
    }
  }

  @Test
  void refusesExtendedFrameBeforeHello() throws Exception {
    try (FramePeer peer = peer(PortService.CLIENTS)) {
      peer.send(request(MessageType.CLIENT_REQUEST, "a"));
      assertThat(peer.receive()).isNull();
    }
  }
}
