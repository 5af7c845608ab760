package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.wire.ResponseFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CatchUpWindowsTest {
  private final AtomicLong now = new AtomicLong();
  private final CatchUpWindows windows = new CatchUpWindows(100, now::get);
  private final List<String> results = new ArrayList<>();
  private final PeerResponse receiver =
      new PeerResponse() {
        @Override
        public void onResponse(ResponseFrame response) {
          results.add("answered");
        }

        @Override
        public void onFailure(boolean surelyNotSent) {
          results.add(surelyNotSent ? "not sent" : "lost");
        }
      };

  @Test
  void countsRequestsToANodeUntilTheyHaveAResult() {
    PeerResponse first = windows.count("a:1", 60, receiver);
    PeerResponse second = windows.count("a:1", 50, receiver);
    assertThat(windows.roomBytes("a:1")).isEqualTo(-10);
    assertThat(windows.roomBytes("b:1")).isEqualTo(100);

    second.onResponse(null);
    assertThat(windows.roomBytes("a:1")).isEqualTo(40);
    first.onFailure(true);
    assertThat(windows.roomBytes("a:1")).isEqualTo(100);
    assertThat(results).containsExactly("answered", "not sent");
  }

  @Test
  void oldRequestsGiveUpTheirRoomOnce() {
    PeerResponse old = windows.count("a:1", 60, receiver);
    now.incrementAndGet();
    windows.count("a:1", 30, receiver);

    now.set(CatchUpWindows.MAX_AGE_NANOS);
    assertThat(windows.roomBytes("a:1")).isEqualTo(70);
    old.onFailure(false);
    assertThat(windows.roomBytes("a:1")).isEqualTo(70);
    assertThat(results).containsExactly("lost");
  }
}
