package io.multiraft.node.group.snapshot;

import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.log.snapshot.PartialSnapshot;
import io.multiraft.node.log.snapshot.SnapshotDamagedException;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.SnapshotMeta;
import io.multiraft.node.raft.core.SnapshotVerdict;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.multiraft.node.wire.SnapshotInfo;
import io.multiraft.node.wire.SnapshotSyncRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a snapshot from the leader into a temporary file (wire protocol, section 12.4). Once it
 * is complete, verified and durable, the core installs it. Used on the group's event loop.
 */
public final class SnapshotReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final byte[] FINISHED = {0};

  /** A sender that gives up does not say so. Its file stays longer than its permit. */
  private static final long IDLE_PERMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A request that waits for a permit here holds one of its sender. */
  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Keeps thousands of groups from failing each second, as on a full disk. */
  private static final int FAILURE_PAUSE_MILLIS = 500;

  /** A window, and what is left of one from before a lost connection. */
  private static final int MAX_UNANSWERED = 2 * SendWindow.MAX_PIECES;

  /** A request that has no response yet. */
  private record Received(RequestFrame request, SnapshotSyncRequest piece, Responder responder) {
    void refuse(ResultCode code) {
      responder.respond(ResponseFrame.refusal(request, code));
    }
  }

  /** Responds to a request once the resulting state of the core is durable. */
  public interface DurableResponder {
    void respondWhenDurable(RequestFrame request, Responder responder, Runnable answer);
  }

  private final ReplicaHandle group;
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final DurableSnapshots saved;
  private final SnapshotResources context;
  private final DurableResponder durableResponder;
  private final BooleanSupplier diskResponsive;
  private Transfer current;
  private volatile boolean stopped;

  public SnapshotReceiver(
      ReplicaHandle group,
      RaftCore core,
      GroupEventLoop loop,
      DurableSnapshots saved,
      SnapshotResources context,
      DurableResponder durableResponder,
      BooleanSupplier diskResponsive) {
    this.group = group;
    this.core = core;
    this.loop = loop;
    this.saved = saved;
    this.context = context;
    this.durableResponder = durableResponder;
    this.diskResponsive = diskResponsive;
  }

  /** Handles a chunk of a snapshot from another member. */
  public void receive(RequestFrame request, Responder responder) {
    Optional<SnapshotSyncRequest> piece = piece(request);
    if (piece.isEmpty()) {
      responder.ignore(request);
      return;
    }
    // An offer that waits for a hung disk holds one of the leader's few permits. Chunks do wait,
    // so that one slow sync does not end a transfer.
    if (piece.get().data().length == 0 && !diskResponsive.getAsBoolean()) {
      responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
      return;
    }
    SnapshotInfo info = piece.get().snapshot();
    SnapshotMeta meta = new SnapshotMeta(info.lastLogIndex(), info.lastLogTerm(), info.config());
    SnapshotVerdict verdict =
        core.snapshotOffered(request.sourceId(), request.term(), meta, loop.nanoTime());
    loop.markDirty(group);
    durableResponder.respondWhenDurable(
        request, responder, () -> decide(verdict, request, piece.get(), responder));
  }

  /** Decodes the chunk; empty if it is invalid by section 12.4. */
  private static Optional<SnapshotSyncRequest> piece(RequestFrame request) {
    if (request.entries().size() != 1) {
      return Optional.empty();
    }
    SnapshotSyncRequest piece;
    try {
      piece = SnapshotSyncRequest.fromBytes(request.entries().get(0).payload());
    } catch (FrameException e) {
      return Optional.empty();
    }
    SnapshotInfo info = piece.snapshot();
    long end = piece.offset() + piece.data().length;
    boolean sound =
        info.kind() == SnapshotInfo.RAW_BINARY
            && info.lastLogIndex() > 0
            && info.lastLogTerm() > 0
            && info.config().logIndex() <= info.lastLogIndex()
            && piece.data().length <= SendWindow.PIECE_BYTES
            && piece.offset() >= 0
            && end >= 0
            && end <= info.sizeBytes()
            && (!piece.done() || end == info.sizeBytes());
    return sound ? Optional.of(piece) : Optional.empty();
  }

  private void decide(
      SnapshotVerdict verdict,
      RequestFrame request,
      SnapshotSyncRequest piece,
      Responder responder) {
    switch (verdict) {
      case ACCEPT -> store(request, piece, responder);
      case ALREADY_HAVE ->
          responder.respond(answer(request, false, nextIndex()).withContext(FINISHED));
      case STALE_TERM -> responder.respond(answer(request, false, nextIndex()));
      case NO_ANSWER -> responder.ignore(request);
    }
  }

  /** Index of the next entry in the log. */
  private long nextIndex() {
    return group.log().lastIndex() + 1;
  }

  private ResponseFrame answer(RequestFrame request, boolean accepted, long next) {
    return ResponseFrame.to(request, group.serverId(), core.term(), next, accepted);
  }

  private void store(RequestFrame request, SnapshotSyncRequest piece, Responder responder) {
    if (current != null && !current.isOf(request, piece.snapshot())) {
      current.end();
    }
    if (current == null && piece.offset() > 0) { // left over from a transfer that has ended
      responder.respond(answer(request, true, 0));
      return;
    }
    if (current == null && !stopped) {
      current = new Transfer(request, piece.snapshot());
      loop.markWaiting(group);
    }
    Received received = new Received(request.withoutEntries(), piece, responder);
    if (current == null || current.unanswered.size() >= MAX_UNANSWERED) {
      received.refuse(ResultCode.BUSY);
    } else {
      current.add(received);
    }
  }

  /** Aborts a transfer that is obsolete or has stalled; returns whether one is in progress. */
  public boolean expire(long nowNanos) {
    if (current != null && !current.busy) {
      current.expire(nowNanos);
    }
    return current != null;
  }

  public void stop() {
    stopped = true;
    if (current != null) {
      current.end();
    }
  }

  /** A snapshot that is being received. */
  private final class Transfer {
    private final int sourceId;
    private final long term;
    private final SnapshotInfo info;
    private final Permit permit =
        new Permit(context.receiving(), action -> loop.execute(group, action));
    private final Queue<Received> unanswered = new ArrayDeque<>();
    private PartialSnapshot partial;
    private boolean busy;
    private boolean ended;
    private long lastHeardNanos;

    Transfer(RequestFrame request, SnapshotInfo info) {
      this.sourceId = request.sourceId();
      this.term = request.term();
      this.info = info;
    }

    boolean isOf(RequestFrame request, SnapshotInfo other) {
      return sourceId == request.sourceId() && term == request.term() && info.equals(other);
    }

    /**
     * Whether the transfer is obsolete, because the follower has caught up or has another leader,
     * or has stalled. It would block the transfers of other groups (found by simulation, seed
     * 10043142).
     */
    boolean isObsolete(long nowNanos) {
      return info.lastLogIndex() <= core.commitIndex()
          || term < core.term()
          || nowNanos - lastHeardNanos > IDLE_NANOS;
    }

    void expire(long nowNanos) {
      if (isObsolete(nowNanos)) {
        LOG.info("{}: aborting transfer of a snapshot that is obsolete or has stalled", group);
        end();
      } else if (nowNanos - lastHeardNanos
          > (permit.isWaiting() ? MAX_WAIT_NANOS : IDLE_PERMIT_NANOS)) {
        permit.release();
        refuseAll(ResultCode.BUSY);
      }
    }

    void add(Received received) {
      unanswered.add(received);
      lastHeardNanos = loop.nanoTime();
      if (permit.isHeld()) {
        writeUnanswered();
      } else if (!permit.isWaiting()) {
        permit.acquire(
            "", SnapshotResources.transferShares(info.sizeBytes()), this::writeUnanswered);
      }
    }

    private void writeUnanswered() {
      if (!busy && !unanswered.isEmpty()) {
        busy = true;
        List<Received> batch = List.copyOf(unanswered);
        context.pools().longTasks().execute(() -> write(batch));
      }
    }

    private void refuseAll(ResultCode code) {
      while (!unanswered.isEmpty()) {
        unanswered.remove().refuse(code);
      }
    }

    /** Not on the loop; one at a time. */
    private void write(List<Received> batch) {
      try {
        if (partial == null) {
          LOG.info("{}: receiving snapshot at index {}", group, info.lastLogIndex());
          partial =
              context
                  .store()
                  .receive(
                      group.groupId(),
                      group.uid(),
                      info.lastLogIndex(),
                      info.lastLogTerm(),
                      info.sizeBytes());
          if (stopped) { // as in SnapshotCreator.write
            throw new IOException("the replica has stopped");
          }
        }
        for (Received next : batch) {
          partial.append(next.piece().offset(), ByteBuffer.wrap(next.piece().data()));
          long receivedBytes = partial.receivedBytes();
          if (next.piece().done() && receivedBytes == info.sizeBytes()) {
            SnapshotMeta meta = partial.commit().meta();
            loop.execute(group, () -> finished(meta));
            return;
          }
          loop.execute(group, () -> stored(receivedBytes));
        }
        loop.execute(group, this::written);
      } catch (IOException | IllegalStateException e) {
        loop.execute(group, () -> failed(e));
      }
    }

    private void stored(long receivedBytes) {
      if (!ended) {
        Received oldest = unanswered.remove();
        oldest.responder().respond(answer(oldest.request(), true, receivedBytes));
      }
    }

    private void written() {
      busy = false;
      lastHeardNanos = loop.nanoTime();
      if (ended) {
        abort();
      } else {
        writeUnanswered();
      }
    }

    private void finished(SnapshotMeta meta) {
      busy = false;
      if (ended) {
        return;
      }
      if (core.installSnapshot(sourceId, term, meta, loop.nanoTime())) {
        LOG.info("{}: received snapshot at index {}", group, meta.index());
        saved.add(meta);
      }
      loop.markDirty(group);
      unanswered.forEach(this::confirm); // the sender may have asked again on a new connection
      unanswered.clear();
      end();
    }

    /**
     * Waits until the log has recorded the snapshot. Otherwise a start that finds the file damaged
     * would skip it, and silently lack entries that the leader never sends again.
     */
    private void confirm(Received last) {
      RequestFrame request = last.request();
      Responder responder = last.responder();
      ResponseFrame finished = answer(request, true, info.sizeBytes()).withContext(FINISHED);
      durableResponder.respondWhenDurable(request, responder, () -> responder.respond(finished));
    }

    private void failed(Exception why) {
      busy = false;
      LOG.warn(
          "{}: failed to receive snapshot at index {}: {}",
          group,
          info.lastLogIndex(),
          why.toString());
      if (ended) {
        abort();
      } else if (why instanceof SnapshotDamagedException) {
        refuseAll(ResultCode.DAMAGED);
        end();
      } else {
        close();
        loop.eventLoop().schedule(permit::release, FAILURE_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    }

    void end() {
      permit.release();
      close();
    }

    private void close() {
      if (!ended) {
        ended = true;
        if (current == this) {
          current = null;
        }
        refuseAll(ResultCode.BUSY);
        if (!busy) {
          abort();
        }
      }
    }

    private void abort() {
      PartialSnapshot open = partial;
      partial = null;
      if (open != null) {
        context.pools().longTasks().execute(() -> abortQuietly(open));
      }
    }
  }

  private void abortQuietly(PartialSnapshot partial) {
    try {
      partial.abort();
    } catch (IOException e) {
      LOG.warn("{}: failed to delete a partial snapshot: {}", group, e.toString());
    }
  }
}
