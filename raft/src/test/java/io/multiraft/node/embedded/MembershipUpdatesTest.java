package io.multiraft.node.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.MemberProgress;
import io.multiraft.node.MembershipException;
import io.multiraft.node.RaftMember;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.machine.VirtualTime;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipChange.AddLearner;
import io.multiraft.node.raft.MembershipChange.Promote;
import io.multiraft.node.raft.MembershipChange.Remove;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MembershipUpdatesTest {
  private static final UUID DISK = UUID.randomUUID();

  private final Leader leader = new Leader();
  private final MembershipUpdates updates = new MembershipUpdates(MembershipUpdatesTest::report);

  private static String endpoint(int serverId) {
    return "node-" + serverId + ":1";
  }

  private static ServerConfig server(int serverId) {
    return ServerConfig.voter(serverId, endpoint(serverId), new NodeRef(serverId, DISK).toAux());
  }

  private static List<RaftMember> members(int... serverIds) {
    List<RaftMember> members = new ArrayList<>();
    for (int id : serverIds) {
      members.add(RaftMember.of(id, endpoint(id)));
    }
    return members;
  }

  /** Every node has a member that waits to be added, with the id of the node. */
  private static CompletableFuture<GroupReport> report(String endpoint, int groupId) {
    int nodeId = Integer.parseInt(endpoint.replaceAll("node-|:1", ""));
    ClusterConfig none = ClusterConfig.initial(List.of());
    return CompletableFuture.completedFuture(
        new GroupReport(
            new NodeRef(nodeId, DISK),
            ResultCode.OK,
            false,
            Optional.of(new GroupInfo(OptionalInt.empty(), none, none)),
            OptionalInt.of(nodeId)));
  }

  private static void await(CompletableFuture<?> future) throws Exception {
    future.get(60, TimeUnit.SECONDS);
  }

  @Test
  void endsWithTheWantedMembers() throws Exception {
    await(updates.start(leader, members(1, 3, 4)));
    assertThat(leader.servers.keySet()).containsExactly(1, 3, 4);
    assertThat(leader.servers.values()).allMatch(ServerConfig::isVoter);
  }

  @Test
  void takesAnotherNameOfAMemberButNoOtherAddress() throws Exception {
    List<RaftMember> renamed = members(1, 2);
    renamed.add(RaftMember.of(3, "node-03:1"));
    await(updates.start(leader, renamed));

    MembershipUpdates afterMove =
        new MembershipUpdates(
            (endpoint, groupId) ->
                endpoint.equals(endpoint(3))
                    ? CompletableFuture.failedFuture(new IOException("refused"))
                    : report(endpoint, groupId));
    assertThatThrownBy(() -> await(afterMove.start(leader, renamed)))
        .hasMessageContaining("server 3 does not answer at node-3:1");
  }

  @Test
  void changesNothingMoreOnceSomebodyElseHas() throws Exception {
    leader.caughtUp = false;
    CompletableFuture<Void> update = updates.start(leader, members(1, 2, 3, 4));
    assertThat(leader.servers).containsKey(4);
    await(leader.changeMembership(leader.index, new Remove(3)));
    leader.caughtUp = true;
    assertThatThrownBy(() -> await(update))
        .cause()
        .isInstanceOfSatisfying(
            MembershipException.class,
            refused ->
                assertThat(refused.why()).isEqualTo(new MembershipResult.StaleIndex(leader.index)));
    assertThat(leader.servers.keySet()).containsExactly(1, 2, 4);
    assertThat(leader.servers.get(4).learner()).isTrue();

    await(updates.start(leader, members(1, 2, 4)));
    assertThat(leader.servers.get(4).isVoter()).isTrue();
  }

  @Test
  void continuesAfterItsLeaderIsElectedAgain() throws Exception {
    leader.caughtUp = false;
    CompletableFuture<Void> update = updates.start(leader, members(1, 2, 3, 4));
    leader.winElection();
    leader.caughtUp = true;
    await(update);
    assertThat(leader.servers.get(4).isVoter()).isTrue();
  }

  @Test
  void continuesAfterItsLeaderHasRecordedTheNodesOfMembers() throws Exception {
    leader.servers.replaceAll((id, server) -> server.withAux(""));
    leader.afterChange =
        () -> {
          leader.servers.replaceAll((id, server) -> server.withAux(server(id).aux()));
          leader.index++;
        };
    await(updates.start(leader, members(1, 2, 4)));
    assertThat(leader.servers.values()).containsExactly(server(1), server(2), server(4));
  }

  @Test
  void continuesAfterItsLeaderHasPromotedANewJoiner() throws Exception {
    leader.servers.put(3, server(3).asNewJoiner());
    leader.afterChange =
        () -> {
          leader.servers.put(3, server(3));
          leader.index++;
        };
    await(updates.start(leader, members(1, 2, 3, 4)));
    assertThat(leader.servers.values()).hasSize(4).allMatch(ServerConfig::isVoter);
  }

  @Test
  void failsIfSomebodyElseChangesTheMembersRightAfterAStep() {
    leader.afterChange =
        () -> {
          leader.servers.put(2, server(2).withPriority(9));
          leader.index++;
        };
    assertThatThrownBy(() -> await(updates.start(leader, members(1, 2))))
        .hasCauseInstanceOf(MembershipException.class)
        .hasMessageContaining("after another change");
  }

  @Test
  void waitsForRefusalToPassLateInCatchUp() {
    VirtualTime time = new VirtualTime();
    leader.caughtUp = false;
    CompletableFuture<Void> update =
        new MembershipUpdates(MembershipUpdatesTest::report, time)
            .start(leader, members(1, 2, 3, 4));
    runFor(time, 120);

    leader.ready = false;
    runFor(time, 20);
    leader.ready = true;
    runFor(time, 1);
    assertThat(update).isNotDone();

    leader.ready = false;
    runFor(time, 31);
    assertThat(update).isCompletedExceptionally();
  }

  private static void runFor(VirtualTime time, int seconds) {
    long end = time.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    boolean more = true;
    while (more && time.nanoTime() < end) {
      more = time.step();
    }
  }

  @Test
  void laterCallForOtherMembersReplacesEarlierOne() throws Exception {
    leader.caughtUp = false;
    CompletableFuture<Void> first = updates.start(leader, members(1, 2, 3, 4));
    CompletableFuture<Void> same = updates.start(leader, members(1, 2, 3, 4));
    await(updates.start(leader, members(1, 2)));
    for (CompletableFuture<Void> replaced : List.of(first, same)) {
      assertThatThrownBy(() -> await(replaced))
          .isInstanceOfAny(CancellationException.class, ExecutionException.class)
          .hasRootCauseInstanceOf(CancellationException.class);
    }
    assertThat(leader.servers.keySet()).containsExactly(1, 2);
  }

  /** Java 17's default on two processors is a new thread for each retry of each group. */
  @Test
  void retriesOnPooledThreads() throws Exception {
    leader.caughtUp = false;
    CompletableFuture<Void> update = updates.start(leader, members(1, 2, 3, 4));
    leader.statusReaders.clear();

    assertThat(leader.statusReaders.poll(60, TimeUnit.SECONDS))
        .isInstanceOf(ForkJoinWorkerThread.class);

    leader.caughtUp = true;
    await(update);
  }

  /** A status shows a change only once it is committed. */
  @Test
  void waitsForUncommittedChangeOfEarlierCall() throws Exception {
    leader.uncommitted = new AddLearner(server(4).asLearner());
    CompletableFuture<Void> update = updates.start(leader, members(1, 2, 3));
    assertThat(update).isNotDone();
    leader.commit();
    await(update);
    assertThat(leader.servers.keySet()).containsExactly(1, 2, 3);
  }

  @Test
  void refusesNewMemberThatJoinedWithAnotherServerId() {
    List<RaftMember> wanted = members(1, 2, 3);
    wanted.add(RaftMember.of(4, endpoint(5)));
    CompletableFuture<Void> update = updates.start(leader, wanted);
    assertThat(update).isCompletedExceptionally();
    assertThatThrownBy(update::join)
        .cause()
        .isInstanceOf(RefusedException.class)
        .hasMessage("the member of group 7 at node-5:1 has server id 5, not 4");
    assertThat(leader.servers.keySet()).containsExactly(1, 2, 3);
  }

  @Test
  void refusesListsThatNoGroupCanHave() {
    assertThatThrownBy(() -> updates.start(leader, List.of()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> updates.start(leader, members(1, 1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("twice");
    leader.role = Role.FOLLOWER;
    leader.leader = 2;
    assertThatThrownBy(() -> await(updates.start(leader, members(1))))
        .hasCauseInstanceOf(MembershipException.class)
        .hasMessageContaining("server 2 is the leader, not this member");
  }

  /** Commits each change at once. */
  private static final class Leader implements RaftServer {
    private final Map<Integer, ServerConfig> servers =
        new TreeMap<>(Map.of(1, server(1), 2, server(2), 3, server(3)));
    private final BlockingQueue<Thread> statusReaders = new LinkedBlockingQueue<>();
    private Role role = Role.LEADER;
    private int leader = 1;
    private volatile boolean caughtUp = true;
    private long index = 10;

    /** False from an election until the term's first entry is committed. */
    private boolean ready = true;

    /** A change in the log that holds up others until {@link #commit}. */
    private MembershipChange uncommitted;

    /** Runs before the caller learns that its change is committed. */
    private Runnable afterChange = () -> {};

    /** A term begins with an entry that repeats the configuration. */
    synchronized void winElection() {
      index++;
    }

    synchronized void commit() {
      MembershipChange change = uncommitted;
      uncommitted = null;
      changeMembership(index, change).join();
    }

    @Override
    public int groupId() {
      return 7;
    }

    @Override
    public synchronized CompletableFuture<Long> changeMembership(
        long expectedConfigurationIndex, MembershipChange change) {
      if (!ready) {
        return CompletableFuture.failedFuture(
            new MembershipException(new MembershipResult.NotReady()));
      }
      if (uncommitted != null) {
        return CompletableFuture.failedFuture(
            new MembershipException(new MembershipResult.ChangeOpen(index + 1)));
      }
      if (expectedConfigurationIndex != index) {
        return CompletableFuture.failedFuture(
            new MembershipException(new MembershipResult.StaleIndex(index)));
      }
      if (change instanceof AddLearner add) {
        servers.put(add.serverId(), add.server());
      } else if (change instanceof Promote promote) {
        if (servers.get(promote.serverId()).isVoter()) {
          return CompletableFuture.completedFuture(index);
        }
        servers.put(promote.serverId(), server(promote.serverId()));
      } else {
        servers.remove(change.serverId());
      }
      long committed = ++index;
      afterChange.run();
      return CompletableFuture.completedFuture(committed);
    }

    @Override
    public synchronized GroupStatus status() {
      statusReaders.add(Thread.currentThread());
      return new GroupStatus(
          groupId(),
          "uid",
          "name",
          "namespace",
          "Retain",
          GroupStatus.State.RUNNING,
          1,
          role,
          1,
          OptionalInt.of(leader),
          OptionalInt.empty(),
          true,
          index,
          servers.size(),
          List.copyOf(servers.values()),
          0,
          0,
          0,
          0,
          0,
          servers.keySet().stream()
              .filter(id -> id != 1)
              .map(id -> new MemberProgress(id, true, caughtUp, 0))
              .toList(),
          Optional.empty(),
          Map.of());
    }

    @Override
    public GroupStatus outline() {
      return status();
    }

    @Override
    public CompletableFuture<byte[]> append(byte[] command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Integer> transferLeadership(OptionalInt targetServerId) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> snapshot() {
      throw new UnsupportedOperationException();
    }

    @Override
    public StateMachine stateMachine() {
      throw new UnsupportedOperationException();
    }

    @Override
    public StateMachine restoredStateMachine() {
      throw new UnsupportedOperationException();
    }
  }
}
