package io.multiraft.node.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.record.EntryCodec.EntryHeader;
import io.multiraft.node.raft.LogEntry;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class EntryCodecTest {
  /** Fields share a long, so a sign could spill into the next one. */
  @Test
  void keepsFieldsWhoseHighestBitIsSet() {
    LogEntry entry = new LogEntry(3, (byte) 231, 4, true, 0x8000_0005, new byte[6]);
    ByteBuffer header = EntryCodec.littleEndian(new byte[EntryCodec.ENTRY_HEADER_BYTES]);

    EntryCodec.putEntryHeader(header, -1, 2, entry, new CRC32C());

    int crc = EntryCodec.entryCrc(header.flip(), entry.payload());
    assertThat(EntryCodec.entryHeader(header))
        .isEqualTo(new EntryHeader(-1, 2, 3, (byte) 231, 4, true, 0x8000_0005, 6, crc));
  }
}
