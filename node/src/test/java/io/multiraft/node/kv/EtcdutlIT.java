package io.multiraft.node.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.etcd.Binaries;
import io.multiraft.node.etcd.RealEtcd;
import io.multiraft.node.etcd.transport.CallHeaders;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store moves into a real etcd with etcd's own tool, and back. */
@Tag("long") // may have to build the tool
class EtcdutlIT {
  private static final int COMMANDS = 1_000;
  private static final int LEASE_SECONDS = 100_000;
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final RangeRequest EVERYTHING =
      RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();

  private final long seed = Long.getLong("multiraft.seed", new Random().nextLong());

  @TempDir private Path directory;

  @Test
  void storeSurvivesTheWayThroughARealEtcd() throws Exception {
    KeyValueStateMachine store = randomStore();
    restoreForEtcd(store);
    Path back = directory.resolve("back");
    try (RealEtcd etcd = new RealEtcd(directory)) {
      ManagedChannel channel = RealEtcd.connect(etcd.clientPort);
      RangeResponse keys = KVGrpc.newBlockingStub(channel).withWaitForReady().range(EVERYTHING);
      assertThat(keys.getHeader().getRevision()).isEqualTo(store.revision());
      assertThat(keys.getKvsList())
          .as("seed %d", seed)
          .isEqualTo(store.range(EVERYTHING).getKvsList());
      save(channel, back);
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
    KeyValueStateMachine again = EtcdFile.read(back);
    assertThat(again.hash(0)).as("seed %d", seed).isEqualTo(store.hash(0));
    assertThat(again.leases().stream().map(Lease::id).sorted())
        .containsExactlyElementsOf(store.leases().stream().map(Lease::id).sorted().toList());
  }

  @Test
  void usersAndRolesSurviveTheWayThroughARealEtcd() throws Exception {
    KeyValueStateMachine store = storeWithUsers();
    restoreForEtcd(store);
    Path back = directory.resolve("back");
    try (RealEtcd etcd = new RealEtcd(directory)) {
      ManagedChannel channel = RealEtcd.connect(etcd.clientPort);
      KVGrpc.KVBlockingStub ann = KVGrpc.newBlockingStub(logIn(channel, "ann"));
      ann.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("ann/a")).build());
      assertThatThrownBy(() -> ann.range(EVERYTHING)).hasMessageContaining("permission denied");
      Channel root = logIn(channel, "root");
      AuthGrpc.newBlockingStub(root)
          .userAdd(AuthUserAddRequest.newBuilder().setName("bob").setPassword("bob").build());
      save(root, back);
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
    AuthState again = EtcdFile.read(back).auth();
    assertThat(again.isEnabled()).isTrue();
    assertThat(again.revision()).isEqualTo(store.auth().revision() + 1);
    assertThat(again.roles()).containsExactlyElementsOf(store.auth().roles());
    AuthUser ann = again.user("ann").orElseThrow();
    assertThat(ann.roles()).containsExactly("own");
    assertThat(ann.passwordHash()).isEqualTo(store.auth().user("ann").orElseThrow().passwordHash());
    byte[] hashOfEtcd = again.user("bob").orElseThrow().passwordHash().toByteArray();
    assertThat(BCrypt.verifyer().verify("bob".getBytes(UTF_8), hashOfEtcd).verified).isTrue();
  }

  /** Passwords are the names. */
  private static KeyValueStateMachine storeWithUsers() {
    Permission annsKeys =
        Permission.newBuilder()
            .setKey(ByteString.copyFromUtf8("ann/"))
            .setRangeEnd(ByteString.copyFromUtf8("ann0"))
            .setPermType(Permission.Type.READWRITE)
            .build();
    List<KvCommand> commands =
        List.of(
            new KvCommand.Put(PutRequest.newBuilder().setKey(annsKeys.getKey()).build()),
            userAdd("root"),
            userAdd("ann"),
            auth(AuthChange.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("own")),
            auth(
                AuthChange.ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder().setName("own").setPerm(annsKeys)),
            auth(
                AuthChange.USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser("ann").setRole("own")),
            auth(
                AuthChange.USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root")),
            new KvCommand.Auth(AuthChange.ENABLE, AuthState.newTokenKey()));
    KeyValueStateMachine store = new KeyValueStateMachine();
    for (int i = 0; i < commands.size(); i++) {
      store.apply(List.of(new CommittedEntry(i + 1, 1, commands.get(i).encode())));
    }
    return store;
  }

  private static KvCommand userAdd(String name) {
    String hash = BCrypt.with(BCrypt.Version.VERSION_2A).hashToString(4, name.toCharArray());
    return auth(
        AuthChange.USER_ADD, AuthUserAddRequest.newBuilder().setName(name).setPassword(hash));
  }

  private static KvCommand auth(AuthChange change, MessageLite.Builder request) {
    return new KvCommand.Auth(change, request.build().toByteString());
  }

  private static Channel logIn(Channel channel, String user) {
    AuthenticateRequest login =
        AuthenticateRequest.newBuilder().setName(user).setPassword(user).build();
    Metadata headers = new Metadata();
    headers.put(
        CallHeaders.TOKEN,
        AuthGrpc.newBlockingStub(channel).withWaitForReady().authenticate(login).getToken());
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Makes the data directory of a {@link RealEtcd} from the store's snapshot. */
  private void restoreForEtcd(KeyValueStateMachine store) throws Exception {
    Path etcdutl = Binaries.etcdutl();
    Path file = directory.resolve("snapshot");
    try (EtcdSnapshot snapshot = store.etcdSnapshot(1, COMMANDS);
        OutputStream out = Files.newOutputStream(file)) {
      snapshot.writeTo(out);
    }

    Binaries.Output status =
        Binaries.run(etcdutl, "snapshot", "status", file.toString(), "--write-out=fields");
    assertThat(status.text()).as("seed %d", seed).contains("\"Revision\" : " + store.revision());
    Binaries.Output restored =
        Binaries.run(
            etcdutl,
            "snapshot",
            "restore",
            file.toString(),
            "--data-dir=" + directory.resolve("data"));
    assertThat(restored.exitCode()).as(restored.text()).isZero();
  }

  private KeyValueStateMachine randomStore() {
    RandomCommands commands = new RandomCommands(new Random(seed));
    KeyValueStateMachine store = new KeyValueStateMachine();
    for (int index = 1; index <= COMMANDS; index++) {
      KvCommand command = commands.next(store);
      if (command instanceof KvCommand.LeaseGrant grant) { // none may end during the test
        command =
            new KvCommand.LeaseGrant(
                LeaseGrantRequest.newBuilder(grant.request()).setTTL(LEASE_SECONDS).build());
      }
      store.apply(List.of(new CommittedEntry(index, 1, command.encode())));
    }
    return store;
  }

  private static void save(Channel channel, Path file) throws Exception {
    try (OutputStream out = Files.newOutputStream(file)) {
      Iterator<SnapshotResponse> pieces =
          MaintenanceGrpc.newBlockingStub(channel).snapshot(SnapshotRequest.getDefaultInstance());
      while (pieces.hasNext()) {
        pieces.next().getBlob().writeTo(out);
      }
    }
  }
}
