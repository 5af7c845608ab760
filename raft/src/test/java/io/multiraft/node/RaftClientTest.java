package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.client.ClientConfig;
import io.multiraft.node.client.RaftClient;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Frames;
import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.RequestFrame;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@link RaftClient} against three nodes over real sockets. */
@Execution(ExecutionMode.CONCURRENT)
class RaftClientTest {
  @TempDir Path directory;
  private Launchers nodes;
  private RaftClient client;

  @BeforeEach
  void start() throws Exception {
    nodes = new Launchers(directory, 3, config -> config);
    client = RaftClient.connect(config());
  }

  @AfterEach
  void stop() {
    client.close();
    nodes.close();
  }

  private ClientConfig config() {
    return ClientConfig.of(nodes.endpoints()).withRequestTimeoutMillis(60_000);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(90, TimeUnit.SECONDS);
  }

  private String append(int groupId, String command) throws Exception {
    return new String(get(client.append(groupId, command.getBytes(UTF_8))), UTF_8);
  }

  private String read(int groupId) throws Exception {
    return new String(get(client.read(groupId, new byte[0])), UTF_8);
  }

  private static void assertFails(CompletableFuture<?> future, Kind kind) {
    assertThatThrownBy(() -> get(future))
        .cause()
        .isInstanceOfSatisfying(
            RaftClientException.class, why -> assertThat(why.kind()).isEqualTo(kind));
  }

  @Test
  void readsOwnWritesThroughFollower() throws Exception {
    nodes.addGroup(1, id -> new CounterMachine());
    int leader = nodes.awaitLeader(1);
    assertThat(append(1, "a")).isEqualTo("1");
    try (RaftClient other =
        RaftClient.connect(ClientConfig.of(List.of(nodes.endpoint(leader % 3 + 1))))) {
      assertThat(new String(get(other.append(1, "b".getBytes(UTF_8))), UTF_8)).isEqualTo("2");
    }
    assertThat(read(1)).isEqualTo("a b");
  }

  @Test
  void findsOtherMembersThroughTheLeader() throws Exception {
    nodes.addGroup(1, id -> new CounterMachine());
    int leader = nodes.awaitLeader(1);
    client.close();
    client =
        RaftClient.connect(
            ClientConfig.of(List.of(nodes.endpoint(leader))).withRequestTimeoutMillis(60_000));
    assertThat(append(1, "a")).isEqualTo("1");
    nodes.stop(leader);
    assertThat(read(1)).isEqualTo("a");
  }

  @Test
  void followsLeaderWithoutDuplicatingWrites() throws Exception {
    nodes.addGroup(1, id -> new CounterMachine());
    int writes = 0;
    for (int round = 0; round < 3; round++) {
      int leader = nodes.awaitLeader(1);
      assertThat(append(1, "w" + writes)).isEqualTo(Integer.toString(++writes));
      get(nodes.server(leader, 1).transferLeadership(OptionalInt.of(leader % 3 + 1)));
    }
    nodes.stop(nodes.awaitLeader(1));
    assertThat(read(1)).isEqualTo("w0 w1 w2"); // the client has noticed the closed connection
    assertThat(append(1, "after")).isEqualTo(Integer.toString(++writes));
    assertThat(read(1)).isEqualTo("w0 w1 w2 after");
  }

  @Test
  void stoppingNodeSendsGoAway() throws Exception {
    try (Socket socket = new Socket("127.0.0.1", nodes.get(1).address().getPort())) {
      socket.setSoTimeout(60_000);
      socket
          .getOutputStream()
          .write(Frames.encode(RequestFrame.hello(Hello.ofClient(FrameLimits.DEFAULT))));
      assertThat(socket.getInputStream().read()).as("the hello is answered").isNotNegative();
      nodes.stop(1); // although this client does not leave
      assertThat(socket.getInputStream().readAllBytes()).endsWith(Frames.encode(GoAwayFrame.of(0)));
    }
  }

  @Test
  void pipelinesRequestsInOrderPerGroup() throws Exception {
    List<CompletableFuture<byte[]>> answers = new ArrayList<>();
    for (int group = 1; group <= 5; group++) {
      nodes.addGroup(group, id -> new CounterMachine());
    }
    for (int i = 1; i <= 1_000; i++) {
      for (int group = 1; group <= 5; group++) {
        answers.add(client.append(group, Integer.toString(i).getBytes(UTF_8)));
      }
    }
    for (int i = 0; i < answers.size(); i++) {
      assertThat(new String(get(answers.get(i)), UTF_8)).isEqualTo(Integer.toString(i / 5 + 1));
    }
    String inOrder =
        String.join(" ", IntStream.rangeClosed(1, 1_000).mapToObj(Integer::toString).toList());
    for (int group = 1; group <= 5; group++) {
      assertThat(read(group)).isEqualTo(inOrder);
    }
  }

  @Test
  void unknownGroupAndInvalidReadFailPermanently() throws Exception {
    assertFails(client.append(9, new byte[1]), Kind.PERMANENT);
    nodes.addGroup(1, id -> new CounterMachine());
    assertFails(client.read(1, new byte[1]), Kind.PERMANENT);
    assertThat(append(1, "still there")).isEqualTo("1");
  }

  @Test
  void findsGroupThroughAnyOfItsNodes() throws Exception {
    List<RaftMember> first = nodes.members().subList(0, 1);
    get(nodes.get(1).addGroup(1, id -> new CounterMachine(), first, GroupOptions.of(1)));
    assertThat(append(1, "a")).isEqualTo("1");
    try (RaftClient stranger = RaftClient.connect(ClientConfig.of(List.of(nodes.endpoint(2))))) {
      CompletableFuture<byte[]> lost = stranger.append(1, new byte[1]);
      assertFails(lost, Kind.PERMANENT);
      assertThatThrownBy(lost::get).hasMessageContaining("no known node has group");
    }
  }

  @Test
  void failsFastWhenTooManyRequestsArePending() throws Exception {
    CountDownLatch open = new CountDownLatch(1);
    nodes.addGroup(1, id -> new GroupUsageTest.Held(new CounterMachine(), open));
    nodes.awaitLeader(1);
    try (RaftClient bounded = RaftClient.connect(config().withMaxOutstanding(2, 100))) {
      assertFails(bounded.append(1, new byte[101]), Kind.PERMANENT);
      List<CompletableFuture<byte[]>> three =
          IntStream.range(0, 3).mapToObj(i -> bounded.append(1, new byte[] {'x'})).toList();
      assertFails(three.get(2), Kind.PASSING);
      open.countDown();
      get(three.get(0));
      get(three.get(1));
      assertThat(get(bounded.append(1, new byte[] {'y'}))).isNotEmpty();
    } finally {
      open.countDown();
    }
  }

  @Test
  void doesNotRetryWriteWithUnknownOutcome() throws Exception {
    nodes.addGroup(1, id -> new CounterMachine());
    int leader = nodes.awaitLeader(1);
    append(1, "before");
    nodes.stop(leader % 3 + 1);
    nodes.stop((leader + 1) % 3 + 1);
    try (RaftClient hasty = RaftClient.connect(config().withRequestTimeoutMillis(300))) {
      CompletableFuture<byte[]> write = hasty.append(1, "perhaps".getBytes(UTF_8));
      assertThatThrownBy(() -> get(write))
          .cause()
          .isInstanceOfSatisfying(
              RaftClientException.class,
              why -> assertThat(why.kind()).isIn(Kind.UNKNOWN_OUTCOME, Kind.PASSING));
    }
    nodes.start(leader % 3 + 1);
    nodes
        .get(leader % 3 + 1)
        .addGroup(1, id -> new CounterMachine(), List.of(), GroupOptions.of(1));
    append(1, "after");
    assertThat(read(1).replace("perhaps ", "")).isEqualTo("before after");
    assertThat(read(1).split("perhaps", -1)).hasSizeLessThanOrEqualTo(2);
  }
}
