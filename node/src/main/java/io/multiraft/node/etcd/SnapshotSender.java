package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.EtcdSnapshot;
import io.multiraft.node.kv.KvException;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Streams snapshot files of etcd. Each has a thread of its own, which waits whenever the client has
 * not read enough, so only a few run at the same time.
 */
final class SnapshotSender {
  private static final int MAX_SNAPSHOTS = 4;

  /** As etcd: small enough for every client's limit. */
  private static final int PIECE_BYTES = 32 << 10;

  /**
   * Sent ahead of the client. Each wait for it ends with a task for the workers, who may be busy.
   */
  private static final int UNREAD_BYTES = 4 << 20;

  /** Not in the generated classes; clients print it. */
  private static final int VERSION_FIELD = 4;

  private final Semaphore free = new Semaphore(MAX_SNAPSHOTS);

  /** Held until the client has read everything, which may be long after the thread has ended. */
  private final Semaphore sendingAhead = new Semaphore(MAX_SNAPSHOTS);

  private final ThreadFactory threads = new DefaultThreadFactory("etcd-snapshot", true);
  private final UnaryCalls calls;

  SnapshotSender(UnaryCalls calls) {
    this.calls = calls;
  }

  /** Must be called before the service method returns. */
  void send(GroupEndpoint group, Caller caller, ServerCallStreamObserver<SnapshotResponse> client) {
    try {
      caller.checks(group.restoredStore()).requireRootForAllKeys();
    } catch (KvException | RaftException e) {
      client.onError(GrpcStatus.of(e));
      return;
    }
    if (!free.tryAcquire()) {
      client.onError(
          Status.RESOURCE_EXHAUSTED
              .withDescription("too many snapshots are being sent; try again later")
              .asRuntimeException());
      return;
    }
    Pieces pieces = new Pieces(client);
    Runnable onEnd = sendAhead(client);
    client.setOnReadyHandler(pieces::wakeUp);
    client.setOnCloseHandler(onEnd);
    client.setOnCancelHandler(
        () -> {
          onEnd.run();
          pieces.wakeUp();
        });
    threads
        .newThread(
            () -> {
              try {
                calls.run(client, () -> send(group, caller, pieces));
              } finally {
                free.release();
              }
            })
        .start();
  }

  /**
   * Allows more unread bytes, unless too many calls have them. Returns what the call's end must
   * run.
   */
  private Runnable sendAhead(ServerCallStreamObserver<?> client) {
    if (!sendingAhead.tryAcquire()) {
      return () -> {};
    }
    client.setOnReadyThreshold(UNREAD_BYTES);
    return sendingAhead::release;
  }

  private static void send(GroupEndpoint group, Caller caller, Pieces pieces)
      throws IOException, KvException {
    try (EtcdSnapshot snapshot = snapshot(group)) {
      caller
          .checks(snapshot.auth())
          .requireRootForAllKeys(); // users may have changed since the first check
      pieces.header = UnaryCalls.header(group, snapshot.revision());
      pieces.remainingBytes = snapshot.fileBytes();
      snapshot.writeTo(pieces);
      pieces.end();
    }
  }

  private static EtcdSnapshot snapshot(GroupEndpoint group) throws IOException {
    group.tryCatchUp().join();
    GroupStatus status = group.server().status();
    return group.restoredStore().etcdSnapshot(status.term(), status.appliedIndex());
  }

  /** Sends pieces of equal size, as fast as the client reads them. */
  private static final class Pieces extends OutputStream {
    private final ServerCallStreamObserver<SnapshotResponse> client;
    private final byte[] piece = new byte[PIECE_BYTES];
    private int filled;
    private ResponseHeader header;
    private long remainingBytes;
    private final ReadingPace pace = new ReadingPace();

    Pieces(ServerCallStreamObserver<SnapshotResponse> client) {
      this.client = client;
    }

    synchronized void wakeUp() {
      notifyAll();
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        int part = Math.min(length - done, PIECE_BYTES - filled);
        System.arraycopy(bytes, offset + done, piece, filled, part);
        done += part;
        filled += part;
        if (filled == PIECE_BYTES) {
          send();
        }
      }
    }

    private void send() throws IOException {
      awaitReader();
      pace.read(filled);
      remainingBytes -= filled;
      client.onNext(
          SnapshotResponse.newBuilder()
              .setHeader(header)
              .setRemainingBytes(remainingBytes)
              .setBlob(ByteString.copyFrom(piece, 0, filled))
              .setUnknownFields(version())
              .build());
      filled = 0;
    }

    private static UnknownFieldSet version() {
      ByteString version = ByteString.copyFromUtf8(EtcdServer.ETCD_VERSION);
      return UnknownFieldSet.newBuilder()
          .addField(
              VERSION_FIELD, UnknownFieldSet.Field.newBuilder().addLengthDelimited(version).build())
          .build();
    }

    private synchronized void awaitReader() throws IOException {
      while (!client.isReady()) {
        if (client.isCancelled()) {
          throw Status.CANCELLED.asRuntimeException();
        } else if (pace.remainingMillis() <= 0) {
          throw Status.DEADLINE_EXCEEDED
              .withDescription("the client reads the snapshot too slowly")
              .asRuntimeException();
        }
        long start = System.nanoTime();
        try {
          wait(pace.remainingMillis());
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException();
        }
        pace.waited(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      }
    }

    void end() throws IOException {
      if (filled > 0) {
        send();
      }
      client.onCompleted();
    }
  }
}
