package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.NoAnswer;
import io.multiraft.node.raft.core.RaftMessage.NotificationResponse;
import io.multiraft.node.raft.core.RaftMessage.PreVoteRequest;
import io.multiraft.node.raft.core.RaftMessage.PreVoteResponse;
import io.multiraft.node.raft.core.RaftMessage.QuiesceRequest;
import io.multiraft.node.raft.core.RaftMessage.QuiesceResponse;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexRequest;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexResponse;
import io.multiraft.node.raft.core.RaftMessage.ResignRequest;
import io.multiraft.node.raft.core.RaftMessage.TimeoutNowRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteResponse;
import io.multiraft.node.raft.core.RaftMessage.WakeRequest;
import io.multiraft.node.raft.core.RaftMessage.WakeResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A group that moves only when it is told to, and writes down what it does. Election timeouts are
 * exactly {@link #ELECTION}; entries are written as {@code index/term}.
 */
final class Scenario {
  static final Duration ELECTION = Duration.ofMillis(100);
  static final Duration HEARTBEAT = Duration.ofMillis(10);

  private record InFlight(int from, int to, RaftMessage message) {}

  private final RaftConfig config;
  private final ClusterConfig members;
  private final Map<Integer, RaftCore> cores = new TreeMap<>();
  private final Map<Integer, SimLog> logs = new TreeMap<>();
  private final Map<Integer, SimDisk> disks = new TreeMap<>();
  private final Map<Integer, Deque<Unfinished>> held = new TreeMap<>();
  private final Map<Integer, Long> committed = new TreeMap<>();
  private final Set<Integer> slowDisks = new HashSet<>();
  private final Set<Integer> isolated = new HashSet<>();
  private final Deque<InFlight> network = new ArrayDeque<>();
  private final List<String> lines = new ArrayList<>();
  private long nowNanos;

  Scenario(RaftConfig config, List<ServerConfig> servers) {
    this.config = config;
    this.members = ClusterConfig.initial(servers);
    for (ServerConfig server : servers) {
      disks.put(server.serverId(), new SimDisk());
      start(server.serverId());
    }
  }

  static Scenario of(int voters) {
    return new Scenario(
        RaftConfig.of(ELECTION, HEARTBEAT),
        IntStream.rangeClosed(1, voters).mapToObj(Scenario::voter).toList());
  }

  static ServerConfig voter(int id) {
    return server(id, 1, false);
  }

  static ServerConfig nuRaftServer(int id) {
    return new ServerConfig(id, 0, "host:" + id, "", false, false, 1);
  }

  static ServerConfig server(int id, int priority, boolean learner) {
    String aux = new NodeRef(id, new UUID(0, id)).toAux();
    return new ServerConfig(id, 0, "host:" + id, aux, learner, false, priority);
  }

  /** A member with an empty disk that no configuration names yet. */
  void join(int id) {
    disks.put(id, new SimDisk());
    start(id);
  }

  private void start(int id) {
    logs.put(id, new SimLog(disks.get(id), SimLog.Observer.none()));
    held.put(id, new ArrayDeque<>());
    committed.put(id, 0L);
    cores.put(
        id,
        new RaftCore(
            config,
            id,
            members.server(id).isPresent() ? members : ClusterConfig.initial(List.of()),
            disks.get(id).snapshot().map(SimDisk.Snapshot::meta),
            disks.get(id).hardState(),
            logs.get(id),
            () -> 0L,
            nowNanos));
    settle(id);
  }

  RaftCore core(int id) {
    return cores.get(id);
  }

  SimLog log(int id) {
    return logs.get(id);
  }

  // ---- what happens

  /** Forgets what was written down so far. */
  Scenario fresh() {
    lines.clear();
    return this;
  }

  void note(String what) {
    lines.add("# " + what);
  }

  /** Lets time pass without any timer going off. */
  void pass(Duration time) {
    nowNanos += time.toNanos();
  }

  /** The member's timer goes off, at the time for which it is set. */
  void timeout(int id) {
    nowNanos = Math.max(nowNanos, core(id).nextDeadlineNanos());
    with(id, core -> core.tick(false, nowNanos));
  }

  void entriesLoaded(int id, int follower, long fromIndex, long toIndex) {
    List<LogEntry> entries = log(id).entries(fromIndex, toIndex, Long.MAX_VALUE, Integer.MAX_VALUE);
    with(
        id,
        core ->
            core.entriesLoaded(
                follower, new LoadedEntries(fromIndex, Long.MAX_VALUE, entries), nowNanos));
  }

  void tick(int id) {
    with(id, core -> core.tick(false, nowNanos));
  }

  void tickIfDue(int id) {
    if (core(id).nextDeadlineNanos() <= nowNanos) {
      tick(id);
    }
  }

  /** The member's timer goes off while its leader's node is heard of. */
  void timeoutUnderALivingNode(int id) {
    nowNanos = Math.max(nowNanos, core(id).nextDeadlineNanos());
    with(id, core -> core.tick(true, nowNanos));
  }

  /** The leader's next heartbeat and its answers. */
  void heartbeat(int leader) {
    timeout(leader);
    deliverAll();
  }

  /** Holds what has happened since the last time against what is expected. */
  void expect(String transcript) {
    String all = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    lines.clear();
    assertThat(all).isEqualTo(transcript);
  }

  /** Whether this line was written down since the last time; forgets all. */
  boolean takes(String line) {
    boolean found = lines.contains(line);
    lines.clear();
    return found;
  }

  /** Delivers until nothing is on its way. */
  void deliverAll() {
    while (!network.isEmpty()) {
      deliver(network.removeFirst());
    }
  }

  /** Delivers what is on its way from one to another now. */
  void deliver(int from, int to) {
    List<InFlight> now = inFlight(from, to);
    network.removeAll(now);
    now.forEach(this::deliver);
  }

  /** Delivers only the last message that is on its way from one to another. */
  void overtake(int from, int to) {
    List<InFlight> now = inFlight(from, to);
    InFlight last = now.get(now.size() - 1);
    network.remove(last);
    deliver(last);
  }

  /** Delivers what has no entries, as a connection does that has a backlog of them. */
  void overtakeEntries(int from, int to) {
    for (InFlight next : inFlight(from, to)) {
      if (!(next.message instanceof AppendRequest append) || append.entries().isEmpty()) {
        network.remove(next);
        deliver(next);
      }
    }
  }

  /** Delivers only the first message that is on its way from one to another. */
  void deliverOne(int from, int to) {
    InFlight first = inFlight(from, to).get(0);
    network.remove(first);
    deliver(first);
  }

  private List<InFlight> inFlight(int from, int to) {
    return network.stream().filter(m -> m.from == from && m.to == to).toList();
  }

  /** Delivers what is on its way between two, first from the first, then what that brings back. */
  void exchange(int first, int second) {
    deliver(first, second);
    deliver(second, first);
  }

  /** Loses all that is on its way now. */
  void loseAll() {
    loseTo(disks.keySet().stream().mapToInt(id -> id).toArray());
  }

  /** Loses what is on its way to these members now. */
  void loseTo(int... members) {
    IntStream.of(members).forEach(this::loseToOne);
  }

  private void loseToOne(int to) {
    for (Iterator<InFlight> all = network.iterator(); all.hasNext(); ) {
      InFlight message = all.next();
      if (message.to == to) {
        lose(message);
        all.remove();
      }
    }
  }

  /** The leader learns of entries that are lost, as from its runtime. */
  private void lose(InFlight lost) {
    lines.add("%d -> %d lost".formatted(lost.from, lost.to));
    if (lost.message instanceof AppendRequest append && append.hasEntries()) {
      core(lost.from).appendUndelivered(lost.to, append.correlation());
    }
  }

  /** The leader's last messages to the follower, appends all, find no room and are not sent. */
  void postpone(int leader, int follower, int count) {
    List<InFlight> all = inFlight(leader, follower);
    List<InFlight> unsent = all.subList(all.size() - count, all.size());
    network.removeAll(unsent);
    long correlation = ((AppendRequest) unsent.get(0).message).correlation();
    with(leader, core -> core.appendsPostponed(follower, correlation));
  }

  /** There is room again. Returns whether the leader needs it. */
  boolean resume(int leader, int follower) {
    boolean needed = core(leader).resumeAppends(follower, nowNanos);
    settle(leader);
    return needed;
  }

  /** The leader learns that its requests to take over were not sent. */
  void failTakeovers() {
    for (InFlight lost : List.copyOf(network)) {
      if (lost.message instanceof RaftMessage.TimeoutNowRequest request) {
        network.remove(lost);
        lose(lost);
        with(lost.from, core -> core.timeoutNowUndelivered(request.correlation(), nowNanos));
      }
    }
  }

  /** Loses all that is on its way now, and nobody is told. */
  void loseUnnoticed() {
    network.clear();
  }

  /** Loses the messages that hand leadership over. */
  void loseTakeovers() {
    network.removeIf(message -> message.message instanceof TimeoutNowRequest);
  }

  private void deliver(InFlight message) {
    if (isolated.contains(message.to) || isolated.contains(message.from)) {
      lose(message);
    } else {
      with(message.to, core -> core.step(message.from, message.message, nowNanos));
    }
  }

  /** What the runtime finds out about the node of another member. */
  void nodeAnswers(int id, int other, boolean answers) {
    lines.add("%d: the node of %d %s".formatted(id, other, answers ? "answers" : "is gone"));
    with(id, core -> core.setNodeReachable(other, answers, nowNanos));
  }

  /** Of those that are told so server 2 is to campaign first. */
  void leaderGone(int id) {
    lines.add("%d: the leader is gone".formatted(id));
    with(id, core -> core.leaderLost(id == 2, nowNanos));
  }

  /** Also tells an active follower; the same one is to campaign first. */
  void leaderEnded(int id) {
    lines.add("%d: the leader has ended".formatted(id));
    with(id, core -> core.leaderEnded(id == 2, nowNanos));
  }

  /** Somebody waits on this member for what is committed. */
  void watch(int id) {
    with(id, core -> core.setCommitsAwaited(true));
  }

  void commitStateOnDisk(int id, long index) {
    with(id, core -> core.commitStateOnDisk(index, nowNanos));
  }

  void wake(int id) {
    with(id, core -> core.wake(nowNanos));
  }

  /** A leader answers a command that the member has forwarded. */
  void answerForwarded(int from, int to, long term, long index) {
    lines.add("%d -> %d applied %d, term %d".formatted(from, to, index, term));
    with(to, core -> core.forwardedCommandApplied(from, term, index, nowNanos));
  }

  /** A message from outside, as if {@code from} had sent it. */
  void inject(int from, int to, RaftMessage message) {
    lines.add("%d -> %d %s".formatted(from, to, describe(message)));
    with(to, core -> core.step(from, message, nowNanos));
  }

  void isolate(int... ids) {
    IntStream.of(ids).forEach(isolated::add);
  }

  void rejoin(int... ids) {
    IntStream.of(ids).forEach(isolated::remove);
  }

  /** The member's disk finishes nothing until {@link #sync}. */
  void slowDisk(int id) {
    slowDisks.add(id);
  }

  /** The member's disk finishes the oldest Ready that waits. */
  void sync(int id) {
    lines.add("%d synced".formatted(id));
    finish(id, held.get(id).removeFirst());
  }

  /** The member loses what is not durable, and starts again. */
  void restart(int id) {
    lines.add("%d restarts".formatted(id));
    disks.put(id, disks.get(id).copy());
    slowDisks.remove(id);
    network.removeIf(message -> message.to == id);
    start(id);
  }

  /** The member starts again and remembers nothing, as a plain NuRaft server may. */
  void loseDisk(int id) {
    lines.add("%d has lost its disk".formatted(id));
    disks.put(id, new SimDisk());
    network.removeIf(message -> message.to == id);
    start(id);
  }

  Proposal propose(int id, int count) {
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(SimLog.command(i));
    }
    Proposal proposal = core(id).propose(entries, nowNanos);
    lines.add("%d proposed %d: %s".formatted(id, count, proposal));
    settle(id);
    return proposal;
  }

  void read(int id, long... readIds) {
    with(
        id,
        core -> {
          for (long readId : readIds) {
            core.readIndex(readId, nowNanos);
          }
        });
  }

  void transfer(int id, int target) {
    with(
        id,
        core ->
            lines.add(
                "%d transfers to %d: %s"
                    .formatted(id, target, core.transferLeadership(target, nowNanos))));
  }

  /** Asks for a change of the configuration that this member has in force. */
  MembershipResult change(int id, MembershipChange change) {
    return change(id, core(id).config().logIndex(), change);
  }

  MembershipResult change(int id, long expectedConfigIndex, MembershipChange change) {
    MembershipResult result = core(id).changeMembership(expectedConfigIndex, change, nowNanos);
    lines.add("%d asked for %s: %s".formatted(id, describe(change), result));
    settle(id);
    return result;
  }

  private static String describe(MembershipChange change) {
    return change.getClass().getSimpleName() + " " + change.serverId();
  }

  /** The member snapshots all that it has committed and keeps only the entries behind it. */
  SnapshotMeta compact(int id) {
    long index = core(id).commitIndex();
    core(id).applied(index);
    SimLog log = log(id);
    SnapshotMeta meta = new SnapshotMeta(index, log.term(index), core(id).config());
    disks.get(id).save(new SimDisk.Snapshot(meta, log.prefixHash(index)));
    log.compact(index);
    return meta;
  }

  /** The newest snapshot on a member's disk. */
  SnapshotMeta compactedAt(int id) {
    return disks.get(id).snapshot().orElseThrow().meta();
  }

  SnapshotVerdict offer(int from, int to, long term, SnapshotMeta meta) {
    SnapshotVerdict verdict = core(to).snapshotOffered(from, term, meta, nowNanos);
    lines.add("%d is offered snapshot %s by %d: %s".formatted(to, describe(meta), from, verdict));
    settle(to);
    return verdict;
  }

  /** The member has the snapshot on disk. */
  void install(int from, int to, long term, SnapshotMeta meta) {
    disks.get(to).save(new SimDisk.Snapshot(meta, 0));
    with(
        to,
        core ->
            lines.add(
                "%d installs snapshot %s: %s"
                    .formatted(
                        to, describe(meta), core.installSnapshot(from, term, meta, nowNanos))));
  }

  /** The snapshot that the leader has now is on the follower's disk, and the leader knows. */
  void sendSnapshot(int leader, int follower) {
    SnapshotMeta meta = compactedAt(leader);
    if (offer(leader, follower, core(leader).term(), meta) == SnapshotVerdict.ACCEPT) {
      install(leader, follower, core(leader).term(), meta);
    }
    with(leader, core -> core.snapshotSent(follower, meta.index(), nowNanos));
  }

  void snapshotFailed(int leader, int follower) {
    with(leader, core -> core.snapshotFailed(follower, nowNanos));
  }

  private static String describe(SnapshotMeta meta) {
    return "%d/%d".formatted(meta.index(), meta.term());
  }

  /** A member's transport reports that it lost what it sent to another. */
  void connectionLost(int id, int other) {
    lines.add("%d lost its connection to %d".formatted(id, other));
    with(id, core -> core.connectionLost(other, nowNanos));
  }

  /** Makes a member the leader, with everything delivered. */
  void elect(int id) {
    pass(ELECTION);
    with(id, core -> core.tick(false, nowNanos));
    deliverAll();
    SafetyChecker.require(core(id).role() == Role.LEADER, "%d does not lead: %s", id, lines);
  }

  private void with(int id, Consumer<RaftCore> input) {
    Role role = core(id).role();
    long term = core(id).term();
    boolean quiet = core(id).isQuiescent();
    input.accept(core(id));
    if (core(id).isQuiescent() != quiet) {
      lines.add("%d %s".formatted(id, quiet ? "wakes" : "rests"));
    }
    if (core(id).role() != role || core(id).term() != term) {
      lines.add("%d is %s of term %d".formatted(id, core(id).role(), core(id).term()));
    }
    settle(id);
  }

  // ---- what the runtime would do

  private void settle(int id) {
    RaftCore core = core(id);
    while (core.hasReady()) {
      Ready ready = core.takeReady();
      send(id, ready.messages());
      for (int follower : ready.snapshotsWanted()) {
        lines.add("%d wants a snapshot for %d".formatted(id, follower));
      }
      if (ready.installed() != null) {
        lines.add("%d restores snapshot %s".formatted(id, describe(ready.installed())));
      }
      for (ReadResult read : ready.reads()) {
        lines.add("%d: %s".formatted(id, read));
      }
      if (ready.commitIndex() > committed.get(id)) {
        committed.put(id, ready.commitIndex());
        lines.add("%d commits %d".formatted(id, ready.commitIndex()));
      }
      List<SimDisk.LogRecord> records = logs.get(id).takeStaged();
      if (ready.hardState() != null) {
        records.add(new SimDisk.LogRecord.Hard(ready.hardState()));
      }
      disks.get(id).submit(ready.sequence(), records);
      if (slowDisks.contains(id) && (ready.mustPersist() || !held.get(id).isEmpty())) {
        held.get(id).addLast(new Unfinished(ready));
      } else {
        finish(id, new Unfinished(ready));
      }
    }
  }

  /** What is left of a Ready until it is durable. */
  private record Unfinished(long sequence, List<Outgoing> durableMessages) {
    Unfinished(Ready ready) {
      this(ready.sequence(), ready.durableMessages());
    }
  }

  private void finish(int id, Unfinished ready) {
    disks.get(id).finishOldest();
    send(id, ready.durableMessages());
    with(id, core -> core.persisted(ready.sequence(), nowNanos));
  }

  private void send(int from, List<Outgoing> messages) {
    for (Outgoing outgoing : messages) {
      lines.add("%d -> %d %s".formatted(from, outgoing.toServerId(), describe(outgoing.message())));
      if (!(outgoing.message() instanceof NoAnswer)) {
        network.addLast(new InFlight(from, outgoing.toServerId(), outgoing.message()));
      }
    }
  }

  private static String describe(RaftMessage message) {
    if (message instanceof PreVoteRequest m) {
      return "pre-vote? term %d, log %d/%d".formatted(m.term(), m.lastLogIndex(), m.lastLogTerm());
    } else if (message instanceof PreVoteResponse m) {
      return "pre-vote %s".formatted(m.accepted() ? "yes" : m.nextIndex() < 0 ? "removed" : "no");
    } else if (message instanceof VoteRequest m) {
      return "%s term %d, log %d/%d"
          .formatted(
              m.forced() ? "forced vote!" : "vote?", m.term(), m.lastLogIndex(), m.lastLogTerm());
    } else if (message instanceof VoteResponse m) {
      return "vote %s, term %d".formatted(m.accepted() ? "yes" : "no", m.term());
    } else if (message instanceof AppendRequest m) {
      return describe(m);
    } else if (message instanceof AppendResponse m) {
      return m.accepted()
          ? "have %d, term %d".formatted(m.nextIndex() - 1, m.term())
          : "no, try %d, term %d".formatted(m.nextIndex(), m.term());
    } else if (message instanceof TimeoutNowRequest m) {
      return "take over, term %d".formatted(m.term());
    } else if (message instanceof ResignRequest m) {
      return "resign, term %d".formatted(m.term());
    } else if (message instanceof NotificationResponse m) {
      return m.accepted() ? "agreed" : "not agreed";
    } else if (message instanceof QuiesceRequest m) {
      return "rest? behind %d/%d, term %d, commit %d"
          .formatted(m.lastLogIndex(), m.lastLogTerm(), m.term(), m.commitIndex());
    } else if (message instanceof QuiesceResponse m) {
      return m.accepted() ? "rest" : "no rest";
    } else if (message instanceof WakeRequest m) {
      return "wake, term %d".formatted(m.term());
    } else if (message instanceof WakeResponse) {
      return "woken";
    } else if (message instanceof ReadIndexRequest) {
      return "read index?";
    } else if (message instanceof ReadIndexResponse m) {
      return m.accepted() ? "read index %d".formatted(m.readIndex()) : "no read index";
    }
    return "no answer";
  }

  private static String describe(AppendRequest m) {
    String head = "term %d, commit %d".formatted(m.term(), m.commitIndex());
    String before = "%d/%d".formatted(m.prevLogIndex(), m.prevLogTerm());
    if (m.entries().isEmpty()) {
      return "heartbeat behind %s, %s".formatted(before, head);
    }
    StringBuilder entries = new StringBuilder();
    for (int i = 0; i < m.entries().size(); i++) {
      LogEntry entry = m.entries().get(i);
      entries.append(
          " %d/%d%s"
              .formatted(
                  m.prevLogIndex() + 1 + i,
                  entry.term(),
                  entry.type() == EntryType.CONF ? "c" : ""));
    }
    return "append%s behind %s, %s".formatted(entries, before, head);
  }
}
