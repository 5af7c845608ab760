package io.multiraft.node.group.nuraft;

import io.multiraft.node.ObjectSnapshots;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.snapshot.DurableSnapshots;
import io.multiraft.node.group.snapshot.SnapshotReceiver;
import io.multiraft.node.group.snapshot.SnapshotResources;
import io.multiraft.node.log.snapshot.SnapshotWriter;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.SnapshotMeta;
import io.multiraft.node.raft.core.SnapshotVerdict;
import io.multiraft.node.wire.AppendResponseContext;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.SnapshotInfo;
import io.multiraft.node.wire.SnapshotSyncRequest;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a snapshot from a NuRaft leader, object by object, and stores it as a Multiraft snapshot
 * (wire protocol, section 9.2). Used on the group's event loop.
 */
public final class NuRaftSnapshotReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(NuRaftSnapshotReceiver.class);

  /** A NuRaft leader restarts the transfer after 20 heartbeats without progress. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final byte[] FINISHED = {0};

  private final ReplicaHandle group;
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final DurableSnapshots saved;
  private final Supplier<ObjectSnapshots> objects;
  private final SnapshotResources context;
  private final SnapshotReceiver.DurableResponder durableResponder;
  private Transfer current;
  private volatile boolean stopped;

  public NuRaftSnapshotReceiver(
      ReplicaHandle group,
      RaftCore core,
      GroupEventLoop loop,
      DurableSnapshots saved,
      Supplier<ObjectSnapshots> objects,
      SnapshotResources context,
      SnapshotReceiver.DurableResponder durableResponder) {
    this.group = group;
    this.core = core;
    this.loop = loop;
    this.saved = saved;
    this.objects = objects;
    this.context = context;
    this.durableResponder = durableResponder;
  }

  /** Whether the request carries a NuRaft object rather than a chunk of a Multiraft snapshot. */
  public static boolean isObject(RequestFrame request) {
    return read(request)
        .filter(o -> o.snapshot().kind() == SnapshotInfo.LOGICAL_OBJECTS)
        .isPresent();
  }

  private static Optional<SnapshotSyncRequest> read(RequestFrame request) {
    if (request.entries().size() != 1) {
      return Optional.empty();
    }
    try {
      return Optional.of(SnapshotSyncRequest.fromBytes(request.entries().get(0).payload()));
    } catch (FrameException e) {
      return Optional.empty();
    }
  }

  /** Handles an object from another member. */
  public void receive(RequestFrame request, Responder responder) {
    SnapshotSyncRequest object = read(request).orElseThrow();
    SnapshotInfo info = object.snapshot();
    boolean sound =
        info.lastLogIndex() > 0
            && info.lastLogTerm() > 0
            && info.config().logIndex() <= info.lastLogIndex()
            && object.offset() >= 0;
    if (!sound) {
      responder.respond(answer(request, false, nextIndex()));
      return;
    }
    SnapshotVerdict verdict =
        core.snapshotOffered(request.sourceId(), request.term(), meta(info), loop.nanoTime());
    loop.markDirty(group);
    durableResponder.respondWhenDurable(
        request, responder, () -> decide(verdict, request, object, responder));
  }

  private static SnapshotMeta meta(SnapshotInfo info) {
    return new SnapshotMeta(info.lastLogIndex(), info.lastLogTerm(), info.config());
  }

  private void decide(
      SnapshotVerdict verdict,
      RequestFrame request,
      SnapshotSyncRequest object,
      Responder responder) {
    switch (verdict) {
      case ACCEPT -> store(request, object, responder);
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

  private void store(RequestFrame request, SnapshotSyncRequest object, Responder responder) {
    boolean begins = object.offset() == 0;
    if (current != null
        && !current.hasLastObject
        && (begins || !current.isOf(request, object.snapshot()))) {
      current.end();
    }
    if (current == null && begins && !stopped && context.receiving().tryAcquire()) {
      current = new Transfer(request, object.snapshot());
      LOG.info(
          "{}: receiving snapshot at index {} from a NuRaft leader",
          group,
          object.snapshot().lastLogIndex());
      loop.markWaiting(group);
    }
    Transfer transfer = current;
    if (transfer == null || transfer.busy) {
      responder.respond(answer(request, false, nextIndex()));
    } else if (object.offset() != transfer.nextObject) {
      responder.respond(answer(request, true, transfer.nextObject));
    } else {
      transfer.busy = true;
      transfer.hasLastObject = object.done();
      transfer.lastHeardNanos = loop.nanoTime();
      context.pools().longTasks().execute(() -> transfer.write(request, object, responder));
    }
  }

  /**
   * During a transfer, refuses the sender's entries but counts them as heartbeats.
   *
   * @return whether the request was handled
   */
  public boolean tryHandleAppend(RequestFrame request, Responder responder) {
    Transfer transfer = current;
    if (transfer == null || request.type() != MessageType.APPEND_ENTRIES_REQUEST) {
      return false;
    }
    if (request.sourceId() != transfer.sourceId || request.term() != transfer.term) {
      if (request.term() > transfer.term) {
        transfer.end(); // from a former leader
      }
      return false;
    }
    core.snapshotOffered(request.sourceId(), request.term(), meta(transfer.info), loop.nanoTime());
    loop.markDirty(group);
    responder.respond(
        answer(request, false, nextIndex())
            .withContext(new AppendResponseContext.ReceivingSnapshot().toBytes()));
    return true;
  }

  /** Aborts a stalled transfer; returns whether one is in progress. */
  public boolean expire(long nowNanos) {
    if (current != null && !current.busy && nowNanos - current.lastHeardNanos > IDLE_NANOS) {
      LOG.info("{}: aborting stalled transfer of a snapshot", group);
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
    private SnapshotWriter writer;
    private OutputStream out;
    private ObjectSnapshots.Receiver receiver;
    private long nextObject;

    /** Then it goes on if the leader starts again: the next attempt would take as long to end. */
    private boolean hasLastObject;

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

    /** Not on the loop; one at a time. */
    void write(RequestFrame request, SnapshotSyncRequest object, Responder responder) {
      try {
        if (writer == null) {
          writer = context.store().write(group.groupId(), group.uid(), meta(info));
          if (stopped) { // as in SnapshotCreator.write
            throw new IOException("the replica has stopped");
          }
          out = new BufferedOutputStream(writer);
          receiver = objects.get().fromObjects(out);
        }
        receiver.take(object.offset(), object.data());
        if (object.done()) {
          receiver.end();
          out.flush();
          writer.commit();
        }
        loop.execute(group, () -> written(request, object, responder));
      } catch (Throwable t) {
        Throwable why = FatalErrors.rethrowIfFatal(t);
        loop.execute(group, () -> failed(request, why, responder));
      }
    }

    private void written(RequestFrame request, SnapshotSyncRequest object, Responder responder) {
      busy = false;
      nextObject++;
      if (ended || stopped) {
        close();
        responder.respond(answer(request, false, nextIndex()));
      } else if (!object.done()) {
        responder.respond(answer(request, true, nextObject));
      } else {
        end();
        if (core.installSnapshot(sourceId, term, meta(info), loop.nanoTime())) {
          LOG.info("{}: received snapshot at index {}", group, info.lastLogIndex());
          saved.add(meta(info));
        }
        loop.markDirty(group);
        ResponseFrame finished = answer(request, true, nextObject).withContext(FINISHED);
        durableResponder.respondWhenDurable(request, responder, () -> responder.respond(finished));
      }
    }

    private void failed(RequestFrame request, Throwable why, Responder responder) {
      busy = false;
      LOG.warn(
          "{}: failed to receive snapshot at index {}: {}",
          group,
          info.lastLogIndex(),
          why.toString());
      if (ended) {
        close();
      }
      end();
      responder.respond(answer(request, false, nextIndex()));
    }

    void end() {
      if (!ended) {
        ended = true;
        if (current == this) {
          current = null;
        }
        context.receiving().release();
        if (!busy) {
          close();
        }
      }
    }

    /** Deletes the written file unless it was committed. */
    private void close() {
      SnapshotWriter open = writer;
      writer = null;
      if (open != null) {
        context.pools().longTasks().execute(() -> closeQuietly(open));
      }
    }
  }

  private void closeQuietly(SnapshotWriter writer) {
    try {
      writer.close();
    } catch (IOException e) {
      LOG.warn("{}: failed to delete a partial snapshot: {}", group, e.toString());
    }
  }
}
