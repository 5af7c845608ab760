package io.multiraft.operator.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.AdminException;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.NodeDocument;
import io.multiraft.operator.admin.WatchLine;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link NodeView} current: asks the node who it is, follows its stream of groups, and
 * begins again with a bounded back-off whenever that ends.
 *
 * <p>Every method that changes state holds this object's lock; an attempt is numbered, and what
 * arrives from an older attempt is dropped.
 */
final class PodStream {
  private static final Logger log = LoggerFactory.getLogger(PodStream.class);

  private final ClusterKey cluster;
  private final NodeView view;
  private final NodeObserver.Tokens tokens;
  private final AdminApi api;
  private final ObjectMapper json;
  private final ObserveTimings timings;
  private final WarmUp warmUp;
  private final ScheduledExecutorService timer;
  private final ObserverListener listener;

  private long attempt;
  private int failures;

  /** No complete list has come yet. */
  private boolean isNew = true;

  private boolean stopped;
  private AdminApi.WatchCall call;
  private Future<?> watchdog;
  private long lastLineNanos;
  private long notSyncedSinceNanos = System.nanoTime();

  /** The list that is being received; null once it is complete. */
  private Map<Integer, GroupDocument> arriving;

  private OptionalLong cursor = OptionalLong.empty();
  private boolean resumed;

  PodStream(
      ClusterKey cluster,
      PodTarget target,
      NodeObserver.Tokens tokens,
      AdminApi api,
      ObjectMapper json,
      ObserveTimings timings,
      WarmUp warmUp,
      ScheduledExecutorService timer,
      ObserverListener listener) {
    this.cluster = cluster;
    this.view = new NodeView(target);
    this.tokens = tokens;
    this.api = api;
    this.json = json;
    this.timings = timings;
    this.warmUp = warmUp;
    this.timer = timer;
    this.listener = listener;
  }

  NodeView view() {
    return view;
  }

  synchronized void start() {
    warmUp.begin(System.nanoTime());
    long interval = Math.max(50, timings.lostAfter().toMillis() / 4);
    watchdog = timer.scheduleWithFixedDelay(this::watch, interval, interval, TimeUnit.MILLISECONDS);
    connect();
  }

  synchronized void stop() {
    stopped = true;
    attempt++;
    if (watchdog != null) {
      watchdog.cancel(false);
    }
    if (call != null) {
      call.close();
    }
  }

  private synchronized void connect() {
    if (stopped) {
      return;
    }
    long mine = ++attempt;
    lastLineNanos = System.nanoTime();
    api.node(view.address(), tokens.token(cluster))
        .whenComplete(
            (node, failure) -> {
              if (failure != null) {
                broken(mine, failure);
              } else {
                open(mine, node);
              }
            });
  }

  private synchronized void open(long mine, NodeDocument node) {
    if (mine != attempt) {
      return;
    }
    if (!view.podName().equals(node.name())) {
      // A pod that no longer runs keeps its address in its status, and another pod may get it.
      broken(
          mine, new AdminException.Passing(node.name() + " answers at its address", null, false));
      return;
    }
    NodeView.Identity before = view.identity().orElse(null);
    boolean sameBoot =
        before != null
            && before.incarnation().equals(node.incarnation())
            && before.bootNumber() == node.bootNumber();
    if (before != null && !before.incarnation().equals(node.incarnation())) {
      view.resetHighestGroupIdSeen(node.highestGroupIdSeen());
    }
    view.setIdentity(
        new NodeView.Identity(
            node.nodeId(), node.incarnation(), node.bootNumber(), node.address()));
    view.setDrained(node.drained());
    view.setLowOnSpace(node.lowOnSpace());
    view.setRefusedNodes(node.refusedNodes());
    view.raiseHighestGroupIdSeen(node.highestGroupIdSeen());
    lastLineNanos = System.nanoTime();
    if (!sameBoot) {
      cursor = OptionalLong.empty(); // also for the next attempt, which finds the same boot
    }
    resumed = cursor.isPresent();
    arriving = resumed ? null : new HashMap<>();
    call =
        api.watch(
            view.address(),
            tokens.token(cluster),
            resumed ? cursor : OptionalLong.empty(),
            line -> received(mine, line));
    call.ended().whenComplete((nothing, failure) -> broken(mine, failure));
  }

  private void received(long mine, String text) {
    try {
      WatchLine.parse(json, text).ifPresent(line -> accept(mine, line));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a line of the stream is unreadable: " + e.getMessage(), e);
    }
  }

  private synchronized void accept(long mine, WatchLine line) {
    if (mine != attempt) {
      return;
    }
    lastLineNanos = System.nanoTime();
    if (line instanceof WatchLine.Start start) {
      begin(start);
    } else if (line instanceof WatchLine.Changed changed) {
      changed(changed);
    } else if (line instanceof WatchLine.Removed removed) {
      removed(removed);
    } else if (line instanceof WatchLine.Synced synced) {
      complete(synced.sequence());
    } else if (line instanceof WatchLine.KeepAlive keepAlive) {
      boolean takesMembersAgain =
          (view.isDrained() || view.isLowOnSpace())
              && !keepAlive.drained()
              && !keepAlive.lowOnSpace();
      boolean hasFilled = keepAlive.lowOnSpace() && !view.isLowOnSpace();
      view.setDrained(keepAlive.drained());
      view.setLowOnSpace(keepAlive.lowOnSpace());
      if (view.setRefusedNodes(keepAlive.refusedNodes()) || takesMembersAgain || hasFilled) {
        listener.nodeChanged(cluster);
      }
      advance(keepAlive.sequence());
    }
  }

  private void begin(WatchLine.Start start) {
    NodeView.Identity known = view.identity().orElseThrow();
    if (!known.incarnation().equals(start.incarnation())
        || known.bootNumber() != start.bootNumber()) {
      throw new IllegalStateException("the node restarted during the request");
    }
    view.raiseHighestGroupIdSeen(start.highestGroupIdSeen());
  }

  private void changed(WatchLine.Changed line) {
    GroupDocument group = line.group();
    view.raiseHighestGroupIdSeen(group.groupId());
    if (arriving != null) {
      arriving.put(group.groupId(), group);
      return;
    }
    GroupDocument before = view.put(group);
    advance(line.sequence());
    if (!group.equals(before)) {
      listener.groupChanged(cluster, group.namespace(), group.name());
    }
  }

  private void removed(WatchLine.Removed line) {
    if (arriving != null) {
      arriving.remove(line.groupId());
      return;
    }
    GroupDocument before = view.remove(line.groupId());
    advance(line.sequence());
    if (before != null) {
      listener.groupChanged(cluster, before.namespace(), before.name());
    }
  }

  /** The list has come, or the changes that a resumed stream has missed. */
  private void complete(long sequence) {
    if (arriving != null) {
      view.replaceGroups(arriving);
      arriving = null;
    }
    cursor = OptionalLong.of(sequence);
    becameSynced();
  }

  private void becameSynced() {
    failures = 0;
    isNew = false;
    warmUp.end(System.nanoTime());
    boolean wasKnown = view.contact() == NodeView.Contact.SYNCED;
    view.setContact(NodeView.Contact.SYNCED);
    if (!wasKnown) {
      NodeView.Identity identity = view.identity().orElseThrow();
      log.info(
          "{}: connected to {} (node {}, boot {}, {} groups)",
          cluster,
          view.podName(),
          identity.nodeId(),
          identity.bootNumber(),
          view.groups().size());
      listener.nodeChanged(cluster);
    }
  }

  private void advance(long sequence) {
    if (arriving == null && cursor.isPresent() && sequence > cursor.getAsLong()) {
      cursor = OptionalLong.of(sequence);
    }
  }

  /** An attempt ended: however it did, another one follows after a wait. */
  private synchronized void broken(long mine, Throwable failure) {
    if (mine != attempt || stopped) {
      return;
    }
    attempt++;
    if (call != null) {
      call.close();
      call = null;
    }
    Throwable cause = AdminException.causeOf(failure);
    if (cause instanceof AdminException.Passing passing && passing.isTokenRefused()) {
      tokens.refused(cluster);
    }
    view.setLastFailure(cause == null ? "the node ended the stream" : cause.getMessage());
    if (resumed && arriving == null && view.contact() != NodeView.Contact.SYNCED) {
      // The resumed stream was refused (410) or broke before it was worth anything: list again.
      cursor = OptionalLong.empty();
    }
    arriving = null;
    if (view.contact() == NodeView.Contact.SYNCED) {
      log.info("{}: lost connection to {}: {}", cluster, view.podName(), view.lastFailure());
      view.setContact(NodeView.Contact.RECONNECTING);
      notSyncedSinceNanos = System.nanoTime();
    }
    try {
      timer.schedule(this::connect, nextWaitMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      stopped = true; // the operator is stopping
    }
  }

  private long nextWaitMillis() {
    Duration atMost = isNew ? timings.maxBackoffWhileNew() : timings.maxBackoff();
    return new Backoff(timings.firstBackoff(), atMost).after(++failures).toMillis();
  }

  /**
   * Runs periodically: closes a silent stream, and marks a node as lost that has been unreachable
   * for too long.
   */
  private void watch() {
    boolean tell = false;
    synchronized (this) {
      long now = System.nanoTime();
      if (now - lastLineNanos > timings.keepAliveTimeout().toNanos() && call != null) {
        broken(attempt, new AdminException.Passing("sent nothing for too long", null, false));
      }
      NodeView.Contact contact = view.contact();
      boolean away =
          contact == NodeView.Contact.CONNECTING || contact == NodeView.Contact.RECONNECTING;
      if (away
          && warmUp.countedSince(notSyncedSinceNanos, now).compareTo(timings.lostAfter()) > 0) {
        view.setContact(NodeView.Contact.LOST);
        tell = true;
        log.info("{}: {} is unreachable: {}", cluster, view.podName(), view.lastFailure());
      }
    }
    if (tell) {
      listener.nodeChanged(cluster);
    }
  }
}
