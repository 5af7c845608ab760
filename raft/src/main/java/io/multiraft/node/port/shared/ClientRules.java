package io.multiraft.node.port.shared;

import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Decides what clients, which are not members, may request (wire protocol, section 12.3).
 *
 * @param offered whether clients may use groups; otherwise they may only request information about
 *     them
 * @param groups finds a group of this node
 * @param tls checks certificates for groups; empty without TLS
 */
public record ClientRules(
    boolean offered, IntFunction<Optional<KnownGroup>> groups, Optional<? extends PeerTls> tls) {
  /**
   * A group of this node.
   *
   * @param name {@code <group>.<namespace>}
   * @param uid its owner's
   * @param takesClients whether its owner allows clients
   */
  public record KnownGroup(String name, String uid, boolean takesClients) {}

  /** Allows no clients. */
  public static final ClientRules NONE =
      new ClientRules(false, group -> Optional.empty(), Optional.empty());

  /** Whether a client with this identity may send this request. */
  boolean allow(Identity identity, RequestFrame request) {
    boolean isQuestion = request.type() == MessageType.GROUP_INFO_REQUEST;
    if (!offered && !isQuestion) {
      return false;
    }
    Optional<KnownGroup> group = groups.apply(request.groupId());
    if (group.isEmpty()) {
      return identity.onlyGroup().isEmpty();
    }
    return (isQuestion || group.get().takesClients()) && opens(identity, group.get());
  }

  private boolean opens(Identity identity, KnownGroup group) {
    if (identity instanceof Identity.NamedClient) {
      return false; // only key-value stores know clients by name, and serve none here
    }
    return !(identity instanceof Identity.GroupClient client)
        || (client.onlyGroup().equals(Optional.of(group.name()))
            && tls.map(known -> known.opens(client.certificate(), group.uid())).orElse(true));
  }

  /**
   * Returns a responder that withholds the response if the group's owner has changed since the
   * request.
   */
  Responder forCurrentOwner(RequestFrame request, Responder client) {
    Optional<KnownGroup> group = groups.apply(request.groupId());
    return group.isEmpty() ? client : new OwnersResponder(request, group, client);
  }

  private final class OwnersResponder implements Responder {
    private final RequestFrame request;
    private final Optional<KnownGroup> before;
    private final Responder client;

    OwnersResponder(RequestFrame request, Optional<KnownGroup> before, Responder client) {
      this.request = request;
      this.before = before;
      this.client = client;
    }

    @Override
    public void respond(ResponseFrame response) {
      if (response.isRefusal() || isStillOwner()) {
        client.respond(response);
      } else if (request.type() == MessageType.CLIENT_REQUEST) { // it may be written
        client.respond(response.rejected(ResultCode.CANCELLED, "the group's owner has changed"));
      } else {
        client.respond(ResponseFrame.refusal(request, ResultCode.FORBIDDEN));
      }
    }

    private boolean isStillOwner() {
      Optional<KnownGroup> now = groups.apply(request.groupId());
      return now.equals(before) // mostly the same object, which then need not be loaded
          || now.map(KnownGroup::uid).equals(before.map(KnownGroup::uid));
    }

    @Override
    public void drop() {
      client.drop();
    }
  }
}
