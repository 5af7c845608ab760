package io.multiraft.bench;

import io.multiraft.node.train.LoopbackPorts;
import java.io.IOException;
import java.util.List;

/**
 * Where the servers of a system listen, by their ids.
 *
 * @param clients {@code host:port} for clients, and for other servers where they share a port
 * @param peers {@code host:port} for other servers where they have a port of their own
 */
public record Endpoints(List<String> clients, List<String> peers) {
  /** Free ones on this machine. */
  public static Endpoints free(int servers) throws IOException {
    List<String> addresses =
        LoopbackPorts.free(2 * servers).stream().map(port -> "127.0.0.1:" + port).toList();
    return new Endpoints(
        List.copyOf(addresses.subList(0, servers)),
        List.copyOf(addresses.subList(servers, 2 * servers)));
  }

  /** The first {@link #clients}: the servers that have a member of each group. */
  List<String> members() {
    return clients.subList(0, Servers.MEMBERS);
  }
}
