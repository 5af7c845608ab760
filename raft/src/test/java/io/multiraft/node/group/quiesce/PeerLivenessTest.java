package io.multiraft.node.group.quiesce;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.NodeRef;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Liveness of another node, with arbitrary times. */
class PeerLivenessTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long HOUR = TimeUnit.HOURS.toNanos(1);

  private final PeerLiveness node = new PeerLiveness(new NodeRef(2, new UUID(0, 2)), "host:2", 0);

  /** An election timeout of a second. */
  private static long since(long now) {
    return now - SECOND;
  }

  @Test
  void reportsMissingHeartbeatsOnce() {
    node.onHeartbeat(5, SECOND);
    assertThat(node.checkHeartbeats(since(2 * SECOND))).isFalse();
    assertThat(node.isGone(since(2 * SECOND), 5)).isFalse();
    assertThat(node.checkHeartbeats(since(2 * SECOND + 1))).isTrue();
    assertThat(node.checkHeartbeats(since(HOUR))).isFalse();
    assertThat(node.isGone(since(HOUR), 5)).isTrue();
    node.onHeartbeat(5, HOUR);
    assertThat(node.isGone(since(HOUR), 5)).isFalse();
    assertThat(node.checkHeartbeats(since(2 * HOUR))).as("the next time").isTrue();
  }

  @Test
  void restartedNodeIsGoneForEarlierBoot() {
    node.onHeartbeat(5, SECOND);
    assertThat(node.observeBoot(5)).isFalse();
    assertThat(node.observeBoot(6)).isTrue();
    assertThat(node.observeBoot(6)).isFalse();
    node.onHeartbeat(6, SECOND);
    assertThat(node.isGone(since(SECOND), 5)).isTrue();
    assertThat(node.isGone(since(SECOND), 6)).isFalse();
    node.onHeartbeat(5, SECOND);
    assertThat(node.isGone(since(SECOND), 5)).as("a late heartbeat changes nothing").isTrue();
  }

  @Test
  void tracksHeartbeatsAndResponsesSeparately() {
    node.onHeartbeat(5, HOUR);
    assertThat(node.checkResponses(since(HOUR)))
        .as("it says that it lives, but does not answer")
        .isTrue();
    assertThat(node.isGone(since(HOUR), 5)).isFalse();
    assertThat(node.isResponding()).isFalse();
    assertThat(node.checkResponses(since(2 * HOUR))).as("once").isFalse();
    assertThat(node.onResponse(5, 2 * HOUR)).as("it is back").isTrue();
    assertThat(node.onResponse(5, 2 * HOUR)).isFalse();
    assertThat(node.onResponse(6, 2 * HOUR))
        .as("started again, faster than it was missed")
        .isTrue();
  }

  @Test
  void nodeWithClosedPortEndsUnlessHeartbeatsArrive() {
    node.onHeartbeat(5, SECOND);
    node.onResponse(5, SECOND);
    node.onClosedPort(SECOND, since(SECOND) - 1);
    assertThat(node.hasEnded()).as("it is heard all the same").isFalse();
    assertThat(node.isGone(since(SECOND), 5)).isFalse();
    node.onClosedPort(SECOND + 1, since(SECOND) - 1);
    assertThat(node.hasEnded()).isTrue();
    assertThat(node.isGone(since(SECOND), 5)).isTrue();
    assertThat(node.checkHeartbeats(since(SECOND))).isTrue();
    assertThat(node.checkResponses(since(SECOND))).isTrue();
    node.onHeartbeat(6, SECOND);
    assertThat(node.hasEnded()).isFalse();
  }

  @Test
  void triesAllEndpointsUntilOneResponds() {
    node.retain("host:2");
    node.retain("other:2");
    node.retain("other:2");
    assertThat(node.heartbeatEndpoints()).containsExactly("host:2", "other:2");
    node.onResponse(5, SECOND);
    assertThat(node.heartbeatEndpoints()).containsExactly("host:2");
    node.checkResponses(since(HOUR));
    assertThat(node.heartbeatEndpoints()).containsExactly("host:2", "other:2");
    node.respondedAt("other:2");
    node.onResponse(5, HOUR);
    assertThat(node.release("other:2")).isFalse();
    assertThat(node.heartbeatEndpoints()).containsExactly("other:2");
    assertThat(node.release("other:2")).isFalse();
    node.respondedAt("other:2");
    assertThat(node.heartbeatEndpoints())
        .as("no group names it any more")
        .containsExactly("host:2");
    assertThat(node.release("host:2")).isTrue();
  }

  @Test
  void restartsTimeoutsAfterOwnPause() {
    node.onHeartbeat(5, SECOND);
    node.onResponse(5, SECOND);
    node.resetTimeouts(HOUR);
    assertThat(node.checkHeartbeats(since(HOUR))).isFalse();
    assertThat(node.checkResponses(since(HOUR))).isFalse();
  }

  @Test
  void digestIsIndependentOfOrder() {
    long one = PeerLiveness.digestItem(7, 1, 3);
    long other = PeerLiveness.digestItem(8, 1, 4);
    assertThat(one).isNotEqualTo(PeerLiveness.digestItem(7, 1, 4)).isNotEqualTo(other);
    node.led(one, true);
    node.led(other, true);
    node.followed(other, true);
    node.followed(one, true);
    assertThat(node.led()).isEqualTo(node.followed());
    node.led(one, false);
    assertThat(node.led()).isNotEqualTo(node.followed());
    node.led(other, false);
    assertThat(node.led()).isEqualTo(PeerLiveness.Digest.NONE);
  }

  @Test
  void digestMatchesWireProtocol() {
    // From the formula in the wire protocol, section 12.4, computed elsewhere.
    assertThat(PeerLiveness.digestItem(7, 1, 3)).isEqualTo(DIGEST_OF_GROUP_7);
  }

  private static final long DIGEST_OF_GROUP_7 = 0x1fe3634da08d4249L;
}
