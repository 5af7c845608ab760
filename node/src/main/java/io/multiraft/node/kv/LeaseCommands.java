package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Applies the commands that grant, renew and end leases. The caller publishes the changes. */
final class LeaseCommands {
  private LeaseCommands() {}

  static byte[] grant(RevisionStore store, LeaseGrantRequest request, long index, long nowNanos)
      throws KvException {
    if (request.getID() == 0) {
      throw new KvException(
          KvError.NOT_A_COMMAND); // the id is chosen before the command is proposed
    }
    Lease lease = store.leases().grant(request.getID(), request.getTTL(), index, nowNanos);
    return KvResult.success(
        LeaseGrantResponse.newBuilder()
            .setHeader(Transaction.header(store.revision()))
            .setID(lease.id())
            .setTTL(lease.ttlSeconds())
            .build());
  }

  static byte[] revoke(RevisionStore store, long id) throws KvException {
    Lease lease =
        store.leases().find(id).orElseThrow(() -> new KvException(KvError.LEASE_NOT_FOUND));
    revoke(store, lease);
    return KvResult.success(
        LeaseRevokeResponse.newBuilder()
            .setHeader(Transaction.header(store.writerRevision()))
            .build());
  }

  static byte[] keepAlive(RevisionStore store, List<Long> ids, long index, long nowNanos) {
    return KvResult.success(
        ids.stream().mapToLong(id -> renew(store.leases(), id, index, nowNanos)));
  }

  static long renew(LeaseTable leases, long id, long index, long nowNanos) {
    Optional<Lease> lease = leases.find(id);
    lease.ifPresent(found -> leases.renew(found, index, nowNanos));
    return lease.map(Lease::ttlSeconds).orElse(0L);
  }

  static byte[] expire(RevisionStore store, List<KvCommand.ExpiredLease> leases) {
    leases.forEach(lease -> expire(store, lease));
    return KvResult.success(LongStream.empty());
  }

  static byte[] extend(RevisionStore store, long extensionMillis, long index, long nowNanos) {
    store.leases().extendAll(extensionMillis, index, nowNanos);
    return KvResult.success(LongStream.empty());
  }

  private static void expire(RevisionStore store, KvCommand.ExpiredLease expired) {
    Optional<Lease> lease = store.leases().find(expired.leaseId());
    if (lease.isPresent() && lease.get().renewedIndex() == expired.renewedIndex()) {
      revoke(store, lease.get());
      store.publish(); // each expired lease gets its own revision
    }
  }

  private static void revoke(RevisionStore store, Lease lease) {
    for (ByteString key : List.copyOf(lease.keys())) {
      store.delete(key);
    }
    store.leases().remove(lease.id());
  }
}
