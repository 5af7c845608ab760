package io.multiraft.node.etcd.gateway;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoUtils;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The paths of etcd's API over HTTP. */
final class GatewayRoutes {
  static final String PREFIX = "/v3/";

  /** Older clients use it for the same paths. */
  static final String BETA_PREFIX = "/v3beta/";

  private static final String PATHS =
      """
      kv/range                             etcdserverpb.KV/Range
      kv/put                               etcdserverpb.KV/Put
      kv/deleterange                       etcdserverpb.KV/DeleteRange
      kv/txn                               etcdserverpb.KV/Txn
      kv/compaction                        etcdserverpb.KV/Compact
      watch                                etcdserverpb.Watch/Watch
      lease/grant                          etcdserverpb.Lease/LeaseGrant
      lease/revoke                         etcdserverpb.Lease/LeaseRevoke
      kv/lease/revoke                      etcdserverpb.Lease/LeaseRevoke
      lease/keepalive                      etcdserverpb.Lease/LeaseKeepAlive
      lease/timetolive                     etcdserverpb.Lease/LeaseTimeToLive
      kv/lease/timetolive                  etcdserverpb.Lease/LeaseTimeToLive
      lease/leases                         etcdserverpb.Lease/LeaseLeases
      kv/lease/leases                      etcdserverpb.Lease/LeaseLeases
      cluster/member/add                   etcdserverpb.Cluster/MemberAdd
      cluster/member/remove                etcdserverpb.Cluster/MemberRemove
      cluster/member/update                etcdserverpb.Cluster/MemberUpdate
      cluster/member/list                  etcdserverpb.Cluster/MemberList
      cluster/member/promote               etcdserverpb.Cluster/MemberPromote
      maintenance/alarm                    etcdserverpb.Maintenance/Alarm
      maintenance/status                   etcdserverpb.Maintenance/Status
      maintenance/defragment               etcdserverpb.Maintenance/Defragment
      maintenance/hash                     etcdserverpb.Maintenance/Hash
      maintenance/hashkv                   etcdserverpb.Maintenance/HashKV
      maintenance/snapshot                 etcdserverpb.Maintenance/Snapshot
      maintenance/transfer-leadership      etcdserverpb.Maintenance/MoveLeader
      maintenance/downgrade                etcdserverpb.Maintenance/Downgrade
      auth/enable                          etcdserverpb.Auth/AuthEnable
      auth/disable                         etcdserverpb.Auth/AuthDisable
      auth/status                          etcdserverpb.Auth/AuthStatus
      auth/authenticate                    etcdserverpb.Auth/Authenticate
      auth/user/add                        etcdserverpb.Auth/UserAdd
      auth/user/get                        etcdserverpb.Auth/UserGet
      auth/user/list                       etcdserverpb.Auth/UserList
      auth/user/delete                     etcdserverpb.Auth/UserDelete
      auth/user/changepw                   etcdserverpb.Auth/UserChangePassword
      auth/user/grant                      etcdserverpb.Auth/UserGrantRole
      auth/user/revoke                     etcdserverpb.Auth/UserRevokeRole
      auth/role/add                        etcdserverpb.Auth/RoleAdd
      auth/role/get                        etcdserverpb.Auth/RoleGet
      auth/role/list                       etcdserverpb.Auth/RoleList
      auth/role/delete                     etcdserverpb.Auth/RoleDelete
      auth/role/grant                      etcdserverpb.Auth/RoleGrantPermission
      auth/role/revoke                     etcdserverpb.Auth/RoleRevokePermission
      lock/lock                            v3lockpb.Lock/Lock
      lock/unlock                          v3lockpb.Lock/Unlock
      election/campaign                    v3electionpb.Election/Campaign
      election/proclaim                    v3electionpb.Election/Proclaim
      election/leader                      v3electionpb.Election/Leader
      election/observe                     v3electionpb.Election/Observe
      election/resign                      v3electionpb.Election/Resign
      """;

  private static final Map<String, Route> ROUTES =
      PATHS
          .lines()
          .map(line -> line.split(" +", 2))
          .collect(Collectors.toUnmodifiableMap(words -> words[0], words -> Route.to(words[1])));

  /**
   * A method of etcd's API.
   *
   * @param request the type of its requests
   */
  record Route(MethodDescriptor<DynamicMessage, DynamicMessage> method, Descriptor request) {
    private static Route to(String fullName) {
      int slash = fullName.indexOf('/');
      Descriptors.MethodDescriptor known =
          EtcdSchema.service(fullName.substring(0, slash))
              .orElseThrow()
              .findMethodByName(fullName.substring(slash + 1));
      MethodDescriptor<DynamicMessage, DynamicMessage> method =
          MethodDescriptor.<DynamicMessage, DynamicMessage>newBuilder()
              .setFullMethodName(fullName)
              .setType(type(known))
              .setRequestMarshaller(
                  ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(known.getInputType())))
              .setResponseMarshaller(
                  new ResponseMarshaller(
                      ProtoUtils.marshaller(
                          DynamicMessage.getDefaultInstance(known.getOutputType()))))
              .build();
      return new Route(method, known.getInputType());
    }

    private static MethodType type(Descriptors.MethodDescriptor method) {
      if (!method.isServerStreaming()) {
        return MethodType.UNARY;
      }
      return method.isClientStreaming() ? MethodType.BIDI_STREAMING : MethodType.SERVER_STREAMING;
    }

    /** Whether the response is a stream of messages. */
    boolean isStream() {
      return !method.getType().serverSendsOneMessage();
    }

    boolean takesManyRequests() {
      return !method.getType().clientSendsOneMessage();
    }
  }

  private GatewayRoutes() {}

  /** Returns the method that a URI stands for. */
  static Optional<Route> find(String uri) {
    int query = uri.indexOf('?');
    String path = query < 0 ? uri : uri.substring(0, query);
    int prefix = path.startsWith(PREFIX) ? PREFIX.length() : BETA_PREFIX.length();
    return Optional.ofNullable(ROUTES.get(path.substring(prefix)));
  }
}
