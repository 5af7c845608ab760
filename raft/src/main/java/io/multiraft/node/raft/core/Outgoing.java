package io.multiraft.node.raft.core;

import java.util.Objects;

/**
 * A message for another member of the same group.
 *
 * @param toServerId the receiver's server id
 * @param message the message; a {@link RaftMessage.NoAnswer} is not sent but tells the transport
 *     that the request with this correlation is ignored
 */
public record Outgoing(int toServerId, RaftMessage message) {
  public Outgoing {
    Objects.requireNonNull(message, "message");
  }
}
