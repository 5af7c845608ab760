package io.multiraft.bench;

import io.multiraft.bench.library.LibraryServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The systems, and how each one's processes are started. Multiraft is there as a server for etcd's
 * clients, as a library with its own client, and as a library with one group that owns its
 * listener.
 */
enum SystemKind {
  MULTIRAFT("Multiraft"),

  /** The load only asks a fourth node, which has no members. */
  FORWARDED("Multiraft (forwarded)"),

  ETCD("etcd"),
  LIBRARY("Multiraft (library)"),
  SINGLE("Multiraft (library, single-group mode)"),
  JRAFT("SOFAJRaft"),
  RATIS("Apache Ratis");

  /**
   * What SOFAJRaft's networking library (an older Netty) needs to use memory outside the heap
   * without cleaners, as it did on Java 8.
   */
  private static final List<String> OLD_NETTY =
      List.of(
          "-Dio.netty.tryReflectionSetAccessible=true",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED");

  /**
   * SOFAJRaft's groups share a pool of threads. One that finds none free stops for good, which
   * happened with the default of 100 threads and 100 groups.
   */
  private static final String JRAFT_THREADS = "-Djraft.closure.threadpool.size.max=1000";

  private final String title;

  SystemKind(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  boolean runsNodeProgram() {
    return this == MULTIRAFT || this == FORWARDED;
  }

  int servers() {
    return this == FORWARDED ? Servers.MEMBERS + 1 : Servers.MEMBERS;
  }

  /** The metric that counts the syncs of a server's log, if it has one. */
  Optional<String> syncsMetric() {
    return switch (this) {
      case MULTIRAFT, FORWARDED, LIBRARY, SINGLE -> Optional.of("multiraft_log_syncs_total");
      case ETCD -> Optional.of("etcd_disk_wal_fsync_duration_seconds_count");
      case JRAFT, RATIS -> Optional.empty();
    };
  }

  /**
   * The command of one server.
   *
   * @param home the source tree, built
   * @param id from 1 on
   */
  List<String> serverCommand(
      Path home, int id, Path data, Endpoints endpoints, int groups, Optional<Tls> tls) {
    if (this == ETCD) {
      return etcd(id, data, endpoints, tls);
    }
    List<String> addresses = endpoints.clients();
    if (runsNodeProgram()) {
      List<String> command =
          new ArrayList<>(
              List.of(
                  home.resolve("bin/multiraft-node").toString(),
                  "--data=" + data,
                  "--node-id=" + id,
                  "--listen=" + addresses.get(id - 1),
                  "--token-file=" + data.resolveSibling(MultiraftAdmin.TOKEN_FILE)));
      command.add("--nodes=" + String.join(",", endpoints.members()));
      command.addAll(tls.map(Tls::nodeOptions).orElse(List.of("--plaintext-peers")));
      return command;
    }
    String mainClass =
        switch (this) {
          case MULTIRAFT, FORWARDED, ETCD ->
              throw new IllegalStateException("it has a command of its own");
          case LIBRARY, SINGLE -> "io.multiraft.bench.library.LibraryServer";
          case JRAFT -> "io.multiraft.bench.jraft.JraftServer";
          case RATIS -> "io.multiraft.bench.ratis.RatisServer";
        };
    List<String> command = java(home, mainClass);
    int served = this == SINGLE ? LibraryServer.SINGLE_GROUP_MODE : groups;
    command.addAll(List.of(data.toString(), Integer.toString(id), Integer.toString(served)));
    command.addAll(addresses);
    return command;
  }

  /** Its options are the defaults; {@code bench/run} puts it on the PATH. */
  private static List<String> etcd(int id, Path data, Endpoints endpoints, Optional<Tls> tls) {
    String scheme = tls.isPresent() ? "https://" : "http://";
    List<String> members = new ArrayList<>();
    for (String peer : endpoints.peers()) {
      members.add("server-%d=%s".formatted(members.size() + 1, scheme + peer));
    }
    String client = scheme + endpoints.clients().get(id - 1);
    String peer = scheme + endpoints.peers().get(id - 1);
    List<String> command =
        new ArrayList<>(
            List.of(
                "etcd",
                "--name=server-" + id,
                "--data-dir=" + data,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + String.join(",", members),
                "--log-level=warn"));
    tls.map(Tls::etcdOptions).ifPresent(command::addAll);
    return command;
  }

  /** The command of the load process. */
  List<String> loadCommand(Path home, Endpoints endpoints, int groups, Optional<Tls> tls) {
    List<String> command = new ArrayList<>();
    command.addAll(
        switch (this) {
          case MULTIRAFT, FORWARDED, ETCD ->
              List.of(home.resolve("bench/target/etcd-load").toString());
          case LIBRARY, SINGLE -> java(home, "io.multiraft.bench.library.LibraryClient");
          case JRAFT -> java(home, "io.multiraft.bench.jraft.JraftClient");
          case RATIS -> java(home, "io.multiraft.bench.ratis.RatisClient");
        });
    tls.ifPresent(files -> command.addAll(files.loadOptions(groups)));
    command.add(Integer.toString(groups));
    command.addAll(
        this == FORWARDED
            ? List.of(endpoints.clients().get(Servers.MEMBERS))
            : endpoints.members());
    return command;
  }

  private List<String> java(Path home, String mainClass) {
    Path bench = home.resolve("bench");
    String classPath =
        this == JRAFT
            ? bench.resolve("jraft/target/multiraft-bench-jraft.jar")
                + ":"
                + bench.resolve("jraft/target/lib")
                + "/*"
            : bench.resolve("target/multiraft-bench.jar")
                + ":"
                + bench.resolve("target/lib")
                + "/*";
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Path options = home.resolve("node/src/main/jib/usr/lib/multiraft");
    command.add("@" + options.resolve("java.options"));
    command.add("-XX:Flags=" + bench.resolve("java.flags"));
    command.add("-Dlogback.configurationFile=bench-logback.xml");
    if (this == JRAFT) {
      command.addAll(OLD_NETTY);
      command.add(JRAFT_THREADS);
    }
    command.addAll(List.of("-cp", classPath, mainClass));
    return command;
  }
}
