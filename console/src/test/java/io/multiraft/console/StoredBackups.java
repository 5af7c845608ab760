package io.multiraft.console;

import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.GroupEvent;
import io.multiraft.console.source.GroupRef;
import io.multiraft.console.source.KnownNode;
import io.multiraft.console.source.Restoration;
import io.multiraft.console.source.StoredBackup;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A cluster in which each group has two stored backups, as a RaftBackup takes them. */
final class StoredBackups implements ClusterSource, Restoration.FromStored {
  private final ClusterSource nodes;
  private final List<String> restored = new CopyOnWriteArrayList<>();

  StoredBackups(ClusterSource nodes) {
    this.nodes = nodes;
  }

  /** The restores that were asked for. */
  List<String> restored() {
    return restored;
  }

  @Override
  public List<StoredBackup> backups(GroupRef group) {
    return List.of(
        new StoredBackup("nightly", "newer", "2026-12-02T03:00:00Z", 2_500_000, 9_000),
        new StoredBackup("nightly", "older", "2026-12-01T03:00:00Z", 2_000_000, 7_000));
  }

  @Override
  public void restore(GroupRef group, StoredBackup backup, String name) {
    restored.add(backup.name() + " of " + group.qualifiedName() + " as " + name);
  }

  @Override
  public Restoration restoration() {
    return this;
  }

  @Override
  public String id() {
    return nodes.id();
  }

  @Override
  public void start(Listener listener) {
    nodes.start(listener);
  }

  @Override
  public HttpURLConnection admin(KnownNode node, String path) throws IOException {
    return nodes.admin(node, path);
  }

  @Override
  public HttpURLConnection etcd(KnownNode node, GroupRef group, String path) throws IOException {
    return nodes.etcd(node, group, path);
  }

  @Override
  public List<GroupEvent> events(GroupRef group) throws IOException {
    return nodes.events(group);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
