package io.multiraft.operator.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reports the deletion of resources that have no finalizer: after their last reconcile, and before
 * the first one of a new resource with the same name. Thread-safe.
 *
 * <p>By default the SDK reports no such deletion, and may reconcile the old and the new resource at
 * once. With {@code triggerReconcilerOnAllEvents}, version 5.2.3 may never reconcile the new one.
 */
public final class ResourceLifecycle<T extends HasMetadata> extends SimpleInboundEventSource<T>
    implements ResourceEventAware<T> {

  private static final Duration AFTER_DELETION = Duration.ofSeconds(1);

  private final Function<ResourceID, Optional<T>> cache;
  private final Consumer<T> onCached;
  private final Consumer<T> onDeleted;
  private final Map<ResourceID, T> reconciled = new HashMap<>();
  private final Set<ResourceID> running = new HashSet<>();

  /**
   * @param onCached called with the cached version of a reconciled resource when that may have
   *     changed, but never during its reconcile; must not block
   * @param onDeleted called once for each reconciled resource that is deleted or marked for
   *     deletion; must not block
   */
  public ResourceLifecycle(
      Function<ResourceID, Optional<T>> cache, Consumer<T> onCached, Consumer<T> onDeleted) {
    super("lifecycle");
    this.cache = cache;
    this.onCached = onCached;
    this.onDeleted = onDeleted;
  }

  /** Waits for a running reconcile of this name, then reconciles the resource that has it now. */
  public UpdateControl<T> reconcile(T named, Function<T, UpdateControl<T>> reconciler)
      throws InterruptedException {
    ResourceID id = ResourceID.fromResource(named);
    Optional<T> resource = begin(id);
    try {
      // The SDK keeps one timer for each name, so this result may replace that of a successor.
      return resource
          .map(reconciler)
          .filter(control -> exists(resource.get()))
          .orElseGet(() -> UpdateControl.<T>noUpdate().rescheduleAfter(AFTER_DELETION));
    } finally {
      end(id);
    }
  }

  private synchronized Optional<T> begin(ResourceID id) throws InterruptedException {
    while (running.contains(id)) {
      wait();
    }
    Optional<T> resource = refresh(id);
    resource.ifPresent(current -> reconciled.put(id, current));
    running.add(id);
    return resource;
  }

  private synchronized void end(ResourceID id) {
    running.remove(id);
    notifyAll();
    refresh(id);
  }

  /** After a broken watch, a new resource arrives as an update, which the SDK may filter out. */
  @Override
  public void onResourceUpdated(T now, T before) {
    changed(ResourceID.fromResource(now));
    if (!hasSameUid(now, before)) {
      propagateEvent(ResourceID.fromResource(now));
    }
  }

  @Override
  public void onResourceDeleted(T resource) {
    changed(ResourceID.fromResource(resource));
  }

  private synchronized void changed(ResourceID id) {
    if (reconciled.containsKey(id) && !running.contains(id)) {
      refresh(id);
    }
  }

  /** Reports what has changed, and returns the resource that has the name now. */
  private Optional<T> refresh(ResourceID id) {
    Optional<T> current = cache.apply(id).filter(one -> !one.isMarkedForDeletion());
    T last = reconciled.get(id);
    if (last != null && current.filter(one -> hasSameUid(one, last)).isEmpty()) {
      reconciled.remove(id);
      onDeleted.accept(last);
    } else if (last != null) {
      reconciled.put(id, current.orElseThrow()); // so that only one version is in memory
      onCached.accept(current.orElseThrow());
    }
    return current;
  }

  private boolean exists(T resource) {
    return cache
        .apply(ResourceID.fromResource(resource))
        .filter(one -> hasSameUid(one, resource))
        .isPresent();
  }

  private static boolean hasSameUid(HasMetadata a, HasMetadata b) {
    return a.getMetadata().getUid().equals(b.getMetadata().getUid());
  }
}
