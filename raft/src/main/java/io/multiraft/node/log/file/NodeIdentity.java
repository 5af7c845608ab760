package io.multiraft.node.log.file;

import io.multiraft.node.raft.Boot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The identity of this node: its id, a random incarnation created with the data directory, and a
 * boot number incremented durably at each start. A lost disk leads to a new incarnation; an old
 * copy of a disk has a boot number below the one that peers have seen. Opened first and closed
 * last, since it locks the directory.
 */
public final class NodeIdentity implements AutoCloseable {
  static final String FILE_NAME = "identity";

  /** The directory of snapshots, beside the identity. */
  public static final String SNAPSHOTS_DIRECTORY = "snapshots";

  /** The directory of states on disk, beside the identity. */
  public static final String STATES_DIRECTORY = "state";

  static final String LOCK_NAME = "lock";
  static final int FORMAT_1_BYTES = 48;

  private static final long MAGIC = 0x4449_4e54_4641_524dL; // "MRAFTNID" as little-endian bytes
  private static final int FORMAT = 2;
  private static final int FORMAT_WITHOUT_BOOTS = 1;
  private static final int MIN_BYTES = FORMAT_1_BYTES + Integer.BYTES;
  private static final int MAX_BYTES = MIN_BYTES + Boot.MAX_REMEMBERED * Boot.BYTES;
  private static final int HAS_LOG = 0x01;

  private final int nodeId;
  private final UUID incarnation;
  private final long bootNumber;
  private final long bootNonce;
  private final Closeable lock;

  /** The boots that recovered the log, latest first. Others cannot have answered any peer. */
  private List<Boot> boots;

  private boolean hasLog;

  private NodeIdentity(
      int nodeId,
      UUID incarnation,
      long bootNumber,
      long bootNonce,
      List<Boot> boots,
      boolean hasLog,
      Closeable lock) {
    this.nodeId = nodeId;
    this.incarnation = incarnation;
    this.bootNumber = bootNumber;
    this.bootNonce = bootNonce;
    this.boots = boots;
    this.hasLog = hasLog;
    this.lock = lock;
  }

  /**
   * Locks the directory, reads or creates the identity, and increments the boot number, durably.
   *
   * @param files the file layer
   * @param directory the node's data directory, created if missing
   * @param nodeId the configured id of this node, from 1 on
   * @throws NodeIdentityException if the directory belongs to another node id, or has a log,
   *     snapshots or states but no identity
   * @throws LogDamagedException if the identity file is damaged
   * @throws IOException if another process uses the directory, or a file operation failed
   */
  public static NodeIdentity open(FileLayer files, Path directory, int nodeId) throws IOException {
    return open(files, directory, nodeId, UUID::randomUUID);
  }

  /**
   * Like {@link #open(FileLayer, Path, int)}.
   *
   * @param randomIds source of the incarnation of a new directory and of the nonce of this boot
   */
  public static NodeIdentity open(
      FileLayer files, Path directory, int nodeId, Supplier<UUID> randomIds) throws IOException {
    if (nodeId < 1) {
      throw new IllegalArgumentException("node id must be at least 1, not " + nodeId);
    }
    files.createDirectories(directory);
    Closeable lock = files.lock(directory.resolve(LOCK_NAME));
    try {
      Path file = directory.resolve(FILE_NAME);
      NodeIdentity next;
      if (files.exists(file)) {
        NodeIdentity last = read(files, file, lock);
        if (last.nodeId != nodeId) {
          throw new NodeIdentityException(
              "%s belongs to node %d, but this node was started with id %d"
                  .formatted(directory, last.nodeId, nodeId));
        }
        freeSpace(files, directory);
        next =
            new NodeIdentity(
                nodeId,
                last.incarnation,
                last.bootNumber + 1,
                nonce(randomIds.get()),
                last.boots,
                last.hasLog,
                lock);
      } else {
        refuseLogWithoutIdentity(files, directory);
        refuseStateWithoutIdentity(files, directory);
        UUID incarnation = randomIds.get();
        next =
            new NodeIdentity(
                nodeId, incarnation, 1, nonce(randomIds.get()), List.of(), false, lock);
      }
      next.write(files, directory);
      return next;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** Before the first write, which a disk that is full of leftovers would refuse at each start. */
  private static void freeSpace(FileLayer files, Path directory) throws IOException {
    for (String name : List.of(SegmentName.DIRECTORY, SNAPSHOTS_DIRECTORY)) {
      if (files.exists(directory.resolve(name))) {
        DurableFiles.deleteLeftovers(files, directory.resolve(name));
      }
    }
  }

  private static long nonce(UUID random) {
    long nonce = random.getMostSignificantBits() ^ random.getLeastSignificantBits();
    return nonce == Boot.UNKNOWN_NONCE ? 1 : nonce;
  }

  /** The node's id, from 1 on. */
  public int nodeId() {
    return nodeId;
  }

  /** A random id, created with the data directory. */
  public UUID incarnation() {
    return incarnation;
  }

  /** 1 at the first start, incremented at each further start. */
  public long bootNumber() {
    return bootNumber;
  }

  /** Whether this directory has had a log. If so, a missing log is an error, not a first start. */
  public boolean hasLog() {
    return hasLog;
  }

  /**
   * The boots so far, latest first; this one is included once the log is open. Peers use them to
   * recognise an old copy of the disk.
   */
  public List<Boot> boots() {
    return boots;
  }

  /** Records, durably, that there is a log, and where it ended at this start. */
  public void recordLog(FileLayer files, Path directory, long endOffset) throws IOException {
    hasLog = true;
    List<Boot> withThis = new ArrayList<>();
    withThis.add(new Boot(bootNumber, bootNonce, endOffset));
    withThis.addAll(boots.subList(0, Math.min(boots.size(), Boot.MAX_REMEMBERED - 1)));
    boots = List.copyOf(withThis);
    write(files, directory);
  }

  /** Unlocks the directory. */
  @Override
  public void close() throws IOException {
    lock.close();
  }

  private static void refuseLogWithoutIdentity(FileLayer files, Path directory) throws IOException {
    if (!files.exists(directory.resolve(SegmentName.DIRECTORY))) {
      return;
    }
    Path log = directory.resolve(SegmentName.DIRECTORY);
    List<String> segments = files.list(log).stream().filter(SegmentName::isSegment).toList();
    if (!segments.isEmpty()) {
      throw new NodeIdentityException(
          "%s has %d log segments but no file '%s': restore that file, or %s"
              .formatted(directory, segments.size(), FILE_NAME, LogDamagedException.START_EMPTY));
    }
  }

  /** They belong to no group of a new node, so it would delete them. */
  private static void refuseStateWithoutIdentity(FileLayer files, Path directory)
      throws IOException {
    for (String name : List.of(SNAPSHOTS_DIRECTORY, STATES_DIRECTORY)) {
      Path own = directory.resolve(name);
      if (files.exists(own)
          && files.list(own).stream().anyMatch(file -> !file.equals("lost+found"))) {
        throw new NodeIdentityException(
            "%s is not empty, but there is no file '%s' beside it: a new node would delete what is there. Move it away, or choose another directory"
                .formatted(own, FILE_NAME));
      }
    }
  }

  private static NodeIdentity read(FileLayer files, Path file, Closeable lock) throws IOException {
    ByteBuffer in = ByteBuffer.allocate(MAX_BYTES + 1).order(ByteOrder.LITTLE_ENDIAN);
    try (FileLayer.OpenFile open = files.openForRead(file)) {
      int read = 0;
      while (in.hasRemaining() && read >= 0) {
        read = open.read(in, in.position());
      }
    }
    in.flip();
    if (in.remaining() < FORMAT_1_BYTES || in.remaining() > MAX_BYTES) {
      throw damaged(file, "identity has an invalid length of " + in.remaining() + " bytes");
    }
    int checked = in.getInt(in.limit() - Integer.BYTES);
    in.limit(in.limit() - Integer.BYTES);
    if (checked != checksum(in)) {
      throw damaged(file, "checksum mismatch in the identity");
    }
    return decode(file, in, lock);
  }

  private static LogDamagedException damaged(Path file, String reason) {
    return new LogDamagedException(
        file, 0, reason + ": restore that file, or " + LogDamagedException.START_EMPTY);
  }

  private static NodeIdentity decode(Path file, ByteBuffer in, Closeable lock) {
    long magic = in.getLong();
    int format = in.getInt();
    if (magic != MAGIC || format < FORMAT_WITHOUT_BOOTS || format > FORMAT) {
      throw new LogDamagedException(file, 0, "not an identity of format 1 to " + FORMAT);
    }
    int nodeId = in.getInt();
    UUID incarnation = new UUID(in.getLong(), in.getLong());
    long bootNumber = in.getLong();
    boolean hasLog = (in.getInt() & HAS_LOG) != 0;
    List<Boot> boots = new ArrayList<>();
    int count = format == FORMAT_WITHOUT_BOOTS ? 0 : in.getInt();
    if (in.remaining() != count * Boot.BYTES) {
      throw new LogDamagedException(file, 0, count + " boots in " + in.remaining() + " bytes");
    }
    for (int left = count; left > 0; left--) {
      boots.add(new Boot(in.getLong(), in.getLong(), in.getLong()));
    }
    return new NodeIdentity(
        nodeId, incarnation, bootNumber, Boot.UNKNOWN_NONCE, boots, hasLog, lock);
  }

  private void write(FileLayer files, Path directory) throws IOException {
    ByteBuffer out =
        ByteBuffer.allocate(MIN_BYTES + boots.size() * Boot.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    out.putLong(MAGIC).putInt(FORMAT).putInt(nodeId);
    out.putLong(incarnation.getMostSignificantBits());
    out.putLong(incarnation.getLeastSignificantBits());
    out.putLong(bootNumber).putInt(hasLog ? HAS_LOG : 0).putInt(boots.size());
    boots.forEach(
        boot -> out.putLong(boot.number()).putLong(boot.nonce()).putLong(boot.logOffset()));
    out.putInt(checksum(out.duplicate().flip())).flip();
    DurableFiles.replace(files, directory, FILE_NAME, out);
  }

  /** Covers everything up to the limit. */
  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), 0, bytes.limit());
    return (int) crc.getValue();
  }
}
