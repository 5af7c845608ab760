package io.multiraft.node.simulation;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.port.shared.PortMetrics;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.Frame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Three nodes that start with one group, without faults except for frames that a test drops. */
class ThreeNodes implements SimulatedNode.Environment, Invariants.Listener {
  static final long ELECTION_NANOS = SimulatedNode.ELECTION_TIMEOUT_MILLIS * World.MILLI;

  final World world = new World(1, null);
  final Counts counts = new Counts();
  final SimulatedNetwork network = new SimulatedNetwork(world, counts);
  final Invariants invariants = new Invariants(world, counts, this);
  final Promises promises = new Promises();
  final PortMetrics metrics = new PortMetrics(new SimpleMeterRegistry());
  final Map<Integer, SimulatedNode> nodes = new TreeMap<>();

  /** What is lost on its way, and nothing else on its connection. */
  Predicate<Frame> dropped = frame -> false;

  private final boolean statesOnDisk;
  private final long maxLogBytes;
  private final long maxPendingLogBytes;
  private final int requestTimeoutMillis;
  private long lastValue;

  ThreeNodes() throws IOException {
    this(false);
  }

  ThreeNodes(boolean statesOnDisk) throws IOException {
    this(statesOnDisk, SimulatedNode.MAX_LOG_BYTES);
  }

  ThreeNodes(boolean statesOnDisk, long maxLogBytes) throws IOException {
    this(statesOnDisk, maxLogBytes, SimulatedNode.REQUEST_TIMEOUT_MILLIS);
  }

  ThreeNodes(boolean statesOnDisk, long maxLogBytes, int requestTimeoutMillis) throws IOException {
    this(statesOnDisk, maxLogBytes, requestTimeoutMillis, SimulatedNode.MAX_PENDING_LOG_BYTES);
  }

  ThreeNodes(
      boolean statesOnDisk, long maxLogBytes, int requestTimeoutMillis, long maxPendingLogBytes)
      throws IOException {
    this.maxPendingLogBytes = maxPendingLogBytes;
    this.requestTimeoutMillis = requestTimeoutMillis;
    this.statesOnDisk = statesOnDisk;
    this.maxLogBytes = maxLogBytes;
    Map<Integer, NodeRef> refs = new TreeMap<>();
    for (int id = 1; id <= 3; id++) {
      nodes.put(id, new SimulatedNode(id, this));
      nodes.get(id).start();
      refs.put(id, nodes.get(id).ref());
    }
    SimulatedGroup group = new SimulatedGroup(1, refs, nodes);
    GroupSpec spec = Operator.spec(group, GroupSpec.Mode.BOOTSTRAP, 0, group.config().servers());
    nodes.values().forEach(node -> node.groups().add(List.of(spec)));
    run(10 * ELECTION_NANOS);
  }

  /** With room in the log for many large writes, and so much in the queue to each peer. */
  static ThreeNodes forLargeWrites(int queueBytes) throws IOException {
    return new ThreeNodes(false, 64 << 20, 7_000, 64 << 20) {
      @Override
      public int maxPendingBytesPerPeer() {
        return queueBytes;
      }
    };
  }

  /** Adds groups until there are so many, and lets node 1 lead them all. */
  void leadGroupsOnFirstNode(int count) {
    List<ServerConfig> members =
        nodes.values().stream()
            .map(node -> ServerConfig.voter(node.id(), node.endpoint(), node.ref().toAux()))
            .toList();
    List<GroupSpec> specs =
        IntStream.rangeClosed(2, count)
            .mapToObj(
                id ->
                    new GroupSpec(
                        id,
                        "uid-" + id,
                        "g" + id,
                        "default",
                        "Delete",
                        GroupSpec.Mode.BOOTSTRAP,
                        0,
                        members))
            .toList();
    nodes.values().forEach(node -> node.groups().add(specs));
    idle(100);
    IntStream.rangeClosed(1, count)
        .forEach(
            id ->
                nodes.get(1).groups().byId(id).orElseThrow().transferLeadership(OptionalInt.of(1)));
    idle(50);
  }

  RaftServer member(int node) {
    return nodes.get(node).groups().byId(1).orElseThrow();
  }

  RaftServer leader() {
    return nodes.keySet().stream()
        .map(this::member)
        .filter(member -> ReplicaInspector.core(member).role() == Role.LEADER)
        .findFirst()
        .orElseThrow();
  }

  /** Starts a write of a value that no other write has. */
  void write(RaftServer member) {
    member.append(new Command(0, ++lastValue).encode());
  }

  /** Lets time pass without writes. */
  void idle(int tenthsOfElectionTimeout) {
    run(tenthsOfElectionTimeout * ELECTION_NANOS / 10, Set.of());
  }

  /** Lets time pass, in which the group has always something to do. */
  void run(long nanos) {
    run(nanos, nodes.keySet());
  }

  /** Lets time pass, in which these nodes write something now and then. */
  void run(long nanos, Set<Integer> writers) {
    long end = world.nowNanos() + nanos;
    while (world.nowNanos() < end) {
      writers.stream()
          .filter(id -> nodes.get(id).groups().byId(1).isPresent())
          .forEach(id -> write(member(id)));
      long until = world.nowNanos() + ELECTION_NANOS / 10;
      while (world.step(until)) {
        continue;
      }
    }
  }

  @Override
  public boolean isLost(Frame frame) {
    return dropped.test(frame);
  }

  @Override
  public boolean keepsStateOnDisk(int groupId, int nodeId) {
    return statesOnDisk;
  }

  @Override
  public int requestTimeoutMillis() {
    return requestTimeoutMillis;
  }

  @Override
  public long maxLogBytes() {
    return maxLogBytes;
  }

  @Override
  public long maxPendingLogBytes() {
    return maxPendingLogBytes;
  }

  @Override
  public World world() {
    return world;
  }

  @Override
  public Counts counts() {
    return counts;
  }

  @Override
  public SimulatedNetwork network() {
    return network;
  }

  @Override
  public Invariants invariants() {
    return invariants;
  }

  @Override
  public Promises promises() {
    return promises;
  }

  @Override
  public boolean mayTalk(SimulatedNode from, int to) {
    return true;
  }

  @Override
  public Iterable<Integer> groupIds() {
    return List.of(1);
  }

  @Override
  public PortMetrics metrics() {
    return metrics;
  }

  @Override
  public void died(SimulatedNode node) {
    throw new Violation("node " + node.id() + " died");
  }

  @Override
  public void committed(int groupId, ClusterConfig config) {
    // it does not change
  }

  @Override
  public void onLeaderElected(int node) {
    // the test looks itself
  }
}
