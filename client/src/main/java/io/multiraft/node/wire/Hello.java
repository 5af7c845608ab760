package io.multiraft.node.wire;

import io.multiraft.node.raft.Boot;
import io.multiraft.node.wire.FrameException.Reason;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Identity and capabilities of a node, sent as metadata of the first ping on a connection and of
 * its response (wire protocol, section 12.3). NuRaft servers ignore it.
 *
 * @param version of the format; later versions only append fields
 * @param capabilities bits of this class, unknown ones kept
 * @param nodeId the node's id, 1 and up
 * @param incarnation random id created with the node's data directory
 * @param bootNumber rises durably with each start
 * @param maxBodyBytes the largest frame body that the node accepts
 * @param boots the latest boots of the node, newest first; empty without {@link #CAPABILITY_BOOTS}
 */
public record Hello(
    int version,
    long capabilities,
    int nodeId,
    UUID incarnation,
    long bootNumber,
    long maxBodyBytes,
    List<Boot> boots) {
  /** Supports frames with a group id. */
  public static final long CAPABILITY_GROUPS = 1;

  /** Supports frames with a request id and responses in any order. */
  public static final long CAPABILITY_REQUEST_IDS = 1 << 1;

  /** Supports {@link MessageType#READ_INDEX_REQUEST}. */
  public static final long CAPABILITY_READ_INDEX = 1 << 2;

  /** Supports {@link MessageType#BATCH_REQUEST} and {@link MessageType#BATCH_RESPONSE}. */
  public static final long CAPABILITY_BATCHES = 1 << 3;

  /**
   * Understands {@link MessageType#NODE_HEARTBEAT_REQUEST}, {@link MessageType#QUIESCE_REQUEST},
   * {@link MessageType#WAKE_REQUEST} and {@link MessageType#QUIET_CHECK_REQUEST}.
   */
  public static final long CAPABILITY_QUIESCENCE = 1 << 4;

  /**
   * Understands {@link MessageType#STATE_HASH_REQUEST} and {@link
   * MessageType#STATE_DIFFERS_REQUEST}.
   */
  public static final long CAPABILITY_STATE_HASHES = 1 << 9;

  /** The hello contains the node's latest {@link Boot}s. */
  public static final long CAPABILITY_BOOTS = 1 << 8;

  /**
   * Takes a client's hello, {@link MessageType#GROUP_INFO_REQUEST} and {@link
   * MessageType#READ_REQUEST}.
   */
  public static final long CAPABILITY_CLIENTS = 1 << 5;

  /** Closes a connection on which it receives a {@link GoAwayFrame}. */
  public static final long CAPABILITY_GO_AWAY = 1 << 10;

  /** Takes further pieces of a snapshot before it has answered the last one. */
  public static final long CAPABILITY_SNAPSHOT_WINDOW = 1 << 11;

  /** Appends a command that a node forwards only in the term of the request, unless that is 0. */
  public static final long CAPABILITY_COMMAND_TERMS = 1 << 12;

  /** All capabilities of this version. */
  public static final long CAPABILITIES =
      CAPABILITY_GROUPS
          | CAPABILITY_REQUEST_IDS
          | CAPABILITY_READ_INDEX
          | CAPABILITY_BATCHES
          | CAPABILITY_QUIESCENCE
          | CAPABILITY_CLIENTS
          | CAPABILITY_BOOTS
          | CAPABILITY_STATE_HASHES
          | CAPABILITY_GO_AWAY
          | CAPABILITY_SNAPSHOT_WINDOW
          | CAPABILITY_COMMAND_TERMS;

  /** The format that this version writes. */
  public static final int CURRENT_VERSION = 1;

  private static final int CLIENT_NODE_ID = 0;
  private static final int MAGIC_BYTES = 2;
  private static final int BYTES = MAGIC_BYTES + 1 + 8 + 4 + 16 + 8 + 4;
  private static final int MAX_BOOTS = 4 * Boot.MAX_REMEMBERED;
  private static final long LARGEST_UNSIGNED_INT = 0xffff_ffffL;

  public Hello {
    Objects.requireNonNull(incarnation, "incarnation");
    if (version < 1 || version > 0xff) {
      throw new IllegalArgumentException("hello of version " + version);
    }
    if (maxBodyBytes < 0 || maxBodyBytes > LARGEST_UNSIGNED_INT) {
      throw new IllegalArgumentException("largest body of " + maxBodyBytes + " bytes");
    }
    boots = List.copyOf(boots);
    if (boots.isEmpty() == ((capabilities & CAPABILITY_BOOTS) != 0)) {
      throw new IllegalArgumentException("CAPABILITY_BOOTS does not match the boots: " + boots);
    }
    long before = bootNumber + 1;
    for (Boot boot : boots) {
      if (boot.number() >= before || (before > bootNumber && boot.number() != bootNumber)) {
        throw new IllegalArgumentException("boots of a hello are not in order: " + boots);
      }
      before = boot.number();
    }
  }

  /** Returns the hello of a node of this version. */
  public static Hello of(int nodeId, UUID incarnation, List<Boot> boots, FrameLimits limits) {
    return new Hello(
        CURRENT_VERSION,
        CAPABILITIES,
        nodeId,
        incarnation,
        boots.get(0).number(),
        limits.maxBodyBytes(),
        boots);
  }

  /** Returns the hello of a node with only one boot. */
  public static Hello of(int nodeId, UUID incarnation, long bootNumber, FrameLimits limits) {
    return of(nodeId, incarnation, List.of(new Boot(bootNumber, bootNumber, 0)), limits);
  }

  /** Returns the hello of a client. */
  public static Hello ofClient(FrameLimits limits) {
    return new Hello(
        CURRENT_VERSION,
        CAPABILITY_GROUPS | CAPABILITY_REQUEST_IDS | CAPABILITY_CLIENTS | CAPABILITY_GO_AWAY,
        CLIENT_NODE_ID,
        new UUID(0, 0),
        0,
        limits.maxBodyBytes(),
        List.of());
  }

  /** Whether this is a client's hello. */
  public boolean isClient() {
    return nodeId == CLIENT_NODE_ID;
  }

  /** Whether the node has every capability of {@code mask}. */
  public boolean can(long mask) {
    return (capabilities & mask) == mask;
  }

  /** Returns the encoded hello. */
  public byte[] toBytes() {
    int bytes = BYTES + (boots.isEmpty() ? 0 : Short.BYTES + boots.size() * Boot.BYTES);
    ByteBuffer out = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    out.put((byte) 'M').put((byte) 'R').put((byte) version);
    out.putLong(capabilities).putInt(nodeId);
    // an incarnation is bytes in the order of its text, not two numbers
    out.putLong(Long.reverseBytes(incarnation.getMostSignificantBits()));
    out.putLong(Long.reverseBytes(incarnation.getLeastSignificantBits()));
    out.putLong(bootNumber).putInt((int) maxBodyBytes);
    if (!boots.isEmpty()) {
      out.putShort((short) boots.size());
      boots.forEach(
          boot -> out.putLong(boot.number()).putLong(boot.nonce()).putLong(boot.logOffset()));
    }
    return out.array();
  }

  /**
   * Parses a frame's metadata. Returns empty if it is not a hello but metadata of a NuRaft
   * application. Ignores fields of later versions.
   *
   * @throws FrameException if it starts like a hello but is malformed
   */
  public static Optional<Hello> fromMeta(byte[] meta) {
    if (meta.length < MAGIC_BYTES || meta[0] != 'M' || meta[1] != 'R') {
      return Optional.empty();
    }
    if (meta.length < BYTES) {
      throw new FrameException(
          Reason.OBJECT, "hello of %d bytes, at least %d expected".formatted(meta.length, BYTES));
    }
    ByteBuffer in = ByteBuffer.wrap(meta).order(ByteOrder.LITTLE_ENDIAN).position(MAGIC_BYTES);
    int version = Byte.toUnsignedInt(in.get());
    if (version == 0) {
      throw new FrameException(Reason.OBJECT, "hello of version 0");
    }
    long capabilities = in.getLong();
    int nodeId = in.getInt();
    UUID incarnation = new UUID(Long.reverseBytes(in.getLong()), Long.reverseBytes(in.getLong()));
    long bootNumber = in.getLong();
    long maxBodyBytes = Integer.toUnsignedLong(in.getInt());
    try {
      List<Boot> boots = (capabilities & CAPABILITY_BOOTS) == 0 ? List.of() : boots(in);
      return Optional.of(
          new Hello(version, capabilities, nodeId, incarnation, bootNumber, maxBodyBytes, boots));
    } catch (IllegalArgumentException e) {
      throw new FrameException(Reason.OBJECT, "hello: " + e.getMessage());
    }
  }

  private static List<Boot> boots(ByteBuffer in) {
    int count = in.remaining() < Short.BYTES ? 1 : Short.toUnsignedInt(in.getShort());
    if (count > MAX_BOOTS || in.remaining() < count * Boot.BYTES) {
      throw new FrameException(
          Reason.OBJECT, "hello with %d boots in %d bytes".formatted(count, in.remaining()));
    }
    List<Boot> boots = new ArrayList<>(count);
    for (int left = count; left > 0; left--) {
      boots.add(new Boot(in.getLong(), in.getLong(), in.getLong()));
    }
    return boots;
  }
}
