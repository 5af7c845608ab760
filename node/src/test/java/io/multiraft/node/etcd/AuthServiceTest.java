package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuthServiceTest {
  private static final long TIMEOUT_MILLIS = 8_000;

  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final UnaryCalls calls = new UnaryCalls(TIMEOUT_MILLIS, fatal -> {});
  private final Passwords passwords = new Passwords(1);
  private final AuthService service = new AuthService(calls, null, passwords);

  @AfterEach
  void close() {
    passwords.close();
  }

  /** Lets the request timeout pass at once, long before a password is checked. */
  private CompletableFuture<String> logInAndTimeOut(boolean hasNoLeader) {
    GroupUsers users = new GroupUsers(group);
    users.enable();
    users.add("ann", passwords.hash("secret").join());
    AuthenticateRequest request =
        AuthenticateRequest.newBuilder().setName("ann").setPassword("secret").build();
    CompletableFuture<String> token = new CompletableFuture<>();
    TestObserver<AuthenticateResponse> client =
        new TestObserver<>(response -> token.complete(response.getToken())) {
          @Override
          public void onError(Throwable failure) {
            token.completeExceptionally(failure);
          }
        };
    group.silent = hasNoLeader;
    Context.current()
        .withValues(CallContext.GROUP, group.endpoint(), CallContext.EXECUTOR, Runnable::run)
        .run(() -> service.authenticate(request, client));
    for (long millis = 0; millis <= TIMEOUT_MILLIS; millis += calls.timeoutCheckMillis()) {
      calls.expireCalls();
    }
    return token;
  }

  @Test
  void loginWaitsForItsCheckBeyondRequestTimeout() throws Exception {
    String token = logInAndTimeOut(false).get(60, TimeUnit.SECONDS);
    assertThat(AuthTokens.verify(group.store.auth(), token, AuthTokens.nowSeconds()))
        .hasValue("ann");
  }

  @Test
  void loginTimesOutWithoutLeader() {
    assertThat(logInAndTimeOut(true))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("etcdserver: request timed out");
  }
}
