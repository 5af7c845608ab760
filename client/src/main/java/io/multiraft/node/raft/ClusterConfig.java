package io.multiraft.node.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The members of a group (wire protocol, section 5.2). It takes effect when the entry that carries
 * it is committed.
 *
 * @param logIndex index of the entry that carries this configuration, 0 for the initial one
 * @param previousLogIndex {@code logIndex} of the configuration before it
 * @param asyncReplication a setting of NuRaft servers, kept unchanged
 * @param userContext bytes of the application, kept unchanged. If there are none, the highest
 *     server id ever used, from the first membership change on
 * @param servers the members, in the order of the entry
 */
public record ClusterConfig(
    long logIndex,
    long previousLogIndex,
    boolean asyncReplication,
    byte[] userContext,
    List<ServerConfig> servers) {
  public ClusterConfig {
    Objects.requireNonNull(userContext, "userContext");
    servers = List.copyOf(servers);
  }

  /** A group's first configuration. */
  public static ClusterConfig initial(List<ServerConfig> servers) {
    return new ClusterConfig(0, 0, false, new byte[0], servers);
  }

  /** The member with this server id. */
  public Optional<ServerConfig> server(int serverId) {
    for (ServerConfig server : servers) {
      if (server.serverId() == serverId) {
        return Optional.of(server);
      }
    }
    return Optional.empty();
  }

  /** Returns the highest server id ever used; all higher ones are free. */
  public int highestServerId() {
    int highest = ServerIdCounter.read(userContext);
    for (ServerConfig server : servers) {
      highest = Math.max(highest, server.serverId());
    }
    return highest;
  }

  /**
   * Returns a configuration that adds this member or replaces the one with its id.
   *
   * @param counted whether to record the highest server id
   */
  public ClusterConfig withServer(ServerConfig server, boolean counted) {
    List<ServerConfig> changed = new ArrayList<>(servers);
    changed.removeIf(other -> other.serverId() == server.serverId());
    changed.add(server);
    changed.sort(Comparator.comparingInt(ServerConfig::serverId));
    return withServers(changed, counted);
  }

  /**
   * Returns a configuration without this member.
   *
   * @param counted whether to record the highest server id, so that this one is never reused
   */
  public ClusterConfig withoutServer(int serverId, boolean counted) {
    return withServers(servers.stream().filter(s -> s.serverId() != serverId).toList(), counted);
  }

  /**
   * Returns the configuration at {@code index} with this as the only member. It votes and may lead.
   * The ids of the others are not reused.
   */
  public ClusterConfig survivor(int serverId, long index) {
    ServerConfig self = server(serverId).orElseThrow();
    return withServers(List.of(self.asVoter().withPriority(Math.max(1, self.priority()))), true)
        .asNext(index);
  }

  /**
   * Returns the configuration as NuRaft servers would write it: without the highest server id,
   * because their application expects its own bytes in the user context.
   */
  public ClusterConfig withoutServerIdCounter() {
    return hasNuRaftServer()
        ? new ClusterConfig(
            logIndex,
            previousLogIndex,
            asyncReplication,
            ServerIdCounter.ofApplication(userContext),
            servers)
        : this;
  }

  private ClusterConfig withServers(List<ServerConfig> changed, boolean counted) {
    // NuRaft servers reuse ids, and their application owns the user context.
    boolean counts =
        counted
            || userContext.length > 0
            || changed.stream().noneMatch(ClusterConfig::isNuRaftServer);
    return new ClusterConfig(
        logIndex,
        previousLogIndex,
        asyncReplication,
        counts ? ServerIdCounter.write(userContext, highestServerId()) : userContext,
        changed);
  }

  private static boolean isNuRaftServer(ServerConfig server) {
    return NodeRef.fromAux(server.aux()).isEmpty();
  }

  /** Whether any member is a NuRaft server. */
  public boolean hasNuRaftServer() {
    return servers.stream().anyMatch(ClusterConfig::isNuRaftServer);
  }

  /** The name of {@link #hasNuRaftServer} in release 0.1.0. */
  public boolean hasOldPeer() {
    return hasNuRaftServer();
  }

  /** Returns the successor of this configuration. */
  public ClusterConfig asNext(long index) {
    return new ClusterConfig(index, logIndex, asyncReplication, userContext, servers);
  }

  /** Returns the same members for the entry at {@code index}. */
  public ClusterConfig withLogIndex(long index) {
    return new ClusterConfig(index, previousLogIndex, asyncReplication, userContext, servers);
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof ClusterConfig that
            && logIndex == that.logIndex
            && previousLogIndex == that.previousLogIndex
            && asyncReplication == that.asyncReplication
            && Arrays.equals(userContext, that.userContext)
            && servers.equals(that.servers));
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        logIndex, previousLogIndex, asyncReplication, Arrays.hashCode(userContext), servers);
  }
}
