package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRangeTest {
  /** The lengths are those around the ends of the chunks that are compared at once. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 255, 256, 257, 16_639, 16_640, 16_641, 100_000})
  void ordersByUnsignedBytesAfterACommonPrefix(int length) {
    byte[] random = new byte[length];
    new Random(length).nextBytes(random);
    ByteString prefix = ByteString.copyFrom(random);
    String[] ascending = {"", "00", "0000", "7f", "7fff", "80", "8000", "ff"};
    for (int i = 0; i < ascending.length; i++) {
      for (int j = 0; j < ascending.length; j++) {
        ByteString concatenated = prefix.concat(ByteString.fromHex(ascending[i]));
        ByteString flat =
            ByteString.copyFrom(prefix.concat(ByteString.fromHex(ascending[j])).toByteArray());
        assertThat(Integer.signum(KeyRange.compare(concatenated, flat)))
            .as("%s to %s", ascending[i], ascending[j])
            .isEqualTo(Integer.signum(i - j));
      }
    }
  }
}
