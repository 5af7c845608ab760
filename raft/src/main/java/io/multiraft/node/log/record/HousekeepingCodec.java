package io.multiraft.node.log.record;

import io.multiraft.node.log.record.HousekeepingRecord.Compaction;
import io.multiraft.node.log.record.HousekeepingRecord.GroupIndex;
import io.multiraft.node.log.record.HousekeepingRecord.GroupState;
import io.multiraft.node.log.record.HousekeepingRecord.Purged;
import io.multiraft.node.log.record.HousekeepingRecord.RemovedGroups;
import io.multiraft.node.log.record.HousekeepingRecord.TailRewritten;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The bytes of {@link HousekeepingRecord}s (docs/storage.md, "Records"). */
public final class HousekeepingCodec {
  public static final byte COMPACTION = 32;
  static final byte TAIL_REWRITTEN = 33;
  static final byte GROUP_STATE = 34;
  public static final byte GROUP_INDEX = 35;
  static final byte PURGED = 36;
  static final byte REMOVED_GROUPS = 37;

  /** Longest record: a group index of 16 million groups, or half a billion removed groups. */
  public static final int MAX_BYTES = 64 << 20;

  private static final int REPLACES_LOG = 0x01;
  private static final int HAS_SNAPSHOT = 0x01;
  private static final int HAS_REMOVED_GROUPS = 0x01;
  private static final int META_BYTES = 8 + 8 + 4;

  private HousekeepingCodec() {}

  public static boolean isHousekeeping(byte type) {
    return type >= COMPACTION && type <= REMOVED_GROUPS;
  }

  /** Encodes the whole record, prefix included. */
  public static byte[] encode(HousekeepingRecord record) {
    Encoder encoder = new Encoder();
    record.accept(encoder);
    return encoder.out.array();
  }

  private static final class Encoder implements HousekeepingRecord.Visitor {
    private ByteBuffer out;

    @Override
    public void visit(Compaction compaction) {
      byte[] config = ConfigCodec.encode(compaction.newest().config());
      out = record(COMPACTION, 4 + 4 + 8 + 8 + META_BYTES + config.length);
      out.putInt(compaction.groupId()).putInt(compaction.replacesLog() ? REPLACES_LOG : 0);
      out.putLong(compaction.firstIndex()).putLong(compaction.previousTerm());
      putMeta(out, compaction.newest(), config);
    }

    @Override
    public void visit(TailRewritten tail) {
      out = record(TAIL_REWRITTEN, 4 + 4 + 8 + 8).putInt(tail.groupId()).putInt(0);
      out.putLong(tail.firstIndex()).putLong(tail.previousTerm());
    }

    @Override
    public void visit(GroupState state) {
      byte[] creation = LifecycleCodec.encode(state.creation());
      byte[] owner = state.ownerUid().getBytes(StandardCharsets.UTF_8);
      byte[] config =
          state.snapshot().map(SnapshotMeta::config).map(ConfigCodec::encode).orElse(new byte[0]);
      int blobs = 4 + creation.length + 4 + owner.length;
      int meta = state.snapshot().isPresent() ? META_BYTES + config.length : 0;
      out = record(GROUP_STATE, 4 + 4 + 8 + 8 + 8 + 8 + 8 + blobs + meta);
      HardState hard = state.hardState();
      out.putInt(state.snapshot().isPresent() ? HAS_SNAPSHOT : 0).putInt(hard.votedFor());
      out.putLong(hard.term()).putLong(hard.commitIndex());
      out.putLong(state.firstIndex()).putLong(state.previousTerm()).putLong(state.lastIndex());
      out.putInt(creation.length).put(creation).putInt(owner.length).put(owner);
      state.snapshot().ifPresent(snapshot -> putMeta(out, snapshot, config));
    }

    @Override
    public void visit(GroupIndex index) {
      out = record(GROUP_INDEX, 8 + 4 + 4 + 4 + 4 * index.groupIds().length);
      out.putLong(index.fromOffset()).putInt(index.hasRemovedGroups() ? HAS_REMOVED_GROUPS : 0);
      out.putInt(index.highestGroupIdSeen()).putInt(index.groupIds().length);
      for (int groupId : index.groupIds()) {
        out.putInt(groupId);
      }
    }

    @Override
    public void visit(Purged purged) {
      out = record(PURGED, 8 + 8);
      out.putLong(purged.firstSequence()).putLong(purged.firstOffset());
    }

    @Override
    public void visit(RemovedGroups removed) {
      out = record(REMOVED_GROUPS, 4 + removed.ids().encodedBytes());
      removed.ids().encode(out.putInt(removed.highestGroupIdSeen()));
    }
  }

  /**
   * Decodes the content of a record, which is the rest of the buffer.
   *
   * @throws IllegalArgumentException if the content is invalid
   */
  public static HousekeepingRecord decode(byte type, ByteBuffer in) {
    HousekeepingRecord record =
        switch (type) {
          case COMPACTION -> {
            require(in, 4 + 4 + 8 + 8);
            int groupId = in.getInt();
            boolean replacesLog = flag(in, REPLACES_LOG);
            yield new Compaction(groupId, replacesLog, in.getLong(), in.getLong(), meta(in));
          }
          case TAIL_REWRITTEN -> {
            require(in, 4 + 4 + 8 + 8);
            int groupId = in.getInt();
            flag(in, 0);
            yield new TailRewritten(groupId, in.getLong(), in.getLong());
          }
          case GROUP_STATE -> groupState(in);
          case GROUP_INDEX -> groupIndex(in);
          case PURGED -> {
            require(in, 8 + 8);
            yield new Purged(in.getLong(), in.getLong());
          }
          case REMOVED_GROUPS -> {
            require(in, 4);
            yield new RemovedGroups(in.getInt(), GroupIdSet.decode(in));
          }
          default -> throw new IllegalArgumentException("unknown record type " + (type & 0xff));
        };
    if (in.hasRemaining()) {
      throw new IllegalArgumentException("record has " + in.remaining() + " extra bytes");
    }
    return record;
  }

  private static GroupState groupState(ByteBuffer in) {
    require(in, 4 + 4 + 8 + 8 + 8 + 8 + 8);
    boolean hasSnapshot = flag(in, HAS_SNAPSHOT);
    int votedFor = in.getInt();
    HardState hardState = new HardState(in.getLong(), votedFor, in.getLong());
    long firstIndex = in.getLong();
    long previousTerm = in.getLong();
    long lastIndex = in.getLong();
    ByteBuffer creation = blob(in);
    if (creation.remaining() < EntryCodec.PREFIX_BYTES
        || creation.get(0) != LifecycleCodec.GROUP_CREATED) {
      throw new IllegalArgumentException("group state lacks the creation of the group");
    }
    creation.position(EntryCodec.PREFIX_BYTES);
    GroupCreated created =
        (GroupCreated) LifecycleCodec.decode(LifecycleCodec.GROUP_CREATED, creation);
    String owner = StandardCharsets.UTF_8.decode(blob(in)).toString();
    if (firstIndex < 1 || lastIndex < firstIndex - 1) {
      throw new IllegalArgumentException(
          "invalid range of entries: " + firstIndex + " to " + lastIndex);
    }
    return new GroupState(
        created,
        owner,
        hardState,
        firstIndex,
        previousTerm,
        lastIndex,
        hasSnapshot ? Optional.of(meta(in)) : Optional.empty());
  }

  private static GroupIndex groupIndex(ByteBuffer in) {
    require(in, 8 + 4 + 4 + 4);
    long fromOffset = in.getLong();
    boolean nodeFacts = flag(in, HAS_REMOVED_GROUPS);
    int highestGroupIdSeen = in.getInt();
    int count = in.getInt();
    if (count < 0 || count > in.remaining() / 4) {
      throw new IllegalArgumentException("group index of " + count + " groups");
    }
    int[] groupIds = new int[count];
    for (int i = 0; i < count; i++) {
      groupIds[i] = in.getInt();
    }
    return new GroupIndex(fromOffset, nodeFacts, highestGroupIdSeen, groupIds);
  }

  private static ByteBuffer putMeta(ByteBuffer out, SnapshotMeta meta, byte[] config) {
    return out.putLong(meta.index()).putLong(meta.term()).putInt(config.length).put(config);
  }

  private static SnapshotMeta meta(ByteBuffer in) {
    require(in, META_BYTES);
    long index = in.getLong();
    long term = in.getLong();
    ByteBuffer config = blob(in);
    SnapshotMeta meta = new SnapshotMeta(index, term, ConfigCodec.decodeConfig(config));
    if (config.hasRemaining()) {
      throw new IllegalArgumentException(
          "configuration has " + config.remaining() + " extra bytes");
    }
    return meta;
  }

  private static ByteBuffer blob(ByteBuffer in) {
    require(in, 4);
    int length = in.getInt();
    if (length < 0) {
      throw new IllegalArgumentException("length " + length);
    }
    require(in, length);
    ByteBuffer blob = in.slice(in.position(), length).order(ByteOrder.LITTLE_ENDIAN);
    in.position(in.position() + length);
    return blob;
  }

  private static boolean flag(ByteBuffer in, int known) {
    int flags = in.getInt();
    if ((flags & ~known) != 0) {
      throw new IllegalArgumentException("unknown flags %x".formatted(flags));
    }
    return flags != 0;
  }

  private static ByteBuffer record(byte type, int length) {
    if (length > MAX_BYTES - EntryCodec.PREFIX_BYTES) {
      throw new IllegalArgumentException(
          "record of " + length + " bytes exceeds the limit of " + MAX_BYTES);
    }
    ByteBuffer out = ByteBuffer.allocate(EntryCodec.PREFIX_BYTES + length);
    EntryCodec.putPrefix(out.order(ByteOrder.LITTLE_ENDIAN), type, length);
    return out;
  }

  static void require(ByteBuffer in, int bytes) {
    if (in.remaining() < bytes) {
      throw new IllegalArgumentException(
          "truncated record: expected " + bytes + " more bytes, found " + in.remaining());
    }
  }
}
