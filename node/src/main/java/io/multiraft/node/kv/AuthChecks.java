package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.List;
import java.util.Optional;

/**
 * Whether a user may make a request, by the same rules as etcd. Two are stricter, since etcd lets
 * users see and change keys there that they have no permission for: nested transactions are checked
 * like others, and so are previous values that a put in a transaction returns.
 *
 * <p>A client that the group knows by name must also be allowed to make the request itself, whoever
 * has logged in.
 */
public final class AuthChecks {
  private static final ByteString ONE_KEY = ByteString.EMPTY;

  private final AuthState auth;
  private final Optional<String> user;

  /** Empty for clients with the certificate of the whole group, and for nodes. */
  private final Optional<NamedClient> client;

  /**
   * @param user empty if the client has not logged in
   * @param certificate of a client that the group should know by name
   * @throws KvException if the group does not know it
   */
  public AuthChecks(AuthState auth, Optional<String> user, Optional<ClientId> certificate)
      throws KvException {
    this.auth = auth;
    this.user = user;
    this.client =
        certificate.isPresent()
            ? Optional.of(auth.clients().require(certificate.get()))
            : Optional.empty();
  }

  private void requireRead(ByteString key, ByteString rangeEnd) throws KvException {
    require(client.isEmpty() || client.get().mayRead(KeyRange.of(key, rangeEnd)));
    auth.requireRead(user, key, rangeEnd);
  }

  private void requireWrite(ByteString key, ByteString rangeEnd) throws KvException {
    require(mayWrite(KeyRange.of(key, rangeEnd)));
  }

  private boolean mayWrite(KeyRange keys) throws KvException {
    return (client.isEmpty() || client.get().mayWrite(keys)) && auth.mayWrite(user, keys);
  }

  private static void require(boolean permitted) throws KvException {
    if (!permitted) {
      throw new KvException(KvError.PERMISSION_DENIED);
    }
  }

  /** Throws if the request reads a key that the user may not read. */
  public void check(RangeRequest request) throws KvException {
    requireRead(request.getKey(), request.getRangeEnd());
  }

  void check(PutRequest request, LeaseTable leases) throws KvException {
    requireWrite(request.getKey(), ONE_KEY);
    checkLease(request.getLease(), leases);
    if (request.getPrevKv()) {
      requireRead(request.getKey(), ONE_KEY);
    }
  }

  /**
   * Whoever uses a lease decides when its keys are deleted, so it must be allowed to write them.
   */
  void checkLease(long lease, LeaseTable leases) throws KvException {
    Optional<Lease> found = leases.find(lease);
    if (found.isEmpty() || found.get().keys().isEmpty() || mayWrite(found.get().span())) {
      return; // there may be many keys, so they are not checked without need
    }
    for (ByteString key : found.get().keys()) {
      requireWrite(key, ONE_KEY);
    }
  }

  void check(DeleteRangeRequest request) throws KvException {
    requireWrite(request.getKey(), request.getRangeEnd());
    if (request.getPrevKv()) {
      requireRead(request.getKey(), request.getRangeEnd());
    }
  }

  /** Throws if the request may read or write a key without permission in either branch. */
  public void check(TxnRequest request) throws KvException {
    for (Compare compare : request.getCompareList()) {
      requireRead(compare.getKey(), compare.getRangeEnd());
    }
    check(request.getSuccessList());
    check(request.getFailureList());
  }

  private void check(List<RequestOp> ops) throws KvException {
    for (RequestOp op : ops) {
      switch (op.getRequestCase()) {
        case REQUEST_RANGE -> check(op.getRequestRange());
        case REQUEST_PUT -> {
          PutRequest put = op.getRequestPut();
          requireWrite(put.getKey(), ONE_KEY);
          if (put.getPrevKv()) {
            requireRead(put.getKey(), ONE_KEY);
          }
        }
        case REQUEST_DELETE_RANGE -> check(op.getRequestDeleteRange());
        case REQUEST_TXN -> check(op.getRequestTxn());
        case REQUEST_NOT_SET -> {
          // refused elsewhere
        }
      }
    }
  }

  /** For changes that concern the whole group: throws unless the user has the role root. */
  public void requireRoot() throws KvException {
    requireUnlimitedClient();
    auth.requireRoot(user);
  }

  /** The same for what reads all keys. */
  public void requireRootForAllKeys() throws KvException {
    require(client.isEmpty() || client.get().hasAllKeys());
    auth.requireRoot(user);
  }

  /** The same for what shows no key, so that it is open to every client. */
  public void requireRootUser() throws KvException {
    auth.requireRoot(user);
  }

  /** For changes that need no user: throws if the client may change nothing. */
  void requireWritingClient() throws KvException {
    require(client.isEmpty() || !client.get().readOnly());
  }

  /** For changes of the whole group that need no user: throws if the client is limited. */
  void requireUnlimitedClient() throws KvException {
    require(client.isEmpty() || client.get().isUnlimited());
  }

  /** Throws unless the client has logged in and may read all these keys of a lease. */
  public void checkKeys(List<ByteString> keys) throws KvException {
    if (auth.isEnabled() && user.isEmpty()) {
      throw new KvException(KvError.USER_EMPTY);
    }
    for (ByteString key : keys) {
      requireRead(key, ONE_KEY);
    }
  }
}
