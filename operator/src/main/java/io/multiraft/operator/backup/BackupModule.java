package io.multiraft.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.operator.backup.storage.BackupSettings;
import io.multiraft.operator.backup.storage.StorageFactory;
import io.multiraft.operator.group.model.BackupSource;
import io.multiraft.operator.observe.NodeAccess;
import io.multiraft.operator.status.EventRecorder;
import java.util.function.BiPredicate;

/** Puts the parts of this package together. */
public final class BackupModule implements AutoCloseable {
  private final BackupReconciler reconciler;
  private final NamespaceBackups stored;

  /**
   * @param isAwaited by namespace and name of a backup: whether a restore still needs it
   */
  public BackupModule(
      KubernetesClient client,
      BackupSettings settings,
      NodeAccess access,
      EventRecorder events,
      BiPredicate<String, String> isAwaited) {
    StorageFactory storages = new StorageFactory(client, settings);
    this.reconciler =
        new BackupReconciler(client, new BackupRun(client, access, storages, isAwaited), events);
    this.stored = new NamespaceBackups(client, storages, reconciler::cached, reconciler::listAgain);
  }

  public BackupReconciler reconciler() {
    return reconciler;
  }

  /** For groups that begin with a backup. */
  public BackupSource stored() {
    return stored;
  }

  @Override
  public void close() {
    reconciler.close();
  }
}
