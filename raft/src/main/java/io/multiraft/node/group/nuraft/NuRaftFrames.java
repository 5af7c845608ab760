package io.multiraft.node.group.nuraft;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.raft.core.RaftMessage.JoinRequest;
import io.multiraft.node.raft.core.RaftMessage.LeaveRequest;
import io.multiraft.node.raft.core.RaftMessage.OutOfLogRequest;
import io.multiraft.node.raft.core.RaftMessage.PingRequest;
import io.multiraft.node.raft.core.RaftMessage.PriorityRequest;
import io.multiraft.node.raft.core.RaftMessage.ReconnectRequest;
import io.multiraft.node.raft.core.RaftMessage.ResignRequest;
import io.multiraft.node.raft.core.RaftMessage.TimeoutNowRequest;
import io.multiraft.node.wire.ConfigEntries;
import io.multiraft.node.wire.CustomNotification;
import io.multiraft.node.wire.PriorityChange;
import io.multiraft.node.wire.RequestFrame;

/**
 * Decodes NuRaft requests that carry an object in their only entry (wire protocol, section 5).
 * {@link NuRaftLogPacks} decodes log packs. All methods are pure; they throw {@link
 * io.multiraft.node.wire.FrameException} if the object is malformed.
 */
public final class NuRaftFrames {
  private NuRaftFrames() {}

  /** Decodes a request; null if it has another type or lacks its entry. */
  public static RaftMessage.Request toMessage(RequestFrame frame, long correlation) {
    return switch (frame.type()) {
      case LEAVE_CLUSTER_REQUEST -> new LeaveRequest(correlation, frame.term());
      case RECONNECT_REQUEST -> new ReconnectRequest(correlation, frame.term());
      case PING_REQUEST -> new PingRequest(correlation, frame.term());
      case JOIN_CLUSTER_REQUEST, PRIORITY_CHANGE_REQUEST, CUSTOM_NOTIFICATION_REQUEST ->
          frame.entries().size() == 1
              ? toMessage(frame, frame.entries().get(0), correlation)
              : null;
      default -> null;
    };
  }

  private static RaftMessage.Request toMessage(
      RequestFrame frame, LogEntry entry, long correlation) {
    byte[] object = entry.payload();
    return switch (frame.type()) {
      case JOIN_CLUSTER_REQUEST ->
          entry.type() == EntryType.CONF
              ? new JoinRequest(correlation, frame.term(), ConfigEntries.configFromBytes(object))
              : null;
      case PRIORITY_CHANGE_REQUEST -> {
        PriorityChange change = PriorityChange.fromBytes(object);
        yield new PriorityRequest(correlation, frame.term(), change.serverId(), change.priority());
      }
      default -> notification(frame, CustomNotification.fromBytes(object), correlation);
    };
  }

  private static RaftMessage.Request notification(
      RequestFrame frame, CustomNotification kind, long correlation) {
    if (kind instanceof CustomNotification.LeadershipTakeover takeover) {
      return new TimeoutNowRequest(
          correlation,
          frame.term(),
          frame.lastLogTerm(),
          frame.lastLogIndex(),
          frame.commitIndex(),
          takeover.mayDecline());
    }
    if (kind instanceof CustomNotification.RequestResignation) {
      return new ResignRequest(
          correlation,
          frame.term(),
          frame.lastLogTerm(),
          frame.lastLogIndex(),
          frame.commitIndex());
    }
    return kind instanceof CustomNotification.OutOfLogRange
        ? new OutOfLogRequest(correlation, frame.term())
        : new PingRequest(correlation, frame.term()); // unknown kind: respond, but do not accept
  }
}
