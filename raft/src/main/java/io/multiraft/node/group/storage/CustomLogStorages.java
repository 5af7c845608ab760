package io.multiraft.node.group.storage;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Custom log storages by group. The group's creation record notes whether it has one: the group
 * must never run on another log, which would lack its votes. Thread-safe.
 */
public final class CustomLogStorages {
  private static final Logger LOG = LoggerFactory.getLogger(CustomLogStorages.class);
  private static final String MARK = "+OWN_LOG";
  private static final int CLOSE_TIMEOUT_SECONDS = 10;

  private final Map<Integer, CustomLogStorage> byGroup = new ConcurrentHashMap<>();

  /** The group's mode as written in its creation record. */
  public String recordedMode(GroupSpec spec) {
    return spec.mode().name() + (byGroup.containsKey(spec.groupId()) ? MARK : "");
  }

  public static GroupSpec.Mode mode(GroupCreated made) {
    String mode = made.mode();
    return GroupSpec.Mode.valueOf(
        hasCustomLog(made) ? mode.substring(0, mode.length() - MARK.length()) : mode);
  }

  public static boolean hasCustomLog(GroupCreated made) {
    return made.mode().endsWith(MARK);
  }

  public void register(int groupId, CustomLogStorage log) {
    byGroup.put(groupId, log);
  }

  public Optional<CustomLogStorage> of(int groupId) {
    return Optional.ofNullable(byGroup.get(groupId));
  }

  /** Closes a log that is no longer used, like {@link #discard}. */
  public CompletableFuture<Void> release(int groupId) {
    CustomLogStorage log = byGroup.remove(groupId);
    return log == null ? CompletableFuture.completedFuture(null) : discard(log);
  }

  /** Completes when the log is closed, or hangs. */
  public static CompletableFuture<Void> discard(CustomLogStorage log) {
    log.close();
    return log.whenClosed().completeOnTimeout(null, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Whether the registered storage fits the group's creation record. */
  public boolean matches(RecoveredState.Group group) {
    return hasCustomLog(group.creation()) == byGroup.containsKey(group.creation().groupId());
  }

  /**
   * Closes all storages, and waits this long for all together, so that they can be opened again.
   */
  public void close(long timeoutNanos) {
    List<CustomLogStorage> all = List.copyOf(byGroup.values());
    byGroup.clear();
    all.forEach(CustomLogStorage::close);
    try {
      CompletableFuture.allOf(
              all.stream().map(CustomLogStorage::whenClosed).toArray(CompletableFuture[]::new))
          .get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Timed out closing a custom log storage");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
