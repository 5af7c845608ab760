package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.raft.core.CatchUpLimit;
import io.multiraft.node.raft.core.RaftCore;

/**
 * Lets a leader send committed entries while the follower's node has room for them and the event
 * loop has time to read them. Used on the group's event loop.
 */
final class CatchUpPacer implements CatchUpLimit {
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final CatchUpWindows windows;
  private long askedNanos;

  CatchUpPacer(RaftCore core, GroupEventLoop loop, CatchUpWindows windows) {
    this.core = core;
    this.loop = loop;
    this.windows = windows;
  }

  @Override
  public long roomBytes(int serverId) {
    askedNanos = loop.nanoTime();
    if (!loop.catchUpTime().isLeft(askedNanos)) {
      return 0;
    }
    return core.config()
        .server(serverId)
        .map(server -> windows.roomBytes(server.endpoint()))
        .orElse(Long.MAX_VALUE); // a removed member, which gets the log for a few seconds only
  }

  @Override
  public void entriesRead() {
    loop.catchUpTime().spent(askedNanos, loop.nanoTime());
  }
}
