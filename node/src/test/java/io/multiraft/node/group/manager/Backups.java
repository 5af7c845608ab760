package io.multiraft.node.group.manager;

import io.multiraft.node.log.snapshot.StoredSnapshot;

/** Backups for tests of what sends them. */
public final class Backups {
  private Backups() {}

  /** Opens a backup that is read on the caller's thread. */
  public static Backup open(StoredSnapshot snapshot) {
    return Backup.open(snapshot, Runnable::run).join();
  }
}
