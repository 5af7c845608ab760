package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTableTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final LeaseTable table = new LeaseTable();

  @ParameterizedTest
  @ValueSource(longs = {0, -1_000_000_000_000_000L, Long.MAX_VALUE - 100_000_000_000L})
  void findsWhatSearchOfAllLeasesFinds(long startNanos) throws KvException {
    Random random = new Random(startNanos);
    long now = startNanos;
    int found = 0;
    for (int index = 1; index <= 20_000; index++) {
      now += random.nextLong(SECOND / 2);
      change(random, index, now);
      if (random.nextInt(3) > 0) {
        int max = 1 + random.nextInt(3);
        List<KvCommand.ExpiredLease> expired = table.expired(now, max);

        List<KvCommand.ExpiredLease> all = searchAll(now);
        assertThat(expired)
            .as("step %d", index)
            .hasSize(Math.min(max, all.size()))
            .doesNotHaveDuplicates()
            .isSubsetOf(all);
        found += expired.size();
        if (random.nextBoolean()) { // else the command that revokes them was lost
          expired.forEach(lease -> table.remove(lease.leaseId()));
        }
      }
    }
    assertThat(found).isGreaterThan(500);
  }

  private void change(Random random, long index, long now) throws KvException {
    long id = random.nextLong(1, 7);
    int choice = random.nextInt(40);
    if (choice == 0) {
      table.extendAll(random.nextInt(20_000), index, now);
    } else if (choice < 3) {
      table.remove(id);
    } else if (!table.contains(id)) {
      long ttlSeconds = random.nextInt(choice < 10 ? 60 : 10);
      table.grant(id, choice == 3 ? LeaseTable.MAX_TTL_SECONDS : ttlSeconds, index, now);
    } else if (choice < 20) {
      LeaseCommands.renew(table, id, index, now);
    }
  }

  private List<KvCommand.ExpiredLease> searchAll(long now) {
    return table.all().stream().flatMap(lease -> lease.expired(now).stream()).toList();
  }

  @Test
  void looksAtNoLeaseUntilTheFirstCanHaveExpired() throws KvException {
    Lease lease = table.grant(1, 10, 1, 0);
    assertThat(table.expired(0, 1)).isEmpty();
    lease.renew(2, -10 * SECOND); // expired, without the table's knowledge

    assertThat(table.expired(10 * SECOND - 1, 1)).isEmpty();
    assertThat(table.expired(10 * SECOND, 1)).containsExactly(new KvCommand.ExpiredLease(1, 2));
  }

  @Test
  void oneSearchServesTheLeasesThatExpireSoon() throws KvException {
    table.grant(1, 20, 1, 0);
    table.grant(2, 10, 2, 0);
    Lease late = table.grant(3, 3_600, 3, 0);
    assertThat(table.expired(0, 5)).isEmpty();
    late.renew(4, -3_600 * SECOND); // expired, without the table's knowledge

    assertThat(table.expired(10 * SECOND, 5)).containsExactly(new KvCommand.ExpiredLease(2, 2));
    assertThat(table.expired(20 * SECOND, 5))
        .containsExactly(new KvCommand.ExpiredLease(2, 2), new KvCommand.ExpiredLease(1, 1));
  }
}
