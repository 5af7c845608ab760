package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.RangeRequest;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import java.util.Optional;

/** Checks whether a client may have a watch. */
final class WatchPermission {
  private WatchPermission() {}

  /** Why the client may not watch these keys, in the form in which etcd's clients compare it. */
  static Optional<String> refusal(
      Caller caller, KeyValueStateMachine store, ByteString key, ByteString rangeEnd) {
    try {
      RangeRequest keys = RangeRequest.newBuilder().setKey(key).setRangeEnd(rangeEnd).build();
      caller.checks(store).check(keys);
      return Optional.empty();
    } catch (KvException e) {
      return Optional.of(
          "rpc error: code = %s desc = %s".formatted(codeName(e.error()), e.error().text()));
    }
  }

  private static String codeName(KvError error) {
    return switch (error) {
      case INVALID_TOKEN -> "Unauthenticated";
      case PERMISSION_DENIED -> "PermissionDenied";
      default -> "InvalidArgument";
    };
  }
}
