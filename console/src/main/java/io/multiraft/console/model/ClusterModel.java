package io.multiraft.console.model;

import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownGroup;
import io.multiraft.console.source.KnownNode;
import io.multiraft.console.source.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The state of one cluster, merged from the reports of its nodes. Begins to follow them when
 * somebody looks for the first time. Thread-safe.
 */
public final class ClusterModel implements AutoCloseable {
  private static final int POLLING_THREADS = 4;
  private static final long POLL_MILLIS = 2_000;

  /** What one node's connections need to end. */
  private record Connection(NodeWatch watch, ScheduledFuture<?> usage) {
    void close() {
      watch.close();
      usage.cancel(false);
    }
  }

  private final ClusterSource source;
  private final ScheduledThreadPoolExecutor polling =
      new ScheduledThreadPoolExecutor(POLLING_THREADS, ClusterModel::daemon);
  private final Nodes nodes = new Nodes();
  private final Map<Integer, Connection> connections = new HashMap<>();
  private final Map<String, GroupState> groups = new HashMap<>();
  private final Map<String, String> keysByUid = new HashMap<>();
  private final Journal<GroupView> views = new Journal<>();
  private final Journal<GroupUsage> usage = new Journal<>();
  private List<Notice> problems = List.of();
  private long clusterVersion = 1;
  private boolean started;
  private boolean closed;
  private int viewers;

  /** Creates the model; nothing is asked yet. */
  public ClusterModel(ClusterSource source) {
    this.source = source;
    polling.setRemoveOnCancelPolicy(true);
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "usage");
    thread.setDaemon(true);
    return thread;
  }

  /** Returns the way to the cluster. */
  public ClusterSource source() {
    return source;
  }

  /** Somebody looks. The nodes are asked for their usage until {@link #leave}. */
  public void enter() {
    synchronized (this) {
      viewers++;
      if (started) {
        return;
      }
      started = true;
    }
    source.start(new Knowledge());
  }

  /** Somebody no longer looks. */
  public synchronized void leave() {
    viewers--;
  }

  private synchronized boolean isWatched() {
    return viewers > 0;
  }

  /**
   * Waits for news.
   *
   * @param known what the reader has
   * @param maxMillis how long to wait
   * @return an empty update if there was none
   */
  public synchronized Update await(Update.Version known, long maxMillis)
      throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(maxMillis);
    while (true) {
      Update update = since(known);
      long leftMillis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (!update.isEmpty() || leftMillis <= 0 || closed) {
        return update;
      }
      wait(leftMillis);
    }
  }

  private Update since(Update.Version known) {
    Journal.Changes<GroupView> changed = views.since(known.groups());
    Journal.Changes<GroupUsage> used = usage.since(known.usage());
    return new Update(
        new Update.Version(clusterVersion, changed.version(), used.version()),
        clusterVersion > known.cluster() ? new ClusterView(nodes.views(), problems) : null,
        changed.complete(),
        changed.changed(),
        changed.removed(),
        used.changed());
  }

  /** Returns a node; empty if there is none with this id. */
  public synchronized Optional<KnownNode> node(int id) {
    return Optional.ofNullable(nodes.node(id));
  }

  /** What is needed to ask the nodes about a group. */
  public record Located(
      GroupRef group,
      GroupView view,
      List<KnownNode> members,
      String preferredLeader,
      List<Notice> problems,
      List<LeaderChange> leaderChanges) {
    /** Returns the node that leads. */
    public Optional<KnownNode> leader() {
      return members.stream().filter(node -> node.id() == view.leader()).findFirst();
    }
  }

  /** Finds a group by its key; empty if there is none. */
  public synchronized Optional<Located> locate(String key) {
    GroupState state = groups.get(key);
    GroupView view = views.get(key);
    if (state == null || view == null) {
      return Optional.empty();
    }
    return Optional.of(
        new Located(
            state.ref(),
            view,
            view.members().stream()
                .map(member -> nodes.node(member.node()))
                .filter(node -> node != null)
                .toList(),
            state.known().map(KnownGroup::preferredLeader).orElse(""),
            state.known().map(KnownGroup::problems).orElse(List.of()),
            state.leaderChanges()));
  }

  /** A node has said whether it is drained. */
  public synchronized void drained(int node, boolean drained) {
    List<NodeView> before = nodes.views();
    nodes.drained(node, drained);
    if (!before.equals(nodes.views())) {
      clusterChanged();
    }
  }

  private void clusterChanged() {
    clusterVersion++;
    notifyAll();
  }

  private GroupState state(String key) {
    return groups.computeIfAbsent(key, GroupState::new);
  }

  /** Computes the view of a group again. */
  private void refresh(String key) {
    GroupState state = groups.get(key);
    if (state == null) {
      return;
    }
    if (state.isGone()) {
      groups.remove(key);
      views.remove(key);
      usage.remove(key);
    } else {
      GroupView now = state.view(nodes);
      GroupView before = views.put(key, now);
      if (now.leader() > 0) {
        int from = state.ledBy(now.leader());
        if (before != null && from != now.leader()) {
          state.record(
              new LeaderChange(System.currentTimeMillis(), now.term(), from, now.leader()));
        }
      }
    }
    notifyAll();
  }

  /** Computes the view of all groups of a node again. */
  private void refreshOn(int node) {
    for (Map.Entry<String, GroupState> group : new ArrayList<>(groups.entrySet())) {
      if (group.getValue().isOn(node)) {
        refresh(group.getKey());
      }
    }
  }

  /** What the source tells. */
  private final class Knowledge implements ClusterSource.Listener {
    @Override
    public void nodes(List<KnownNode> now) {
      synchronized (ClusterModel.this) {
        if (closed) {
          return;
        }
        Set<Integer> ids = new HashSet<>();
        int before = connections.size();
        for (KnownNode node : now) {
          ids.add(node.id());
          if (nodes.put(node)) {
            connections.put(node.id(), connect(node));
          }
        }
        if (connections.size() > before) { // RaftGroups may have named them already
          List.copyOf(groups.keySet()).forEach(ClusterModel.this::refresh);
        }
        for (KnownNode node : nodes.all()) {
          if (!ids.contains(node.id())) {
            connections.remove(node.id()).close();
            List<String> affected = new ArrayList<>();
            groups.forEach(
                (key, group) -> {
                  if (group.isOn(node.id())) {
                    group.remove(node.id());
                    affected.add(key);
                  }
                });
            nodes.remove(node.id());
            affected.forEach(ClusterModel.this::refresh);
          }
        }
        clusterChanged();
      }
    }

    private Connection connect(KnownNode node) {
      Reports reports = new Reports(node.id());
      UsagePoll poll = new UsagePoll(source, node, reports);
      return new Connection(
          NodeWatch.start(source, node, reports),
          polling.scheduleWithFixedDelay(
              () -> {
                if (isWatched() && reports.isConnected()) {
                  poll.run();
                }
              },
              POLL_MILLIS / POLLING_THREADS,
              POLL_MILLIS,
              TimeUnit.MILLISECONDS));
    }

    @Override
    public void problems(List<Notice> now) {
      synchronized (ClusterModel.this) {
        problems = List.copyOf(now);
        clusterChanged();
      }
    }

    @Override
    public void group(KnownGroup group) {
      GroupRef ref = group.group();
      String key = ref.id() > 0 ? Integer.toString(ref.id()) : ref.uid();
      synchronized (ClusterModel.this) {
        String before = keysByUid.put(ref.uid(), key);
        if (before != null && !before.equals(key)) {
          state(before).know(null);
          refresh(before);
        }
        state(key).know(group);
        refresh(key);
      }
    }

    @Override
    public void groupRemoved(String uid) {
      synchronized (ClusterModel.this) {
        String key = keysByUid.remove(uid);
        if (key != null && groups.containsKey(key)) {
          state(key).know(null);
          refresh(key);
        }
      }
    }
  }

  /** What one node tells. */
  private final class Reports implements NodeReports {
    private final int node;

    Reports(int node) {
      this.node = node;
    }

    boolean isConnected() {
      synchronized (ClusterModel.this) {
        return nodes.isConnected(node);
      }
    }

    @Override
    public void connected() {
      connection("");
    }

    @Override
    public void disconnected(String why) {
      connection(why);
    }

    private void connection(String error) {
      synchronized (ClusterModel.this) {
        boolean wasConnected = nodes.isConnected(node);
        nodes.connection(node, error);
        if (wasConnected != nodes.isConnected(node)) {
          refreshOn(node);
          groups.forEach(
              (key, group) -> {
                if (group.forgetUsage(node)) {
                  usage.put(key, group.usage(views.get(key).leader()));
                }
              });
        }
        clusterChanged();
      }
    }

    @Override
    public void drained(boolean drained) {
      ClusterModel.this.drained(node, drained);
    }

    @Override
    public void replica(Replica replica) {
      synchronized (ClusterModel.this) {
        if (nodes.node(node) != null) {
          String key = Integer.toString(replica.groupId());
          state(key).put(node, replica);
          refresh(key);
        }
      }
    }

    @Override
    public void removed(int groupId) {
      synchronized (ClusterModel.this) {
        String key = Integer.toString(groupId);
        if (groups.containsKey(key)) {
          state(key).remove(node);
          refresh(key);
        }
      }
    }

    @Override
    public void listed(Set<Integer> groupIds) {
      synchronized (ClusterModel.this) {
        for (Map.Entry<String, GroupState> group : new ArrayList<>(groups.entrySet())) {
          if (group.getValue().isOn(node) && !groupIds.contains(group.getValue().ref().id())) {
            group.getValue().remove(node);
            refresh(group.getKey());
          }
        }
      }
    }

    @Override
    public void usage(Map<Integer, NodeUsage> used) {
      synchronized (ClusterModel.this) {
        used.forEach(
            (id, one) -> {
              String key = Integer.toString(id);
              GroupState state = groups.get(key);
              GroupView view = views.get(key);
              if (state != null && view != null) {
                state.use(node, one);
                usage.put(key, state.usage(view.leader()));
              }
            });
        ClusterModel.this.notifyAll();
      }
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      connections.values().forEach(Connection::close);
      connections.clear();
      notifyAll();
    }
    polling.shutdownNow();
    source.close();
  }
}
