package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.TreeMap;

/**
 * Users, roles and named clients in a key-value snapshot. Keys, texts and messages follow their
 * length (4 bytes).
 *
 * <p>1 if authentication is enabled (1), auth revision (8), key that signs tokens; count of users
 * (4), for each etcd's {@code User} and the auth revision of its password (8); count of roles (4),
 * etcd's {@code Role} for each; a {@link ClientList} if there are named clients.
 */
final class AuthRecord {
  /** {@code User.options}, which the generated classes do not have. */
  private static final int OPTIONS_FIELD = 4;

  /** Not a bcrypt hash, so no password matches it. */
  private static final ByteString UNUSABLE_HASH = ByteString.copyFromUtf8("*");

  private AuthRecord() {}

  static byte[] encode(AuthState auth) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    try {
      out.writeBoolean(auth.isEnabled());
      out.writeLong(auth.revision());
      SizedBytes.write(auth.tokenKey(), out);
      out.writeInt(auth.users().size());
      for (AuthUser user : auth.users()) {
        SizedBytes.write(toEtcd(user).toByteString(), out);
        out.writeLong(user.credentialsRevision());
      }
      out.writeInt(auth.roles().size());
      for (Role role : auth.roles()) {
        SizedBytes.write(role.toByteString(), out);
      }
      if (!auth.clients().isEmpty()) {
        out.write(auth.clients().encode());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e); // impossible in memory
    }
    return bytes.toByteArray();
  }

  static AuthState decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    boolean enabled = in.readBoolean();
    long revision = in.readLong();
    ByteString tokenKey = SizedBytes.read(in);
    TreeMap<String, AuthUser> users = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      AuthUser user = fromEtcd(User.parseFrom(SizedBytes.read(in)), in.readLong());
      users.put(user.name(), user);
    }
    TreeMap<String, Role> roles = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      Role role = Role.parseFrom(SizedBytes.read(in));
      roles.put(role.getName().toStringUtf8(), role);
    }
    ClientList clients =
        in.available() > 0 ? ClientList.decode(in.readAllBytes()) : ClientList.NONE;
    return new AuthState(enabled, revision, tokenKey, users, roles).withClients(clients);
  }

  /** The user as etcd stores it. */
  static User toEtcd(AuthUser user) {
    UnknownFieldSet options =
        UnknownFieldSet.newBuilder()
            .addField(
                UserOptions.NO_PASSWORD_FIELD,
                UnknownFieldSet.Field.newBuilder()
                    .addVarint(user.passwordHash().isEmpty() ? 1 : 0)
                    .build())
            .build();
    return User.newBuilder()
        .setName(ByteString.copyFromUtf8(user.name()))
        .setPassword(user.passwordHash())
        .addAllRoles(user.roles())
        .setUnknownFields(
            UnknownFieldSet.newBuilder()
                .addField(
                    OPTIONS_FIELD,
                    UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(options.toByteString())
                        .build())
                .build())
        .build();
  }

  static AuthUser fromEtcd(User user, long credentialsRevision) {
    return new AuthUser(
        user.getName().toStringUtf8(),
        user.getPassword(),
        user.getRolesList(),
        credentialsRevision);
  }

  /**
   * Parses a user of an etcd database. There an empty hash may be replaced later; here it stands
   * for {@code no_password}, which is for ever.
   */
  static User parseUser(byte[] bytes) throws IOException {
    try {
      User user = User.parseFrom(bytes);
      return user.getPassword().isEmpty() && !UserOptions.hasNoPassword(user, OPTIONS_FIELD)
          ? user.toBuilder().setPassword(UNUSABLE_HASH).build()
          : user;
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("damaged etcd database file: invalid user", e);
    }
  }

  static Role parseRole(byte[] bytes) throws IOException {
    try {
      return Role.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("damaged etcd database file: invalid role", e);
    }
  }
}
