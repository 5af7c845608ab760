package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class UncommittedSizeTest {
  @Test
  void largeProposalMakesRoomAsItsPartsAreCommitted() {
    LogEntry entry = LogEntry.of(1, EntryType.APP_LOG, new byte[40 << 10]);
    long each = UncommittedSize.of(entry);
    UncommittedSize size = new UncommittedSize();
    size.add(11, Collections.nCopies(5, entry));

    size.committed(11);
    assertThat(size.bytes()).isEqualTo(5 * each);
    size.committed(12);
    assertThat(size.bytes()).isEqualTo(3 * each);
    size.committed(14);
    assertThat(size.bytes()).isEqualTo(each);
    size.committed(15);
    assertThat(size.bytes()).isZero();
  }
}
