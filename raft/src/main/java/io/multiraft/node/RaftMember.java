package io.multiraft.node;

import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A member of a group, as specified by the program that creates the group.
 *
 * @param serverId the member's id in the group, from 1; never reuse the id of a removed member
 * @param endpoint {@code host:port} of the member's node
 * @param node the node's id and incarnation ({@link RaftLauncher#self}); if empty, the launcher
 *     queries the node
 * @param priority the election priority; with 0 it leads only if nobody else can
 */
public record RaftMember(int serverId, String endpoint, Optional<NodeRef> node, int priority) {
  public RaftMember {
    Objects.requireNonNull(endpoint, "endpoint");
    Objects.requireNonNull(node, "node");
    if (serverId < 1 || priority < 0) {
      throw new IllegalArgumentException(
          "server id %d must be 1 or more, priority %d not negative".formatted(serverId, priority));
    }
  }

  /** Returns a voter with the default priority. */
  public static RaftMember of(int serverId, String endpoint) {
    return new RaftMember(serverId, endpoint, Optional.empty(), 1);
  }

  /** Returns voters at these endpoints, with the server ids 1, 2 and so on. */
  public static List<RaftMember> listOf(String... endpoints) {
    return IntStream.range(0, endpoints.length).mapToObj(i -> of(i + 1, endpoints[i])).toList();
  }

  /** Returns a copy with this node. */
  public RaftMember on(NodeRef known) {
    return new RaftMember(serverId, endpoint, Optional.of(known), priority);
  }

  /** Returns a copy with this election priority; with 0 it leads only if nobody else can. */
  public RaftMember withPriority(int other) {
    return new RaftMember(serverId, endpoint, node, other);
  }

  /**
   * Returns the member as an entry of the group's configuration.
   *
   * @throws java.util.NoSuchElementException if the node is not known
   */
  public ServerConfig toServerConfig() {
    return new ServerConfig(
        serverId, 0, endpoint, node.orElseThrow().toAux(), false, false, priority);
  }
}
