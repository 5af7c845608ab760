package io.multiraft.node.group.replica;

import io.multiraft.node.group.nuraft.NuRaftFrames;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse.Advice;
import io.multiraft.node.raft.core.RaftMessage.NotificationResponse;
import io.multiraft.node.raft.core.RaftMessage.NuRaftResponse;
import io.multiraft.node.raft.core.RaftMessage.PreVoteRequest;
import io.multiraft.node.raft.core.RaftMessage.PreVoteResponse;
import io.multiraft.node.raft.core.RaftMessage.QuiesceRequest;
import io.multiraft.node.raft.core.RaftMessage.QuiesceResponse;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexRequest;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexResponse;
import io.multiraft.node.raft.core.RaftMessage.ResignRequest;
import io.multiraft.node.raft.core.RaftMessage.TimeoutNowRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteResponse;
import io.multiraft.node.raft.core.RaftMessage.WakeRequest;
import io.multiraft.node.raft.core.RaftMessage.WakeResponse;
import io.multiraft.node.wire.AppendResponseContext;
import io.multiraft.node.wire.CustomNotification;
import io.multiraft.node.wire.ForceVote;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import java.util.List;
import java.util.Optional;

/** Converts Raft messages to frames and back. All methods are pure. */
final class MessageFrames {
  private MessageFrames() {}

  /** The NuRaft form of a request; the connection adds the extensions that the peer supports. */
  static RequestFrame toFrame(int self, int to, RaftMessage.Request message) {
    if (message instanceof AppendRequest append) {
      return RequestFrame.legacy(
          MessageType.APPEND_ENTRIES_REQUEST,
          self,
          to,
          append.term(),
          append.prevLogTerm(),
          append.prevLogIndex(),
          append.commitIndex(),
          append.entries());
    }
    if (message instanceof PreVoteRequest vote) {
      return RequestFrame.legacy(
          MessageType.PRE_VOTE_REQUEST,
          self,
          to,
          vote.term(),
          vote.lastLogTerm(),
          vote.lastLogIndex(),
          vote.commitIndex(),
          List.of());
    }
    if (message instanceof VoteRequest vote) {
      return RequestFrame.legacy(
          MessageType.REQUEST_VOTE_REQUEST,
          self,
          to,
          vote.term(),
          vote.lastLogTerm(),
          vote.lastLogIndex(),
          vote.commitIndex(),
          vote.forced() ? List.of(ForceVote.toEntry()) : List.of());
    }
    if (message instanceof TimeoutNowRequest takeover) {
      return RequestFrame.legacy(
          MessageType.CUSTOM_NOTIFICATION_REQUEST,
          self,
          to,
          takeover.term(),
          takeover.lastLogTerm(),
          takeover.lastLogIndex(),
          takeover.commitIndex(),
          List.of(new CustomNotification.LeadershipTakeover(takeover.mayDecline()).toEntry()));
    }
    if (message instanceof ResignRequest resign) {
      return RequestFrame.legacy(
          MessageType.CUSTOM_NOTIFICATION_REQUEST,
          self,
          to,
          resign.term(),
          resign.lastLogTerm(),
          resign.lastLogIndex(),
          resign.commitIndex(),
          List.of(new CustomNotification.RequestResignation().toEntry()));
    }
    if (message instanceof QuiesceRequest quiesce) {
      return RequestFrame.legacy(
          MessageType.QUIESCE_REQUEST,
          self,
          to,
          quiesce.term(),
          quiesce.lastLogTerm(),
          quiesce.lastLogIndex(),
          quiesce.commitIndex(),
          List.of());
    }
    if (message instanceof WakeRequest wake) {
      return RequestFrame.legacy(
          MessageType.WAKE_REQUEST, self, to, wake.term(), 0, 0, 0, List.of());
    }
    if (message instanceof ReadIndexRequest) {
      return RequestFrame.readIndex(self, to, message.term());
    }
    throw new IllegalArgumentException("no frame for message " + message);
  }

  /**
   * The message in a request; null if the Raft core does not handle its type.
   *
   * @param correlation identifies the request in this replica
   * @throws io.multiraft.node.wire.FrameException if an object in it is malformed
   */
  static RaftMessage.Request toMessage(RequestFrame frame, long correlation) {
    return switch (frame.type()) {
      case APPEND_ENTRIES_REQUEST ->
          new AppendRequest(
              correlation,
              frame.term(),
              frame.lastLogTerm(),
              frame.lastLogIndex(),
              frame.commitIndex(),
              frame.entries());
      case PRE_VOTE_REQUEST ->
          new PreVoteRequest(
              correlation,
              frame.term(),
              frame.lastLogTerm(),
              frame.lastLogIndex(),
              frame.commitIndex());
      case REQUEST_VOTE_REQUEST ->
          new VoteRequest(
              correlation,
              frame.term(),
              frame.lastLogTerm(),
              frame.lastLogIndex(),
              frame.commitIndex(),
              ForceVote.isIn(frame));
      case READ_INDEX_REQUEST -> new ReadIndexRequest(correlation, frame.term());
      case QUIESCE_REQUEST ->
          new QuiesceRequest(
              correlation,
              frame.term(),
              frame.lastLogTerm(),
              frame.lastLogIndex(),
              frame.commitIndex());
      case WAKE_REQUEST -> new WakeRequest(correlation, frame.term());
      default -> NuRaftFrames.toMessage(frame, correlation);
    };
  }

  /** The response to {@code request}; the message must not be a {@link RaftMessage.NoAnswer}. */
  static ResponseFrame toFrame(RequestFrame request, int self, RaftMessage.Response message) {
    boolean accepted;
    long nextIndex;
    if (message instanceof AppendResponse append) {
      accepted = append.accepted();
      nextIndex = append.nextIndex();
    } else if (message instanceof PreVoteResponse vote) {
      accepted = vote.accepted();
      nextIndex = vote.nextIndex();
    } else if (message instanceof VoteResponse vote) {
      accepted = vote.accepted();
      nextIndex = vote.nextIndex();
    } else if (message instanceof NotificationResponse notified) {
      accepted = notified.accepted();
      nextIndex = notified.nextIndex();
    } else if (message instanceof ReadIndexResponse read) {
      accepted = read.accepted();
      nextIndex = read.readIndex();
    } else if (message instanceof QuiesceResponse rest) {
      accepted = rest.accepted();
      nextIndex = rest.nextIndex();
    } else if (message instanceof NuRaftResponse answer) {
      accepted = answer.accepted();
      nextIndex = answer.nextIndex();
    } else if (message instanceof WakeResponse) {
      accepted = true;
      nextIndex = 0;
    } else {
      throw new IllegalArgumentException("no frame for message " + message);
    }
    ResponseFrame frame = ResponseFrame.to(request, self, message.term(), nextIndex, accepted);
    return message instanceof AppendResponse append && append.advice() == Advice.TELL_COMMITS
        ? frame.withContext(new AppendResponseContext.TellCommits().toBytes())
        : frame;
  }

  /**
   * The message in the response to a request of this replica; empty if the response has the wrong
   * type.
   *
   * @throws io.multiraft.node.wire.FrameException if an object in it is malformed
   */
  static Optional<RaftMessage.Response> toMessage(
      RaftMessage.Request request, ResponseFrame frame) {
    long correlation = request.correlation();
    return Optional.ofNullable(
        switch (frame.type()) {
          case APPEND_ENTRIES_RESPONSE ->
              request instanceof AppendRequest ? appendResponse(correlation, frame) : null;
          case PRE_VOTE_RESPONSE ->
              request instanceof PreVoteRequest
                  ? new PreVoteResponse(
                      correlation, frame.term(), frame.accepted(), frame.nextIndex())
                  : null;
          case REQUEST_VOTE_RESPONSE ->
              request instanceof VoteRequest
                  ? new VoteResponse(correlation, frame.term(), frame.accepted(), frame.nextIndex())
                  : null;
          case READ_INDEX_RESPONSE ->
              request instanceof ReadIndexRequest
                  ? new ReadIndexResponse(
                      correlation, frame.term(), frame.accepted(), frame.nextIndex())
                  : null;
          case QUIESCE_RESPONSE ->
              request instanceof QuiesceRequest
                  ? new QuiesceResponse(
                      correlation, frame.term(), frame.accepted(), frame.nextIndex())
                  : null;
          case WAKE_RESPONSE ->
              request instanceof WakeRequest ? new WakeResponse(correlation, frame.term()) : null;
          case CUSTOM_NOTIFICATION_RESPONSE ->
              request instanceof TimeoutNowRequest || request instanceof ResignRequest
                  ? new NotificationResponse(
                      correlation, frame.term(), frame.accepted(), frame.nextIndex())
                  : null;
          default -> null;
        });
  }

  private static AppendResponse appendResponse(long correlation, ResponseFrame frame) {
    Advice advice = Advice.NONE;
    if (frame.context().length > 0) {
      AppendResponseContext appendix = AppendResponseContext.fromBytes(frame.context());
      if (frame.accepted()) {
        advice =
            appendix instanceof AppendResponseContext.TellCommits
                ? Advice.TELL_COMMITS
                : Advice.NONE;
      } else if (appendix instanceof AppendResponseContext.DoNotRewind) {
        advice = Advice.DO_NOT_REWIND;
      } else if (appendix instanceof AppendResponseContext.ReceivingSnapshot) {
        advice = Advice.SEND_SNAPSHOT;
      }
    }
    return new AppendResponse(
        correlation,
        frame.term(),
        frame.accepted(),
        frame.nextIndex(),
        advice,
        frame.nextBatchBytesHint());
  }
}
