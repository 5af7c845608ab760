package io.multiraft.node.etcd.gateway;

import static io.multiraft.node.etcd.gateway.ProtoFile.bool;
import static io.multiraft.node.etcd.gateway.ProtoFile.choice;
import static io.multiraft.node.etcd.gateway.ProtoFile.int64;
import static io.multiraft.node.etcd.gateway.ProtoFile.message;
import static io.multiraft.node.etcd.gateway.ProtoFile.repeated;
import static io.multiraft.node.etcd.gateway.ProtoFile.string;
import static io.multiraft.node.etcd.gateway.ProtoFile.uint64;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * etcd's API as of release 3.6: the schema of the generated classes, which is older, with what it
 * lacks.
 */
public final class EtcdSchema {
  private static final FileDescriptor KEYS = KeyValue.getDescriptor().getFile();

  private static final FileDescriptor USERS =
      new ProtoFile(Permission.getDescriptor().getFile())
          .message("UserAddOptions", bool("no_password", 1))
          .build();

  private static final FileDescriptor SERVICES =
      new ProtoFile(RangeRequest.getDescriptor().getFile())
          .enumValue("Compare", "CompareTarget", "LEASE", 4)
          .extend("Compare", int64("lease", 8).setOneofIndex(0))
          .extend("HashKVResponse", int64("hash_revision", 4))
          .extend("SnapshotResponse", string("version", 4))
          .extend("WatchCreateRequest", int64("watch_id", 7), bool("fragment", 8))
          .extend("WatchResponse", bool("fragment", 7))
          .removeMethod("Watch", "Progress") // etcd has none
          .message("LeaseLeasesRequest")
          .message("LeaseStatus", int64("ID", 1))
          .message(
              "LeaseLeasesResponse",
              message("ResponseHeader", "header", 1),
              repeated(message("LeaseStatus", "leases", 2)))
          .method("Lease", "LeaseLeases", "LeaseLeasesRequest", "LeaseLeasesResponse")
          .extend("MemberListRequest", bool("linearizable", 1))
          .enumValue("AlarmType", "CORRUPT", 2)
          .message("DowngradeInfo", bool("enabled", 1), string("targetVersion", 2))
          .extend(
              "StatusResponse",
              string("storageVersion", 11),
              int64("dbSizeQuota", 12),
              message("DowngradeInfo", "downgradeInfo", 13))
          .enumType("DowngradeAction", "VALIDATE", "ENABLE", "CANCEL")
          .message("DowngradeRequest", choice("DowngradeAction", "action", 1), string("version", 2))
          .message(
              "DowngradeResponse", message("ResponseHeader", "header", 1), string("version", 2))
          .method("Maintenance", "Downgrade", "DowngradeRequest", "DowngradeResponse")
          .message("AuthStatusRequest")
          .message(
              "AuthStatusResponse",
              message("ResponseHeader", "header", 1),
              bool("enabled", 2),
              uint64("authRevision", 3))
          .method("Auth", "AuthStatus", "AuthStatusRequest", "AuthStatusResponse")
          .extend(
              "AuthUserAddRequest",
              message(".authpb.UserAddOptions", "options", 3),
              string("hashedPassword", 4))
          .extend("AuthUserChangePasswordRequest", string("hashedPassword", 3))
          .build(KEYS, USERS);

  private static final FileDescriptor ELECTIONS =
      new ProtoFile(CampaignRequest.getDescriptor().getFile()).build(SERVICES, KEYS);

  private static final FileDescriptor LOCKS =
      new ProtoFile(LockRequest.getDescriptor().getFile()).build(SERVICES);

  private EtcdSchema() {}

  /** Returns all services of etcd. */
  public static List<ServiceDescriptor> services() {
    return Stream.of(SERVICES, LOCKS, ELECTIONS)
        .flatMap(file -> file.getServices().stream())
        .toList();
  }

  /**
   * Returns the service with this full name.
   *
   * @param name such as {@code etcdserverpb.KV}
   */
  public static Optional<ServiceDescriptor> service(String name) {
    return services().stream().filter(each -> each.getFullName().equals(name)).findFirst();
  }
}
