package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.Role;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Server 1 has committed entry 2, and has forgotten that in a restart. */
class CommitStateOnDiskTest {
  private final Scenario s = Scenario.of(3);

  @BeforeEach
  void restart() {
    s.elect(1);
    s.propose(1, 1);
    s.exchange(1, 2);
    s.loseUnnoticed();
    s.restart(1);
    s.restart(2);
    assertThat(s.core(1).commitIndex()).isOne();
  }

  private void becomeCandidate() {
    s.timeout(1);
    s.exchange(1, 2);
    assertThat(s.core(1).role()).isEqualTo(Role.CANDIDATE);
  }

  @Test
  void candidateGivesUpSinceTheVotersMayHaveChanged() {
    becomeCandidate();

    s.commitStateOnDisk(1, 2);

    assertThat(s.core(1).commitIndex()).isEqualTo(2);
    assertThat(s.core(1).role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void indexThatIsKnownChangesNothing() {
    becomeCandidate();

    s.commitStateOnDisk(1, 1);

    assertThat(s.core(1).role()).isEqualTo(Role.CANDIDATE);
  }

  @Test
  void leaderCommitsWithoutAQuorum() {
    becomeCandidate();
    s.exchange(1, 2);
    assertThat(s.core(1).role()).isEqualTo(Role.LEADER);
    s.fresh();

    s.commitStateOnDisk(1, 2);

    s.expect("1 commits 2\n");
  }
}
