package io.multiraft.node.log;

import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.log.record.HousekeepingCodec;
import io.multiraft.node.log.record.HousekeepingRecord;
import io.multiraft.node.log.record.LifecycleCodec;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.raft.core.HardState;

/** Something that waits in memory to be written with its batch. */
sealed interface StagedWrite
    permits StagedEntries,
        StagedWrite.GroupHardState,
        StagedWrite.Lifecycle,
        StagedWrite.Housekeeping {
  /** Bytes of its records, payloads included. */
  long recordBytes();

  /** Bytes that its batch copies; less than {@link #recordBytes} if payloads are referenced. */
  default long copiedBytes() {
    return recordBytes();
  }

  void encode(EncodedBatch.Builder body);

  /**
   * Updates the state of the log, now that this is written.
   *
   * @param blockOffset where the block starts
   * @param logOffset where the first record starts
   */
  void applyTo(LogState state, long blockOffset, long logOffset);

  /** A group's hard state. */
  record GroupHardState(int groupId, HardState hardState) implements StagedWrite {
    @Override
    public long recordBytes() {
      return EntryCodec.HARD_STATE_BYTES;
    }

    @Override
    public void encode(EncodedBatch.Builder body) {
      encode(body, groupId, hardState);
    }

    static void encode(EncodedBatch.Builder body, int groupId, HardState hardState) {
      EntryCodec.putHardState(body.buffer(), groupId, hardState);
    }

    @Override
    public void applyTo(LogState state, long blockOffset, long logOffset) {
      state.applyHardState(groupId, hardState);
    }
  }

  /** An encoded {@link LifecycleRecord}. */
  record Lifecycle(LifecycleRecord record, byte[] bytes) implements StagedWrite {
    static Lifecycle of(LifecycleRecord record) {
      return new Lifecycle(record, LifecycleCodec.encode(record));
    }

    @Override
    public long recordBytes() {
      return bytes.length;
    }

    @Override
    public void encode(EncodedBatch.Builder body) {
      body.buffer().put(bytes);
    }

    @Override
    public void applyTo(LogState state, long blockOffset, long logOffset) {
      state.apply(record, blockOffset);
    }
  }

  /** An encoded {@link HousekeepingRecord}. */
  record Housekeeping(HousekeepingRecord record, byte[] bytes) implements StagedWrite {
    static Housekeeping of(HousekeepingRecord record) {
      return new Housekeeping(record, HousekeepingCodec.encode(record));
    }

    @Override
    public long recordBytes() {
      return bytes.length;
    }

    @Override
    public void encode(EncodedBatch.Builder body) {
      body.buffer().put(bytes);
    }

    @Override
    public void applyTo(LogState state, long blockOffset, long logOffset) {
      state.apply(record, blockOffset);
    }
  }
}
