package io.multiraft.node.group.snapshot;

import io.multiraft.node.log.snapshot.StoredSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has workers read a snapshot's file, one task at a time. Used on the group's event loop, where it
 * also reports results, unless it is closed by then.
 */
final class PieceReader {
  private static final Logger LOG = LoggerFactory.getLogger(PieceReader.class);

  private interface Task<T> {
    T run() throws IOException;
  }

  /** The length of a file, and the uid in its header. */
  record Opened(long fileBytes, String uid) {}

  private final Executor workers;
  private final Executor loop;
  private final Consumer<IOException> onFailure;
  private StoredSnapshot.Raw file;
  private boolean busy;
  private boolean closed;

  PieceReader(Executor workers, Executor loop, Consumer<IOException> onFailure) {
    this.workers = workers;
    this.loop = loop;
    this.onFailure = onFailure;
  }

  void open(StoredSnapshot stored, Consumer<Opened> onOpened) {
    run(
        () -> {
          String uid = stored.uid(); // first, as a snapshot at the same index may replace the file
          file = stored.openRaw();
          return new Opened(file.fileBytes(), uid);
        },
        onOpened);
  }

  void read(long offset, int bytes, Consumer<List<byte[]>> onRead) {
    run(() -> pieces(offset, offset + bytes), onRead);
  }

  boolean isBusy() {
    return busy;
  }

  void close() {
    closed = true;
    if (!busy && file != null) {
      workers.execute(this::closeQuietly);
    }
  }

  private <T> void run(Task<T> task, Consumer<T> onResult) {
    busy = true;
    workers.execute(
        () -> {
          try {
            T result = task.run();
            report(() -> onResult.accept(result));
          } catch (IOException e) {
            report(() -> onFailure.accept(e));
          }
        });
  }

  private void report(Runnable outcome) {
    loop.execute(
        () -> {
          busy = false;
          if (closed) {
            close();
          } else {
            outcome.run();
          }
        });
  }

  private List<byte[]> pieces(long from, long to) throws IOException {
    List<byte[]> pieces = new ArrayList<>();
    for (long at = from; at < to; at += SendWindow.PIECE_BYTES) {
      byte[] piece = new byte[(int) Math.min(SendWindow.PIECE_BYTES, to - at)];
      int count = file.read(ByteBuffer.wrap(piece), at);
      if (count != piece.length) {
        throw new IOException("the file ends at offset " + (at + Math.max(0, count)));
      }
      pieces.add(piece);
    }
    return pieces;
  }

  private void closeQuietly() {
    try {
      file.close();
    } catch (IOException e) {
      LOG.debug("Failed to close a snapshot file", e);
    }
  }
}
