package io.multiraft.node.group.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.StateDiffersRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorruptionCheckerTest {
  private final RaftCore core =
      new RaftCore(
          RaftConfig.of(Duration.ofSeconds(1), Duration.ofMillis(100)),
          1,
          ClusterConfig.initial(
              List.of(ServerConfig.voter(1, "a:1", ""), ServerConfig.voter(2, "b:1", ""))),
          Optional.empty(),
          HardState.INITIAL,
          new ListLog(List::of),
          new SplittableRandom(1),
          0);

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void stopsOnlyAtTheReportOfAMember(int reporter, boolean stops) {
    List<String> divergences = new ArrayList<>();
    List<Boolean> answers = new ArrayList<>();
    CorruptionChecker checker =
        new CorruptionChecker(7, 1, core, null, Runnable::run, divergences::add);
    checker.onWindowApplied(new WindowHash(1, 1_024, 1, 5));
    checker.onMismatchReport(
        new StateDiffersRequest(1, 1_024, 6).toFrame(reporter, 1, 1),
        new Responder() {
          @Override
          public void respond(ResponseFrame response) {
            answers.add(response.accepted());
          }

          @Override
          public void drop() {}
        });
    assertThat(answers).containsExactly(stops);
    assertThat(divergences).hasSize(stops ? 1 : 0);
  }
}
