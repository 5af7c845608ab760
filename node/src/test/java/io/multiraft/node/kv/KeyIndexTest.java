package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
  private final KeyIndex index = new KeyIndex();

  private List<ByteString> keysIn(String from, String rangeEnd) {
    List<ByteString> keys = new ArrayList<>();
    index
        .in(ByteString.fromHex(from), ByteString.fromHex(rangeEnd))
        .forEach(history -> keys.add(history.key()));
    return keys;
  }

  private static List<ByteString> keys(String... hex) {
    return Stream.of(hex).map(ByteString::fromHex).toList();
  }

  @Test
  void ordersKeysByUnsignedBytes() {
    keys("ff", "7f", "80", "7f00", "01").forEach(index::findOrAdd);

    assertThat(keysIn("00", "00")).isEqualTo(keys("01", "7f", "7f00", "80", "ff"));
    assertThat(keysIn("7f", "ff")).isEqualTo(keys("7f", "7f00", "80"));
    assertThat(keysIn("7f", "")).isEqualTo(keys("7f"));
    assertThat(keysIn("80", "7f")).isEmpty();
  }
}
