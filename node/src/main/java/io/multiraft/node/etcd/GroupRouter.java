package io.multiraft.node.etcd;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.etcd.forward.CallForwarder;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.port.tls.Identity;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Authenticates calls and finds their group. The first match counts: the group that the connection
 * is bound to (by client certificate, PROXY header or TLS host name), the metadata key {@code
 * multiraft-group}, the authority, the node's default group. On a bound connection, calls that name
 * another group are denied.
 */
public final class GroupRouter implements ServerInterceptor {
  private static final String WAYS =
      "choose a group with the metadata key multiraft-group (<group>.<namespace>, <group> or a"
          + " group id), with an authority (host name) <group>.<namespace>, or through a forwarded"
          + " port that belongs to one group";

  private static final String BOUND =
      "the client certificate or the authority in a PROXY header binds this connection to it";

  private static final String NO_GROUP =
      "this request names no group: connect to a host name <group>.<namespace> in place of an IP"
          + " address, send the metadata key multiraft-group, or start the node with"
          + " --default-group";

  /** Services of the node, open to all clients like the other probes. */
  private static final Set<String> OPEN_SERVICES =
      Set.of(HealthGrpc.SERVICE_NAME, ServerReflectionGrpc.SERVICE_NAME);

  /** {@code *.localhost} resolves to the loopback address (RFC 6761). */
  private static final Optional<String> LOCALHOST = Optional.of("localhost");

  private static final Pattern GROUP_AT_LOCALHOST =
      Pattern.compile("[^.]+\\.localhost\\.?(:[0-9]+)?", Pattern.CASE_INSENSITIVE);

  private final GroupResolver resolver;
  private final EtcdServerConfig config;
  private final String clusterNamespace;
  private final ServedGroups servedGroups;
  private final CallForwarder forwarder;

  /**
   * @param forwarding forwards calls for groups without a member on this node
   */
  public GroupRouter(GroupResolver resolver, EtcdServerConfig config, CallForwarder forwarding) {
    this.resolver = resolver;
    this.forwarder = forwarding;
    this.config = config;
    this.clusterNamespace = config.clusterNamespace();
    this.servedGroups = new ServedGroups(clusterNamespace);
    resolver.failedAtStart().forEach(servedGroups::add);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (OPEN_SERVICES.contains(call.getMethodDescriptor().getServiceName())) {
      return next.startCall(call, headers);
    }
    Attributes connection = call.getAttributes();
    Optional<String> forwardedFor = Optional.ofNullable(headers.get(ForwardHeaders.FORWARDED));
    try {
      ConnectionOrigin origin = authenticate(connection, forwardedFor.isPresent());
      Optional<String> own =
          forwardedFor.isPresent()
              ? forwardedFor.filter(group -> !group.equals(ForwardHeaders.ANY_GROUP))
              : boundGroup(origin);
      Optional<String> metadata = Optional.ofNullable(headers.get(CallHeaders.GROUP));
      // a client restricted to one group must not learn from host names whether others exist
      Optional<String> authority =
          forwardedFor.isPresent() || origin.identity().onlyGroup().isPresent()
              ? Optional.empty()
              : Optional.ofNullable(call.getAuthority());
      GroupEndpoint group;
      try {
        group = selectGroup(own, metadata, authority);
      } catch (GroupNotHereException e) {
        if (forwardedFor.isPresent() || !canForward(call.getMethodDescriptor())) {
          throw e;
        }
        connection.get(ConnectionRegistry.GO_AWAY).groupMoved(e.group());
        return forwarder.forward(call, headers, own, e.group(), e.getStatus());
      }
      if (leavesToOthers(group, call.getMethodDescriptor())) {
        Optional<ServerCall.Listener<Q>> passedOn =
            forwardedFor.isEmpty()
                ? forwardWhileLoading(call, headers, own, group)
                : refuseWhileLoading(call, headers, group);
        if (passedOn.isPresent()) {
          return passedOn.get();
        }
      }
      connection
          .get(ConnectionRegistry.GO_AWAY)
          .recordCall(group.server().groupId(), group::qualifiedName);
      Caller caller = Caller.of(headers, origin);
      Optional<Status> ifLeaderless =
          LeaderWatchdog.ifLeaderless(call.getMethodDescriptor(), headers, caller);
      if (ifLeaderless.isPresent() && group.server().outline().leaderServerId().isEmpty()) {
        throw ifLeaderless.get().asException();
      }
      Context context =
          Context.current()
              .withValues(
                  CallContext.GROUP,
                  group,
                  CallContext.ORIGIN,
                  origin,
                  CallContext.IF_LEADERLESS,
                  ifLeaderless)
              .withValues(
                  CallContext.EXECUTOR,
                  connection.get(ConnectionRegistry.EXECUTOR),
                  CallContext.SHORT_TASKS,
                  connection.get(ConnectionRegistry.SHORT_TASKS),
                  CallContext.UNREAD_RESPONSES,
                  connection.get(ConnectionRegistry.UNREAD_RESPONSES),
                  CallContext.CALLER,
                  caller);
      return Contexts.interceptCall(context, call, headers, next);
    } catch (StatusException e) {
      if (forwardedFor.isPresent() && e instanceof GroupNotHereException) {
        return refuse(call, e.getStatus(), ForwardHeaders.NOT_HERE);
      }
      if (forwardedFor.isEmpty() && GrpcStatus.STOPPED.equals(e.getStatus())) {
        // before the response, so that the client retries on another connection
        connection.get(ConnectionRegistry.GO_AWAY).send();
      }
      call.close(e.getStatus(), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  /** Returns empty if the client's call is to wait for the own member. */
  private <Q, R> Optional<ServerCall.Listener<Q>> forwardWhileLoading(
      ServerCall<Q, R> call, Metadata headers, Optional<String> own, GroupEndpoint group) {
    String id = Integer.toUnsignedString(group.server().groupId());
    if (!forwarder.findsSoon(id) && group.hasData()) {
      return Optional.empty();
    }
    return Optional.of(
        forwarder.forward(
            new RevisionNotingCall<>(call, group.store()), headers, own, id, GrpcStatus.STOPPED));
  }

  /** Returns empty if the other node's call is to wait for the own member. */
  private static <Q> Optional<ServerCall.Listener<Q>> refuseWhileLoading(
      ServerCall<Q, ?> call, Metadata headers, GroupEndpoint group) {
    if (!group.hasData()) {
      return Optional.of(refuse(call, GrpcStatus.STOPPED, ForwardHeaders.NOT_HERE));
    }
    return headers.containsKey(ForwardHeaders.SEARCH)
        ? Optional.of(refuse(call, GrpcStatus.STOPPED, ForwardHeaders.LOADING))
        : Optional.empty();
  }

  /** Ends the call of another node, with a trailer that says why. */
  private static <Q> ServerCall.Listener<Q> refuse(
      ServerCall<Q, ?> call, Status status, Metadata.Key<String> reason) {
    Metadata trailers = new Metadata();
    trailers.put(reason, "1");
    call.close(status, trailers);
    return new ServerCall.Listener<>() {};
  }

  /**
   * @param forwarded whether the call was forwarded, which only nodes may do. Without TLS, nodes
   *     and clients cannot be distinguished
   */
  private ConnectionOrigin authenticate(Attributes attributes, boolean forwarded)
      throws StatusException {
    ConnectionOrigin origin = attributes.get(ConnectionRegistry.ORIGIN);
    if (origin == null) {
      throw Status.UNAVAILABLE.withDescription("the connection is closing").asException();
    }
    Identity identity = origin.identity();
    boolean byNode =
        forwarded
            && (identity instanceof Identity.Node
                || (identity instanceof Identity.PlainText && origin.boundGroup().isEmpty()));
    Optional<String> whyNot =
        identity instanceof Identity.Node && byNode
            ? Optional.empty()
            : config.whyNoClient(identity);
    if (whyNot.isPresent()) {
      throw Status.UNAUTHENTICATED.withDescription(whyNot.get()).asException();
    }
    if (forwarded && !byNode) {
      throw Status.PERMISSION_DENIED
          .withDescription("only nodes may forward calls: do not set multiraft-forwarded")
          .asException();
    }
    return origin;
  }

  /**
   * Returns the group that the connection is bound to. The certificate and the PROXY header must
   * not name different groups; the TLS host name is used only if neither names one.
   */
  private Optional<String> boundGroup(ConnectionOrigin origin) throws StatusException {
    Optional<String> certified = origin.identity().onlyGroup();
    Optional<String> proxied = origin.boundGroup();
    if (certified.isPresent()
        && proxied.isPresent()
        && !isSameName(certified.get(), proxied.get())) {
      throw permissionDenied(certified.get(), proxied.get());
    }
    return certified.or(() -> proxied).or(() -> groupOf(origin.serverName()));
  }

  private boolean isSameName(String one, String other) {
    return one.equals(other)
        || lookUp(one).map(group -> isSame(group, lookUp(other))).orElse(false);
  }

  /**
   * Returns the group of a TLS host name; empty for other names, such as those of nodes or the
   * cluster's Service.
   */
  private Optional<String> groupOf(Optional<String> serverName) {
    return serverName
        .flatMap(GroupName::ofAuthority)
        .filter(name -> find(name).isPresent() || servedGroups.contains(name))
        .map(name -> name.qualified(clusterNamespace));
  }

  /**
   * Finds the group of a call.
   *
   * @throws StatusException with a description that tells the user what to do
   */
  GroupEndpoint selectGroup(
      Optional<String> bound, Optional<String> metadata, Optional<String> authority)
      throws StatusException {
    GroupEndpoint group = findNamed(bound, metadata, authority);
    if (group.isClosed()) {
      throw groupClosed(group);
    }
    if (group.server().outline().state() == GroupStatus.State.FAILED || group.isRemoved()) {
      throw new GroupNotHereException(GrpcStatus.STOPPED, group.qualifiedName());
    }
    servedGroups.add(group);
    return group;
  }

  private boolean canForward(MethodDescriptor<?, ?> method) {
    return forwarder.knowsOtherNodes() && method.getType() != MethodDescriptor.MethodType.UNKNOWN;
  }

  /** Receiving or loading a group's data may take minutes, and other members can answer now. */
  private boolean leavesToOthers(GroupEndpoint group, MethodDescriptor<?, ?> method) {
    return group.isLoading()
        && canForward(method)
        && !isAboutMember(method)
        && !(group.hasData() && group.server().outline().members().size() == 1);
  }

  /** {@link MemberReleases} asks each member with AuthStatus. */
  private static boolean isAboutMember(MethodDescriptor<?, ?> method) {
    return MaintenanceGrpc.SERVICE_NAME.equals(method.getServiceName())
        || AuthStatus.METHOD.getFullMethodName().equals(method.getFullMethodName());
  }

  private GroupEndpoint findNamed(
      Optional<String> bound, Optional<String> metadata, Optional<String> authority)
      throws StatusException {
    if (bound.isPresent()) {
      return selectBound(bound.get(), metadata, authority);
    }
    if (metadata.isPresent()) {
      return lookUp(metadata.get()).orElseThrow(() -> notFound(metadata.get()));
    }
    Optional<GroupName> named = authority.flatMap(this::nameOfHost);
    Optional<GroupEndpoint> found = named.flatMap(this::find);
    if (found.isPresent()) {
      return found.get();
    }
    boolean isGone = named.isPresent() && servedGroups.contains(named.get());
    Optional<DefaultGroup> byDefault =
        config.defaultGroup().filter(group -> !isGone && group.serves(authority.orElse("")));
    if (byDefault.isPresent()) {
      String group = byDefault.get().group();
      return lookUp(group).orElseThrow(() -> notFound(group));
    }
    if (named.isEmpty()) {
      throw Status.INVALID_ARGUMENT.withDescription(NO_GROUP).asException();
    }
    throw notFound(named.get().toString());
  }

  /** Returns the group that a host name means: {@code <group>.localhost} is {@code <group>}. */
  private Optional<GroupName> nameOfHost(String authority) {
    return GroupName.ofAuthority(authority)
        .map(
            name ->
                name.namespace().equals(LOCALHOST) // spares most calls the pattern
                        && GROUP_AT_LOCALHOST.matcher(authority).matches()
                        && find(name).isEmpty()
                    ? new GroupName(name.name(), Optional.empty())
                    : name);
  }

  private GroupEndpoint selectBound(
      String bound, Optional<String> metadata, Optional<String> authority) throws StatusException {
    Optional<GroupEndpoint> here = lookUp(bound);
    if (metadata.isPresent() && !isSame(here, bound, metadata.get())) {
      throw permissionDenied(bound, metadata.get());
    }
    GroupEndpoint group = here.orElseThrow(() -> notFound(bound, BOUND));
    // host names that match no group, such as localhost, are ignored
    Optional<GroupEndpoint> byAuthority =
        authority.flatMap(text -> GroupName.ofAuthority(text)).flatMap(this::find);
    if (byAuthority.isPresent() && !isSame(group, byAuthority)) {
      throw permissionDenied(bound, byAuthority.get().qualifiedName());
    }
    return group;
  }

  /**
   * Whether both name the same group. An id cannot be compared with the name of a group that is not
   * on this node, and is accepted.
   */
  private boolean isSame(Optional<GroupEndpoint> here, String name, String other) {
    if (here.isPresent()) {
      return isSame(here.get(), lookUp(other));
    }
    return GroupName.parseGroupId(other).isPresent() || qualified(name).equals(qualified(other));
  }

  private Optional<String> qualified(String text) {
    return GroupName.of(text).map(name -> name.qualified(clusterNamespace));
  }

  private static boolean isSame(GroupEndpoint group, Optional<GroupEndpoint> other) {
    return other.isPresent() && other.get().server().groupId() == group.server().groupId();
  }

  private Optional<GroupEndpoint> lookUp(String text) {
    Optional<Integer> groupId = GroupName.parseGroupId(text);
    return groupId.isPresent()
        ? resolver.byId(groupId.get())
        : GroupName.of(text).flatMap(this::find);
  }

  private Optional<GroupEndpoint> find(GroupName name) {
    return resolver.byName(name.namespace().orElse(clusterNamespace), name.name());
  }

  private StatusException notFound(String text) {
    return notFound(text, WAYS);
  }

  /**
   * UNAVAILABLE if the group was on this node, so that clients retry elsewhere; otherwise
   * NOT_FOUND.
   */
  private StatusException notFound(String text, String advice) {
    Status status =
        servedGroups.contains(text)
            ? GrpcStatus.STOPPED
            : Status.NOT_FOUND.withDescription(
                "this node has no group " + quoted(text) + ": " + advice);
    Optional<String> group =
        GroupName.parseGroupId(text).isPresent() ? Optional.of(text) : qualified(text);
    return group.isPresent()
        ? new GroupNotHereException(status, group.get())
        : status.asException(); // not a valid group name
  }

  static StatusException groupClosed(GroupEndpoint group) {
    return new GroupNotHereException(
        Status.FAILED_PRECONDITION.withDescription(
            "group "
                + quoted(group.qualifiedName())
                + " is closed to clients: its RaftGroup was deleted with deletionPolicy Retain; a new"
                + " RaftGroup that adopts it reopens it"),
        group.qualifiedName());
  }

  private static StatusException permissionDenied(String bound, String other) {
    return Status.PERMISSION_DENIED
        .withDescription(
            "this connection is bound to group "
                + quoted(bound)
                + " and may not use "
                + quoted(other))
        .asException();
  }

  /** Truncated, since the text comes from the client. */
  private static String quoted(String text) {
    return '"' + (text.length() > 253 ? text.substring(0, 253) + "…" : text) + '"';
  }
}
