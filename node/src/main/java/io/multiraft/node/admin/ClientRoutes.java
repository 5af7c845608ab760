package io.multiraft.node.admin;

import io.grpc.StatusRuntimeException;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.kv.ClientList;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.NamedClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The route for the clients that a group knows by name. */
final class ClientRoutes {
  /** The clients of a group. */
  record SetClients(String uid, String version, List<Client> clients) {
    ClientList toList() {
      if (uid == null || version == null || clients == null || clients.contains(null)) {
        throw new IllegalArgumentException("uid, version or clients is missing");
      }
      return ClientList.of(uid, version, clients.stream().map(Client::toNamed).toList());
    }
  }

  /**
   * One of them. What it may do has no default, so that nobody gets more by a typing error.
   *
   * @param uid that its certificates must have; null for any
   * @param prefixes null for all keys
   */
  record Client(String name, String uid, String access, List<String> prefixes) {
    private NamedClient toNamed() {
      boolean readOnly = "ReadOnly".equals(access);
      if (!readOnly && !"ReadWrite".equals(access)) {
        throw new IllegalArgumentException("clients[].access must be ReadOnly or ReadWrite");
      }
      if (name == null || (prefixes != null && (prefixes.isEmpty() || prefixes.contains(null)))) {
        throw new IllegalArgumentException(
            "clients[] need a name, and at least one prefix if there are prefixes");
      }
      return NamedClient.of(
          name, uid == null ? "" : uid, readOnly, prefixes == null ? List.of() : prefixes);
    }
  }

  private final GroupLookup lookup;
  private final Optional<ReleaseCheck> releases;

  ClientRoutes(GroupLookup lookup, Optional<ReleaseCheck> releases) {
    this.lookup = lookup;
    this.releases = releases;
  }

  /** {@code POST /v1/groups/{id}/clients}. */
  CompletionStage<Reply> set(AdminRequest request) {
    SetClients body = Documents.read(request.body(), SetClients.class);
    ClientList clients = body.toList();
    RaftServer server = lookup.member(request.groupId(), body.uid());
    if (!(server.stateMachine() instanceof KeyValueStateMachine) || releases.isEmpty()) {
      throw new ProblemException(
          409, "no-clients", "group " + request.groupId() + " has no clients of etcd's API here");
    }
    return server
        .readBarrier() // to know the clients that the group has now
        .thenCompose(
            upToDate ->
                clients.isEmpty() && !hasClients(server)
                    ? CompletableFuture.completedFuture(null)
                    : replace(server, releases.get(), clients))
        .handle((done, failure) -> reply(request, failure));
  }

  private static boolean hasClients(RaftServer server) {
    return !((KeyValueStateMachine) server.stateMachine()).auth().clients().isEmpty();
  }

  /** Members of older releases would stop at the command, also if it has no clients. */
  private static CompletableFuture<Void> replace(
      RaftServer server, ReleaseCheck releases, ClientList clients) {
    return releases
        .requireNamedClients(server)
        .thenCompose(known -> server.append(new KvCommand.SetClients(clients).encode()))
        .thenCompose(committed -> server.readBarrier()); // this follower may not have applied it
  }

  private Reply reply(AdminRequest request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof StatusRuntimeException refusal) {
      throw new ProblemException(503, "clients-not-set", refusal.getStatus().getDescription());
    } else if (cause instanceof RaftException) {
      throw new ProblemException(503, "clients-not-set", cause.getMessage());
    } else if (cause != null) {
      throw new CompletionException(cause);
    }
    return Reply.json(200, lookup.document(request.groupId()));
  }
}
