package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.kv.KvCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares etcdctl's output for a full store with a real etcd. */
class NoSpaceIT {
  private static final long QUOTA_BYTES = 2 << 20;
  private static final int MAX_PUTS = 100;

  private Path etcdctl;

  @Test
  void recoversFromNoSpaceAlarmLikeEtcd(@TempDir Path directory) throws Exception {
    etcdctl = Binaries.require("etcdctl");
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.append(new KvCommand.SetQuota(QUOTA_BYTES).encode()).get();
    try (RealEtcd etcd = new RealEtcd(directory, "--quota-backend-bytes=" + QUOTA_BYTES);
        EtcdPort port = new EtcdPort(Optional.of("team-a.default"), 10_000, group)) {
      List<String> seen = tour(port.port());
      assertThat(seen.get(0)).contains("etcdserver: mvcc: database space exceeded");
      assertThat(seen.get(1)).isEqualTo("memberID:N alarm:NOSPACE \n");
      assertThat(seen).endsWith("OK\n").isEqualTo(tour(etcd.clientPort));
    }
  }

  private List<String> tour(int port) throws Exception {
    List<String> seen = new ArrayList<>();
    String refusal = "OK\n";
    String value = "x".repeat(100_000);
    for (int i = 0; i < MAX_PUTS && refusal.equals("OK\n"); i++) {
      refusal = run(port, "put", "key", value);
    }
    seen.add(refusal);
    seen.add(run(port, "alarm", "list"));
    seen.add(run(port, "put", "small", "1"));
    seen.add(run(port, "lease", "grant", "100"));
    seen.add(run(port, "get", "small"));
    seen.add(run(port, "del", "key"));
    String revision =
        run(port, "get", "key", "-w", "fields").replaceAll("(?s).*Revision\" : (\\d+).*", "$1");
    seen.add(run(port, "compact", revision).replace(revision, "N"));
    seen.add(run(port, "defrag").replaceAll("took.*", ""));
    seen.add(run(port, "put", "small", "1"));
    seen.add(run(port, "alarm", "disarm"));
    seen.add(run(port, "alarm", "list"));
    seen.add(run(port, "put", "small", "1"));
    return seen;
  }

  /** Removes addresses, member ids and times. */
  private String run(int port, String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of("--endpoints=127.0.0.1:" + port));
    all.addAll(Binaries.ETCDCTL_TIMEOUTS);
    all.addAll(List.of(arguments));
    return Binaries.run(etcdctl, all.toArray(String[]::new))
        .text()
        .replace(String.valueOf(port), "PORT")
        .replaceAll("memberID:[0-9]+", "memberID:N")
        .replaceAll("\"ts\":\"[^\"]*\"|0x[0-9a-f]+", "");
  }
}
