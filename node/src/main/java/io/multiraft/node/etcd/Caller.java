package io.multiraft.node.etcd;

import io.grpc.Metadata;
import io.multiraft.node.etcd.forward.CallForwarder;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.kv.AuthChecks;
import io.multiraft.node.kv.AuthState;
import io.multiraft.node.kv.ClientId;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvResult;
import io.multiraft.node.kv.NamedClient;
import io.multiraft.node.port.tls.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Who makes a call, in groups that have authentication enabled. Which user that is gets found out
 * when the call is executed, because users may change while it waits.
 *
 * @param token from the call's metadata, if the client has logged in
 * @param startSeconds when the call began; the token must not have expired then, but may later,
 *     since clients keep a stream for as long as they run
 * @param certifiedUser the user whom the client's certificate names, if there is no token
 * @param client the client that its certificate names, if the group has to know it; limits what
 *     each user may do
 */
record Caller(
    Optional<String> token,
    long startSeconds,
    Optional<String> certifiedUser,
    Optional<ClientId> client) {
  static final Caller UNKNOWN = new Caller(Optional.empty(), 0, Optional.empty(), Optional.empty());

  Caller {
    Objects.requireNonNull(token, "token");
    Objects.requireNonNull(certifiedUser, "certifiedUser");
    Objects.requireNonNull(client, "client");
  }

  /** Returns the caller of a call that is about to start. */
  static Caller of(Metadata headers, ConnectionOrigin origin) {
    Optional<String> token = CallHeaders.token(headers);
    long now = AuthTokens.nowSeconds();
    if (!(origin.identity() instanceof Identity.Node)) {
      return new Caller(token, now, origin.certifiedUser(), CallForwarder.clientOf(origin));
    }
    byte[] forwarded = headers.get(ForwardHeaders.CERTIFIED_USER);
    return new Caller(
        token,
        now,
        Optional.ofNullable(forwarded).map(name -> new String(name, StandardCharsets.UTF_8)),
        Optional.ofNullable(headers.get(ForwardHeaders.CLIENT)).map(ClientId::parse));
  }

  /** Returns the caller of the current call. */
  static Caller current() {
    return CallContext.CALLER.get();
  }

  /** A permission that a read needs. */
  interface Permission {
    void require(AuthChecks checks) throws KvException;
  }

  /** A read of the applied state. */
  interface Read<T> {
    T run() throws KvException;
  }

  /**
   * Executes a read that needs a permission. If users or roles change meanwhile, the read may have
   * seen what was written after the change, so the permission is checked again.
   */
  <T> T read(KeyValueStateMachine store, Permission permission, Read<T> read) throws KvException {
    AuthState auth = store.auth();
    permission.require(checks(auth));
    T result = read.run();
    if (store.auth() != auth) {
      permission.require(checks(store));
    }
    return result;
  }

  /** Returns what the caller may do according to the applied state. */
  AuthChecks checks(KeyValueStateMachine store) throws KvException {
    return checks(store.auth());
  }

  AuthChecks checks(AuthState auth) throws KvException {
    return new AuthChecks(auth, auth.isEnabled() ? user(auth) : Optional.empty(), client);
  }

  /** Throws if the client may not read all keys; for what is open to every user. */
  void requireAllKeys(KeyValueStateMachine store) throws KvException {
    if (client.isPresent()
        && !store.auth().clients().find(client.get()).map(NamedClient::hasAllKeys).orElse(false)) {
      throw new KvException(KvError.PERMISSION_DENIED);
    }
  }

  /** Whether the client may change nothing, according to the applied state. */
  boolean isReadOnly(GroupEndpoint group) {
    return client
        .flatMap(group.store().auth().clients()::find)
        .map(NamedClient::readOnly)
        .orElse(false);
  }

  Optional<String> user(AuthState auth) throws KvException {
    if (token.isEmpty()) {
      return certifiedUser.filter(name -> auth.user(name).isPresent());
    }
    Optional<String> user = AuthTokens.verify(auth, token.get(), startSeconds);
    if (user.isEmpty()) {
      throw new KvException(KvError.INVALID_TOKEN);
    }
    return user;
  }

  /**
   * Proposes a command in the caller's name; its permissions are checked when it is applied. If
   * nobody knows the caller, this member may not have applied the latest users yet, so it catches
   * up and tries once more.
   */
  CompletableFuture<byte[]> append(GroupEndpoint group, KvCommand command) {
    return propose(group, command)
        .thenCompose(
            result ->
                isUnknownCaller(result)
                    ? group
                        .server()
                        .readBarrier()
                        .thenCompose(upToDate -> proposeAgain(group, command, result))
                    : CompletableFuture.completedFuture(result));
  }

  private static boolean isUnknownCaller(byte[] result) {
    return KvResult.isRefusal(result, KvError.USER_EMPTY)
        || KvResult.isRefusal(result, KvError.INVALID_TOKEN);
  }

  private CompletableFuture<byte[]> propose(GroupEndpoint group, KvCommand command) {
    AuthState auth = group.store().auth();
    if (!auth.isEnabled()) {
      return appendForAnyUser(group, command);
    }
    try {
      Optional<String> user = user(auth);
      KvCommand named = user.isPresent() ? new KvCommand.AsUser(user.get(), command) : command;
      return appendForAnyUser(group, named);
    } catch (KvException e) {
      return CompletableFuture.completedFuture(KvResult.refusal(e.error()));
    }
  }

  /** Proposes a command that is open to every user, but perhaps not to the client. */
  CompletableFuture<byte[]> appendForAnyUser(GroupEndpoint group, KvCommand command) {
    group.store().noteWriteOfClient();
    if (client.isEmpty()) {
      return group.server().append(command.encode());
    }
    byte[] named = new KvCommand.AsClient(client.get(), command).encode();
    if (!isReadOnly(group)) {
      return group.server().append(named);
    }
    // refused without an entry in the log, unless this member lags behind a change of its access
    return group
        .server()
        .readBarrier()
        .thenCompose(
            upToDate ->
                isReadOnly(group)
                    ? CompletableFuture.completedFuture(KvResult.refusal(KvError.PERMISSION_DENIED))
                    : group.server().append(named));
  }

  private CompletableFuture<byte[]> proposeAgain(
      GroupEndpoint group, KvCommand command, byte[] refusal) {
    AuthState auth = group.store().auth();
    try {
      if (auth.isEnabled() && user(auth).isPresent()) {
        return propose(group, command);
      }
    } catch (KvException e) {
      // still unknown
    }
    return CompletableFuture.completedFuture(refusal);
  }
}
