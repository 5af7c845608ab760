package io.multiraft.node.bolt;

import io.multiraft.node.StateImporter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads the buckets of a database file. The file is not trusted: a damaged one fails with an
 * exception, without endless loops and without more memory than its largest allowed page.
 */
public final class BoltReader {
  /** Receives the entries of a bucket. */
  public interface Visitor {
    void accept(byte[] key, byte[] value) throws IOException;
  }

  private static final int MIN_PAGE_BYTES = 1 << 9;
  private static final int MAX_PAGE_BYTES = 1 << 16;

  /** The largest page with its overflow, far above etcd's largest request. */
  private static final int MAX_CONTENT_BYTES = 64 << 20;

  /** Even pages of two elements reach more than any disk holds with this height. */
  private static final int MAX_HEIGHT = 64;

  private record Meta(int pageBytes, long rootPage, long pages, long transaction) {}

  private final StateImporter.SourceFile file;
  private final Meta meta;

  private BoltReader(StateImporter.SourceFile file, Meta meta) {
    this.file = file;
    this.meta = meta;
  }

  /**
   * Finds the newest valid meta page.
   *
   * @throws IOException if this is no database, or it is shorter than it says
   */
  public static BoltReader open(StateImporter.SourceFile file) throws IOException {
    Meta newest = null;
    // The second meta page is behind the first one, whose size is unknown if it is damaged.
    for (long offset = 0; offset <= MAX_PAGE_BYTES; offset = Math.max(MIN_PAGE_BYTES, offset * 2)) {
      Meta found = meta(file, offset);
      boolean inPlace = found != null && (offset == 0 || offset == found.pageBytes);
      if (inPlace && (newest == null || found.transaction > newest.transaction)) {
        newest = found;
      }
    }
    if (newest == null) {
      throw new IOException("not an etcd database file");
    }
    if (newest.pages > file.size() / newest.pageBytes) {
      throw new IOException("the etcd database file is truncated");
    }
    return new BoltReader(file, newest);
  }

  /** Whether this is a database, complete or not. */
  public static boolean isDatabase(StateImporter.SourceFile file) throws IOException {
    int bytes = BoltFormat.HEADER_BYTES + Integer.BYTES;
    return file.size() >= bytes
        && read(file, 0, bytes).getInt(BoltFormat.HEADER_BYTES) == BoltFormat.MAGIC;
  }

  private static Meta meta(StateImporter.SourceFile file, long offset) throws IOException {
    int bytes = BoltFormat.HEADER_BYTES + BoltFormat.META_BYTES + Long.BYTES;
    if (offset + bytes > file.size()) {
      return null;
    }
    ByteBuffer page = read(file, offset, bytes);
    page.position(BoltFormat.HEADER_BYTES);
    if (page.getInt() != BoltFormat.MAGIC || page.getInt() != BoltFormat.VERSION) {
      return null;
    }
    int pageBytes = page.getInt();
    page.getInt(); // flags
    long rootPage = page.getLong();
    page.getLong(); // sequence of the root bucket
    page.getLong(); // free list
    long pages = page.getLong();
    long transaction = page.getLong();
    boolean valid =
        page.getLong() == BoltFormat.checksum(page, BoltFormat.HEADER_BYTES, BoltFormat.META_BYTES)
            && pageBytes >= MIN_PAGE_BYTES
            && pageBytes <= MAX_PAGE_BYTES
            && Integer.bitCount(pageBytes) == 1;
    return valid ? new Meta(pageBytes, rootPage, pages, transaction) : null;
  }

  /** Size of the database; a snapshot of etcd has a SHA-256 behind it. */
  public long bytes() {
    return meta.pages * meta.pageBytes;
  }

  /** Whether there is such a bucket, empty or not. */
  public boolean contains(String bucket) throws IOException {
    return findBucket(bucket).isPresent();
  }

  /** Visits the entries of a bucket in ascending order of their keys; none if it is missing. */
  public void forEach(String bucket, Visitor visitor) throws IOException {
    Optional<ByteBuffer> header = findBucket(bucket);
    if (header.isPresent()) {
      walkBucket(header.get(), visitor);
    }
  }

  private Optional<ByteBuffer> findBucket(String bucket) throws IOException {
    byte[] name = bucket.getBytes(StandardCharsets.UTF_8);
    ByteBuffer[] header = new ByteBuffer[1];
    new Walk(
            (key, value, flags) -> {
              if ((flags & BoltFormat.BUCKET_ELEMENT) != 0 && Arrays.equals(key, name)) {
                header[0] = value;
              }
            })
        .page(meta.rootPage, 0);
    return Optional.ofNullable(header[0]);
  }

  private void walkBucket(ByteBuffer header, Visitor visitor) throws IOException {
    require(header.remaining() >= BoltFormat.BUCKET_BYTES, "invalid bucket");
    long root = header.getLong();
    header.getLong(); // sequence
    Walk walk = new Walk((key, value, flags) -> visitor.accept(key, bytes(value)));
    if (root == 0) { // a small bucket is a page inside its element
      walk.content(header.slice().order(ByteOrder.LITTLE_ENDIAN), 0);
    } else {
      walk.page(root, 0);
    }
  }

  private interface ElementVisitor {
    void accept(byte[] key, ByteBuffer value, int flags) throws IOException;
  }

  /** Visits one tree. Ascending keys make sure that it ends. */
  private final class Walk {
    private final ElementVisitor visitor;
    private byte[] lastKey;
    private long visited;

    Walk(ElementVisitor visitor) {
      this.visitor = visitor;
    }

    void page(long id, int height) throws IOException {
      require(id >= 2 && id < meta.pages, "invalid page number");
      require(height < MAX_HEIGHT, "the tree is too high");
      long offset = id * meta.pageBytes;
      ByteBuffer header = read(file, offset, BoltFormat.HEADER_BYTES);
      require(header.getLong() == id, "invalid page");
      header.getInt(); // type and number of elements
      long pages = 1 + Integer.toUnsignedLong(header.getInt());
      long bytes = pages * meta.pageBytes;
      visited += pages;
      require(visited <= meta.pages, "a page occurs twice");
      require(bytes <= MAX_CONTENT_BYTES && offset + bytes <= bytes(), "invalid page length");
      content(read(file, offset, (int) bytes), height);
    }

    void content(ByteBuffer page, int height) throws IOException {
      require(page.remaining() >= BoltFormat.HEADER_BYTES, "invalid page");
      page.getLong(); // id
      int type = page.getShort();
      int count = Short.toUnsignedInt(page.getShort());
      page.getInt(); // overflow
      require(type == BoltFormat.LEAF || type == BoltFormat.BRANCH, "unexpected page type");
      require(
          count <= page.remaining() / BoltFormat.LEAF_ELEMENT_BYTES, "invalid number of elements");
      long end = 0;
      for (int i = 0; i < count; i++) {
        int element = page.position();
        if (type == BoltFormat.BRANCH) {
          page.getLong(); // position and length of the first key
          page(page.getLong(), height + 1);
        } else {
          end = leafElement(page, element, end);
        }
      }
    }

    /**
     * Visits an element, which must not share bytes with the previous ones, or else a small file
     * could contain any number of large values.
     *
     * @param previousEnd position behind the previous element's value
     * @return position behind this one's
     */
    private long leafElement(ByteBuffer page, int element, long previousEnd) throws IOException {
      int flags = page.getInt();
      long position = element + Integer.toUnsignedLong(page.getInt());
      long keyBytes = Integer.toUnsignedLong(page.getInt());
      long valueBytes = Integer.toUnsignedLong(page.getInt());
      long end = position + keyBytes + valueBytes;
      require(position >= previousEnd && end <= page.limit(), "invalid element");
      byte[] key = bytes(page.slice((int) position, (int) keyBytes));
      require(lastKey == null || Arrays.compareUnsigned(lastKey, key) < 0, "unsorted keys");
      lastKey = key;
      ByteBuffer value = page.slice((int) (position + keyBytes), (int) valueBytes);
      visitor.accept(key, value.order(ByteOrder.LITTLE_ENDIAN), flags);
      return end;
    }
  }

  private static byte[] bytes(ByteBuffer from) {
    byte[] bytes = new byte[from.remaining()];
    from.get(bytes);
    return bytes;
  }

  private static ByteBuffer read(StateImporter.SourceFile file, long offset, int bytes)
      throws IOException {
    ByteBuffer into = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    while (into.hasRemaining()) {
      if (file.read(into, offset + into.position()) < 0) {
        throw new IOException("the etcd database file is truncated");
      }
    }
    return into.flip();
  }

  private static void require(boolean holds, String what) throws IOException {
    if (!holds) {
      throw new IOException("damaged etcd database file: " + what);
    }
  }
}
