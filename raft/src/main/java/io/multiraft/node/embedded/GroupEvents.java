package io.multiraft.node.embedded;

import io.multiraft.node.GroupListener;
import io.multiraft.node.GroupMember;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.ChangeFeed;
import io.multiraft.node.group.manager.GroupManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports changes of a node's groups to the program's listeners. The {@link ChangeFeed} says which
 * groups have changed; what has changed is found by comparison when the listeners have time, so a
 * slow one costs no memory. Thread-safe.
 */
public final class GroupEvents {
  private static final Logger LOG = LoggerFactory.getLogger(GroupEvents.class);
  private static final int CHANGES_AT_A_TIME = 1_000;

  private final GroupManager groups;
  private final IntFunction<GroupMember> members;
  private final List<GroupListener> listeners;
  private final Executor executor;
  private final MergingTask reader;
  private final Runnable onChange;
  private final Map<Integer, Delivery> deliveries = new HashMap<>();
  private long cursor;
  private boolean closed;

  /**
   * @param members returns the member of a group that listeners see
   */
  public GroupEvents(
      GroupManager groups,
      IntFunction<GroupMember> members,
      List<GroupListener> listeners,
      Executor executor) {
    this.groups = groups;
    this.members = members;
    this.listeners = listeners;
    this.executor = executor;
    this.reader = new MergingTask(executor, this::readChanges);
    this.onChange = reader::request;
  }

  /** Begins with the groups that already run. */
  public void start() {
    groups.feed().addListener(onChange);
    reader.request();
  }

  private void readChanges() {
    for (List<Delivery> next = changed(); !next.isEmpty(); next = changed()) {
      next.forEach(delivery -> delivery.task.request());
    }
  }

  /** The next groups that have changed, empty if there are none. */
  private synchronized List<Delivery> changed() {
    List<Delivery> changed = new ArrayList<>();
    if (closed) {
      return changed;
    }
    for (ChangeFeed.Change change : groups.feed().since(cursor, CHANGES_AT_A_TIME)) {
      cursor = change.sequence();
      int groupId = change.groupId();
      Delivery delivery = deliveries.computeIfAbsent(groupId, Delivery::new);
      if (change.isRemoval()) {
        delivery.ending = true;
        deliveries.remove(groupId);
      }
      changed.add(delivery);
    }
    return changed;
  }

  /**
   * Reports the leaderships that end with the node, and waits for the listeners other than the
   * caller.
   *
   * @param timeoutNanos how long to wait
   */
  public void close(long timeoutNanos) {
    groups.feed().removeListener(onChange);
    List<Delivery> last;
    synchronized (this) {
      last = List.copyOf(deliveries.values());
      if (closed && last.stream().anyMatch(Delivery::isCaller)) {
        return; // the first caller waits for this listener
      }
      closed = true;
    }
    last.forEach(Delivery::end);
    CompletableFuture<?>[] ended =
        last.stream()
            .filter(delivery -> !delivery.isCaller())
            .map(delivery -> delivery.ended)
            .toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(ended).get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      LOG.warn("Timed out waiting for listeners");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Calls the listeners for one group. */
  private final class Delivery {
    private final int groupId;
    private final MemberEvents events;
    private final MergingTask task = new MergingTask(executor, this::run);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean ending;
    private volatile Thread thread;

    Delivery(int groupId) {
      this.groupId = groupId;
      this.events = new MemberEvents(members.apply(groupId), listeners);
    }

    boolean isCaller() {
      return thread == Thread.currentThread();
    }

    void end() {
      ending = true;
      task.request();
    }

    private void run() {
      thread = Thread.currentThread();
      if (ending) {
        events.end();
        ended.complete(null);
      } else {
        Optional<GroupStatus> status = groups.status(groupId);
        status.ifPresent(events::update);
      }
      thread = null;
    }
  }
}
