package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.LogEntry;
import java.util.List;

/**
 * Messages between members of a group, with the fields of the wire protocol (sections 2, 7 to 9 and
 * 12). Every request gets exactly one {@link Response} with its correlation, possibly {@link
 * NoAnswer}.
 */
public sealed interface RaftMessage {
  /**
   * Links a response to its request. Unique and rising among the requests of a sender, so that
   * messages may arrive in any order.
   */
  long correlation();

  /** The sender's term, unless the record says otherwise. */
  long term();

  /** A message that asks for a {@link Response}. */
  sealed interface Request extends RaftMessage {
    /** Whether it is an append with log entries. */
    default boolean hasEntries() {
      return false;
    }
  }

  /** A message that answers the {@link Request} with the same correlation. */
  sealed interface Response extends RaftMessage {}

  /**
   * Asks whether the sender could win an election (type 20).
   *
   * @param term the current term, not yet raised
   * @param lastLogTerm term of the sender's last entry, 0 if none
   * @param lastLogIndex index of the sender's last entry, 0 if none
   * @param commitIndex the sender's commit index
   */
  record PreVoteRequest(
      long correlation, long term, long lastLogTerm, long lastLogIndex, long commitIndex)
      implements Request {}

  /**
   * Answer to {@link PreVoteRequest} (type 21).
   *
   * @param term the term of the request, not the sender's
   * @param accepted whether the sender knows no live leader and would vote for the candidate
   * @param nextIndex the sender's next free index if accepted. Otherwise {@link #REMOVED}, or 0, or
   *     the commit index of the receiver's log plus 1 if the sender knows a higher one than the
   *     receiver. NuRaft servers use only 0 and {@link #REMOVED}
   */
  record PreVoteResponse(long correlation, long term, boolean accepted, long nextIndex)
      implements Response {
    /** As {@code nextIndex} of a denial: the candidate is no longer a member. */
    public static final long REMOVED = -1;
  }

  /**
   * Requests a vote in this term (type 1).
   *
   * @param lastLogTerm term of the sender's last entry, 0 if none
   * @param lastLogIndex index of the sender's last entry, 0 if none
   * @param commitIndex the sender's commit index
   * @param forced whether to vote even if there is a live leader, because it transferred leadership
   */
  record VoteRequest(
      long correlation,
      long term,
      long lastLogTerm,
      long lastLogIndex,
      long commitIndex,
      boolean forced)
      implements Request {}

  /**
   * Answer to {@link VoteRequest} (type 2).
   *
   * @param accepted whether the vote is granted
   * @param nextIndex the sender's next free index if accepted, else 0
   */
  record VoteResponse(long correlation, long term, boolean accepted, long nextIndex)
      implements Response {}

  /**
   * Entries, or none as a heartbeat (type 3).
   *
   * @param prevLogTerm term of the entry before the first one carried, 0 if none
   * @param prevLogIndex index of the entry before the first one carried, 0 if none
   * @param commitIndex the leader's commit index
   * @param entries consecutive, from {@code prevLogIndex + 1} on
   */
  record AppendRequest(
      long correlation,
      long term,
      long prevLogTerm,
      long prevLogIndex,
      long commitIndex,
      List<LogEntry> entries)
      implements Request {
    public AppendRequest {
      entries = List.copyOf(entries);
    }

    @Override
    public boolean hasEntries() {
      return !entries.isEmpty();
    }
  }

  /**
   * Answer to {@link AppendRequest} (type 4).
   *
   * @param accepted whether the sender's durable log equals the leader's up to {@code nextIndex -
   *     1}
   * @param nextIndex if accepted, the index after the last one that the request covered; otherwise
   *     the next one for the leader to try, 0 if unknown
   * @param advice additional advice to the leader
   * @param nextBatchBytes maximum payload bytes that a NuRaft server wants in the next request;
   *     negative for heartbeats only, 0 for no limit
   */
  record AppendResponse(
      long correlation,
      long term,
      boolean accepted,
      long nextIndex,
      Advice advice,
      long nextBatchBytes)
      implements Response {
    /** Advice to the leader (sections 2.7 and 5.3). NuRaft servers send all but the last one. */
    public enum Advice {
      NONE,
      /** With a rejection that is not about the log: the leader must not go back. */
      DO_NOT_REWIND,
      /** The follower is receiving a snapshot and wants it from the start. */
      SEND_SNAPSHOT,
      /** With an acceptance, between Multiraft servers: send new commit indices at once. */
      TELL_COMMITS
    }

    /** A response without advice. */
    public AppendResponse(long correlation, long term, boolean accepted, long nextIndex) {
      this(correlation, term, accepted, nextIndex, Advice.NONE, 0);
    }
  }

  /**
   * Tells the target of a leadership transfer to start a forced election now (type 28, kind 2).
   *
   * @param lastLogTerm term of the leader's last entry
   * @param lastLogIndex index of the leader's last entry
   * @param commitIndex the leader's commit index
   * @param mayDecline whether the leader would ask another follower if this one's state machine is
   *     behind
   */
  record TimeoutNowRequest(
      long correlation,
      long term,
      long lastLogTerm,
      long lastLogIndex,
      long commitIndex,
      boolean mayDecline)
      implements Request {}

  /**
   * Asks the leader to transfer leadership to the sender (type 28, kind 3).
   *
   * @param lastLogTerm term of the sender's last entry, 0 if none
   * @param lastLogIndex index of the sender's last entry, 0 if none
   * @param commitIndex the sender's commit index
   */
  record ResignRequest(
      long correlation, long term, long lastLogTerm, long lastLogIndex, long commitIndex)
      implements Request {}

  /**
   * Response to {@link TimeoutNowRequest} and {@link ResignRequest} (type 29).
   *
   * @param accepted whether the sender does as requested
   * @param nextIndex the sender's next free index
   */
  record NotificationResponse(long correlation, long term, boolean accepted, long nextIndex)
      implements Response {}

  /** Asks the leader for the read index of linearizable reads. */
  record ReadIndexRequest(long correlation, long term) implements Request {}

  /**
   * Answer to {@link ReadIndexRequest}.
   *
   * @param accepted whether the sender was still the leader after it received the request
   * @param readIndex is committed, and reads may be served once it is applied; 0 if not accepted
   */
  record ReadIndexResponse(long correlation, long term, boolean accepted, long readIndex)
      implements Response {}

  /**
   * Asks a follower of an idle group to become quiescent.
   *
   * @param lastLogTerm term of the leader's last entry
   * @param lastLogIndex index of the leader's last entry
   * @param commitIndex the leader's commit index
   */
  record QuiesceRequest(
      long correlation, long term, long lastLogTerm, long lastLogIndex, long commitIndex)
      implements Request {}

  /**
   * Answer to {@link QuiesceRequest}.
   *
   * @param accepted whether the sender is quiescent now: its log equals the leader's
   * @param nextIndex the sender's next free index
   */
  record QuiesceResponse(long correlation, long term, boolean accepted, long nextIndex)
      implements Response {}

  /**
   * Ends the quiescence of the sender's followers: it no longer leads, or is no longer a member.
   *
   * @param term in which it led or was a member
   */
  record WakeRequest(long correlation, long term) implements Request {}

  /** Answer to {@link WakeRequest}. */
  record WakeResponse(long correlation, long term) implements Response {}

  /**
   * A request that only NuRaft servers send (sections 5.7 and 9), answered with a {@link
   * NuRaftResponse}.
   */
  sealed interface NuRaftRequest extends Request {}

  /**
   * Asks a server to join the leader's cluster (type 12).
   *
   * @param config the leader's configuration, without the receiver
   */
  record JoinRequest(long correlation, long term, ClusterConfig config) implements NuRaftRequest {}

  /**
   * Committed entries for a member that joins (type 10).
   *
   * @param prevLogIndex index of the entry before the first one carried, 0 if none
   * @param commitIndex the leader's
   * @param entries all committed; empty if they could not be parsed
   */
  record SyncLogRequest(
      long correlation, long term, long prevLogIndex, long commitIndex, List<LogEntry> entries)
      implements NuRaftRequest {
    public SyncLogRequest {
      entries = List.copyOf(entries);
    }
  }

  /** Tells a member that it will be removed (type 14). */
  record LeaveRequest(long correlation, long term) implements NuRaftRequest {}

  /**
   * Changes a priority until the next configuration (type 24).
   *
   * @param serverId whose
   * @param priority 0 for never leader
   */
  record PriorityRequest(long correlation, long term, int serverId, int priority)
      implements NuRaftRequest {}

  /** Asks the leader to reconnect (type 26). */
  record ReconnectRequest(long correlation, long term) implements NuRaftRequest {}

  /**
   * Tells a follower that its next entries are compacted and there is no snapshot (type 28, kind
   * 1).
   */
  record OutOfLogRequest(long correlation, long term) implements NuRaftRequest {}

  /** Checks that a member is running (type 18). */
  record PingRequest(long correlation, long term) implements NuRaftRequest {}

  /**
   * Response to every {@link NuRaftRequest}.
   *
   * @param term the sender's; for a {@link JoinRequest} the one before it, for a {@link
   *     PriorityRequest} the request's
   * @param nextIndex the next index that the sender wants, 0 if unspecified
   */
  record NuRaftResponse(long correlation, long term, boolean accepted, long nextIndex)
      implements Response {}

  /**
   * Ignores an invalid request. The transport refuses it, or closes the connection of a NuRaft
   * server, which expects that.
   *
   * @param term always 0
   */
  record NoAnswer(long correlation, long term) implements Response {
    /** For the request with this correlation. */
    public NoAnswer(long correlation) {
      this(correlation, 0);
    }
  }
}
