package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.ObjectSnapshots;
import io.multiraft.node.group.apply.Applier;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.ChunkedSnapshotObjects;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.group.nuraft.NuRaftSnapshotReceiver;
import io.multiraft.node.group.nuraft.NuRaftSnapshotSender;
import io.multiraft.node.group.quiesce.NodeHealth;
import io.multiraft.node.group.snapshot.DurableSnapshots;
import io.multiraft.node.group.snapshot.LaggingFollowers;
import io.multiraft.node.group.snapshot.SnapshotCreator;
import io.multiraft.node.group.snapshot.SnapshotReceiver;
import io.multiraft.node.group.snapshot.SnapshotResources;
import io.multiraft.node.group.snapshot.SnapshotSender;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Takes, sends and receives the snapshots of one group. Used on the group's event loop. */
final class ReplicaSnapshots {
  private final Applier applier;
  @Prefetched private final DurableSnapshots saved;
  @Prefetched private final SnapshotCreator creator;
  private final SnapshotSender sender;
  private final SnapshotReceiver receiver;
  private final NuRaftSnapshotSender nuRaftSender;
  @Prefetched private final NuRaftSnapshotReceiver nuRaftReceiver;

  ReplicaSnapshots(
      ReplicaHandle group,
      RaftCore core,
      Applier applier,
      DurableSnapshots saved,
      GroupEventLoop loop,
      ReplicaContext context,
      NuRaftLink link,
      SnapshotReceiver.DurableResponder durableResponder) {
    SnapshotResources snapshots = context.snapshots();
    LaggingFollowers laggingFollowers =
        new LaggingFollowers(core::peers, context.limits().raft().electionTimeoutNanos());
    this.applier = applier;
    this.saved = saved;
    this.creator =
        new SnapshotCreator(
            group,
            applier,
            saved,
            laggingFollowers,
            snapshots,
            action -> loop.execute(group, action),
            () -> loop.markWaiting(group));
    this.nuRaftSender =
        new NuRaftSnapshotSender(group, core, loop, saved, this::objects, snapshots, link);
    this.nuRaftReceiver =
        new NuRaftSnapshotReceiver(
            group, core, loop, saved, this::objects, snapshots, durableResponder);
    this.sender =
        new SnapshotSender(
            group, core, loop, saved, creator, laggingFollowers, nuRaftSender::send, snapshots);
    NodeHealth health = context.nodes().health().forMember(group.log());
    this.receiver =
        new SnapshotReceiver(
            group, core, loop, saved, snapshots, durableResponder, health::isDiskResponsive);
  }

  /** How snapshots are split into objects for NuRaft peers. Any thread. */
  private ObjectSnapshots objects() {
    return applier.machine() instanceof ObjectSnapshots own ? own : new ChunkedSnapshotObjects();
  }

  /**
   * Handles a request that brings a part of a snapshot, or entries from a NuRaft leader whose
   * snapshot is being received; returns false for any other request.
   */
  boolean tryHandle(RequestFrame request, Responder responder) {
    if (request.type() != MessageType.INSTALL_SNAPSHOT_REQUEST) {
      return nuRaftReceiver.tryHandleAppend(request, responder);
    }
    if (NuRaftSnapshotReceiver.isObject(request)) {
      nuRaftReceiver.receive(request, responder);
    } else {
      receiver.receive(request, responder);
    }
    return true;
  }

  /** Index of the last entry in the durable state, 0 if there is none. */
  long index() {
    return saved.index();
  }

  /**
   * Starts snapshot restores and transfers; called before the committed entries of the Ready are
   * applied. It gets only parts of the Ready, so that Java need not allocate that.
   */
  void handle(boolean installed, List<Integer> snapshotsWanted) {
    if (installed) {
      applier.restore();
    }
    if (!snapshotsWanted.isEmpty()) {
      snapshotsWanted.forEach(sender::sendTo);
    }
  }

  /** Counts applied commands. */
  void applied(List<CommittedEntry> commands) {
    long bytes = 0;
    for (int i = 0; i < commands.size(); i++) {
      bytes += commands.get(i).payload().length;
    }
    creator.applied(bytes);
  }

  /** The state machine was restored. */
  void restored() {
    creator.restored();
  }

  /** Takes a snapshot now; completes with the index of the newest one. */
  void request(CompletableFuture<Long> done) {
    creator.request(done);
  }

  /** Compacts entries up to this one, which keep the node's log from shrinking. */
  void compactUpTo(long lastIndex) {
    creator.compact(lastIndex);
  }

  /** Takes the snapshot that {@link #compactUpTo} will need for this entry. */
  void prepareCompaction(long lastIndex) {
    creator.prepareCompaction(lastIndex);
  }

  /** Gives up transfers that have timed out; returns whether anything is still in progress. */
  boolean expire(long nowNanos) {
    boolean taken = creator.expire(nowNanos);
    boolean objects = nuRaftReceiver.expire(nowNanos);
    boolean sent = sender.expire();
    return receiver.expire(nowNanos) || objects || taken || sent;
  }

  void stop() {
    creator.stop();
    sender.stop();
    receiver.stop();
    nuRaftSender.stop();
    nuRaftReceiver.stop();
  }
}
