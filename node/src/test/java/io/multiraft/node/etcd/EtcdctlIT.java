package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.kv.EtcdFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcdctl on connections that are bound to one group. */
class EtcdctlIT {
  private final AtomicLong aheadNanos = new AtomicLong();
  private Path etcdctl;
  private EtcdPort port;

  @BeforeEach
  void start() throws Exception {
    etcdctl = Binaries.require("etcdctl");
    InMemoryGroup group =
        new InMemoryGroup(7, "team-a", "uid-7", () -> System.nanoTime() + aheadNanos.get());
    port = new EtcdPort(Optional.of("team-a.default"), 5_000, group);
  }

  @AfterEach
  void stop() throws Exception {
    if (port != null) {
      port.close();
    }
  }

  private String ok(String... arguments) throws Exception {
    Binaries.Output output = etcdctl(arguments);
    assertThat(output.exitCode()).as(output.text()).isZero();
    return output.text();
  }

  private Binaries.Output etcdctl(String... arguments) throws Exception {
    return Binaries.run(etcdctl, connected(arguments).toArray(String[]::new));
  }

  private List<String> connected(String... arguments) {
    List<String> all = new ArrayList<>();
    all.add("--endpoints=127.0.0.1:" + port.port());
    all.addAll(Binaries.ETCDCTL_TIMEOUTS);
    all.addAll(List.of(arguments));
    return all;
  }

  private BackgroundProgram background(String... arguments) throws Exception {
    return new BackgroundProgram(etcdctl, connected(arguments));
  }

  @Test
  void putsGetsAndDeletes() throws Exception {
    assertThat(ok("put", "color", "blue")).isEqualTo("OK\n");
    assertThat(ok("get", "color")).isEqualTo("color\nblue\n");
    assertThat(ok("put", "color", "red", "--prev-kv")).isEqualTo("OK\ncolor\nblue\n");
    assertThat(ok("get", "color", "--rev=2")).isEqualTo("color\nblue\n");
    assertThat(ok("get", "--prefix", "co", "--keys-only")).startsWith("color\n");
    assertThat(ok("del", "color")).isEqualTo("1\n");
    assertThat(ok("get", "color")).isEmpty();
  }

  @Test
  void ignoresUserName() throws Exception {
    assertThat(ok("--user=root:secret", "put", "color", "blue")).endsWith("OK\n");
  }

  @Test
  void reportsCompactedRevision() throws Exception {
    ok("put", "a", "1");
    ok("put", "a", "2");
    assertThat(ok("compact", "3")).isEqualTo("compacted revision 3\n");
    Binaries.Output old = etcdctl("get", "a", "--rev=2");
    assertThat(old.exitCode()).isNotZero();
    assertThat(old.text()).contains("etcdserver: mvcc: required revision has been compacted");
  }

  @Test
  void showsStatusMembersAndHealth() throws Exception {
    assertThat(ok("endpoint", "status", "-w", "table")).contains("3.6.0").contains("true");
    assertThat(ok("member", "list")).contains("started").contains("server-1");
    assertThat(ok("endpoint", "health")).contains("is healthy");
    assertThat(etcdctl("member", "remove", "1").text()).contains("through its RaftGroup resource");
  }

  @Test
  void grantsRenewsAndRevokesLeases() throws Exception {
    String granted = ok("lease", "grant", "100");
    assertThat(granted).matches("lease [0-9a-f]+ granted with TTL\\(100s\\)\n");
    String id = granted.split(" ")[1];
    ok("put", "leased", "1", "--lease=" + id);
    assertThat(ok("lease", "list")).isEqualTo("found 1 leases\n" + id + "\n");
    assertThat(ok("lease", "timetolive", id, "--keys"))
        .contains("granted with TTL(100s)")
        .contains("attached keys([leased])");
    assertThat(ok("lease", "keep-alive", "--once", id)).contains("keepalived with TTL(100)");
    assertThat(ok("lease", "revoke", id)).isEqualTo("lease " + id + " revoked\n");
    assertThat(ok("get", "leased")).isEmpty();
    assertThat(ok("lease", "timetolive", id)).contains("already expired");
    assertThat(etcdctl("put", "a", "1", "--lease=" + id).text())
        .contains("etcdserver: requested lease not found");
  }

  @Test
  void expiresLeaseWithItsKeys() throws Exception {
    String id = ok("lease", "grant", "600").split(" ")[1];
    ok("put", "leased", "1", "--lease=" + id);
    aheadNanos.set(TimeUnit.SECONDS.toNanos(601));
    Awaitility.await()
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> ok("lease", "list").startsWith("found 0 leases"));
    assertThat(ok("get", "leased")).isEmpty();
  }

  @Test
  void watchesFromNowAndFromThePast() throws Exception {
    ok("put", "color", "blue");
    ok("put", "color", "red");
    ok("del", "color");
    try (BackgroundProgram watch = background("watch", "color", "--rev=2", "--prev-kv")) {
      watch.awaitOutput(
          "PUT\ncolor\nblue\nPUT\ncolor\nblue\ncolor\nred\nDELETE\ncolor\nred\ncolor\n\n");
    }
    ok("compact", "4");
    Binaries.Output old = etcdctl("watch", "color", "--rev=2");
    assertThat(old.text()).contains("etcdserver: mvcc: required revision has been compacted");
    try (BackgroundProgram watch =
        background("watch", "--prefix", "c", "--progress-notify", "-w", "json")) {
      watch.awaitOutput("\"Events\":[]"); // gets progress notifications while idle
      ok("put", "c2", "1");
      watch.awaitOutput("\"key\":\"YzI=\"");
    }
  }

  /** The client must keep retrying while its group is not on this node. */
  @Test
  void watchContinuesAfterMemberMoves() throws Exception {
    try (BackgroundProgram watch =
        background("watch", "color", "--progress-notify", "-w", "json")) {
      watch.awaitOutput("\"Events\":[]"); // the watch has started
      InMemoryGroup moved = port.groups.remove(0);
      moved.store.close();
      Awaitility.await("it has come back")
          .atMost(60, TimeUnit.SECONDS)
          .until(() -> port.accepted.size() > 2);
      port.groups.add(new InMemoryGroup(7, "team-a"));
      ok("put", "color", "blue");
      watch.awaitOutput("\"value\":\"Ymx1ZQ==\"");
    }
  }

  @Test
  void locksAndElects() throws Exception {
    try (BackgroundProgram holder = background("lock", "mutex")) {
      holder.awaitOutput("mutex/");
      try (BackgroundProgram waiter = background("lock", "mutex")) {
        assertThat(ok("get", "--prefix", "mutex/", "--keys-only")).contains("mutex/");
        holder.end();
        waiter.awaitOutput("mutex/");
      }
    }
    try (BackgroundProgram leader = background("elect", "throne", "me")) {
      leader.awaitOutput("me");
      try (BackgroundProgram observer = background("elect", "-l", "throne")) {
        observer.awaitOutput("me");
      }
    }
  }

  @Test
  void answersMaintenance() throws Exception {
    ok("put", "a", "1");
    assertThat(ok("endpoint", "hashkv")).matches("127.0.0.1:[0-9]+, [0-9]+.*\n");
    assertThat(ok("defrag")).contains("Finished defragmenting");
    assertThat(ok("alarm", "list")).isEmpty();
  }

  @Test
  void savesSnapshotForEtcdsTools(@TempDir Path directory) throws Exception {
    ok("put", "a", "1");
    ok("put", "a", "2");
    Path file = directory.resolve("etcd.db");
    assertThat(ok("snapshot", "save", file.toString())).contains("Server version 3.6.0");
    assertThat(EtcdFile.read(file).hash(0)).isEqualTo(port.groups.get(0).store.hash(0));
  }
}
