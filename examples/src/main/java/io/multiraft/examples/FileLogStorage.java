package io.multiraft.examples;

import io.multiraft.node.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * One group's log in a file of its own: each batch is a record with its length and checksum, synced
 * before {@link #write} returns. What a crash has left of the last record is cut. Once most of the
 * file is void it is written anew beside, synced, and put in its place.
 */
public final class FileLogStorage implements LogStorage {
  private static final int HEADER_BYTES = 2 * Integer.BYTES;
  private static final long VOID_BYTES_ALLOWED = 1 << 20;

  private final Path file;
  private FileChannel channel;
  private byte[] state;
  private long firstIndex = 1;
  private final List<byte[]> entries = new ArrayList<>();

  /** The file is made when it is not there. */
  public FileLogStorage(Path file) {
    this.file = file;
  }

  @Override
  public Optional<Contents> open() throws IOException {
    Files.createDirectories(file.getParent());
    channel = open(file);
    syncDirectory();
    ByteBuffer all = ByteBuffer.wrap(Files.readAllBytes(file));
    while (all.remaining() >= HEADER_BYTES) {
      int start = all.position();
      int length = all.getInt();
      int checksum = all.getInt();
      boolean fits = length > 0 && length <= all.remaining(); // zeros have a valid checksum
      if (!fits || checksum != checksum(all.array(), all.position(), length)) {
        if (fits && length < all.remaining()) { // later records were acknowledged
          throw new IOException(file + " is damaged at byte " + start);
        }
        all.position(start);
        break; // a write that was cut off; nobody was told that it was durable
      }
      take(decode(all));
    }
    channel.truncate(all.position());
    channel.position(all.position());
    channel.force(false);
    return state == null ? Optional.empty() : Optional.of(new Contents(state, firstIndex, entries));
  }

  @Override
  public void write(Batch batch) throws IOException {
    take(batch);
    append(channel, batch);
    long live = entries.stream().mapToLong(entry -> entry.length).sum();
    if (channel.size() > 2 * live + VOID_BYTES_ALLOWED) {
      rewrite();
    }
  }

  private void take(Batch batch) {
    long end = firstIndex + entries.size();
    if (batch.appendFromIndex() > end) {
      entries.clear(); // a snapshot has taken the place of everything
      firstIndex = batch.appendFromIndex();
    }
    entries.subList((int) (batch.appendFromIndex() - firstIndex), entries.size()).clear();
    entries.addAll(batch.entries());
    int forgotten = (int) (batch.keepFromIndex() - firstIndex);
    entries.subList(0, forgotten).clear();
    firstIndex = batch.keepFromIndex();
    state = batch.state();
  }

  private static void append(FileChannel to, Batch batch) throws IOException {
    int length = 2 * Long.BYTES + 2 * Integer.BYTES + batch.state().length;
    for (byte[] entry : batch.entries()) {
      length += Integer.BYTES + entry.length;
    }
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + length).position(HEADER_BYTES);
    out.putLong(batch.keepFromIndex()).putLong(batch.appendFromIndex());
    out.putInt(batch.state().length).put(batch.state()).putInt(batch.entries().size());
    batch.entries().forEach(entry -> out.putInt(entry.length).put(entry));
    out.putInt(0, length).putInt(Integer.BYTES, checksum(out.array(), HEADER_BYTES, length));
    out.flip();
    while (out.hasRemaining()) {
      to.write(out);
    }
    to.force(false); // only now may anybody be told
  }

  private static Batch decode(ByteBuffer in) {
    long keepFromIndex = in.getLong();
    long appendFromIndex = in.getLong();
    byte[] state = bytes(in);
    List<byte[]> entries = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      entries.add(bytes(in));
    }
    return new Batch(state, keepFromIndex, appendFromIndex, entries);
  }

  private static byte[] bytes(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }

  private void rewrite() throws IOException {
    Path aside = file.resolveSibling(file.getFileName() + ".tmp");
    Files.deleteIfExists(aside);
    FileChannel fresh = open(aside);
    append(fresh, new Batch(state, firstIndex, firstIndex, entries));
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    syncDirectory();
    channel.close();
    channel = fresh;
  }

  private static FileChannel open(Path path) throws IOException {
    return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private void syncDirectory() throws IOException {
    try (FileChannel directory = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  private static int checksum(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
