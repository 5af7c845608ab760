package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.wire.AppendResponseContext;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class UnansweredRequestsTest {
  private final UnansweredRequests incoming = new UnansweredRequests(1, () -> 42);
  private final Answers answers = new Answers();

  /** Collects the responses. */
  private static final class Answers implements Responder {
    private final List<ResponseFrame> given = new ArrayList<>();
    private int dropped;

    @Override
    public void respond(ResponseFrame response) {
      given.add(response);
    }

    @Override
    public void drop() {
      dropped++;
    }
  }

  private static RequestFrame voteFrom(int source, int destination) {
    return RequestFrame.legacy(
        MessageType.REQUEST_VOTE_REQUEST, source, destination, 3, 0, 0, 0, List.of());
  }

  private static RaftCaller node(NodeRef ref) {
    return new RaftCaller(Optional.of(ref), 1, "somewhere");
  }

  /** Otherwise a removed member would seem alive and could be counted in a quorum. */
  @Test
  void refusesRequestForFormerReplica() {
    NodeRef peer = new NodeRef(2, new UUID(0, 2));
    ClusterConfig config =
        ClusterConfig.initial(List.of(ServerConfig.voter(2, "there", peer.toAux())));
    RequestFrame toFormer = voteFrom(2, 9).extended(7, 1);
    assertThat(incoming.admits(toFormer, node(peer), config, answers)).isFalse();
    assertThat(answers.given.get(0).resultCode()).isEqualTo(ResultCode.REMOVED_MEMBER);
    assertThat(incoming.admits(voteFrom(2, 1).extended(7, 1), node(peer), config, answers))
        .isTrue();
    assertThat(answers.given).hasSize(1);
  }

  /** Otherwise the cluster would get a voter that does not exist. */
  @Test
  void refusesToJoinNuRaftClusterUnderAnotherServerId() {
    RaftCaller leader = new RaftCaller(Optional.empty(), 1, "somewhere");
    ClusterConfig none = ClusterConfig.initial(List.of());
    assertThat(incoming.admits(joinAs(5), leader, none, answers)).isFalse();
    assertThat(incoming.admits(joinAs(1), leader, none, answers)).isTrue();
    assertThat(answers.given)
        .extracting(ResponseFrame::resultCode)
        .containsExactly(ResultCode.FORBIDDEN);
  }

  private static RequestFrame joinAs(int serverId) {
    return RequestFrame.legacy(
        MessageType.JOIN_CLUSTER_REQUEST, 2, serverId, 3, 0, 0, 0, List.of());
  }

  @Test
  void refusesRequestFromWrongNodeAndKeepsTheConnection() {
    ClusterConfig config =
        ClusterConfig.initial(
            List.of(ServerConfig.voter(2, "there", new NodeRef(2, new UUID(0, 2)).toAux())));
    NodeRef successor = new NodeRef(2, new UUID(0, 99));
    assertThat(incoming.admits(voteFrom(2, 1).extended(7, 1), node(successor), config, answers))
        .isFalse();
    assertThat(answers.given)
        .extracting(ResponseFrame::resultCode)
        .containsExactly(ResultCode.FORBIDDEN);
    assertThat(answers.dropped).isZero();
  }

  /** A leader sends the same entries again and again while the follower's disk hangs. */
  @Test
  void keepsEntriesOfTheLastRequestOnly() {
    WeakReference<byte[]> first = registerAppend();
    registerAppend();

    Awaitility.await("the first payload is collected")
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () -> {
              System.gc();
              return first.get() == null;
            });

    incoming.answer(new RaftMessage.AppendResponse(1, 3, true, 2));
    assertThat(answers.given).extracting(ResponseFrame::requestId).containsExactly(1L);
  }

  private WeakReference<byte[]> registerAppend() {
    byte[] payload = new byte[100];
    List<LogEntry> entries = List.of(LogEntry.of(3, EntryType.APP_LOG, payload));
    incoming.register(
        RequestFrame.legacy(MessageType.APPEND_ENTRIES_REQUEST, 2, 1, 3, 0, 0, 0, entries)
            .extended(7, 1),
        answers);
    return new WeakReference<>(payload);
  }

  @Test
  void answersEachRequestOnceInAnyOrder() {
    List<Long> correlations = new ArrayList<>();
    for (long requestId = 1; requestId <= 5; requestId++) {
      RequestFrame vote = voteFrom(2, 1).extended(7, requestId);
      correlations.add(incoming.register(vote, answers).correlation());
    }
    for (int position : new int[] {4, 1, 4, 1}) {
      incoming.answer(new RaftMessage.VoteResponse(correlations.get(position), 3, true, 1));
    }
    Runnable forgetEarlier = incoming.track(voteFrom(2, 1).extended(7, 6), answers);
    incoming.track(voteFrom(2, 1).extended(7, 7), answers).run();
    incoming.track(voteFrom(2, 1).extended(7, 8), answers);
    forgetEarlier.run();
    assertThat(answers.given).extracting(ResponseFrame::requestId).containsExactly(5L, 2L);

    answers.given.clear();
    incoming.stop(ResultCode.REMOVED_MEMBER);
    incoming.stop(ResultCode.REMOVED_MEMBER);
    assertThat(answers.given)
        .extracting(ResponseFrame::requestId)
        .containsExactlyInAnyOrder(1L, 3L, 4L, 8L);
  }

  /** A NuRaft leader may wait for all state machines before it responds to clients. */
  @Test
  void reportsAppliedIndexToNuRaftLeader() {
    RequestFrame append =
        RequestFrame.legacy(MessageType.APPEND_ENTRIES_REQUEST, 2, 1, 3, 0, 0, 0, List.of());
    for (RequestFrame request : List.of(append, append.extended(7, 1))) {
      long correlation = incoming.register(request, answers).correlation();
      incoming.answer(new RaftMessage.AppendResponse(correlation, 3, true, 1));
    }
    assertThat(AppendResponseContext.fromBytes(answers.given.get(0).context()))
        .isEqualTo(new AppendResponseContext.StateMachineCommitted(42));
    assertThat(answers.given.get(1).context()).as("to a Multiraft leader").isEmpty();
  }
}
