package io.multiraft.node.group.snapshot;

import io.multiraft.node.group.loop.AsyncSemaphore;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.SnapshotMeta;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.multiraft.node.wire.SnapshotInfo;
import io.multiraft.node.wire.SnapshotSyncRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's snapshots to followers that need it (wire protocol, section 12.4). A {@link
 * SendWindow} bounds memory and adapts to the receiver's disk; after a lost connection the transfer
 * resumes where it stopped. Used on the group's event loop.
 */
public final class SnapshotSender {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

  private static final int MAX_TRIES_WITHOUT_PROGRESS = 5;
  private static final int FIRST_RETRY_MILLIS = 100;

  /** Sends a snapshot to a NuRaft peer, and reports the result to the core. */
  public interface NuRaftSender {
    /**
     * Starts the transfer.
     *
     * @param onUnreadable runs on the loop if the snapshot's file cannot be read
     * @param onOutdated runs on the loop if the peer has committed more than the snapshot has
     */
    void send(ServerConfig peer, SnapshotMeta meta, Runnable onUnreadable, Runnable onOutdated);
  }

  private final ReplicaHandle group;
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final DurableSnapshots saved;
  private final SnapshotCreator creator;
  private final LaggingFollowers laggingFollowers;
  private final NuRaftSender toNuRaftPeer;
  private final SnapshotResources context;
  private final Map<Integer, Transfer> underWay = new HashMap<>();

  /** The followers whose transfer waits for its turn, by server id. */
  private final Map<Integer, Permit> waiting = new HashMap<>(0);

  /** The followers whose last transfer failed after they had stored a part, by server id. */
  private final Set<Integer> interrupted = new HashSet<>(0);

  /** The snapshot last offered to each follower, by server id. */
  private final Map<Integer, SnapshotMeta> offered = new HashMap<>(0);

  private boolean stopped;

  public SnapshotSender(
      ReplicaHandle group,
      RaftCore core,
      GroupEventLoop loop,
      DurableSnapshots saved,
      SnapshotCreator creator,
      LaggingFollowers laggingFollowers,
      NuRaftSender toNuRaftPeer,
      SnapshotResources context) {
    this.group = group;
    this.core = core;
    this.loop = loop;
    this.saved = saved;
    this.creator = creator;
    this.laggingFollowers = laggingFollowers;
    this.toNuRaftPeer = toNuRaftPeer;
    this.context = context;
  }

  /** Sends a snapshot to a follower, after those that other groups wait to send. */
  public void sendTo(int serverId) {
    Transfer before = underWay.get(serverId);
    if (before != null) {
      before.end(); // from an earlier term
    }
    Optional<SnapshotMeta> snapshot = choose(serverId);
    if (snapshot.isEmpty()) {
      return;
    }
    Optional<ServerConfig> peer = core.config().server(serverId);
    if (peer.filter(server -> NodeRef.fromAux(server.aux()).isEmpty()).isPresent()) {
      offered.put(serverId, snapshot.get());
      toNuRaftPeer.send(
          peer.get(), snapshot.get(), () -> replace(snapshot.get()), () -> renew(serverId));
    } else if (!stopped && !waiting.containsKey(serverId)) {
      Permit permit = new Permit(context.sending(), action -> loop.execute(group, action));
      waiting.put(serverId, permit);
      permit.acquire(lane(serverId), AsyncSemaphore.SHARES, () -> granted(serverId));
    }
  }

  /**
   * Returns the snapshot that the follower was offered before, which it may have in part or be
   * installing, otherwise the newest. If there is none, one is taken, and the core asks again.
   */
  private Optional<SnapshotMeta> choose(int serverId) {
    Optional<SnapshotMeta> snapshot =
        Optional.ofNullable(offered.get(serverId))
            .filter(saved::isSendable)
            .or(creator::snapshotToSend);
    if (snapshot.isPresent()) {
      laggingFollowers.track(serverId, snapshot.get().index());
    } else {
      creator.takeFor(serverId);
      retryLater(serverId);
    }
    return snapshot;
  }

  /**
   * Nodes take turns, so that one that refuses only slows the others. So do interrupted transfers,
   * whose receivers keep the part that they have for a limited time.
   */
  private String lane(int serverId) {
    return interrupted.remove(serverId)
        ? "interrupted"
        : core.config().server(serverId).map(ServerConfig::endpoint).orElse("");
  }

  private void retryLater(int serverId) {
    core.snapshotFailed(serverId, loop.nanoTime());
    loop.markDirty(group);
  }

  /** The wait may have been long: the follower may be down now, or a newer snapshot exist. */
  private void granted(int serverId) {
    Permit permit = waiting.remove(serverId);
    Optional<ServerConfig> peer = core.config().server(serverId);
    if (peer.isPresent() && core.awaitsSnapshot(serverId)) {
      choose(serverId).ifPresentOrElse(meta -> start(peer.get(), meta, permit), permit::release);
    } else {
      permit.release();
      retryLater(serverId);
    }
  }

  private void start(ServerConfig peer, SnapshotMeta meta, Permit permit) {
    Transfer transfer = new Transfer(peer, meta, permit);
    offered.put(peer.serverId(), meta);
    underWay.put(peer.serverId(), transfer);
    loop.markWaiting(group);
    transfer.file.open(saved.file(meta), transfer::opened);
  }

  /** Stops offering a damaged or unreadable snapshot again; takes a new one if it is the newest. */
  private void replace(SnapshotMeta meta) {
    offered.values().removeIf(meta::equals);
    creator.replace(meta);
  }

  /** A NuRaft server that had begun to receive a snapshot takes no entries until it has one. */
  private void renew(int serverId) {
    offered.remove(serverId);
    creator.takeFor(serverId);
  }

  /** Ends obsolete transfers; returns whether any are in progress. */
  public boolean expire() {
    if (underWay.isEmpty()) {
      return false;
    }
    List.copyOf(underWay.values()).stream().filter(Transfer::isObsolete).forEach(Transfer::end);
    return !underWay.isEmpty();
  }

  /** Ends all transfers. */
  public void stop() {
    stopped = true;
    waiting.values().forEach(Permit::release);
    waiting.clear();
    List.copyOf(underWay.values()).forEach(Transfer::end);
  }

  /** Runs an action on the loop unless the transfer has ended. */
  private void onLoop(Transfer transfer, Runnable action) {
    loop.execute(group, () -> runIfCurrent(transfer, action));
  }

  private void runIfCurrent(Transfer transfer, Runnable action) {
    if (underWay.get(transfer.peer.serverId()) != transfer || stopped) {
      return;
    }
    if (transfer.isObsolete()) {
      transfer.end();
    } else {
      action.run();
    }
  }

  /** Transfer of one snapshot to one follower. */
  private final class Transfer {
    private final ServerConfig peer;
    private final SnapshotMeta meta;
    private final Permit permit;
    private final long term = core.term();
    private final PieceReader file =
        new PieceReader(
            context.pools().longTasks(), action -> loop.execute(group, action), this::unreadable);
    private long fileBytes;
    private long offset;
    private int triesLeft = MAX_TRIES_WITHOUT_PROGRESS;
    private boolean ended;

    /** Null until the follower has accepted the snapshot. */
    private SendWindow window;

    /** Rises when the requests on their way no longer count. */
    private int attempt;

    /** Whether the offset to continue from is unknown. */
    private boolean asking = true;

    Transfer(ServerConfig peer, SnapshotMeta meta, Permit permit) {
      this.permit = permit;
      this.peer = peer;
      this.meta = meta;
    }

    boolean isObsolete() {
      return core.role() != Role.LEADER
          || core.term() != term
          || core.config().server(peer.serverId()).isEmpty();
    }

    private void opened(PieceReader.Opened found) {
      if (!found.uid().equals(group.uid())) { // the follower would refuse it
        offered.values().removeIf(meta::equals);
        creator.replaceOfFormerOwner(meta);
        failed("it has the uid of a former owner");
        return;
      }
      fileBytes = found.fileBytes();
      permit.shrink(SnapshotResources.transferShares(fileBytes));
      runIfCurrent(this, this::requestOffset);
    }

    private void unreadable(IOException why) {
      replace(meta);
      failed("cannot read it: " + why);
    }

    /** Asks the follower for the offset to continue from. */
    private void requestOffset() {
      send(new byte[0], 0, false);
    }

    private void fillWindow() {
      if (file.isBusy() || asking) {
        return;
      }
      long from = window.nextOffset();
      int bytes = window.take();
      int ofAttempt = attempt;
      if (bytes > 0) {
        file.read(
            from,
            bytes,
            pieces ->
                runIfCurrent(
                    this, () -> sendPieces(ofAttempt == attempt ? pieces : List.of(), from)));
      }
    }

    private void sendPieces(List<byte[]> pieces, long from) {
      long at = from;
      for (byte[] piece : pieces) {
        send(piece, at, at + piece.length == fileBytes);
        at += piece.length;
      }
      fillWindow();
    }

    private void send(byte[] data, long from, boolean done) {
      SnapshotInfo info =
          new SnapshotInfo(
              SnapshotInfo.RAW_BINARY, meta.index(), meta.term(), fileBytes, meta.config());
      LogEntry entry = new SnapshotSyncRequest(info, from, done, data).toEntry(term);
      RequestFrame request =
          RequestFrame.legacy(
              MessageType.INSTALL_SNAPSHOT_REQUEST,
              group.serverId(),
              peer.serverId(),
              term,
              meta.term(),
              meta.index(),
              core.commitIndex(),
              List.of(entry));
      context
          .peers()
          .send(
              peer.endpoint(),
              NodeRef.fromAux(peer.aux()),
              group.groupId(),
              request,
              new Sent(from + data.length));
    }

    /** A request on its way. */
    private final class Sent implements PeerResponse {
      private final int ofAttempt = attempt;
      private final long sentNanos = loop.nanoTime();
      private final long endOffset;

      Sent(long endOffset) {
        this.endOffset = endOffset;
      }

      @Override
      public void onResponse(ResponseFrame response) {
        ifCounted(() -> handleResponse(response, this));
      }

      @Override
      public void onFailure(boolean surelyNotSent) {
        ifCounted(Transfer.this::retry);
      }

      private void ifCounted(Runnable action) {
        onLoop(
            Transfer.this,
            () -> {
              if (ofAttempt == attempt) {
                action.run();
              }
            });
      }
    }

    private void handleResponse(ResponseFrame response, Sent request) {
      if (ResultCode.DAMAGED.equals(response.resultCode())) {
        replace(meta);
        failed("it is damaged");
      } else if (window == null && ResultCode.BUSY.equals(response.resultCode())) {
        end(); // not logged: thousands of groups may get this answer each second
        retryLater(peer.serverId());
      } else if (response.isRefusal()) {
        failed("the follower responded with " + response.resultCode());
      } else if (response.context().length > 0) {
        LOG.info(
            "{}: server {} has received snapshot at index {}",
            group,
            peer.serverId(),
            meta.index());
        end();
        core.snapshotSent(peer.serverId(), meta.index(), loop.nanoTime());
        loop.markDirty(group);
      } else if (!response.accepted() || response.nextIndex() > fileBytes) {
        failed("the follower rejected it");
      } else {
        progress(response.nextIndex(), request);
      }
    }

    private void progress(long wanted, Sent request) {
      if (wanted > offset) {
        triesLeft = MAX_TRIES_WITHOUT_PROGRESS;
      } else if (wanted < offset || wanted > 0) {
        triesLeft--; // the follower has lost data or makes no progress
      }
      offset = wanted;
      if (triesLeft <= 0) {
        failed("the follower makes no progress at offset " + wanted);
      } else if (!saved.logContinuesAfter(meta.index())) {
        failed("the entries after it have been compacted");
      } else if (asking || wanted != request.endOffset || wanted == fileBytes) {
        continueAt(wanted);
      } else {
        window.stored(wanted, loop.nanoTime() - request.sentNanos);
        fillWindow();
      }
    }

    private void continueAt(long wanted) {
      if (window == null) {
        LOG.info(
            "{}: sending snapshot at index {} to server {}", group, meta.index(), peer.serverId());
      }
      boolean queuesPieces = context.peers().can(peer.endpoint(), Hello.CAPABILITY_SNAPSHOT_WINDOW);
      window = new SendWindow(wanted, fileBytes, queuesPieces ? SendWindow.MAX_PIECES : 1);
      attempt++;
      asking = false;
      if (wanted == fileBytes) { // all bytes have arrived, but the end was not marked
        send(new byte[0], wanted, true);
      } else {
        fillWindow();
      }
    }

    private void retry() {
      attempt++;
      asking = true;
      if (--triesLeft <= 0) {
        failed("the connection failed repeatedly");
        return;
      }
      long delayMillis = (long) FIRST_RETRY_MILLIS << (MAX_TRIES_WITHOUT_PROGRESS - triesLeft);
      loop.eventLoop()
          .schedule(() -> onLoop(this, this::requestOffset), delayMillis, TimeUnit.MILLISECONDS);
    }

    private void failed(String why) {
      LOG.info(
          "{}: failed to send snapshot at index {} to server {}; retrying: {}",
          group,
          meta.index(),
          peer.serverId(),
          why);
      if (offset > 0) {
        interrupted.add(peer.serverId());
      }
      end();
      retryLater(peer.serverId());
    }

    void end() {
      if (!ended) {
        ended = true;
        underWay.remove(peer.serverId(), this);
        permit.release();
        file.close();
      }
    }
  }
}
