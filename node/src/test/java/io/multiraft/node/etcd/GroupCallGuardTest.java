package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthDisableResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.AuthChange;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.raft.ServerConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client whose certificate has no role loses access when authentication is disabled. */
class GroupCallGuardTest {
  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final GroupCallGuard guard = new GroupCallGuard();

  @BeforeEach
  void enableAuth() {
    new GroupUsers(group).enable();
  }

  private void disableAuth() {
    KvCommand disable = new KvCommand.Auth(AuthChange.DISABLE, ByteString.EMPTY);
    group.append(new KvCommand.AsUser("root", disable).encode()).join();
    assertThat(group.store.auth().isEnabled()).isFalse();
  }

  /** Records what the client gets; the test acts as the service. */
  private final class RecordedCall<Q, R> extends ServerCall<Q, R> {
    private final MethodDescriptor<Q, R> method;
    private final List<R> responses = new ArrayList<>();
    private Status status;
    private ServerCall<Q, R> guarded;
    private ServerCall.Listener<Q> listener;
    private boolean executed;
    private boolean failsToStart;

    RecordedCall(MethodDescriptor<Q, R> method) {
      this.method = method;
    }

    RecordedCall<Q, R> send(Q request) {
      ConnectionOrigin origin =
          new ConnectionOrigin(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
              new Identity.Stranger("no role", true),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      Context context =
          Context.ROOT.withValues(CallContext.GROUP, group.endpoint(), CallContext.ORIGIN, origin);
      listener =
          Contexts.interceptCall(
              context,
              this,
              new Metadata(),
              (call, headers) -> guard.interceptCall(call, headers, (next, same) -> serve(next)));
      listener.onMessage(request);
      return this;
    }

    private ServerCall.Listener<Q> serve(ServerCall<Q, R> call) {
      if (failsToStart) {
        throw new IllegalStateException();
      }
      guarded = call;
      return new ServerCall.Listener<>() {
        @Override
        public void onHalfClose() {
          executed = true;
        }
      };
    }

    RecordedCall<Q, R> halfClose() {
      listener.onHalfClose();
      return this;
    }

    void respond(R response) {
      guarded.sendMessage(response);
      guarded.close(Status.OK, new Metadata());
    }

    @Override
    public void request(int messages) {
      // the test gives them
    }

    @Override
    public void sendHeaders(Metadata headers) {
      // nobody reads them
    }

    @Override
    public void sendMessage(R response) {
      responses.add(response);
    }

    @Override
    public void close(Status with, Metadata trailers) {
      status = with;
    }

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
      return method;
    }
  }

  private RecordedCall<AuthDisableRequest, AuthDisableResponse> authDisable() {
    return new RecordedCall<>(AuthGrpc.getAuthDisableMethod())
        .send(AuthDisableRequest.getDefaultInstance())
        .halfClose();
  }

  private RecordedCall<PutRequest, PutResponse> put() {
    return new RecordedCall<>(KVGrpc.getPutMethod()).send(PutRequest.getDefaultInstance());
  }

  @Test
  void removedMemberEndsItsStreamsAndFinishesWrites() {
    var watch =
        new RecordedCall<>(WatchGrpc.getWatchMethod()).send(WatchRequest.getDefaultInstance());
    var write = put().halfClose();
    group.members = List.of(ServerConfig.voter(2, "127.0.0.1:2379", ""));
    guard.closeRevokedCalls();
    assertThat(watch.status).isEqualTo(GrpcStatus.STOPPED);
    write.respond(PutResponse.getDefaultInstance());
    assertThat(write.status.getCode()).isEqualTo(Status.Code.OK);
  }

  @Test
  void forgetsCallThatFailsToStart() {
    var call = new RecordedCall<>(WatchGrpc.getWatchMethod());
    call.failsToStart = true;
    assertThatIllegalStateException()
        .isThrownBy(() -> call.send(WatchRequest.getDefaultInstance()));
    disableAuth();
    guard.closeRevokedCalls();
    assertThat(call.status).isNull();
  }

  @Test
  void answersAuthDisable() {
    var call = authDisable();
    disableAuth();
    guard.closeRevokedCalls();
    call.respond(AuthDisableResponse.getDefaultInstance());
    assertThat(call.status.getCode()).isEqualTo(Status.Code.OK);
    assertThat(call.responses).hasSize(1);
    assertThat(authDisable().status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runningWriteHasUnknownOutcome(boolean periodicCheck) {
    var call = put().halfClose();
    disableAuth();
    if (periodicCheck) {
      guard.closeRevokedCalls();
    }
    call.respond(PutResponse.getDefaultInstance());
    assertThat(call.responses).isEmpty();
    assertThat(call.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(call.status.getDescription()).startsWith("etcdserver: ");
  }

  @Test
  void deniesWriteThatHasNotStarted() {
    var call = put();
    disableAuth();
    guard.closeRevokedCalls();
    assertThat(call.halfClose().executed).isFalse();
    assertThat(call.status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @Test
  void deniesRunningWatch() {
    var call =
        new RecordedCall<>(WatchGrpc.getWatchMethod())
            .send(WatchRequest.getDefaultInstance())
            .halfClose();
    disableAuth();
    call.respond(WatchResponse.getDefaultInstance());
    assertThat(call.responses).isEmpty();
    assertThat(call.status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberThatMayNotKnowTheUsersYetLetsClientRetry(boolean restoring) {
    disableAuth();
    group.restoring = restoring;
    group.caughtUp = restoring;

    var call = put().halfClose();

    assertThat(call.executed).isFalse();
    assertThat(call.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }
}
