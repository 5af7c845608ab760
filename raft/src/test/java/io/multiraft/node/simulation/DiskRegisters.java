package io.multiraft.node.simulation;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.log.file.FileLayer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * Registers on a simulated disk: the state that was restored, and a record for each batch after it.
 * A record's checksum covers those before, so what a loss of power leaves is always a beginning.
 */
final class DiskRegisters extends Registers implements OnDiskStateMachine {
  private static final String RESTORED = "restored";
  private static final String BATCHES = "batches";
  private static final int HEADER_BYTES = 16;
  private static final int COMMAND_BYTES = Long.BYTES + Command.BYTES;

  private final FileLayer files;
  private final LongConsumer opened;
  private Path directory;
  private FileLayer.OpenFile batches;
  private long endOffset;
  private int checksum;

  /**
   * @param opened learns the last index on the disk
   */
  DiskRegisters(Witness witness, FileLayer files, LongConsumer opened) {
    super(witness);
    this.files = files;
    this.opened = opened;
  }

  @Override
  public long open(Path stateDirectory) throws IOException {
    directory = stateDirectory;
    if (files.list(directory).contains(RESTORED)) {
      super.restore(new ByteArrayInputStream(content(directory.resolve(RESTORED)).array()));
    }
    if (!files.list(directory).contains(BATCHES)) {
      batches = files.create(directory.resolve(BATCHES));
    } else {
      batches = files.openForWrite(directory.resolve(BATCHES));
      replay(content(directory.resolve(BATCHES)));
    }
    opened.accept(lastIndex());
    return lastIndex();
  }

  private ByteBuffer content(Path path) throws IOException {
    try (FileLayer.OpenFile file = files.openForRead(path)) {
      ByteBuffer all = ByteBuffer.allocate((int) file.size());
      file.read(all, 0);
      return all.flip();
    }
  }

  private void replay(ByteBuffer in) {
    while (in.remaining() >= HEADER_BYTES) {
      int start = in.position();
      int count = in.getInt(start);
      int bytes = HEADER_BYTES + count * COMMAND_BYTES;
      if (count <= 0 || count > in.remaining() / COMMAND_BYTES || bytes > in.remaining()) {
        return;
      }
      int next = checksum(in.slice(start, bytes));
      if (in.getInt(start + 4) != next) {
        return;
      }
      checksum = next;
      in.position(start + HEADER_BYTES);
      for (int left = count; left > 0; left--) {
        put(in.getLong(), new Command(in.getInt(), in.getLong()));
      }
      endOffset = in.position();
    }
  }

  private int checksum(ByteBuffer batch) {
    CRC32C crc = new CRC32C();
    crc.update(checksum >>> 24);
    crc.update(checksum >>> 16);
    crc.update(checksum >>> 8);
    crc.update(checksum);
    crc.update(batch.slice(HEADER_BYTES, batch.limit() - HEADER_BYTES));
    return (int) crc.getValue();
  }

  @Override
  public List<byte[]> apply(List<CommittedEntry> batch) {
    List<byte[]> results = super.apply(batch);
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + batch.size() * COMMAND_BYTES);
    out.putInt(batch.size()).position(HEADER_BYTES);
    for (CommittedEntry entry : batch) {
      out.putLong(entry.index()).put(entry.payload(), 0, Command.BYTES);
    }
    out.flip();
    checksum = checksum(out);
    out.putInt(4, checksum);
    try {
      batches.write(out, endOffset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    endOffset += out.limit();
    return results;
  }

  @Override
  public void sync() throws IOException {
    batches.sync();
    files.syncDirectory(directory);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    byte[] state = in.readAllBytes();
    super.restore(new ByteArrayInputStream(state));
    try (FileLayer.OpenFile file = files.create(directory.resolve(RESTORED))) {
      file.write(ByteBuffer.wrap(state), 0);
      file.sync();
    }
  }
}
