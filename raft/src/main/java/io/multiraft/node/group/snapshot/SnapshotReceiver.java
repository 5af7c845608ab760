package io.multiraft.node.group.snapshot;

import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.log.snapshot.PartialSnapshot;
import io.multiraft.node.log.snapshot.SnapshotDamagedException;
import io.multiraft.node.log.snapshot.StoredSnapshot;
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
import java.util.Optional;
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
      responder.drop();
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
      case NO_ANSWER -> responder.drop();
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
    if (current == null && !stopped && context.receiving().tryAcquire()) {
      current = new Transfer(request, piece.snapshot());
      LOG.info("{}: receiving snapshot at index {}", group, piece.snapshot().lastLogIndex());
      loop.markWaiting(group);
    }
    Transfer transfer = current;
    if (transfer == null || transfer.busy) {
      responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
      return;
    }
    transfer.busy = true;
    transfer.lastHeardNanos = loop.nanoTime();
    context.pools().longTasks().execute(() -> transfer.write(request, piece, responder));
  }

  /** Aborts a transfer that is obsolete or has stalled; returns whether one is in progress. */
  public boolean expire(long nowNanos) {
    if (current != null && !current.busy && current.isObsolete(nowNanos)) {
      LOG.info("{}: aborting transfer of a snapshot that is obsolete or has stalled", group);
      current.end();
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

    /** Not on the loop; one at a time. */
    void write(RequestFrame request, SnapshotSyncRequest piece, Responder responder) {
      try {
        if (partial == null) {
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
        partial.append(piece.offset(), ByteBuffer.wrap(piece.data()));
        long received = partial.receivedBytes();
        if (piece.done() && received == info.sizeBytes()) {
          StoredSnapshot stored = partial.commit();
          SnapshotMeta meta = stored.meta();
          loop.execute(group, () -> finished(request, meta, responder));
        } else {
          loop.execute(group, () -> written(request, received, responder));
        }
      } catch (IOException | IllegalStateException e) {
        loop.execute(group, () -> failed(request, e, responder));
      }
    }

    private void written(RequestFrame request, long received, Responder responder) {
      busy = false;
      if (ended) {
        abort();
        responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
      } else {
        responder.respond(answer(request, true, received));
      }
    }

    private void finished(RequestFrame request, SnapshotMeta meta, Responder responder) {
      busy = false;
      boolean given = !ended;
      end();
      if (stopped || !given) {
        responder.respond(ResponseFrame.refusal(request, ResultCode.BUSY));
        return;
      }
      if (core.installSnapshot(sourceId, term, meta, loop.nanoTime())) {
        LOG.info("{}: received snapshot at index {}", group, meta.index());
        saved.add(meta);
      }
      loop.markDirty(group);
      responder.respond(answer(request, true, info.sizeBytes()).withContext(FINISHED));
    }

    private void failed(RequestFrame request, Exception why, Responder responder) {
      busy = false;
      LOG.warn(
          "{}: failed to receive snapshot at index {}: {}",
          group,
          info.lastLogIndex(),
          why.toString());
      if (ended) {
        abort();
      }
      end();
      ResultCode code =
          why instanceof SnapshotDamagedException ? ResultCode.DAMAGED : ResultCode.BUSY;
      responder.respond(ResponseFrame.refusal(request, code));
    }

    void end() {
      if (!ended) {
        ended = true;
        if (current == this) {
          current = null;
        }
        context.receiving().release();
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
