package io.multiraft.node.etcd.forward;

import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.etcd.transport.NodeChannels;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a node with a member of a group by asking all nodes, and caches it until a call fails there
 * or the node is silent. Thread-safe.
 */
final class GroupLocator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupLocator.class);

  /** Beyond this, the least recently used ones are evicted. */
  private static final int MAX_CACHED_GROUPS = 10_000;

  private static final int MAX_SEARCHES = 1_000;

  /** A search asks every node. Many at once slow down a node that is loading its groups. */
  static final int FEW_SEARCHES = 16;

  /** How long a result is cached that has no member which can answer now. */
  private static final long PROVISIONAL_CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** In an election no member has a leader, and many calls fail at once. */
  private static final long AVOID_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Under overload, calls of all groups time out. */
  private static final int MAX_CHECKS = 16;

  private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long ADDRESS_CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Status TOO_MANY_SEARCHES =
      Status.UNAVAILABLE.withDescription("etcdserver: too many searches for groups on other nodes");

  /** The result of a search. */
  sealed interface Location {
    /** This node has a running member. */
    record Node(InetSocketAddress address) implements Location {}

    /** All nodes have answered, and none has a member. */
    record NotFound() implements Location {}

    /** The group is closed to clients, or some nodes did not answer. */
    record Unavailable(Status status) implements Location {}
  }

  private final NodeAddresses nodes;
  private final NodeChannels channels;
  private final NodeProbes probes;
  private final NameLookups lookups = new NameLookups();

  private final Map<InetSocketAddress, ManagedChannel> openChannels = new HashMap<>();

  /** Nodes that did not answer the last request; logged once. */
  private final Set<InetSocketAddress> unreachableNodes = ConcurrentHashMap.newKeySet();

  private final Map<String, Search> searches =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Search> eldest) {
          return size() > MAX_CACHED_GROUPS;
        }
      };

  private CompletableFuture<List<InetSocketAddress>> addresses;
  private long addressesLookedUpNanos;
  private int activeSearches;
  private int activeChecks;
  private boolean closed;

  /**
   * @param probeTimer runs a task after {@link NodeProbes#INTERVAL_SECONDS}
   */
  GroupLocator(NodeAddresses nodes, NodeChannels channels, Executor probeTimer) {
    this.nodes = nodes;
    this.channels = channels;
    this.probes = new NodeProbes(probeTimer, this::channel, this::suspect);
  }

  /**
   * Locates a group; concurrent calls share one search.
   *
   * @param group its name or id
   */
  CompletableFuture<Location> locate(String group) {
    Search search;
    synchronized (this) {
      Search known = searches.get(group);
      if (known != null && !known.isExpired()) {
        return known.location;
      }
      Optional<Location> fallback =
          known != null && known.isSuspect ? Optional.of(known.location.join()) : Optional.empty();
      if (closed || activeSearches == MAX_SEARCHES) {
        return CompletableFuture.completedFuture(
            fallback.orElse(
                new Location.Unavailable(closed ? GrpcStatus.STOPPED : TOO_MANY_SEARCHES)));
      }
      activeSearches++;
      search = new Search(group, fallback);
      searches.put(group, search);
    }
    search.location.whenComplete((found, failure) -> searchEnded());
    addresses().whenComplete(search::ask);
    return search.location;
  }

  /** Whether {@link #locate} would start no search, or one of only a few. */
  synchronized boolean findsSoon(String group) {
    Search known = searches.get(group);
    return activeSearches < FEW_SEARCHES || (known != null && !known.isExpired());
  }

  private synchronized void searchEnded() {
    activeSearches--;
  }

  /**
   * The member on this node has no leader, and may be cut off or removed. Looks for another one;
   * calls go to this one until it is found, so none waits for that.
   */
  void avoid(String group, InetSocketAddress node) {
    Search known;
    Search search = new Search(group, Optional.empty());
    synchronized (this) {
      known = searchThatFound(group, node);
      long now = System.nanoTime();
      if (known == null
          || now - known.mayAvoidNanos < 0
          || closed
          || activeSearches == MAX_SEARCHES) {
        return;
      }
      known.mayAvoidNanos = now + AVOID_INTERVAL_NANOS;
      search.mayAvoidNanos = known.mayAvoidNanos;
      activeSearches++;
    }
    search.location.whenComplete(
        (found, failure) -> {
          synchronized (this) {
            if (found instanceof Location.Node) {
              searches.replace(group, known, search);
            }
          }
          searchEnded();
        });
    addresses()
        .thenApply(all -> all.stream().filter(other -> !other.equals(node)).toList())
        .whenComplete(search::ask);
  }

  /**
   * A call has ended before this node answered. Without a leader, a member lets most calls wait for
   * longer than their deadlines; so it is asked, and avoided if it has none.
   */
  void checkLeader(String group, InetSocketAddress node) {
    synchronized (this) {
      Search known = searchThatFound(group, node);
      long now = System.nanoTime();
      if (known == null || now - known.mayCheckNanos < 0 || closed || activeChecks == MAX_CHECKS) {
        return;
      }
      known.mayCheckNanos = now + CHECK_INTERVAL_NANOS;
      activeChecks++;
    }
    Metadata headers = CallForwarder.headers(ForwardHeaders.ANY_GROUP, group);
    headers.put(CallHeaders.NEEDS_LEADER, "true");
    askForMembers(
        node,
        headers,
        (status, trailers) -> {
          synchronized (this) {
            activeChecks--;
          }
          if (ForwardedCall.is(status, GrpcStatus.NO_LEADER)) {
            avoid(group, node);
          }
        });
  }

  /** Uses MemberList, which nodes of every release support. */
  private void askForMembers(
      InetSocketAddress node, Metadata headers, BiConsumer<Status, Metadata> onClose) {
    probes.ask(
        node,
        ClusterGrpc.getMemberListMethod(),
        MemberListRequest.getDefaultInstance(),
        headers,
        onClose);
  }

  /** Removes a cached location that is outdated or unreachable. */
  synchronized void forget(String group, InetSocketAddress node) {
    if (searchThatFound(group, node) != null) {
      searches.remove(group);
    }
  }

  /** Null unless the group's calls go to this node. */
  private synchronized Search searchThatFound(String group, InetSocketAddress node) {
    Search known = searches.get(group);
    return known != null && known.hasFound(node) ? known : null;
  }

  /** The groups at a silent node are searched again at their next call. */
  private synchronized void suspect(InetSocketAddress node) {
    searches.values().forEach(search -> search.isSuspect |= search.hasFound(node));
  }

  /** A call is being sent to this node. */
  void onForwarding(InetSocketAddress node) {
    probes.schedule(node);
  }

  /** A running call is sending a message that this node must answer. */
  void onAwaitingAnswer(InetSocketAddress node, NodeProbes.Waiter call) {
    probes.scheduleIfUnanswered(node, call);
  }

  /** Resolves the nodes' addresses, at most once a second. */
  private synchronized CompletableFuture<List<InetSocketAddress>> addresses() {
    long now = System.nanoTime();
    if (addresses == null
        || (addresses.isDone() && now - addressesLookedUpNanos > ADDRESS_CACHE_NANOS)) {
      addressesLookedUpNanos = now;
      addresses =
          lookups
              .submit(
                  () -> {
                    List<InetSocketAddress> found = nodes.resolve();
                    closeChannelsExcept(found);
                    return found;
                  })
              .whenComplete(
                  (found, failure) -> {
                    // logged here and not for each search, since clients can start many
                    if (failure != null) {
                      LOG.warn(
                          "Cannot resolve the addresses of the cluster's nodes {}: {}",
                          nodes,
                          failure.toString());
                    }
                  });
    }
    return addresses;
  }

  /** Restarted pods have new addresses. */
  private void closeChannelsExcept(List<InetSocketAddress> now) {
    List<ManagedChannel> others = new ArrayList<>();
    synchronized (this) {
      openChannels
          .entrySet()
          .removeIf(
              known -> {
                boolean gone = !now.contains(known.getKey());
                if (gone) {
                  unreachableNodes.remove(known.getKey());
                  others.add(known.getValue());
                }
                return gone;
              });
    }
    others.forEach(ManagedChannel::shutdown); // outside the lock, see close
  }

  private synchronized ManagedChannel channel(InetSocketAddress node) {
    ManagedChannel channel = openChannels.computeIfAbsent(node, channels::open);
    return closed ? channel.shutdownNow() : channel;
  }

  /**
   * Channels are shut down outside the lock: that may end calls on this thread, which lock their
   * search first and then this object.
   */
  @Override
  public void close() {
    List<ManagedChannel> open;
    synchronized (this) {
      closed = true;
      lookups.close();
      open = List.copyOf(openChannels.values());
      openChannels.clear();
    }
    open.forEach(ManagedChannel::shutdownNow);
  }

  /** Asks all nodes for one group. */
  private final class Search {
    final CompletableFuture<Location> location = new CompletableFuture<>();
    private final String group;

    /** A silent node that had the group. It may only be busy, so it is better than none. */
    private final Optional<Location> fallback;

    /** Whether the node that was found has fallen silent. Guarded by the locator. */
    private boolean isSuspect;

    /** From when another node may be looked for. Guarded by the locator. */
    private long mayAvoidNanos = System.nanoTime();

    /** From when the node may be asked for its leader. Guarded by the locator. */
    private long mayCheckNanos = mayAvoidNanos;

    private int pendingCount;
    private int unreachableCount;
    private Status refusal;

    /** A node whose member still loads its data. Used if no other has one. */
    private InetSocketAddress loading;

    /** Whether the search has ended without a member that can answer now. */
    private volatile boolean isProvisional;

    private volatile long finishedNanos;

    Search(String group, Optional<Location> fallback) {
      this.group = group;
      this.fallback = fallback;
    }

    boolean hasFound(InetSocketAddress node) {
      return location.getNow(null) instanceof Location.Node at && at.address().equals(node);
    }

    /** Whether the search must be repeated. */
    boolean isExpired() {
      return isSuspect
          || (isProvisional && System.nanoTime() - finishedNanos > PROVISIONAL_CACHE_NANOS);
    }

    void ask(List<InetSocketAddress> addresses, Throwable failure) {
      if (failure != null || addresses.isEmpty()) {
        unreachableCount = failure == null ? 0 : 1;
        finish();
        return;
      }
      pendingCount = addresses.size();
      addresses.forEach(this::ask);
    }

    private void ask(InetSocketAddress node) {
      Metadata headers = CallForwarder.headers(ForwardHeaders.ANY_GROUP, group);
      headers.put(ForwardHeaders.SEARCH, "1");
      askForMembers(node, headers, (status, trailers) -> onAnswer(node, status, trailers));
    }

    private synchronized void onAnswer(InetSocketAddress node, Status status, Metadata trailers) {
      pendingCount--;
      boolean hasAnswered = true;
      if (status.isOk()) {
        location.complete(new Location.Node(node));
      } else if (trailers.containsKey(ForwardHeaders.LOADING)) {
        loading = node;
      } else if (status.getCode() == Status.Code.FAILED_PRECONDITION) {
        refusal = status; // closed to clients; another node may have a new group of this name
      } else {
        hasAnswered =
            status.getCode() == Status.Code.NOT_FOUND
                || trailers.containsKey(ForwardHeaders.NOT_HERE);
      }
      if (hasAnswered) {
        unreachableNodes.remove(node);
      } else {
        unreachableCount++;
        if (unreachableNodes.add(node)) {
          // gRPC's description may go on with a stack trace
          String why = status.toString().lines().findFirst().orElseThrow();
          LOG.warn("Node {} does not answer; calls for groups on it fail: {}", node, why);
        }
      }
      if (pendingCount == 0) {
        finish();
      }
    }

    private void finish() {
      if (location.isDone()) {
        return;
      }
      if (refusal != null) {
        finishForNow(new Location.Unavailable(refusal));
      } else if (loading != null) {
        finishForNow(new Location.Node(loading));
      } else if (unreachableCount > 0 && fallback.isPresent()) {
        location.complete(fallback.get());
      } else if (unreachableCount > 0) {
        // not NOT_FOUND, even if that node is down: the group's only members may be there
        finishForNow(
            new Location.Unavailable(
                Status.UNAVAILABLE.withDescription(
                    "etcdserver: this node has no member of the group, and not every other node"
                        + " answered")));
      } else {
        finishForNow(new Location.NotFound());
      }
    }

    private void finishForNow(Location meanwhile) {
      finishedNanos = System.nanoTime();
      isProvisional = true;
      location.complete(meanwhile);
    }
  }
}
