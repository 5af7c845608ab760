package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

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
    private static final int FIRST_OF_FORMAT_2 = 12;

    private static final Kind[] ALL = values();

    /** The byte that encodes the kind. */
    private final int code;

    Kind(int code) {
      this.code = code;
    }

    private static Optional<Kind> of(byte code) {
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
    return Codec.encode(this, 0).array();
  }

  /**
   * Decodes the payload of a log entry; returns empty if it is not a command. The command may share
   * the payload, which must never change.
   *
   * @throws IllegalStateException if a later version wrote it
   */
  static Optional<KvCommand> decode(byte[] payload) {
    return Codec.decode(payload, 0);
  }

  /** Whether a log entry with this payload is a put. */
  static boolean isPut(byte[] payload) {
    return payload.length > Codec.HEADER_BYTES
        && payload[0] == Codec.MAGIC
        && payload[1] == Codec.FORMAT
        && payload[2] == Kind.PUT.code;
  }

  /** Encodes and decodes commands. */
  final class Codec {
    private static final byte MAGIC = 'K';
    private static final byte FORMAT = 1;

    /** Of commands that releases before 0.2 cannot apply, so they must not skip them. */
    private static final byte FORMAT_2 = 2;

    /**
     * Reserved for later versions. Text that starts with the same letter has a higher second byte.
     */
    private static final byte LAST_FORMAT = '\t' - 1;

    private static final int HEADER_BYTES = 3;
    private static final long MAX_EXTENSION_MILLIS = 86_400_000;

    private Codec() {}

    /** Returns a buffer with the command at its end, after so many free bytes. */
    private static ByteBuffer encode(KvCommand command, int free) {
      return body(command, free + HEADER_BYTES)
          .position(free)
          .put(MAGIC)
          .put(formatOf(command.kind()))
          .put((byte) command.kind().code);
    }

    private static byte formatOf(Kind kind) {
      return kind.code < Kind.FIRST_OF_FORMAT_2 ? FORMAT : FORMAT_2;
    }

    private static ByteBuffer body(KvCommand command, int free) {
      return switch (command.kind()) {
        case PUT -> after(free, ((Put) command).request);
        case DELETE_RANGE -> after(free, ((DeleteRange) command).request);
        case TXN -> after(free, ((Txn) command).request);
        case COMPACT -> after(free, ((Compact) command).request);
        case LEASE_GRANT -> after(free, ((LeaseGrant) command).request);
        case LEASE_REVOKE -> after(free, ((LeaseRevoke) command).request);
        case LEASE_KEEP_ALIVE ->
            after(free, ((LeaseKeepAlive) command).leaseIds.stream().mapToLong(Long::longValue));
        case LEASE_EXPIRE ->
            after(
                free,
                ((LeaseExpire) command)
                    .leases.stream()
                        .flatMapToLong(lease -> LongStream.of(lease.leaseId, lease.renewedIndex)));
        case LEASE_EXTEND -> after(free, LongStream.of(((LeaseExtend) command).extensionMillis));
        case SET_QUOTA -> after(free, LongStream.of(((SetQuota) command).maxBytes));
        case SPACE_ALARM -> after(free, LongStream.of(((SpaceAlarm) command).raised ? 1 : 0));
        case AUTH -> auth((Auth) command, free);
        case AS_USER -> named(((AsUser) command).user, ((AsUser) command).command, free);
        case SET_CLIENTS -> after(free, ((SetClients) command).clients.encode());
        case AS_CLIENT ->
            named(((AsClient) command).client.text(), ((AsClient) command).command, free);
      };
    }

    private static ByteBuffer after(int free, MessageLite request) {
      byte[] bytes = new byte[free + request.getSerializedSize()];
      try {
        request.writeTo(CodedOutputStream.newInstance(bytes, free, bytes.length - free));
      } catch (IOException e) {
        throw new UncheckedIOException(e); // the array is large enough
      }
      return ByteBuffer.wrap(bytes);
    }

    private static ByteBuffer after(int free, LongStream numbers) {
      return after(free, KvResult.toBytes(numbers));
    }

    private static ByteBuffer after(int free, byte[] bytes) {
      return ByteBuffer.allocate(free + bytes.length).put(free, bytes);
    }

    private static ByteBuffer auth(Auth command, int free) {
      return after(free + 1, command.request.toByteArray()).put(free, (byte) command.change.code());
    }

    /** A command in somebody's name. */
    private static ByteBuffer named(String who, KvCommand command, int free) {
      byte[] name = who.getBytes(StandardCharsets.UTF_8);
      return encode(command, free + Integer.BYTES + name.length)
          .position(free)
          .putInt(name.length)
          .put(name);
    }

    private static Optional<KvCommand> decode(byte[] payload, int start) {
      int bodyBytes = payload.length - start - HEADER_BYTES;
      if (bodyBytes < 0
          || payload[start] != MAGIC
          || Byte.toUnsignedInt(payload[start + 1]) > LAST_FORMAT) {
        return Optional.empty();
      }
      byte format = payload[start + 1];
      byte code = payload[start + 2];
      if (format != FORMAT && format != FORMAT_2) {
        throw new IllegalStateException(
            "unsupported command format "
                + format
                + ", this version reads formats up to "
                + FORMAT_2);
      }
      Optional<Kind> kind = Kind.of(code);
      if (kind.isEmpty() && format == FORMAT_2) {
        throw new IllegalStateException("unsupported command " + code);
      }
      if (kind.isEmpty() || formatOf(kind.get()) != format) {
        return Optional.empty();
      }
      ByteBuffer body = ByteBuffer.wrap(payload, start + HEADER_BYTES, bodyBytes);
      try {
        return switch (kind.get()) {
          case PUT -> Optional.of(new Put(WriteParser.parsePut(body)));
          case DELETE_RANGE -> Optional.of(new DeleteRange(DeleteRangeRequest.parseFrom(body)));
          case TXN -> Optional.of(new Txn(WriteParser.parseTxn(body)));
          case COMPACT -> Optional.of(new Compact(CompactionRequest.parseFrom(body)));
          case LEASE_GRANT -> Optional.of(new LeaseGrant(LeaseGrantRequest.parseFrom(body)));
          case LEASE_REVOKE -> Optional.of(new LeaseRevoke(LeaseRevokeRequest.parseFrom(body)));
          case LEASE_KEEP_ALIVE -> numbers(body, 1).map(Codec::keepAlive);
          case LEASE_EXPIRE -> numbers(body, 2).map(Codec::expire);
          case LEASE_EXTEND -> numbers(body, 1).flatMap(Codec::extend);
          case SET_QUOTA -> number(body).filter(bytes -> bytes > 0).map(SetQuota::new);
          case SPACE_ALARM -> number(body).map(raised -> new SpaceAlarm(raised != 0));
          case AUTH -> auth(body);
          case AS_USER -> named(body, Kind.AS_USER, AsUser::new);
          case SET_CLIENTS -> Optional.of(new SetClients(ClientList.decode(rest(body))));
          case AS_CLIENT ->
              named(body, Kind.AS_CLIENT, (who, inner) -> new AsClient(ClientId.parse(who), inner));
        };
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    private static Optional<KvCommand> auth(ByteBuffer body) {
      if (!body.hasRemaining()) {
        return Optional.empty();
      }
      int code = body.get();
      AuthChange change =
          AuthChange.of(code)
              .orElseThrow(() -> new IllegalStateException("unsupported auth command " + code));
      return Optional.of(new Auth(change, ByteString.copyFrom(body)));
    }

    /** A command contains only such with a lower code, so it cannot contain itself. */
    private static Optional<KvCommand> named(
        ByteBuffer body, Kind kind, BiFunction<String, KvCommand, KvCommand> command) {
      int length = body.remaining() < Integer.BYTES ? -1 : body.getInt();
      if (length < 0 || length > body.remaining()) {
        return Optional.empty();
      }
      byte[] name = new byte[length];
      body.get(name);
      return decode(body.array(), body.position())
          .filter(inner -> inner.kind().code < kind.code)
          .map(inner -> command.apply(new String(name, StandardCharsets.UTF_8), inner));
    }

    private static byte[] rest(ByteBuffer body) {
      byte[] rest = new byte[body.remaining()];
      body.get(rest);
      return rest;
    }

    /** Reads big-endian numbers, whose count must be a multiple of {@code each}. */
    private static Optional<long[]> numbers(ByteBuffer body, int each) {
      if (body.remaining() == 0 || body.remaining() % (each * Long.BYTES) != 0) {
        return Optional.empty();
      }
      long[] numbers = new long[body.remaining() / Long.BYTES];
      body.asLongBuffer().get(numbers);
      return Optional.of(numbers);
    }

    private static Optional<Long> number(ByteBuffer body) {
      return numbers(body, 1).filter(numbers -> numbers.length == 1).map(numbers -> numbers[0]);
    }

    private static KvCommand keepAlive(long[] numbers) {
      return new LeaseKeepAlive(LongStream.of(numbers).boxed().toList());
    }

    private static KvCommand expire(long[] numbers) {
      List<ExpiredLease> expired = new ArrayList<>(numbers.length / 2);
      for (int i = 0; i < numbers.length; i += 2) {
        expired.add(new ExpiredLease(numbers[i], numbers[i + 1]));
      }
      return new LeaseExpire(expired);
    }

    private static Optional<KvCommand> extend(long[] numbers) {
      boolean valid = numbers.length == 1 && numbers[0] >= 0 && numbers[0] <= MAX_EXTENSION_MILLIS;
      return valid ? Optional.of(new LeaseExtend(numbers[0])) : Optional.empty();
    }
  }
}
