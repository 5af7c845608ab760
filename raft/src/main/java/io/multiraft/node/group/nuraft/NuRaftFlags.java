package io.multiraft.node.group.nuraft;

import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.Flags;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.util.function.LongSupplier;

/**
 * Flags that the NuRaft peers of a group set on their entries, such as timestamps and checksums.
 * Each NuRaft node has its own settings, and a node that omits a field loses it for its followers
 * (wire protocol, section 2.4). This replica therefore sends the fields that it has seen others
 * send, and those in its log. Used on the group's event loop.
 */
public final class NuRaftFlags {
  private static final int OF_ENTRIES = Flags.LOG_TIMESTAMP | Flags.CRC_PAYLOAD;

  /**
   * In full-consensus mode NuRaft followers consider all their entries committed unless the leader
   * sets this flag. Our leader commits with a majority and therefore always sets it.
   */
  private static final int OF_LEADER = Flags.MARK_DOWN;

  private static final int KEPT = OF_ENTRIES | Flags.CRC_ENTIRE;

  private final RaftCore core;
  private final LongSupplier wallMicros;
  private int seen;

  /**
   * @param wallMicros microseconds since the epoch
   */
  public NuRaftFlags(RaftCore core, LongSupplier wallMicros) {
    this.core = core;
    this.wallMicros = wallMicros;
  }

  /** Records the flags of a request from a NuRaft peer. */
  public void observe(RequestFrame request) {
    seen |= request.flags() & KEPT;
  }

  /** Whether no request gets any flags. */
  public boolean isEmpty() {
    return seen == 0 && !core.hasNuRaftServer();
  }

  /** Adds the flags that the group's NuRaft peers use. */
  RequestFrame applyTo(RequestFrame request) {
    int flags = seen;
    if (core.role() == Role.LEADER
        && core.hasNuRaftServer()
        && request.type() == MessageType.APPEND_ENTRIES_REQUEST) {
      flags |= OF_LEADER;
    }
    if (core.hasNuRaftServer()
        && request.entries().stream().anyMatch(e -> e.timestampMicros() != 0)) {
      flags |= Flags.LOG_TIMESTAMP;
    }
    return flags == 0 ? request : request.withFlags(flags);
  }

  /** Adds a timestamp to a command if the group's NuRaft peers use them. */
  public LogEntry applyTo(LogEntry command) {
    boolean timed = (seen & Flags.LOG_TIMESTAMP) != 0 && command.timestampMicros() == 0;
    return timed ? command.at(wallMicros.getAsLong()) : command;
  }
}
