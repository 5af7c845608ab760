package io.multiraft.operator.group.calls;

import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.AdminException;
import io.multiraft.operator.group.model.BackupSource;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.ClusterLimiter;
import io.multiraft.operator.observe.NodeView;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends backups from their storage to the first members of new groups, at most {@value #MAX_CALLS}
 * at a time, and {@value #MAX_CALLS_PER_CLUSTER} for each cluster. Success shows in the node's
 * stream. Thread-safe.
 */
public final class RestoreCalls implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RestoreCalls.class);
  public static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
  private static final int MAX_CALLS = 16;
  private static final int MAX_CALLS_PER_CLUSTER = 2;

  /**
   * After a node has failed to take a backup, the pause is so many times as long as the call took.
   * A backup that is too large fills the node's disk each time, where other groups write, too.
   */
  private static final int PAUSE_FACTOR = 10;

  private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  /** The group is there already: an earlier call did it, and its answer was lost. */
  private static final String EXISTS = "group-exists";

  /** What became of a group's call; one that is not here was never made. */
  private sealed interface State {
    /**
     * @param failure why the call before failed, if it did
     */
    record UnderWay(Optional<String> failure) implements State {}

    /**
     * Repeated while the node does not show the group.
     *
     * @param againNanos when it may be repeated
     * @param failure why the call failed; empty when the node took the backup
     */
    record Ended(long againNanos, Optional<String> failure) implements State {}

    /**
     * @param boot of the node that refused; another version may take the backup
     */
    record Refused(String why, String boot) implements State {}
  }

  /** Tells a failure of the storage from one of the node: the call reports both alike. */
  private static final class FailureRecorder extends FilterInputStream {
    private final AtomicReference<IOException> failure;
    private volatile boolean isClosed;

    FailureRecorder(InputStream in, AtomicReference<IOException> failure) {
      super(in);
      this.failure = failure;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        return super.read(into, offset, length);
      } catch (IOException e) {
        if (!isClosed) { // else the call has failed first
          failure.compareAndSet(null, e);
        }
        throw e;
      }
    }

    @Override
    public void close() throws IOException {
      isClosed = true;
      super.close();
    }
  }

  private final AdminApi api;
  private final Function<ClusterKey, String> token;
  private final BackupSource backups;
  private final Consumer<GroupName> onAnswer;
  private final Map<String, State> byUid = new HashMap<>();
  private final LongSupplier nanoClock;

  private final ExecutorService threads = ClusterLimiter.newPool("restore", MAX_CALLS);

  /** A node that hangs holds a thread for up to an hour. */
  private final ClusterLimiter limiter = new ClusterLimiter(threads, MAX_CALLS_PER_CLUSTER);

  /**
   * @param onAnswer called when a call has ended
   */
  public RestoreCalls(
      AdminApi api,
      Function<ClusterKey, String> token,
      BackupSource backups,
      Consumer<GroupName> onAnswer,
      LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.api = api;
    this.token = token;
    this.backups = backups;
    this.onAnswer = onAnswer;
  }

  /**
   * Makes the group on the node of its first member, unless that is under way or was refused.
   *
   * @param node as it is now, or null: its pod may be replaced while thousands wait for their turn
   */
  public void restore(RaftGroup group, GroupPlan plan, Supplier<NodeView> node) {
    String uid = group.getMetadata().getUid();
    NodeView first = node.get();
    if (first == null || !begin(uid, first.boot())) {
      return;
    }
    limiter.execute(
        GroupPlan.cluster(group),
        () -> {
          NodeView now = node.get();
          State state =
              now != null && now.isPresent() && isUnderWay(uid)
                  ? call(group, plan, now)
                  : failed(first.podName() + " does not answer");
          synchronized (this) {
            byUid.replace(uid, state);
          }
          onAnswer.accept(GroupPlan.name(group));
        });
  }

  /** Whether a call runs or waits for its turn; its end is reported. */
  public synchronized boolean isUnderWay(String uid) {
    return byUid.get(uid) instanceof State.UnderWay;
  }

  private synchronized boolean begin(String uid, String boot) {
    State state = byUid.get(uid);
    boolean mayBegin =
        state == null
            || (state instanceof State.Ended ended
                && nanoClock.getAsLong() - ended.againNanos() >= 0)
            || (state instanceof State.Refused refused && !refused.boot().equals(boot));
    if (mayBegin) {
      byUid.put(uid, new State.UnderWay(failure(uid)));
    }
    return mayBegin;
  }

  private State call(RaftGroup group, GroupPlan plan, NodeView node) {
    String name = group.getStatus().restoredFrom();
    String boot = node.boot();
    log.info("{}: restoring on {} from backup {}", GroupPlan.name(group), node.podName(), name);
    long startNanos = nanoClock.getAsLong();
    AtomicReference<IOException> readFailure = new AtomicReference<>();
    try (InputStream backup = new FailureRecorder(backups.open(group, name), readFailure)) {
      api.restore(
              node.address(),
              token.apply(GroupPlan.cluster(group)),
              AddGroupRequests.bootstrap(group, plan),
              backup)
          .join();
      return ended(Optional.empty(), 0);
    } catch (CompletionException e) {
      long tookNanos = nanoClock.getAsLong() - startNanos;
      return readFailure.get() == null
          ? notTaken(group, node, boot, AdminException.causeOf(e), tookNanos)
          : notRead(group, readFailure.get(), PAUSE_FACTOR * tookNanos);
    } catch (IOException | RuntimeException e) {
      return notRead(group, e, 0);
    }
  }

  private State notRead(RaftGroup group, Exception why, long pauseNanos) {
    String name = group.getStatus().restoredFrom();
    log.warn("{}: failed to read backup {}: {}", GroupPlan.name(group), name, why.toString());
    return ended(Optional.of("it cannot be read: " + BackupSource.describe(why)), pauseNanos);
  }

  private State notTaken(
      RaftGroup group, NodeView node, String boot, Throwable why, long tookNanos) {
    log.info("{}: restore failed: {}", GroupPlan.name(group), why.getMessage());
    if (!(why instanceof AdminException.Permanent refusal)) {
      return ended(
          Optional.of(node.podName() + ": " + BackupSource.describe(why)),
          PAUSE_FACTOR * tookNanos);
    }
    return refusal.problem().reason().equals(EXISTS)
        ? ended(Optional.empty(), 0)
        : new State.Refused(refusal.problem().sentence(), boot);
  }

  private State failed(String why) {
    return ended(Optional.of(why), 0);
  }

  private State ended(Optional<String> failure, long pauseNanos) {
    long wait = Math.max(RETRY_INTERVAL.toNanos(), Math.min(pauseNanos, MAX_PAUSE.toNanos()));
    return new State.Ended(nanoClock.getAsLong() + wait, failure);
  }

  /** Why the last call failed that has ended, if it did: the next one may do better. */
  public synchronized Optional<String> failure(String uid) {
    State state = byUid.get(uid);
    if (state instanceof State.UnderWay underWay) {
      return underWay.failure();
    }
    return state instanceof State.Ended ended ? ended.failure() : Optional.empty();
  }

  /** Why the node refused the backup, if it did and has not been started again since. */
  public synchronized Optional<String> refusal(String uid, String boot) {
    return byUid.get(uid) instanceof State.Refused refused && refused.boot().equals(boot)
        ? Optional.of(refused.why())
        : Optional.empty();
  }

  public synchronized void forget(String uid) {
    byUid.remove(uid);
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey cluster) {
    limiter.forget(cluster);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
