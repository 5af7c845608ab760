package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.runtime.NodeThreads;
import io.multiraft.node.runtime.PortServiceProvider;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Nodes in this process, with real sockets and disks. */
public final class TestCluster implements AutoCloseable {
  static final String TOKEN = "test-token";

  private static final int ELECTION_TIMEOUT_MILLIS = 500;

  private final Path directory;
  private final int electionTimeoutMillis;
  private final SnapshotConfig snapshots;
  private final PortLimits limits;
  private final StateMachineFactory stateMachines;
  private final PortService[] services;
  private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
  private final Map<Integer, Integer> ports = new TreeMap<>();
  private final Map<Integer, MultiraftNode> nodes = new TreeMap<>();
  private final Map<Integer, FreezableFiles> files = new TreeMap<>();
  private final Map<Integer, NodeRef> refs = new TreeMap<>();

  public TestCluster(Path directory, int size, PortService... services) throws IOException {
    this(directory, size, SnapshotConfig.DEFAULT, groupId -> new CounterMachine(), services);
  }

  TestCluster(
      Path directory,
      int size,
      SnapshotConfig snapshots,
      StateMachineFactory stateMachines,
      PortService... services)
      throws IOException {
    this(directory, size, snapshots, PortLimits.DEFAULT, stateMachines, services);
  }

  TestCluster(
      Path directory,
      int size,
      SnapshotConfig snapshots,
      PortLimits limits,
      StateMachineFactory stateMachines,
      PortService... services)
      throws IOException {
    this(directory, size, ELECTION_TIMEOUT_MILLIS, snapshots, limits, stateMachines, services);
  }

  private TestCluster(
      Path directory,
      int size,
      int electionTimeoutMillis,
      SnapshotConfig snapshots,
      PortLimits limits,
      StateMachineFactory stateMachines,
      PortService... services)
      throws IOException {
    this.directory = directory;
    this.electionTimeoutMillis = electionTimeoutMillis;
    this.snapshots = snapshots;
    this.limits = limits;
    this.stateMachines = stateMachines;
    this.services = services;
    Files.writeString(directory.resolve("token"), TOKEN);
    for (int id = 1; id <= size; id++) {
      ports.put(id, FreePorts.next());
      start(id);
    }
  }

  /** For tests that an election would fail. With the usual timeout, a busy machine causes some. */
  static TestCluster withStableLeaders(Path directory, int size, PortService... services)
      throws IOException {
    return new TestCluster(
        directory,
        size,
        10_000,
        SnapshotConfig.DEFAULT,
        PortLimits.DEFAULT,
        groupId -> new CounterMachine(),
        services);
  }

  public void start(int id) throws IOException {
    String address = "127.0.0.1:" + ports.get(id);
    NodeConfig config =
        new NodeConfig(
            directory.resolve("node-" + id),
            id,
            "node-" + id,
            new InetSocketAddress("127.0.0.1", ports.get(id)),
            address,
            Optional.of(directory.resolve("token")),
            "default",
            TrustedProxies.NONE,
            true,
            Optional.empty(),
            electionTimeoutMillis,
            50,
            10_000,
            10_000,
            2,
            2,
            snapshots,
            limits);
    Protocols protocols =
        services.length == 0
            ? Protocols.none()
            : PortServiceProvider.load("this test")
                .protocols(LauncherConfig.of(config).withServices(services), EtcdOptions.DEFAULT);
    MultiraftNode node =
        MultiraftNode.start(
            config,
            stateMachines,
            NodeServices.of(protocols),
            NodeThreads.named(),
            fatal::add,
            files(id));
    nodes.put(id, node);
    refs.put(id, node.self());
  }

  public void stop(int id) {
    nodes.remove(id).shutdown(5_000);
  }

  /** The node's file layer. */
  FreezableFiles files(int id) {
    return files.computeIfAbsent(id, same -> new FreezableFiles());
  }

  public MultiraftNode node(int id) {
    return nodes.get(id);
  }

  InetSocketAddress address(int id) {
    return new InetSocketAddress("127.0.0.1", ports.get(id));
  }

  /** The members, as given to every node. */
  public List<ServerConfig> members() {
    return refs.values().stream()
        .map(
            ref ->
                ServerConfig.voter(
                    ref.nodeId(), "127.0.0.1:" + ports.get(ref.nodeId()), ref.toAux()))
        .toList();
  }

  public GroupSpec spec(int groupId) {
    return GroupSpec.bootstrap(groupId, "uid-" + groupId, "g" + groupId, "default", members());
  }

  public void addGroups(List<GroupSpec> specs) throws Exception {
    for (MultiraftNode node : nodes.values()) {
      for (AddResult result : node.groups().add(specs).get(30, TimeUnit.SECONDS)) {
        if (result instanceof AddResult.Refused refused) {
          throw refused.why();
        }
      }
    }
  }

  public void addGroup(int groupId) throws Exception {
    addGroups(List.of(spec(groupId)));
  }

  /** Creates a group on the nodes of these members only. */
  void addGroup(int groupId, List<ServerConfig> members) throws Exception {
    GroupSpec like = spec(groupId);
    GroupSpec spec =
        GroupSpec.bootstrap(groupId, like.uid(), like.name(), like.namespace(), members);
    for (ServerConfig member : members) {
      int node = NodeRef.fromAux(member.aux()).orElseThrow().nodeId();
      node(node).groups().add(List.of(spec)).get(30, TimeUnit.SECONDS);
    }
  }

  public RaftServer member(int nodeId, int groupId) {
    return nodes.get(nodeId).groups().byId(groupId).orElseThrow();
  }

  /** Deletes a node's data, so that it restarts with a new incarnation. */
  void wipe(int id) throws IOException {
    stop(id);
    Path data = directory.resolve("node-" + id);
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** Returns a learner on this node with its current incarnation. */
  ServerConfig learner(int nodeId, int serverId) {
    return ServerConfig.voter(
            serverId, "127.0.0.1:" + ports.get(nodeId), nodes.get(nodeId).self().toAux())
        .asLearner();
  }

  /** A member that joins the group. */
  public GroupSpec joining(int groupId, int serverId, List<ServerConfig> members) {
    GroupSpec like = spec(groupId);
    return new GroupSpec(
        groupId,
        like.uid(),
        like.name(),
        like.namespace(),
        like.deletionPolicy(),
        GroupSpec.Mode.JOIN,
        serverId,
        members);
  }

  /** Creates a member that joins the group. */
  void join(int nodeId, int groupId, int serverId, List<ServerConfig> members) throws Exception {
    GroupSpec join = joining(groupId, serverId, members);
    AddResult result = node(nodeId).groups().add(List.of(join)).get(30, TimeUnit.SECONDS).get(0);
    if (result instanceof AddResult.Refused refused) {
      throw refused.why();
    }
  }

  /** Returns the node id of the current leader, 0 if there is none. */
  int leaderNow(int groupId) {
    return nodes.entrySet().stream()
        .filter(
            node ->
                node.getValue()
                    .groups()
                    .byId(groupId)
                    .filter(member -> member.status().role() == Role.LEADER)
                    .isPresent())
        .mapToInt(Map.Entry::getKey)
        .findFirst()
        .orElse(0);
  }

  /**
   * Changes the membership on the current leader. Retries if the leader changes or a learner has
   * not caught up.
   */
  void change(int groupId, MembershipChange change) {
    Awaitility.await(change.toString())
        .atMost(120, TimeUnit.SECONDS)
        .pollInterval(50, TimeUnit.MILLISECONDS)
        .until(() -> tryChange(groupId, change));
  }

  private boolean tryChange(int groupId, MembershipChange change) throws Exception {
    int leader = leaderNow(groupId);
    if (leader == 0) {
      return false;
    }
    RaftServer server = member(leader, groupId);
    long expected = server.status().configurationIndex();
    try {
      server.changeMembership(expected, change).get(30, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof MembershipException refused
          && refused.why() instanceof MembershipResult.UnknownServer
          && change instanceof MembershipChange.Remove) {
        return true; // an earlier attempt succeeded although it timed out
      }
      if (e.getCause() instanceof MembershipException || e.getCause() instanceof RaftException) {
        return false;
      }
      throw e;
    }
  }

  /** Transfers leadership. Retries, since transfers can time out on a slow disk. */
  public void handOver(int groupId, int target) {
    Awaitility.await("node " + target + " leads group " + groupId)
        .atMost(120, TimeUnit.SECONDS)
        .ignoreException(ExecutionException.class)
        .until(
            () -> {
              int leader = awaitLeader(groupId);
              return leader == target
                  || member(leader, groupId)
                          .transferLeadership(OptionalInt.of(target))
                          .get(60, TimeUnit.SECONDS)
                      == target;
            });
  }

  /** Waits until every running node knows the leader; returns its node id. */
  public int awaitLeader(int groupId) {
    int[] leader = new int[1];
    Awaitility.await("a leader of group " + groupId)
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> (leader[0] = commonLeader(groupId)) != 0);
    return leader[0];
  }

  private int commonLeader(int groupId) {
    int leader = 0;
    for (int id : nodes.keySet()) {
      if (nodes.get(id).groups().byId(groupId).isEmpty()) {
        continue;
      }
      GroupStatus status = member(id, groupId).status();
      if (status.state() == GroupStatus.State.FAILED) {
        continue;
      }
      int known = status.leaderNodeId().orElse(0);
      if (known == 0 || !status.caughtUp() || (leader != 0 && known != leader)) {
        return 0;
      }
      leader = known;
    }
    return nodes.containsKey(leader) && member(leader, groupId).status().role() == Role.LEADER
        ? leader
        : 0;
  }

  public List<String> commands(int nodeId, int groupId) {
    return ((CounterMachine) member(nodeId, groupId).stateMachine()).commands();
  }

  /** Fatal errors of the nodes. */
  Queue<Throwable> fatal() {
    return fatal;
  }

  /** Stops the nodes, which have nobody to transfer leaderships to. */
  @Override
  public void close() {
    files.values().forEach(FreezableFiles::thaw); // a failed test must end as well
    nodes.values().forEach(node -> node.shutdown(0));
    nodes.clear();
    assertThat(fatal).isEmpty();
  }
}
