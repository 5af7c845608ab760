package io.multiraft.node.group.nuraft;

import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Connections that forward commands to NuRaft leaders (wire protocol, section 8.4). A NuRaft leader
 * reads nothing more from a connection until the command on it is committed. Therefore each
 * connection carries one command at a time, and none carries entries or votes. Thread-safe.
 */
public final class NuRaftForwarding implements AutoCloseable {
  /** Same as in NuRaft. */
  static final int MAX_CONNECTIONS_PER_LEADER = 10;

  private final List<PeerConnections> lanes;
  private final Map<String, AtomicIntegerArray> waitingByEndpoint = new ConcurrentHashMap<>();

  public NuRaftForwarding(Supplier<PeerConnections> connections) {
    lanes =
        IntStream.range(0, MAX_CONNECTIONS_PER_LEADER).mapToObj(lane -> connections.get()).toList();
  }

  /** Sends a command on the connection with the fewest pending ones. */
  public void send(
      NuRaftLink link, ServerConfig leader, RequestFrame command, PeerResponse response) {
    sendInOrder(leastBusy(waitingFor(leader)), link, leader, command, response);
  }

  /** Sends a command behind the others with the same number, which is not negative. */
  public void sendInOrder(
      int number,
      NuRaftLink link,
      ServerConfig leader,
      RequestFrame command,
      PeerResponse response) {
    AtomicIntegerArray waiting = waitingFor(leader);
    int chosen = number % MAX_CONNECTIONS_PER_LEADER;
    waiting.incrementAndGet(chosen);
    link.send(
        lanes.get(chosen),
        leader,
        command,
        new PeerResponse() {
          @Override
          public void onResponse(ResponseFrame answer) {
            waiting.decrementAndGet(chosen);
            response.onResponse(answer);
          }

          @Override
          public boolean expireUnsent(long nowNanos) {
            boolean expired = response.expireUnsent(nowNanos);
            if (expired) {
              waiting.decrementAndGet(chosen);
            }
            return expired;
          }

          @Override
          public void onFailure(boolean surelyNotSent) {
            waiting.decrementAndGet(chosen);
            response.onFailure(surelyNotSent);
          }
        });
  }

  private AtomicIntegerArray waitingFor(ServerConfig leader) {
    return waitingByEndpoint.computeIfAbsent(
        leader.endpoint(), endpoint -> new AtomicIntegerArray(MAX_CONNECTIONS_PER_LEADER));
  }

  private static int leastBusy(AtomicIntegerArray waiting) {
    int lane = 0;
    for (int i = 1; i < MAX_CONNECTIONS_PER_LEADER && waiting.get(lane) > 0; i++) {
      lane = waiting.get(i) < waiting.get(lane) ? i : lane;
    }
    return lane;
  }

  @Override
  public void close() {
    lanes.forEach(PeerConnections::close);
  }
}
