package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuthServiceTest {
  private static final long TIMEOUT_MILLIS = 8_000;

  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final UnaryCalls calls = new UnaryCalls(TIMEOUT_MILLIS, fatal -> {});
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Runnable> answers = new ArrayDeque<>();
  private final Passwords passwords = new Passwords(tasks::add, 1);
  private final AuthService service = new AuthService(calls, null, passwords);

  private final CompletableFuture<String> token = new CompletableFuture<>();
  private final TestObserver<AuthenticateResponse> client =
      new TestObserver<>(response -> token.complete(response.getToken())) {
        @Override
        public void onError(Throwable failure) {
          token.completeExceptionally(failure);
        }
      };

  @BeforeEach
  void addUser() {
    CompletableFuture<ByteString> hash = passwords.hash("secret");
    runTasks();
    GroupUsers users = new GroupUsers(group);
    users.enable();
    users.add("ann", hash.join());
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private void logIn() {
    AuthenticateRequest request =
        AuthenticateRequest.newBuilder().setName("ann").setPassword("secret").build();
    Context.current()
        .withValues(CallContext.GROUP, group.endpoint(), CallContext.EXECUTOR, answers::add)
        .run(() -> service.authenticate(request, client));
  }

  private void passRequestTimeout() {
    for (long millis = 0; millis <= TIMEOUT_MILLIS; millis += calls.timeoutCheckMillis()) {
      calls.expireCalls();
    }
  }

  @Test
  void loginWaitsForItsCheckBeyondRequestTimeout() {
    logIn();
    passRequestTimeout();
    runTasks();
    answers.forEach(Runnable::run);
    assertThat(AuthTokens.verify(group.store.auth(), token.getNow(""), AuthTokens.nowSeconds()))
        .hasValue("ann");
  }

  @Test
  void loginTimesOutWithoutLeader() {
    group.silent = true;
    logIn();
    passRequestTimeout();
    answers.forEach(Runnable::run);
    assertThat(token)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("etcdserver: request timed out");
  }

  @Test
  void cancelledLoginEndsWithoutItsCheck() {
    logIn();
    assertThat(answers).isEmpty();
    client.cancel();
    assertThat(answers).hasSize(1);
  }
}
