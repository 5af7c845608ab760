package io.multiraft.node.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.multiraft.node.RaftException;
import io.multiraft.node.etcd.transport.AbortableCall;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.port.tls.GroupCertificate;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closes running calls whose client may no longer use the group: because the group has a new owner,
 * is closed to clients, no longer accepts the client or its certificate, or no longer has users,
 * whom such a certificate names; and streams of a member that was removed. Checked for each message
 * in both directions, and periodically for idle calls.
 */
final class GroupCallGuard implements ServerInterceptor {
  /** Ends a running request: a refusal would tell the client that nothing was done. */
  private static final Status UNKNOWN_OUTCOME =
      Status.UNAVAILABLE.withDescription(
          "etcdserver: the client lost access during the request; a write may have been applied");

  private final Set<Call<?, ?>> activeCalls = ConcurrentHashMap.newKeySet();
  private volatile PeerTls tls;

  /** Checks client certificates. */
  void enableTls(PeerTls with) {
    tls = with;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> client, Metadata headers, ServerCallHandler<Q, R> next) {
    GroupEndpoint group = CallContext.GROUP.get();
    if (group == null) {
      return next.startCall(client, headers); // not for a group
    }
    boolean isStream = client.getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY;
    Optional<NamedClientCheck> named =
        Caller.current().client().map(known -> new NamedClientCheck(group, known, isStream));
    Call<Q, R> call = new Call<>(client, group, certificate(headers), isUserOnly(headers), named);
    if (!call.checkAccess()) {
      return new ServerCall.Listener<>() {};
    }
    ServerCall.Listener<Q> listener = next.startCall(call, headers);
    activeCalls.add(call); // not before: without a listener, nothing would remove it
    return call.new GuardedListener(listener);
  }

  /** Closes idle calls without access; called periodically. */
  void closeRevokedCalls() {
    activeCalls.forEach(Call::checkAccess);
  }

  /**
   * Returns the certificate of a client that is restricted to one group. For forwarded calls, the
   * other node sends it.
   */
  private static Optional<GroupCertificate> certificate(Metadata headers) {
    Identity identity = CallContext.ORIGIN.get().identity();
    if (identity instanceof Identity.GroupClient client) {
      return Optional.of(client.certificate());
    }
    return identity instanceof Identity.Node
        ? Optional.ofNullable(headers.get(ForwardHeaders.CERTIFICATE)).map(GroupCertificate::parse)
        : Optional.empty();
  }

  /**
   * Whether the client's certificate has no role, so that it opens only groups with users. For
   * forwarded calls, the other node says so.
   */
  private static boolean isUserOnly(Metadata headers) {
    Identity identity = CallContext.ORIGIN.get().identity();
    return identity instanceof Identity.Stranger
        || (identity instanceof Identity.Node && headers.containsKey(ForwardHeaders.USER_ONLY));
  }

  private boolean isAccepted(Optional<GroupCertificate> certificate, String groupUid) {
    return certificate.isEmpty() || tls == null || tls.opens(certificate.get(), groupUid);
  }

  /** Whether a call is neither a stream nor a wait for a lock or an election. */
  private static boolean isShort(MethodDescriptor<?, ?> method) {
    return method.getType() == MethodDescriptor.MethodType.UNARY
        && !isSame(method, LockGrpc.getLockMethod())
        && !isSame(method, ElectionGrpc.getCampaignMethod());
  }

  private static boolean isSame(MethodDescriptor<?, ?> one, MethodDescriptor<?, ?> other) {
    return one.getFullMethodName().equals(other.getFullMethodName());
  }

  private final class Call<Q, R> extends AbortableCall<Q, R> {
    private final GroupEndpoint group;
    private final Optional<GroupCertificate> certificate;
    private final boolean userOnly;
    private final Optional<NamedClientCheck> named;
    private final String groupUid;

    /** Whether the service has the whole request, and so may have executed it. */
    private volatile boolean started;

    Call(
        ServerCall<Q, R> client,
        GroupEndpoint group,
        Optional<GroupCertificate> certificate,
        boolean userOnly,
        Optional<NamedClientCheck> named) {
      super(client);
      this.group = group;
      this.userOnly = userOnly;
      this.certificate = certificate;
      this.named = named;
      this.groupUid = group.server().outline().uid();
    }

    /** Whether the client may still use the group; closes the call if not. */
    private boolean checkAccess() {
      Optional<Status> why = revocationReason();
      why.ifPresent(this::revoke);
      return why.isEmpty();
    }

    private Optional<Status> revocationReason() {
      String now = group.server().outline().uid();
      if (!now.equals(groupUid)) {
        return Optional.of(
            group.isClosed()
                ? GroupRouter.groupClosed(group).getStatus()
                : Status.FAILED_PRECONDITION.withDescription(
                    "group " + group.qualifiedName() + " now belongs to another RaftGroup"));
      }
      if (!isShort(getMethodDescriptor()) && (group.isRemoved() || isRenewingAtStoppedMember())) {
        return Optional.of(GrpcStatus.STOPPED); // a watch or a lock would wait in vain
      }
      if (userOnly && !group.store().auth().isEnabled() && !isDisablingAuth()) {
        return Optional.of(withoutUsers());
      }
      return isAccepted(certificate, now)
          ? named.flatMap(client -> client.refusal(now))
          : Optional.of(
              Status.PERMISSION_DENIED.withDescription(
                  "the client certificate was revoked, or is for a former group "
                      + group.qualifiedName()
                      + ": use the current one in the group's client Secret"));
    }

    /** Clients leave such a stream open when their leases have ended, and it keeps the store. */
    private boolean isRenewingAtStoppedMember() {
      return isSame(getMethodDescriptor(), LeaseGrpc.getLeaseKeepAliveMethod())
          && group.store().isClosed();
    }

    /** A member that has just started may not have applied the group's users yet. */
    private Status withoutUsers() {
      try {
        boolean known =
            group.server().outline().caughtUp() && !group.restoredStore().auth().isEnabled();
        return known
            ? Status.PERMISSION_DENIED.withDescription(
                "the client certificate has no role, and authentication is not enabled in group "
                    + group.qualifiedName())
            : GrpcStatus.ACCESS_UNKNOWN;
      } catch (RaftException e) {
        return GrpcStatus.of(e).getStatus();
      }
    }

    /** Such a call ends its own client's access. Its response has no data. */
    private boolean isDisablingAuth() {
      return started && isSame(getMethodDescriptor(), AuthGrpc.getAuthDisableMethod());
    }

    /** Returns false if the call was revoked first. */
    private synchronized boolean tryStart() {
      started = !isAborted();
      return started;
    }

    private synchronized void revoke(Status status) {
      abort(started && isShort(getMethodDescriptor()) ? UNKNOWN_OUTCOME : status);
    }

    @Override
    public synchronized void sendMessage(R message) {
      if (checkAccess()) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      activeCalls.remove(this);
      super.close(status, trailers);
    }

    private final class GuardedListener extends ServiceListener {
      GuardedListener(ServerCall.Listener<Q> service) {
        super(service);
      }

      @Override
      public void onMessage(Q message) {
        if (checkAccess()) {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (tryStart()) {
          super.onHalfClose();
        }
      }

      @Override
      public void onCancel() {
        activeCalls.remove(Call.this);
        super.onCancel();
      }

      @Override
      public void onComplete() {
        activeCalls.remove(Call.this);
        super.onComplete();
      }
    }
  }
}
