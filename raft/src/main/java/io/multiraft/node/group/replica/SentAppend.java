package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.port.shared.PeerRequest;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.wire.Flags;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.util.List;

/**
 * An append without flags of NuRaft servers. Every write makes one for each follower, so its frame
 * is made only once, when the connection writes it.
 */
final class SentAppend extends SentMessage<AppendRequest> implements PeerRequest {
  /** Term, type and length before each payload (wire protocol, section 2.4). */
  private static final int ENTRY_BYTES = Long.BYTES + 1 + Integer.BYTES;

  private static final int EXTENDED = Flags.EXTENDED_HEADER | Flags.REQUEST_ID | Flags.CRC_ENTIRE;

  private final int fromServerId;
  private final int bodyBytes;

  SentAppend(
      ReplicaExecutor executor,
      RaftCore core,
      int fromServerId,
      int toServerId,
      AppendRequest request) {
    super(executor, core, toServerId, request);
    this.fromServerId = fromServerId;
    List<LogEntry> entries = request.entries();
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += ENTRY_BYTES + entries.get(i).payload().length;
    }
    this.bodyBytes = Math.toIntExact(bytes);
  }

  @Override
  public boolean onAppendResponse(long term, long nextIndex, boolean accepted) {
    answered(new AppendResponse(request.correlation(), term, accepted, nextIndex));
    return true;
  }

  @Override
  public long bytes() {
    return (long) RequestFrame.LEGACY_HEADER_BYTES + bodyBytes;
  }

  @Override
  public boolean hasBody() {
    return bodyBytes > 0;
  }

  @Override
  public boolean canWaitForRoom() {
    return hasBody();
  }

  @Override
  public RequestFrame legacy() {
    return MessageFrames.toFrame(fromServerId, toServerId, request);
  }

  @Override
  public RequestFrame extended(int groupId, long requestId) {
    return new RequestFrame(
        MessageType.APPEND_ENTRIES_REQUEST,
        fromServerId,
        toServerId,
        request.term(),
        request.prevLogTerm(),
        request.prevLogIndex(),
        request.commitIndex(),
        EXTENDED,
        groupId,
        requestId,
        null,
        request.entries());
  }
}
