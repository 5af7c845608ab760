package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KubectlTest {
  /** One that starts while the program ends would outlive it. */
  @Test
  void endsWhatRunsAndStartsNoMore() throws InterruptedException {
    Kubectl kubectl = new Kubectl("sleep", List.of());
    Process running = kubectl.start(List.of("1000"));
    kubectl.end();
    assertThat(running.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThatThrownBy(() -> kubectl.start(List.of("1000"))).isInstanceOf(CommandFailure.class);
  }

  /** As when a credential helper waits for a login. */
  @Test
  void givesUpOnAProcessThatNeitherWritesNorEnds() {
    assertThatThrownBy(() -> new Kubectl("sleep", List.of()).run(List.of("1000"), 1))
        .hasMessage("kubectl did not finish within 1 s: 1000");
  }

  /** Most options for the connection make kubectl ignore the credentials of a pod. */
  @Test
  void addsNoOptionsOfItsOwn() {
    assertThat(new Kubectl("echo", List.of()).run(List.of("get", "pods")).out())
        .asString(UTF_8)
        .isEqualTo("get pods\n");
  }
}
