package io.multiraft.node.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.FreePorts;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftLauncher;
import io.multiraft.node.RaftServer;
import io.multiraft.node.raft.Role;
import io.multiraft.nuraft.FrameObserver;
import io.multiraft.nuraft.NuRaftServer;
import io.multiraft.nuraft.Options;
import io.multiraft.nuraft.ServerConfig;
import io.multiraft.nuraft.Store;
import io.multiraft.nuraft.Writes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;
import picocli.CommandLine;

/** NuRaft and Multiraft servers of one cluster, by id. */
final class MixedServers implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int WRITE_PATIENCE_SECONDS = 20;
  private static final int ALREADY_EXISTS = -5;
  private static final int NOT_FOUND = -8;

  private final Path directory;
  private final Map<Integer, Server> servers = new TreeMap<>();
  private final List<NuRaftServer> olds = new ArrayList<>();

  /** Common operations of both kinds. */
  record State(boolean leads, long index, long count, long hash) {}

  interface Server {
    int id();

    /** Its address. */
    String endpoint();

    State state();

    void handOverTo(int id);

    /** Writes an entry and returns the outcome. */
    void write(byte[] payload, Writes writes) throws InterruptedException;

    void stop();
  }

  MixedServers(Path directory) {
    this.directory = directory;
  }

  NuRaftServer startOld(int id, Options options) throws IOException {
    return startOld(id, FreePorts.next(), options, new Store()); // free also for its next start
  }

  NuRaftServer startOld(int id, int port, Options options, Store store) throws IOException {
    NuRaftServer peer = NuRaftServer.start(id, port, options.seed(id), store, FrameObserver.NONE);
    olds.add(peer);
    servers.put(id, new Old(peer));
    return peer;
  }

  /** {@code advertised} is the address for the others; null for the listening address. */
  Server startNew(int id, int port, String advertised, String... more) throws Exception {
    String endpoint = "127.0.0.1:" + (port == 0 ? FreePorts.next() : port);
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--id", "" + id, "--listen", endpoint));
    arguments.addAll(List.of("--advertise", advertised == null ? endpoint : advertised));
    arguments.addAll(List.of("--data", directory.resolve("" + id).toString()));
    arguments.addAll(List.of("--election-timeout-millis", "250-500", "--heartbeat-millis", "50"));
    arguments.addAll(List.of(more));
    SingleCommand command = new SingleCommand();
    new CommandLine(command).parseArgs(arguments.toArray(String[]::new));
    Server server = new New(id, endpoint, command.launch());
    servers.put(id, server);
    return server;
  }

  Server server(int id) {
    return servers.get(id);
  }

  List<Server> all() {
    return List.copyOf(servers.values());
  }

  Server leader() {
    return await("somebody leads")
        .atMost(PATIENCE)
        .until(
            () -> all().stream().filter(one -> one.state().leads()).findFirst().orElse(null),
            found -> found != null);
  }

  void add(int id, String endpoint) {
    add(ServerConfig.of(id, endpoint));
  }

  void add(ServerConfig server) {
    ask("add " + server.id(), wire -> wire.addServer(server), ALREADY_EXISTS, () -> {});
  }

  /** Removes a server from the cluster, and stops it once all others have applied that. */
  void remove(int id) {
    Server leaving = servers.remove(id);
    ask(
        "remove " + id,
        wire -> wire.removeServer(id),
        NOT_FOUND,
        () -> {
          if (leaving.state().leads()) { // possibly a retry
            leaving.handOverTo(all().get(all().size() - 1).id());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
          }
        });
    leaving.stop();
  }

  /** Retries a change until the leader reports that it is already in effect. */
  private void ask(String what, ToIntFunction<Wire> change, int isOver, Runnable before) {
    await(what)
        .atMost(PATIENCE)
        .until(
            () -> {
              before.run();
              Optional<Server> leader = all().stream().filter(o -> o.state().leads()).findFirst();
              if (leader.isEmpty()) {
                return false;
              }
              try (Wire wire = new Wire(leader.get().endpoint())) {
                return change.applyAsInt(wire) == isOver;
              } catch (IOException | UncheckedIOException e) {
                return false;
              }
            });
  }

  void handOver(int from, int to) {
    await(to + " leads")
        .atMost(PATIENCE)
        .until(
            () -> {
              if (server(from).state().leads()) {
                server(from).handOverTo(to);
              }
              LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
              return !server(from).state().leads();
            });
  }

  void awaitEqual(Writes writes) {
    await("all members have the same")
        .atMost(PATIENCE)
        .until(
            () -> {
              List<State> states = all().stream().map(Server::state).toList();
              State one = states.get(0);
              return states.stream()
                  .allMatch(
                      other ->
                          other.index() == one.index()
                              && other.count() == one.count()
                              && other.hash() == one.hash());
            });
    State state = all().get(0).state();
    assertThat(writes.allow(state.count(), state.hash())).as("no write is lost").isTrue();
  }

  @Override
  public void close() {
    all().forEach(Server::stop);
    olds.forEach(NuRaftServer::kill);
    olds.forEach(peer -> assertThat(peer.failures()).as("server %d", peer.id()).isEmpty());
  }

  private record Old(NuRaftServer peer) implements Server {
    @Override
    public int id() {
      return peer.id();
    }

    @Override
    public String endpoint() {
      return peer.endpoint();
    }

    @Override
    public State state() {
      NuRaftServer.View view = peer.state();
      return new State(view.leads(), view.commitIndex(), view.count(), view.hash());
    }

    @Override
    public void handOverTo(int id) {
      peer.yieldTo(id);
    }

    @Override
    public void write(byte[] payload, Writes writes) throws InterruptedException {
      try {
        NuRaftServer.Result result =
            peer.append(payload).get(WRITE_PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (result.isDone()) {
          writes.acknowledged(payload, result.count(), result.hash());
        } else if (result.accepted() || result.code() != NuRaftServer.NOT_LEADER) {
          writes.unknown(payload);
        }
      } catch (ExecutionException | TimeoutException e) {
        writes.unknown(payload);
      }
    }

    @Override
    public void stop() {
      peer.kill();
    }
  }

  private record New(int id, String endpoint, RaftLauncher launcher) implements Server {
    private RaftServer server() {
      return launcher.getServer(RaftLauncher.SINGLE_GROUP).orElseThrow();
    }

    @Override
    public State state() {
      boolean leads = server().status().role() == Role.LEADER;
      Map<String, Object> described =
          ((AppendLogStateMachine) server().stateMachine())
              .describe(server().status().appliedIndex());
      return new State(
          leads,
          (Long) described.get("index"),
          (Long) described.get("count"),
          ((BigInteger) described.get("hash")).longValue());
    }

    @Override
    public void handOverTo(int id) {
      server().transferLeadership(OptionalInt.of(id));
    }

    @Override
    public void write(byte[] payload, Writes writes) throws InterruptedException {
      try {
        ByteBuffer answer =
            ByteBuffer.wrap(server().append(payload).get(WRITE_PATIENCE_SECONDS, TimeUnit.SECONDS))
                .order(ByteOrder.LITTLE_ENDIAN);
        answer.getLong();
        writes.acknowledged(payload, answer.getLong(), answer.getLong());
      } catch (ExecutionException e) {
        boolean surelyNot =
            e.getCause() instanceof RaftException refused
                && refused.reason() != RaftException.Reason.UNKNOWN_OUTCOME;
        if (!surelyNot) {
          writes.unknown(payload);
        }
      } catch (TimeoutException e) {
        writes.unknown(payload);
      }
    }

    @Override
    public void stop() {
      launcher.close();
    }
  }
}
