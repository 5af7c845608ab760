package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.TxnRequest;
import java.util.List;
import java.util.Optional;

/**
 * A replicated write. Encoded as the byte {@code K}, a format number, the kind, and etcd's request
 * as protobuf, or 8-byte numbers if etcd has no such request.
 *
 * <p>The first byte distinguishes commands from entries that clients of NuRaft peers may append;
 * every member answers these with an error. A newer format may be written only after all members
 * support it, so an unknown format is a fatal error.
 */
public sealed interface KvCommand {
  /** The kinds of commands. Switch expressions over them do not compile if one is missing. */
  enum Kind {
    PUT(1),
    DELETE_RANGE(2),
    TXN(3),
    COMPACT(4),
    LEASE_GRANT(5),
    LEASE_REVOKE(6),
    LEASE_KEEP_ALIVE(7),
    LEASE_EXPIRE(8),
    LEASE_EXTEND(9),
    SET_QUOTA(10),
    SPACE_ALARM(11),
    AUTH(12),
    AS_USER(13),
    SET_CLIENTS(14),
    AS_CLIENT(15);

    /** Kinds from here on are of format 2, which releases before 0.2 refuse. */
    static final int FIRST_OF_FORMAT_2 = 12;

    private static final Kind[] ALL = values();

    /** The byte that encodes the kind. */
    final int code;

    Kind(int code) {
      this.code = code;
    }

    static Optional<Kind> of(byte code) {
      for (Kind kind : ALL) {
        if (kind.code == code) {
          return Optional.of(kind);
        }
      }
      return Optional.empty();
    }
  }

  Kind kind();

  record Put(PutRequest request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.PUT;
    }
  }

  record DeleteRange(DeleteRangeRequest request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.DELETE_RANGE;
    }
  }

  record Txn(TxnRequest request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.TXN;
    }
  }

  record Compact(CompactionRequest request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.COMPACT;
    }
  }

  record LeaseGrant(LeaseGrantRequest request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.LEASE_GRANT;
    }
  }

  record LeaseRevoke(LeaseRevokeRequest request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.LEASE_REVOKE;
    }
  }

  /** Renews leases. The result has the time to live of each, 0 if it does not exist. */
  record LeaseKeepAlive(List<Long> leaseIds) implements KvCommand {
    public LeaseKeepAlive {
      leaseIds = List.copyOf(leaseIds);
    }

    @Override
    public Kind kind() {
      return Kind.LEASE_KEEP_ALIVE;
    }
  }

  /** A lease that had expired on the leader's node, valid unless it was renewed since. */
  record ExpiredLease(long leaseId, long renewedIndex) {}

  /** Revokes expired leases. */
  record LeaseExpire(List<ExpiredLease> leases) implements KvCommand {
    public LeaseExpire {
      leases = List.copyOf(leases);
    }

    @Override
    public Kind kind() {
      return Kind.LEASE_EXPIRE;
    }
  }

  /** Proposed first by a new leader: all leases count as renewed this long from now. */
  record LeaseExtend(long extensionMillis) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.LEASE_EXTEND;
    }
  }

  /** Sets the quota in bytes. An increase clears the alarm. */
  record SetQuota(long maxBytes) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.SET_QUOTA;
    }
  }

  /**
   * Raises or clears the alarm {@code NOSPACE}. The result is 1 if this changed anything, else 0.
   */
  record SpaceAlarm(boolean raised) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.SPACE_ALARM;
    }
  }

  /** Changes users and roles. */
  record Auth(AuthChange change, ByteString request) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.AUTH;
    }
  }

  /** A command of a user, whose permissions are checked when it is applied. */
  record AsUser(String user, KvCommand command) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.AS_USER;
    }
  }

  /** Replaces the clients that the group knows by name. */
  record SetClients(ClientList clients) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.SET_CLIENTS;
    }
  }

  /**
   * A command of a client that the group knows by name. Whether it still does, and what the client
   * may do, is checked when the command is applied.
   */
  record AsClient(ClientId client, KvCommand command) implements KvCommand {
    @Override
    public Kind kind() {
      return Kind.AS_CLIENT;
    }
  }

  /** Encodes the command as the payload of a log entry. */
  default byte[] encode() {
    return CommandCodec.encode(this, 0).array();
  }

  /**
   * Decodes the payload of a log entry; returns empty if it is not a command. The command may share
   * the payload, which must never change.
   *
   * @throws IllegalStateException if a later version wrote it
   */
  static Optional<KvCommand> decode(byte[] payload) {
    return CommandCodec.decode(payload, 0);
  }
}
