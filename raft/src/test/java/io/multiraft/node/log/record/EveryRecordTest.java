package io.multiraft.node.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.Workload;
import io.multiraft.node.raft.core.HardState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The compiler finds a missing encoder of a new kind of record, but not a missing decoder. */
class EveryRecordTest {
  private static final LifecycleRecord.GroupCreated CREATED =
      new LifecycleRecord.GroupCreated(
          7, "uid", "name", "space", "Delete", "mode", 2, new byte[] {9});

  @Test
  void decodesEveryLifecycleRecord() {
    List<LifecycleRecord> records =
        List.of(
            CREATED,
            new LifecycleRecord.GroupRemoved(7, "uid"),
            new LifecycleRecord.MemberRemoved(7, "uid", 2),
            new LifecycleRecord.PeerSeen(2, new UUID(1, 2), 3, 4, 5),
            new LifecycleRecord.OwnerChanged(7, "other"),
            new LifecycleRecord.GroupFailed(7, Optional.of(CREATED), "uid", "reason"));
    assertThat(records)
        .extracting(Object::getClass)
        .containsExactlyInAnyOrder(LifecycleRecord.class.getPermittedSubclasses());
    for (LifecycleRecord record : records) {
      byte[] bytes = LifecycleCodec.encode(record);
      assertThat(HousekeepingCodec.isHousekeeping(bytes[0])).isFalse();
      assertThat(LifecycleCodec.decode(bytes[0], content(bytes))).isEqualTo(record);
    }
  }

  @Test
  void decodesEveryHousekeepingRecord() {
    GroupIdSet ids = new GroupIdSet();
    ids.add(3);
    List<HousekeepingRecord> records =
        List.of(
            new HousekeepingRecord.Compaction(7, false, 8, 3, Workload.snapshot(12, 5)),
            new HousekeepingRecord.TailRewritten(7, 8, 3),
            new HousekeepingRecord.GroupState(
                CREATED, "uid", new HardState(5, 1, 9), 4, 3, 11, Optional.empty()),
            new HousekeepingRecord.GroupIndex(16, true, 300, new int[] {1, 300}),
            new HousekeepingRecord.Purged(3, 64),
            new HousekeepingRecord.RemovedGroups(6, ids));
    assertThat(records)
        .extracting(Object::getClass)
        .containsExactlyInAnyOrder(HousekeepingRecord.class.getPermittedSubclasses());
    for (HousekeepingRecord record : records) {
      byte[] bytes = HousekeepingCodec.encode(record);
      assertThat(HousekeepingCodec.isHousekeeping(bytes[0])).isTrue();
      assertThat(HousekeepingCodec.encode(HousekeepingCodec.decode(bytes[0], content(bytes))))
          .isEqualTo(bytes);
    }
  }

  private static ByteBuffer content(byte[] record) {
    ByteBuffer in = EntryCodec.littleEndian(record).position(EntryCodec.PREFIX_BYTES);
    return in.slice().order(in.order());
  }
}
