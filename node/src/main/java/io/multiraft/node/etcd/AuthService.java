package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthDisableResponse;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleAddResponse;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleDeleteResponse;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionResponse;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleListResponse;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionResponse;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserAddResponse;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordResponse;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserDeleteResponse;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGetResponse;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleResponse;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthUserListResponse;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleResponse;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.Role;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.kv.AuthChange;
import io.multiraft.node.kv.AuthState;
import io.multiraft.node.kv.AuthUser;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvResult;
import io.multiraft.node.kv.UserOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** etcd's Auth service. Passwords are hashed here, so that none gets into the log. */
final class AuthService extends AuthGrpc.AuthImplBase {
  /** {@code AuthUserAddRequest.options}, which the generated classes do not have. */
  private static final int OPTIONS_FIELD = 3;

  /** {@code AuthUserChangePasswordRequest.hashedPassword}, which they do not have either. */
  private static final int HASHED_PASSWORD_FIELD = 3;

  /** As etcd, with this code. */
  private static final Status NO_PASSWORD_USER =
      Status.UNKNOWN.withDescription(
          "auth: authentication failed, password was given for no password user");

  private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

  private final UnaryCalls calls;
  private final MemberReleases releases;
  private final Passwords passwords;

  /**
   * @param releases must all know users before a group gets any
   */
  AuthService(UnaryCalls calls, MemberReleases releases, Passwords passwords) {
    this.calls = calls;
    this.releases = releases;
    this.passwords = passwords;
  }

  /** Replicates a change. */
  private <T> void change(
      StreamObserver<T> observer,
      AuthChange change,
      CompletableFuture<ByteString> request,
      Function<ResponseHeader, T> response) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    CompletableFuture<Void> allKnowUsers =
        group.store().auth().isUnused()
            ? releases.requireAuth(group)
            : CompletableFuture.completedFuture(null);
    calls.answerLater(
        observer,
        allKnowUsers
            .thenCombine(request, (known, ready) -> new KvCommand.Auth(change, ready))
            .thenCompose(command -> caller.append(group, command)),
        result -> response.apply(UnaryCalls.header(group, KvResult.decodeNumbers(result, 1)[0])));
  }

  private <T> void change(
      StreamObserver<T> observer,
      AuthChange change,
      MessageLite request,
      Function<ResponseHeader, T> response) {
    change(observer, change, CompletableFuture.completedFuture(request.toByteString()), response);
  }

  /** Answers from the newest state. */
  private <T extends MessageLite> void read(
      StreamObserver<T> observer, UnaryCalls.ResponseMapper<AuthState, T> answer) {
    GroupEndpoint group = CallContext.GROUP.get();
    calls.answerLater(
        observer,
        group.server().readBarrier(),
        current -> answer.apply(group.restoredStore().auth()));
  }

  private static ResponseHeader header(GroupEndpoint group) {
    return UnaryCalls.header(group, group.store().revision());
  }

  @Override
  public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
    change(
        observer,
        AuthChange.ENABLE,
        CompletableFuture.completedFuture(AuthState.newTokenKey()),
        header -> AuthEnableResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void authDisable(
      AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
    change(
        observer,
        AuthChange.DISABLE,
        request,
        header -> AuthDisableResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void authenticate(
      AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    CompletableFuture<Void> gone = new CompletableFuture<>();
    ((ServerCallStreamObserver<?>) observer).setOnCancelHandler(() -> gone.complete(null));
    // as in etcd, a burst of logins may take longer than other requests
    calls.answerWithoutTimeout(
        observer,
        calls
            .withTimeout(group.server().readBarrier())
            .thenCompose(current -> logIn(group, request, gone)),
        token ->
            AuthenticateResponse.newBuilder().setHeader(header(group)).setToken(token).build());
  }

  /**
   * Returns a token.
   *
   * @param gone completes if the client cancels the call
   */
  private CompletableFuture<String> logIn(
      GroupEndpoint group, AuthenticateRequest request, CompletableFuture<Void> gone) {
    AuthState auth = group.restoredStore().auth();
    if (!auth.isEnabled()) {
      return CompletableFuture.failedFuture(new KvException(KvError.AUTHENTICATION_DISABLED));
    }
    Optional<AuthUser> user = auth.user(request.getName());
    if (user.isEmpty()) {
      return CompletableFuture.failedFuture(new KvException(KvError.AUTHENTICATION_FAILED));
    }
    if (user.get().passwordHash().isEmpty()) {
      return CompletableFuture.failedFuture(NO_PASSWORD_USER.asRuntimeException());
    }
    CompletableFuture<Boolean> check =
        passwords.matches(
            group.server().groupId(), request.getPassword(), user.get().passwordHash());
    gone.thenRun(() -> check.cancel(false));
    return check.thenCompose(
        matches ->
            matches
                ? CompletableFuture.completedFuture(
                    AuthTokens.issue(auth, user.get(), AuthTokens.nowSeconds()))
                : CompletableFuture.failedFuture(new KvException(KvError.AUTHENTICATION_FAILED)));
  }

  @Override
  public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
    CompletableFuture<ByteString> hash =
        isWithoutPassword(request)
            ? CompletableFuture.completedFuture(ByteString.EMPTY)
            : passwords.hash(request.getPassword());
    change(
        observer,
        AuthChange.USER_ADD,
        hash.thenApply(
            stored ->
                AuthUserAddRequest.newBuilder()
                    .setName(request.getName())
                    .setPasswordBytes(stored)
                    .build()
                    .toByteString()),
        header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
  }

  private static boolean isWithoutPassword(AuthUserAddRequest request) {
    try {
      return UserOptions.hasNoPassword(request, OPTIONS_FIELD);
    } catch (com.google.protobuf.InvalidProtocolBufferException e) {
      return false;
    }
  }

  @Override
  public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    read(
        observer,
        auth -> {
          if (!auth.isEnabled() || !caller.user(auth).equals(Optional.of(request.getName()))) {
            caller.checks(auth).requireRoot();
          }
          AuthUser user =
              auth.user(request.getName())
                  .orElseThrow(() -> new KvException(KvError.USER_NOT_FOUND));
          return AuthUserGetResponse.newBuilder()
              .setHeader(header(group))
              .addAllRoles(user.roles())
              .build();
        });
  }

  @Override
  public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    read(
        observer,
        auth -> {
          caller.checks(auth).requireRoot();
          return AuthUserListResponse.newBuilder()
              .setHeader(header(group))
              .addAllUsers(auth.users().stream().map(AuthUser::name).toList())
              .build();
        });
  }

  @Override
  public void userDelete(
      AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
    change(
        observer,
        AuthChange.USER_DELETE,
        request,
        header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void userChangePassword(
      AuthUserChangePasswordRequest request,
      StreamObserver<AuthUserChangePasswordResponse> observer) {
    change(
        observer,
        AuthChange.USER_CHANGE_PASSWORD,
        passwords
            .hashForChange(request.getPassword(), hashedPassword(request))
            .thenApply(
                stored ->
                    AuthUserChangePasswordRequest.newBuilder()
                        .setName(request.getName())
                        .setPasswordBytes(stored)
                        .build()
                        .toByteString()),
        header -> AuthUserChangePasswordResponse.newBuilder().setHeader(header).build());
  }

  private static String hashedPassword(AuthUserChangePasswordRequest request) {
    List<ByteString> values =
        request.getUnknownFields().getField(HASHED_PASSWORD_FIELD).getLengthDelimitedList();
    return values.isEmpty() ? "" : values.get(values.size() - 1).toStringUtf8();
  }

  @Override
  public void userGrantRole(
      AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
    change(
        observer,
        AuthChange.USER_GRANT_ROLE,
        request,
        header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void userRevokeRole(
      AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> observer) {
    change(
        observer,
        AuthChange.USER_REVOKE_ROLE,
        request,
        header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
    change(
        observer,
        AuthChange.ROLE_ADD,
        request,
        header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    read(
        observer,
        auth -> {
          if (!hasRole(auth, caller, request.getRole())) {
            caller.checks(auth).requireRoot();
          }
          Role role =
              auth.role(request.getRole())
                  .orElseThrow(() -> new KvException(KvError.ROLE_NOT_FOUND));
          AuthRoleGetResponse.Builder response =
              AuthRoleGetResponse.newBuilder().setHeader(header(group));
          if (request.getRole().equals(AuthUser.ROOT)) {
            response.addPerm(
                Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setRangeEnd(ALL_KEYS));
          } else {
            response.addAllPerm(role.getKeyPermissionList());
          }
          return response.build();
        });
  }

  private static boolean hasRole(AuthState auth, Caller caller, String role) throws KvException {
    return auth.isEnabled()
        && caller.user(auth).flatMap(auth::user).filter(u -> u.roles().contains(role)).isPresent();
  }

  @Override
  public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    read(
        observer,
        auth -> {
          caller.checks(auth).requireRoot();
          return AuthRoleListResponse.newBuilder()
              .setHeader(header(group))
              .addAllRoles(
                  auth.roles().stream().map(role -> role.getName().toStringUtf8()).toList())
              .build();
        });
  }

  @Override
  public void roleDelete(
      AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
    change(
        observer,
        AuthChange.ROLE_DELETE,
        request,
        header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleGrantPermission(
      AuthRoleGrantPermissionRequest request,
      StreamObserver<AuthRoleGrantPermissionResponse> observer) {
    change(
        observer,
        AuthChange.ROLE_GRANT_PERMISSION,
        request,
        header -> AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build());
  }

  @Override
  public void roleRevokePermission(
      AuthRoleRevokePermissionRequest request,
      StreamObserver<AuthRoleRevokePermissionResponse> observer) {
    change(
        observer,
        AuthChange.ROLE_REVOKE_PERMISSION,
        request,
        header -> AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build());
  }
}
