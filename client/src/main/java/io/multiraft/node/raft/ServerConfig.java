package io.multiraft.node.raft;

import java.util.Objects;

/**
 * A member of a group (wire protocol, section 5.1).
 *
 * @param serverId from the group's counter, never used again; 1 and up
 * @param dcId data center for NuRaft servers, 0 by default
 * @param endpoint {@code host:port} of the node
 * @param aux node id and incarnation of the node for a Multiraft member, see {@link NodeRef}
 * @param learner receives the log, does not vote
 * @param newJoiner set by NuRaft servers for a member that is still catching up
 * @param priority of becoming leader, 1 by default; with 0 only if nobody else can
 */
public record ServerConfig(
    int serverId,
    int dcId,
    String endpoint,
    String aux,
    boolean learner,
    boolean newJoiner,
    int priority) {
  public ServerConfig {
    // thousands of groups name the same few nodes, which are looked up for each message
    endpoint = Objects.requireNonNull(endpoint, "endpoint").intern();
    aux = Objects.requireNonNull(aux, "aux").intern();
  }

  /** A voter of default priority. */
  public static ServerConfig voter(int serverId, String endpoint, String aux) {
    return new ServerConfig(serverId, 0, endpoint, aux, false, false, 1);
  }

  /** Whether this member counts for elections and commits. */
  public boolean isVoter() {
    return !learner && !newJoiner;
  }

  /** The same member as a voter. */
  public ServerConfig asVoter() {
    return new ServerConfig(serverId, dcId, endpoint, aux, false, false, priority);
  }

  /** The same member, without a vote until it has caught up. */
  public ServerConfig asNewJoiner() {
    return new ServerConfig(serverId, dcId, endpoint, aux, learner, true, priority);
  }

  /** The same member as a learner. */
  public ServerConfig asLearner() {
    return new ServerConfig(serverId, dcId, endpoint, aux, true, false, priority);
  }

  /** Returns the same member with its node. */
  public ServerConfig withAux(String newAux) {
    return new ServerConfig(serverId, dcId, endpoint, newAux, learner, newJoiner, priority);
  }

  /** The same member with another priority. */
  public ServerConfig withPriority(int newPriority) {
    return new ServerConfig(serverId, dcId, endpoint, aux, learner, newJoiner, newPriority);
  }
}
