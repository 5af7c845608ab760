package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.apply.ListLog;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A follower forwards a command in term 2. Logs are written as the terms of their entries; {@code
 * 2c} has the bytes of the command.
 */
class UnansweredForwardsTest implements ForwardedProposal.Listener {
  private static final long TERM = 2;

  private final List<LogEntry> entries = new ArrayList<>();
  private final ListLog log = new ListLog(() -> entries, () -> this.firstIndex, () -> this.cached);
  private final RaftCore core =
      new RaftCore(
          RaftConfig.of(Duration.ofSeconds(1), Duration.ofMillis(100)),
          1,
          ClusterConfig.initial(
              IntStream.rangeClosed(1, 5)
                  .mapToObj(id -> ServerConfig.voter(id, "node:" + id, ""))
                  .toList()),
          Optional.empty(),
          HardState.INITIAL,
          log,
          new Random(1),
          0);
  private final UnansweredForwards forwards = new UnansweredForwards(core, log, leader -> false);
  private final List<String> outcomes = new ArrayList<>();
  private boolean cached = true;
  private long firstIndex = 1;

  @ParameterizedTest(name = "{0} becomes {1}, committed to {2}")
  @CsvSource({
    "1 2, 1 2 3, 3, true",
    "1 2, 1 2 3, 2, false", // a leader that has the command can still be elected
    "1 2, 1 2 2c 3, 4, false",
    "1 2, 1 2 2 2c 2 3, 6, false",
    "1 2, 1 2 2 2 3, 5, true",
    "1 2, 1 2 2 2 3, 4, false",
    "1 2c, 1 2c 2 3 3c, 5, true", // the same bytes from other clients
    "1 2 2 2, 1 2 3, 3, true",
    "1 2 2 2, 1 2 3, 2, false",
    "1 1 1, 1 3, 2, true",
    "1 1 1, 1 2 2c 3, 4, false" // the leader did not have the last two entries
  })
  void returnsCommandOnlyIfTheCommittedLogHasNoPlaceForIt(
      String before, String after, long commitIndex, boolean returned) {
    replicate(TERM, before, 1);
    forward();

    replicate(TERM + 1, after, commitIndex);

    assertThat(forwards.expire(0)).as("still waits").isEqualTo(!returned);
    assertThat(outcomes).isEqualTo(returned ? List.of("returned") : List.of());
  }

  @Test
  void comparesEntriesBeforeTheyLeaveTheMemory() {
    replicate(TERM, "1 2", 1);
    forward();
    replicate(TERM + 1, "1 2 2 3", 3);
    cached = false;

    replicate(TERM + 1, "1 2 2 3", 4);

    assertThat(outcomes).containsExactly("returned");
  }

  @Test
  void entryThatWasNotComparedMayBeTheCommand() {
    replicate(TERM, "1 2", 1);
    forward();
    replicate(TERM, "1 2 2c", 3);

    replicate(TERM + 1, "1 2 2c 2 3", 5);

    assertThat(outcomes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"8192, true", "8193, false"})
  void comparesALimitedNumberOfEntriesAtOnce(int count, boolean returned) {
    replicate(TERM, "1 2", 2);
    forward();

    replicate(TERM + 1, "1 2" + " 2".repeat(count) + " 3", count + 3);

    assertThat(outcomes).hasSize(returned ? 1 : 0);
  }

  @Test
  void entryInASnapshotMayBeTheCommand() {
    replicate(TERM, "1 2", 1);
    forward();
    append(TERM + 1, "1 2 2 2 3", 5);
    firstIndex = 4;

    forwards.committed();

    assertThat(outcomes).isEmpty();
  }

  @Test
  void returnedCommandIsNotEndedAgainByItsConnection() {
    replicate(TERM, "1 2", 1);
    ForwardedProposal request = forward();
    replicate(TERM + 1, "1 2 3", 3);

    assertThat(request.expireUnsent(0)).as("is not sent").isTrue();
    request.onFailure(true);
    request.giveUp();
    request.onResponse(null);

    assertThat(outcomes).containsExactly("returned");
  }

  @Test
  void forgetsRequestsThatHaveEnded() {
    replicate(TERM, "1 2", 1);
    forward().onFailure(true);

    assertThat(forwards.expire(0)).isFalse();
  }

  private ForwardedProposal forward() {
    PendingProposal proposal =
        new PendingProposal(
            LogEntry.checked(EntryType.APP_LOG, entry("0c").payload()),
            Long.MAX_VALUE,
            true,
            WriteTrace.NONE,
            new PendingSize(),
            (index, result, failure) -> outcomes.add("ended"));
    ForwardedProposal request = new ForwardedProposal(null, this, proposal, false, TERM);
    forwards.add(request, proposal.entry(), "node:2");
    return request;
  }

  private void replicate(long term, String terms, long commitIndex) {
    append(term, terms, commitIndex);
    forwards.committed();
  }

  private void append(long term, String terms, long commitIndex) {
    List<LogEntry> all =
        Arrays.stream(terms.split(" ")).map(UnansweredForwardsTest::entry).toList();
    core.step((int) term, new AppendRequest(1, term, 0, 0, commitIndex, all), 0);
    assertThat(entries).isEqualTo(all);
    assertThat(core.commitIndex()).isEqualTo(commitIndex);
  }

  private static LogEntry entry(String text) {
    byte[] payload = {(byte) (text.endsWith("c") ? 1 : 0)};
    return LogEntry.of(text.charAt(0) - '0', EntryType.APP_LOG, payload);
  }

  @Override
  public void neverCommitted(PendingProposal proposal, long term) {
    outcomes.add("returned");
  }

  @Override
  public void appliedByLeader(int leaderServerId, long term, long index) {
    outcomes.add("applied");
  }

  @Override
  public void connectionLost(ForwardedProposal request) {
    outcomes.add("connection lost");
  }
}
