package io.multiraft.node.group.quiesce;

import io.multiraft.node.raft.NodeRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Liveness of another node, shared by all groups that have members on both. Thread-safe; called
 * rarely.
 */
public final class PeerLiveness {
  /** Digest of the quiescent groups between two nodes: their number and a hash of their state. */
  record Digest(long sum, long groups) {
    static final Digest NONE = new Digest(0, 0);

    private Digest plus(long item) {
      return new Digest(sum + item, groups + 1);
    }

    private Digest minus(long item) {
      return new Digest(sum - item, groups - 1);
    }
  }

  private final NodeRef ref;

  /** The number of groups that name each endpoint. Some may name a wrong one. */
  private final Map<String, Integer> groups = new LinkedHashMap<>();

  /** The one that has responded last, if any has. */
  private String endpoint;

  private long heardNanos;
  private long heardBoot;
  private long answeredNanos;
  private long answeredBoot;
  private boolean isResponding = true;
  private boolean onHeartbeat = true;
  private boolean hasEnded;
  private Digest led = Digest.NONE;
  private Digest followed = Digest.NONE;

  PeerLiveness(NodeRef ref, String endpoint, long nowNanos) {
    this.ref = ref;
    this.endpoint = endpoint;
    heardNanos = nowNanos;
    answeredNanos = nowNanos;
  }

  NodeRef ref() {
    return ref;
  }

  synchronized String endpoint() {
    return endpoint;
  }

  /** Where heartbeats go: to all endpoints unless the node responds at one. */
  synchronized List<String> heartbeatEndpoints() {
    return isResponding && answeredBoot != 0 ? List.of(endpoint) : List.copyOf(groups.keySet());
  }

  /** Records the endpoint at which the node has responded. */
  synchronized void respondedAt(String where) {
    if (groups.containsKey(where)) {
      endpoint = where;
    }
  }

  /** Adds a group with a member on the node. */
  synchronized void retain(String where) {
    groups.merge(where, 1, Integer::sum);
  }

  /** Removes a group; returns whether none is left. */
  synchronized boolean release(String where) {
    groups.computeIfPresent(where, (same, count) -> count == 1 ? null : count - 1);
    if (!groups.isEmpty() && !groups.containsKey(endpoint)) {
      endpoint = groups.keySet().iterator().next();
    }
    return groups.isEmpty();
  }

  /** Records a heartbeat of the node. */
  synchronized void onHeartbeat(long boot, long nowNanos) {
    heardBoot = Math.max(heardBoot, boot);
    heardNanos = nowNanos;
    onHeartbeat = true;
    hasEnded = false;
  }

  /** Records the boot number of a handshake; returns whether it is new. */
  synchronized boolean observeBoot(long boot) {
    boolean other = heardBoot < boot;
    heardBoot = Math.max(heardBoot, boot);
    return other;
  }

  /** Records a heartbeat response; returns whether the node has come back or restarted. */
  synchronized boolean onResponse(long boot, long nowNanos) {
    boolean news = !isResponding || (answeredBoot != 0 && answeredBoot != boot);
    answeredBoot = boot;
    answeredNanos = nowNanos;
    isResponding = true;
    return news;
  }

  /**
   * The node's port is closed. Unless heartbeats have arrived all the same, its process has ended,
   * and nobody needs to wait for it.
   *
   * @param silentSinceNanos when the last heartbeat must have arrived for that
   * @param expiredNanos a time that counts as too long ago
   */
  synchronized void onClosedPort(long silentSinceNanos, long expiredNanos) {
    if (heardNanos - silentSinceNanos < 0) {
      hasEnded = true;
      heardNanos = Math.min(heardNanos, expiredNanos);
      answeredNanos = Math.min(answeredNanos, expiredNanos);
    }
  }

  /** Whether the node's process has ended and is not known to have started again. */
  synchronized boolean hasEnded() {
    return hasEnded;
  }

  /** Whether the node responds to heartbeats, as of the last check. */
  synchronized boolean isResponding() {
    return isResponding;
  }

  /** Checks the responses; returns whether the node has stopped responding since the last check. */
  synchronized boolean checkResponses(long sinceNanos) {
    boolean stops = isResponding && answeredNanos - sinceNanos < 0;
    isResponding &= !stops;
    return stops;
  }

  /** Whether no heartbeat has arrived since then, or the node has restarted since this boot. */
  synchronized boolean isGone(long sinceNanos, long boot) {
    return heardNanos - sinceNanos < 0 || heardBoot > boot;
  }

  /** Checks the heartbeats; returns whether they have stopped since the last check. */
  synchronized boolean checkHeartbeats(long sinceNanos) {
    boolean falls = onHeartbeat && heardNanos - sinceNanos < 0;
    onHeartbeat &= !falls;
    return falls;
  }

  /**
   * Restarts the timeouts after a pause of this node, during which it could not receive anything.
   */
  synchronized void resetTimeouts(long nowNanos) {
    heardNanos = nowNanos;
    answeredNanos = nowNanos;
  }

  /** Adds or removes a quiescent group that this node leads and the other follows. */
  synchronized void led(long item, boolean rests) {
    led = rests ? led.plus(item) : led.minus(item);
  }

  /** Adds or removes a quiescent group that the other node leads and this one follows. */
  synchronized void followed(long item, boolean rests) {
    followed = rests ? followed.plus(item) : followed.minus(item);
  }

  synchronized Digest led() {
    return led;
  }

  synchronized Digest followed() {
    return followed;
  }

  /** Contribution of a quiescent group to the digest (wire protocol, section 12.4). */
  static long digestItem(int groupId, int leaderServerId, long term) {
    return mix(mix(groupId) + mix(term) + leaderServerId);
  }

  private static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
