package io.multiraft.local.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortRangeTest {
  private final Set<Integer> inUse = new HashSet<>();
  private final List<Integer> tried = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private final PortRange ports = new PortRange(10, 12, messages::add);

  private Optional<Integer> bind() {
    return ports.bind(
        port -> {
          tried.add(port);
          if (!inUse.add(port)) {
            throw new IOException("in use");
          }
          return port;
        });
  }

  @Test
  void neverTriesAPortThatItHolds() {
    for (int i = 0; i < 5; i++) {
      bind();
    }
    assertThat(tried).containsExactly(10, 11, 12);
  }

  @Test
  void saysOnceThatNoPortIsFree() {
    inUse.addAll(List.of(10, 11, 12));
    assertThat(bind()).isEmpty();
    assertThat(bind()).isEmpty();
    assertThat(messages).singleElement().asString().startsWith("no free port between 10 and 12");
  }

  @Test
  void usesPortsThatBecomeFree() {
    inUse.add(10);
    assertThat(bind()).contains(11);
    inUse.clear();
    ports.release(11);
    assertThat(bind()).contains(10);
    assertThat(bind()).contains(11);
  }
}
