package io.multiraft.node.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoltWriterTest {
  /** Offsets in the header of a page. */
  private static final int TYPE = 8;

  private static final int ELEMENTS = 10;
  private static final int FURTHER_PAGES = 12;

  /** etcd would panic at a compaction. Its own keys have 17 bytes; names of users may be long. */
  @ParameterizedTest
  @ValueSource(ints = {17, 900, 3_000})
  void noBranchHasASingleChild(int keyBytes) throws IOException {
    for (int leaves = 2; leaves <= 130; leaves++) {
      assertThat(childrenOfBranches(database(leaves, keyBytes)))
          .as("%d leaves", leaves)
          .isNotEmpty()
          .doesNotContain(0, 1);
    }
  }

  private static byte[] database(int leaves, int keyBytes) throws IOException {
    byte[] fillsALeaf = new byte[3_000];
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BoltWriter.plan(
            buckets ->
                buckets.add(
                    "key",
                    entries -> {
                      for (int i = 0; i < leaves; i++) {
                        byte[] key = ByteBuffer.allocate(keyBytes).putInt(i).array();
                        entries.accept(BoltEntry.of(key, fillsALeaf));
                      }
                    }))
        .writeTo(out);
    return out.toByteArray();
  }

  private static List<Integer> childrenOfBranches(byte[] database) {
    ByteBuffer file = ByteBuffer.wrap(database).order(ByteOrder.LITTLE_ENDIAN);
    List<Integer> children = new ArrayList<>();
    int page = 0;
    while (page < database.length) {
      if (file.getShort(page + TYPE) == BoltFormat.BRANCH) {
        children.add((int) file.getShort(page + ELEMENTS));
      }
      page += (1 + file.getInt(page + FURTHER_PAGES)) * BoltWriter.PAGE_BYTES;
    }
    return children;
  }
}
