package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests with {@code hashedPassword} set the same password as in a real etcd. */
class PasswordOracleIT {
  /** The bcrypt hash of "secret", in base64. */
  private static final String HASH =
      "JDJhJDA0JFlmRDJHYUZ4YVpmeWZROTl0cjRoZi44VTlIakhxUml6dlNHdlUyVEJJOHZiLzJSOXNlUU5p";

  private static final List<String> PASSWORDS = List.of("", "first", "plain", "secret");

  @Test
  void setsThePasswordThatEtcdSets(@TempDir Path directory) throws Exception {
    try (RealEtcd etcd = new RealEtcd(directory);
        EtcdPort port =
            new EtcdPort(Optional.of("team-a.default"), 10_000, new InMemoryGroup(7, "team-a"))) {
      check("etcd", etcd.clientPort);
      check("group", port.port());
    }
  }

  private static void check(String server, int port) throws InterruptedException {
    ManagedChannel channel = RealEtcd.connect(port);
    try {
      AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel).withWaitForReady();
      for (String user : List.of("root", "hash", "both", "neither", "again")) {
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("first").build());
      }
      auth.userAdd(
          AuthUserAddRequest.newBuilder()
              .setName("added")
              .setUnknownFields(field(4, HASH))
              .build());
      change(auth, "hash", "", HASH);
      change(auth, "both", "plain", HASH);
      change(auth, "neither", "", "");
      change(auth, "again", "", "");
      change(auth, "again", "plain", "");
      auth.userGrantRole(
          AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
      auth.authEnable(AuthEnableRequest.getDefaultInstance());

      assertThat(accepted(auth, "added")).as(server).containsExactly("");
      assertThat(accepted(auth, "hash")).as(server).containsExactly("secret");
      assertThat(accepted(auth, "both")).as(server).containsExactly("plain");
      assertThat(accepted(auth, "neither")).as(server).isEmpty();
      assertThat(accepted(auth, "again")).as(server).containsExactly("plain");
    } finally {
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
  }

  private static void change(
      AuthGrpc.AuthBlockingStub auth, String user, String password, String hash) {
    auth.userChangePassword(
        AuthUserChangePasswordRequest.newBuilder()
            .setName(user)
            .setPassword(password)
            .setUnknownFields(field(3, hash))
            .build());
  }

  private static UnknownFieldSet field(int number, String value) {
    UnknownFieldSet.Field field =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFromUtf8(value))
            .build();
    return UnknownFieldSet.newBuilder().addField(number, field).build();
  }

  private static List<String> accepted(AuthGrpc.AuthBlockingStub auth, String user) {
    return PASSWORDS.stream().filter(password -> logsIn(auth, user, password)).toList();
  }

  private static boolean logsIn(AuthGrpc.AuthBlockingStub auth, String user, String password) {
    try {
      auth.authenticate(
          AuthenticateRequest.newBuilder().setName(user).setPassword(password).build());
      return true;
    } catch (StatusRuntimeException e) {
      assertThat(e).hasMessageContaining("authentication failed, invalid user ID or password");
      return false;
    }
  }
}
