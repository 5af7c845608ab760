package io.multiraft.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RegistersTest {
  @Test
  void keepsTheLastValueAndCountsWrites() {
    Registers registers = new Registers();
    byte[] key = "k".getBytes(US_ASCII);
    registers.apply(Registers.command(key, new byte[] {1, 2}));
    registers.apply(Registers.command(key, new byte[] {3}));

    Client.Stored stored = Registers.stored(registers.read(key));

    assertThat(stored.version()).isEqualTo(2);
    assertThat(stored.value()).containsExactly(3);
    assertThat(Registers.stored(registers.read(new byte[] {'x'})).version()).isZero();
  }

  /** A snapshot is written while later commands are applied. */
  @Test
  void restoresCopyAsItWasWhenItWasMade() throws IOException {
    Registers registers = new Registers();
    byte[] key = "k".getBytes(US_ASCII);
    registers.apply(Registers.command(key, new byte[] {1}));
    registers.apply(Registers.command(key, new byte[] {2}));
    Registers copy = registers.copy();
    registers.apply(Registers.command(key, new byte[] {3}));

    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    copy.writeTo(new DataOutputStream(snapshot));
    registers.readFrom(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));

    Client.Stored stored = Registers.stored(registers.read(key));
    assertThat(stored.version()).isEqualTo(2);
    assertThat(stored.value()).containsExactly(2);
  }
}
