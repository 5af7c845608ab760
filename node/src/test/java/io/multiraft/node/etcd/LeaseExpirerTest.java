package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.PutRequest;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.Lease;
import io.multiraft.node.raft.Role;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lease expiry with a simulated clock. */
class LeaseExpirerTest {
  private static final int GROUP = 7;
  private static final long LEASE = 42;
  private static final long TTL_SECONDS = 10;
  private static final long EXTENSION_MILLIS = 3_000;

  private long nowNanos;
  private final Queue<Runnable> nextChecks = new ArrayDeque<>();
  private final InMemoryGroup group = new InMemoryGroup(GROUP, "g", "uid", () -> nowNanos);
  private final LeaseExpirer keeper =
      new LeaseExpirer(
          new GroupResolver() {
            @Override
            public Optional<GroupEndpoint> byName(String namespace, String name) {
              return Optional.of(group.endpoint());
            }

            @Override
            public Optional<GroupEndpoint> byId(int groupId) {
              return Optional.of(group.endpoint());
            }

            @Override
            public List<GroupStatus> failedAtStart() {
              return List.of();
            }
          },
          group.leaseHolders,
          EXTENSION_MILLIS,
          nextChecks::add);

  private void passes(long seconds) {
    nowNanos += TimeUnit.SECONDS.toNanos(seconds);
  }

  private void grant() {
    grant(LEASE, 1);
  }

  private void grant(long id, int keys) {
    group.append(
        new KvCommand.LeaseGrant(
                LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build())
            .encode());
    for (int i = 0; i < keys; i++) {
      ByteString key = ByteString.copyFromUtf8(id + "/" + i);
      group.append(
          new KvCommand.Put(PutRequest.newBuilder().setKey(key).setLease(id).build()).encode());
    }
  }

  private Optional<Lease> lease() {
    return group.store.lease(LEASE);
  }

  @Test
  void revokesExpiredLeaseWithItsKeys() {
    grant();
    keeper.check(); // it could always be renewed, so it is not extended
    passes(TTL_SECONDS - 1);
    keeper.check();
    assertThat(lease()).isPresent();
    long revision = group.store.revision();
    passes(1);
    keeper.check();
    assertThat(lease()).isEmpty();
    assertThat(group.store.revision()).as("its key was deleted").isEqualTo(revision + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "1, " + LeaseExpirer.MAX_LEASES_PER_COMMAND,
    LeaseExpirer.MAX_KEYS_PER_COMMAND / 2 + ", 2",
    2 * LeaseExpirer.MAX_KEYS_PER_COMMAND + ", 1"
  })
  void revokesManyInSmallCommandsWithoutAPause(int keysEach, int leasesPerCommand) {
    for (int id = 1; id <= 3 * leasesPerCommand; id++) {
      grant(id, keysEach);
    }
    passes(TTL_SECONDS);

    keeper.check();

    for (int commandsLeft = 2; commandsLeft > 0; commandsLeft--) {
      assertThat(group.store.leases()).hasSize(commandsLeft * leasesPerCommand);
      nextChecks.remove().run();
    }
    assertThat(group.store.leases()).isEmpty();
    assertThat(nextChecks).isEmpty();
  }

  @Test
  void keepsLeaseRenewedBetweenTwoCommands() {
    grant(1, LeaseExpirer.MAX_KEYS_PER_COMMAND);
    grant();
    passes(TTL_SECONDS);
    keeper.check();

    group.append(new KvCommand.LeaseKeepAlive(List.of(LEASE)).encode());
    nextChecks.remove().run();

    assertThat(group.store.leases()).map(Lease::id).containsExactly(LEASE);
  }

  @Test
  void pausesAfterARefusedCommand() {
    grant(1, LeaseExpirer.MAX_KEYS_PER_COMMAND);
    grant();
    passes(TTL_SECONDS);
    group.failure = new RaftException(RaftException.Reason.OVERLOADED, "a test");

    keeper.check();

    assertThat(nextChecks).isEmpty();
  }

  @Test
  void newLeaderExtendsLeasesFirst() {
    grant();
    keeper.check();
    group.role = Role.FOLLOWER;
    passes(100); // without a leader, or with one that this member did not know
    keeper.check();
    assertThat(lease()).as("who does not lead ends none").isPresent();
    group.role = Role.LEADER;
    group.term = 3;
    keeper.check();
    assertThat(group.store.remainingSeconds(lease().orElseThrow()))
        .as("nobody could renew it meanwhile")
        .isEqualTo(TTL_SECONDS);
    passes(TTL_SECONDS + EXTENSION_MILLIS / 1_000 - 1);
    keeper.check();
    assertThat(lease()).isPresent();
    passes(1);
    keeper.check();
    assertThat(lease()).isEmpty();
  }

  @Test
  void extendsLeasesInEachTerm() {
    grant();
    keeper.check();
    passes(TTL_SECONDS + 100);
    group.term = 2;
    keeper.check();
    assertThat(lease()).isPresent();
  }

  @Test
  void revokesNoLeaseBeforeExtensionIsCommitted() {
    grant();
    group.term = 2;
    group.failure = new IllegalStateException("not committed");
    passes(TTL_SECONDS + 100);
    keeper.check();
    keeper.check();
    group.failure = null;
    int before = group.appends;
    keeper.check();
    assertThat(group.appends).isEqualTo(before + 1);
    assertThat(lease()).as("that was the extension").isPresent();
  }

  private void runsOutWhileCommandsAreRefused(RaftException.Reason why) {
    grant();
    keeper.check();
    group.failure = new RaftException(why, "a test");
    passes(TTL_SECONDS + 100);
    keeper.check();
    group.failure = null;
    keeper.check();
  }

  /** For example while the disk is nearly full, which prevents renewals as well. */
  @Test
  void extendsLeasesAfterDiskWasFull() {
    runsOutWhileCommandsAreRefused(RaftException.Reason.NO_SPACE);
    assertThat(lease()).isPresent();
    passes(TTL_SECONDS + EXTENSION_MILLIS / 1_000);
    keeper.check();
    assertThat(lease()).isEmpty();
  }

  /** Others can renew their leases meanwhile, so abandoned ones must not be extended. */
  @Test
  void retriesExpiryAfterOverload() {
    runsOutWhileCommandsAreRefused(RaftException.Reason.OVERLOADED);
    assertThat(lease()).isEmpty();
  }

  @Test
  void keepsLeaseRenewedWhileApplyIsStalled() {
    grant();
    KeepAliveQueue renewals = new KeepAliveQueue(group, () -> {});
    group.stalled = true;
    renewals.renew(LEASE + 1, new CompletableFuture<>());
    CompletableFuture<Long> ttl = new CompletableFuture<>();
    renewals.renew(LEASE, ttl);
    renewals.flush();
    passes(TTL_SECONDS);
    keeper.check();
    group.resume();
    assertThat(lease()).isPresent();
    assertThat(ttl).isCompletedWithValue(TTL_SECONDS);
  }

  @Test
  void revokesAbandonedLeaseWhileApplyIsStalled() {
    grant();
    group.stalled = true;
    passes(TTL_SECONDS);
    keeper.check();
    group.resume();
    assertThat(lease()).isEmpty();
  }

  @Test
  void doesNotRevokeRenewedLease() {
    grant();
    passes(TTL_SECONDS + 100);
    List<KvCommand.ExpiredLease> seen = group.store.expiredLeases(10);
    assertThat(seen).hasSize(1);
    group.append(new KvCommand.LeaseKeepAlive(List.of(LEASE)).encode());
    group.append(new KvCommand.LeaseExpire(seen).encode());
    assertThat(lease()).isPresent();
  }
}
